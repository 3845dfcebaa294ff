package patronipod

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

// dropSlots drops the logical slots of a replica that follows the leader, and says whether it does. Slots that
// PostgreSQL itself copies from the leader stay.
const dropSlots = `SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots s
WHERE slot_type = 'logical' AND NOT active AND (to_jsonb(s)->>'synced') IS DISTINCT FROM 'true'
  AND EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming');
SELECT 'follows' FROM pg_stat_wal_receiver WHERE status = 'streaming'`

const slotInterval = 2 * time.Second

// ledFile marks a volume whose member has been the leader. Only the slots of such a member are left over: those of a
// replica belong to Patroni, or to clients that read there.
func (m *member) ledFile() string { return filepath.Dir(m.data) + "/led" }

// leaveSlots drops the logical slots that clients had at this member while it was the leader. Nobody reads from them
// any more, so PostgreSQL would keep all WAL for them. It waits until another member leads. Patroni ends the callback
// at its next one.
func (m *member) leaveSlots(ctx context.Context) {
	for {
		if _, err := os.Stat(m.ledFile()); err != nil {
			return
		}
		command := exec.CommandContext(ctx, "psql", "-AtqX", "-U", "postgres", "-h", "/run/postgresql", "-c", dropSlots)
		out, _ := command.Output()
		if strings.Contains(string(out), "follows") {
			_ = os.Remove(m.ledFile())
			return
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(slotInterval):
		}
	}
}
