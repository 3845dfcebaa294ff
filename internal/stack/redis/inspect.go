package redis

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/member/redispod/replication"
	"github.com/paws360/pawskind/internal/naming"
)

// Inspection is the state of all servers and Sentinels for somebody who debugs them.
type Inspection struct {
	Servers   []InspectedServer   `json:"servers"`
	Sentinels []InspectedSentinel `json:"sentinels"`
	// Keyspaces are the master's databases.
	Keyspaces []Keyspace `json:"keyspaces"`
	// Slow are the newest slow commands of apps on the master, and those on any server that can cause a failover.
	Slow []SlowCommand `json:"slowCommands"`
}

// InspectedServer is the state of one server.
type InspectedServer struct {
	Name string `json:"name"`
	// Role is master or replica.
	Role   string `json:"role,omitempty"`
	Master string `json:"master,omitempty"`
	// LinkUp is set on a replica that is connected to its master.
	LinkUp bool `json:"linkUp,omitempty"`
	// Offset is the position in the replication stream, and LagBytes how much of it a replica lacks.
	Offset      int64  `json:"offset,omitempty"`
	LagBytes    *int64 `json:"lagBytes,omitempty"`
	MemoryBytes int64  `json:"memoryBytes,omitempty"`
	// MaxMemoryBytes is the limit; 0 for none.
	MaxMemoryBytes int64 `json:"maxMemoryBytes,omitempty"`
	Clients        int64 `json:"clients,omitempty"`
	// Commands is the number of commands in the last second.
	Commands int64  `json:"commandsPerSecond"`
	Evicted  int64  `json:"evictedKeys"`
	Error    string `json:"error,omitempty"`
}

// InspectedSentinel is the state of one Sentinel.
type InspectedSentinel struct {
	Name   string `json:"name"`
	Master string `json:"master,omitempty"`
	Epoch  int64  `json:"epoch,omitempty"`
	Quorum int    `json:"quorum,omitempty"`
	// Problem is why the Sentinels cannot fail over.
	Problem string `json:"problem,omitempty"`
	Error   string `json:"error,omitempty"`
}

// Keyspace is a database with keys.
type Keyspace struct {
	Database string `json:"database"`
	Keys     int64  `json:"keys"`
	// Expiring is the number of keys with a time to live.
	Expiring int64 `json:"expiring"`
}

// SlowCommand is an entry of the slow log. It has the command's name and first key only, because the rest may be
// secret.
type SlowCommand struct {
	Time         time.Time `json:"time"`
	Milliseconds float64   `json:"milliseconds"`
	Command      string    `json:"command"`
	Client       string    `json:"client"`
	// Failover is set if it took longer than the Sentinels wait for a master.
	Failover bool `json:"failover,omitempty"`
}

const (
	// slowest is the number of commands that Inspect returns, and slowLog the number of entries that it reads.
	slowest = 10
	slowLog = 128
)

// housekeeping are commands of the servers, the Sentinels and the operator, not of apps.
var housekeeping = []string{
	"INFO",
	"PSYNC",
	"CONFIG",
	"SLAVEOF",
	"REPLICAOF",
	"REPLCONF",
	"ROLE",
	"PING",
	"ACL",
	"AUTH",
}

// Inspect adds memory, keys and slow commands to the facts of a probe.
func (p *Prober) Inspect(ctx context.Context, c Config, facts Facts) Inspection {
	var inspection Inspection
	for i, s := range facts.Servers {
		server := InspectedServer{Name: s.Name, Error: s.Err}
		if s.Err == "" {
			info := replication.ParseInfo(p.server(c, int32(i)+1).Info(ctx, "clients", "stats", "keyspace").Val())
			server.read(s, info)
			if s.Role == "master" {
				inspection.Keyspaces = keyspaces(info)
			}
			for _, command := range p.slowCommands(ctx, c, int32(i)+1) {
				command.Failover = slices.ContainsFunc(facts.Sentinels, func(s SentinelFacts) bool {
					return s.Err == "" && command.Milliseconds >= float64(s.DownAfterMilliseconds)
				})
				if s.Role == "master" || command.Failover {
					inspection.Slow = append(inspection.Slow, command)
				}
			}
		}
		inspection.Servers = append(inspection.Servers, server)
	}
	addLags(inspection.Servers)
	for _, s := range facts.Sentinels {
		inspection.Sentinels = append(inspection.Sentinels, InspectedSentinel{
			Name: s.Name, Master: memberOf(s.Master), Epoch: s.Epoch,
			Quorum: s.ConfiguredQuorum, Problem: s.Quorum, Error: s.Err,
		})
	}
	return inspection
}

func (s *InspectedServer) read(facts ServerFacts, info map[string]string) {
	number := func(key string) int64 {
		n, _ := strconv.ParseInt(info[key], 10, 64)
		return n
	}
	s.Role = naming.RoleMaster
	if facts.Role != "master" {
		s.Role, s.Master, s.LinkUp = naming.RoleReplica, memberOf(facts.MasterHost), facts.LinkUp
	}
	s.Offset, s.MemoryBytes, s.MaxMemoryBytes = facts.Offset, facts.UsedMemory, facts.MaxMemory
	s.Clients, s.Commands, s.Evicted = number(
		"connected_clients",
	), number(
		"instantaneous_ops_per_sec",
	), number(
		"evicted_keys",
	)
}

func addLags(servers []InspectedServer) {
	master := slices.IndexFunc(servers, func(s InspectedServer) bool { return s.Role == naming.RoleMaster })
	if master < 0 {
		return
	}
	for i := range servers {
		if servers[i].Role == naming.RoleReplica {
			lag := max(servers[master].Offset-servers[i].Offset, 0)
			servers[i].LagBytes = &lag
		}
	}
}

// keyspaces reads lines such as "db0:keys=3,expires=1,avg_ttl=0".
func keyspaces(info map[string]string) []Keyspace {
	var list []Keyspace
	for name, text := range info {
		fields := replication.ParseFields(text)
		keys, err := strconv.ParseInt(fields["keys"], 10, 64)
		if !strings.HasPrefix(name, "db") || err != nil {
			continue
		}
		expiring, _ := strconv.ParseInt(fields["expires"], 10, 64)
		list = append(list, Keyspace{name, keys, expiring})
	}
	slices.SortFunc(list, func(a, b Keyspace) int { return strings.Compare(a.Database, b.Database) })
	return list
}

func (p *Prober) slowCommands(ctx context.Context, c Config, ordinal int32) []SlowCommand {
	var list []SlowCommand
	for _, entry := range p.server(c, ordinal).SlowLogGet(ctx, slowLog).Val() {
		if len(entry.Args) == 0 || slices.Contains(housekeeping, strings.ToUpper(entry.Args[0])) ||
			slices.Contains(entry.Args, "__sentinel__:hello") {
			continue
		}
		if len(list) == slowest {
			break
		}
		list = append(list, SlowCommand{
			Time: entry.Time.UTC(), Milliseconds: float64(entry.Duration.Microseconds()) / 1000,
			Command: strings.Join(entry.Args[:min(len(entry.Args), 2)], " "), Client: entry.ClientName,
		})
	}
	return list
}
