package redis

import "github.com/paws360/pawskind/internal/member/redispod/replication"

// ReadInfo returns the facts in an answer to INFO.
func ReadInfo(text string) ServerFacts {
	var s ServerFacts
	s.read(replication.ParseInfo(text))
	return s
}

// CaughtUp reports whether the replicas of a master have all its data.
func CaughtUp(f Facts, master string) bool { return f.caughtUp(master) }

// OnlyMaster returns the ordinal of the only server that answers as master.
func OnlyMaster(f Facts) int32 { return f.onlyMaster() }

// Alone reports whether no server except the master answers.
func Alone(f Facts, master string) bool { return f.alone(master) }

// Replaced reports whether the Sentinels announce another master than the named one, or are about to.
func Replaced(f Facts, master string) bool { return f.replaced(master) }
