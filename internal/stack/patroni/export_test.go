package patroni

import "time"

// SetClock replaces the prober's clock.
func SetClock(p *Prober, now func() time.Time) { p.now = now }

// AddLag computes the lags in facts from earlier calls.
func AddLag(p *Prober, namespace string, facts Facts) { p.addLag(namespace, facts) }

// WithoutRetryDelay makes a prober repeat switchover requests at once.
func WithoutRetryDelay(p *Prober) *Prober {
	p.retryDelay = 0
	return p
}
