package compose

import (
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/project/dockerfile"
)

// Databases that the environment runs itself.
const (
	postgres = "postgres"
	redis    = "redis"
	etcd     = "etcd"
)

// databases are the names of images, without registry and tag, that an environment replaces by its own cluster.
var databases = map[string]string{
	"postgres": postgres, "postgresql": postgres, "postgresql-repmgr": postgres, "postgis": postgres,
	"pgvector": postgres, "timescaledb": postgres, "timescaledb-ha": postgres, "spilo": postgres, "patroni": postgres,
	"paradedb": postgres, "pgvecto-rs": postgres, "vchord-postgres": postgres,
	"redis": redis, "valkey": redis, "redis-stack": redis, "redis-stack-server": redis, "redis-sentinel": redis,
	"redismod": redis, "valkey-bundle": redis,
	"etcd": etcd,
}

// lookalikes are images of servers with the protocol of Redis that Sentinel does not run.
var lookalikes = map[string]string{"keydb": "KeyDB", "dragonfly": "Dragonfly", "garnet": "Garnet", "kvrocks": "Kvrocks"}

// imageName returns the last part of an image, without registry and tag.
func imageName(image string) string {
	name := path.Base(image)
	name, _, _ = strings.Cut(name, "@")
	name, _, _ = strings.Cut(name, ":")
	return strings.TrimRight(name, "-.0123456789")
}

var (
	// redisCommand matches the program only where a command begins. Elsewhere, the word is often a host name.
	redisCommand = regexp.MustCompile(`(^|[\n;&|]\s*|\bexec\s+|\s-c\s+['"]?|entrypoint\.sh\s+|(gosu|su-exec)\s+\S+\s+)` +
		`(\S*/)?(redis|valkey)-(server|sentinel)(['"\s]|$)`)
	etcdCommand = regexp.MustCompile(`^(\S*/)?etcd(\s|$)`)
	// clientCommand matches programs that a service runs from the image of a database, such as a backup.
	clientCommand = regexp.MustCompile(`(^|[\s/])(psql|pg_dump|pg_dumpall|pg_restore|redis-cli|etcdctl)\b`)
)

// role returns which database a service is, or "" for an app. An image can contain several servers, so the command
// counts first.
func role(s types.ServiceConfig) string {
	if role, known := commandRole(strings.Join(slices.Concat(s.Entrypoint, s.Command), " ")); known {
		return role
	}
	label := strings.ToLower(s.Labels["org.springframework.boot.service-connection"])
	if role := databases[label]; role != "" {
		return role
	}
	if role := databases[imageName(BaseImage(s))]; role != "" {
		return role
	}
	return roleOfSettings(s)
}

// Server returns which database an image runs with this command: postgres, redis or etcd; empty if none.
func Server(image, command string) string {
	if role, known := commandRole(command); known {
		return role
	}
	return databases[imageName(image)]
}

// commandRole returns which database a command starts, or false if the image decides.
func commandRole(command string) (role string, known bool) {
	switch {
	case redisCommand.MatchString(command):
		return redis, true
	case etcdCommand.MatchString(command):
		return etcd, true
	case clientCommand.MatchString(command):
		return "", true
	}
	return "", false
}

// roleOfSettings recognizes a database in an image of the project by its variables and folders.
func roleOfSettings(s types.ServiceConfig) string {
	switch {
	case s.Environment["PATRONI_NAME"] != nil:
		return postgres
	case s.Environment["ETCD_INITIAL_CLUSTER"] != nil:
		return etcd
	}
	isServer := s.Build != nil || s.Environment["POSTGRES_PASSWORD"] != nil // others only set up the folder or read it
	for _, v := range s.Volumes {
		if isServer && strings.HasPrefix(v.Target, "/var/lib/postgresql") {
			return postgres
		}
	}
	return ""
}

// buildStage returns the stage that a service builds.
func buildStage(b *types.BuildConfig) (dockerfile.Stage, bool) {
	return dockerfile.Parse(dockerfileText(b)).Find(b.Target)
}

// dockerfileText returns the Dockerfile of a service, or nothing if it cannot be read.
func dockerfileText(b *types.BuildConfig) string {
	if b.DockerfileInline != "" {
		return b.DockerfileInline
	}
	content, _ := confined.ReadFile(dockerfilePath(b))
	return string(content)
}

func dockerfilePath(b *types.BuildConfig) string {
	name := b.Dockerfile
	if name == "" || name == "Dockerfile" {
		name = "Dockerfile"
		if lower := filepath.Join(
			b.Context,
			"dockerfile",
		); !confined.Exists(filepath.Join(b.Context, name)) &&
			confined.Exists(lower) {
			return lower // builders accept this name, too
		}
	}
	if filepath.IsAbs(name) {
		return name
	}
	return filepath.Join(b.Context, name)
}
