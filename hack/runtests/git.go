package main

import (
	"os/exec"
	"strings"

	"github.com/paws360/pawskind/test/slice"
)

func git(args ...string) (string, error) {
	out, err := exec.Command("git", args...).Output()
	return string(out), err
}

// head returns the commit of the checkout, or nothing outside a repository.
func head() string {
	commit, _ := git("rev-parse", "--short=8", "HEAD")
	return strings.TrimSpace(commit)
}

// unchangedSince reports whether the checkout has the files of a commit. Passes that the ledger has noted since then
// are no change: committing them would otherwise make them void.
func unchangedSince(commit string) bool {
	changed, errChanged := git("diff", "--name-only", commit, "--", ".", ":!"+slice.File)
	added, errAdded := git("ls-files", "--others", "--exclude-standard")
	if errChanged != nil || errAdded != nil || changed+added != "" {
		return false
	}
	text, _ := git("show", commit+":"+slice.File) // without it, Parse fails
	then, errThen := slice.Parse(text)
	now, errNow := slice.Read()
	return errThen == nil && errNow == nil && withoutPasses(then) == withoutPasses(now)
}

func withoutPasses(ledger slice.Ledger) string {
	for i := range ledger {
		ledger[i].Minutes, ledger[i].Commit, ledger[i].Date = 0, "", ""
	}
	return ledger.Render()
}
