// Package project reads a project's configuration (pawskind.yaml, PAWSKIND_ variables, flags) and
// knows the paths of its local files.
package project

import (
	"cmp"
	"maps"
	"path/filepath"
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
	// Project is the name in the project's files. Worktrees share the images under it.
	Project string
	// Worktree is set in a linked git worktree, which has a name and ports of its own.
	Worktree *Worktree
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
	// chosen are the ports that pawskind has chosen, by their use. busy are those that other programs have.
	chosen map[string]int
	busy   []int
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
	// Refused are files beyond the project's folder that were not read, because the user has not agreed yet. Unread is
	// set then. Provisional is the configuration as if they were empty, or nil if that cannot be read.
	Refused     []string
	Provisional *Config
	// settings is the configuration before With, or nil.
	settings *Config
	// Spec is merged into the spec of the PawsEnvironment.
	Spec map[string]any
	// Parity says what the environment is compared with.
	Parity Parity
	// Drill has the accepted findings of `drill app`.
	Drill Drill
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

// At returns the default settings for a folder.
func At(root string) *Config {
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

// With returns the configuration with what the project's files declare, and with the host ports that follow from them.
func (c *Config) With(stack Stack, unread error) *Config {
	whole := *c.WithoutStack()
	whole.settings, whole.Stack, whole.chosen = c.WithoutStack(), stack.withOwnPorts(), map[string]int{}
	maps.Copy(whole.chosen, c.chosen)
	whole.Unread = cmp.Or(unread, whole.choosePorts())
	return &whole
}

// SetsSpec reports whether spec of pawskind.yaml has a key, which is given with the keys above it.
func (c *Config) SetsSpec(keys ...string) bool {
	var value any = c.Spec
	for _, key := range keys {
		inner, _ := value.(map[string]any)
		value = inner[key]
	}
	return value != nil
}

// WithoutStack returns the configuration as it was before With.
func (c *Config) WithoutStack() *Config { return cmp.Or(c.settings, c) }
