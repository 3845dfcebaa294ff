// Package advice names the library behind a connection, and knows what cures each cause in it. The knowledge is data:
// libraries has a file for each library.
package advice

import (
	"embed"
	"fmt"
	"regexp"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/paws360/pawskind/internal/command/drill/app/result"
)

// Library is a driver, something that uses drivers, or the database itself.
type Library struct {
	// File is the name of its file without the ending.
	File string `json:"-"`
	Name string `json:"name"`
	// Database is postgres or redis.
	Database string `json:"database"`
	// Packages are its names in package installed. Without any, its advice holds for all drivers.
	Packages []string `json:"packages"`
	// Over are the drivers that it can use, and the libraries between. A driver has none.
	Over []string `json:"over"`
	// Greeting matches tap.Connection.Greeting if the driver has one of its own.
	Greeting *regexp.Regexp `json:"greeting"`
	// GreetsLikeLibpq says that apps in other languages can have this greeting, too. Alone, it proves nothing.
	GreetsLikeLibpq bool `json:"greetsLikeLibpq"`
	// Statements matches one that an app sends if it really uses the library.
	Statements *regexp.Regexp `json:"statements"`
	// ReadsHostsOnce is set for a driver with the resolver of Netty.
	ReadsHostsOnce bool `json:"readsHostsOnce"`
	// OwnCommands is set if the advice for all drivers changes commands, so that it does not fit those of a library.
	OwnCommands bool    `json:"ownCommands"`
	Advice      []Entry `json:"advice"`
}

// Entry is the cure for one cause.
type Entry struct {
	Cause result.Cause `json:"cause"`
	// Driver limits the entry to one of the library's drivers.
	Driver string `json:"driver"`
	// Versions are those of the library for which it holds, such as ">=5.4". Tested is the one that its test runs.
	Versions string `json:"versions"`
	Tested   string `json:"tested"`
	// Source is where the library documents the setting, or its reason.
	Source string `json:"source"`
	// Parameters are the cure as the query of a URL. Otherwise Fix describes it, and Code shows it as a diff.
	Parameters string `json:"parameters"`
	Fix        string `json:"fix"`
	Code       string `json:"code"`
	// Timeout is the longest one that it sets.
	Timeout metav1.Duration `json:"timeout"`
	Price   string          `json:"price"`
}

// allVersions is Entry.Versions of an entry for the database itself. Its Code is in Python, whatever an app uses.
const allVersions = "all"

//go:embed libraries/*.yaml
var files embed.FS

// Libraries returns all that pawskind knows. A test reads each file, so none is invalid.
var Libraries = sync.OnceValue(func() (list []Library) {
	entries, _ := files.ReadDir("libraries")
	for _, entry := range entries {
		l := Library{File: entry.Name()[:len(entry.Name())-len(".yaml")]}
		content, _ := files.ReadFile("libraries/" + entry.Name())
		if err := yaml.UnmarshalStrict(content, &l); err != nil {
			panic(fmt.Errorf("read the advice in %s: %w", entry.Name(), err))
		}
		list = append(list, l)
	}
	return list
})

// Packages returns those of all libraries.
func Packages(libraries []Library) (names []string) {
	for _, l := range libraries {
		names = append(names, l.Packages...)
	}
	return names
}
