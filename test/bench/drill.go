package main

import (
	"path/filepath"
	"slices"
)

// drillApp measures `drill app` on the sample apps: all kinds, and one of them as a finding would repeat it.
func (b *bench) drillApp(runs int) error {
	if err := b.pawskind("reset", "--confirm", "yes-delete-all-data"); err != nil {
		return err
	}
	if err := b.bareCluster(); err != nil {
		return err
	}
	if err := b.pawskind("up", "--yes"); err != nil {
		return err
	}
	all := []string{"drill", "app", "--yes", "--requests", filepath.Join(b.checkout, "test/apps/enrolments.http")}
	one := slices.Concat(all, []string{"--kind", "lost-reply", "--database", "postgres"})
	for range runs {
		for _, step := range []struct {
			figure string
			args   []string
		}{
			{"drill app: all kinds", all},
			{"drill app: one kind", one},
			{"drill app: one kind, with --keep-data", append(one, "--keep-data")},
		} {
			_, took, err := b.timed(step.args...)
			if err != nil {
				return err
			}
			b.results.add(step.figure, "s", took.Seconds())
		}
	}
	return nil
}
