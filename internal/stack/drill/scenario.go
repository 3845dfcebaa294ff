package drill

import (
	"slices"
	"time"

	"github.com/paws360/pawskind/api/v1alpha1"
)

// Act is an action of a scenario that is not a declared fault.
type Act string

const (
	// ActSwitchover requests a switchover from Patroni.
	ActSwitchover Act = "switchover"
	// ActDelete deletes the target's pods with their grace period.
	ActDelete Act = "delete"
	// ActOperatorGone scales the operator to zero, then kills the target.
	ActOperatorGone Act = "operator gone"
	// ActSleep pauses the whole cluster, like a laptop that sleeps.
	ActSleep Act = "sleep"
	// ActRestartNodes stops all nodes at once, like a power cut, and starts them again.
	ActRestartNodes Act = "restart nodes"
	// ActEvict evicts the target's pod, like a node drain.
	ActEvict Act = "evict"
	// ActParameter changes a PostgreSQL setting that needs a restart; ActImage changes the
	// PostgreSQL image.
	ActParameter Act = "parameter"
	ActImage     Act = "image"
	// ActRollRedis changes the pod template of Redis, so that every pod is replaced.
	ActRollRedis Act = "roll redis"
	// ActCertificates renews every certificate.
	ActCertificates Act = "certificates"
	// ActLoseData deletes all data on the target's volume, and kills the target.
	ActLoseData Act = "lose data"
	// ActRotateSecrets rotates every secret.
	ActRotateSecrets Act = "rotate secrets"
	// ActScale adds two members to every database, then removes them.
	ActScale Act = "scale"
)

// Clients is where a scenario's clients run.
type Clients int

const (
	// Inside: in the cluster, like apps.
	Inside Clients = iota
	// Outside: on the developer's machine, for faults that stop the cluster itself.
	Outside
	// Everywhere: both.
	Everywhere
)

// Scenario is one way to test an environment with faults.
type Scenario struct {
	Name  string `json:"name"`
	Title string `json:"title"`
	// System is the one whose failover is tested.
	System string `json:"system"`
	// Faults are declared together. Without them, Act is applied to Target.
	Faults []v1alpha1.FaultSpec `json:"-"`
	Act    Act                  `json:"-"`
	Target string               `json:"-"`
	// Then lists faults that are declared ThenAfter later, while Faults are still active.
	Then      []v1alpha1.FaultSpec `json:"-"`
	ThenAfter time.Duration        `json:"-"`
	// Clients is where the clients run. Bulk adds a client that writes so much data that files
	// grow.
	Clients Clients `json:"-"`
	Bulk    bool    `json:"-"`
	// Hold is how long lasting faults stay active; the maximum if Succession is set. It is 0 for
	// one-time faults.
	Hold time.Duration `json:"hold"`
	// Succession ends lasting faults a few seconds after another member has taken over.
	Succession bool `json:"succession,omitempty"`
	// Planned events must not lose data in any system.
	Planned bool `json:"planned"`
	// Core scenarios are part of every test run.
	Core bool `json:"core"`
}

func once(kind v1alpha1.FaultKind, targets ...string) []v1alpha1.FaultSpec {
	faults := make([]v1alpha1.FaultSpec, len(targets))
	for i, target := range targets {
		faults[i] = v1alpha1.FaultSpec{Kind: kind, Target: target}
	}
	return faults
}

func fill(target string) []v1alpha1.FaultSpec {
	return []v1alpha1.FaultSpec{{Kind: v1alpha1.FaultFillDisk, Target: target}}
}

func cut(target string, from ...string) []v1alpha1.FaultSpec {
	return []v1alpha1.FaultSpec{{Kind: v1alpha1.FaultPartition, Target: target, From: from}}
}

// Scenarios returns all scenarios that can be drilled.
func Scenarios() []Scenario {
	// Longer than Patroni's ttl with production's timings, so that a failover happens during the
	// fault.
	const beyondTTL = 45 * time.Second
	return []Scenario{
		{
			Name:   "leader-kill",
			Title:  "PostgreSQL leader killed",
			System: Postgres,
			Faults: once(v1alpha1.FaultKill, "postgres/leader"),
			Core:   true,
		},
		{
			Name:   "leader-crash",
			Title:  "PostgreSQL leader's postmaster crashed",
			System: Postgres,
			Faults: once(v1alpha1.FaultCrash, "postgres/leader"),
		},
		{
			Name:   "leader-crash-whole",
			Title:  "Every process of the PostgreSQL leader's pod killed",
			System: Postgres,
			Faults: []v1alpha1.FaultSpec{{Kind: v1alpha1.FaultCrash, Target: "postgres/leader", AllProcesses: true}},
		},
		{
			Name:       "leader-freeze",
			Title:      "PostgreSQL leader frozen, then thawed",
			System:     Postgres,
			Faults:     once(v1alpha1.FaultFreeze, "postgres/leader"),
			Hold:       beyondTTL,
			Succession: true,
			Core:       true,
		},
		{
			Name:       "leader-cut-off",
			Title:      "PostgreSQL leader cut off from everything",
			System:     Postgres,
			Faults:     cut("postgres/leader"),
			Hold:       beyondTTL,
			Succession: true,
		},
		{
			Name:       "leader-cut-from-etcd",
			Title:      "PostgreSQL leader cut off from etcd",
			System:     Postgres,
			Faults:     cut("postgres/leader", "etcd"),
			Hold:       beyondTTL,
			Succession: true,
		},
		{
			Name:   "leader-and-etcd-leader-kill",
			Title:  "PostgreSQL leader and etcd leader killed together",
			System: Postgres,
			Faults: once(v1alpha1.FaultKill, "postgres/leader", "etcd/leader"),
		},
		{
			Name:   "standby-kill",
			Title:  "Synchronous standby killed while writing",
			System: Postgres,
			Faults: once(v1alpha1.FaultKill, "postgres/sync-standby"),
		},
		{
			Name:   "standbys-freeze",
			Title:  "Both PostgreSQL standbys frozen, then thawed",
			System: Postgres,
			Faults: once(v1alpha1.FaultFreeze, "postgres/replicas"),
			Hold:   20 * time.Second,
		},
		// Once its standbys are cut off, only the leader's log has the new writes. The leader must
		// be frozen before it has time to remove the standbys from the list of possible successors.
		{
			Name:   "leader-diverged",
			Title:  "PostgreSQL leader with writes of its own, then replaced",
			System: Postgres,
			Faults: cut("postgres/leader", "postgres/replicas"),
			Then: once(
				v1alpha1.FaultFreeze,
				"postgres/leader",
			),
			ThenAfter:  500 * time.Millisecond,
			Hold:       beyondTTL,
			Succession: true,
		},
		{
			Name:   "leader-disk-full",
			Title:  "Disk of the PostgreSQL leader full",
			System: Postgres,
			Faults: fill("postgres/leader"),
			Hold:   beyondTTL,
			Bulk:   true,
		},
		{
			Name:   "replica-disk-full",
			Title:  "Disk of a PostgreSQL replica full",
			System: Postgres,
			Faults: fill("postgres/replica"),
			Hold:   beyondTTL,
			Bulk:   true,
		},
		// Patroni needs up to one loop to notice the change; the hold is that long.
		{
			Name:    "parameter",
			Title:   "PostgreSQL setting changed that needs a restart",
			System:  Postgres,
			Act:     ActParameter,
			Hold:    30 * time.Second,
			Planned: true,
		},
		{
			Name:    "image",
			Title:   "PostgreSQL image changed",
			System:  Postgres,
			Act:     ActImage,
			Hold:    30 * time.Second,
			Planned: true,
		},
		// The kubelet needs up to a minute to update a changed Secret in the pods.
		{
			Name:    "certificates",
			Title:   "Every certificate renewed",
			System:  Postgres,
			Act:     ActCertificates,
			Hold:    100 * time.Second,
			Planned: true,
		},
		{
			Name:   "replica-data-loss",
			Title:  "Data of a PostgreSQL replica destroyed",
			System: Postgres,
			Act:    ActLoseData,
			Target: "postgres/replica",
		},
		{
			Name:   "postgres-all-kill",
			Title:  "All PostgreSQL pods killed at once",
			System: Postgres,
			Faults: once(v1alpha1.FaultKill, "postgres"),
		},
		{Name: "switchover", Title: "PostgreSQL switchover", System: Postgres, Act: ActSwitchover, Planned: true, Core: true},
		{
			Name:    "leader-delete",
			Title:   "PostgreSQL leader deleted gracefully",
			System:  Postgres,
			Act:     ActDelete,
			Target:  "postgres/leader",
			Planned: true,
		},
		{
			Name:   "operator-gone",
			Title:  "PostgreSQL leader killed with the operator gone",
			System: Postgres,
			Act:    ActOperatorGone,
			Target: "postgres/leader",
			Hold:   15 * time.Second,
		},
		{
			Name:    "rotate-secrets",
			Title:   "Every secret replaced while all runs",
			System:  Postgres,
			Act:     ActRotateSecrets,
			Planned: true,
		},
		{
			Name:    "scale",
			Title:   "Two members added to every database and taken away",
			System:  Postgres,
			Act:     ActScale,
			Planned: true,
		},
		{
			Name:    "sleep",
			Title:   "The whole cluster asleep for a minute",
			System:  Postgres,
			Act:     ActSleep,
			Hold:    time.Minute,
			Clients: Everywhere,
		},
		{
			Name:    "node-restart",
			Title:   "Every node stopped and started under load",
			System:  Postgres,
			Act:     ActRestartNodes,
			Clients: Outside,
		},
		{
			Name:   "etcd-leader-kill",
			Title:  "etcd leader killed",
			System: Etcd,
			Faults: once(v1alpha1.FaultKill, "etcd/leader"),
			Core:   true,
		},
		{
			Name:   "etcd-member-freeze",
			Title:  "One etcd member lost and returned",
			System: Etcd,
			Faults: once(v1alpha1.FaultFreeze, "etcd/follower"),
			Hold:   20 * time.Second,
		},
		{
			Name:   "etcd-quorum-loss",
			Title:  "etcd quorum lost and regained",
			System: Etcd,
			Faults: once(v1alpha1.FaultFreeze, "etcd/1", "etcd/2"),
			Hold:   beyondTTL,
		},
		{Name: "etcd-data-loss", Title: "Data of an etcd member destroyed", System: Etcd, Act: ActLoseData, Target: "etcd/3"},
		{Name: "redis-kill", Title: "Redis master killed", System: Redis, Faults: once(v1alpha1.FaultKill, "redis/master")},
		{
			Name:   "redis-freeze",
			Title:  "Redis master frozen, then thawed",
			System: Redis,
			Faults: once(v1alpha1.FaultFreeze, "redis/master"),
			Hold:   20 * time.Second,
		},
		{
			Name:   "redis-cut-off",
			Title:  "Redis master cut off from everything",
			System: Redis,
			Faults: cut("redis/master"),
			Hold:   20 * time.Second,
		},
		{
			Name:    "redis-delete",
			Title:   "Redis master deleted gracefully",
			System:  Redis,
			Act:     ActDelete,
			Target:  "redis/master",
			Planned: true,
			Core:    true,
		},
		{
			Name:    "redis-evict",
			Title:   "Redis master evicted, as by a drain",
			System:  Redis,
			Act:     ActEvict,
			Target:  "redis/master",
			Planned: true,
		},
		{
			Name:    "redis-roll",
			Title:   "All Redis pods replaced one by one",
			System:  Redis,
			Act:     ActRollRedis,
			Hold:    30 * time.Second,
			Planned: true,
		},
		{
			Name:   "redis-all-kill",
			Title:  "All Redis pods killed at once",
			System: Redis,
			Faults: once(v1alpha1.FaultKill, "redis"),
		},
		{
			Name:    "sentinel-all-kill",
			Title:   "All Sentinels killed at once",
			System:  Redis,
			Faults:  once(v1alpha1.FaultKill, "sentinel"),
			Planned: true,
		},
		{
			Name:    "sentinel-quorum-loss",
			Title:   "Sentinel quorum lost and regained",
			System:  Redis,
			Faults:  once(v1alpha1.FaultFreeze, "sentinel/1", "sentinel/2"),
			Hold:    20 * time.Second,
			Planned: true,
		},
	}
}

// FindScenario returns the scenario with that name.
func FindScenario(name string) (Scenario, bool) {
	all := Scenarios()
	i := slices.IndexFunc(all, func(s Scenario) bool { return s.Name == name })
	if i < 0 {
		return Scenario{}, false
	}
	return all[i], true
}
