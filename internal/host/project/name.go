package project

import (
	"regexp"
	"slices"
	"strings"
)

// appName is the form of an app's name, which is also the name of a Service.
var appName = regexp.MustCompile(`^[a-z]([-a-z0-9]{0,38}[a-z0-9])?$`)

// reservedNames belong to the components of an environment.
var reservedNames = []string{
	"etcd", "postgres", "patroni", "patroni-leader", "patroni-replica", "redis", "redis-master", "sentinel",
	"pawskind", "pawskind-drill", "pawskind-attack", "kubernetes",
}

var invalidInName = regexp.MustCompile(`[^a-z0-9]+`)

// ValidName turns a name into one that an app or a cluster can have.
func ValidName(name string) string {
	name = strings.Trim(invalidInName.ReplaceAllString(strings.ToLower(name), "-"), "-")
	name = strings.TrimLeft(name, "-0123456789")
	if slices.Contains(reservedNames, name) {
		name += "-app"
	}
	if len(name) > 40 {
		name = strings.TrimRight(name[:40], "-")
	}
	if name == "" {
		return "app"
	}
	return name
}
