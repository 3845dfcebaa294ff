package parity

// PatroniSettings are the settings of PostgreSQL that Patroni sets itself if nobody does.
// Source: Patroni documentation, "Important PostgreSQL parameters".
var PatroniSettings = map[string]string{"wal_log_hints": "on", "wal_keep_size": "128MB"}
