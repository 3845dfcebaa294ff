package search

import (
	"context"
	"time"
)

// Container names a container of a pod.
type Container struct{ Namespace, Pod, Name string }

// Progress has the time of the newest record of each container.
type Progress map[Container]time.Time

// Progress returns how far the lines of the sources are searchable. A container without a record since the time is
// left out.
func (c Client) Progress(ctx context.Context, sources []Source, since time.Time) (Progress, error) {
	const pipe = " | stats by (namespace, pod, container) max(_time) as _time"
	newest, _, err := c.query(ctx, Filter{Sources: sources}, pipe, since, time.Time{}, 0)
	progress := Progress{}
	for _, entry := range newest {
		progress[Container{entry.Namespace, entry.Pod, entry.Container}] = entry.Time
	}
	return progress, err
}
