package kube

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"os"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/sleep"
)

// Published is a service on a host port.
type Published struct {
	Name string
	// Address is host:port.
	Address string
	// DrillPath is the page of an app that drills request; empty for none.
	DrillPath string
	// hello is the shortest request that the service answers.
	hello string
	// tls is set if the service requires TLS.
	tls bool
}

// The shortest requests that get an answer. PostgreSQL answers an SSLRequest. Redis answers an
// inline command even before authentication. Source: PostgreSQL, "Message Formats"; Redis, "Redis
// serialization protocol".
const (
	helloHTTP     = "HEAD / HTTP/1.0\r\n\r\n"
	helloPostgres = "\x00\x00\x00\x08\x04\xd2\x16\x2f"
	helloRedis    = "PING\r\n"
)

// PublishedServices returns the services of the environment that are published on host ports.
func PublishedServices(env *v1alpha1.PawsEnvironment, config *project.Config) []Published {
	host := config.Bind
	if host == "0.0.0.0" {
		host = "127.0.0.1"
	}
	var list []Published
	addService := func(service Published, expose *v1alpha1.ExposeSpec, nodePort int32, port int) {
		if expose != nil && expose.NodePort == nodePort {
			service.Address = net.JoinHostPort(host, strconv.Itoa(port))
			list = append(list, service)
		}
	}
	postgres, redis := env.Spec.Postgres, env.Spec.Redis
	addService(Published{Name: "PostgreSQL", hello: helloPostgres}, postgres.Expose, cluster.NodePortPostgres,
		config.Ports.Postgres)
	addService(Published{Name: "Redis", hello: helloRedis, tls: redis.TLS}, redis.Expose, cluster.NodePortRedis,
		config.Ports.Redis)
	for _, a := range env.Spec.Apps {
		if port := config.HostPort(a.Name); port != 0 && a.Expose != nil {
			nodePort := cluster.NodePort(port)
			if slices.Contains(cluster.EarlierNodePorts, a.Expose.NodePort) {
				nodePort = a.Expose.NodePort
			}
			addService(Published{Name: a.Name, hello: helloHTTP, DrillPath: a.DrillPath}, a.Expose, nodePort, port)
		}
	}
	return list
}

// PublishedDatabases returns the databases at the ports that are published now, whatever the project's files say.
func PublishedDatabases(env *v1alpha1.PawsEnvironment, now cluster.Publishing) []Published {
	config := &project.Config{Bind: now.Bind}
	var databases v1alpha1.PawsEnvironment
	for _, p := range now.Ports {
		switch p.Node {
		case cluster.NodePortPostgres:
			databases.Spec.Postgres, config.Ports.Postgres = env.Spec.Postgres, int(p.Host)
		case cluster.NodePortRedis:
			databases.Spec.Redis, config.Ports.Redis = env.Spec.Redis, int(p.Host)
		}
	}
	return PublishedServices(&databases, config)
}

// errNoPage means that an app has taken a request and not answered it yet. A development server compiles a page when
// it is first requested.
var errNoPage = errors.New("the request for / has timed out")

// Reach sends a request to every published service from the host until all answer or the context
// ends. It returns a problem for each service without an answer: a service can be healthy in the
// cluster while another program on the host receives its port's traffic.
func Reach(ctx context.Context, services []Published) error {
	failed := make([]error, len(services))
	var wg sync.WaitGroup
	for i, s := range services {
		wg.Go(func() { failed[i] = s.reach(ctx) })
	}
	wg.Wait()
	var problems problem.List
	for i, err := range failed {
		if err == nil {
			continue
		}
		s := services[i]
		next := "See what else forwards that port (iptables -t nat -S), or choose another one in pawskind.yaml"
		if errors.Is(err, errNoPage) {
			next = "Look for the request in pawskind logs " + s.Name + ". If it is missing, see what else forwards that port"
		}
		problems = append(problems, problem.New(problem.Unreachable, "%s is healthy but does not answer on this host at %s",
			s.Name, s.Address).Because(err).Do("%s", next))
	}
	if len(problems) == 0 {
		return nil
	}
	return problems
}

// LacksOnlyPages reports whether each service in an error of Reach is an app that may still be working on its answer.
func LacksOnlyPages(err error) bool {
	var problems problem.List
	return errors.As(err, &problems) &&
		!slices.ContainsFunc(problems, func(p *problem.Problem) bool { return !errors.Is(p, errNoPage) })
}

const (
	reachTimeout = 3 * time.Second
	reachPause   = 100 * time.Millisecond
)

func (s Published) reach(ctx context.Context) error {
	timeout := reachTimeout
	for {
		err := s.probe(ctx, timeout)
		if err == nil {
			return nil
		}
		if errors.Is(err, errNoPage) {
			timeout *= 2
		}
		if sleep.For(ctx, reachPause) != nil {
			return err
		}
	}
}

func (s Published) probe(ctx context.Context, timeout time.Duration) error {
	dialer := net.Dialer{Timeout: reachTimeout}
	conn, err := dialer.DialContext(ctx, "tcp", s.Address)
	if err != nil {
		return err
	}
	defer func() { _ = conn.Close() }()
	if err := conn.SetDeadline(time.Now().Add(timeout)); err != nil {
		return err
	}
	socket := conn
	defer context.AfterFunc(ctx, func() { _ = socket.SetDeadline(time.Now()) })()
	if s.tls {
		conn = tls.Client(
			conn,
			&tls.Config{InsecureSkipVerify: true, MinVersion: tls.VersionTLS12},
		) //nolint:gosec // only checks that the service answers
	}
	if _, err := conn.Write([]byte(s.hello)); err != nil {
		return err
	}
	_, err = conn.Read(make([]byte, 1))
	if s.hello == helloHTTP && errors.Is(err, os.ErrDeadlineExceeded) {
		return errNoPage
	}
	return err
}
