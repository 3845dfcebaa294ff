package app

import (
	"fmt"
	"regexp"
	"strings"
)

// settingRules recognize variables and modules that an app lacks.
var settingRules = []logRule{
	{
		patterns(
			`Environment variable not found: (?P<name>\w+)`,                    // Prisma
			`ImproperlyConfigured: Set the (?P<name>\w+) environment variable`, // django-environ
			`KeyError: '(?P<name>[A-Z][A-Z0-9]*_[A-Z0-9_]+)'`,
			`UndefinedValueError: (?P<name>\w+) not found`, // python-decouple
			`Could not resolve placeholder '(?P<name>[^'\n]+)'`,
			`key not found: \\?"(?P<name>[A-Z][A-Z0-9]*_[A-Z0-9_]+)\\?"`, // Ruby
			`The (?P<name>SECRET_KEY) setting must not be empty`,         // Django
			`(?:[Ee]rror|ERROR|FATAL|[Ee]xception|panic)\b[^\n]*?\b(?P<name>[A-Z][A-Z0-9]*_[A-Z0-9_]+)["'`+"`"+`]? `+
				`(?:environment variable )?(?:is not set|is required|must be set|is missing)`,
			`(?i:missing (?:required )?env(?:ironment)? variables?):? ["']?(?P<name>[A-Z][A-Z0-9_]+)`,
		),
		func(s subject, facts map[string]string) advice { return s.unset(facts["name"]) },
	},
	{
		patterns(`No application encryption key has been specified`),
		func(s subject, _ map[string]string) advice { return s.unset("APP_KEY") },
	},
	{
		patterns("Missing `secret_key_base`"),
		func(s subject, _ map[string]string) advice { return s.unset("SECRET_KEY_BASE") },
	},
	{
		patterns(
			`No module named '(?P<name>[^'\n]+)'`,
			`Cannot find (?:module|package) '(?P<name>[^'\n]+)'`,
			`cannot load such file -- (?P<name>\S+)`,
			`Failed opening required '(?P<name>[^'\n]+)'`,
			`\bsh: (?:\d+: )?(?P<name>[\w./-]+): not found`,
			`exec: "(?P<name>[^"\n]+)": executable file not found`,
		),
		func(s subject, facts map[string]string) advice {
			remedy := "add it to the dependencies of " + s.app.Name
			if strings.HasPrefix(facts["name"], "/") || strings.HasPrefix(facts["name"], ".") {
				remedy = "check that the image gets this file, for example with COPY in the Dockerfile"
			}
			return advice{
				cause:  fmt.Sprintf("its image lacks %s", facts["name"]),
				remedy: fmt.Sprintf("%s, then run pawskind rebuild %s", remedy, s.app.Name),
			}
		},
	},
}

// requestKey matches keys of a request's WSGI or Rack environment.
var requestKey = regexp.MustCompile(`^(?:HTTP|REMOTE|CONTENT|REQUEST|SERVER|PATH|QUERY)_`)

func (s subject) unset(variable string) advice {
	if requestKey.MatchString(variable) {
		return advice{}
	}
	return advice{
		cause:  fmt.Sprintf("the variable %s has no value", variable),
		remedy: fmt.Sprintf("set %s in %s", variable, s.setting(variable)),
	}
}
