package parity

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/mask"
)

var today = time.Date(2026, 12, 18, 0, 0, 0, 0, time.UTC)

func facts(values map[string]string, complete ...string) *Facts {
	f := &Facts{Name: "staging", Complete: complete}
	for key, value := range values {
		f.Set(Fact{Key: key, Value: value, Source: "staging.yaml:1"})
	}
	return f
}

func compare(here, target *Facts, accept ...Acceptance) Report {
	return Compare(here, target, Options{Rules: BuiltIn(), Accept: accept, Now: today})
}

// Every rule must find a change of its fact, by the fact's name.
func TestCompare_FindsEveryFact(t *testing.T) {
	others := map[Type]string{
		Number: "77", Boolean: "off", Bytes: "77MB", Duration: "77s", Version: "1.2.3", Text: "other",
		Words: "other", "": "other",
		Timezone: "Asia/Tokyo", Collation: "de_DE.utf8",
	}
	rules := BuiltIn()
	require.Greater(t, len(rules.Keys())+len(rules.patterns), 130)
	for _, key := range rules.Keys() {
		rule, _ := rules.Find(key)
		before := "on"
		if rule.Type != Boolean {
			before = "5"
		}
		here, target := facts(map[string]string{key: before}), facts(map[string]string{key: others[rule.Type]})
		if rule.Proportional { // one component alone has the usual factor
			here.Add("app.a.cpu", "1", "")
			target.Add("app.a.cpu", "1", "")
			continue
		}
		report := compare(here, target)
		require.Len(t, report.Findings, 1, key)
		require.Equal(t, key, report.Findings[0].Fact)
		require.Empty(t, compare(here, here).Findings, key)
	}
}

func TestCompare_UsesDefaultsOfCompleteComponents(t *testing.T) {
	here := facts(map[string]string{"postgres.setting.max_connections": "100"}, "postgres")
	require.Empty(t, compare(here, facts(nil, "postgres")).Findings, "100 is the default")

	here = facts(map[string]string{"postgres.setting.max_connections": "200"}, "postgres")
	report := compare(here, facts(nil, "postgres"))
	require.Equal(t, "100", report.Findings[0].Target.Value)
	require.Equal(t, "default", report.Findings[0].Target.Source)

	report = compare(here, facts(nil))
	require.Empty(t, report.Findings)
	require.Contains(t, report.Unknown, "postgres.setting.max_connections", "without the settings it is unknown")
	require.Contains(t, report.Unknown, "postgres.setting.statement_timeout", "the default here is no reason to be equal")
}

func TestCompare_ReportsMembersThatDiffer(t *testing.T) {
	here := facts(map[string]string{"postgres.setting.work_mem": "4MB"})
	here.Facts[0].Others = []string{`patroni-2: "8MB"`}
	finding := compare(here, facts(map[string]string{"postgres.setting.work_mem": "4MB"})).Findings[0]
	require.Equal(t, `4MB (patroni-2: "8MB")`, finding.Here.Value)
	require.Equal(t, "Undo the change on that member: ALTER SYSTEM RESET work_mem", finding.Remedy)
}

// Limits may be smaller than the target's if all are smaller by the same factor (addendum §5).
func TestCompare_AcceptsProportionalLimits(t *testing.T) {
	here := facts(map[string]string{"postgres.memory": "1Gi", "redis.memory": "256Mi", "etcd.memory": "512Mi"})
	target := facts(map[string]string{"postgres.memory": "4Gi", "redis.memory": "1Gi", "etcd.memory": "2Gi"})
	require.Zero(t, compare(here, target).Count(Warning))
	require.Empty(t, compare(here, target).Equal)
	require.Equal(t, 3, compare(target, here).Count(Warning), "what runs here can be killed there")

	target.Set(Fact{Key: "redis.memory", Value: "4Gi"})
	report := compare(here, target)
	require.Equal(t, 1, report.Count(Warning))
	require.Equal(t, "redis.memory", report.Findings[0].Fact)
}

func TestCompare_FindsSharedSecrets(t *testing.T) {
	here, target := facts(nil), facts(nil)
	here.AddSecret("JWT_SECRET", "hM3xpa55kq")
	here.AddSecret("DB_PASSWORD", "postgres")
	target.AddSecret("JWT_KEY", "hM3xpa55kq")
	target.AddSecret("DB_PASSWORD", "postgres")
	report := compare(here, target, Acceptance{Fact: "secret.*"})
	require.Len(t, report.Findings, 1, "a usual default is no secret")
	require.Equal(t, Critical, report.Findings[0].Severity)
	require.NotContains(t, fmt.Sprint(report), "hM3xpa55kq")
	require.Empty(t, report.Findings[0].Accepted, "it cannot be accepted")
}

func TestAccept(t *testing.T) {
	here := facts(map[string]string{"postgres.setting.max_connections": "50", "patroni.ttl": "20"})
	target := facts(map[string]string{"postgres.setting.max_connections": "200", "patroni.ttl": "30"})
	for name, c := range map[string]struct {
		entry    Acceptance
		critical int
		warnings int
		note     string
	}{
		"accepted": {Acceptance{Fact: "postgres.setting.max*", Reason: "small laptop"}, 1, 0, ""},
		"required": {Acceptance{Fact: "patroni.ttl"}, 1, 1, "cannot be accepted"},
		"expired": {
			Acceptance{Fact: "postgres.setting.max_connections", Expires: "2026-12-01"}, 1, 1, "expired on 2026-12-01",
		},
		"about to end": {Acceptance{Fact: "postgres.setting.max_connections", Expires: "2026-12-24"}, 1, 0, "expires on"},
		"unused":       {Acceptance{Fact: "redis.tls"}, 1, 1, "was not found"},
		"not a day":    {Acceptance{Fact: "redis.tls", Expires: "soon"}, 1, 1, "must be a day"},
	} {
		t.Run(name, func(t *testing.T) {
			report := compare(here, target, c.entry)
			require.Equal(t, c.critical, report.Count(Critical))
			require.Equal(t, c.warnings, report.Count(Warning))
			require.Contains(t, fmt.Sprint(report.Notes), c.note)
		})
	}
}

func TestScore(t *testing.T) {
	base := map[string]string{
		"postgres.members": "3", "postgres.version": "17.6", "patroni.ttl": "30", "patroni.loop_wait": "10",
		"patroni.retry_timeout": "10", "postgres.setting.work_mem": "4MB", "postgres.setting.jit": "on",
	}
	for name, c := range map[string]struct {
		key, value string
		points     int
	}{
		"equal":             {"postgres.members", "3", 100},
		"another topology":  {"postgres.members", "5", 63},    // (0+25+25)/80
		"another major":     {"postgres.version", "15.4", 69}, // (30+0+25)/80
		"another minor":     {"postgres.version", "17.2", 100},
		"one of five facts": {"patroni.ttl", "20", 94}, // (30+25+20)/80
	} {
		t.Run(name, func(t *testing.T) {
			target := facts(base)
			target.Set(Fact{Key: c.key, Value: c.value})
			require.Equal(t, c.points, compare(facts(base), target).Score.Points)
		})
	}
	unknown := facts(base)
	unknown.Add("redis.members", "3", "")
	score := compare(unknown, facts(base)).Score
	require.Equal(t, []int{63, 63, 100}, []int{score.Low, score.Points, score.High})
	require.Equal(t, "63 to 100 of 100: topology 0–30/30, versions 25/25, configuration 25/25", score.String())
}

func TestCompareBehaviour(t *testing.T) {
	here := &Facts{Behaviour: map[string][]float64{"leader-kill/writeGapSeconds": {1.9, 2.1, 2.0, 2.4, 1.8}}}
	for name, c := range map[string]struct {
		there []float64
		want  []string
	}{
		"noise":          {[]float64{2.2, 1.9, 2.0, 2.5, 2.1}, nil},
		"much slower":    {[]float64{17.9, 18.4, 20.3, 18.0, 19.1}, []string{"behaviour.leader-kill/writeGapSeconds"}},
		"too few values": {[]float64{18}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			report := Report{}
			report.CompareBehaviour(here, &Facts{Behaviour: map[string][]float64{"leader-kill/writeGapSeconds": c.there}})
			var found []string
			for _, f := range report.Findings {
				found = append(found, f.Fact)
			}
			require.Equal(t, c.want, found)
		})
	}
}

func TestAlign(t *testing.T) {
	here := facts(map[string]string{"app.backend.present": "1", "app.backend.env.TZ": "UTC", "app.web.present": "1"})
	target := facts(map[string]string{
		"app.shop-backend-staging.present": "1", "app.worker.present": "1", "env.TZ": "CET", "env.OTHER": "1",
	}, "app.shop-backend-staging")
	target.Align(here)
	var keys []string
	for _, f := range target.Facts {
		keys = append(keys, f.Key)
	}
	require.Equal(t, []string{"app.backend.env.TZ", "app.backend.present", "app.worker.present", "env.OTHER"}, keys)
	require.Equal(t, []string{"app.backend"}, target.Complete)
}

func TestLock_IsReadAgainWithoutSecrets(t *testing.T) {
	before := facts(map[string]string{"postgres.version": "17.6", "redis.setting.save": ""}, "postgres")
	before.AddSecret("JWT_SECRET", "hM3xpa55kq")
	content, err := before.Lock(BuiltIn(), mask.New())
	require.NoError(t, err)
	require.NotContains(t, string(content), "hM3xpa55kq")
	require.True(t, IsLock(content))
	after, err := ReadLock("parity.lock.yaml", content)
	require.NoError(t, err)
	require.Equal(t, before.Secrets, after.Secrets)
	require.Empty(t, compare(before, &after).Findings)
	_, err = ReadLock("parity.lock.yaml", []byte("version: 2\n"))
	require.ErrorContains(t, err, "version 2")
}

func TestWith_UserRulesWin(t *testing.T) {
	rules, err := BuiltIn().With([]byte(`
- impact: Orders are lost.
  severity: critical
  type: number
  facts: {app.*.env.ORDER_LIMIT: , postgres.setting.work_mem: 4MB}
`))
	require.NoError(t, err)
	rule, _ := rules.Find("app.backend.env.ORDER_LIMIT")
	require.Equal(t, Critical, rule.Severity)
	rule, _ = rules.Find("postgres.setting.work_mem")
	require.Equal(t, "Orders are lost.", rule.Impact)
	rule, found := rules.Find("postgres.setting.jit")
	require.True(t, found)
	require.Equal(t, Warning, rule.Severity)

	_, err = BuiltIn().With([]byte("- impact: x\n  severity: bad\n  facts: {a: }\n"))
	require.ErrorContains(t, err, `line 3: severity is "bad"`)
}

func TestLock_HidesTheSecretsOfOtherMembers(t *testing.T) {
	f := &Facts{}
	f.Set(Fact{Key: "postgres.setting.work_mem", Value: "4MB", Others: []string{"patroni-2: password=x marker-known"}})
	lock, err := f.Lock(BuiltIn(), mask.New("marker-known"))
	require.NoError(t, err)
	require.Contains(t, string(lock), "patroni-2: password=*** ***")
}

func TestSet_HidesSecretsInValues(t *testing.T) {
	f := &Facts{}
	f.Add("app.shop.env.DATABASE_URL", "postgres://shop:hunter2-hunter2@db/shop", "")
	f.Add("app.shop.env.JAVA_OPTS", "-Xmx1g -Djavax.net.ssl.keyStorePassword=hunter3-hunter3", "")
	f.Add("etcd.setting.root-password", "hunter4-hunter4", "")
	f.Add("app.shop.env.TOKEN_TTL", "60", "")
	lock, err := f.Lock(BuiltIn(), mask.New())
	require.NoError(t, err)
	require.NotContains(t, string(lock), "hunter")
	address, _ := f.Get("app.shop.env.DATABASE_URL")
	require.Equal(t, "postgres://shop:***@db/shop", address.Value)
	require.NotContains(t, string(lock), "DATABASE_URL: ", "without a rule nothing is compared")
	require.Contains(t, string(lock), "TOKEN_TTL")
	require.NotContains(t, string(lock), "etcd.setting.root-password")

	here := &Facts{}
	here.AddSecret("DB_PASSWORD", "hunter2-hunter2")
	report := compare(here, f)
	require.Len(t, report.Findings, 1)
	require.Equal(t, "the same as DATABASE_URL (password) there", report.Findings[0].Here.Value)
}
