package detect

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
)

var (
	// localAddress matches what leads to the developer's machine before an app moves into a pod: an address there, and
	// clients of Redis without one.
	localAddress = regexp.MustCompile(`(?i)\b(localhost|127\.0\.0\.1)\b|new (IO)?Redis\(\s*\)|createClient\(\s*\)|` +
		`redis\.(Strict)?Redis\(\s*\)|\.listen\(\s*\{\s*port\b[^,}]*\}`)
	// notConnecting matches comments, messages, addresses for a browser, and defaults of variables.
	notConnecting = regexp.MustCompile(`(?i)^\s*(//|#|\*|/\*)|console\.|\blog(ger|ging)?\.|print|origin|cors|allowed|` +
		`redirect|callback|swagger|@host|process\.env|getenv|environ|\benv[.(\[]|\bconfig\(`)
	// givenProperty matches the properties of Spring Boot that the variables of the environment override.
	givenProperty = regexp.MustCompile(`^spring\.(datasource\.url|(data\.)?redis\.(host|url))$`)
	testFile      = regexp.MustCompile(`[._-](test|spec|config)\.|(^|/)test_`)
)

// localLines returns the places at which an application names this machine. In its pod, that is the pod itself.
func (f *Found) localLines(s Service) (places []place) {
	folder := f.relative(s.Path)
	if s.module != nil {
		folder = s.module.folder
	}
	if s.module != nil && s.module.kind == project.KindSpringBoot {
		c := f.tree.readSpring(folder, s.Env)
		for _, key := range sortedKeys(c.settings) {
			if localAddress.MatchString(c.get(key).value) && !givenProperty.MatchString(key) &&
				!notConnecting.MatchString(key) {
				places = append(places, c.settings[key].place)
			}
		}
		return places
	}
	files := f.tree.below(folder, ".js", ".mjs", ".cjs", ".ts", ".py", ".go", ".rb", ".php", ".cs", ".toml", ".ini")
	for _, file := range files[:min(len(files), maxFiles)] {
		content := f.tree.read(file)
		if testFile.MatchString(file) || len(content) > maxSize || slices.ContainsFunc(f.modules, func(m module) bool {
			return len(m.folder) > len(folder) && strings.HasPrefix(file, m.folder+"/")
		}) {
			continue
		}
		for i, line := range strings.Split(content, "\n") {
			if localAddress.MatchString(line) && !notConnecting.MatchString(line) {
				places = append(places, place{path.Clean(file), i + 1})
			}
		}
	}
	return places
}

// noteLocalLines names the lines with which an application may not work in a pod.
func (f *Found) noteLocalLines(s Service) {
	places := f.localLines(s)
	if len(places) == 0 {
		return
	}
	var more []string
	for _, p := range places[1:] {
		more = append(more, p.String())
	}
	text := fmt.Sprintf("%s uses localhost, which is its own pod here. It has to listen on 0.0.0.0, and to reach "+
		"other services by their names", s.Name)
	if len(more) > 0 {
		text += ". See also " + shorten(more)
	}
	f.Notes = append(f.Notes, project.Note{File: places[0].File, Line: places[0].Line, Text: text})
}
