package patroni

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"
)

// cutOffAfter is for how many seconds a replica must have been without the leader's WAL before it may count as cut off.
// Until then it may still replay what it has.
const cutOffAfter = 60.0

// Disconnected returns the running replicas that have not streamed from the leader for long.
func Disconnected(facts Facts) []MemberFacts {
	leaders := facts.Leaders()
	if len(leaders) != 1 || leaders[0].SQLErr != "" {
		return nil
	}
	var list []MemberFacts
	for _, m := range facts.Members {
		_, connected := connection(leaders[0], m.Name)
		if m.Err == "" && m.State == "running" && !m.Leads() && !connected &&
			m.LagSeconds != nil && *m.LagSeconds > cutOffAfter {
			list = append(list, m)
		}
	}
	return list
}

// oldestWAL returns the first position in the WAL files that a server still has. Their names are made of the timeline
// and the position.
const oldestWAL = `SELECT min(('x' || substr(file.name, 9, 8))::bit(32)::bigint * 4294967296
  + ('x' || substr(file.name, 17, 8))::bit(32)::bigint * size.setting::bigint)
FROM pg_ls_waldir() file, pg_settings size
WHERE size.name = 'wal_segment_size' AND file.name ~ '^[0-9A-F]{24}$'`

// CutOff returns those of the replicas that need WAL which the leader has deleted. They can only copy its data again.
// Patroni does not do that by itself; a member that was removed for more than half an hour can be in this state.
func (p *Prober) CutOff(
	ctx context.Context, namespace, leader string, superuser []string, replicas []MemberFacts,
) (names []string, err error) {
	err = p.administer(ctx, namespace, leader, superuser, func(conn *pgx.Conn) error {
		var oldest int64
		if err := conn.QueryRow(ctx, oldestWAL).Scan(&oldest); err != nil {
			return fmt.Errorf("list the WAL files of %s: %w", leader, err)
		}
		for _, m := range replicas {
			if m.Location < oldest {
				names = append(names, m.Name)
			}
		}
		return nil
	})
	return names, err
}
