package project

import "strings"

// ComposeOptions are what docker compose gets by further --file and by --profile.
type ComposeOptions struct {
	// Files are absolute. Each changes those before it.
	Files    []string
	Profiles []string
}

// listKeys are the settings that can have several values. Flags and variables separate them by commas.
var listKeys = []string{composeSetting.Key, profilesSetting.Key}

var composeSetting = Setting{
	Key: "compose", Help: "Compose file with the project's services, or a list of files",
	set: func(c *Config, v string) error {
		c.Compose, c.ComposeOptions.Files = "", nil
		for i, file := range splitList(v) {
			file = absolute(c.Root, file)
			if i == 0 {
				c.Compose = file
			} else {
				c.ComposeOptions.Files = append(c.ComposeOptions.Files, file)
			}
		}
		return nil
	},
	get: func(c *Config) string {
		return strings.Join(append([]string{c.Compose}, c.ComposeOptions.Files...), ",")
	},
}

var profilesSetting = Setting{
	Key: "composeProfiles", Help: "list of the Compose file's profiles that run, unless the shell sets COMPOSE_PROFILES",
	set: func(c *Config, v string) error {
		c.ComposeOptions.Profiles = strings.FieldsFunc(v, func(r rune) bool { return r == ',' || r == ' ' })
		return nil
	},
	get: func(c *Config) string { return strings.Join(c.ComposeOptions.Profiles, ",") },
}

// splitList splits names of YAML files at the commas after them. A folder's name can have a comma, too.
func splitList(v string) []string {
	v = strings.NewReplacer(".yaml,", ".yaml\n", ".yml,", ".yml\n").Replace(v)
	return strings.FieldsFunc(v, func(r rune) bool { return r == '\n' })
}
