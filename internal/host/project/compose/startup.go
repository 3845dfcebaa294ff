package compose

import (
	"cmp"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/project/dockerfile"
)

// startup is what a service runs, as far as the project's files show it. Several services often share an image with the
// files of all, so only the files count that the command names, directly or through other files.
type startup struct {
	// command is the command of the Compose file or of the Dockerfile.
	command string
	// text is the command and the files that it names, without comments and with the values of variables.
	text string
	// files are the contents of those files.
	files []string
	// dockerfile is empty for a finished image, and base is the image that the service runs or is built from.
	dockerfile, base string
	env              map[string]string
	placed           []placed
}

// placed is a file or folder that a service has from the project. A file has a source or a content.
type placed struct{ target, source, content string }

// maxFiles limits how many files of a service are followed, and maxFileBytes their size.
const (
	maxFiles     = 16
	maxFileBytes = 256 << 10
)

var (
	fileWord    = regexp.MustCompile(`[\w./-]*\w\.(conf|cfg|ini|ya?ml|sh|toml|tpl|tmpl|template)\b[\w.]*|/[\w./-]+`)
	commentLine = regexp.MustCompile(`(?m)^\s*[#;].*$`)
	// reference matches $NAME, ${NAME} and ${NAME:-default}.
	reference = regexp.MustCompile(`\$(?:(\w+)|\{(\w+)(?::?[-=]([^}]*)|:?\?[^}]*)?\})`)
	// shellAssignment matches NAME=value and NAME=$(cat FILE.
	shellAssignment = regexp.MustCompile(`(?:^|[\s;&"'])([A-Z_][A-Z0-9_]*)=["']?(?:\$\(cat\s+([\w./-]+)|([^\s"';&]+))`)
	execForm        = strings.NewReplacer(`["`, "", `[ "`, "", `", "`, " ", `","`, " ", `"]`, "", `" ]`, "")
)

func (r *reader) startupOf(s types.ServiceConfig) startup {
	st := startup{base: s.Image, env: map[string]string{}}
	var stage dockerfile.Stage
	context := ""
	if builder := cmp.Or(r.builderOf(s), &s); builder.Build != nil {
		stage, _ = buildStage(builder.Build)
		st.dockerfile, context = commentLine.ReplaceAllString(dockerfileText(builder.Build), ""), builder.Build.Context
		st.base = cmp.Or(stage.Base, s.Image)
	}
	for _, values := range []map[string]string{stage.Env, r.environment(s)} {
		for name, value := range values {
			st.env[name] = value
		}
	}
	st.placed = r.placedFiles(s, stage, context)
	st.command = strings.Join(slices.Concat(s.Entrypoint, s.Command), " ")
	switch {
	case st.command == "":
		st.command = execForm.Replace(stage.Command)
	case s.Entrypoint == nil && stage.Entrypoint != "":
		st.command = execForm.Replace(stage.Entrypoint) + " " + st.command
	}
	st.text = st.expand(st.command)
	st.follow()
	return st
}

// placedFiles returns the mounts, configs and secrets of a service, and then what its Dockerfile copies.
func (r *reader) placedFiles(s types.ServiceConfig, stage dockerfile.Stage, context string) (list []placed) {
	for _, v := range s.Volumes {
		if v.Type == types.VolumeTypeBind {
			list = append(list, placed{target: path.Clean(v.Target), source: v.Source})
		}
	}
	add := func(target string, object types.FileObjectConfig) {
		if content, err := r.content(object); err == nil {
			list = append(list, placed{target, object.File, string(content)})
		}
	}
	for _, c := range s.Configs {
		add(configTarget(c), types.FileObjectConfig(r.project.Configs[c.Source]))
	}
	for _, secret := range s.Secrets {
		add(secretTarget(secret), types.FileObjectConfig(r.project.Secrets[secret.Source]))
	}
	for _, c := range stage.Copies {
		for _, source := range c.Sources {
			files, _ := confined.Glob(context, source)
			for _, file := range files { // without a slash, the target is the file itself or its folder
				if isFolder(file) || !strings.HasSuffix(c.Target, "/") {
					list = append(list, placed{target: path.Clean(c.Target), source: file})
				}
				if !isFolder(file) {
					list = append(list, placed{target: path.Join(c.Target, filepath.Base(file)), source: file})
				}
			}
		}
	}
	return list
}

func isFolder(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

// follow adds the files that the text names to the text.
func (st *startup) follow() {
	var seen []placed
	for words := fileWord.FindAllString(st.text, -1); len(words) > 0 && len(seen) < maxFiles; words = words[1:] {
		file, found := st.find(words[0])
		if !found || slices.Contains(seen, file) || strings.HasPrefix(file.target, "/run/secrets/") {
			continue
		}
		seen = append(seen, file)
		content := st.expand(commentLine.ReplaceAllString(file.content, ""))
		st.text, st.files = st.text+"\n"+content, append(st.files, content)
		words = append(words, fileWord.FindAllString(content, -1)...)
	}
}

// locate returns the file or folder that a service has at a path. A relative path matches in any folder.
func (st *startup) locate(name string) (placed, bool) {
	name = path.Clean(name)
	for _, p := range st.placed {
		rest, inside := strings.CutPrefix(name, strings.TrimSuffix(p.target, "/")+"/")
		switch relative := !path.IsAbs(name) || !path.IsAbs(p.target); {
		case name == p.target, !isFolder(p.source) && relative && path.Base(name) == path.Base(p.target):
		case isFolder(p.source) && (inside || !path.IsAbs(name) && project.Within(".", name)):
			p = placed{target: path.Join(p.target, rest), source: filepath.Join(p.source, rest)}
		default:
			continue
		}
		if p.content != "" || confined.Exists(p.source) {
			return p, true
		}
	}
	return placed{}, false
}

// find returns the text file that a service has at a path, with its content.
func (st *startup) find(name string) (placed, bool) {
	p, _ := st.locate(name)
	if p.content == "" {
		p.content = smallFile(p.source)
	}
	return p, p.content != ""
}

// read returns the content of a file of the service as it is in text, or "".
func (st *startup) read(name string) string {
	file, _ := st.find(name)
	return st.expand(commentLine.ReplaceAllString(file.content, ""))
}

// smallFile returns the content of a small text file, or "".
func smallFile(name string) string {
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() || info.Size() > maxFileBytes {
		return ""
	}
	content, _ := confined.ReadFile(name)
	if slices.Contains(content, 0) {
		return ""
	}
	return string(content)
}

// expand replaces the variables that have a value: those of the service, and those that a script sets in a simple way.
func (st *startup) expand(text string) string {
	for _, match := range shellAssignment.FindAllStringSubmatch(text, -1) {
		value := st.substitute(match[3])
		if match[2] != "" {
			file, _ := st.find(match[2])
			value = strings.TrimSpace(file.content)
		}
		if st.env[match[1]] == "" && !strings.ContainsAny(value, "$`") {
			st.env[match[1]] = value
		}
	}
	return st.substitute(text)
}

func (st *startup) substitute(text string) string {
	return reference.ReplaceAllStringFunc(text, func(whole string) string {
		match := reference.FindStringSubmatch(whole)
		return cmp.Or(st.env[match[1]+match[2]], match[3], whole)
	})
}

// variable returns the first of the variables that has a value.
func (st *startup) variable(names ...string) string {
	for _, name := range names {
		if st.env[name] != "" {
			return st.env[name]
		}
	}
	return ""
}

// all returns the text and the service's variables, as NAME=value.
func (st *startup) all() string {
	text := st.text
	for _, name := range sortedKeys(st.env) {
		text += "\n" + name + "=" + st.env[name]
	}
	return text
}

// program returns a pattern for one of the programs where a command begins. Elsewhere, the word is often a host name.
func program(names string) *regexp.Regexp {
	return regexp.MustCompile(`(?:^|[\n;&|]|\b(?:exec|then|else|python3?)\s|\s-\w*c\s|\s--\s|entrypoint\S*\s|` +
		`\b(?:gosu|su-exec|-u)\s+\S+\s)\s*['"]?(?:\S*/)?(?:` + names + `)(?:['"\s;]|$)`)
}

// lastMatch returns the first group of the last match that has no unknown variable, or "".
func lastMatch(pattern *regexp.Regexp, text string) (value string) {
	for _, match := range pattern.FindAllStringSubmatch(text, -1) {
		if !isPlaceholder(match[1]) {
			value = match[1]
		}
	}
	return value
}

var placeholder = regexp.MustCompile(`^\$|\$[{(]|\{\{|^\{.*\}$|^__.*__$|^%.*%$|^<.*>$`)

// isPlaceholder reports whether a value is filled in only when the service starts.
func isPlaceholder(value string) bool { return placeholder.MatchString(value) }
