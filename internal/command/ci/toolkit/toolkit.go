// Package toolkit implements the services that JavaScript and container actions use through
// GitHub's toolkit: the artifacts of the run (the API of version 4) and the cache. The server
// listens on loopback, and every request needs the token of a job.
//
// The cache server is act's. Its artifact server is not used, because it joins the blocks of an
// upload in the order of their arrival.
package toolkit

import (
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"net"
	"net/http"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nektos/act/pkg/artifactcache"

	"github.com/paws360/pawskind/internal/host/confined"
)

// Folders are where a Server keeps its files.
type Folders struct {
	// Artifacts has one folder for each artifact of the run. All runs share Cache.
	Artifacts, Cache string
	// Uploads is for unfinished uploads. The caller deletes it after the run.
	Uploads string
}

// Server serves one run.
type Server struct {
	folders      Folders
	run, address string
	server       *http.Server
	routes       *http.ServeMux
	cache        *artifactcache.Handler

	lastJob atomic.Int32
	// jobs maps each token to the callback of its job, uploads the name of each unfinished artifact to its upload.
	jobs, uploads sync.Map
}

// Start starts a server for a run.
func Start(folders Folders, run string) (*Server, error) {
	const failed = "serve artifacts and caches to actions: %w"
	store := filepath.Join(folders.Cache, "toolkit")
	if err := confined.MkdirAll(store, 0o755); err != nil { // act would follow a link
		return nil, fmt.Errorf(failed, err)
	}
	cache, err := artifactcache.StartHandler(store, "", "127.0.0.1", 0, nil)
	if err != nil {
		return nil, fmt.Errorf(failed, err)
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, fmt.Errorf(failed, errors.Join(err, cache.Close()))
	}
	s := &Server{
		folders: folders, run: run, address: "http://" + listener.Addr().String(), routes: http.NewServeMux(), cache: cache,
	}
	s.routes.HandleFunc("POST "+service+"{method}", s.call)
	s.server = &http.Server{Handler: s.routes, ReadHeaderTimeout: 10 * time.Second}
	go func() { _ = s.server.Serve(listener) }() // returns after Close
	return s, nil
}

// Close stops the server.
func (s *Server) Close() error { return errors.Join(s.server.Close(), s.cache.Close()) }

// Job returns the variables with which a job's actions reach the server, and the token in them. The
// server calls kept for each artifact that the job has uploaded.
func (s *Server) Job(kept func(artifact string)) (env map[string]string, token string) {
	// The toolkit reads the ids of run and job from the token. The last part makes it secret.
	scope := fmt.Sprintf("Actions.Results:%s:%d", s.run, s.lastJob.Add(1))
	claims := fmt.Appendf(nil, `{"exp":%d,"scp":%q}`, time.Now().Add(24*time.Hour).Unix(), scope)
	encode := base64.RawURLEncoding.EncodeToString
	token = encode([]byte(`{"alg":"none","typ":"JWT"}`)) + "." + encode(claims) + "." + encode([]byte(rand.Text()))
	s.jobs.Store(token, kept)
	return map[string]string{
		"ACTIONS_RUNTIME_URL": s.address + "/", "ACTIONS_RESULTS_URL": s.address + "/", "ACTIONS_RUNTIME_TOKEN": token,
		"ACTIONS_CACHE_URL": s.cache.ExternalURL() + "/",
	}, token
}

// signedURL returns a new address that needs no token, because it cannot be guessed.
func (s *Server) signedURL(method, prefix string, serve http.HandlerFunc) string {
	id := rand.Text()
	s.routes.HandleFunc(method+" "+prefix+id, serve)
	return s.address + prefix + id + "?sig=" + id
}
