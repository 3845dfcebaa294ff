// Package serverimage prepares the image of a database server for a member's pod. Its functions run while the image is
// built (images/server), so they rely on nothing in it but the server and its clients.
package serverimage

import (
	"encoding/json"
	"fmt"
	"os"
	"strconv"
	"strings"
)

// Places in a finished image.
const (
	folder = "/opt/pawskind"
	// FactsFile has the Facts.
	FactsFile = folder + "/server.json"
	// SettingsFile has Facts.Settings or Facts.Modules in the format of the server.
	SettingsFile = folder + "/server.conf"
	// ScriptsFolder has the image's own init scripts. In a pod, a volume covers their usual folder.
	ScriptsFolder = folder + "/initdb.d"

	initFolder = "/docker-entrypoint-initdb.d"
)

// Products of servers.
const (
	PostgreSQL = "PostgreSQL"
	Redis      = "Redis"
	Valkey     = "Valkey"
)

// OldestRedis is the oldest major version of Redis that a member can run: its users need selectors.
const OldestRedis = 7

// Request says how an image starts its server, and what the project wants loaded.
type Request struct {
	// Postgres is set for PostgreSQL. Otherwise the server is Redis or Valkey.
	Postgres bool `json:"postgres,omitempty"`
	// User, Entrypoint and Command are those of the image. Without any command, the server has no settings of the image.
	User       string   `json:"user,omitempty"`
	Entrypoint []string `json:"entrypoint,omitempty"`
	Command    []string `json:"command,omitempty"`
	// Modules are those that the project loads into Redis: each a path and its arguments.
	Modules [][]string `json:"modules,omitempty"`
}

// Facts describe the server in an image.
type Facts struct {
	Product string `json:"product"`
	Version string `json:"version"`
	// Program is the path of the server.
	Program string `json:"program,omitempty"`
	// Libc is the C library of PostgreSQL, which decides how texts are sorted: "musl", or "glibc" and its version.
	Libc string `json:"libc,omitempty"`
	// Extensions are those that PostgreSQL can create, with their versions.
	Extensions map[string]string `json:"extensions,omitempty"`
	// Libraries are those that PostgreSQL can load by their names.
	Libraries []string `json:"libraries,omitempty"`
	// Settings are those with which the image's PostgreSQL loads and configures extensions.
	Settings map[string]string `json:"settings,omitempty"`
	// Scripts are the files with which the image fills a new PostgreSQL.
	Scripts []string `json:"scripts,omitempty"`
	// Modules are those that Redis loads: each a path and its arguments.
	Modules [][]string `json:"modules,omitempty"`
	// Commands are those of the modules that apps use, although Redis counts them as dangerous.
	Commands []string `json:"commands,omitempty"`
	// NotStarted is why the image's own command did not start a server. Its settings and modules are then unknown.
	NotStarted string `json:"notStarted,omitempty"`
}

// Name returns the product with its version.
func (f Facts) Name() string { return f.Product + " " + f.Version }

// Major returns the first number of the version, and Minor the second.
func (f Facts) Major() int { return f.number(0) }

// Minor returns the second number of the version.
func (f Facts) Minor() int { return f.number(1) }

func (f Facts) number(i int) int {
	numbers := strings.FieldsFunc(f.Version, func(r rune) bool { return r < '0' || r > '9' })
	if i >= len(numbers) {
		return 0
	}
	number, _ := strconv.Atoi(numbers[i])
	return number
}

// Own returns the facts of the image that this program runs in. They are empty in an image that was not adapted.
func Own() Facts {
	var facts Facts
	if readJSON(FactsFile, &facts) != nil {
		return Facts{}
	}
	return facts
}

func readJSON(file string, value any) error {
	content, err := os.ReadFile(file)
	if err == nil {
		err = json.Unmarshal(content, value)
	}
	if err != nil {
		return fmt.Errorf("read %s: %w", file, err)
	}
	return nil
}
