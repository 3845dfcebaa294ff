// Package queryapi serves health reports and a few actions to the CLI, which reaches it through the Kubernetes API
// server's service proxy.
package queryapi

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strings"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/cert"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/operator/observer"
	"github.com/paws360/pawskind/internal/stack/patroni"
)

// inspectTimeout limits an inspection, which reads more than a probe.
const inspectTimeout = 8 * time.Second

// Server serves the API on Address until its context ends.
type Server struct {
	Address  string
	Reader   client.Reader
	Observer *observer.Observer
	Version  string
	// Token returns the token that every request must have.
	Token func(context.Context) (string, error)

	// token is the cached token, and read the time when it was read.
	mu    sync.Mutex
	token string
	read  time.Time
}

// NeedLeaderElection returns false: every manager answers, not only the leader.
func (s *Server) NeedLeaderElection() bool { return false }

// Start serves until the context ends.
func (s *Server) Start(ctx context.Context) error {
	certificate, err := ownCertificate()
	if err != nil {
		return err
	}
	server := &http.Server{
		Handler: s.handler(), ReadHeaderTimeout: 5 * time.Second, IdleTimeout: time.Minute,
		BaseContext: func(net.Listener) context.Context { return ctx },
		TLSConfig:   &tls.Config{Certificates: []tls.Certificate{certificate}, MinVersion: tls.VersionTLS12},
	}
	listener, err := net.Listen("tcp", s.Address)
	if err != nil {
		return err
	}
	go func() {
		<-ctx.Done()
		stop, cancel := context.WithTimeout(context.Background(), 2*time.Second)
		defer cancel()
		_ = server.Shutdown(stop)
	}()
	if err := server.ServeTLS(listener, "", ""); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

// ownCertificate creates a self-signed certificate for the lifetime of the process. The only client is the API server's
// proxy, which does not verify it.
func ownCertificate() (tls.Certificate, error) {
	certificate, key, err := cert.GenerateSelfSignedCertKey("pawskind-manager", nil, nil)
	if err != nil {
		return tls.Certificate{}, fmt.Errorf("create the query API's certificate: %w", err)
	}
	return tls.X509KeyPair(certificate, key)
}

func (s *Server) handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /v1/version", func(w http.ResponseWriter, _ *http.Request) {
		answer(w, http.StatusOK, map[string]string{"version": s.Version})
	})
	mux.HandleFunc("GET /v1/namespaces/{namespace}/environments/{name}/health", s.health)
	mux.HandleFunc("GET /v1/namespaces/{namespace}/environments/{name}/facts", s.facts)
	mux.HandleFunc("GET /v1/namespaces/{namespace}/environments/{name}/inspect/{component}", s.inspect)
	for _, action := range []patroni.Operation{patroni.Switchover, patroni.Failover, patroni.Reinit} {
		pattern := "POST /v1/namespaces/{namespace}/environments/{name}/actions/{action}"
		mux.HandleFunc(
			strings.Replace(pattern, "{action}", string(action), 1),
			func(w http.ResponseWriter, request *http.Request) {
				s.action(w, request, action)
			},
		)
	}
	return s.requireToken(mux)
}

// health probes every member and answers with the report.
func (s *Server) health(w http.ResponseWriter, request *http.Request) {
	s.ask(w, request, func(env *v1alpha1.PawsEnvironment) (any, error) {
		snapshot, err := s.Observer.Probe(request.Context(), env)
		return snapshot.Report, err
	})
}

// facts answers with the facts that are compared with other environments.
func (s *Server) facts(w http.ResponseWriter, request *http.Request) {
	s.ask(w, request, func(env *v1alpha1.PawsEnvironment) (any, error) {
		return s.Observer.ParityFacts(request.Context(), env)
	})
}

// inspect answers with the state of a database for somebody who debugs it.
func (s *Server) inspect(w http.ResponseWriter, request *http.Request) {
	ctx, cancel := context.WithTimeout(request.Context(), inspectTimeout)
	defer cancel()
	s.ask(w, request, func(env *v1alpha1.PawsEnvironment) (any, error) {
		return s.Observer.Inspect(ctx, env, request.PathValue("component"))
	})
}

// ask reads the environment of a request and answers with what the members say.
func (s *Server) ask(
	w http.ResponseWriter, request *http.Request, probe func(*v1alpha1.PawsEnvironment) (any, error),
) {
	env := &v1alpha1.PawsEnvironment{}
	key := types.NamespacedName{Namespace: request.PathValue("namespace"), Name: request.PathValue("name")}
	if err := s.Reader.Get(request.Context(), key, env); err != nil {
		code := http.StatusInternalServerError
		if apierrors.IsNotFound(err) {
			code = http.StatusNotFound
		}
		answer(w, code, map[string]string{"error": err.Error()})
		return
	}
	found, err := probe(env)
	if err != nil {
		log.FromContext(request.Context()).Error(err, "failed to probe the members", "environment", key)
		answer(w, http.StatusInternalServerError, map[string]string{"error": err.Error()})
		return
	}
	answer(w, http.StatusOK, found)
}

func answer(w http.ResponseWriter, code int, body any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(code)
	_ = json.NewEncoder(w).Encode(body)
}
