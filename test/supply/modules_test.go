package supply

import (
	"encoding/json"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// requirements returns the modules that a go.mod requires, with their effective versions.
func requirements(t *testing.T, file string) map[string]string {
	t.Helper()
	out, err := exec.Command("go", "mod", "edit", "-json", file).Output()
	require.NoError(t, err)
	type module struct{ Path, Version string }
	var content struct {
		Require []module
		Replace []struct{ Old, New module }
	}
	require.NoError(t, json.Unmarshal(out, &content))
	versions := map[string]string{}
	for _, r := range content.Require {
		versions[r.Path] = r.Version
	}
	for _, r := range content.Replace {
		if _, required := versions[r.Old.Path]; required {
			versions[r.Old.Path] = r.New.Version
		}
	}
	return versions
}

// Go compiles a package again for each version of its dependencies. With different versions per
// module, the first start compiled half as much again.
func TestModules_ShareTheirVersions(t *testing.T) {
	files, err := filepath.Glob("../../internal/host/noregistry/node/modules/*/go.mod")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	versions, where := map[string]string{}, map[string]string{}
	files = append(files, "../../go.mod", "../../hack/tools/go.mod", "../../hack/release/go.mod", "../chart/go.mod")
	for _, file := range files {
		for path, version := range requirements(t, file) {
			if before, known := versions[path]; known {
				require.Equal(t, before, version, "%s in %s and %s: run hack/modules.sh", path, where[path], file)
			}
			versions[path], where[path] = version, file
		}
	}
}
