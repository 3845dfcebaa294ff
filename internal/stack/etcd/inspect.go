package etcd

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/paws360/pawskind/internal/naming"
)

// Inspection is the state of a cluster for somebody who debugs it.
type Inspection struct {
	Members []InspectedMember `json:"members"`
	// Revision is the number of changes since the cluster was created.
	Revision int64 `json:"revision"`
	// Keys is the number of all keys, and Prefixes groups the first maxListed of them.
	Keys     int64    `json:"keys"`
	Prefixes []Prefix `json:"prefixes"`
}

// InspectedMember is the state of one member.
type InspectedMember struct {
	Name string `json:"name"`
	// ID is in hexadecimal, as etcdctl shows it.
	ID string `json:"id,omitempty"`
	// Role is leader, follower or learner.
	Role    string `json:"role,omitempty"`
	Version string `json:"version,omitempty"`
	// Term is the number of elections, and Applied the index of the newest change that the member has applied.
	Term    uint64 `json:"term,omitempty"`
	Applied uint64 `json:"appliedIndex,omitempty"`
	// DatabaseBytes is the size of the file, and DatabaseInUse the part that is used.
	DatabaseBytes int64    `json:"databaseBytes,omitempty"`
	DatabaseInUse int64    `json:"databaseInUseBytes,omitempty"`
	Alarms        []string `json:"alarms,omitempty"`
	// Error is why the member did not answer.
	Error string `json:"error,omitempty"`
}

// Prefix counts the keys that begin with the same text.
type Prefix struct {
	Prefix string `json:"prefix"`
	Keys   int    `json:"keys"`
}

// maxListed limits the keys that are read.
const maxListed = 10_000

// Inspect returns the state of members 1 to replicas. Only members that do not answer have an error.
func (p *Prober) Inspect(ctx context.Context, namespace string, replicas int32) (Inspection, error) {
	inspection := Inspection{Members: make([]InspectedMember, replicas)}
	var failure error
	for i := range inspection.Members {
		member := &inspection.Members[i]
		ordinal := int32(i) + 1
		member.Name = naming.Member(naming.Etcd, ordinal)
		client, err := p.client(namespace, ordinal)
		if err != nil {
			member.Error = reason(err)
			continue
		}
		if err := member.read(ctx, client); err != nil {
			member.Error = reason(err)
			continue
		}
		if len(inspection.Prefixes) == 0 {
			failure = inspection.readKeys(ctx, client)
		}
	}
	return inspection, failure
}

func (m *InspectedMember) read(ctx context.Context, client *clientv3.Client) error {
	status, err := Status(ctx, client)
	if err != nil {
		return err
	}
	m.ID, m.Version = fmt.Sprintf("%x", status.Header.MemberId), status.Version
	m.Term, m.Applied, m.Alarms = status.RaftTerm, status.RaftAppliedIndex, status.Errors
	m.DatabaseBytes, m.DatabaseInUse = status.DbSize, status.DbSizeInUse
	switch {
	case status.IsLearner:
		m.Role = "learner"
	case status.Leader == status.Header.MemberId:
		m.Role = "leader"
	default:
		m.Role = "follower"
	}
	return nil
}

func (i *Inspection) readKeys(ctx context.Context, client *clientv3.Client) error {
	all, err := client.Get(ctx, "", clientv3.WithPrefix(), clientv3.WithKeysOnly(), clientv3.WithLimit(maxListed))
	if err != nil {
		return fmt.Errorf("list etcd's keys: %w", err)
	}
	i.Revision, i.Keys = all.Header.Revision, all.Count
	keys := make([]string, len(all.Kvs))
	for n, kv := range all.Kvs {
		keys[n] = string(kv.Key)
	}
	i.Prefixes = groupByPrefix(keys)
	return nil
}

// groupByPrefix groups keys by their first two parts, such as /service/paws360/. Large groups come first.
func groupByPrefix(keys []string) []Prefix {
	counts := map[string]int{}
	for _, key := range keys {
		parts := strings.SplitAfterN(key, "/", 4)
		counts[strings.Join(parts[:min(len(parts), 3)], "")]++
	}
	var groups []Prefix
	for prefix, count := range counts {
		groups = append(groups, Prefix{prefix, count})
	}
	slices.SortFunc(groups, func(a, b Prefix) int {
		return cmp.Or(cmp.Compare(b.Keys, a.Keys), strings.Compare(a.Prefix, b.Prefix))
	})
	return groups
}
