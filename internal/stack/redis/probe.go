package redis

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/logging"

	"github.com/paws360/pawskind/internal/member/redispod/replication"
	"github.com/paws360/pawskind/internal/naming"
)

// Config describes the members of an environment and how to connect to them.
type Config struct {
	Namespace string
	Replicas  int32
	Sentinels int32
	// MasterName is the name under which the Sentinels watch the master; empty for the usual one.
	MasterName string
	// Password is the operator's, for servers and Sentinels. Previous is the previous one during a rotation: a
	// member that was down knows only that.
	Password, Previous string
	// TLS is set if members use TLS. Roots are the trusted CA certificates as PEM. Without any, no member is
	// trusted.
	TLS   bool
	Roots string
	// Timeout limits each request to a member.
	Timeout time.Duration
}

func (c Config) masterName() string { return cmp.Or(c.MasterName, naming.RedisMasterSet) }

// Prober probes and changes Redis servers and Sentinels. It keeps its connections between probes.
type Prober struct {
	mu      sync.Mutex
	clients map[string]kept
	// Address returns a member's address as host:port.
	Address func(namespace, component string, ordinal int32, port int) string
}

type kept struct {
	*redis.Client
	password, roots string
	tls             bool
}

// NewProber returns a prober that reaches members by their DNS names.
func NewProber() *Prober {
	logging.Disable() // go-redis would log every failed connection to a member that is down
	return &Prober{clients: map[string]kept{}, Address: func(namespace, component string, ordinal int32, port int) string {
		return fmt.Sprintf("%s:%d", naming.MemberHost(namespace, component, ordinal), port)
	}}
}

// Probe probes every Redis server and Sentinel in parallel. An error is stored in the facts of its member and does not
// affect the others.
func (p *Prober) Probe(ctx context.Context, c Config) Facts {
	facts := Facts{Servers: make([]ServerFacts, c.Replicas), Sentinels: make([]SentinelFacts, c.Sentinels)}
	var wg sync.WaitGroup
	for i := range facts.Servers {
		wg.Go(func() {
			ctx, cancel := context.WithTimeout(ctx, c.Timeout)
			defer cancel()
			facts.Servers[i] = p.probeServer(ctx, c, int32(i)+1)
		})
	}
	for i := range facts.Sentinels {
		wg.Go(func() {
			ctx, cancel := context.WithTimeout(ctx, c.Timeout)
			defer cancel()
			facts.Sentinels[i] = p.probeSentinel(ctx, c, int32(i)+1)
		})
	}
	wg.Wait()
	return facts
}

func (p *Prober) probeServer(ctx context.Context, c Config, ordinal int32) ServerFacts {
	facts := ServerFacts{Name: naming.Member(naming.Redis, ordinal)}
	pipe := p.server(c, ordinal).Pipeline()
	info := pipe.Info(ctx, "server", "replication", "persistence", "memory", "clients", "keyspace")
	minimum := pipe.ConfigGet(ctx, "min-replicas-to-write")
	_, _ = pipe.Exec(ctx)
	text, err := info.Result()
	if err != nil {
		facts.Err = reason(err)
		return facts
	}
	facts.MinReplicas, _ = strconv.Atoi(minimum.Val()["min-replicas-to-write"])
	facts.read(replication.ParseInfo(text))
	return facts
}

func (s *ServerFacts) read(info map[string]string) {
	number := func(key string) int64 {
		n, _ := strconv.ParseInt(info[key], 10, 64)
		return n
	}
	s.RunID, s.Role, s.MasterHost = info["run_id"], info["role"], info["master_host"]
	if version := info["valkey_version"]; version != "" { // its redis_version is always 7.2.4
		s.Version = "Valkey " + version
	} else if version := info["redis_version"]; version != "" {
		s.Version = "Redis " + version
	}
	s.LinkUp = info["master_link_status"] == "up"
	s.Syncing = info["master_sync_in_progress"] == "1"
	s.Loading = info["loading"] == "1"
	s.AOFFailed = info["aof_last_write_status"] == "err"
	s.UsedMemory, s.MaxMemory = number("used_memory"), number("maxmemory")
	s.Uncounted, s.Policy = number("mem_not_counted_for_evict"), info["maxmemory_policy"]
	s.Expiring = slices.ContainsFunc(keyspaces(info), func(k Keyspace) bool { return k.Expiring > 0 })
	s.Clients, s.MaxClients = number("connected_clients")+number("connected_slaves"), number("maxclients")
	s.Offset = number("master_repl_offset")
	s.Replicas = map[string]ReplicaFacts{}
	for i := range number("connected_slaves") {
		row := replication.ParseFields(info["slave"+strconv.FormatInt(i, 10)])
		offset, _ := strconv.ParseInt(row["offset"], 10, 64)
		lag, _ := strconv.ParseInt(row["lag"], 10, 64)
		s.Replicas[row["ip"]] = ReplicaFacts{Online: row["state"] == "online", Offset: offset, LagSeconds: lag}
	}
}

func (p *Prober) probeSentinel(ctx context.Context, c Config, ordinal int32) SentinelFacts {
	facts := SentinelFacts{Name: naming.Member(naming.Sentinel, ordinal)}
	pipe := p.sentinel(c, ordinal).Pipeline()
	master := redis.NewMapStringStringCmd(ctx, "sentinel", "master", c.masterName())
	quorum := redis.NewStringCmd(ctx, "sentinel", "ckquorum", c.masterName())
	replicas := redis.NewSliceCmd(ctx, "sentinel", "replicas", c.masterName())
	limits := redis.NewMapStringStringCmd(ctx, "sentinel", "debug")
	info := pipe.Info(ctx, "sentinel")
	_ = pipe.Process(ctx, limits)
	_ = pipe.Process(ctx, master)
	_ = pipe.Process(ctx, quorum)
	_ = pipe.Process(ctx, replicas)
	_, _ = pipe.Exec(ctx)
	state, err := master.Result()
	if err != nil {
		facts.Err = reason(err)
		return facts
	}
	facts.Master, facts.Flags = state["ip"], state["flags"]
	facts.Epoch, _ = strconv.ParseInt(state["config-epoch"], 10, 64)
	facts.OtherSentinels, _ = strconv.Atoi(state["num-other-sentinels"])
	facts.Replicas, _ = strconv.Atoi(state["num-slaves"])
	facts.Reached = reached(append(rows(replicas.Val()), state))
	facts.ConfiguredQuorum, _ = strconv.Atoi(state["quorum"])
	facts.DownAfterMilliseconds, _ = strconv.Atoi(state["down-after-milliseconds"])
	facts.TiltMilliseconds, _ = strconv.Atoi(limits.Val()["TILT-PERIOD"])
	facts.Tilted = replication.ParseInfo(info.Val())["sentinel_tilt"] == "1"
	if err := quorum.Err(); err != nil {
		facts.Quorum = strings.TrimPrefix(err.Error(), "NOQUORUM ")
	}
	return facts
}

// rows decodes the answer of SENTINEL REPLICAS: for each server, a list of names and values.
func rows(answer []any) []map[string]string {
	var list []map[string]string
	for _, item := range answer {
		words, _ := item.([]any)
		row := map[string]string{}
		for pair := range slices.Chunk(words, 2) {
			if len(pair) == 2 {
				row[fmt.Sprint(pair[0])] = fmt.Sprint(pair[1])
			}
		}
		list = append(list, row)
	}
	return list
}

// reached returns the run ID of the server that a Sentinel is connected to, by host.
func reached(servers []map[string]string) map[string]string {
	found := map[string]string{}
	for _, row := range servers {
		if row["ip"] != "" && row["runid"] != "" {
			found[row["ip"]] = row["runid"]
		}
	}
	return found
}

// reason returns why a probe failed, in words that stay the same from one probe to the next.
func reason(err error) string {
	var dns *net.DNSError
	var plain tls.RecordHeaderError
	var unverified *tls.CertificateVerificationError
	switch {
	case errors.As(err, &dns):
		return "has no address"
	case errors.Is(err, syscall.ECONNREFUSED):
		return "refuses connections"
	case errors.Is(err, context.DeadlineExceeded), errors.Is(err, os.ErrDeadlineExceeded),
		errors.Is(err, io.EOF), errors.Is(err, syscall.ECONNRESET), errors.Is(err, syscall.EHOSTUNREACH),
		strings.Contains(err.Error(), "timeout"):
		return "does not answer"
	case errors.As(err, &plain):
		return "does not use TLS"
	case errors.As(err, &unverified):
		return "shows a certificate that is not trusted"
	case strings.HasPrefix(err.Error(), "LOADING"):
		return "is loading its data"
	case isRefused(err):
		return "rejects the password"
	default:
		return err.Error()
	}
}

// isRefused reports whether the password was rejected.
func isRefused(err error) bool {
	return err != nil && (strings.HasPrefix(err.Error(), "WRONGPASS") || strings.HasPrefix(err.Error(), "NOAUTH"))
}
