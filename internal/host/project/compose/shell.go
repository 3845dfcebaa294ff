package compose

import (
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/kballard/go-shellquote"
)

// scriptOption is the option of a shell after which its script follows.
var scriptOption = regexp.MustCompile(`^-[a-z]*c$`)

// redisWords returns the words that Redis gets. Only a shell expands them: the entrypoint of the image passes them on.
func (r *reader) redisWords(s types.ServiceConfig) (words []string) {
	command := slices.Concat(s.Entrypoint, withBuiltCommand(s).Command)
	if flags := s.Environment["REDIS_EXTRA_FLAGS"]; flags != nil && strings.Contains(s.Image, "bitnami") {
		command = append(command, strings.Fields(*flags)...)
	}
	for i, word := range command {
		option, value, both := strings.Cut(word, " ")
		switch {
		case i > 0 && scriptOption.MatchString(command[i-1]):
			words = append(words, r.scriptWords(s, word)...)
		case both && strings.HasPrefix(word, "--"): // Redis reads it as a line of its settings
			words = append(words, option, strings.Trim(value, `"' `))
		default:
			words = append(words, word)
		}
	}
	return words
}

var (
	// expansion matches what a shell replaces, and what it leaves alone.
	expansion = regexp.MustCompile(`'[^']*'|\\.|\$\(\s*(?:cat\s+|<\s*)"?([^)\s"]+)"?\s*\)|` +
		`\$\{(\w+)(?:(:?[-?])([^}]*))?\}|\$(\w+)|\$\([^)]*\)|\$\{[^}]*\}|` + "`[^`]*`")
	expanded = regexp.MustCompile(`\x00\d+\x00`)
)

// scriptWords returns the words of a shell script with variables and $(cat FILE) expanded. It notes other expansions.
func (r *reader) scriptWords(s types.ServiceConfig, script string) []string {
	var values []string
	script = expansion.ReplaceAllStringFunc(strings.ReplaceAll(script, "\x00", ""), func(text string) string {
		if text[0] == '\'' || text[0] == '\\' {
			return text
		}
		values = append(values, r.expand(s, expansion.FindStringSubmatch(text)))
		return "\x00" + strconv.Itoa(len(values)-1) + "\x00"
	})
	words, err := shellquote.Split(script)
	if err != nil {
		words = strings.Fields(script)
	}
	for i, word := range words {
		words[i] = expanded.ReplaceAllStringFunc(word, func(text string) string {
			n, _ := strconv.Atoi(strings.Trim(text, "\x00"))
			return values[n]
		})
		if i > 0 && words[i-1] == "--"+requirePass && strings.Contains(words[i], unknownValue) {
			if r.roles[s.Name] != "" { // in its own image, the shell runs
				r.note(r.lines.find(s.Name, "command", ""), "The password of %s comes from a command that only a shell can "+
					"run, so it has none. Put it into a variable or a secret", s.Name)
			}
			words[i] = ""
		}
	}
	return words
}

// unknownValue stands for what pawskind cannot expand.
const unknownValue = "\x01"

func (r *reader) expand(s types.ServiceConfig, match []string) string {
	file, name, operator, other := match[1], match[2]+match[5], match[3], match[4]
	if variable, isVariable := strings.CutPrefix(file, "$"); isVariable {
		file = r.environment(s)[strings.Trim(variable, "{}")]
	}
	if content, found := r.fileIn(s, file); found {
		return content
	}
	value, set := r.environment(s)[name]
	switch {
	case name == "":
		return unknownValue
	case operator == "-" && !set, operator == ":-" && value == "":
		return other
	}
	return value
}

// withBuiltCommand returns a service with the command of its Dockerfile, unless it has one of its own.
func withBuiltCommand(s types.ServiceConfig) types.ServiceConfig {
	if len(s.Entrypoint)+len(s.Command) > 0 || s.Build == nil {
		return s
	}
	stage, _ := buildStage(s.Build)
	s.Command = []string{"sh", "-c", stage.Command}
	if strings.HasPrefix(strings.TrimSpace(stage.Command), "[") {
		s.Command = nil
		for _, word := range quotedWord.FindAllString(stage.Command, -1) {
			s.Command = append(s.Command, strings.ReplaceAll(word[1:len(word)-1], `\"`, `"`))
		}
	}
	return s
}

var quotedWord = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)

var (
	// quotedText matches what a shell does not split into commands.
	quotedText = regexp.MustCompile(`'[^']*'|"(?:[^"\\]|\\.)*"|\$\([^)]*\)|\$\{[^}]*\}|\\(?s:.)|\d?>&\d|(?m:(^|\s)#.*)`)
	// commandStart matches a command of a script. Its group is the program.
	commandStart = regexp.MustCompile(`(?:^|[\n;&|])[ \t]*(?:(?:exec|env|then|else|do|if|!|\w+=\S*|` +
		`(?:gosu|su-exec)\s+\S+)[ \t]+)*([^\s;&|]+)`)
	// startProgram matches the words that start a server, or prepare folders and variables for it.
	startProgram = regexp.MustCompile(`^(.*\.conf|postgres|docker-entrypoint\.sh|(redis|valkey)-(stack-)?server|` +
		`mkdir|chown|chmod|cd|set|export|test|\[\[?|fi|then|else|done)$`)
	// bitnamiStart matches the scripts with which Bitnami's images start.
	bitnamiStart = regexp.MustCompile(`^(/opt/bitnami/scripts/\w+)?/run\.sh$|^/opt/bitnami/scripts/\w+/entrypoint\.sh$`)
)

// otherPrograms returns the programs that a server's command runs besides the server.
func otherPrograms(command []string) (names []string) {
	if len(command) > 1 && path.Base(command[0]) == "docker-entrypoint.sh" {
		return otherPrograms(command[1:])
	}
	programs := command[:min(len(command), 1)]
	if i := slices.IndexFunc(command, scriptOption.MatchString); i > 0 && i+1 < len(command) &&
		strings.HasSuffix(command[0], "sh") {
		programs = nil
		for _, match := range commandStart.FindAllStringSubmatch(quotedText.ReplaceAllString(command[i+1], " "), -1) {
			programs = append(programs, match[1])
		}
	}
	for _, name := range programs {
		if !strings.HasPrefix(name, "-") && !startProgram.MatchString(path.Base(name)) && !strings.Contains(name, "=") &&
			!bitnamiStart.MatchString(name) {
			names = appendNew(names, name)
		}
	}
	return names
}
