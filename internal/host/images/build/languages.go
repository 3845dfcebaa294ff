package build

import (
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/project/serve"
)

// phpManifest reports whether installing the packages of PHP needs a file.
func phpManifest(name string) bool { return name == "composer.json" || name == "composer.lock" }

// debianRuby is the version of Debian trixie.
const debianRuby = "3.3"

// rubyManifest reports whether installing gems needs a file.
func rubyManifest(name string) bool {
	return slices.Contains([]string{"Gemfile", "Gemfile.lock", ".ruby-version", ".tool-versions"}, name) ||
		path.Ext(name) == ".gemspec" || strings.HasPrefix(name, "vendor/cache/")
}

// rubyWishes match the version in the files that name it.
var rubyWishes = map[string]*regexp.Regexp{
	"Gemfile":       regexp.MustCompile(`(?m)^\s*ruby\s*\(?\s*["']([^"']+)["']`),
	".ruby-version": regexp.MustCompile(`^(?:ruby-)?(\d+\.\d+)`),
}

// rubyVersion returns the version that a project asks for, and nothing if Debian's fits.
func rubyVersion(folder string) string {
	for _, file := range []string{".ruby-version", "Gemfile"} {
		content, _ := confined.ReadFile(filepath.Join(folder, file))
		if match := rubyWishes[file].FindSubmatch(content); match != nil {
			return otherVersion(patch.ReplaceAllString(string(match[1]), "$1"), debianRuby, "3.4", "3.2", "3.1", "3.0", "2.7")
		}
	}
	return ""
}

// patch matches an exact version. Its last number does not matter.
var patch = regexp.MustCompile(`^(\d+\.\d+)\.\d+$`)

// targetFramework matches the version of .NET in a project file, such as net8.0.
var targetFramework = regexp.MustCompile(`<TargetFrameworks?>[^<]*?net(\d+\.\d+)`)

// dotNetVersion is for projects that name no version.
const dotNetVersion = "8.0"

// dotNetRoot returns the folder of the solution that a project belongs to, or else the one of the project.
func dotNetRoot(folder string) string {
	root := folder
	for parent := folder; ; parent = filepath.Dir(parent) {
		for _, name := range []string{"*.sln", "*.slnx", "Directory.Build.props", "Directory.Packages.props"} {
			if found, _ := confined.Glob(parent, name); len(found) > 0 {
				root = parent
			}
		}
		if confined.Exists(filepath.Join(parent, ".git")) || parent == filepath.Dir(parent) {
			return root
		}
	}
}

// dotNetOf returns the version of a project, which can be set for all projects of the solution.
func dotNetOf(root, projectFile string) string {
	for _, file := range []string{projectFile, filepath.Join(root, "Directory.Build.props")} {
		content, _ := confined.ReadFile(file)
		if match := targetFramework.FindSubmatch(content); match != nil {
			return string(match[1])
		}
	}
	return dotNetVersion
}

// dotNetManifest reports whether fetching the packages of .NET needs a file.
func dotNetManifest(name string) bool {
	base := strings.ToLower(path.Base(name))
	return slices.Contains([]string{".csproj", ".fsproj", ".props", ".targets", ".sln", ".slnx"}, path.Ext(base)) ||
		base == "nuget.config" || base == "global.json" || base == "packages.lock.json"
}

// dotNetRecipe returns how a web project of .NET is built. Debian has no .NET, so Microsoft's images are pulled.
func (b *Builder) dotNetRecipe(w way, s serve.Server) (way, error) {
	folder := w.image.Context
	root := dotNetRoot(folder)
	version := dotNetOf(root, filepath.Join(folder, s.Marker))
	projectFile, err := filepath.Rel(root, filepath.Join(folder, s.Marker))
	if err != nil {
		return w, err
	}
	w.image.Context, w.image.Args["PROJECT"], w.trusting = root, filepath.ToSlash(projectFile), true
	if err := b.addFiles(&w.image, dotNetManifest, s.Kind, "server"); err != nil {
		return w, err
	}
	refs := map[string]string{}
	for _, name := range []string{"sdk", "aspnet"} {
		word, ref := "pawskind.invalid/dotnet-"+name, "mcr.microsoft.com/dotnet/"+name+":"+version
		refs[word] = ref
		w.pulls = append(w.pulls, base{word: word, ref: ref})
	}
	w.image.Recipe = parseBuildFile(w.image.Files[added+"Dockerfile"]).withBases(refs).text()
	return w, nil
}
