package workflow

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

var majorVersion = regexp.MustCompile(`@v(\d+)(\.|$)`)

// MajorVersion returns that of an action, or 0 for a commit or a branch.
func MajorVersion(uses string) (major int) {
	if match := majorVersion.FindStringSubmatch(uses); match != nil {
		major, _ = strconv.Atoi(match[1]) // too many digits give the largest number
	}
	return major
}

// oldest are the first versions of actions that GitHub still runs.
var oldest = map[string]int{"actions/upload-artifact": 4, "actions/download-artifact": 4, "actions/cache": 3}

// Retired returns why GitHub fails each job that has an action, or "".
func Retired(uses string) string {
	name, _, _ := strings.Cut(strings.ToLower(uses), "@")
	if major := MajorVersion(uses); major > 0 && major < oldest[name] {
		return fmt.Sprintf("GitHub has retired %s, and fails the job: use v%d or newer", uses, oldest[name])
	}
	return ""
}
