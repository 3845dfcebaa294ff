package policy

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strings"
)

// Table is the name of the table with the rules, in the family inet.
const Table = "netd-policies"

// render returns the ruleset. The first line creates the table if necessary, because deleting a
// missing table fails.
func (c *compiler) render() string {
	var b strings.Builder
	fmt.Fprintf(&b, "table inet %[1]s\ndelete table inet %[1]s\n", Table)
	if len(c.chains) == 0 {
		return b.String()
	}
	fmt.Fprintf(&b, "table inet %s {\n", Table)
	for i, content := range c.sets {
		fmt.Fprintf(&b, "  set %s {\n    %s\n  }\n", setName(i), content)
	}
	for _, chain := range c.chains {
		fmt.Fprintf(&b, "  chain %s {\n", chain.name)
		for _, rule := range chain.rules {
			fmt.Fprintf(&b, "    %s\n", rule)
		}
		b.WriteString("  }\n")
	}
	b.WriteString("}\n")
	return b.String()
}

func setName(i int) string { return fmt.Sprintf("pods-%d", i+1) }

// maxNameLength is below the kernel's limit (NFT_NAME_MAXLEN is 256).
const maxNameLength = 200

// chainName returns a readable and unique name. The separator is safe, because names in Kubernetes
// contain no slash.
func chainName(kind, namespace, name string) string {
	full := kind + "/" + namespace + "/" + name
	if len(full) <= maxNameLength {
		return full
	}
	sum := sha256.Sum256([]byte(full))
	return full[:maxNameLength-13] + "/" + hex.EncodeToString(sum[:6])
}

func list(words []string) string { return strings.Join(words, ", ") }
