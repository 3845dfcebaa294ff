// Package toolchain finds the versions of Go, Java, Node.js and Python that are installed on this
// machine besides those on the PATH, so that setup actions need not download them.
package toolchain

import (
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// Installed is an installed version of a tool.
type Installed struct {
	Version string
	// Home is the parent of bin. For Java, it is the JAVA_HOME.
	Home string
}

// Bin returns the folder with the programs.
func (i Installed) Bin() string { return filepath.Join(i.Home, "bin") }

// Names returns the names of the supported tools.
func Names() []string { return slices.Sorted(maps.Keys(kinds)) }

// kind says where versions of a tool are installed.
type kind struct {
	program string
	// variables matches the names of variables that point to installations.
	variables *regexp.Regexp
	// places are globs, with ~ for the user's home.
	places []string
	// version finds the version in the file of an installation. Without a file it finds it in the path, where version
	// managers put it.
	file    string
	version *regexp.Regexp
}

var versionInPath = regexp.MustCompile(`.*/v?([0-9]+\.[0-9][0-9A-Za-z.]*)(?:/|$)`)

var kinds = map[string]kind{
	"go": {
		program: "go", variables: regexp.MustCompile(`^GOROOT$`),
		file: "VERSION", version: regexp.MustCompile(`^go([0-9][0-9A-Za-z.]*)`),
		places: []string{"/usr/local/go", "/usr/lib/go-*", "~/sdk/go*", "~/go/pkg/mod/golang.org/toolchain@*"},
	},
	"java": {
		program: "javac", variables: regexp.MustCompile(`^JAVA_HOME(_.*)?$`),
		file: "release", version: regexp.MustCompile(`(?m)^JAVA_VERSION="([^"]+)"`), // every JDK has it since version 9
		places: []string{
			"/usr/lib/jvm/*", "/usr/java/*", "/opt/java/*", "~/.sdkman/candidates/java/*", "~/.jdks/*",
			"~/.asdf/installs/java/*", "~/.local/share/mise/installs/java/*",
			"/Library/Java/JavaVirtualMachines/*/Contents/Home", "~/Library/Java/JavaVirtualMachines/*/Contents/Home",
		},
	},
	"node": {program: "node", version: versionInPath, places: []string{
		"~/.nvm/versions/node/*", "~/.local/share/fnm/node-versions/*/installation", "~/.volta/tools/image/node/*",
		"~/.asdf/installs/nodejs/*", "~/.local/share/mise/installs/node/*",
	}},
	"python": {program: "python3", version: versionInPath, places: []string{
		"~/.pyenv/versions/*", "~/.asdf/installs/python/*", "~/.local/share/mise/installs/python/*",
	}},
}

// Find returns the installed versions of a tool. environ is the caller's environment, as os.Environ
// returns it. Its variables can name further versions, for example JAVA_HOME_21_X64 on GitHub's
// runners.
func Find(tool string, environ []string) []Installed {
	k := kinds[tool]
	var all []Installed
	for _, place := range k.candidates(environ) {
		home, err := filepath.EvalSymlinks(place)
		if err != nil || slices.ContainsFunc(all, func(i Installed) bool { return i.Home == home }) {
			continue
		}
		text := []byte(place)
		if k.file != "" {
			text, _ = os.ReadFile(filepath.Join(home, k.file)) // without the file there is no version
		}
		_, err = exec.LookPath(filepath.Join(home, "bin", k.program))
		if found := k.version.FindSubmatch(text); err == nil && found != nil {
			all = append(all, Installed{string(found[1]), home})
		}
	}
	return all
}

func (k kind) candidates(environ []string) []string {
	var home string
	var list []string
	for _, entry := range environ {
		name, value, _ := strings.Cut(entry, "=")
		if name == "HOME" {
			home = value
		}
		if k.variables != nil && value != "" && k.variables.MatchString(name) {
			list = append(list, value)
		}
	}
	for _, place := range k.places {
		if home != "" || place[0] != '~' {
			found, _ := filepath.Glob(strings.Replace(place, "~", home, 1)) // the patterns are valid
			list = append(list, found...)
		}
	}
	if k.program == "javac" && home != "" {
		content, _ := os.ReadFile(filepath.Join(home, ".m2", "toolchains.xml")) // the file is optional
		for _, found := range jdkHome.FindAllSubmatch(content, -1) {
			list = append(list, string(found[1]))
		}
	}
	return list
}

// jdkHome matches the JDKs in Maven's toolchains.xml.
var jdkHome = regexp.MustCompile(`<jdkHome>\s*([^<]+?)\s*</jdkHome>`)
