// Package images builds the images of pawskind and loads them into a cluster. The tag of an image
// is a hash of its sources, so unchanged images are not built or loaded again.
package images

import (
	"fmt"
	"maps"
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
	Redis   = "redis"
	Manager = "manager"
	Toolbox = "toolbox"
	Logs    = "logs"
	Traces  = "traces"
	Metrics = "metrics"
)

// DefaultPostgres is the major version of PostgreSQL in an environment that names none.
const DefaultPostgres = "17"

// postgresSuites are the Debian releases that have each major version of PostgreSQL.
var postgresSuites = map[string]string{"15": "bookworm", "17": "trixie", "18": "forky"}

// PostgresVersions returns the major versions of PostgreSQL that have an image.
func PostgresVersions() []string { return slices.Sorted(maps.Keys(postgresSuites)) }

// Postgres returns the name of the image with this major version of PostgreSQL.
func Postgres(version string, postgis bool) string {
	if postgis {
		return "postgis-" + version
	}
	return "patroni-" + version
}

// Catalogue returns all images.
func Catalogue() []Image {
	return []Image{
		{Name: Etcd, Context: "images/etcd", Suite: "trixie", Member: true, Takes: 30 * time.Second},
		postgresImage("17", false),
		postgresImage("15", false),
		postgresImage("18", false),
		postgresImage("17", true),
		postgresImage("15", true),
		postgresImage("18", true),
		{Name: Redis, Context: "images/redis", Suite: "trixie", Member: true, Takes: 10 * time.Second},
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
	}
}

// postgresImage returns the image with this major version of PostgreSQL.
func postgresImage(version string, postgis bool) Image {
	suite := postgresSuites[version]
	image := Image{
		Name:    Postgres(version, postgis),
		Context: "images/patroni",
		Suite:   suite,
		Args:    map[string]string{"SUITE": suite, "PG_MAJOR": version},
		Member:  true,
		Takes:   50 * time.Second,
		Rare:    postgis || version != DefaultPostgres,
	}
	if postgis {
		image.Args["POSTGIS"] = "1"
		image.Takes = 80 * time.Second
	}
	return image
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
