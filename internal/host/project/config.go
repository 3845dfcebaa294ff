// Package project reads a project's configuration (pawskind.yaml, PAWSKIND_ variables, flags) and
// knows the paths of its local files.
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

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/stack/parity"
)

// Profiles of an environment.
const (
	ProfileFull = "full"
	ProfileFast = "fast"
)

// Places of the data.
const (
	// DataInAuto is the volume where databases cannot rely on the folder.
	DataInAuto   = "auto"
	DataInFolder = "folder"
	DataInVolume = "volume"
)

const maxPort = 65535

// File is the name of the configuration file.
const File = "pawskind.yaml"

// Config is the merged configuration from pawskind.yaml, environment variables and flags. Nobody changes it after it is
// loaded: With, Joining and Rewrite return another one.
type Config struct {
	// reload reads the configuration again, with the same variables and flags.
	reload func() (*Config, error)
	// Name is the kind cluster's name.
	Name string
	// Provider is docker, podman or auto.
	Provider string
	// Nodes is the number of cluster nodes.
	Nodes int
	// Profile is full or fast.
	Profile string
	// Namespace is the environment's namespace.
	Namespace string
	// Bind is the host address on which the ports are published.
	Bind string
	// Ports are the published host ports.
	Ports Ports
	// Auto is set for ports: auto.
	Auto bool
	// chosen are the ports of AutoPorts by their use.
	chosen map[string]int
	// Compose is the absolute path of the project's Compose file. Its services run in the environment.
	Compose string
	// ComposeOptions are the further files and the profiles.
	ComposeOptions ComposeOptions
	// Databases say how databases of the Compose file run, by the names of their services: image for their own image, ha
	// for the environment's highly available one.
	Databases map[string]string
	// Apps are the apps that pawskind.yaml declares.
	Apps []App
	// Stack is everything that runs for the project: Apps and the services of Compose. It is empty if Unread is set.
	Stack Stack
	// Unread is why the project's files cannot be read. Commands that do not need them work all the same.
	Unread error
	// settings is the configuration before With, or nil.
	settings *Config
	// Spec is merged into the spec of the PawsEnvironment.
	Spec map[string]any
	// Parity says what the environment is compared with.
	Parity Parity
	// CI has what GitHub knows about the repository and its workflows do not say.
	CI CI
	// DataDir is the absolute path of the folder with the volumes.
	DataDir string
	// DataIn chooses the place of new data. Existing data stays where it is.
	DataIn string
	// NodeImage replaces the node image that pawskind builds.
	NodeImage string
	// Environment is the absolute path of a PawsEnvironment file. If empty, the profile decides.
	Environment string
	// AuditPolicy is the absolute path of an audit policy for the API server. If empty, there is no
	// audit log.
	AuditPolicy string
	// WithoutPolicies is set for networkPolicies: false.
	WithoutPolicies bool
	// Source is the absolute path of a checkout to build images from. Empty if there is none.
	Source string
	// SourceIgnored is the line of pawskind.yaml that names a source. It has no effect, because a cloned repository could
	// have a build run its scripts on this machine.
	SourceIgnored string
	// Timeout limits the wait for a healthy environment.
	Timeout time.Duration

	// Root is the absolute path of the project's folder.
	Root string
	// File is the configuration file that was read. Empty if there is none.
	File string
	// earlier are the ports of keys that only the first release had.
	earlier earlierPorts
	// Undeclared is set if the apps are those of this repository, because pawskind.yaml does not mention apps.
	Undeclared bool
	// joined is the Compose project that this command joins, if joining is set. Otherwise it is that of earlier commands.
	joined  *Joined
	joining bool
	// origins is where each key's value comes from.
	origins map[string]string
}

// CI is the key ci of pawskind.yaml.
type CI struct {
	// Labels says for labels of runs-on where their jobs run: here or elsewhere.
	Labels map[string]string `yaml:"labels"`
	// Variables are the repository's variables for workflows, such as vars.NAME.
	Variables map[string]string `yaml:"variables"`
}

// Parity is the key parity of pawskind.yaml.
type Parity struct {
	// Targets are the descriptions of staging, production and others: paths relative to the project, or
	// context:NAME/NAMESPACE for a cluster.
	Targets map[string]string `yaml:"targets"`
	// Accept are the differences that do not count.
	Accept []parity.Acceptance `yaml:"accept"`
	// Rules is a file with more rules, relative to the project.
	Rules string `yaml:"rules"`
}

// Ports are the published host ports.
type Ports struct {
	Postgres, Redis int
}

// LocalFolder is the folder of generated files in a project. It has the passwords.
const LocalFolder = confined.Local

// Local returns the folder of generated files, which git ignores.
func (c *Config) Local() string { return filepath.Join(c.Root, LocalFolder) }

// SecretsFile returns the path of the project's secrets.
func (c *Config) SecretsFile() string { return filepath.Join(c.Local(), "secrets.env") }

// CAFile returns the path of the CA certificate for clients on the host.
func (c *Config) CAFile() string { return filepath.Join(c.Local(), "ca.crt") }

// PausedFile returns the path of a file that exists while the user has paused the cluster.
func (c *Config) PausedFile() string { return filepath.Join(c.Local(), "paused-"+c.Name) }

// ForgetPause deletes that file. Every command that continues, stops or deletes the cluster does so.
func (c *Config) ForgetPause() { _ = confined.Remove(c.PausedFile()) }

// ClusterData returns the folder of the cluster's volumes. Each cluster of a project has its own.
func (c *Config) ClusterData() string { return filepath.Join(c.DataDir, c.Name) }

// Snapshots returns the folder with the snapshots of all clusters.
func (c *Config) Snapshots() string { return filepath.Join(c.DataDir, ".snapshots") }

// Backups returns the folder with the backups of all clusters.
func (c *Config) Backups() string { return filepath.Join(c.Local(), "backups") }

// Context returns the name of the kubeconfig context.
func (c *Config) Context() string { return "kind-" + c.Name }

// EnvironmentName is the name of the PawsEnvironment.
const EnvironmentName = "paws360"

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
			if v != "" && !filepath.IsAbs(v) {
				v = filepath.Join(c.Root, v)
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

func defaults(root string) *Config {
	return &Config{
		Name: "pawskind", Provider: "auto", Nodes: 1, Profile: ProfileFull, Namespace: "paws360",
		Bind:    "127.0.0.1",
		Ports:   Ports{Postgres: 5432, Redis: 6379},
		DataDir: filepath.Join(root, LocalFolder, "data"),
		DataIn:  DataInAuto,
		Timeout: 5 * time.Minute,
		Root:    root, origins: map[string]string{},
	}
}
