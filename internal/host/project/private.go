package project

import (
	"fmt"
	"path/filepath"
	"slices"
)

// Resolve returns a path without links. Its end need not exist.
func Resolve(path string) string {
	if real, err := filepath.EvalSymlinks(path); err == nil {
		return real
	}
	if parent := filepath.Dir(path); parent != path {
		return filepath.Join(Resolve(parent), filepath.Base(path))
	}
	return path
}

// Hide returns the stack without mounts of pawskind's data and passwords, and with the folders that other mounts have
// to cover.
func (c *Config) Hide(s Stack) Stack {
	local := Resolve(c.Local())
	private := []string{Resolve(c.ClusterData()), Resolve(c.Snapshots()), Resolve(c.Backups()), Resolve(c.SecretsFile())}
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
