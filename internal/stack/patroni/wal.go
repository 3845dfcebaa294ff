package patroni

import _ "embed"

// UnusedWAL is a Bash function, unused_wal, that prints the WAL files that a copy of the data can leave out. It runs in
// a folder with the folders of namespaces.
//
//go:embed unused_wal.sh
var UnusedWAL string
