package project

import (
	"fmt"
	"net"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Setting is one configuration key.
type Setting struct {
	// Key is the name in pawskind.yaml, such as ports.postgres.
	Key string
	// Help describes the key.
	Help string
	set  func(*Config, string) error
	get  func(*Config) string
}

// Variable returns the name of the environment variable that overrides the key.
func (s Setting) Variable() string {
	name := strings.ReplaceAll(strings.TrimPrefix(s.Key, "ports."), ".", "_")
	if strings.HasPrefix(s.Key, "ports.") {
		name = "port_" + name
	}
	var b strings.Builder
	for _, r := range name {
		if r >= 'A' && r <= 'Z' {
			b.WriteByte('_')
		}
		b.WriteRune(r)
	}
	return "PAWSKIND_" + strings.ToUpper(b.String())
}

var (
	clusterName   = regexp.MustCompile(`^[a-z0-9]([-a-z0-9]{0,38}[a-z0-9])?$`)
	imageName     = regexp.MustCompile(`^[a-zA-Z0-9][a-zA-Z0-9._/:@-]*$`)
	namespaceName = regexp.MustCompile(`^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$`)
)

// Settings returns all keys.
func Settings() []Setting {
	return []Setting{
		text("name", "name of the kind cluster", func(c *Config) *string { return &c.Name }, matching(clusterName)),
		text(
			"provider",
			"container engine: docker, podman or auto",
			func(c *Config) *string { return &c.Provider },
			oneOf("docker", "podman", "auto"),
		),
		number("nodes", "number of the cluster's nodes", func(c *Config) *int { return &c.Nodes }, 9),
		text(
			"profile",
			"full (highly available) or fast (single members)",
			func(c *Config) *string { return &c.Profile },
			oneOf(ProfileFull, ProfileFast),
		),
		text(
			"namespace",
			"namespace of the environment",
			func(c *Config) *string { return &c.Namespace },
			matching(namespaceName),
		),
		text("bind", "address of the host that publishes the ports", func(c *Config) *string { return &c.Bind }, address),
		number(
			"ports.postgres",
			"host port of the PostgreSQL leader",
			func(c *Config) *int { return &c.Ports.Postgres },
			maxPort,
		),
		number("ports.redis", "host port of the Redis master", func(c *Config) *int { return &c.Ports.Redis }, maxPort),
		{
			Key: "ports", Help: "auto chooses free ports, so that another checkout can run at the same time",
			set: func(c *Config, v string) error {
				if v != AutoPorts {
					return fmt.Errorf("must be auto, or names with ports")
				}
				c.Auto = true
				return nil
			},
			get: func(c *Config) string {
				if c.Auto {
					return AutoPorts
				}
				return ""
			},
		},
		composeSetting, profilesSetting,
		path("dataDir", "folder of the volumes", func(c *Config) *string { return &c.DataDir }),
		text("dataIn", "place of new data: folder, volume (of the container engine) or auto",
			func(c *Config) *string { return &c.DataIn }, oneOf(DataInAuto, DataInFolder, DataInVolume)),
		text("nodeImage", "image of the cluster's nodes", func(c *Config) *string { return &c.NodeImage }, image),
		path("environment", "file of the PawsEnvironment", func(c *Config) *string { return &c.Environment }),
		path(
			"auditPolicy",
			"file of an audit policy, for a cluster whose API server keeps an audit log",
			func(c *Config) *string { return &c.AuditPolicy },
		),
		{
			Key: "networkPolicies", Help: "false runs without NetworkPolicies, for a network that blocks what they allow",
			set: func(c *Config, v string) error {
				c.WithoutPolicies = v == "false"
				return oneOf("true", "false")(v)
			},
			get: func(c *Config) string { return strconv.FormatBool(!c.WithoutPolicies) },
		},
		path("source", "checkout from which images can be built", func(c *Config) *string { return &c.Source }),
		{
			Key: "timeout", Help: "how long to wait for a healthy environment",
			set: func(c *Config, v string) (err error) {
				if c.Timeout, err = time.ParseDuration(v); err != nil || c.Timeout <= 0 {
					return fmt.Errorf("must be a duration such as 5m")
				}
				return nil
			},
			get: func(c *Config) string { return c.Timeout.String() },
		},
	}
}

func text(key, help string, field func(*Config) *string, check func(string) error) Setting {
	return Setting{key, help,
		func(c *Config, v string) error {
			if err := check(v); err != nil {
				return err
			}
			*field(c) = v
			return nil
		},
		func(c *Config) string { return *field(c) },
	}
}

// path is a text setting that is relative to the project's folder.
func path(key, help string, field func(*Config) *string) Setting {
	return Setting{key, help,
		func(c *Config, v string) error {
			if v != "" {
				v = absolute(c.Root, v)
			}
			*field(c) = v
			return nil
		},
		func(c *Config) string { return *field(c) },
	}
}

func number(key, help string, field func(*Config) *int, high int) Setting {
	return Setting{key, help,
		func(c *Config, v string) error {
			n, err := strconv.Atoi(v)
			if err != nil || n < 1 || n > high {
				return fmt.Errorf("must be a number from 1 to %d", high)
			}
			*field(c) = n
			return nil
		},
		func(c *Config) string { return strconv.Itoa(*field(c)) },
	}
}

func oneOf(values ...string) func(string) error {
	return func(v string) error {
		if !slices.Contains(values, v) {
			return fmt.Errorf("must be one of %s", strings.Join(values, ", "))
		}
		return nil
	}
}

func matching(pattern *regexp.Regexp) func(string) error {
	return func(v string) error {
		if !pattern.MatchString(v) {
			return fmt.Errorf("must be lower-case letters, digits and dashes")
		}
		return nil
	}
}

func address(v string) error {
	if net.ParseIP(v) == nil {
		return fmt.Errorf("must be an IP address")
	}
	return nil
}

// image refuses anything that is not an image name, because it could be read as an engine option.
func image(v string) error {
	if v != "" && !imageName.MatchString(v) {
		return fmt.Errorf("must be the name of an image")
	}
	return nil
}

// folder refuses paths with a colon, because container engines end the path of a mount there.
func folder(v string) error {
	if v == "" {
		return fmt.Errorf("must name a folder")
	}
	if strings.ContainsFunc(v, func(r rune) bool { return r == ':' || r < ' ' || r == 0x7f }) {
		return fmt.Errorf("must have no colon and no control character: a container engine ends a path there")
	}
	return nil
}

// absolute returns a path that starts in a folder, without "..". After a link, the system would take that for another
// folder than filepath.Join does, so a check and a use could differ.
func absolute(folder, path string) string {
	if filepath.IsAbs(path) {
		return filepath.Clean(path)
	}
	return filepath.Join(folder, path)
}
