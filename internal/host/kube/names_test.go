package kube

import (
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// corefile is that of kubeadm, with a change by a user.
const corefile = `.:53 {
    errors
    health {
       lameduck 5s
    }
    ready
    rewrite name db.example.com my-db.shop.svc.cluster.local
    kubernetes cluster.local in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    forward . /etc/resolv.conf
    cache 30
    reload
}
`

func TestResolveUnderscores_KeepsEverythingElse(t *testing.T) {
	got := resolveUnderscores(corefile)
	var others []string
	for line := range strings.Lines(got) {
		if !strings.Contains(line, "rewrite continue") && !strings.Contains(line, rewriteComment) {
			others = append(others, line)
		}
	}
	require.Equal(t, corefile, strings.Join(others, ""))
	require.Contains(t, got, `
    rewrite continue name regex ^([^_.]+)_([^.]*\.[^.]+\.svc\.cluster\.local)\.$ {1}-{2}. answer auto
    kubernetes cluster.local in-addr.arpa`)
	require.Equal(t, got, resolveUnderscores(got), "the rules are added once")
	const other = ".:53 {\n    forward . 10.0.0.1\n}\n"
	require.Equal(t, other, resolveUnderscores(other), "another program answers the names of Services")
}

func TestResolveUnderscores_FindsServices(t *testing.T) {
	most := strings.Repeat("a_", 31) + "a"
	for asked, want := range map[string]string{
		"my_db.shop.svc.cluster.local.":             "my-db.shop.svc.cluster.local.",
		"a_b-c_d__e.shop.svc.cluster.local.":        "a-b-c-d--e.shop.svc.cluster.local.",
		most + ".shop.svc.cluster.local.":           strings.ReplaceAll(most, "_", "-") + ".shop.svc.cluster.local.",
		"my-db.shop.svc.cluster.local.":             "my-db.shop.svc.cluster.local.",
		"_http._tcp.my-db.shop.svc.cluster.local.":  "_http._tcp.my-db.shop.svc.cluster.local.",
		"_http._tcp.shop.svc.cluster.local.":        "_http._tcp.shop.svc.cluster.local.",
		"my_db.example.com.":                        "my_db.example.com.",
		"my_db.shop.svc.cluster.local.example.com.": "my_db.shop.svc.cluster.local.example.com.",
	} {
		require.Equal(t, want, rewritten(t, asked), asked)
	}
}

// rewritten applies the rules to a name, like CoreDNS.
func rewritten(t *testing.T, name string) string {
	t.Helper()
	for line := range strings.Lines(resolveUnderscores(corefile)) {
		words := strings.Fields(line)
		if len(words) < 6 || words[1] != "continue" {
			continue
		}
		groups := regexp.MustCompile(words[4]).FindStringSubmatch(name)
		if groups == nil {
			continue
		}
		name = strings.TrimSuffix(words[5], ".") + "." // CoreDNS adds a missing dot
		for i, text := range groups {
			name = strings.ReplaceAll(name, "{"+strconv.Itoa(i)+"}", text)
		}
	}
	return name
}
