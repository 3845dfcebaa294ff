package dashboard

import (
	"net"
	"net/url"
	"slices"

	"github.com/paws360/pawskind/internal/host/project"
)

// addUses adds the apps that others name in their variables, such as BACKEND_URL. Nobody has to declare these.
func addUses(components []Component, apps []project.App) {
	for _, app := range apps {
		i := slices.IndexFunc(components, func(c Component) bool { return c.App && c.Name == app.Name })
		if i < 0 {
			continue
		}
		for _, other := range apps {
			for _, value := range app.Env {
				if other.Name != app.Name && hostOf(value) == other.Name && !slices.Contains(components[i].Needs, other.Name) {
					components[i].Needs = append(slices.Clone(components[i].Needs), other.Name)
				}
			}
		}
	}
}

// hostOf returns the host of a URL or of an address with a port, or else the value itself.
func hostOf(value string) string {
	if address, err := url.Parse(value); err == nil && address.Host != "" {
		return address.Hostname()
	}
	if host, _, err := net.SplitHostPort(value); err == nil {
		return host
	}
	return value
}
