// Package need handles tests whose tool is missing.
package need

import (
	"os"
	"testing"
)

// Missing skips the test. In CI it fails the test, because a run that has skipped it would pass.
func Missing(t testing.TB, what ...any) {
	t.Helper()
	if os.Getenv("CI") == "true" {
		t.Fatal(what...)
	}
	t.Skip(what...)
}
