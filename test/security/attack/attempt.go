package attack

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
)

// attemptTimeout limits one attempt, because packets that a policy drops get no answer.
const attemptTimeout = 3 * time.Second

// routeTimeout is how long an expected route may be missing, or its answer unclear: the network learns about a new pod
// only after it has started, and a busy member answers late.
const routeTimeout = 30 * time.Second

// parallel is the maximum number of simultaneous attempts that a member answers.
const parallel = 8

// Try makes all attempts and returns the cells with their results. Those that expect a route come first: until they
// succeed, the network may not know this pod, and applies no policy to it.
func Try(ctx context.Context, cells []Cell) []Cell {
	done := make([]Cell, len(cells))
	slots := make(chan struct{}, parallel)
	var wg sync.WaitGroup
	for i, cell := range cells {
		if cell.Want != NoRoute {
			wg.Go(func() {
				slots <- struct{}{}
				defer func() { <-slots }()
				done[i] = tryUntilRouted(ctx, cell)
			})
		}
	}
	wg.Wait()
	for i, cell := range cells {
		if cell.Want == NoRoute {
			wg.Go(func() { done[i] = tryUntilRouted(ctx, cell) })
		}
	}
	wg.Wait()
	return done
}

// tryUntilRouted makes one attempt. It retries while an expected route is missing, or the answer is unclear.
func tryUntilRouted(ctx context.Context, cell Cell) Cell {
	waiting, cancel := context.WithTimeout(ctx, routeTimeout)
	defer cancel()
	_ = wait.PollUntilContextCancel(waiting, 200*time.Millisecond, true, func(context.Context) (bool, error) {
		ctx, cancel := context.WithTimeout(ctx, 2*attemptTimeout)
		defer cancel()
		cell.Got, cell.Detail = try(ctx, cell)
		return cell.Got == cell.Want || cell.Got != NoRoute && cell.Got != Unclear, nil
	})
	return cell
}

func try(ctx context.Context, cell Cell) (Answer, string) {
	dialer := net.Dialer{Timeout: attemptTimeout}
	connection, err := dialer.DialContext(ctx, "tcp", cell.Address)
	if err != nil {
		return noConnection(err)
	}
	_ = connection.Close()
	switch cell.Protocol {
	case Etcd:
		return tryEtcd(ctx, cell)
	case EtcdPeer:
		return tryHTTP(ctx, cell, http.MethodGet, "/members")
	case Postgres:
		return tryPostgres(ctx, cell)
	case Patroni:
		if cell.Credential == ToRead {
			return tryHTTP(ctx, cell, http.MethodGet, "/config")
		}
		return tryHTTP(ctx, cell, http.MethodPost, "/reload")
	case Redis, RedisTLS:
		return tryRedis(ctx, cell)
	case HTTP:
		cell.Credential = InPlaintext
		return tryHTTP(ctx, cell, http.MethodGet, "/metrics")
	case HTTPS:
		return tryHTTP(ctx, cell, http.MethodGet, "/metrics")
	}
	return Unclear, "no such protocol: " + string(cell.Protocol)
}

// noConnection distinguishes a refused connection from an unknown host name, which proves nothing.
func noConnection(err error) (Answer, string) {
	var unknown *net.DNSError
	if errors.As(err, &unknown) {
		return Unclear, err.Error()
	}
	return NoRoute, err.Error()
}

// wrongPassword is not the password of any user.
const wrongPassword = "not-the-password"

// config returns the TLS configuration of the caller. It does not verify the server, because only
// the caller is tested.
func config(credential Credential) (*tls.Config, error) {
	c := &tls.Config{InsecureSkipVerify: true, MinVersion: tls.VersionTLS12} //nolint:gosec // an attacker does not check
	if credential != WithForeignCA {
		return c, nil
	}
	certificate, err := foreignCertificate()
	if err != nil {
		return nil, fmt.Errorf("create another environment's certificate: %w", err)
	}
	// Present the certificate even if the server does not accept its CA.
	c.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return certificate, nil }
	return c, nil
}

func tryHTTP(ctx context.Context, cell Cell, method, path string) (Answer, string) {
	client, err := config(cell.Credential)
	if err != nil {
		return Unclear, err.Error()
	}
	scheme := "https"
	if cell.Credential == InPlaintext {
		scheme = "http"
	}
	request, err := http.NewRequestWithContext(ctx, method, scheme+"://"+cell.Address+path, nil)
	if err != nil {
		return Unclear, err.Error()
	}
	if cell.Credential == WithWrong {
		request.SetBasicAuth("patroni", wrongPassword)
	}
	transport := &http.Transport{TLSClientConfig: client, DisableKeepAlives: true}
	response, err := transport.RoundTrip(request)
	if err != nil {
		return refusedEarly(ctx, err)
	}
	defer func() { _ = response.Body.Close() }()
	body, err := io.ReadAll(io.LimitReader(response.Body, 200))
	if err != nil {
		return Unclear, err.Error()
	}
	return judgeHTTP(response.StatusCode, string(body))
}

// judgeHTTP classifies a response. Go's TLS servers answer plain HTTP with 400 and this sentence.
func judgeHTTP(code int, body string) (Answer, string) {
	text := fmt.Sprintf("%d %s", code, strings.TrimSpace(body))
	switch {
	case code == http.StatusUnauthorized || code == http.StatusForbidden:
		return AuthRefused, text
	case code == http.StatusBadRequest && strings.Contains(body, "HTTP request to an HTTPS server"):
		return TLSRefused, text
	case code < 500:
		return Open, text
	}
	return Unclear, text
}

// refusedEarly classifies a connection that the server closed after accepting it.
func refusedEarly(ctx context.Context, err error) (Answer, string) {
	if ctx.Err() != nil {
		return Unclear, "no answer in time: " + err.Error()
	}
	return TLSRefused, err.Error()
}
