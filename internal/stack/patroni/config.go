package patroni

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"

	"sigs.k8s.io/yaml"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/pki"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// Users of PostgreSQL and of Patroni's REST API, besides the application's.
const (
	Superuser       = "postgres"
	replicationUser = "replicator"
	rewindUser      = "rewind"
)

const (
	// Scope is the name of the cluster in Patroni, and its folder in etcd.
	Scope     = "paws360"
	namespace = "/service/"
	// LeaderKey is the etcd key with the leader's name.
	LeaderKey = namespace + Scope + "/leader"
	// SyncKey is the etcd key with the synchronous standbys.
	SyncKey = namespace + Scope + "/sync"
	// InitializeKey is the etcd key of the member that creates a new cluster. It is empty until that has succeeded.
	InitializeKey = namespace + Scope + "/initialize"
)

// Parts of the messages of PostgreSQL's leader: every 10 seconds, and at once after its promotion.
const (
	LeaderMessage   = "the leader with the lock"
	PromotedMessage = "promoted self to leader"
)

// Prefix is the prefix of Patroni's keys in etcd.
const Prefix = namespace

// Paths in the container.
const (
	dataVolume = "/data"
	dataDir    = "/data/pgdata"
	// SocketDir has PostgreSQL's Unix socket.
	SocketDir = "/run/postgresql"
)

// Folders of the certificates of PostgreSQL, of standbys as clients, and of Patroni.
var (
	serverTLS = pods.TLSDir(pki.Postgres)
	clientTLS = pods.TLSDir(pki.PostgresClient)
	restTLS   = pods.TLSDir(pki.Patroni)
)

// DynamicConfig returns the cluster-wide configuration for the spec. A new cluster is bootstrapped with it, and the
// operator keeps it up to date through Patroni's /config.
func DynamicConfig(env *v1alpha1.PawsEnvironment) map[string]any {
	spec := env.Spec.Postgres
	primaryStart := int32(300)
	if spec.Patroni.PrimaryStartTimeout != nil {
		primaryStart = *spec.Patroni.PrimaryStartTimeout
	}
	return map[string]any{
		"ttl":                     spec.Patroni.TTL,
		"loop_wait":               spec.Patroni.LoopWait,
		"retry_timeout":           spec.Patroni.RetryTimeout,
		"primary_start_timeout":   primaryStart,
		"maximum_lag_on_failover": 1 << 20,
		"synchronous_mode":        synchronousMode(spec.SynchronousMode),
		"synchronous_mode_strict": spec.SynchronousMode != v1alpha1.SynchronousOff,
		"synchronous_node_count":  1,
		// Patroni drops slots that it does not know. Logical ones belong to clients, such as Debezium.
		"ignore_slots": []any{map[string]any{"type": "logical"}},
		"postgresql": map[string]any{
			"use_pg_rewind": true,
			"use_slots":     true,
			"parameters":    parameters(spec),
		},
	}
}

// bootstrapConfig returns the dynamic configuration of a new cluster. In quorum mode Patroni 4.0 bootstraps with
// synchronous_standby_names "ANY None (*)", which PostgreSQL rejects: commits would be asynchronous until the HA loop
// has run three times. In plain synchronous mode it is "*" from the start. The operator then finds that the mode
// differs from the spec and sets quorum.
func bootstrapConfig(env *v1alpha1.PawsEnvironment) map[string]any {
	config := DynamicConfig(env)
	if config["synchronous_mode"] == "quorum" {
		config["synchronous_mode"] = true
	}
	return config
}

// maxMembers is the limit of spec.postgres.replicas.
const maxMembers = 9

// anyStandby returns what stands in synchronous_standby_names in place of *, which any client of replication would
// match. The first name keeps the list apart from one of known standbys. See images/patroni/patches.
func anyStandby() string {
	names := `"any member"`
	for o := int32(1); o <= maxMembers; o++ {
		names += `,"` + naming.Member(naming.Postgres, o) + `"`
	}
	return names
}

// Minimums are the lowest values that Patroni applies (CMDLINE_OPTIONS in its postgresql/config.py). It ignores lower
// ones and uses its defaults.
var Minimums = map[string]int{
	"max_connections": 25, "max_wal_senders": 3, "max_locks_per_transaction": 32, "max_replication_slots": 4,
	"max_worker_processes": 2,
}

func synchronousMode(mode v1alpha1.SynchronousMode) any {
	if mode == v1alpha1.SynchronousQuorum {
		return "quorum"
	}
	return mode == v1alpha1.SynchronousOn
}

func parameters(spec v1alpha1.PostgresSpec) map[string]any {
	all := map[string]any{
		"max_connections":     "100", // addendum NFR-PERF-002
		"password_encryption": "scram-sha-256",
		"synchronous_commit":  "on",
		// Without keepalives, PostgreSQL would keep the connections of a pod that vanished for two hours, the
		// kernel's default.
		"tcp_keepalives_idle":     "10",
		"tcp_keepalives_interval": "5",
		"tcp_keepalives_count":    "3",
		// A standby sleeps this long after it found no WAL, even if it is to be promoted. The default is 5 s.
		"wal_retrieve_retry_interval": "200ms",
		// The application name (%a) contains the trace ID of the request.
		"log_line_prefix": "%m [%p] %q%u@%d %a ",
	}
	for name, value := range spec.Parameters {
		all[name] = value
	}
	return all
}

// Drift returns the patch that makes Patroni's configuration match the wanted one, or nil if it matches. It keeps
// settings that the spec does not have, such as pause, but removes PostgreSQL parameters that the spec does not have.
func Drift(want, have map[string]any) map[string]any {
	patch := differing(plain(want), plain(have))
	extra := map[string]any{}
	wanted := nested(plain(want), "postgresql", "parameters")
	for name := range nested(plain(have), "postgresql", "parameters") {
		if _, ok := wanted[name]; !ok {
			extra[name] = nil
		}
	}
	if len(extra) > 0 {
		postgresql := child(patch, "postgresql")
		maps.Copy(child(postgresql, "parameters"), extra)
	}
	if len(patch) == 0 {
		return nil
	}
	return patch
}

func differing(want, have map[string]any) map[string]any {
	patch := map[string]any{}
	for key, value := range want {
		if inner, ok := value.(map[string]any); ok {
			theirs, _ := have[key].(map[string]any)
			if p := differing(inner, theirs); len(p) > 0 {
				patch[key] = p
			}
			continue
		}
		if theirs, ok := have[key]; !ok || !same(value, theirs) {
			patch[key] = value
		}
	}
	return patch
}

// same compares values by their text, as Patroni does: "100" and 100 are equal.
func same(a, b any) bool { return reflect.DeepEqual(a, b) || text(a) == text(b) }

func text(value any) string {
	if number, ok := value.(float64); ok {
		return strconv.FormatFloat(number, 'f', -1, 64)
	}
	return fmt.Sprint(value)
}

// plain converts every value to the type that JSON decoding gives it.
func plain(config map[string]any) map[string]any {
	out := map[string]any{}
	data, err := json.Marshal(config)
	if err == nil {
		err = json.Unmarshal(data, &out)
	}
	if err != nil {
		panic("invalid JSON configuration: " + err.Error()) // cannot happen with strings, numbers and maps
	}
	return out
}

func nested(config map[string]any, path ...string) map[string]any {
	for _, key := range path {
		config, _ = config[key].(map[string]any)
	}
	return config
}

func child(parent map[string]any, key string) map[string]any {
	inner, ok := parent[key].(map[string]any)
	if !ok {
		inner = map[string]any{}
		parent[key] = inner
	}
	return inner
}

// memberConfig returns the part of patroni.yml that depends only on the operator's version. What differs between
// members comes from the environment, and passwords come from secrets.yml.
func memberConfig() map[string]any {
	callback := pods.Program + " patroni callback"
	return map[string]any{
		"scope":     Scope,
		"namespace": namespace,
		"restapi": map[string]any{
			"listen":   fmt.Sprintf("0.0.0.0:%d", naming.PortPatroni),
			"certfile": restTLS + "/tls.crt", "keyfile": restTLS + "/tls.key",
		},
		"ctl": map[string]any{"cacert": restTLS + "/ca.crt"},
		"postgresql": map[string]any{
			"listen":               fmt.Sprintf("*:%d", naming.PortPostgres),
			"data_dir":             dataDir,
			"pgpass":               "/tmp/pgpass",
			"use_unix_socket":      true,
			"use_unix_socket_repl": true,
			"parameters": map[string]any{
				"unix_socket_directories": SocketDir,
				"ssl":                     "on",
				"ssl_cert_file":           serverTLS + "/tls.crt", "ssl_key_file": serverTLS + "/tls.key",
				"ssl_ca_file": serverTLS + "/ca.crt",
			},
			// Network connections need TLS, and a standby also needs a certificate with its user's name.
			// Patroni runs as the server's own user, so it needs no password for the superuser: peer
			// authentication uses the kernel's user ID, and a password rotation cannot lock Patroni out.
			"pg_hba": []string{
				"local all " + Superuser + " peer",
				"local all all scram-sha-256",
				"local replication " + replicationUser + " scram-sha-256",
				"hostssl replication " + replicationUser + " all scram-sha-256 clientcert=verify-full",
				"hostssl all all all scram-sha-256",
			},
			// Data that only a diverged member has was never acknowledged. The member deletes it and copies the
			// leader's.
			"remove_data_directory_on_rewind_failure":     true,
			"remove_data_directory_on_diverged_timelines": true,
			"create_replica_methods":                      []string{"clone", "basebackup"},
			"clone":                                       map[string]any{"command": pods.Program + " patroni clone"},
			"basebackup":                                  []map[string]string{{"checkpoint": "fast"}},
			"callbacks": map[string]any{
				"on_start":       callback,
				"on_stop":        callback,
				"on_restart":     callback,
				"on_role_change": callback,
			},
		},
	}
}

// configFile renders patroni.yml. It marshals a map instead of joining text, so no value of the spec can become another
// setting.
func configFile(env *v1alpha1.PawsEnvironment, etcdReplicas int32) string {
	hosts := make([]string, 0, etcdReplicas)
	for o := int32(1); o <= etcdReplicas; o++ {
		hosts = append(hosts, fmt.Sprintf("%s:%d", naming.MemberHost(env.Namespace, naming.Etcd, o), naming.PortEtcdClient))
	}
	config := memberConfig()
	postgresql := nested(config, "postgresql")
	rules, _ := postgresql["pg_hba"].([]string)
	// After the rule for Patroni itself, and before those that would refuse a connection.
	postgresql["pg_hba"] = slices.Insert(rules, 1, accessRules(env.Spec.Postgres)...)
	config["etcd3"] = map[string]any{"protocol": "https", "hosts": hosts, "cacert": restTLS + "/ca.crt"}
	config["bootstrap"] = map[string]any{
		"dcs": bootstrapConfig(env),
		// post-bootstrap syncs the files, because initdb runs with no-sync.
		"initdb": []any{
			map[string]string{"encoding": "UTF8"}, map[string]string{"locale": Locale(env.Spec.Postgres)},
			"data-checksums", "no-sync",
			map[string]string{"auth": "scram-sha-256"},
		},
		"post_bootstrap": pods.Program + " patroni post-bootstrap",
	}
	return mustYAML(config)
}

// Locale returns the locale of new clusters.
func Locale(spec v1alpha1.PostgresSpec) string { return cmp.Or(spec.Locale, "C.UTF-8") }

func mustYAML(config map[string]any) string {
	data, err := yaml.Marshal(config)
	if err != nil {
		panic("invalid YAML configuration: " + err.Error()) // cannot happen with strings, numbers and maps
	}
	return string(data)
}
