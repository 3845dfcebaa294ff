// Package images builds the images of pawskind and loads them into a cluster. The tag of an image
// is a hash of its sources, so unchanged images are not built or loaded again.
package images

import (
	"fmt"
	"slices"
	"time"
)

// Image describes how one image is built.
type Image struct {
	// Name is the image's name under the repository pawskind/.
	Name string
	// Context is the build context: absolute, or relative to the checkout. If empty, only Files are in it.
	Context string
	// Dockerfile is relative to the checkout. If empty, it is the one in the context.
	Dockerfile string
	// Recipe is the text of a Dockerfile, which replaces the file.
	Recipe []byte
	// Suite is the Debian release of the base image. Empty if there is none.
	Suite string
	Args  map[string]string
	// Bases are images that it is built on, by the build arguments that get their references.
	Bases map[string]Image
	// Target is the stage to build; the last one if empty.
	Target string
	// Labels are added to the image. They do not change its tag.
	Labels map[string]string
	// Secrets are the contents that the build can mount, by their names. They do not change its tag.
	Secrets map[string]string
	// Only limits the context to these files.
	Only []string
	// Member adds the program member of the checkout to the context.
	Member bool
	// Files are added to the context by their names, or replace files of it.
	Files map[string][]byte
	// Program is a Go package that is compiled with the versions in program.mod, and added to the context as program.
	Program string
	// Takes is the duration of a first build on a machine with two cores.
	Takes time.Duration
	// Rare images are built only for environments that need them.
	Rare bool
}

// Names of the images.
const (
	Etcd    = "etcd"
	Patroni = "patroni"
	Redis   = "redis"
	Manager = "manager"
	Toolbox = "toolbox"
	Logs    = "logs"
	Traces  = "traces"
	Metrics = "metrics"
)

// Catalogue returns all images.
func Catalogue() []Image {
	all := []Image{{Name: Etcd, Context: "images/etcd", Suite: "trixie", Member: true, Takes: 30 * time.Second}, patroni}
	for _, p := range allPackages() {
		all = append(all, p.image())
	}
	return append(all, []Image{
		{
			Name:       Manager,
			Context:    ".",
			Dockerfile: "images/manager/Dockerfile",
			Only:       []string{"bin/agent", "bin/manager", "bin/member", "bin/pause"},
			Takes:      3 * time.Second,
		},
		{
			Name:       Toolbox,
			Context:    ".",
			Dockerfile: "images/toolbox/Dockerfile",
			Only:       []string{"bin/toolbox"},
			Takes:      2 * time.Second,
		},
		{
			Name:    Logs,
			Context: "images/logs",
			Program: "github.com/VictoriaMetrics/VictoriaLogs/app/victoria-logs",
			Takes:   time.Minute,
			Rare:    true,
		},
		{Name: Traces, Context: "images/traces", Suite: "trixie", Takes: 2 * time.Minute, Rare: true},
		{Name: Metrics, Context: "images/metrics", Suite: "trixie", Takes: 30 * time.Second, Rare: true},
	}...)
}

// Default returns the names of the images of an environment with this major version of PostgreSQL.
func Default(postgres string) []string {
	return []string{Etcd, Postgres(postgres, false), Redis, Manager}
}

// Find returns the image with this name.
func Find(name string) (Image, error) {
	all := Catalogue()
	if i := slices.IndexFunc(all, func(i Image) bool { return i.Name == name }); i >= 0 {
		return all[i], nil
	}
	var names []string
	for _, i := range all {
		names = append(names, i.Name)
	}
	return Image{}, fmt.Errorf("there is no image %q: there are %v", name, names)
}
