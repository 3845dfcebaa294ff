package parity

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// Each list has texts for the same value. No two lists have a value in common.
func TestNormal(t *testing.T) {
	for name, c := range map[string]struct {
		kind   Type
		unit   string
		values [][]string
	}{
		"bytes": {Bytes, "", [][]string{
			{"256MB", "262144kB", "268435456", "256Mi", "'256MB'"}, {"256M"}, {"1GB", "1Gi", "1024mb"}, {"0"}, {"-1"},
		}},
		"blocks of PostgreSQL": {Bytes, "8kB", [][]string{{"128MB", "16384"}, {"16385"}}},
		"seconds": {
			Duration, "s", [][]string{{"30", "30s", "30000ms", "0.5min"}, {"5min", "300"}, {"1h30m", "90min"}},
		},
		"milliseconds": {Duration, "ms", [][]string{{"5000", "5s"}, {"5"}, {"0"}}},
		"booleans":     {Boolean, "", [][]string{{"on", "yes", "true", "1"}, {"off", "no", "False", "0", ""}}},
		"numbers":      {Number, "", [][]string{{"4", "4.0"}, {"0.5", "500m"}, {"1000"}}},
		"words":        {Words, "", [][]string{{"-Xmx1g -Xms1g", "-Xms1g  -Xmx1g"}, {"a,b", "b, a"}}},
		"time zones":   {Timezone, "", [][]string{{"UTC", "Etc/UTC", "GMT"}, {"Europe/Berlin"}}},
		"text":         {Text, "", [][]string{{"ISO, MDY", "iso,mdy"}, {"read committed"}}},
	} {
		t.Run(name, func(t *testing.T) {
			seen := map[string]string{}
			for _, equal := range c.values {
				want := c.kind.normal(equal[0], c.unit)
				require.NotContains(t, seen, want, "%s equals %s", equal[0], seen[want])
				seen[want] = equal[0]
				for _, value := range equal {
					require.Equal(t, want, c.kind.normal(value, c.unit), value)
				}
			}
		})
	}
}

// Source: the tables of options in PostgreSQL's xlogdesc.c, xlog.c and guc_tables.c.
func TestEqual_KnowsTheSynonymsOfPostgres(t *testing.T) {
	rules := BuiltIn()
	for _, c := range [][4]string{ // the setting, two equal values and another one
		{"wal_level", "replica", "hot_standby", "logical"},
		{"wal_level", "Archive", "replica", "minimal"},
		{"synchronous_commit", "on", "true", "remote_apply"},
		{"archive_mode", "off", "no", "always"},
		{"password_encryption", "md5", "on", "scram-sha-256"},
	} {
		require.True(t, rules.Equal("postgres.setting."+c[0], c[1], c[2]), c)
		require.False(t, rules.Equal("postgres.setting."+c[0], c[2], c[3]), c)
	}
}

func TestVersionDistance(t *testing.T) {
	for _, c := range []struct {
		component, a, b string
		want            distance
	}{
		{"postgres", "17", "17.6", sameVersion},
		{"postgres", "17.5", "17.6", otherPatch},
		{"postgres", "15.4", "17.6", otherMajor},
		{"etcd", "v3.5.16", "3.5.16-0", sameVersion},
		{"etcd", "3.5.9", "3.5.16", otherPatch},
		{"etcd", "3.4.30", "3.5.16", otherMinor},
		{"redis", "7.2", "8.0.2", otherMajor},
	} {
		require.Equal(t, c.want, versionDistance(c.component, c.a, c.b), "%s %s %s", c.component, c.a, c.b)
	}
}
