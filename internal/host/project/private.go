package project

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// maxLinks is how many links Linux follows in one path.
const maxLinks = 40

// Resolve returns a path without links. Folders on the way need not exist: a link that dangles leads to where it will
// once they are created.
func Resolve(path string) string {
	if real, err := filepath.EvalSymlinks(path); err == nil {
		return real
	}
	real, rest := ".", strings.Split(path, "/")
	if filepath.IsAbs(path) {
		real = "/"
	}
	for links := 0; len(rest) > 0; {
		next := filepath.Join(real, rest[0])
		rest = rest[1:]
		target, err := os.Readlink(next)
		switch {
		case err != nil:
			real = next
			continue
		case links == maxLinks: // a loop, which nothing can open
			return path
		case filepath.IsAbs(target):
			real = "/"
		}
		rest, links = append(strings.Split(target, "/"), rest...), links+1
	}
	return real
}

// Private returns the paths with pawskind's data and passwords, without links. No service gets them.
func (c *Config) Private() []string {
	return []string{Resolve(c.ClusterData()), Resolve(c.Snapshots()), Resolve(c.Backups()), Resolve(c.SecretsFile())}
}

// Hide returns the stack without mounts of pawskind's data and passwords, and with the folders that other mounts have
// to cover.
func (c *Config) Hide(s Stack) Stack {
	local := Resolve(c.Local())
	private := c.Private()
	for _, folder := range private[:2] {
		if !Within(local, folder) {
			s.Private = append(s.Private, folder)
		}
	}
	s.Apps = slices.Clone(s.Apps)
	for i, app := range s.Apps {
		if app.Container == nil {
			continue
		}
		own := *app.Container
		own.Volumes = slices.DeleteFunc(slices.Clone(own.Volumes), func(v Volume) bool {
			source := Resolve(v.Source)
			hidden := v.Source != "" && slices.ContainsFunc(private, func(p string) bool {
				return Within(p, source) || Within(source, p) && source != local && Within(local, source)
			})
			if hidden {
				s.Notes = append(s.Notes, Note{Text: fmt.Sprintf(
					"%s runs without %s: it has the data or the passwords of pawskind", app.Name, Relative(v.Source))})
			}
			return hidden
		})
		s.Apps[i].Container = &own
	}
	return s
}
