package kube

import (
	"context"
	"net"
	"slices"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/render"
)

// A port can accept connections while no service answers, for example behind a forwarder.
func TestReach_RequiresAnswer(t *testing.T) {
	answering := listen(t, func(conn net.Conn) {
		hello := make([]byte, len(helloRedis))
		_, _ = conn.Read(hello)
		_, _ = conn.Write([]byte("-NOAUTH"))
	})
	closing := listen(t, func(net.Conn) {})
	require.NoError(t, Reach(t.Context(), []Published{{Name: "Redis", Address: answering, hello: helloRedis}}))

	ctx, cancel := context.WithTimeout(t.Context(), reachTimeout)
	defer cancel()
	err := Reach(ctx, []Published{
		{Name: "Redis", Address: answering, hello: helloRedis},
		{Name: "PostgreSQL", Address: closing, hello: helloPostgres},
	})
	require.ErrorContains(t, err, "ERR_NET_002")
	require.ErrorContains(t, err, "PostgreSQL is healthy but does not answer on this host at "+closing)
	require.NotContains(t, err.Error(), "Redis")
	require.False(t, LacksOnlyPages(err))
}

func TestPublishedDatabases_AreAtThePortsOfTheLastStart(t *testing.T) {
	env := render.Default()
	env.Spec.Postgres.Expose = &v1alpha1.ExposeSpec{NodePort: cluster.NodePortPostgres}
	env.Spec.Redis.Expose = &v1alpha1.ExposeSpec{NodePort: cluster.NodePortRedis}
	now := cluster.Publishing{Bind: "0.0.0.0", Ports: []cluster.PortMapping{
		{Host: 15432, Node: cluster.NodePortPostgres}, {Host: 8080, Node: cluster.NodePort(8080)},
	}}
	require.Equal(t, []Published{{Name: "PostgreSQL", Address: "127.0.0.1:15432", hello: helloPostgres}},
		PublishedDatabases(env, now))
	require.Empty(t, PublishedDatabases(env, cluster.Publishing{}))
}

func TestReach_WaitsForASlowPage(t *testing.T) {
	slow := listen(t, func(conn net.Conn) {
		_, _ = conn.Read(make([]byte, len(helloHTTP)))
		_ = conn.SetDeadline(time.Now().Add(reachTimeout + time.Second))
		_, _ = conn.Read(make([]byte, 1)) // works on the page until then, or until the client leaves
		_ = conn.SetDeadline(time.Time{})
		_, _ = conn.Write([]byte("HTTP/1.0 200 OK"))
	})
	reach := func(limit time.Duration) error {
		ctx, cancel := context.WithTimeout(t.Context(), limit)
		defer cancel()
		return Reach(ctx, []Published{{Name: "web", Address: slow, hello: helloHTTP}})
	}
	err := reach(time.Second)
	require.True(t, LacksOnlyPages(err), err)
	require.ErrorContains(t, err, "pawskind logs web")
	require.NoError(t, reach(time.Minute))
}

// Another program can get the traffic of a port, for example by a forwarding rule that a deleted container has left.
func TestReach_WorksOnAnotherPortOrWithoutTheForwarder(t *testing.T) {
	redis := func(conn net.Conn) {
		_, _ = conn.Read(make([]byte, len(helloRedis)))
		_, _ = conn.Write([]byte("+PONG"))
	}
	forwards := atomic.Bool{}
	forwards.Store(true)
	taken := listen(t, func(conn net.Conn) {
		if !forwards.Load() {
			redis(conn)
		}
	})
	config := configOf(project.ProfileFull)
	config.Bind = "127.0.0.1"
	env, err := render.Environment(config, t.TempDir())
	require.NoError(t, err)
	reach := func(address string, timeout time.Duration) error {
		_, port, err := net.SplitHostPort(address)
		require.NoError(t, err)
		config.Ports.Redis, err = strconv.Atoi(port)
		require.NoError(t, err)
		services := slices.DeleteFunc(PublishedServices(env, config), func(p Published) bool { return p.Name != "Redis" })
		require.Len(t, services, 1)
		ctx, cancel := context.WithTimeout(t.Context(), timeout)
		defer cancel()
		return Reach(ctx, services)
	}
	require.ErrorContains(t, reach(taken, 300*time.Millisecond), "ERR_NET_002")
	require.NoError(t, reach(listen(t, redis), time.Minute))
	forwards.Store(false)
	require.NoError(t, reach(taken, time.Minute))
}

// listen serves each connection with serve, then closes it.
func listen(t *testing.T, serve func(net.Conn)) string {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			serve(conn)
			_ = conn.Close()
		}
	}()
	return listener.Addr().String()
}

func configOf(profile string) *project.Config {
	stack := project.Stack{Apps: []project.App{{Name: "backend", HostPort: 8080}, {Name: "frontend", HostPort: 3000}}}
	return &project.Config{Namespace: "paws360", Profile: profile, Stack: stack}
}
