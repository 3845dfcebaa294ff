package patroni

import "regexp"

var noise = regexp.MustCompile(`the database system is (starting up|not yet accepting connections)|` +
	`Retry got exception: connection problems|establishing a new patroni|:\d+ - (rejecting connections|no response)|^  `)

// IsNoise reports whether a log line of a member cannot say why PostgreSQL does not start. Such lines are the errors
// that probes cause, and the indented output of pg_controldata.
func IsNoise(line string) bool { return noise.MatchString(line) }
