package compose

import (
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/paws360/pawskind/internal/host/project"
)

// debugPorts are the usual ports of debuggers and of live reload. An app does not serve its users there.
var debugPorts = []int{5005, 9229, 9230, 35729, 24678}

// ports fills in where the service listens. The main port is the one of the health check, else the first that is
// published; drills and addresses show it. A service without ports can be a worker.
func (r *reader) ports(app *project.App, s types.ServiceConfig) {
	checkPort, checkPath := httpCheck(s)
	all := r.published(s)
	// With several ports, those for debugging come last.
	slices.SortStableFunc(all, func(a, b project.Port) int { return debugRank(a) - debugRank(b) })
	main := slices.IndexFunc(all, func(p project.Port) bool { return !p.UDP && p.Port == checkPort })
	if main < 0 {
		main = slices.IndexFunc(all, func(p project.Port) bool { return !p.UDP })
	}
	for i, p := range all {
		if i == main {
			app.Port, app.HostPort = p.Port, p.HostPort
			continue
		}
		app.Container.Ports = append(app.Container.Ports, p)
	}
	for _, word := range s.Expose {
		number, protocol, _ := strings.Cut(word, "/")
		port, err := strconv.Atoi(number)
		known := func(p project.Port) bool { return p.Port == port && p.UDP == (protocol == "udp") }
		if err != nil || slices.ContainsFunc(all, known) { // or a range: its ports can be reached, too
			continue
		}
		app.Container.Ports = append(app.Container.Ports, project.Port{Port: port, UDP: protocol == "udp"})
	}
	if checkPort == app.Port {
		app.Health = checkPath
	}
}

// published returns the ports that a service publishes on this machine.
func (r *reader) published(s types.ServiceConfig) []project.Port {
	var list []project.Port
	for _, p := range s.Ports {
		port := project.Port{Port: int(p.Target), UDP: p.Protocol == "udp"}
		port.HostPort, _ = strconv.Atoi(p.Published)
		if !slices.Contains(list, port) {
			list = append(list, port)
		}
	}
	return list
}

func debugRank(p project.Port) int { return slices.Index(debugPorts, p.Port) + 1 }

var checkURL = regexp.MustCompile(`https?://([A-Za-z0-9_.-]+|\[::1?\])(?::(\d+))?(/[^\s"'|;&)]*)?`)

// curlFails matches the options with which curl reports an error status.
var curlFails = regexp.MustCompile(`\s(-[a-zA-Z]*f|--fail)`)

// httpCheck returns port and path of the URL that a health check requests from the service itself.
func httpCheck(s types.ServiceConfig) (port int, path string) {
	if s.HealthCheck == nil || s.HealthCheck.Disable {
		return 0, ""
	}
	env := s.Environment.ToMapping()
	test := os.Expand(strings.Join(s.HealthCheck.Test, " "), func(name string) string { return env[name] })
	match := checkURL.FindStringSubmatch(test)
	if match == nil {
		return 0, ""
	}
	own := append(rawHosts(s), "localhost", "127.0.0.1", "0.0.0.0", "[::1]", "[::]")
	if !slices.Contains(own, match[1]) {
		return 0, ""
	}
	port = 80
	if strings.HasPrefix(match[0], "https") {
		port = 443
	}
	if match[2] != "" {
		port, _ = strconv.Atoi(match[2])
	}
	if match[3] != "" && match[3] != "/" {
		return port, match[3]
	}
	if strings.Contains(test, "curl") && !curlFails.MatchString(test) {
		return port, "" // curl accepts any status, also that of a server without a start page
	}
	return port, "/"
}
