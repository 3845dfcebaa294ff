package cli

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// changed are lines of releases that are different now, with the reason.
var changed = map[string]string{
	"flag pawskind logs --tail int64=100":                 "it counts the messages of all pods since the second release",
	"key ports.backend,":                                  "still accepted, see internal/host/project/earlier.go",
	"key ports.frontend,":                                 "still accepted, see internal/host/project/earlier.go",
	"key source,":                                         "a cloned repository must not choose the scripts of a build",
	`value image.repository: "pawskind/`:                  "the images that 'images build' makes have another host",
	"output of init: stack.etcd.others[].initScripts":     "it was always null",
	"output of init: stack.postgres.others[].initScripts": "it was always null",
	"output of init: stack.redis.others[].initScripts":    "it was always null",
	"value relatedImages.":                                "the images that 'images build' makes have another host",
}

func isChanged(line string) bool {
	for prefix := range changed {
		if strings.HasPrefix(line, prefix) {
			return true
		}
	}
	return false
}

// What a release offered is in testdata/offers-COMMIT.txt and stays: users have written commands, files and programs
// against it. To record a new release, write the lines of offers into such a file.
func TestReleased_StaysAvailable(t *testing.T) {
	files, err := filepath.Glob("testdata/offers-*.txt")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	now := offers(t, "../..")
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		var missing []string
		for line := range strings.Lines(string(text)) {
			line = strings.TrimSpace(line)
			if _, found := slices.BinarySearch(now, line); !found && !isChanged(line) {
				missing = append(missing, line)
			}
		}
		assert.Empty(t, missing, file)
	}
}
