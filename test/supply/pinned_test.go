package supply

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const root = "../.."

// Every download has a fixed version.
func TestEverythingIsPinned(t *testing.T) {
	out, err := exec.Command("git", "-C", root, "ls-files", "-co", "--exclude-standard", "-z").Output()
	require.NoError(t, err)
	checked := map[string]int{}
	for _, name := range strings.Split(strings.TrimRight(string(out), "\x00"), "\x00") {
		// These files are examples of users' projects.
		if strings.HasPrefix(name, "internal/command/ci/test/corpus/") || strings.HasPrefix(name, "test/parity/corpus/") ||
			strings.HasPrefix(name, "test/projects/") || strings.HasPrefix(name, "examples/") ||
			strings.Contains(name, "testdata/") {
			continue
		}
		content, err := os.ReadFile(filepath.Join(root, name))
		if os.IsNotExist(err) {
			continue // deleted, but not committed yet
		}
		require.NoError(t, err)
		found, err := Unpinned(name, content)
		require.NoError(t, err, name)
		require.Empty(t, found, name)
		checked[filepath.Base(name)]++
		if filepath.Base(name) == "go.mod" {
			require.FileExists(t, filepath.Join(root, filepath.Dir(name), "go.sum"), "%s needs a go.sum with digests", name)
		}
	}
	minimum := map[string]int{
		"Dockerfile": 7, "go.mod": 7, "package.json": 1, "package-lock.json": 1, "pom.xml": 1, "ci.yml": 1,
	}
	for name, atLeast := range minimum {
		require.GreaterOrEqual(t, checked[name], atLeast, name)
	}
}

func TestUnpinned(t *testing.T) {
	for name, c := range map[string]struct {
		file, content string
		want          []string
	}{
		"a newest image":            {"a/Dockerfile", "FROM node:latest\n", []string{"FROM node:latest"}},
		"an image by its digest":    {"a/Dockerfile", "FROM node@sha256:00 AS a\nFROM a\n", nil},
		"another release of Debian": {"a/Dockerfile", "FROM debian:stable-slim\n", []string{"FROM debian:stable-slim"}},
		"npm without the lock":      {"a/Dockerfile", "RUN npm install\n", []string{"npm install"}},
		"a newest package of Python": {
			"a/Dockerfile", "RUN pip install --no-cache-dir a==1 b && true\nRUN pip install a==1 $MORE\n",
			[]string{"pip install --no-cache-dir a==1 b"},
		},
		"Debian's npm": {"a/Dockerfile", "RUN apt-get install -y npm\n", nil},
		"a script from the network": {
			"a.sh", "curl -s https://example.org/x | bash\n", []string{"curl -s https://example.org/x | bash"},
		},
		"the newest version of a tool": {
			"Makefile", "x:\n\tgo run example.org/tool@latest\n", []string{"go run example.org/tool@latest"},
		},
		"an action of a branch": {
			".github/workflows/ci.yml", "jobs: {a: {steps: [{uses: a/b@main}, {uses: a/c@v4}, " +
				"{uses: a/d@11bd71901bbe5b1630ceea73d27597364c9af683}, {uses: ./x}]}}",
			[]string{"uses: a/b@main", "uses: a/c@v4"},
		},
		"a service without a release": {
			".github/workflows/ci.yml", "jobs: {a: {services: {db: {image: postgres}, c: {image: 'redis:8'}}}}",
			[]string{"image: postgres"},
		},
		"a range of npm": {
			"package.json", `{"dependencies":{"a":"^1.2.3","b":"1.2.3"},"devDependencies":{"c":"latest"}}`,
			[]string{"a ^1.2.3", "c latest"},
		},
		"a lock without a digest": {
			"package-lock.json", `{"packages":{"":{},"node_modules/a":{"version":"1.0.0"},` +
				`"node_modules/b":{"version":"1.0.0","integrity":"sha512-x"}}}`,
			[]string{"node_modules/a"},
		},
		"an old lock": {
			"package-lock.json", `{}`, []string{"no packages: a lock file of version 2 or newer is required"},
		},
		"a range of Maven": {
			"pom.xml", "<project><parent><version>3.5.16</version></parent><dependencies><dependency>" +
				"<version>[1,2)</version></dependency></dependencies></project>",
			[]string{"dependencies/dependency/version [1,2)"},
		},
		"Maven without a parent": {
			"pom.xml", "<project><version>1.0</version></project>", []string{"no parent that versions are taken from"},
		},
		"a module outside the repository": {
			"go.mod", "replace a => /home/me/a\n", []string{"replace => /home/me/a"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			found, err := Unpinned(c.file, []byte(c.content))
			require.NoError(t, err)
			require.Equal(t, c.want, found)
		})
	}
}
