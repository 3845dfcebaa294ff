package project

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"
)

// Container says how a service of a Compose file runs. An app without it runs by pawskind's own rules.
type Container struct {
	// User is a name or number with an optional group; empty for the image's. Groups are further groups.
	User   string   `json:"user,omitempty"`
	Groups []string `json:"groups,omitempty"`
	// ReadOnly is set for a read-only root file system.
	ReadOnly bool `json:"readOnly,omitempty"`
	// Privileged is set if the service asks for all rights. It gets them only if pawskind.yaml says so, too.
	Privileged       bool     `json:"privileged,omitempty"`
	NoNewPrivileges  bool     `json:"noNewPrivileges,omitempty"`
	AddCapabilities  []string `json:"addCapabilities,omitempty"`
	DropCapabilities []string `json:"dropCapabilities,omitempty"`
	// Restart is always, on-failure or never.
	Restart string `json:"restart"`
	// HealthCheck replaces the one of the image.
	HealthCheck *HealthCheck `json:"healthCheck,omitempty"`
	Hostname    string       `json:"hostname,omitempty"`
	// StopSeconds is how long the service may take to end.
	StopSeconds *int64            `json:"stopSeconds,omitempty"`
	Init        bool              `json:"init,omitempty"`
	TTY         bool              `json:"tty,omitempty"`
	Stdin       bool              `json:"stdin,omitempty"`
	Sysctls     map[string]string `json:"sysctls,omitempty"`
	// Hosts are host names with their addresses. HostGateway stands for the address of the developer's machine.
	Hosts []Host `json:"hosts,omitempty"`
	// Started are the dependencies that only have to be started, not healthy.
	Started []string `json:"started,omitempty"`
	// Connect is set if pawskind.yaml expects the variables of the app's dependencies.
	Connect bool `json:"connect,omitempty"`
	// Ports are those besides App.Port.
	Ports   []Port   `json:"ports,omitempty"`
	Volumes []Volume `json:"volumes,omitempty"`
}

// HealthCheck is a command that succeeds while a service works.
type HealthCheck struct {
	// Disabled is set if the health check of the image does not run, either.
	Disabled bool `json:"disabled,omitempty"`
	// Command is empty for the command of the image.
	Command []string `json:"command,omitempty"`
	// Interval and Timeout are in seconds. Zero values mean those of Docker.
	Interval int32 `json:"interval,omitempty"`
	Timeout  int32 `json:"timeout,omitempty"`
	Retries  int32 `json:"retries,omitempty"`
}

// withCommand returns a health check, which can be nil, with a line for a shell in place of its command.
func (h *HealthCheck) withCommand(line string) *HealthCheck {
	if line == "none" {
		return &HealthCheck{Disabled: true}
	}
	check := *cmp.Or(h, &HealthCheck{})
	check.Disabled, check.Command = false, CheckCommand([]string{"CMD-SHELL", line})
	return &check
}

// HostGateway is Docker's word for the address of the developer's machine.
const HostGateway = "host-gateway"

// Host is a host name with its address.
type Host struct {
	Name    string `json:"name"`
	Address string `json:"address"`
}

// Port is a port of a service.
type Port struct {
	Port int `json:"port"`
	// HostPort is the port on the developer's machine; 0 publishes none.
	HostPort int  `json:"hostPort,omitempty"`
	UDP      bool `json:"udp,omitempty"`
}

// Volume is a folder or file in a service's container. Without Name, Source and Memory, it is a volume without a name,
// which only this service has.
type Volume struct {
	// Target is the absolute path in the container.
	Target string `json:"target"`
	// Name is the name of a volume that services can share.
	Name string `json:"name,omitempty"`
	// SubPath is the folder in the volume that is mounted.
	SubPath string `json:"subPath,omitempty"`
	// Source is the absolute path of a file or folder on this machine.
	Source string `json:"source,omitempty"`
	// Memory is set for a folder in memory. Bytes limits it.
	Memory   bool  `json:"memory,omitempty"`
	Bytes    int64 `json:"bytes,omitempty"`
	ReadOnly bool  `json:"readOnly,omitempty"`
	// Empty is set if a new volume does not get the files of the image.
	Empty bool `json:"empty,omitempty"`
}

// Within reports whether a path is a folder or below it.
func Within(folder, file string) bool {
	relative, err := filepath.Rel(folder, file)
	return err == nil && relative != ".." && !strings.HasPrefix(relative, "../")
}

// usualCapabilities are those that every container can have (Pod Security level "baseline").
var usualCapabilities = []string{
	"AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "MKNOD", "NET_BIND_SERVICE", "SETFCAP",
	"SETGID", "SETPCAP", "SETUID", "SYS_CHROOT",
}

// UsualCapability reports whether a container needs no special rights for a capability.
func UsualCapability(name string) bool {
	return slices.Contains(usualCapabilities, strings.TrimPrefix(strings.ToUpper(name), "CAP_"))
}

// CheckCommand returns the command of a health check, whose first word says how it runs. It is nil for NONE.
func CheckCommand(test []string) []string {
	switch {
	case len(test) < 2:
		return nil
	case test[0] == "CMD":
		return test[1:]
	case test[0] == "CMD-SHELL":
		return []string{"/bin/sh", "-c", test[1]}
	}
	return nil
}

// OtherPorts returns the ports of an app besides its main one.
func (a App) OtherPorts() []Port { return cmp.Or(a.Container, &Container{}).Ports }

// Volumes returns the folders and files that an app mounts.
func (a App) Volumes() []Volume { return cmp.Or(a.Container, &Container{}).Volumes }
