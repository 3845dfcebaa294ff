package compose

import (
	"math"
	"net/netip"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/paws360/pawskind/internal/host/project"
)

// container returns how the service runs.
func (r *reader) container(s types.ServiceConfig) *project.Container {
	c := &project.Container{
		User: s.User, Groups: s.GroupAdd, ReadOnly: s.ReadOnly, Restart: restartPolicy(s),
		HealthCheck: healthCheck(s.HealthCheck), Init: s.Init != nil && *s.Init, TTY: s.Tty, Stdin: s.StdinOpen,
		DropCapabilities: s.CapDrop, Volumes: r.volumes(s),
	}
	if label.MatchString(s.Hostname) {
		c.Hostname = s.Hostname
	}
	if s.StopGracePeriod != nil {
		seconds := int64(math.Ceil(time.Duration(*s.StopGracePeriod).Seconds()))
		c.StopSeconds = &seconds
	}
	for _, option := range s.SecurityOpt {
		if strings.HasPrefix(option, "no-new-privileges") && !strings.HasSuffix(option, "false") {
			c.NoNewPrivileges = true
		}
	}
	r.rights(c, s)
	r.sysctls(c, s)
	r.extraHosts(c, s)
	return c
}

// label matches host names without a domain.
var label = regexp.MustCompile(`^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$`)

// rights takes over the rights that a service asks for. Those that no other container has are given only if
// pawskind.yaml names the service.
func (r *reader) rights(c *project.Container, s types.ServiceConfig) {
	c.Privileged, c.AddCapabilities = s.Privileged, s.CapAdd
	var extra []string
	key := "cap_add"
	for _, capability := range s.CapAdd {
		if !project.UsualCapability(capability) {
			extra = append(extra, strings.TrimPrefix(strings.ToUpper(capability), "CAP_"))
		}
	}
	if s.Privileged {
		key, extra = "privileged", []string{"privileged"}
	}
	if len(extra) == 0 {
		return
	}
	at := r.lines.find(s.Name, key, "")
	r.notes = append(r.notes, project.Note{
		File: at.file, Line: at.line, Privilege: r.apps[s.Name],
		Text: s.Name + " runs without special rights (" + strings.Join(extra, ", ") + "). To give it these: " +
			"privileged: true for " + r.apps[s.Name] + " under apps in pawskind.yaml",
	})
}

// restartPolicy returns when an ended service starts again. Docker Compose restarts nothing if the file does not say
// so. Production does after a failure, so that is the default here.
func restartPolicy(s types.ServiceConfig) string {
	policy, _, _ := strings.Cut(s.Restart, ":")
	if s.Restart == "" && s.Deploy != nil && s.Deploy.RestartPolicy != nil {
		policy = s.Deploy.RestartPolicy.Condition
		if policy == "" {
			policy = "any"
		}
	}
	switch policy {
	case types.RestartPolicyAlways, types.RestartPolicyUnlessStopped, "any":
		return "always"
	case types.RestartPolicyNo, "none":
		return "never"
	}
	return "on-failure"
}

// healthCheck translates a health check. Without one, that of the image counts.
func healthCheck(check *types.HealthCheckConfig) *project.HealthCheck {
	if check == nil {
		return nil
	}
	found := &project.HealthCheck{
		Command:  project.CheckCommand(check.Test),
		Interval: wholeSeconds(check.Interval),
		Timeout:  wholeSeconds(check.Timeout),
	}
	found.Disabled = check.Disable || len(check.Test) > 0 && found.Command == nil
	if check.Retries != nil {
		found.Retries = int32(min(*check.Retries, 1000))
	}
	return found
}

func wholeSeconds(d *types.Duration) int32 {
	if d == nil {
		return 0
	}
	return int32(max(1, math.Ceil(time.Duration(*d).Seconds())))
}

// ownSysctls are kernel settings that a container can have without an effect on others.
var ownSysctls = []string{
	"kernel.shm_rmid_forced", "net.ipv4.ip_local_port_range", "net.ipv4.ip_unprivileged_port_start",
	"net.ipv4.tcp_syncookies", "net.ipv4.ping_group_range", "net.ipv4.ip_local_reserved_ports",
	"net.ipv4.tcp_keepalive_time", "net.ipv4.tcp_fin_timeout", "net.ipv4.tcp_keepalive_intvl",
	"net.ipv4.tcp_keepalive_probes",
}

func (r *reader) sysctls(c *project.Container, s types.ServiceConfig) {
	for _, name := range sortedKeys(s.Sysctls) {
		if !slices.Contains(ownSysctls, name) {
			r.note(r.lines.find(s.Name, "sysctls", name), "%s runs without the kernel setting %s", s.Name, name)
			continue
		}
		if c.Sysctls == nil {
			c.Sysctls = map[string]string{}
		}
		c.Sysctls[name] = s.Sysctls[name]
	}
}

// extraHosts translates lines of /etc/hosts. The developer's machine always has the name that Docker Desktop gives it.
func (r *reader) extraHosts(c *project.Container, s types.ServiceConfig) {
	const docker = "host.docker.internal"
	if s.ExtraHosts[docker] == nil {
		c.Hosts = append(c.Hosts, project.Host{Name: docker, Address: project.HostGateway})
	}
	for _, name := range sortedKeys(s.ExtraHosts) {
		for _, address := range s.ExtraHosts[name] {
			if _, err := netip.ParseAddr(address); err != nil && address != project.HostGateway {
				r.note(r.lines.find(s.Name, "extra_hosts", name), "%s has no address that %s can use: %s", name, s.Name, address)
				continue
			}
			c.Hosts = append(c.Hosts, project.Host{Name: strings.ToLower(name), Address: address})
		}
	}
}
