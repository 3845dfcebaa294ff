package fault

import (
	"regexp"
	"strings"

	"github.com/paws360/pawskind/api/v1alpha1"
)

// Kinds returns all faults that can be declared, the most common first.
func Kinds() []v1alpha1.FaultKind {
	return append(PodKinds(), v1alpha1.FaultReset, v1alpha1.FaultSilence, v1alpha1.FaultReadOnly,
		v1alpha1.FaultMovedName, v1alpha1.FaultLostReply, v1alpha1.FaultLag)
}

// PodKinds returns the faults that any pod can have. The others need a role of a database.
func PodKinds() []v1alpha1.FaultKind {
	return []v1alpha1.FaultKind{
		v1alpha1.FaultKill, v1alpha1.FaultCrash, v1alpha1.FaultFreeze, v1alpha1.FaultPartition,
		v1alpha1.FaultThrottle, v1alpha1.FaultMemory, v1alpha1.FaultFillDisk, v1alpha1.FaultDelay,
	}
}

// Effect describes a fault for users.
func Effect(kind v1alpha1.FaultKind) string {
	return map[v1alpha1.FaultKind]string{
		v1alpha1.FaultKill:      "delete the pod without a grace period, once",
		v1alpha1.FaultCrash:     "kill the server process with SIGKILL, once",
		v1alpha1.FaultFreeze:    "freeze every process of the pod, like a lost node",
		v1alpha1.FaultPartition: "cut the pod's network, including open connections",
		v1alpha1.FaultThrottle:  "leave the pod almost no CPU",
		v1alpha1.FaultMemory:    "allocate memory until the kernel kills a process of the container",
		v1alpha1.FaultFillDisk:  "fill the member's volume",
		v1alpha1.FaultDelay:     "delay the pod's packets",
		v1alpha1.FaultReset:     "reset the connections of its clients, once",
		v1alpha1.FaultSilence:   "drop the packets of its clients' open connections; new ones work",
		v1alpha1.FaultReadOnly:  "leave its clients on a read-only server until they connect again",
		v1alpha1.FaultMovedName: "give its host names another address; the old one no longer answers",
		v1alpha1.FaultLostReply: "commit each distinct write once without a reply",
		v1alpha1.FaultLag:       "let a PostgreSQL replica lag",
	}[kind]
}

// Lasts reports whether a fault lasts until it is undone. The others happen once.
func Lasts(kind v1alpha1.FaultKind) bool {
	switch kind {
	case v1alpha1.FaultKill, v1alpha1.FaultCrash, v1alpha1.FaultMemory, v1alpha1.FaultReset:
		return false
	}
	return true
}

// ConcernsClients reports whether a fault changes only what the clients of a database see.
func ConcernsClients(kind v1alpha1.FaultKind) bool {
	switch kind {
	case v1alpha1.FaultReset, v1alpha1.FaultSilence, v1alpha1.FaultReadOnly, v1alpha1.FaultLostReply:
		return true
	}
	return false
}

var wordStart = regexp.MustCompile(`\B[A-Z]`)

// Command returns the name of a fault on the command line, such as fill-disk.
func Command(kind v1alpha1.FaultKind) string {
	return strings.ToLower(wordStart.ReplaceAllString(string(kind), "-$0"))
}

// Targets returns an example of every form of target.
func Targets() []string {
	return []string{
		"postgres/leader", "postgres/sync-standby", "postgres/replica", "postgres/replicas", "postgres/1", "postgres",
		"redis/master", "redis/replica", "redis/replicas", "redis/1", "redis",
		"etcd/leader", "etcd/follower", "etcd/followers", "etcd/1", "etcd",
		"sentinel/1", "sentinel", "app/backend", "app/frontend", Operator,
	}
}
