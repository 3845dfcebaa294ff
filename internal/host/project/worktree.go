package project

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/paws360/pawskind/internal/host/confined"
)

// Worktree is a linked git worktree.
type Worktree struct {
	// ID is git's name for it, which stays when the branch changes.
	ID string
	// First is the project's folder in the main worktree. It is empty for a bare repository.
	First string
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
		content, _ := confined.ReadFile(filepath.Join(top, ".git"))
		folder := strings.TrimSpace(strings.TrimPrefix(string(content), "gitdir:"))
		if !filepath.IsAbs(folder) {
			folder = filepath.Join(top, folder)
		}
		if !confined.Exists(folder, "commondir") { // a submodule, which can be in a worktree
			continue
		}
		w := &Worktree{ID: filepath.Base(folder)}
		if common := filepath.Dir(filepath.Dir(folder)); filepath.Base(common) == ".git" {
			w.First = filepath.Join(filepath.Dir(common), strings.TrimPrefix(root, top))
		}
		return w
	}
	return nil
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
	name := w.clusterName(own)
	if c.Name != name && (c.Named() || c.hasRunInsteadOf(name)) {
		return
	}
	if !c.Named() {
		c.origins["name"] = "git worktree " + w.ID
	}
	c.Name, c.Project, c.Worktree = name, own, w
}

// hasRunInsteadOf reports whether a worktree has data under the project's name, and has never started under its own.
// Data outside of its folder can be that of the main worktree.
func (c *Config) hasRunInsteadOf(own string) bool {
	if confined.Exists(filepath.Dir(c.portsFile()), own+".json") { // it outlives a reset
		return false
	}
	hasData := confined.Exists(c.ClusterData()) || confined.Exists(c.Snapshots(), c.Name)
	return hasData && (Within(c.Root, c.DataDir) || confined.Exists(c.CAFile()))
}

// isNestedWorktree reports whether a folder is the top of a linked worktree inside the main one.
func isNestedWorktree(folder string) bool {
	if !confined.Exists(folder, ".git") {
		return false
	}
	w := findWorktree(folder)
	return w != nil && w.First != "" && Within(Resolve(w.First), Resolve(folder))
}
