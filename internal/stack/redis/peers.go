package redis

import (
	"context"
	"fmt"

	"github.com/paws360/pawskind/internal/naming"
)

// Sentinels and replicas do not verify which server they are connected to. They use the address that a host's name had
// when they connected, for as long as the connection lasts. If all members start at once, as after a restart of the
// node, a name can lead for a while to an address that another member has now.

// WrongPeer is a member that is connected to one server instead of another.
type WrongPeer struct {
	Component string
	Ordinal   int32
	// Actual is the server that it is connected to, Expected the one that it should be connected to.
	Actual, Expected string
}

func (w WrongPeer) String() string {
	return fmt.Sprintf("is connected to %s instead of %s", w.Actual, w.Expected)
}

// WrongPeers returns the members that are connected to a wrong server. It considers only servers that answer: an
// unknown run ID may be that of an earlier process of the right server.
func WrongPeers(facts Facts) []WrongPeer {
	var list []WrongPeer
	for i := range facts.Sentinels {
		if w, found := facts.wrongPeerOfSentinel(i); found {
			list = append(list, w)
		}
	}
	for i := range facts.Servers {
		if w, found := facts.wrongPeerOfReplica(i); found {
			list = append(list, w)
		}
	}
	return list
}

func (f Facts) wrongPeerOfSentinel(i int) (WrongPeer, bool) {
	for _, s := range f.Servers {
		for host, id := range f.Sentinels[i].Reached {
			if s.Err == "" && id == s.RunID && memberOf(host) != s.Name {
				return WrongPeer{naming.Sentinel, int32(i) + 1, s.Name, memberOf(host)}, true
			}
		}
	}
	return WrongPeer{}, false
}

// wrongPeerOfReplica reports whether a replica copies from another replica. Only that other replica shows it.
func (f Facts) wrongPeerOfReplica(i int) (WrongPeer, bool) {
	replica := f.Servers[i]
	if replica.Err != "" || replica.Role != "slave" || !replica.LinkUp {
		return WrongPeer{}, false
	}
	for _, s := range f.Servers {
		if s.Err != "" || s.Role != "slave" || s.Name == memberOf(replica.MasterHost) {
			continue
		}
		for host, r := range s.Replicas {
			if r.Online && memberOf(host) == replica.Name {
				return WrongPeer{naming.Redis, int32(i) + 1, s.Name, memberOf(replica.MasterHost)}, true
			}
		}
	}
	return WrongPeer{}, false
}

// Reconnect makes the member resolve names again. A Sentinel drops its connections when its login password is set, even
// to the same value (sentinelDropConnections and dropInstanceConnections in Redis's sentinel.c).
func (p *Prober) Reconnect(ctx context.Context, c Config, w WrongPeer, monitor string) error {
	if w.Component == naming.Redis {
		if err := p.command(ctx, c, w.Component, w.Ordinal, "client", "kill", "type", "master"); err != nil {
			return fmt.Errorf("reconnect %s: %w", naming.Member(w.Component, w.Ordinal), err)
		}
		return nil
	}
	return p.setPeerPassword(ctx, c, w.Component, w.Ordinal, "", monitor)
}
