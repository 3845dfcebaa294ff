package patroni

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/patroni/saslprep"
)

// Prober probes and changes the clusters of all environments. Between probes it keeps its connections, and the
// leaders' WAL positions to compute lags.
type Prober struct {
	mu sync.Mutex
	// access and http are by namespace.
	access map[string]Access
	http   map[string]*http.Client
	// sql are the idle connections.
	sql     map[server]*pgx.Conn
	history map[string]*history
	// outsiders are the replication clients of each leader that are no members, by its address.
	outsiders map[string][]string
	now       func() time.Time
	// retryDelay is the time before a switchover is requested again.
	retryDelay time.Duration

	// URL returns the address of a member's REST API.
	URL func(namespace, member string) string
	// Postgres returns the address of a member's PostgreSQL as host:port.
	Postgres func(namespace, member string) string
}

// server is the address of a PostgreSQL, as host:port, and a database of it.
type server struct{ address, database string }

// NewProber returns a prober that reaches members by their DNS names.
func NewProber() *Prober {
	return &Prober{
		access:     map[string]Access{},
		http:       map[string]*http.Client{},
		sql:        map[server]*pgx.Conn{},
		history:    map[string]*history{},
		outsiders:  map[string][]string{},
		now:        time.Now,
		retryDelay: time.Second,
		URL:        RESTURL,
		Postgres:   postgresAddress,
	}
}

// Access has the CA certificates to trust.
type Access struct {
	TLS *tls.Config
	// Version changes whenever TLS changes.
	Version string
}

// Use sets the access to the members of a namespace.
func (p *Prober) Use(namespace string, access Access) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if old, known := p.access[namespace]; known && old.Version == access.Version {
		return
	}
	p.access[namespace] = access
	if old, ok := p.http[namespace]; ok {
		old.CloseIdleConnections()
		delete(p.http, namespace)
	}
}

// client returns the HTTP client for the members of a namespace, which reuses connections.
func (p *Prober) client(namespace string) *http.Client {
	p.mu.Lock()
	defer p.mu.Unlock()
	c, ok := p.http[namespace]
	if !ok {
		c = &http.Client{
			Transport: &http.Transport{
				TLSClientConfig:     withSessionCache(p.access[namespace].TLS),
				MaxIdleConnsPerHost: 2,
				IdleConnTimeout:     time.Minute,
			},
			// Patroni sends no redirects.
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		}
		p.http[namespace] = c
	}
	return c
}

// withSessionCache enables TLS session resumption. Patroni's REST API closes the connection after each response,
// and full handshakes would cost both sides more than the requests.
func withSessionCache(c *tls.Config) *tls.Config {
	if c == nil {
		return nil
	}
	c = c.Clone()
	c.ClientSessionCache = tls.NewLRUClientSessionCache(0)
	return c
}

// RESTURL returns the address of a member's REST API.
func RESTURL(namespace, member string) string {
	return fmt.Sprintf("https://%s:%d", naming.PodHost(namespace, naming.Postgres, member), naming.PortPatroni)
}

func postgresAddress(namespace, member string) string {
	return fmt.Sprintf("%s:%d", naming.PodHost(namespace, naming.Postgres, member), naming.PortPostgres)
}

// Probe probes members 1 to replicas in parallel, within the timeout. With the superuser's passwords it also queries
// the leader's PostgreSQL, which reports lags in milliseconds. Without them, it computes lags from earlier probes.
func (p *Prober) Probe(
	ctx context.Context,
	namespace string,
	replicas int32,
	superuser []string,
	timeout time.Duration,
) Facts {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	facts := Facts{Time: p.now(), Members: make([]MemberFacts, replicas)}
	var wg sync.WaitGroup
	for i := range facts.Members {
		wg.Go(func() {
			facts.Members[i] = p.probeMember(ctx, namespace, naming.Member(naming.Postgres, int32(i)+1), superuser)
		})
	}
	wg.Wait()
	p.addLag(namespace, facts)
	return facts
}

func (p *Prober) probeMember(ctx context.Context, namespace, name string, superuser []string) MemberFacts {
	_, data, err := p.get(ctx, namespace, name, "/patroni")
	if err != nil {
		return MemberFacts{Name: name, Err: reason(err)}
	}
	m, err := parse(name, data)
	if err != nil {
		return MemberFacts{Name: name, Err: err.Error()}
	}
	address := p.Postgres(namespace, name)
	if m.Leads() && len(superuser) > 0 && superuser[0] != "" {
		if err := p.queryLeader(ctx, namespace, &m, superuser); err != nil {
			m.SQLErr = reason(err)
		}
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if m.State == "stopping" {
		m.Outsiders = p.outsiders[address]
	} else if m.State == "running" && m.SQLErr == "" {
		p.outsiders[address] = nil
		for _, s := range m.Standbys {
			if !strings.HasPrefix(s.Name, naming.StatefulSet(naming.Postgres)+"-") {
				p.outsiders[address] = append(p.outsiders[address], s.Name)
			}
		}
	}
	return m
}

// apiRestart is how long Patroni's REST API takes to restart. It does so to read a new certificate, and resets
// connections (its RestApiServer, reload_config).
const apiRestart = 300 * time.Millisecond

// get fetches a path of a member's REST API: the HTTP status and the body. It retries
// once when the connection is refused or reset.
func (p *Prober) get(ctx context.Context, namespace, member, path string) (int, []byte, error) {
	status, data, err := p.getOnce(ctx, namespace, member, path)
	if !isConnectionError(err) {
		return status, data, err
	}
	select {
	case <-ctx.Done():
		return 0, nil, err
	case <-time.After(apiRestart):
		return p.getOnce(ctx, namespace, member, path)
	}
}

// IsUnavailable reports whether the error means that a member does not respond now: a timeout, or a connection that
// was refused, reset or closed.
func IsUnavailable(err error) bool {
	return errors.Is(err, context.DeadlineExceeded) || isConnectionError(err)
}

// isConnectionError reports whether a connection was refused, reset or closed: the host is up, but the server is not.
func isConnectionError(err error) bool {
	return errors.Is(err, syscall.ECONNREFUSED) || errors.Is(err, syscall.ECONNRESET) || errors.Is(err, io.EOF)
}

// getOnce sends one GET request. It ignores the status, because Patroni sends some valid bodies with status 503.
func (p *Prober) getOnce(ctx context.Context, namespace, member, path string) (int, []byte, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, p.URL(namespace, member)+path, nil)
	if err != nil {
		return 0, nil, err
	}
	response, err := p.client(namespace).Do(request)
	if err != nil {
		return 0, nil, err
	}
	defer func() { _ = response.Body.Close() }()
	data, err := io.ReadAll(io.LimitReader(response.Body, 1<<20))
	return response.StatusCode, data, err
}

// standbyQuery reports a lag of 0 for a standby that has replayed everything: replay_lag keeps its last measured
// value for a while.
const standbyQuery = `SELECT application_name, state, coalesce(sync_state, ''),
  CASE WHEN replay_lsn >= pg_current_wal_flush_lsn() THEN 0
       ELSE coalesce(extract(epoch FROM replay_lag), 0) END::float8,
  coalesce((flush_lsn - '0/0'::pg_lsn)::bigint, 0)
FROM pg_stat_replication`

// maintenance is the database that every server has.
const maintenance = "postgres"

// queryLeader adds what only the leader's PostgreSQL knows.
func (p *Prober) queryLeader(ctx context.Context, namespace string, m *MemberFacts, superuser []string) error {
	of := server{p.Postgres(namespace, m.Name), maintenance}
	conn, err := p.connection(ctx, namespace, of, superuser)
	if err != nil {
		return err
	}
	rows, _ := conn.Query(ctx, standbyQuery) // rows has the error
	list, err := pgx.CollectRows(rows, pgx.RowToStructByPos[Standby])
	if err == nil {
		m.Standbys = list
		m.Capacity, err = fetchCapacity(ctx, conn)
	}
	if err != nil {
		_ = conn.Close(context.WithoutCancel(ctx))
		return err
	}
	p.keep(ctx, of, conn)
	return nil
}

// connection returns the idle connection to a server, or a new one. It tries the superuser's passwords in turn,
// because there are two during a rotation.
func (p *Prober) connection(ctx context.Context, namespace string, to server, superuser []string) (*pgx.Conn, error) {
	p.mu.Lock()
	access := p.access[namespace]
	conn, ok := p.sql[to]
	delete(p.sql, to)
	p.mu.Unlock()
	var passwords []string
	for _, password := range superuser {
		passwords = append(passwords, saslprep.Prepare(password))
	}
	passwords = append(passwords, superuser...) // earlier versions did not prepare them
	if ok && !conn.IsClosed() && slices.Contains(passwords, conn.Config().Password) {
		return conn, nil
	}
	config, err := pgx.ParseConfig(
		"postgres://" + to.address + "/" + to.database + "?sslmode=disable&application_name=pawskind-probe",
	)
	if err != nil {
		return nil, fmt.Errorf("read the address %s: %w", to.address, err)
	}
	config.User = Superuser
	if access.TLS != nil {
		config.TLSConfig = access.TLS.Clone()
		config.TLSConfig.ServerName = config.Host
	}
	for _, config.Password = range passwords {
		if conn, err = pgx.ConnectConfig(ctx, config); !isWrongPassword(err) {
			return conn, err
		}
	}
	return nil, err
}

// isWrongPassword reports whether PostgreSQL rejected the password.
func isWrongPassword(err error) bool {
	var pgErr *pgconn.PgError
	return errors.As(err, &pgErr) && pgErr.Code == "28P01"
}

// keep stores the connection for the next probe.
func (p *Prober) keep(ctx context.Context, to server, conn *pgx.Conn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if _, taken := p.sql[to]; taken {
		_ = conn.Close(context.WithoutCancel(ctx))
		return
	}
	p.sql[to] = conn
}

// Forget closes the connections to an environment's members and drops what is known of them.
func (p *Prober) Forget(ctx context.Context, namespace string, replicas int32) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.history, namespace)
	delete(p.access, namespace)
	delete(p.http, namespace)
	for o := int32(1); o <= replicas; o++ {
		address := p.Postgres(namespace, naming.Member(naming.Postgres, o))
		delete(p.outsiders, address)
		for to, conn := range p.sql {
			if to.address == address {
				_ = conn.Close(ctx)
				delete(p.sql, to)
			}
		}
	}
}

// reason returns the text of an error without the address, since the member's name is shown with it.
func reason(err error) string {
	var address *url.Error
	var resolve *net.DNSError
	switch {
	case errors.Is(err, context.DeadlineExceeded):
		return "does not answer"
	case errors.As(err, &resolve):
		return "has no address: its pod is not running"
	case strings.Contains(err.Error(), "connection refused"):
		return "refuses connections: its pod is starting or its process is down"
	case errors.As(err, &address):
		return address.Err.Error()
	default:
		return err.Error()
	}
}
