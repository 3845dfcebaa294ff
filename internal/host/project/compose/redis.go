package compose

import (
	"bytes"
	"cmp"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/project"
)

func (r *reader) redis() *project.Database {
	d := r.database(redis)
	if d == nil {
		return nil
	}
	servers := r.replaced[redis]
	d.Parameters = map[string]string{}
	for _, m := range servers {
		if m.part == sentinel {
			continue
		}
		s, words := m.ServiceConfig, r.redisWords(m.ServiceConfig)
		for _, word := range words {
			written := strings.Contains(m.text, "> "+word) // by the command itself
			if _, err := os.Stat(settingsFile(s, word)); strings.HasSuffix(word, ".conf") && err != nil && !written {
				r.note(r.lines.find(s.Name, "command", word),
					"%s of %s cannot be read, so its settings are not applied", word, s.Name)
			}
		}
		settings := redisSettings(s, words)
		for name, pattern := range scriptedSettings {
			value, inCommand := lastMatch(pattern, m.text), slices.Contains(words, "--"+name)
			if value != "" && !strings.HasPrefix(value, "$(") &&
				(settings[name] == "" || isPlaceholder(settings[name]) && !inCommand) {
				settings[name] = value
			}
		}
		for name, value := range settings {
			if _, known := d.Parameters[name]; !known {
				d.Parameters[name] = value
			}
		}
		if password := r.setting(s, "REDIS_PASSWORD"); password != "" && strings.Contains(s.Image, "bitnami") &&
			d.Parameters[requirePass] == "" {
			d.Parameters[requirePass] = password
		}
	}
	d.Password, d.Sentinel = d.Parameters[requirePass], r.sentinel()
	d.Parameters[evictionPolicy] = cmp.Or(d.Parameters[evictionPolicy], "noeviction") // the default of Redis
	services := slices.Collect(maps.Values(r.project.Services))
	if d.Parameters[keyspaceEvents] == "" && slices.ContainsFunc(services, usesSpringSession) {
		d.Parameters[keyspaceEvents] = "Egx" // it sets that by itself, which apps may not, unless it is set
	}
	r.noteRedisSettings(servers[0].ServiceConfig, d.Parameters)
	return d
}

const evictionPolicy = "maxmemory-policy"

// scriptedSettings match settings in scripts, which write them into a file or pass them to the server.
var scriptedSettings = map[string]*regexp.Regexp{
	requirePass:    regexp.MustCompile(`\brequirepass[ \t]+["'\\]*([^\s"'\\]+)`),
	evictionPolicy: regexp.MustCompile(`\bmaxmemory-policy[ \t]+["']?([a-z-]+)`),
}

// masterVariable matches the variables with which apps name the master at their Sentinels.
var masterVariable = regexp.MustCompile(`MASTER_?(NAME|SET)$|SENTINEL_(MASTER|SERVICE|SERVICE_NAME)$`)

// sentinel returns how clients use the replaced Sentinels, or nil if there are none.
func (r *reader) sentinel() *project.Sentinel {
	members := cluster(r.replaced[redis])
	i := slices.IndexFunc(members, func(m *member) bool { return m.part == sentinel })
	if i < 0 {
		i = slices.IndexFunc(members, func(m *member) bool { return m.watches })
	}
	if i < 0 {
		return nil
	}
	m, s := members[i], &project.Sentinel{}
	if m.part == sentinel {
		s.Password = lastMatch(scriptedSettings[requirePass], m.text)
	}
	if strings.Contains(m.base, "bitnami") {
		s.Password = r.setting(m.ServiceConfig, "REDIS_SENTINEL_PASSWORD")
	}
	names := members.masterNames()
	if len(names) == 0 && !strings.Contains(m.base, "bitnami") {
		names = r.usedMasterNames()
		if !r.settings.SetsSpec(redis, "masterName") {
			r.note(r.lines.service(m.Name), "The name of the master cannot be read from %s, so it is %s. To choose "+
				"another: spec: {redis: {masterName: NAME}} in pawskind.yaml", m.Name, append(names, usualMaster)[0])
		}
	}
	s.MasterName = append(names, usualMaster)[0]
	return s
}

// usualMaster is the name of the master in the examples and images of Sentinel.
const usualMaster = "mymaster"

// usedMasterNames returns the names of masters in the variables of the services.
func (r *reader) usedMasterNames() (names []string) {
	for _, service := range r.names() {
		env := r.environment(r.project.Services[service])
		for _, key := range sortedKeys(env) {
			if masterVariable.MatchString(key) && masterName.MatchString(env[key]) {
				names = append(names, env[key])
			}
		}
	}
	return names
}

// appliedRedisSettings are those that the environment's Redis takes over.
var appliedRedisSettings = []string{"databases", keyspaceEvents, evictionPolicy}

// ownRedisSettings are about the server's place, its persistence and its cluster. The environment has its own.
var ownRedisSettings = []string{
	requirePass, "appendonly", "appendfsync", "save", "dir", "dbfilename", "bind", "port", "protected-mode", "loglevel",
	"logfile", "daemonize", "masterauth", "replicaof", "slaveof", "tcp-keepalive", "supervised",
	"pidfile", "include", "loadmodule", "replica-announce-ip", "replica-announce-port", "repl-diskless-sync",
	"stop-writes-on-bgsave-error", "appendfilename", "replica-read-only", "slave-read-only", "replica-priority",
	"repl-diskless-load", "min-replicas-to-write", "min-replicas-max-lag",
}

// tuningSetting matches the settings of a usual file that change only speed, memory, persistence and replication.
var tuningSetting = regexp.MustCompile(`^(rdb|aof-|auto-aof-|no-appendfsync|appenddirname|repl(ica)?-|slave-|` +
	`(hash|list|set|zset|hll|stream)-|lazyfree|slowlog|latency|active|dynamic-hz|hz$|io-threads|tcp-backlog|jemalloc|` +
	`oom-score|disable-thp|always-show|(set-)?proc-title|acllog|locale-collate|client-output|maxmemory-samples|sentinel)`)

// noteRedisSettings keeps the settings that are applied, and notes the others.
func (r *reader) noteRedisSettings(s types.ServiceConfig, settings map[string]string) {
	var ignored []string
	for _, name := range sortedKeys(settings) {
		if slices.Contains(appliedRedisSettings, name) {
			continue
		}
		isOff := (name == "timeout" || name == "maxmemory") && settings[name] == "0"
		if !slices.Contains(ownRedisSettings, name) && !tuningSetting.MatchString(name) && !isOff {
			ignored = append(ignored, name)
		}
		delete(settings, name)
	}
	if i := slices.Index(ignored, "maxmemory"); i >= 0 {
		ignored = slices.Delete(ignored, i, i+1)
		if !r.settings.SetsSpec(redis, "resources", "limits", "memory") {
			r.note(r.lines.find(s.Name, "command", ""), "maxmemory of %s is 154 MB, 60 %% of its memory limit. "+
				"To change it, set spec.redis.resources.limits.memory in pawskind.yaml", s.Name)
		}
	}
	if len(ignored) > 0 {
		r.note(r.lines.find(s.Name, "command", ""), "These settings of %s are not applied: %s. To apply them, let it run "+
			"from its own image: databases: {%s: image} in pawskind.yaml", s.Name, strings.Join(ignored, ", "), s.Name)
	}
}

// keyspaceEvents is the setting of Redis with the events about keys that clients get.
const keyspaceEvents = "notify-keyspace-events"

// usesSpringSession reports whether a service keeps its sessions in Redis by Spring Session.
func usesSpringSession(s types.ServiceConfig) bool {
	if s.Build == nil {
		return false
	}
	return slices.ContainsFunc([]string{"pom.xml", "build.gradle", "build.gradle.kts"}, func(name string) bool {
		text, _ := confined.ReadFile(filepath.Join(s.Build.Context, name))
		return bytes.Contains(text, []byte("spring-session-data-redis"))
	})
}

// requirePass is the setting of Redis with the password of clients that send no user name.
const requirePass = "requirepass"

// redisSettings returns the settings of a Redis server: those of its file, and the options that override them.
func redisSettings(s types.ServiceConfig, words []string) map[string]string {
	settings := map[string]string{}
	for _, word := range words {
		if !strings.HasSuffix(word, ".conf") {
			continue
		}
		content, _ := confined.ReadFile(settingsFile(s, word))
		for line := range strings.Lines(string(content)) {
			name, value, found := strings.Cut(strings.TrimSpace(line), " ")
			if found && !strings.HasPrefix(name, "#") {
				settings[strings.ToLower(name)] = strings.Trim(strings.TrimSpace(value), `"'`)
			}
		}
	}
	for i, word := range words {
		name, isOption := strings.CutPrefix(word, "--")
		if isOption && i+1 < len(words) && !strings.HasPrefix(words[i+1], "--") {
			settings[strings.ToLower(name)] = words[i+1]
		}
	}
	return settings
}

// settingsFile returns the file of this machine that a service has at a path, or "".
func settingsFile(s types.ServiceConfig, file string) string {
	return cmp.Or(mountedAt(s, file), copiedTo(s, file))
}

// copiedTo returns the file of this machine that a service's Dockerfile copies to a path, or "".
func copiedTo(s types.ServiceConfig, file string) string {
	if s.Build == nil {
		return ""
	}
	stage, _ := buildStage(s.Build)
	for _, c := range stage.Copies {
		for _, source := range c.Sources {
			if path.Clean(c.Target) == file || path.Join(c.Target, path.Base(source)) == file {
				return filepath.Join(s.Build.Context, source)
			}
		}
	}
	return ""
}
