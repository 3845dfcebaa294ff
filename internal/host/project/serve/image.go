package serve

import (
	"regexp"

	"github.com/paws360/pawskind/internal/host/project"
)

var (
	nodeImage = regexp.MustCompile(`(^|/)(node|bun)([:@-]|$)`)
	javaImage = regexp.MustCompile(`maven|gradle|temurin|openjdk|corretto|liberica|zulu|graalvm|(^|/)java([:@]|$)`)
	// languageImages match the base images for each kind.
	languageImages = map[string]*regexp.Regexp{
		project.KindSpringBoot: javaImage, project.KindNextJS: nodeImage, project.KindNode: nodeImage,
		project.KindPython: regexp.MustCompile(`(^|/)(python|uvicorn-gunicorn[\w-]*)([:@-]|$)`),
		project.KindGo:     regexp.MustCompile(`(^|/)golang([:@-]|$)`),
		project.KindPHP:    regexp.MustCompile(`(^|/)(php|composer|frankenphp)([:@-]|$)`),
		project.KindRuby:   regexp.MustCompile(`(^|/)ruby([:@-]|$)`),
		project.KindDotNet: regexp.MustCompile(`(^|/)dotnet/`),
	}
)

// OfLanguage reports whether a base image is for the language of a kind, and whether it is for another one.
func OfLanguage(image, kind string) (same, other bool) {
	if pattern := languageImages[kind]; pattern != nil && pattern.MatchString(image) {
		return true, false
	}
	for _, pattern := range languageImages {
		other = other || pattern.MatchString(image)
	}
	return false, other
}
