package defects

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/drill/app/plan"
	"github.com/paws360/pawskind/internal/command/drill/app/result"
	"github.com/paws360/pawskind/test/defects/rig"
	"github.com/paws360/pawskind/test/slice"
)

// inGroups starts the apps below a folder in groups of a size, and spreads those over a series of slices.
func inGroups(t *testing.T, prefix, folder string, size int, test func(*testing.T, *project, []rig.App)) {
	series := slice.Series(t, prefix)
	slice.Of(t, series...)
	groups := slices.Collect(slices.Chunk(readApps(t, folder), size))
	for i, apps := range groups {
		t.Run(apps[0].Name+" and others", func(t *testing.T) {
			slice.Spread(t, series, i, len(groups))
			p := newProject(t, "")
			p.startAll(t, apps)
			test(t, p, apps)
		})
	}
}

// Each app rebuilds a public bug report with the version of its library.
func TestDrillApp_FindsReportedDefects(t *testing.T) {
	inGroups(t, "reports", "testdata/reports", 5, func(t *testing.T, p *project, apps []rig.App) {
		found := p.drill(t, "--requests", "orders.http", "--keep-data")
		for _, app := range apps {
			assert.Regexp(t, app.Finds, strings.Join(findingsOf(servicesOf(found, app)...), "; "), app.Name)
		}
	})
}

// No fault that meets one request at a time shows this defect. Slow logins, as on a busy machine, let the requests of
// a new pool run one at a time.
func TestDrill_FindsAnErrorThatEndsOtherTransactions(t *testing.T) {
	slice.Of(t, "seeded")
	app, err := rig.ReadApp("peewee-lost", "testdata/reports/peewee-lost")
	require.NoError(t, err)
	app, err = app.Patched(`  database.set_allow_sync(False)
+ database.connect_params["on_connect"] = lambda _: asyncio.sleep(0.2)`)
	require.NoError(t, err)
	found := rig.Start(t, app).Drill(t, rig.Options{Kinds: []string{"reset"}, Limit: 10 * time.Second})
	require.Contains(t, findingsOf(found.Apps...), "lost ignored-error")
}

// After its first error, each third payment of this app is slow. Those transactions are committed.
func TestDrill_PutsNoLossDownToASlowTransaction(t *testing.T) {
	slice.Of(t, "seeded")
	t.Parallel()
	app, err := rig.ReadApp("knex-commit", "testdata/reports/knex-commit")
	require.NoError(t, err)
	app, err = app.Patched(`- const chargeCard = () => sleep(20); // stands for a call to a payment service
+ let slow = 0;
+ const chargeCard = () => sleep(slow > 0 && --slow % 3 === 0 ? 1800 : 20);
+ const print = console.error;
+ console.error = (...words) => ((slow = 40), print(...words));`)
	require.NoError(t, err)
	options := rig.Options{Kinds: []string{"reset"}, Database: "postgres", Libraries: withoutAdvice()}
	require.Equal(t, []string{"lost ignored-error"}, findingsOf(rig.Start(t, app).Drill(t, options).Apps...))
}

// The apps without finds in their case.yaml are correct. They run beside the others.
func TestDrillApp_BlamesNoCorrectApp(t *testing.T) {
	inGroups(t, "correct-apps", "testdata/neighbours", 7, func(t *testing.T, p *project, apps []rig.App) {
		for range runs(t) {
			found := p.drill(t, "--requests", "orders.http")
			for _, app := range apps {
				assertOutcome(t, found, app)
			}
		}
	})
}

// assertOutcome compares what a drill says about an app with its case.yaml.
func assertOutcome(t *testing.T, found *result.Result, app rig.App) {
	t.Helper()
	if app.Note != "" {
		isNote := func(f result.Finding) bool { return string(f.Cause) == app.Note }
		assert.True(t, slices.ContainsFunc(found.App(app.Name).Notes, isNote), "%s: %s", app.Name, app.Note)
	}
	if app.Finds != "" {
		assert.Regexp(t, app.Finds, strings.Join(findingsOf(servicesOf(found, app)...), "; "), app.Name)
		return
	}
	for _, service := range servicesOf(found, app) {
		assert.Equal(t, result.Passed, service.Verdict, "%s: %s %s", service.Name, service.Reason, findingsOf(service))
	}
}

func TestDrillApp_JudgesNoAppAfterAFailoverThatItDidNotAskFor(t *testing.T) {
	slice.Of(t, "no-findings")
	app, err := rig.ReadApp("outbox", "testdata/neighbours/outbox")
	require.NoError(t, err)
	p := newProject(t, "")
	p.startAll(t, []rig.App{app})
	p.onProgress = func(text string) {
		if strings.Contains(text, "Waiting for a new leader of PostgreSQL") {
			p.onProgress = nil
			assert.NoError(t, kubectl("delete", "pod", "--wait=false", "-l", "paws360.io/role=master").Run())
		}
	}
	found := p.drill(t, "--requests", "orders.http", "--keep-data", "--kind", "kill", "--database", "postgres")
	require.Equal(t, result.Void, found.Verdict)
	require.Empty(t, findingsOf(found.Apps...))
	require.Contains(t, found.App(app.Name).Trials[0].Reason, "Redis changed its leader unasked")
}

// clusterCures returns the chosen entries of advice whose cause only a cluster shows. The others are in
// TestAdvice_CuresAndDoesNoHarm.
func clusterCures() []cure {
	return slices.DeleteFunc(cures(), func(c cure) bool { return !c.needsCluster() || !chosen(c.name()) })
}

// fixedApp returns the app of the entry with its code applied.
func (c cure) fixedApp(t *testing.T) rig.App {
	require.Empty(t, c.Parameters)
	fixed, err := c.app(t).Patched(c.Code)
	require.NoError(t, err)
	fixed.Name += "-fixed"
	return fixed
}

func TestDrillApp_AdviceForARealFailoverDoesNoHarm(t *testing.T) {
	slice.Of(t, "no-findings")
	var apps []rig.App
	for _, c := range clusterCures() {
		require.LessOrEqual(t, c.Timeout.Seconds(), 10.0, "%s: the stall has to be twice as long", c.name())
		apps = append(apps, c.fixedApp(t))
	}
	p := newProject(t, "")
	p.startAll(t, apps)
	calm := p.drill(t, "--requests", "orders.http", "--keep-data", "--kind", "stall", "--kind", "idle", "--stall", "22s")
	for _, app := range apps {
		assert.Equal(t, result.Passed, calm.App(app.Name).Verdict, app.Name)
	}
}

func TestDrillApp_AdviceCuresWhatARealFailoverShows(t *testing.T) {
	slice.Of(t, "cluster-advice")
	list := clusterCures()
	var apps []rig.App
	for _, c := range list {
		apps = append(apps, c.app(t), c.fixedApp(t))
	}
	p := newProject(t, "")
	p.startAll(t, apps)
	found := p.drill(t, "--requests", "orders.http", "--keep-data")
	for i, c := range list {
		t.Run(c.name(), func(t *testing.T) {
			before, after := found.App(apps[2*i].Name), found.App(apps[2*i+1].Name)
			f := c.findings(t, before)[0]
			require.NotEmpty(t, f.Fix)
			for _, other := range slices.Concat(after.Findings, after.Notes) {
				require.NotEqual(t, c.Cause, other.Cause)
			}
			for _, trial := range after.Trials {
				if trial.Verdict != result.Passed {
					if trial.Kind != plan.ReadOnly { // a replica lacks scripts too, and then shows the next defect
						require.NotContains(t, append(f.Also, f.Fault.Title()), trial.Title())
					}
					require.False(t, slices.ContainsFunc(before.Trials, func(was result.Trial) bool {
						return was.Title() == trial.Title() && was.Verdict == result.Passed
					}), "it has passed %s before", trial.Title())
				}
			}
		})
	}
}
