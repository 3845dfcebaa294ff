package dashboard

import (
	"crypto/rand"
	"crypto/subtle"
	"net"
	"net/http"
	"sync"
)

// openPath is the path of one-time links.
const openPath = "/open"

// session admits the browsers that have opened a one-time link.
type session struct {
	// hosts are the values of the Host header under which the page can be opened. Another one belongs to a web site whose
	// name leads to this machine (DNS rebinding).
	hosts []string
	// cookie is the name of the session cookie. It has the port in it, because browsers send cookies to all ports.
	cookie string
	// secret is the value of the cookie. pageKey is what the page stores, and adds to its requests: a program at another
	// port gets the cookie, but not that.
	secret, pageKey string

	mu sync.Mutex
	// keys are those of the links that nobody has opened yet.
	keys map[string]bool
}

// newSession returns the session of a server at an address. Through a tunnel, browsers reach it at their own loopback.
func newSession(address string) *session {
	_, port, _ := net.SplitHostPort(address)
	return &session{
		hosts:  []string{address, "127.0.0.1:" + port, "localhost:" + port},
		cookie: "pawskind-" + port, secret: rand.Text(), pageKey: rand.Text(), keys: map[string]bool{},
	}
}

// link returns a new one-time link.
func (s *session) link() string {
	key := rand.Text() // letters and digits only, so that no program has to escape it
	s.mu.Lock()
	defer s.mu.Unlock()
	s.keys[key] = true
	return "http://" + s.hosts[0] + openPath + "?key=" + key
}

// redeem reports whether the key is that of an unused link, and makes it invalid.
func (s *session) redeem(key string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	valid := s.keys[key]
	delete(s.keys, key)
	return valid
}

// admits reports whether the request has the session cookie.
func (s *session) admits(request *http.Request) bool {
	cookie, err := request.Cookie(s.cookie)
	return err == nil && subtle.ConstantTimeCompare([]byte(cookie.Value), []byte(s.secret)) == 1
}

// open handles a one-time link.
func (s *session) open(w http.ResponseWriter, request *http.Request) {
	if !s.redeem(request.URL.Query().Get("key")) {
		refuse(w, "This link was used before. Press Enter where pawskind dashboard runs, or run it again.")
		return
	}
	http.SetCookie(w, &http.Cookie{
		Name: s.cookie, Value: s.secret, Path: "/", HttpOnly: true, SameSite: http.SameSiteStrictMode,
	})
	reload(w, "/#key="+s.pageKey)
}

// checkSource rejects requests that a page of another web site can have sent.
func (s *session) checkSource(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		known := false
		for _, host := range s.hosts {
			known = known || request.Host == host
		}
		origin := request.Header.Get("Origin")
		reads := request.Method == http.MethodGet || request.Method == http.MethodHead
		switch {
		case !known:
			http.Error(w, "unknown host", http.StatusMisdirectedRequest)
		case origin != "http://"+request.Host && (origin != "" || !reads):
			http.Error(w, "the request comes from another web site", http.StatusForbidden)
		default:
			next.ServeHTTP(w, request)
		}
	})
}

// requireCookie admits only browsers of the session. A browser does not send the cookie if the user follows a link on
// another web site, such as in an issue. Then the page loads itself again, and the browser sends it.
func (s *session) requireCookie(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		navigates := request.Header.Get("Sec-Fetch-Mode") == "navigate"
		switch {
		case s.admits(request):
			next.ServeHTTP(w, request)
		case navigates && request.Header.Get("Sec-Fetch-Site") == "cross-site":
			reload(w, request.URL.RequestURI())
		default:
			refuse(w, "This page needs a link. Press Enter where pawskind dashboard runs, or run it again.")
		}
	})
}

// requireKey admits only requests of the page itself.
func (s *session) requireKey(next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, request *http.Request) {
		if subtle.ConstantTimeCompare([]byte(request.URL.Query().Get("key")), []byte(s.pageKey)) != 1 {
			http.Error(w, "the request has no key", http.StatusUnauthorized)
			return
		}
		next(w, request)
	}
}
