package patroni

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
)

// Voters are the standbys that Patroni has recorded in etcd as synchronous. They decide an election. PostgreSQL can
// count a standby for commits before it is one of them.
// Source: Patroni, "Replication modes", the /sync key.
type Voters struct {
	// Leader is the member whose commits they have confirmed.
	Leader string
	Names  []string
	// Quorum is how many of the others must answer the one that takes over.
	Quorum int
}

// ParseVoters reads the value of SyncKey. Without a value, there are no voters.
func ParseVoters(value []byte) (*Voters, error) {
	if len(value) == 0 {
		return &Voters{}, nil
	}
	var key struct {
		Leader   string `json:"leader"`
		Standbys string `json:"sync_standby"`
		Quorum   int    `json:"quorum"`
	}
	if err := json.Unmarshal(value, &key); err != nil {
		return nil, fmt.Errorf("decode %s: %w", SyncKey, err)
	}
	names := strings.FieldsFunc(key.Standbys, func(r rune) bool { return r == ',' })
	return &Voters{Leader: key.Leader, Names: names, Quorum: key.Quorum}, nil
}

// has reports whether a member is recorded as a synchronous standby of this leader.
func (v Voters) has(leader, member string) bool {
	return v.Leader == leader && slices.Contains(v.Names, member)
}
