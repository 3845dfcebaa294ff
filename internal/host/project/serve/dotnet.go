package serve

import (
	"path"
	"regexp"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
)

var (
	webProject   = regexp.MustCompile(`<Project\s+Sdk="Microsoft\.NET\.Sdk\.Web"`)
	assemblyName = regexp.MustCompile(`<AssemblyName>([\w.-]+)</AssemblyName>`)
)

// findDotNet finds a web project of .NET in the folder itself.
func findDotNet(s Sources) (Server, bool) {
	for _, name := range s.With(".csproj") {
		content := s.read(name)
		if strings.Contains(name, "/") || !webProject.MatchString(content) {
			continue
		}
		program := strings.TrimSuffix(path.Base(name), ".csproj")
		if match := assemblyName.FindStringSubmatch(content); match != nil {
			program = match[1]
		}
		return Server{
			Kind: project.KindDotNet, Marker: name, Folder: ".", Port: 8080,
			Start: "ASPNETCORE_URLS=http://0.0.0.0:$PORT dotnet " + program + ".dll",
		}, true
	}
	return Server{}, false
}
