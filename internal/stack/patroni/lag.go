package patroni

import "time"

// history has the leader's WAL positions at earlier probes. A replica that has not replayed the position of an
// earlier probe is behind at least since then. Unlike pg_stat_replication's replay_lag, this lag also grows while a
// replica is stuck and reports nothing.
type history struct {
	// system identifies the cluster: a new one can have members of the same names.
	system   string
	leader   string
	timeline int64
	samples  []sample
}

// continues reports whether the leader writes the same WAL as at earlier probes. After the restore of a snapshot, it
// writes another part of the same timeline, which begins earlier.
func (h *history) continues(leader MemberFacts) bool {
	return h.system == leader.SystemID && h.leader == leader.Name && h.timeline == leader.Timeline &&
		(len(h.samples) == 0 || h.samples[len(h.samples)-1].location <= leader.Location)
}

type sample struct {
	at       time.Time
	location int64
}

const historyLength = 128

// addLag sets how far replicas are behind in replaying, and standbys in writing, WAL.
func (p *Prober) addLag(namespace string, facts Facts) {
	leaders := facts.Leaders()
	if len(leaders) != 1 {
		return
	}
	p.mu.Lock()
	h := p.history[namespace]
	if h == nil || !h.continues(leaders[0]) {
		h = &history{system: leaders[0].SystemID, leader: leaders[0].Name, timeline: leaders[0].Timeline}
		p.history[namespace] = h
	}
	h.add(sample{at: facts.Time, location: leaders[0].Location})
	samples := h.samples
	p.mu.Unlock()
	for i := range leaders[0].Standbys {
		if s := &leaders[0].Standbys[i]; s.Flushed > 0 {
			s.StalledSeconds = behind(samples, s.Flushed, facts.Time).Seconds()
		}
	}
	for i := range facts.Members {
		m := &facts.Members[i]
		if m.Err != "" || m.State != "running" || m.Leads() {
			continue
		}
		lag := behind(samples, m.Location, facts.Time).Seconds()
		for _, s := range leaders[0].Standbys {
			if s.Name == m.Name && s.LagSeconds != nil {
				lag = max(lag, *s.LagSeconds)
			}
		}
		m.LagSeconds = &lag
	}
}

// add appends a sample to a new slice, because readers may still use the old one.
func (h *history) add(s sample) {
	kept := h.samples[max(0, len(h.samples)-historyLength+1):]
	h.samples = append(append(make([]sample, 0, len(kept)+1), kept...), s)
}

// behind returns the time since the first probe at which the leader was beyond the location.
func behind(samples []sample, location int64, now time.Time) time.Duration {
	for _, s := range samples {
		if s.location > location {
			return now.Sub(s.at)
		}
	}
	return 0
}
