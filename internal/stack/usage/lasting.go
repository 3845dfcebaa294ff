package usage

import "time"

// lasts is how long a use must be near its limit until it counts. A start or a backup uses much for a moment.
const lasts = time.Minute

// Lasting filters out warnings that do not last.
type Lasting struct {
	since map[string]time.Time
}

// Filter returns the warnings that were in every call for a minute.
func (l *Lasting) Filter(now time.Time, warnings []Warning) []Warning {
	since := map[string]time.Time{}
	var lasting []Warning
	for _, w := range warnings {
		key := w.Namespace + "/" + w.Object + "/" + w.Resource
		begin, known := l.since[key]
		if !known {
			begin = now
		}
		since[key] = begin
		if now.Sub(begin) >= lasts {
			lasting = append(lasting, w)
		}
	}
	l.since = since
	return lasting
}
