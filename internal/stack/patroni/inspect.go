package patroni

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
)

// Inspection is the state of a cluster for somebody who debugs it.
type Inspection struct {
	Members []InspectedMember `json:"members"`
	// History lists the failovers and switchovers, the newest last.
	History []Promotion `json:"history"`
	Slots   []Slot      `json:"slots"`
	// Transactions are open for longer than a second, the oldest first.
	Transactions []Transaction `json:"transactions"`
	// Waiting are statements that wait for a lock.
	Waiting     []Waiting  `json:"waiting"`
	Databases   []Database `json:"databases"`
	Connections int        `json:"connections"`
	// MaxConnections is the limit of Connections.
	MaxConnections int `json:"maxConnections"`
}

// InspectedMember is the state of one member.
type InspectedMember struct {
	Name     string `json:"name"`
	Role     string `json:"role,omitempty"`
	State    string `json:"state,omitempty"`
	Timeline int64  `json:"timeline,omitempty"`
	// Replication is quorum, sync, potential or async.
	Replication string `json:"replication,omitempty"`
	// LagBytes is the WAL that a replica has not replayed, and LagSeconds how long its replay takes.
	LagBytes   *int64   `json:"lagBytes,omitempty"`
	LagSeconds *float64 `json:"lagSeconds,omitempty"`
	// PendingRestart is set when a changed setting needs a restart.
	PendingRestart bool   `json:"pendingRestart,omitempty"`
	Error          string `json:"error,omitempty"`
}

// Promotion is the start of a timeline.
type Promotion struct {
	Timeline int64  `json:"timeline"`
	Reason   string `json:"reason"`
	Time     string `json:"time,omitempty"`
	Leader   string `json:"leader,omitempty"`
}

// Slot is a replication slot of the leader.
type Slot struct {
	Name   string `json:"name"`
	Kind   string `json:"kind"`
	Active bool   `json:"active"`
	// RetainedBytes is the WAL that the slot keeps on the disk.
	RetainedBytes int64 `json:"retainedBytes"`
}

// Transaction is an open transaction.
type Transaction struct {
	PID         int     `json:"pid"`
	Database    string  `json:"database"`
	Application string  `json:"application"`
	State       string  `json:"state"`
	Seconds     float64 `json:"seconds"`
	Query       string  `json:"query"`
}

// Waiting is a statement that waits for a lock.
type Waiting struct {
	PID int `json:"pid"`
	// BlockedBy are the processes that hold the lock or are before it in the queue.
	BlockedBy []int32 `json:"blockedBy"`
	Lock      string  `json:"lock"`
	Seconds   float64 `json:"seconds"`
	Query     string  `json:"query"`
}

// Database is a database with its size.
type Database struct {
	Name  string `json:"name"`
	Bytes int64  `json:"bytes"`
}

// Queries for Inspect. Statements are shortened, because they may contain data.
const (
	slotQuery = `SELECT slot_name, slot_type, active,
  coalesce(pg_wal_lsn_diff(pg_current_wal_lsn(), restart_lsn), 0)::bigint
FROM pg_replication_slots ORDER BY 1`
	transactionQuery = `SELECT pid, coalesce(datname, ''), application_name, coalesce(state, ''),
  extract(epoch FROM now() - xact_start)::float8, left(query, 200)
FROM pg_stat_activity
WHERE xact_start < now() - interval '1 second' AND backend_type = 'client backend' AND pid <> pg_backend_pid()
ORDER BY xact_start LIMIT 20`
	waitingQuery = `SELECT pid, pg_blocking_pids(pid), coalesce(wait_event, ''),
  extract(epoch FROM now() - query_start)::float8, left(query, 200)
FROM pg_stat_activity WHERE cardinality(pg_blocking_pids(pid)) > 0 ORDER BY query_start LIMIT 20`
	sizeQuery  = `SELECT datname, pg_database_size(datname) FROM pg_database WHERE NOT datistemplate ORDER BY 2 DESC`
	limitQuery = `SELECT (SELECT count(*)::int FROM pg_stat_activity WHERE backend_type = 'client backend'),
  current_setting('max_connections')::int`
)

// Inspect adds the state of the leader's PostgreSQL to the facts of a probe.
func (p *Prober) Inspect(ctx context.Context, namespace string, superuser []string, facts Facts) (Inspection, error) {
	leaders := facts.Leaders()
	inspection := Inspection{Members: inspectMembers(facts)}
	if len(leaders) == 0 {
		return inspection, nil
	}
	leader := leaders[0].Name
	var err error
	if inspection.History, err = p.promotions(ctx, namespace, leader); err != nil {
		return inspection, err
	}
	err = p.administer(ctx, namespace, leader, superuser, func(conn *pgx.Conn) error {
		return inspection.query(ctx, conn)
	})
	return inspection, err
}

func (i *Inspection) query(ctx context.Context, conn *pgx.Conn) (err error) {
	if i.Slots, err = collect[Slot](ctx, conn, slotQuery); err != nil {
		return err
	}
	if i.Transactions, err = collect[Transaction](ctx, conn, transactionQuery); err != nil {
		return err
	}
	if i.Waiting, err = collect[Waiting](ctx, conn, waitingQuery); err != nil {
		return err
	}
	if i.Databases, err = collect[Database](ctx, conn, sizeQuery); err != nil {
		return err
	}
	return conn.QueryRow(ctx, limitQuery).Scan(&i.Connections, &i.MaxConnections)
}

func collect[T any](ctx context.Context, conn *pgx.Conn, query string) ([]T, error) {
	rows, err := conn.Query(ctx, query)
	if err != nil {
		return nil, err
	}
	return pgx.CollectRows(rows, pgx.RowToStructByPos[T])
}

// inspectMembers combines what each member reports with what the leader reports of its replication.
func inspectMembers(facts Facts) []InspectedMember {
	var leader MemberFacts
	if leaders := facts.Leaders(); len(leaders) > 0 {
		leader = leaders[0]
	}
	var members []InspectedMember
	for _, m := range facts.Members {
		member := InspectedMember{
			Name: m.Name, Role: m.Role, State: m.State, Timeline: m.Timeline, LagSeconds: m.LagSeconds,
			PendingRestart: m.PendingRestart, Error: m.Err,
		}
		if m.Err == "" && leader.Name != "" && m.Name != leader.Name {
			lag := max(leader.Location-m.Location, 0)
			member.LagBytes = &lag
		}
		for _, s := range leader.Standbys {
			if s.Name == m.Name {
				member.Replication = s.SyncState
			}
		}
		members = append(members, member)
	}
	return members
}

// promotions fetches the history of timelines from a member.
func (p *Prober) promotions(ctx context.Context, namespace, member string) ([]Promotion, error) {
	_, content, err := p.get(ctx, namespace, member, "/history")
	if err != nil {
		return nil, fmt.Errorf("fetch the history of %s: %w", member, err)
	}
	return readHistory(content)
}

// readHistory reads lists of timeline, WAL position, reason, time and leader. The last two are missing in old entries.
func readHistory(content []byte) ([]Promotion, error) {
	var rows [][]any
	if err := json.Unmarshal(content, &rows); err != nil {
		return nil, fmt.Errorf("read Patroni's history: %w", err)
	}
	var list []Promotion
	for _, row := range rows {
		row = append(row, make([]any, 5)...)
		timeline, _ := row[0].(float64)
		reason, _ := row[2].(string)
		at, _ := row[3].(string)
		leader, _ := row[4].(string)
		if when, err := time.Parse(time.RFC3339Nano, at); err == nil {
			at = when.UTC().Format(time.RFC3339)
		}
		// An entry describes the end of its timeline, and so the start of the next one.
		list = append(list, Promotion{Timeline: int64(timeline) + 1, Reason: reason, Time: at, Leader: leader})
	}
	return list, nil
}
