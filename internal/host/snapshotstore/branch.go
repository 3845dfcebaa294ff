package snapshotstore

import (
	"crypto/sha256"
	"fmt"
	"regexp"
	"strings"
)

// Branch begins the names of the snapshots with the data of git branches.
const Branch = "branch."

var notInNames = regexp.MustCompile(`[^a-z0-9.-]+`)

// maxBranch limits the part of a snapshot's name that shows the branch.
const maxBranch = 40

// OfBranch returns the name of the snapshot with the data of a git branch.
func OfBranch(branch string) string {
	name := strings.Trim(notInNames.ReplaceAllString(strings.ToLower(branch), "-"), "-.")
	if name == branch && len(name) <= maxBranch {
		return Branch + name
	}
	// Another branch could get the same name.
	return fmt.Sprintf("%s%s-%x", Branch, name[:min(len(name), maxBranch)], sha256.Sum256([]byte(branch)))[:len(Branch)+
		min(len(name), maxBranch)+9]
}
