package detect

import (
	"path"
	"regexp"
	"strings"
)

// use is a place at which the code reads a variable.
type use struct {
	name  string
	place place
	// required is set if the code has no default for it. fallback is the default, if the same line has it.
	required bool
	fallback string
	// optional is set if a schema says so. That counts before any other place.
	optional bool
}

// quotedName is the name of a variable in quotes.
const quotedName = `["']([A-Z][A-Z0-9_]+)["']`

var (
	// anyRead matches how most languages and libraries read a variable, with a default on the same line. The groups are
	// the name, and the default as a text or as a number.
	anyRead = regexp.MustCompile(`(?:(?i:env|config)\w*(?:(?:\.|::)\w+!?(?:<\w+>)?)?[(\[:]\s*["']|\benv\.|` +
		`mapstructure:")([A-Z][A-Z0-9_]+)\b(?:,\w+)*["']?` +
		`(?:[\])]*\s*(?:,|\|\||\?\?|\?:|or\b|\{|(?i:(?:env-?)?default):|\.unwrap_or\w*\((?:\|_\|)?)\s*(?:default\s*=\s*)?` +
		"(?:[\"'`]([^\"'`\\n]*)[\"'`]|(\\d+)\\b))?")
	// nodeVariable matches process.env.NAME with what is around it. A condition or a default makes it optional.
	nodeVariable = regexp.MustCompile(`(\bif\s*\(\s*!*|!|&&\s*|\|\|\s*|\?\s*)?process\.env` +
		`(?:\.([A-Z][A-Z0-9_]+)|\[` + quotedName + `\])((?:(?:, \d+)?\))?\s*(?:\|\||\?\?|\?|&&|={1,3}|!={1,2}))?`)
	// nodeSchema matches a variable in a schema of Zod, Joi or envalid, with its rules.
	nodeSchema = regexp.MustCompile(`(?m)^\s*([A-Z][A-Z0-9_]+):\s*((?:z|Joi|joi)\s*\.|(?:str|url|port|host|num|bool)\()` +
		`(.*(?:\n\s*(?:[.)}]|[a-z"']).*)*)`)
	ofSettings   = regexp.MustCompile(`(?i)env|config|app\.module`)
	optionalRule = regexp.MustCompile(`(?i)default|optional|nullish|\.catch\(`)
	textDefault  = regexp.MustCompile(`(?i)default[(:]\s*(?:["']([^"'\n]*)["']|(\d+))`)
	// settingsClass matches a class of pydantic-settings with its body, and settingsField a field with its default.
	settingsClass  = regexp.MustCompile(`(?m)^class \w+\([^)]*\bBaseSettings\b[^)]*\):.*\n((?:[ \t].*\n|\r?\n)*)`)
	settingsField  = regexp.MustCompile(`(?m)^(?:    |\t)([A-Za-z]\w*): *([^=\n#]+)(?:= *(?:["']([^"'\n]*)["']|(\d+)|.))?`)
	settingsPrefix = regexp.MustCompile(`env_prefix\s*=\s*["'](\w*)["']`)
	// plainType matches the types of fields whose value is one variable.
	plainType = regexp.MustCompile(`^(str|int|float|bool|SecretStr|EmailStr|\w+(Url|Dsn))\s*$`)
)

// requiredReads match the reads of a variable that fail without it, by the extension of the file.
var requiredReads = map[string]*regexp.Regexp{
	".py": regexp.MustCompile(`(?m)\benviron\[` + quotedName + `\]\s*(?:[^=\s]|$)|` +
		`\b(?:env|config)(?:\.(?:str|int|bool|list|url|db|db_url|cache))?\(\s*` + quotedName + `\s*\)`),
	".go": regexp.MustCompile(`\benv(?:config)?:"([A-Z][A-Z0-9_]+)(?:(?:, ?\w+)*, ?(?:required|notEmpty)\b|` +
		"\"[^`\\n]*required:\"true\")|" + `(?i:(?:must|require)\w*env\w*|env\.must\w*)\(\s*` + quotedName + `\s*\)`),
	".php": regexp.MustCompile(`\$_ENV\[` + quotedName + `\]\s*;`),
	".rb":  regexp.MustCompile(`(?m)\bENV\.fetch\(\s*` + quotedName + `\s*\)[ \t]*(?:[,.)]|$)`),
	".cs":  regexp.MustCompile(`GetEnvironmentVariable\(` + quotedName + `\)\s*(?:!|\?\?\s*throw)`),
	".rs":  regexp.MustCompile(`\bvar\(` + quotedName + `\)\s*(?:\.expect\(|\.unwrap\(|\?)`),
	".exs": regexp.MustCompile(`fetch_env!\(` + quotedName + `\)|get_env\(` + quotedName + `\)\s*\|\|\s*raise`),
	".java": regexp.MustCompile(`System\.getenv\("([A-Z][A-Z0-9_]+)"\)|` +
		`@Value\("\\?\$\{([A-Z][A-Z0-9_]+)\}"\)`),
	".js": regexp.MustCompile(`getOrThrow(?:<\w+>)?\(\s*` + quotedName +
		`|\bif\s*\(!process\.env\.([A-Z][A-Z0-9_]+)\)[\s{]*(?:throw\b|(?:console.*\s*)?process\.exit)`),
	".prisma": regexp.MustCompile(`(?m)^\s*(?:url|directUrl)\s*=\s*env\(` + quotedName),
	".yaml":   regexp.MustCompile(`%env\((?:(?:resolve|int|bool|string):)*([A-Z][A-Z0-9_]+)\)%`),
}

// language returns the extension that stands for all those of a file's language.
func language(file string) string {
	switch extension := path.Ext(file); extension {
	case ".mjs", ".cjs", ".ts", ".mts", ".jsx", ".tsx":
		return ".js"
	case ".kt":
		return ".java"
	case ".ex":
		return ".exs"
	default:
		return extension
	}
}

// readsIn returns the variables that a source file reads, in any order.
func readsIn(file, content string) (uses []use) {
	lines := lineCounter{content: content}
	add := func(u use, offset int) {
		u.place = place{file, lines.at(offset)}
		uses = append(uses, u)
	}
	for _, match := range anyRead.FindAllStringSubmatchIndex(content, -1) {
		add(use{name: group(content, match, 1), fallback: group(content, match, 2) + group(content, match, 3)}, match[0])
	}
	if pattern := requiredReads[language(file)]; pattern != nil {
		for _, match := range pattern.FindAllStringSubmatchIndex(content, -1) {
			add(use{name: firstGroup(content, match), required: true}, match[0])
		}
	}
	switch language(file) {
	case ".js":
		if strings.Contains(content, "process.env") || ofSettings.MatchString(file) {
			nodeReads(content, add)
		}
	case ".py":
		settingsReads(content, add)
	}
	return uses
}

// nodeReads reports the variables of process.env, and those of a schema for it.
func nodeReads(content string, add func(u use, offset int)) {
	checked := map[string]bool{}
	matches := nodeVariable.FindAllStringSubmatchIndex(content, -1)
	for _, match := range matches {
		if match[2] >= 0 || match[8] >= 0 {
			checked[group(content, match, 2)+group(content, match, 3)] = true
		}
	}
	for _, match := range nodeSchema.FindAllStringSubmatchIndex(content, -1) {
		u, rules := use{name: group(content, match, 1)}, group(content, match, 3)
		isJoi := strings.EqualFold(strings.Trim(group(content, match, 2), " \n\t."), "joi")
		u.required = !optionalRule.MatchString(rules) && (!isJoi || strings.Contains(rules, "required("))
		u.optional = !u.required
		if fallback := textDefault.FindStringSubmatch(rules); fallback != nil {
			u.fallback = fallback[1] + fallback[2]
		}
		checked[u.name] = true
		add(u, match[2])
	}
	for _, match := range matches {
		name := group(content, match, 2) + group(content, match, 3)
		add(use{name: name, required: !checked[name]}, match[0])
	}
}

// settingsReads reports the fields of the classes of pydantic-settings.
func settingsReads(content string, add func(u use, offset int)) {
	if !strings.Contains(content, "BaseSettings") {
		return
	}
	for _, class := range settingsClass.FindAllStringSubmatchIndex(content, -1) {
		body, prefix := group(content, class, 1), ""
		if match := settingsPrefix.FindStringSubmatch(body); match != nil {
			prefix = match[1]
		}
		for _, field := range settingsField.FindAllStringSubmatchIndex(body, -1) {
			add(use{
				name:     strings.ToUpper(prefix + group(body, field, 1)),
				required: field[1] == field[5] && plainType.MatchString(group(body, field, 2)),
				fallback: group(body, field, 3) + group(body, field, 4),
			}, class[2]+field[0])
		}
	}
}

// firstGroup returns the first group of a match that is not empty.
func firstGroup(content string, match []int) string {
	for number := 1; 2*number < len(match); number++ {
		if text := group(content, match, number); text != "" {
			return text
		}
	}
	return ""
}

// lineCounter returns the lines of offsets. For ascending offsets it reads the content only once.
type lineCounter struct {
	content      string
	offset, line int
}

func (c *lineCounter) at(offset int) int {
	if offset < c.offset {
		c.offset, c.line = 0, 0
	}
	c.line += strings.Count(c.content[c.offset:offset], "\n")
	c.offset = offset
	return c.line + 1
}
