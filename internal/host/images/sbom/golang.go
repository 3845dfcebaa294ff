package sbom

import (
	"bytes"
	"debug/buildinfo"
	"runtime/debug"
	"strings"
)

var elf = []byte("\x7fELF")

// readProgram reads the Go modules that are listed in a program. It skips programs of other
// languages.
func readProgram(found *Contents, name string, content []byte) error {
	if !bytes.HasPrefix(content, elf) {
		return nil
	}
	info, err := buildinfo.Read(bytes.NewReader(content))
	if err != nil {
		return nil //nolint:nilerr // not a Go program
	}
	add := func(module, version string) {
		if version == "(devel)" {
			version = ""
		}
		found.Packages = append(found.Packages, Package{Kind: Go, Name: module, Version: version, Path: name})
	}
	add("stdlib", strings.TrimPrefix(info.GoVersion, "go"))
	if info.Main.Path != "" {
		add(info.Main.Path, info.Main.Version)
	}
	for _, module := range info.Deps {
		used := replacement(module)
		add(used.Path, used.Version)
	}
	return nil
}

// replacement returns the module that replaces this one, or the module itself.
func replacement(module *debug.Module) *debug.Module {
	for module.Replace != nil {
		module = module.Replace
	}
	return module
}
