package etcd

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc/status"

	"github.com/paws360/pawskind/internal/naming"
)

// MemberFacts are the results of probing one member.
type MemberFacts struct {
	Name string
	// Err is why the probe failed; empty on success.
	Err      string
	ID       uint64
	LeaderID uint64
	Learner  bool
	Revision int64
	Version  string
	// DBSize is the size of the database file in bytes, and DataSize that of the data in it. Deleted data leaves room in
	// the file, which shrinks only when the member is defragmented.
	DBSize, DataSize int64
	// Alarms are the errors that the member reports, such as NOSPACE.
	Alarms []string
}

// Member is an entry of the cluster's member list.
type Member struct {
	ID       uint64
	Name     string
	PeerURLs []string
	Learner  bool
}

// Facts are the results of one probe of all members.
type Facts struct {
	Members []MemberFacts
	// Membership is the member list of the first member that returned one.
	Membership []Member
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

// AllUp reports whether the members of ordinals 1 to n answered and know a leader.
func (f Facts) AllUp(n int32) bool {
	for o := int32(1); o <= n; o++ {
		m, ok := f.Member(naming.Member(naming.Etcd, o))
		if !ok || m.Err != "" || m.LeaderID == 0 {
			return false
		}
	}
	return true
}

// Leader returns the ordinal of the leader that most members follow, or 0 if it has not answered.
func (f Facts) Leader() int32 {
	leader, _ := agreedLeader(f)
	return int32(slices.IndexFunc(f.Members, func(m MemberFacts) bool { return m.Err == "" && m.ID == leader })) + 1
}

// Access has the CA certificates to trust and root's passwords, the current one first. During a rotation there
// are two.
type Access struct {
	TLS       *tls.Config
	Passwords []string
	// Version changes whenever TLS or Passwords change.
	Version string
}

// Prober probes and changes the clusters of all environments. It keeps its connections between probes.
type Prober struct {
	mu      sync.Mutex
	access  map[string]Access
	clients map[connectionKey]*clientv3.Client
	// secured are the namespaces whose cluster is known to have authentication enabled.
	secured map[string]bool
	// Endpoint returns a member's client URL.
	Endpoint func(namespace string, ordinal int32) string
}

// NewProber returns a prober that reaches members by their DNS names.
func NewProber() *Prober {
	return &Prober{
		access:   map[string]Access{},
		clients:  map[connectionKey]*clientv3.Client{},
		secured:  map[string]bool{},
		Endpoint: ClientURL,
	}
}

// Use sets the access to the members of a namespace. If it differs from the previous one, their connections are
// closed.
func (p *Prober) Use(namespace string, replicas int32, access Access) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if old, known := p.access[namespace]; known && old.Version == access.Version {
		return
	}
	p.access[namespace] = access
	p.closeAll(namespace, replicas)
}

// Probe probes members 1 to replicas in parallel, each with the given timeout.
func (p *Prober) Probe(ctx context.Context, namespace string, replicas int32, timeout time.Duration) Facts {
	facts := Facts{Members: make([]MemberFacts, replicas)}
	lists := make([][]Member, replicas)
	var wg sync.WaitGroup
	for i := range facts.Members {
		wg.Go(func() {
			ctx, cancel := context.WithTimeout(ctx, timeout)
			defer cancel()
			ordinal := int32(i) + 1
			facts.Members[i], lists[i] = p.probeMember(ctx, namespace, ordinal)
		})
	}
	wg.Wait()
	for _, list := range lists {
		if len(list) > 0 {
			facts.Membership = list
			break
		}
	}
	return facts
}

func (p *Prober) probeMember(ctx context.Context, namespace string, ordinal int32) (MemberFacts, []Member) {
	facts := MemberFacts{Name: naming.Member(naming.Etcd, ordinal)}
	client, answer, err := p.status(ctx, namespace, ordinal)
	if err != nil {
		facts.Err = reason(err)
		return facts, nil
	}
	facts.ID, facts.LeaderID = answer.Header.MemberId, answer.Leader
	facts.Revision, facts.Version = answer.Header.Revision, answer.Version
	facts.DBSize, facts.DataSize, facts.Learner = answer.DbSize, answer.DbSizeInUse, answer.IsLearner
	facts.Alarms = answer.Errors
	if facts.LeaderID == 0 || facts.Learner {
		return facts, nil // a linearizable member list needs a leader and a voting member
	}
	list, err := client.MemberList(ctx)
	if err != nil {
		return facts, nil
	}
	members := make([]Member, 0, len(list.Members))
	for _, m := range list.Members {
		members = append(members, Member{ID: m.ID, Name: m.Name, PeerURLs: m.PeerURLs, Learner: m.IsLearner})
	}
	return facts, members
}

// status requests a member's status without a login, because a login needs a quorum. Members from etcd 3.5.28 and 3.6.9
// on want one (CVE-2026-33413).
func (p *Prober) status(
	ctx context.Context, namespace string, ordinal int32,
) (client *clientv3.Client, answer *etcdserverpb.StatusResponse, err error) {
	for _, user := range []string{"", RootUser} {
		if client, err = p.connection(namespace, ordinal, user); err != nil {
			return nil, nil, err
		}
		answer, err = Status(ctx, client)
		if !needsLogin(err) {
			break
		}
	}
	if err != nil {
		p.drop(namespace, ordinal, client)
	}
	return client, answer, err
}

// needsLogin reports whether a member refused a request because the client is not logged in, or no longer. Only the
// text says so: etcd 3.5 answers maintenance requests without the code of the error.
func needsLogin(err error) bool {
	text := status.Convert(err).Message()
	return strings.HasSuffix(text, "user name is empty") || strings.HasSuffix(text, "invalid auth token")
}

// Status requests the status of the member that the client is connected to. It uses the client's connection:
// clientv3's own Status makes a new one for each call, with a DNS query and a TLS handshake (its NewMaintenance).
func Status(ctx context.Context, c *clientv3.Client) (*etcdserverpb.StatusResponse, error) {
	answer, err := etcdserverpb.NewMaintenanceClient(c.ActiveConnection()).Status(ctx, &etcdserverpb.StatusRequest{})
	if err != nil {
		return nil, clientv3.ContextError(ctx, err)
	}
	return answer, nil
}

// Add adds the member of the given ordinal as a learner. Add, Promote and Remove succeed if their change is
// already made, because an outdated probe may request it again.
func (p *Prober) Add(ctx context.Context, namespace string, via, ordinal int32) error {
	c, err := p.client(namespace, via)
	if err != nil {
		return err
	}
	_, err = c.MemberAddAsLearner(ctx, []string{PeerURL(namespace, ordinal)})
	if err != nil && !errors.Is(err, rpctypes.ErrPeerURLExist) {
		return fmt.Errorf("add etcd member %d: %w", ordinal, err)
	}
	return nil
}

// ErrNotReady means that a learner has not caught up enough to vote.
var ErrNotReady = errors.New("the learner has not caught up yet")

// Promote makes a learner a voting member.
func (p *Prober) Promote(ctx context.Context, namespace string, via int32, id uint64) error {
	c, err := p.client(namespace, via)
	if err != nil {
		return err
	}
	_, err = c.MemberPromote(ctx, id)
	switch {
	case errors.Is(err, rpctypes.ErrMemberLearnerNotReady):
		return ErrNotReady
	case err != nil && !errors.Is(err, rpctypes.ErrMemberNotLearner):
		return fmt.Errorf("promote etcd member %x: %w", id, err)
	}
	return nil
}

// Remove removes a member from the cluster.
func (p *Prober) Remove(ctx context.Context, namespace string, via int32, id uint64) error {
	c, err := p.client(namespace, via)
	if err != nil {
		return err
	}
	if _, err := c.MemberRemove(ctx, id); err != nil && !errors.Is(err, rpctypes.ErrMemberNotFound) {
		return fmt.Errorf("remove etcd member %x: %w", id, err)
	}
	return nil
}

// Get returns the value that a member has for a key, or nil. If the request fails, it tries a new connection once: a
// rotation ends the login, and a deleted pod the connection.
func (p *Prober) Get(ctx context.Context, namespace string, via int32, key string) ([]byte, error) {
	value, err := p.getOnce(ctx, namespace, via, key)
	if err != nil && ctx.Err() == nil {
		return p.getOnce(ctx, namespace, via, key)
	}
	return value, err
}

func (p *Prober) getOnce(ctx context.Context, namespace string, via int32, key string) ([]byte, error) {
	c, err := p.client(namespace, via)
	if err != nil {
		return nil, err
	}
	answer, err := c.Get(ctx, key, clientv3.WithSerializable())
	if err != nil {
		if !errors.Is(ctx.Err(), context.Canceled) { // others use the connection, too
			p.drop(namespace, via, c)
		}
		return nil, fmt.Errorf("read the key %s: %w", key, err)
	}
	if len(answer.Kvs) == 0 {
		return nil, nil
	}
	return answer.Kvs[0].Value, nil
}

// DeleteEmpty deletes a key if it exists without a value, and reports whether it did.
func (p *Prober) DeleteEmpty(ctx context.Context, namespace string, via int32, key string) (bool, error) {
	c, err := p.client(namespace, via)
	if err != nil {
		return false, err
	}
	answer, err := c.Txn(ctx).
		If(clientv3.Compare(clientv3.CreateRevision(key), ">", 0), clientv3.Compare(clientv3.Value(key), "=", "")).
		Then(clientv3.OpDelete(key)).Commit()
	if err != nil {
		return false, fmt.Errorf("delete the key %s: %w", key, err)
	}
	return answer.Succeeded, nil
}

// MoveLeader transfers the leadership to another member. via must be the leader.
func (p *Prober) MoveLeader(ctx context.Context, namespace string, via int32, to uint64) error {
	c, err := p.client(namespace, via)
	if err != nil {
		return err
	}
	if _, err := c.MoveLeader(ctx, to); err != nil {
		return fmt.Errorf("move etcd's leadership to %x: %w", to, err)
	}
	return nil
}

func reason(err error) string {
	text := err.Error() // gRPC keeps no causes
	switch {
	case errors.Is(err, context.DeadlineExceeded):
		return "does not answer"
	case strings.Contains(text, "no such host"):
		return "has no address: its pod is not running"
	case strings.Contains(text, "connection refused"):
		return "refuses connections"
	}
	return text
}
