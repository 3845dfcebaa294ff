package build

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"

	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/project"
)

// wish is the version of a language that a project asks for.
type wish struct {
	// name is that of the language.
	name string
	// version is empty if Debian's version fits.
	version string
	// debian is Debian's version.
	debian string
}

// onVersion returns the way to build with the official images of a version. The given way, which uses Debian's version,
// takes its place where they cannot be pulled.
func onVersion(w way, app project.App, v wish) way {
	if v.version == "" {
		return w
	}
	language := strings.ToLower(v.name)
	official := w
	official.needs, official.pulls, official.trusting = nil, nil, true
	refs := map[string]string{}
	recipe := parseBuildFile(w.image.Recipe)
	for _, image := range w.needs {
		ref := language + ":" + v.version
		switch image.Name {
		case "base-" + language + "-run":
			ref += "-slim"
		case "base-" + language:
		default:
			official.needs = append(official.needs, image)
			continue
		}
		for _, one := range recipe.bases(nil) {
			if strings.HasPrefix(one.ref, images.Repository(image.Name)+":") {
				refs[one.word] = ref
			}
		}
		official.pulls = append(official.pulls, base{word: ref, ref: ref})
	}
	official.image.Recipe = recipe.withBases(refs).text()
	w.text = fmt.Sprintf("%s: the image %s:%s cannot be pulled, so it runs on %s %s",
		app.Name, language, v.version, v.name, v.debian)
	official.instead = &w
	return official
}

// compatible matches ~=3.11 of Python and ~> 3.2 of Ruby, which also accept later minor versions.
var compatible = regexp.MustCompile(`~[=>]\s*(\d+\.\d+)(\s*(?:,|$))`)

// otherVersion returns the first of the versions that a project accepts. It returns nothing if that is Debian's, which
// comes first, or if none fits.
func otherVersion(constraint string, versions ...string) string {
	constraint = compatible.ReplaceAllString(constraint, "^$1$2")
	constraint = strings.NewReplacer("~=", "~", "~>", "~", "==", "=", ".*", "").Replace(constraint)
	accepted, err := semver.NewConstraint(constraint)
	if err != nil {
		return ""
	}
	i := slices.IndexFunc(versions, func(version string) bool { return accepted.Check(semver.MustParse(version + ".99")) })
	if i <= 0 {
		return ""
	}
	return versions[i]
}
