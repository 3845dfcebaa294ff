package redis

import (
	"fmt"
	"slices"
	"strings"
)

// Facts are the results of one probe of all Redis servers and Sentinels.
type Facts struct {
	Servers   []ServerFacts
	Sentinels []SentinelFacts
}

// ServerFacts are the results of probing one Redis server.
type ServerFacts struct {
	Name string
	// Err is why the probe failed; empty on success.
	Err string
	// RunID identifies the server process. Redis makes a new one at each start.
	RunID string
	// Version is the product with its version.
	Version string
	// Role is master or slave, as Redis reports it.
	Role string
	// MasterHost, LinkUp and Syncing are what a replica reports of its master.
	MasterHost string
	LinkUp     bool
	Syncing    bool
	// Replicas are the replicas that are connected to this server, by their announced host.
	Replicas map[string]ReplicaFacts
	// MinReplicas is min-replicas-to-write. A restarted master has a very high value until its role is
	// confirmed, so that it refuses writes.
	MinReplicas int
	Loading     bool
	// AOFFailed is set if the last write to the append-only file failed.
	AOFFailed  bool
	UsedMemory int64
	MaxMemory  int64
	// Uncounted is the memory for replicas and the append-only file, for which the limit does not apply.
	Uncounted int64
	// Policy is maxmemory-policy, and Expiring is set if any key has a time to live.
	Policy              string
	Expiring            bool
	Clients, MaxClients int64
	Offset              int64
}

// refusal returns why a master refuses apps, or "".
func (s ServerFacts) refusal() string {
	const full = 0.99 // the write that was refused is not in the memory
	evicts := strings.HasPrefix(s.Policy, "allkeys") || strings.HasPrefix(s.Policy, "volatile") && s.Expiring
	switch {
	case s.MaxMemory > 0 && float64(s.UsedMemory-s.Uncounted) > full*float64(s.MaxMemory) && !evicts:
		return fmt.Sprintf("refuses writes: its %d MiB are full, and %s frees none. "+
			"Delete keys (pawskind cache ls), or raise spec.redis.resources.limits.memory", s.MaxMemory>>20, s.Policy)
	case s.MaxClients > 0 && s.Clients >= s.MaxClients:
		return fmt.Sprintf("refuses connections: all %d of maxclients are in use. See CLIENT LIST", s.MaxClients)
	}
	return ""
}

// ReplicaFacts are what a master reports of one replica.
type ReplicaFacts struct {
	Online bool
	Offset int64
	// LagSeconds is the time since the replica last reported its offset, which it does every second.
	LagSeconds int64
}

// Online returns the number of replicas that receive the replication stream.
func (s ServerFacts) Online() int {
	online := 0
	for _, r := range s.Replicas {
		if r.Online {
			online++
		}
	}
	return online
}

// SentinelFacts are what one Sentinel reports of the master that it watches.
type SentinelFacts struct {
	Name string
	Err  string
	// Master is the host that it announces as master.
	Master string
	// Epoch is the version of its configuration; the highest is the newest.
	Epoch int64
	// Flags are the flags of the master, such as "master" or "master,o_down".
	Flags string
	// OtherSentinels and Replicas are how many it knows, including those that are gone.
	OtherSentinels int
	Replicas       int
	// Reached is the RunID of the server that it is connected to, by host.
	Reached map[string]string
	// ConfiguredQuorum, DownAfterMilliseconds and TiltMilliseconds are its settings.
	ConfiguredQuorum      int
	DownAfterMilliseconds int
	TiltMilliseconds      int
	// Tilted is set while it starts no failover, because it was frozen or the clock has jumped.
	Tilted bool
	// Quorum is the error of SENTINEL CKQUORUM; empty if a quorum can be reached.
	Quorum string
}

// lag returns how many seconds the member is behind, as the master reports it, or nil if the master does not know the
// member. Replicas acknowledge once a second, so the first second does not count.
func (f Facts) lag(master, member string) *float64 {
	for _, s := range f.Servers {
		if s.Name != master || s.Err != "" {
			continue
		}
		for host, r := range s.Replicas {
			if memberOf(host) != member || !r.Online {
				continue
			}
			var lag float64
			if r.Offset < s.Offset {
				lag = float64(max(0, r.LagSeconds-1))
			}
			return &lag
		}
	}
	return nil
}

// failingOver reports whether the Sentinel leads a failover.
func (s SentinelFacts) failingOver() bool { return strings.Contains(s.Flags, "failover_in_progress") }

// FailingOver reports whether a Sentinel leads a failover.
func (f Facts) FailingOver() bool { return slices.ContainsFunc(f.Sentinels, SentinelFacts.failingOver) }

// StuckSentinel returns the name of a Sentinel that will never learn the master which a majority announces, or "".
// Sentinels accept only a configuration with a higher epoch. One keeps another master in the same epoch if two of them
// led a failover in it, or if it could not resolve the new master's name (sentinelProcessHelloMessage in sentinel.c).
func StuckSentinel(sentinels int32, facts Facts) string {
	host, found := facts.agreedMaster(sentinels)
	if !found || facts.FailingOver() {
		return ""
	}
	for _, s := range facts.Sentinels {
		if s.Err == "" && s.Master != host && slices.ContainsFunc(facts.Sentinels, func(other SentinelFacts) bool {
			return other.Master == host && other.Epoch == s.Epoch
		}) {
			return s.Name
		}
	}
	return ""
}

// agreedMaster returns the host that most Sentinels announce, and whether they are a majority and it is a master.
func (f Facts) agreedMaster(sentinels int32) (string, bool) {
	host, votes := announcedMaster(f)
	return host, votes > int(sentinels)/2 && f.ordinalOfMaster(memberOf(host)) != 0
}

// NextReset returns the ordinal of the Sentinel that should forget removed members. Only one is reset at a time, and
// only while every other Sentinel knows all members: after a reset, a Sentinel knows no replica that it could promote.
func NextReset(replicas, sentinels int32, facts Facts) (ordinal int32, due bool) {
	for i, s := range facts.Sentinels {
		if s.Err != "" || s.Flags != "master" || s.OtherSentinels < int(sentinels)-1 || s.Replicas < int(replicas)-1 {
			return 0, false
		}
		if !due && (s.OtherSentinels > int(sentinels)-1 || s.Replicas > int(replicas)-1) {
			ordinal, due = int32(i)+1, true
		}
	}
	return ordinal, due
}

// StrayReplica returns the ordinal of a replica that does not follow the master which a majority of the Sentinels
// announces, and that master's host. Sentinels correct only replicas that they know from the master. They do not know a
// replica that guessed its master at its first start, nor one that was new during a failover.
func StrayReplica(sentinels int32, facts Facts) (ordinal int32, master string, found bool) {
	host, agreed := facts.agreedMaster(sentinels)
	if !agreed {
		return 0, "", false
	}
	for i, s := range facts.Servers {
		if s.Err == "" && s.Role == "slave" && memberOf(s.MasterHost) != memberOf(host) {
			return int32(i) + 1, host, true
		}
	}
	return 0, "", false
}

// Rules are the settings by which Sentinels decide on a failover.
type Rules struct {
	Quorum, DownAfterMilliseconds int32
	// TiltMilliseconds is how long a Sentinel starts no failover after a gap in its time; 0 leaves it as it is.
	TiltMilliseconds int32
}

// ShortTilt is enough to ask all servers again, which a Sentinel does every second. The default of 30 s would leave a
// laptop without failovers after each sleep.
const ShortTilt = 2000

// NeedsConfigure reports whether a Sentinel that answers has other settings.
func NeedsConfigure(rules Rules, facts Facts) bool {
	for _, s := range facts.Sentinels {
		if s.Err == "" && (s.ConfiguredQuorum != int(rules.Quorum) ||
			s.DownAfterMilliseconds != int(rules.DownAfterMilliseconds) ||
			rules.TiltMilliseconds != 0 && s.TiltMilliseconds != 0 && s.TiltMilliseconds != int(rules.TiltMilliseconds)) {
			return true
		}
	}
	return false
}
