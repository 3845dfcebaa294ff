package parity

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCompare_NothingReadIsNoAgreement(t *testing.T) {
	here := facts(map[string]string{"postgres.members": "3", "postgres.version": "17"}, "postgres")
	target := facts(nil)
	target.Miss("deploy/staging/db.yaml:2", "objects of the kind SGCluster are not supported")
	report := compare(here, target)
	require.False(t, report.Compared())
	require.Equal(t, []int{0, 0, 100}, []int{report.Score.Low, report.Score.Points, report.Score.High})
	require.False(t, report.Score.Passes())
	require.False(t, report.Score.Fails())
	require.True(t, report.CanHide(Critical))
	require.Equal(t, "deploy/staging/db.yaml:2", report.Unread[0].Source)
}

// A value that cannot be read is neither equal nor different, and has no default.
func TestCompare_ValuesWithoutMeaningAreUnknown(t *testing.T) {
	for value, reason := range map[string]string{
		"${MAX_CONNECTIONS}":      "nothing in the project says what ${MAX_CONNECTIONS} stands for",
		"{{ connections }}":       "{{ connections }}",
		"$(CONNECTIONS)":          "$(CONNECTIONS)",
		"<%= connections %>":      "<%= connections %>",
		"__MAX_CONNECTIONS__":     "__MAX_CONNECTIONS__",
		"#{MAX_CONNECTIONS}#":     "#{MAX_CONNECTIONS}#",
		"":                        "it has no value",
		"\u00a0100":               "it has a no-break space",
		"Verbindungen: f\uFFFDnf": "the file is not in UTF-8",
	} {
		const key = "postgres.setting.max_connections"
		here := facts(map[string]string{key: "100"}, "postgres")
		report := compare(here, facts(map[string]string{key: value}, "postgres"))
		require.Empty(t, report.Findings, value)
		require.Empty(t, report.Equal, value)
		require.Equal(t, []string{key}, report.Unknown, value)
		require.Equal(t, "staging.yaml:1", report.Unread[0].Source, value)
		require.Contains(t, report.Unread[0].Reason, reason, value)
	}
}

func TestCompare_UnreadFactHasNoDefault(t *testing.T) {
	here := facts(map[string]string{"patroni.ttl": "30", "patroni.loop_wait": "10"}, "patroni")
	target := facts(map[string]string{"patroni.loop_wait": "10"}, "patroni")
	target.AddUnread("patroni.ttl", "patroni.yml.j2:3", "the template needs ttl")
	report := compare(here, target)
	require.Equal(t, []string{"patroni.ttl"}, report.Unknown)
	require.Equal(t, []Unread{{"patroni.yml.j2:3", "patroni.ttl: the template needs ttl"}}, report.Unread[:1])
	require.True(t, report.CanHide(Critical))
	require.False(t, report.CanHide(Warning))
}

func TestCompare_FactsThatOnlyTheTargetSays(t *testing.T) {
	target := facts(map[string]string{
		"redis.version": "5.0", "app.web.present": "1", "app.worker.present": "1", "postgres.servers": "2",
		"env.FEATURE_A": "true", "app.web.env.FEATURE_B": "true", "app.web.env.SOMETHING": "hunter2-hunter2",
	})
	report := compare(facts(map[string]string{"app.web.present": "1"}, "app.web"), target)
	found := map[string]string{}
	for _, f := range report.Findings {
		found[f.Fact] = f.Here.Value + " " + f.Target.Value
	}
	require.Equal(t, map[string]string{
		"app.worker.present": "0 1", "postgres.servers": "1 2", "env.FEATURE_A": " true", "app.web.env.FEATURE_B": " true",
	}, found)
	require.Equal(t, []string{"redis.version"}, report.Unknown)
	require.Equal(t, "***", report.Unclassified[0].Value, "a variable without a rule can be a secret")
}

func TestCompare_IndependentServersOfTheTarget(t *testing.T) {
	here := facts(map[string]string{"postgres.version": "17", "postgres.members": "3"})
	target := facts(nil)
	target.Set(Fact{Key: "postgres.version", Value: "17", Others: []string{`users-db: "15"`}})
	target.Set(Fact{Key: "postgres.members", Value: "3", Others: []string{`users-db: "1"`}})
	report := compare(here, target)
	require.Len(t, report.Findings, 1, "the largest one decides about the topology")
	require.Equal(t, `17 (users-db: "15")`, report.Findings[0].Target.Value)
	require.Equal(t, Critical, report.Findings[0].Severity)
}

func TestCompare_AbsentComponentsAreNotUnknown(t *testing.T) {
	here := facts(map[string]string{"etcd.members": "3", "postgres.version": "17"}, "etcd")
	target := facts(map[string]string{"postgres.version": "17"})
	target.SetAbsent("etcd")
	report := compare(here, target)
	require.Empty(t, report.Unknown)
	require.Equal(t, 100, report.Score.Low)
	require.Equal(t, []string{"Not compared, because they do not exist in staging: etcd"}, report.Notes)
}

// What pawskind sets itself may differ from a default, but not from what the target sets.
func TestCompare_AcceptsOwnFixedSettings(t *testing.T) {
	here := facts(map[string]string{"postgres.setting.wal_keep_size": "128MB", "postgres.version": "17"}, "postgres")
	report := compare(here, facts(map[string]string{"postgres.version": "17"}, "postgres"))
	require.Zero(t, report.Count(Warning))
	require.Equal(t, 100, report.Score.Low)

	report = compare(here, facts(map[string]string{"postgres.setting.wal_keep_size": "1GB"}, "postgres"))
	require.Equal(t, 1, report.Count(Warning))
}

func TestCompare_EqualLimitsAreNoDifference(t *testing.T) {
	here := facts(map[string]string{"postgres.memory": "1Gi", "redis.memory": "512Mi", "etcd.memory": "512Mi"})
	target := facts(map[string]string{"postgres.memory": "4Gi", "redis.memory": "512Mi", "etcd.memory": "2Gi"})
	require.Zero(t, compare(here, target).Count(Warning))
}
