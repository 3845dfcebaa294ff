package conf

import (
	"slices"
	"strings"
)

// newerRules are about commands that Redis has from 7.2 on. Redis 7.0 does not start with them.
var newerRules = []string{"-waitaof", "+client|setinfo"}

// Adapted returns the users for a server. is70 is set for Redis 7.0. commands are those of its modules that a user with
// all usual commands also gets.
func Adapted(users []User, is70 bool, commands []string) []User {
	users = slices.Clone(users)
	for i, u := range users {
		rules := slices.DeleteFunc(strings.Fields(u.Rules), func(rule string) bool {
			return is70 && slices.Contains(newerRules, rule)
		})
		if slices.Contains(rules, "+@all") {
			for _, command := range commands {
				rules = append(rules, "+"+command)
			}
		}
		users[i].Rules = strings.Join(rules, " ")
	}
	return users
}

// LoadModules returns the lines that load modules, each of which is a path and its arguments.
func LoadModules(modules [][]string) (lines string) {
	for _, module := range modules {
		lines += "loadmodule"
		for _, word := range module {
			lines += " " + quoted(word)
		}
		lines += "\n"
	}
	return lines
}
