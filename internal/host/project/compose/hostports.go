package compose

import (
	"slices"
	"strconv"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
)

// hostPort is a port of this machine.
type hostPort struct {
	number int
	udp    bool
}

// maxPort is the highest port.
const maxPort = 65535

// assignHostPorts chooses the host ports that Docker would choose for these services: one for each replica from a
// range, and a free one for a port without a host part. The choice depends only on the project's files.
func (r *reader) assignHostPorts(services []string) {
	taken := r.fixedHostPorts()
	for _, ranges := range []bool{true, false} { // a range leaves less choice
		for _, name := range services {
			s := r.project.Services[name]
			var ports []types.ServicePortConfig
			for _, p := range s.Ports {
				if strings.Contains(p.Published, "-") == ranges {
					ports = append(ports, r.choosePorts(s, p, taken)...)
				} else {
					ports = append(ports, p)
				}
			}
			s.Ports = ports
			r.project.Services[name] = s
			if m := r.member(name); m != nil {
				m.Ports = ports
			}
		}
	}
}

// fixedHostPorts returns the host ports that the Compose file and pawskind.yaml name.
func (r *reader) fixedHostPorts() map[hostPort]bool {
	taken := map[hostPort]bool{}
	for _, s := range r.project.Services {
		for _, p := range s.Ports {
			if number, err := strconv.Atoi(p.Published); err == nil {
				taken[hostPort{number, p.Protocol == "udp"}] = true
			}
		}
	}
	for _, app := range r.settings.Apps {
		taken[hostPort{number: app.HostPort}] = true
	}
	for kind, number := range map[string]int{postgres: r.settings.Ports.Postgres, redis: r.settings.Ports.Redis} {
		if number != usualPorts[kind] { // the usual one makes way for an app
			taken[hostPort{number: number}] = true
		}
	}
	return taken
}

// choosePorts returns a port of a service once for each host port that it gets, and adds these to the taken ones.
func (r *reader) choosePorts(
	s types.ServiceConfig, p types.ServicePortConfig, taken map[hostPort]bool,
) (list []types.ServicePortConfig) {
	from, to, isRange := strings.Cut(p.Published, "-")
	first, _ := strconv.Atoi(from)
	last, _ := strconv.Atoi(to)
	count, replaced := max(s.GetScale(), 1), r.roles[s.Name] != ""
	switch {
	case isRange:
	case first != 0, replaced && r.member(s.Name).part == leader: // a leader has the database's own port
		return append(list, p)
	default:
		first, last, count = int(p.Target), maxPort, 1
		if first < 1024 {
			first += 8000
		}
	}
	for number := first; number <= min(last, maxPort) && len(list) < count; number++ {
		r.budget.Steps(1)
		port := hostPort{number, p.Protocol == "udp"}
		ofLeader := !isRange && replaced && slices.Contains([]int{usualPorts[postgres], usualPorts[redis]}, number)
		if !taken[port] && !ofLeader {
			taken[port], p.Published = true, strconv.Itoa(number)
			list = append(list, p)
		}
	}
	if len(list) == 0 { // the start reports the conflict
		p.Published = strconv.Itoa(first)
		list = append(list, p)
	}
	return list
}
