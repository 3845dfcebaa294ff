package etcd

import (
	"context"
	"errors"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
	"google.golang.org/grpc/metadata"
)

// member serves logins, reads and status requests, and counts connections.
type member struct {
	etcdserverpb.UnimplementedMaintenanceServer
	etcdserverpb.UnimplementedAuthServer
	etcdserverpb.UnimplementedKVServer
	// protected is set if requests need a login. Until then, a login has no token.
	protected bool
	net.Listener
	*grpc.Server
	connections atomic.Int32
	// refusals is the number of reads that will fail.
	refusals atomic.Int32
}

func (m *member) Accept() (net.Conn, error) {
	conn, err := m.Listener.Accept()
	if err == nil {
		m.connections.Add(1)
	}
	return conn, err
}

func (m *member) Authenticate(
	context.Context, *etcdserverpb.AuthenticateRequest,
) (*etcdserverpb.AuthenticateResponse, error) {
	if !m.protected {
		return nil, rpctypes.ErrGRPCAuthNotEnabled
	}
	return &etcdserverpb.AuthenticateResponse{Token: "token"}, nil
}

func isLoggedIn(ctx context.Context) bool {
	sent, _ := metadata.FromIncomingContext(ctx)
	return strings.Join(sent.Get(rpctypes.TokenFieldNameGRPC), "") != ""
}

// Defragment answers as etcd 3.5 does.
func (m *member) Defragment(
	ctx context.Context, _ *etcdserverpb.DefragmentRequest,
) (*etcdserverpb.DefragmentResponse, error) {
	if m.protected && !isLoggedIn(ctx) {
		return nil, errors.New("auth: user name is empty")
	}
	return &etcdserverpb.DefragmentResponse{}, nil
}

func (m *member) Status(ctx context.Context, _ *etcdserverpb.StatusRequest) (*etcdserverpb.StatusResponse, error) {
	if m.protected && !isLoggedIn(ctx) {
		return nil, rpctypes.ErrGRPCUserEmpty
	}
	return &etcdserverpb.StatusResponse{Header: &etcdserverpb.ResponseHeader{MemberId: 7}}, nil
}

func (m *member) Range(context.Context, *etcdserverpb.RangeRequest) (*etcdserverpb.RangeResponse, error) {
	if m.refusals.Add(-1) >= 0 {
		return nil, rpctypes.ErrGRPCAuthFailed
	}
	return &etcdserverpb.RangeResponse{Kvs: []*mvccpb.KeyValue{{Value: []byte("value")}}}, nil
}

func startMember(t *testing.T, address string) *member {
	listener, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", address)
	require.NoError(t, err)
	m := &member{Listener: listener, Server: grpc.NewServer()}
	etcdserverpb.RegisterMaintenanceServer(m.Server, m)
	etcdserverpb.RegisterAuthServer(m.Server, m)
	etcdserverpb.RegisterKVServer(m.Server, m)
	go func() { _ = m.Serve(m) }()
	t.Cleanup(m.Stop)
	return m
}

func TestProbe_ReusesTheConnection(t *testing.T) {
	m := startMember(t, "127.0.0.1:0")
	p := NewProber()
	p.Endpoint = func(string, int32) string { return "http://" + m.Addr().String() }
	for range 3 {
		facts := p.Probe(t.Context(), "paws360", 1, 2*time.Second)
		require.Empty(t, facts.Members[0].Err)
		require.EqualValues(t, 7, facts.Members[0].ID)
	}
	require.EqualValues(t, 1, m.connections.Load())
}

func TestProbe_LogsInWhereTheStatusNeedsIt(t *testing.T) {
	m := startMember(t, "127.0.0.1:0")
	m.protected = true
	p := NewProber()
	p.Endpoint = func(string, int32) string { return "http://" + m.Addr().String() }
	p.Use("paws360", 1, Access{Passwords: []string{"secret"}, Version: "1"})
	facts := p.Probe(t.Context(), "paws360", 1, 2*time.Second)
	require.Empty(t, facts.Members[0].Err)
	require.EqualValues(t, 7, facts.Members[0].ID)
}

// The connection can be older than authentication.
func TestDefragment_LogsInAgain(t *testing.T) {
	m := startMember(t, "127.0.0.1:0")
	p := NewProber()
	p.Endpoint = func(string, int32) string { return "http://" + m.Addr().String() }
	p.Use("paws360", 1, Access{Passwords: []string{"secret"}, Version: "1"})
	require.NoError(t, p.Defragment(t.Context(), "paws360", 1))
	m.protected = true
	require.NoError(t, p.Defragment(t.Context(), "paws360", 1))
}

func TestGet_TriesANewConnectionOnce(t *testing.T) {
	m := startMember(t, "127.0.0.1:0")
	p := NewProber()
	p.Endpoint = func(string, int32) string { return "http://" + m.Addr().String() }
	p.Use("paws360", 1, Access{Passwords: []string{"secret"}, Version: "1"})
	m.refusals.Store(1)
	value, err := p.Get(t.Context(), "paws360", 1, "key")
	require.NoError(t, err)
	require.Equal(t, "value", string(value))
	require.EqualValues(t, 2, m.connections.Load())

	m.refusals.Store(2)
	_, err = p.Get(t.Context(), "paws360", 1, "key")
	require.ErrorIs(t, err, rpctypes.ErrAuthFailed)
}

// The previous connection would wait before it reconnects.
func TestProbe_SeesARestartedMemberAtOnce(t *testing.T) {
	m := startMember(t, "127.0.0.1:0")
	address := m.Addr().String()
	p := NewProber()
	p.Endpoint = func(string, int32) string { return "http://" + address }
	probe := func() string { return p.Probe(t.Context(), "paws360", 1, 2*time.Second).Members[0].Err }
	require.Empty(t, probe())
	m.Stop()
	for range 5 {
		require.NotEmpty(t, probe())
	}
	startMember(t, address)
	require.Empty(t, probe())
}

// The first reconcile of an environment once dereferenced a nil client.
func TestAdd_FailsWithoutAPassword(t *testing.T) {
	require.ErrorContains(t, NewProber().Add(t.Context(), "paws360", 1, 2), "the password of root is not known yet")
}

func TestFacts_LeaderIsThatOfTheMajority(t *testing.T) {
	facts := Facts{Members: []MemberFacts{{ID: 7, LeaderID: 7}, {ID: 8, LeaderID: 9}, {ID: 9, LeaderID: 9}}}
	require.EqualValues(t, 3, facts.Leader())
	facts.Members = []MemberFacts{{ID: 7}, {Err: "does not answer"}}
	require.Zero(t, facts.Leader())
}
