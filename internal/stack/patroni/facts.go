package patroni

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"time"
)

// Standby is one replication connection, as the leader's PostgreSQL reports it.
type Standby struct {
	Name string
	// State is streaming, catchup, backup, ...
	State string
	// SyncState is quorum, sync, potential or async.
	SyncState string
	// LagSeconds is replay_lag: how long the last commits took to be replayed. It is nil if PostgreSQL was
	// not queried.
	LagSeconds *float64
	// Flushed is the WAL position up to which the standby has written to disk; 0 if PostgreSQL was not queried.
	Flushed int64
	// StalledSeconds is how long the standby has not written WAL that the leader has.
	StalledSeconds float64 `db:"-"`
}

// stallTimeout is for how many seconds a standby may lack WAL before it counts as stalled. A healthy one
// acknowledges WAL as soon as it is written.
// Source: PostgreSQL, "Streaming Replication Protocol", standby status update.
const stallTimeout = 2.0

// Stalled reports whether a standby has stopped writing WAL, so that commits wait for it. Its connection does not
// show this: it can last for wal_sender_timeout after its host is gone.
func (s Standby) Stalled() bool { return s.StalledSeconds > stallTimeout }

// Acknowledges reports whether the standby's acknowledgement counts for commits.
// Source: PostgreSQL, "pg_stat_replication", column sync_state.
func (s Standby) Acknowledges() bool { return s.SyncState == "quorum" || s.SyncState == "sync" }

// MemberFacts are the results of probing one member: of its Patroni, and of PostgreSQL on the leader.
type MemberFacts struct {
	Name string
	// Err is why the probe failed; empty on success.
	Err string
	// State is the state of PostgreSQL: running, starting, stopped, creating replica, ...
	State string
	// Role is primary, replica, demoted or uninitialized.
	Role     string
	Timeline int64
	// SystemID identifies the PostgreSQL cluster. initdb sets it.
	SystemID string
	// Location is the WAL position: flushed on the primary, replayed on a replica.
	Location int64
	// ReplicationState is "streaming" for a replica that streams, else empty.
	ReplicationState string
	ReplayPaused     bool
	// Paused is set while Patroni is paused: there is no failover then.
	Paused bool
	// Unlocked is set when no member holds the leader lock in etcd.
	Unlocked bool
	// DCSLastSeen is when the member last reached etcd; zero if it does not report it.
	DCSLastSeen time.Time
	// Secrets is the serial of the credentials that the member uses.
	Secrets string
	// PendingRestart is set when a changed setting needs a restart of PostgreSQL.
	PendingRestart bool
	// LoweredLimits are those of these settings that a standby cannot lower before the leader has.
	LoweredLimits []string
	// OtherChanges is set if there are others among them.
	OtherChanges  bool
	ServerVersion int
	// Standbys are the replication connections of a primary.
	Standbys []Standby
	// Outsiders are the replication clients that are no members, when it last led. A shutdown waits for them.
	Outsiders []string
	// Capacity is that of a primary.
	Capacity Capacity
	// SQLErr is why the query of the primary's PostgreSQL failed.
	SQLErr string
	// LagSeconds is the replay lag of a replica; nil if there is no leader to compare with.
	LagSeconds *float64
}

// Leads reports whether the member's PostgreSQL accepts writes.
func (m MemberFacts) Leads() bool { return m.Role == "primary" && m.State == "running" }

// Facts are the results of one probe of all members.
type Facts struct {
	Time    time.Time
	Members []MemberFacts
	// Voters is nil if they could not be read from etcd.
	Voters *Voters
}

// Member returns the facts of the named member.
func (f Facts) Member(name string) (MemberFacts, bool) {
	for _, m := range f.Members {
		if m.Name == name {
			return m, true
		}
	}
	return MemberFacts{}, false
}

// Leaders returns the members that accept writes. A healthy cluster has one.
func (f Facts) Leaders() []MemberFacts {
	var leaders []MemberFacts
	for _, m := range f.Members {
		if m.Leads() {
			leaders = append(leaders, m)
		}
	}
	return leaders
}

// NobodyBootstraps reports whether all members wait for another one to create the cluster. The one that does so is not
// stopped, but initializing.
func NobodyBootstraps(f Facts) bool {
	for _, m := range f.Members {
		if m.Err != "" || m.Role != "uninitialized" || m.State != "stopped" {
			return false
		}
	}
	return len(f.Members) > 0
}

// answer is the response to GET /patroni (Patroni documentation, "REST API").
type answer struct {
	State            string `json:"state"`
	Role             string `json:"role"`
	Timeline         int64  `json:"timeline"`
	SystemID         string `json:"database_system_identifier"`
	ServerVersion    int    `json:"server_version"`
	ReplicationState string `json:"replication_state"`
	Xlog             struct {
		Location         int64 `json:"location"`
		ReplayedLocation int64 `json:"replayed_location"`
		Paused           bool  `json:"paused"`
	} `json:"xlog"`
	Replication []struct {
		ApplicationName string `json:"application_name"`
		State           string `json:"state"`
		SyncState       string `json:"sync_state"`
	} `json:"replication"`
	Pause           bool              `json:"pause"`
	ClusterUnlocked bool              `json:"cluster_unlocked"`
	PendingRestart  bool              `json:"pending_restart"`
	PendingReason   map[string]change `json:"pending_restart_reason"`
	DCSLastSeen     int64             `json:"dcs_last_seen"`
	Tags            struct {
		Secrets string `json:"secrets"`
	} `json:"tags"`
}

// change is a setting's value now and after a restart.
type change struct {
	Old string `json:"old_value"`
	New string `json:"new_value"`
}

// limits are the settings that a standby needs at least as high as the leader had them. Sources: PostgreSQL, "Hot
// Standby", administrator's overview; Patroni, "Dynamic Configuration".
var limits = []string{
	"max_connections", "max_locks_per_transaction", "max_prepared_transactions", "max_wal_senders", "max_worker_processes",
}

// lowered returns the limits that a restart lowers, and whether it changes anything else.
func lowered(reasons map[string]change) (names []string, others bool) {
	for name, c := range reasons {
		before, err := strconv.Atoi(c.Old)
		after, wrong := strconv.Atoi(c.New)
		if slices.Contains(limits, name) && err == nil && wrong == nil && after < before {
			names = append(names, name)
		} else {
			others = true
		}
	}
	slices.Sort(names)
	return names, others
}

func parse(name string, data []byte) (MemberFacts, error) {
	var a answer
	if err := json.Unmarshal(data, &a); err != nil {
		return MemberFacts{}, fmt.Errorf("invalid JSON in its answer: %w", err)
	}
	m := MemberFacts{
		Name: name, State: a.State, Role: a.Role, Timeline: a.Timeline, SystemID: a.SystemID,
		Location: a.Xlog.Location, ReplayPaused: a.Xlog.Paused,
		ReplicationState: a.ReplicationState, ServerVersion: a.ServerVersion,
		Paused: a.Pause, Unlocked: a.ClusterUnlocked, PendingRestart: a.PendingRestart, Secrets: a.Tags.Secrets,
	}
	m.LoweredLimits, m.OtherChanges = lowered(a.PendingReason)
	if a.Role == "master" { // Patroni before 4
		m.Role = "primary"
	}
	if m.Role != "primary" {
		m.Location = a.Xlog.ReplayedLocation
	}
	if a.DCSLastSeen > 0 {
		m.DCSLastSeen = time.Unix(a.DCSLastSeen, 0)
	}
	for _, r := range a.Replication {
		m.Standbys = append(m.Standbys, Standby{Name: r.ApplicationName, State: r.State, SyncState: r.SyncState})
	}
	return m, nil
}
