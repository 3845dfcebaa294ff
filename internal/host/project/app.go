package project

import "slices"

// Kinds of an application's source.
const (
	// KindDockerfile builds the project's own Dockerfile.
	KindDockerfile = "dockerfile"
	// These kinds are built with a recipe of pawskind.
	KindSpringBoot = "spring-boot"
	KindNextJS     = "nextjs"
	KindNode       = "node"
	KindPython     = "python"
	KindGo         = "go"
	KindPHP        = "php"
	KindRuby       = "ruby"
	KindDotNet     = "dotnet"
	// KindImage runs a finished image.
	KindImage = "image"
)

// App is an application service of the project. Zero values mean that a field is not set.
type App struct {
	// Name is the app's name in the cluster, and a host name for the other apps.
	Name string `json:"name"`
	// Aliases are more host names of the app.
	Aliases []string `json:"aliases,omitempty"`
	// Kind is one of the constants above.
	Kind string `json:"kind"`
	// Path is the absolute folder of the sources, which is also the build context.
	Path string `json:"path,omitempty"`
	// Dockerfile is relative to Path.
	Dockerfile string `json:"dockerfile,omitempty"`
	// DockerfileText replaces the file.
	DockerfileText string `json:"dockerfileText,omitempty"`
	// Target is the stage of the Dockerfile to build; the last one if empty.
	Target string `json:"target,omitempty"`
	// BuildArgs are the arguments of the Dockerfile.
	BuildArgs map[string]string `json:"buildArgs,omitempty"`
	// Uses are the images that are made before, by the name that the Dockerfile has for them.
	Uses map[string]App `json:"-"`
	// BuildSecrets are the contents of the secrets that the Dockerfile can mount.
	BuildSecrets map[string]string `json:"-"`
	// Image is the finished image of KindImage.
	Image string `json:"image,omitempty"`
	// Port is where the app listens.
	Port int `json:"port,omitempty"`
	// HostPort is the port on the developer's machine; 0 publishes none.
	HostPort int `json:"hostPort,omitempty"`
	// Env are environment variables. They can contain secrets and are never written to the environment's spec.
	Env map[string]string `json:"-"`
	// Entrypoint and Command replace those of the image.
	Entrypoint []string `json:"entrypoint,omitempty"`
	Command    []string `json:"command,omitempty"`
	// WorkingDir replaces the working directory of the image.
	WorkingDir string `json:"workingDir,omitempty"`
	// Once is set if the app does its work and ends, such as a migration. Apps that depend on it wait for its success.
	Once bool `json:"once,omitempty"`
	// Health is the path of an HTTP health check. If empty, the port only has to accept connections.
	Health string `json:"health,omitempty"`
	// Check replaces the command of a Compose service's health check: a line for a shell, or "none".
	Check string `json:"-"`
	// InitScripts are absolute paths of SQL files that run once, in a database without tables.
	InitScripts []string `json:"initScripts,omitempty"`
	// Readiness and Liveness are paths of their own for these checks. If empty, Health decides on the readiness, and
	// an app is alive while its port accepts connections.
	Readiness string `json:"readiness,omitempty"`
	Liveness  string `json:"liveness,omitempty"`
	// Startup is a page that a new pod must answer before it serves, so that no client waits for a slow first answer.
	Startup string `json:"startup,omitempty"`
	// Metrics is the path of Prometheus metrics.
	Metrics string `json:"metrics,omitempty"`
	// Drill is a page that needs the databases. Drills request it while they break something.
	Drill string `json:"drill,omitempty"`
	// Secrets are keys of .local/secrets.env that the app gets as variables.
	Secrets []string `json:"secrets,omitempty"`
	// Writable are absolute folders in the container that the app writes to.
	Writable []string `json:"writable,omitempty"`
	// Mounts are files that the app reads, such as its configuration.
	Mounts []Mount `json:"mounts,omitempty"`
	// DependsOn are postgres, redis, etcd or apps that must be ready before the first start.
	DependsOn []string `json:"dependsOn,omitempty"`
	// Replicas is the number of pods; 1 if 0.
	Replicas int `json:"replicas,omitempty"`
	// CPU and Memory are limits in Kubernetes' notation, such as 500m and 512Mi.
	CPU    string `json:"cpu,omitempty"`
	Memory string `json:"memory,omitempty"`
	// Migrations and Seed are SQL files or folders, relative to Path.
	Migrations string `json:"migrations,omitempty"`
	Seed       string `json:"seed,omitempty"`
	// Container is set for services of a Compose file.
	Container *Container `json:"container,omitempty"`
	// Privileged gives a service the special rights that its Compose file asks for.
	Privileged bool `json:"privileged,omitempty"`
}

// Mount puts files into an app's container.
type Mount struct {
	// Path is absolute in the container: the file if Single is set, and otherwise the folder of all files.
	Path   string        `json:"path"`
	Single bool          `json:"single,omitempty"`
	Files  []MountedFile `json:"files"`
}

// MountedFile is a file of a Mount.
type MountedFile struct {
	// Name is relative to the folder.
	Name       string `json:"name"`
	Content    []byte `json:"-"`
	Executable bool   `json:"executable,omitempty"`
}

// Database is a PostgreSQL or Redis that the project's own files describe. The highly available one of the
// environment takes its place.
type Database struct {
	// Service is the first service of the Compose file that it replaces.
	Service string `json:"-"`
	// Aliases are the host names by which apps reach its leader at the usual port.
	Aliases []string `json:"aliases,omitempty"`
	// Version is the major version that the project asks for; empty for any.
	Version string `json:"version,omitempty"`
	// Server is the image that the project names for it.
	Server Server `json:"-"`
	// User, Password and Name are the login and the database that the project's files set up.
	User     string `json:"user,omitempty"`
	Password string `json:"-"`
	Name     string `json:"name,omitempty"`
	// Env are the variables of the service, which its init scripts read.
	Env map[string]string `json:"-"`
	// Trust is set if no user needs a password.
	Trust bool `json:"trust,omitempty"`
	// Parameters are settings of the server.
	Parameters map[string]string `json:"-"`
	// Locale is how it sorts texts, if that is not the environment's default.
	Locale string `json:"locale,omitempty"`
	// PostGIS is set if the project uses it.
	PostGIS bool `json:"postgis,omitempty"`
	// InitScripts are absolute paths of SQL files and shell scripts that run once, in this order, when the data
	// is new.
	InitScripts []string `json:"initScripts,omitempty"`
	// CoversScripts is set if a mount covers the scripts that the image has itself.
	CoversScripts bool `json:"-"`
	// InitLocale decides their exact order. It is empty for that of the bytes.
	InitLocale string `json:"-"`
	// InlineScripts are those of InitScripts that are no files of this machine, by their path in the service.
	InlineScripts map[string][]byte `json:"-"`
	// InitFiles are the files and folders of this machine that the service has where it looks for scripts.
	InitFiles []Volume `json:"-"`
	// Moved are the places of InitFiles by the paths that the first script has for them.
	Moved map[string]string `json:"-"`
	// Port is the port on the developer's machine; 0 if the project publishes none.
	Port int `json:"port,omitempty"`
	// Others are the logins and databases of further servers that pawskind.yaml makes a part of this cluster.
	Others []Login `json:"others,omitempty"`
	// Sentinel is set for a Redis whose clients use Sentinels.
	Sentinel *Sentinel `json:"sentinel,omitempty"`
}

// DatabaseHosts returns the host names of PostgreSQL and Redis, in lower case.
func (s Stack) DatabaseHosts() []string {
	names := s.HostsOf("postgres")
	for _, name := range s.HostsOf("redis") {
		if !slices.Contains(names, name) { // a proxy can lead to both
			names = append(names, name)
		}
	}
	return names
}

// Logins returns the login of the first server and those of all others. A user of several servers has the first
// password.
func (d *Database) Logins() []Login {
	list := []Login{{Official: d.User != "", User: d.User, Password: d.Password, Name: d.Name}}
	for _, l := range d.Others {
		if first := slices.IndexFunc(list, func(other Login) bool { return other.User == l.User }); first >= 0 {
			l.Password = list[first].Password
		}
		list = append(list, l)
	}
	return list
}

// Login is a user with a database.
type Login struct {
	// Service is the service of the Compose file that has this login.
	Service string `json:"-"`
	// Official is set for the user that the official image creates, which is a superuser.
	Official bool   `json:"-"`
	User     string `json:"user,omitempty"`
	Password string `json:"-"`
	Name     string `json:"name,omitempty"`
}

// Stack is what the project's own files describe: its apps and the databases that they use. A nil database is not
// used.
type Stack struct {
	Apps     []App     `json:"apps"`
	Postgres *Database `json:"postgres,omitempty"`
	Redis    *Database `json:"redis,omitempty"`
	Etcd     *Database `json:"etcd,omitempty"`
	// Routes are the other host names and ports of the databases.
	Routes []Route `json:"routes,omitempty"`
	// Networks are those of Docker Compose that need the databases, and Replaced the services for which these stand in.
	Networks []Network `json:"-"`
	Replaced []string  `json:"-"`
	// Staying are the services that stay in Docker Compose, with the ports that they publish.
	Staying map[string][]int `json:"-"`
	// Reads are the files of this machine whose content services get, besides their mounts.
	Reads []Read `json:"-"`
	// Secrets are the values of secret variables that the Compose file can refer to.
	Secrets []string `json:"-"`
	// Private are the folders with data outside of the local folder, without links. No service sees them.
	Private []string `json:"-"`
	// Files are the Compose files that were read, relative to the project's folder.
	Files []string `json:"-"`
	// Profiles are those of its services that are not active.
	Profiles []string `json:"-"`
	// Notes are what a user should know or check, in the order of the files.
	Notes []Note `json:"notes,omitempty"`
}

// Read is a file of this machine whose content a service gets.
type Read struct{ Service, Path string }

// Network is a network of a Docker Compose project.
type Network struct {
	// Key is its name in the Compose file, and Name that in the container engine.
	Key, Name string
	// External is set if the project does not create it, and Plain if it has no settings.
	External, Plain bool
}

// Note is a finding in the project's files.
type Note struct {
	// File is relative to the project's folder; Line is 0 if it concerns the whole file.
	File string `json:"file,omitempty"`
	Line int    `json:"line,omitempty"`
	// Text says what was found and what it means here.
	Text string `json:"text"`
	// LeftOut is the service that does not run in the environment, or the first of several. It is empty if the note is
	// about something else.
	LeftOut string `json:"leftOut,omitempty"`
	// Privilege is the app that lacks rights for which its Compose file asks, until pawskind.yaml gives them.
	Privilege string `json:"-"`
	// Unbuilt is the app that has no Dockerfile, until pawskind.yaml says how to build it.
	Unbuilt string `json:"-"`
}
