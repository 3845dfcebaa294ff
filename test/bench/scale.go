package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// scale measures with ten times the data and ten times the apps. Nothing should grow faster than its work.
func (b *bench) scale() error {
	if err := b.pawskind("up", "--yes"); err != nil {
		return err
	}
	refs, err := b.images()
	if err != nil {
		return err
	}
	for _, megabytes := range []int{100, 1000} {
		if err := b.withData(megabytes); err != nil {
			return err
		}
	}
	file := filepath.Join(b.home, "pawskind.yaml")
	before, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	for _, apps := range []int{2, 20} {
		if err := b.withApps(apps, refs["FRONTEND"]); err != nil {
			return err
		}
	}
	return errors.Join(b.pawskind("reset", "--confirm", "yes-delete-all-data"), os.WriteFile(file, before, 0o644))
}

// withData measures snapshots and a start with a table of this size.
func (b *bench) withData(megabytes int) error {
	const rowsInMegabyte = 7500
	if err := b.pawskind("psql", "--", "-c", "DROP TABLE IF EXISTS bench", "-c", fmt.Sprintf(
		"CREATE TABLE bench AS SELECT g, repeat(md5(g::text), 3) FROM generate_series(1, %d) g", megabytes*rowsInMegabyte,
	)); err != nil {
		return err
	}
	return b.measure(fmt.Sprintf("%d MB: ", megabytes),
		step{"snapshot save", "snapshot save bench"}, step{"snapshot restore", "snapshot restore bench"},
		step{"", "stop"}, step{"up after stop", "up"})
}

// withApps measures the starts of a Compose project with this many services of one image.
func (b *bench) withApps(count int, image string) error {
	if err := b.pawskind("reset", "--confirm", "yes-delete-all-data"); err != nil {
		return err
	}
	services := "services:\n  db: {image: 'postgres:17', environment: {POSTGRES_PASSWORD: bench}}\n"
	for i := range count {
		services += fmt.Sprintf(
			"  web%d: {image: %q, environment: {HOSTNAME: 0.0.0.0}, ports: ['%d:3000']}\n",
			i,
			image,
			23000+i,
		)
	}
	config := "name: " + name + "\nports: {postgres: 25432, redis: 26379}\ncompose: compose.yaml\n"
	if err := errors.Join(os.WriteFile(filepath.Join(b.home, "compose.yaml"), []byte(services), 0o644),
		os.WriteFile(filepath.Join(b.home, "pawskind.yaml"), []byte(config), 0o644)); err != nil {
		return err
	}
	return b.measure(fmt.Sprintf("%d Next.js servers: ", count),
		step{"up without a cluster", "up"}, step{"", "stop"}, step{"up after stop", "up"})
}
