package metrics

// Chart is what one chart shows. Each query gives a line for each combination of its labels.
type Chart struct {
	Title string
	// Unit is s, B, % or nothing.
	Unit string
	// Query is in MetricsQL, the query language of Prometheus with additions. Label names the lines.
	Query, Label string
}

// Charts are the ready charts: what matters for the speed of the databases and the apps.
func Charts() []Chart {
	const own = `{datname!~"postgres|template.*|"}`
	const requests = `(http_server_requests|http_request_duration)_seconds` // Spring Boot, and many others
	return []Chart{
		{"PostgreSQL: time per transaction", "s",
			`sum(rate(pg_stat_database_active_time_seconds_total` + own + `)) / sum(rate(
			pg_stat_database_xact_commit` + own + `) + rate(pg_stat_database_xact_rollback` + own + `))`, ""},
		{"PostgreSQL: transactions per second", "",
			`sum(rate(pg_stat_database_xact_commit` + own + `)) by (datname)`, "datname"},
		// Not by state: the exporter has the rights of an app, which cannot see the state of other users' connections.
		{"PostgreSQL: connections", "", `sum(pg_stat_database_numbackends` + own + `) by (datname) > 0`, "datname"},
		{"PostgreSQL: reads from the cache", "%", `100 * sum(rate(pg_stat_database_blks_hit` + own + `)) / sum(
			rate(pg_stat_database_blks_hit` + own + `) + rate(pg_stat_database_blks_read` + own + `))`, ""},
		{"PostgreSQL: replicas behind the leader", "B",
			`clamp_min(scalar(max(patroni_xlog_location)) - patroni_xlog_replayed_location{}
			* on(member) (patroni_replica == 1), 0)`, "member"},
		{"Redis: time per command", "s", `sum(rate(redis_commands_duration_seconds_total)) by (member) / sum(
			rate(redis_commands_total)) by (member)`, "member"},
		{"Redis: reads that found their key", "%", `100 * sum(rate(redis_keyspace_hits_total)) / sum(
			rate(redis_keyspace_hits_total) + rate(redis_keyspace_misses_total))`, ""},
		{"Redis: memory", "B", `redis_memory_used_bytes`, "member"},
		{"etcd: time to write to disk", "s", `histogram_quantile(0.99, sum(rate(
			etcd_disk_wal_fsync_duration_seconds_bucket)) by (le, member))`, "member"},
		{"Apps: time per request", "s", `sum(rate({__name__=~"` + requests + `_sum", app!=""})) by (app) / sum(
			rate({__name__=~"` + requests + `_count", app!=""})) by (app)`, "app"},
		{"Apps: connections in use of their pools", "", `sum(hikaricp_connections_active) by (app)`, "app"},
		{"Apps: requests that wait for a connection", "", `sum(hikaricp_connections_pending) by (app)`, "app"},
	}
}
