// Package conf renders the configuration files of Redis servers and Sentinels.
package conf

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strconv"
	"strings"

	"github.com/paws360/pawskind/internal/naming"
)

// setting is one line. Lines with an empty value are left out.
type setting struct{ name, value string }

func render(settings []setting) string {
	var b strings.Builder
	for _, s := range settings {
		if s.value != "" {
			b.WriteString(s.name + " " + s.value + "\n")
		}
	}
	return b.String()
}

// Server is the configuration of a Redis server.
type Server struct {
	// TLS is the folder of its certificate. If it is empty, the server uses no TLS.
	TLS string
	// Data is the folder of its data, Host the DNS name that it announces.
	Data, Host string
	// MinReplicas is how many replicas a master needs to accept writes.
	MinReplicas int
	// MaxMemory is the limit for the data in bytes.
	MaxMemory string
	// Password is the one with which it logs in at its master.
	Password string
	// Modules are those that it loads: each a path and its arguments.
	Modules [][]string
	// Users is the text that Users returns.
	Users string
	// Parameters are lines that override the others.
	Parameters string
	// Master is the server that it follows. It is empty if it is a master itself.
	Master string
}

// File returns the text of redis.conf.
func (s Server) File() string {
	text := transport(s.TLS, naming.PortRedis) + render(s.settings()) + LoadModules(s.Modules) + s.Users + s.Parameters
	if s.Master != "" {
		text += fmt.Sprintf("replicaof %s %d\n", s.Master, naming.PortRedis)
	}
	return text
}

func (s Server) settings() []setting {
	return []setting{
		{"bind", "* -::*"},
		{"protected-mode", "no"},
		{"dir", s.Data},
		{"save", `""`},
		{"appendonly", "yes"},
		{"appendfsync", "no"}, // the pod does that: see Effective
		{"repl-diskless-sync", "yes"},
		{"repl-diskless-sync-delay", "0"},
		{"repl-backlog-size", "8mb"},
		// This also limits how long a replica tries the old address of a restarted master.
		{"repl-timeout", "6"},
		{"repl-ping-replica-period", "1"},
		{"replica-announce-ip", s.Host},
		{"min-replicas-to-write", strconv.Itoa(s.MinReplicas)},
		{"min-replicas-max-lag", "3"},
		{"maxmemory", s.MaxMemory},
		{"maxmemory-policy", "volatile-lru"},
		{"masteruser", "replication"},
		{"masterauth", quoted(s.Password)},
	}
}

// Settings returns the settings by their names, without users, parameters, and what is not set.
func (s Server) Settings() map[string]string {
	settings := map[string]string{}
	for _, line := range s.settings() {
		if line.value != "" {
			settings[line.name] = Effective(line.name, strings.Trim(line.value, `"`))
		}
	}
	return settings
}

// Effective returns what the value of a setting means in pawskind's pods. They force the append-only file to the disk
// each second, so that Redis does not have to.
func Effective(name, value string) string {
	if name == "appendfsync" && value == "no" {
		return "everysec"
	}
	return value
}

// Sentinel is the configuration of a Sentinel.
type Sentinel struct {
	TLS, Data, Host string
	// Name is the name under which it watches the master; empty for the usual one.
	Name string
	// Master is the host of the master, Quorum how many Sentinels must consider it down for a failover.
	Master string
	Quorum int
	// DownAfterMilliseconds is the time without an answer after which a Sentinel considers a server down.
	DownAfterMilliseconds int
	// Password is the one with which it logs in at the servers and the other Sentinels.
	Password, Users string
	// State are the lines of an earlier file that State returns.
	State string
}

// File returns the text of sentinel.conf.
func (s Sentinel) File() string {
	return transport(s.TLS, naming.PortSentinel) +
		render([]setting{{"bind", "* -::*"}, {"protected-mode", "no"}, {"dir", s.Data}}) +
		s.Users + render(s.settings()) + s.renamedState()
}

func (s Sentinel) name() string { return cmp.Or(s.Name, naming.RedisMasterSet) }

// renamedState returns the state with the current name of the master. Sentinel does not start with another one.
func (s Sentinel) renamedState() string {
	var state strings.Builder
	for line := range strings.Lines(s.State) {
		words := strings.Fields(line)
		if len(words) > 3 { // sentinel KEY NAME VALUE...
			words[2] = s.name()
		}
		state.WriteString(strings.Join(words, " ") + "\n")
	}
	return state.String()
}

func (s Sentinel) settings() []setting {
	set := s.name() + " "
	monitored := s.Master
	if monitored == "" {
		monitored = "master"
	}
	password := quoted(s.Password)
	login := ""
	if password != "" {
		login = set + password
	}
	return []setting{
		{"sentinel sentinel-user", "sentinel"},
		{"sentinel sentinel-pass", password},
		{"sentinel resolve-hostnames", "yes"},
		{"sentinel announce-hostnames", "yes"},
		{"sentinel announce-ip", s.Host},
		{"sentinel announce-port", strconv.Itoa(naming.PortSentinel)},
		{"sentinel monitor", fmt.Sprintf("%s%s %d %d", set, monitored, naming.PortRedis, s.Quorum)},
		{"sentinel auth-user", set + "sentinel"},
		{"sentinel auth-pass", login},
		{"sentinel down-after-milliseconds", set + strconv.Itoa(s.DownAfterMilliseconds)},
		{"sentinel failover-timeout", set + "6000"},
		{"sentinel parallel-syncs", set + "9"},
	}
}

// Settings returns the settings with which the Sentinel watches the master, by their names in its own answers.
func (s Sentinel) Settings() map[string]string {
	settings := map[string]string{}
	for _, line := range s.settings() {
		if words := strings.Fields(line.value); len(words) > 0 {
			settings[strings.TrimPrefix(line.name, "sentinel ")] = words[len(words)-1]
		}
	}
	settings["quorum"] = settings["monitor"]
	delete(settings, "monitor")
	return settings
}

// keptState are the first words of the lines in sentinel.conf that are a Sentinel's state: its ID, epochs, replicas and
// other Sentinels. Even if all Sentinels are deleted at once, they still know the master.
var keptState = []string{
	"sentinel myid ", "sentinel config-epoch ", "sentinel leader-epoch ", "sentinel current-epoch ",
	"sentinel known-replica ", "sentinel known-sentinel ",
}

// State returns the master and the state in the text of an earlier sentinel.conf. Settings and passwords are written
// again at every start.
func State(file string) (master, state string) {
	for line := range strings.Lines(file) {
		line = strings.TrimSpace(line)
		if words := strings.Fields(line); strings.HasPrefix(line, "sentinel monitor ") && len(words) > 3 {
			master = strings.Trim(words[3], `"`)
		}
		for _, kept := range keptState {
			if strings.HasPrefix(line, kept) {
				state += line + "\n"
			}
		}
	}
	return master, state
}

// Epoch returns the version of the configuration in a Sentinel's state.
func Epoch(state string) int64 {
	var epoch int64
	for line := range strings.Lines(state) {
		if words := strings.Fields(line); len(words) > 3 && words[1] == "config-epoch" {
			epoch, _ = strconv.ParseInt(words[3], 10, 64)
		}
	}
	return epoch
}

// WithoutReplicas returns a Sentinel's state for another master, which will name its replicas.
func WithoutReplicas(state string) string {
	var kept strings.Builder
	for line := range strings.Lines(state) {
		if !strings.HasPrefix(line, "sentinel known-replica ") {
			kept.WriteString(line)
		}
	}
	return kept.String()
}

// Master returns the master in the text of an earlier redis.conf, or "" if the server was a master. Sentinel rewrites
// the file at every failover.
func Master(file string) string {
	for line := range strings.Lines(file) {
		if words := strings.Fields(line); len(words) > 1 && words[0] == "replicaof" {
			return strings.Trim(words[1], `"`)
		}
	}
	return ""
}

// transport returns the settings for connections, in both directions. With a certificate, only TLS is used.
func transport(folder string, port int) string {
	if folder == "" {
		return fmt.Sprintf("port %d\n", port)
	}
	return render([]setting{
		{"port", "0"}, {"tls-port", strconv.Itoa(port)}, {"tls-replication", "yes"}, {"tls-auth-clients", "no"},
		{"tls-cert-file", folder + "/tls.crt"}, {"tls-key-file", folder + "/tls.key"},
		{"tls-ca-cert-file", folder + "/ca.crt"},
	})
}

// quoted quotes a value, so that it cannot start another line or setting. It returns "" for an empty value.
func quoted(value string) string {
	if value == "" {
		return ""
	}
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`, "\r", `\r`).Replace(value) + `"`
}

// User is an ACL user with its rules. It can log in with any of the passwords under the Secret's key.
type User struct{ Name, Key, Rules string }

// NoPassword stands for the key of a user that needs no password.
const NoPassword = "-"

// Users returns the lines for the users, with the hashes of all passwords that are valid now. Without a default user,
// clients must send a user's name.
func Users(users []User, passwords func(key string) []string) string {
	text, hasDefault := "", false
	for _, u := range users {
		hasDefault = hasDefault || u.Name == "default"
		text += "user " + u.Name + " on " + u.Rules
		if u.Key == NoPassword {
			text += " nopass\n"
			continue
		}
		for _, password := range passwords(u.Key) {
			text += " " + Hash(password)
		}
		text += "\n"
	}
	if !hasDefault {
		text = "user default off\n" + text
	}
	return text
}

// Hash returns a password in the form that ACL rules have.
func Hash(password string) string {
	sum := sha256.Sum256([]byte(password))
	return "#" + hex.EncodeToString(sum[:])
}
