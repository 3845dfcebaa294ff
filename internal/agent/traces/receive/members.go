package receive

import (
	"context"
	"net"
	"strings"
	"sync"
	"time"

	"github.com/paws360/pawskind/internal/naming"
)

// Members finds the database members at IP addresses. The cluster's DNS server knows their names.
type Members struct {
	// Lookup returns the names of an address, as net.Resolver does.
	Lookup func(ctx context.Context, ip string) ([]string, error)
	Now    func() time.Time

	mu    sync.Mutex
	known map[string]answer
}

type answer struct {
	member string
	until  time.Time
}

const (
	// knownFor is how long an answer counts. Another pod can get the address later.
	knownFor = 5 * time.Second
	// lookupTimeout limits how long spans wait for a name.
	lookupTimeout = time.Second
)

// At returns the name of the database member at an address, or nothing.
func (m *Members) At(ctx context.Context, ip string) string {
	m.mu.Lock()
	defer m.mu.Unlock()
	now := m.Now()
	if a, found := m.known[ip]; found && now.Before(a.until) {
		return a.member
	}
	if net.ParseIP(ip) == nil {
		return ""
	}
	ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
	defer cancel()
	names, _ := m.Lookup(ctx, ip) // an address without a name is no member
	if m.known == nil || len(m.known) > 1000 {
		m.known = map[string]answer{}
	}
	m.known[ip] = answer{memberIn(names), now.Add(knownFor)}
	return m.known[ip].member
}

// memberIn returns the pod in a name such as redis-2.redis.paws360.svc.cluster.local.
func memberIn(names []string) string {
	for _, name := range names {
		parts := strings.Split(name, ".")
		if len(parts) > 3 && parts[3] == "svc" && (parts[1] == naming.Redis || parts[1] == naming.ServicePatroni) {
			return parts[0]
		}
	}
	return ""
}
