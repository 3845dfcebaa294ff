package project

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/git"
)

// Worktree is a linked git worktree.
type Worktree struct {
	// ID is git's name for it, which stays when the branch changes.
	ID string
	// First is the project's folder in the main worktree. It is empty for a bare repository.
	First string
	// Broken is set if git's link to the main worktree leads nowhere.
	Broken bool
}

// findWorktree returns the linked worktree that has a project's folder, or nil.
// Source: git's gitrepository-layout(5).
func findWorktree(root string) *Worktree {
	for top := root; top != filepath.Dir(top); top = filepath.Dir(top) {
		info, err := os.Lstat(filepath.Join(top, ".git"))
		if err != nil {
			continue
		}
		if !info.Mode().IsRegular() {
			return nil
		}
		content, _ := confined.ReadOwn(filepath.Join(top, ".git"))
		folder := strings.TrimSpace(strings.TrimPrefix(string(content), "gitdir:"))
		if !filepath.IsAbs(folder) {
			folder = filepath.Join(top, folder)
		}
		// After the main worktree was moved, the folder is missing until git worktree repair.
		broken := !confined.Exists(folder) && filepath.Base(filepath.Dir(folder)) == "worktrees"
		if !broken && !confined.Exists(folder, "commondir") { // a submodule, which can be in a worktree
			continue
		}
		w := &Worktree{ID: filepath.Base(folder), Broken: broken}
		if first := mainWorktree(filepath.Dir(filepath.Dir(folder))); first != "" && !broken {
			w.First = filepath.Join(first, strings.TrimPrefix(root, top))
		}
		return w
	}
	return nil
}

// mainWorktree returns the folder that belongs to git's own folder, or "". That of a submodule is in its settings.
func mainWorktree(common string) string {
	if filepath.Base(common) == ".git" {
		return filepath.Dir(common)
	}
	out, err := git.Command(context.Background(), common, "config", "--file", "config", "core.worktree").Output()
	if err != nil {
		return ""
	}
	folder := strings.TrimSuffix(string(out), "\n")
	if !filepath.IsAbs(folder) {
		folder = filepath.Join(common, folder)
	}
	return folder
}

// clusterName returns the name of the worktree's cluster. A digest keeps names apart that had to be changed.
func (w Worktree) clusterName(project string) string {
	name := project + "-" + strings.TrimPrefix(w.ID, project+"-")
	if clusterName.MatchString(name) {
		return name
	}
	name = invalidInName.ReplaceAllString(strings.ToLower(name), "-")
	return fmt.Sprintf("%s-%.2x", strings.Trim(name[:min(len(name), 35)], "-"), sha256.Sum256([]byte(w.ID)))
}

// nameAfterWorktree gives the cluster of a linked worktree its own name. own is the name in the project's files. A name
// from the user stays, and so does one under which the worktree has run before.
func (c *Config) nameAfterWorktree(own string) {
	c.Project = c.Name
	w := findWorktree(c.Root)
	if w == nil {
		return
	}
	name := c.freeName(w.clusterName(own))
	if c.Name != name && (c.Named() || c.hasRunInsteadOf(name)) {
		return
	}
	if !c.Named() {
		c.origins["name"] = "git worktree " + w.ID
	}
	c.Name, c.Project, c.Worktree = name, own, w
}

// freeName returns the usual name of a worktree's cluster, or one with a digest if another environment had it first.
// The worktrees cart and shop-cart have the same usual name, as have those of two clones.
func (c *Config) freeName(usual string) string {
	stem := strings.TrimRight(usual[:min(len(usual), 35)], "-") + "-"
	unique := fmt.Sprintf("%s%.2x", stem, sha256.Sum256([]byte(Resolve(c.Root))))
	alone := c.localOwner() == c.Root // a linked local folder also has the state and the data of other worktrees
	chosen := c.checkout().Worktree
	if chosen == unique || alone && strings.HasPrefix(chosen, stem) && clusterName.MatchString(chosen) {
		return chosen
	}
	named := *c
	named.Name, named.Worktree = usual, &Worktree{}
	same := slices.DeleteFunc(AllKnown(), func(k Known) bool { return k.Name != usual || k.IsGone() })
	isOwn := slices.ContainsFunc(same, func(k Known) bool { return SameFolder(k.Folder, c.Root) }) ||
		alone && named.HasStored() && named.CheckDataOwner() == nil && !c.checkout().Copied
	if isOwn || len(same) == 0 {
		return usual
	}
	return unique
}

// hasRunInsteadOf reports whether a worktree has data under the project's name, and has never started under its own.
func (c *Config) hasRunInsteadOf(own string) bool {
	if confined.Exists(filepath.Dir(c.portsFile()), own+".json") { // it outlives a reset
		return false
	}
	hasData := confined.Exists(c.ClusterData()) || confined.Exists(c.Snapshots(), c.Name)
	return hasData && !c.checkout().Copied && c.localOwner() == c.Root && c.CheckDataOwner() == nil &&
		(Within(c.Root, c.DataDir) || confined.Exists(c.CAFile()))
}

// hasSecretsOfFirst reports whether a linked worktree has the passwords of the main one.
func (c *Config) hasSecretsOfFirst() bool {
	own, err := confined.ReadOwn(c.SecretsFile())
	if err != nil {
		return false
	}
	w := findWorktree(c.Root)
	if w == nil || w.First == "" || c.localOwner() != c.Root {
		return false
	}
	first, _ := confined.ReadOwn(At(w.First).SecretsFile()) // it need not have any
	return bytes.Equal(own, first)
}

// isNestedWorktree reports whether a folder is the top of a linked worktree inside the main one.
func isNestedWorktree(folder string) bool {
	if !confined.Exists(folder, ".git") {
		return false
	}
	w := findWorktree(folder)
	return w != nil && w.First != "" && Within(Resolve(w.First), Resolve(folder))
}
