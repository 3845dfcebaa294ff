package sbom

import (
	"path"
	"strings"
)

// readPython reads the file that pip and uv leave in NAME-VERSION.dist-info. Debian's packages do not name these.
// Source: https://packaging.python.org/specifications/recording-installed-packages.
func readPython(found *Contents, name string, content []byte) error {
	if installer := strings.TrimSpace(string(content)); installer != "pip" && installer != "uv" {
		return nil
	}
	project, version, _ := strings.Cut(strings.TrimSuffix(path.Base(path.Dir(name)), ".dist-info"), "-")
	found.Packages = append(found.Packages, Package{
		Kind: PyPI, Name: strings.ReplaceAll(strings.ToLower(project), "_", "-"), Version: version, Path: name,
	})
	return nil
}
