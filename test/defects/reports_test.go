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

// Each app rebuilds a public bug report with the version of its library.
func TestDrillApp_FindsReportedDefects(t *testing.T) {
	series := slice.Series(t, "reports")
	slice.Of(t, series...)
	groups := slices.Collect(slices.Chunk(readApps(t, "testdata/reports"), 8))
	for i, apps := range groups {
		t.Run(apps[0].Name+" and others", func(t *testing.T) {
			slice.Spread(t, series, i, len(groups))
			p := newProject(t, "")
			p.startAll(t, apps)
			found := p.drill(t, "--requests", "orders.http", "--keep-data")
			for _, app := range apps {
				assert.Regexp(t, app.Finds, strings.Join(findingsOf(servicesOf(found, app)...), "; "), app.Name)
			}
		})
	}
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
	slice.Of(t, "correct-apps")
	p, apps := newProject(t, ""), readApps(t, "testdata/neighbours")
	p.startAll(t, apps)
	for range runs(t) {
		found := p.drill(t, "--requests", "orders.http")
		for _, app := range apps {
			if app.Note != "" {
				isNote := func(f result.Finding) bool { return string(f.Cause) == app.Note }
				assert.True(t, slices.ContainsFunc(found.App(app.Name).Notes, isNote), "%s: %s", app.Name, app.Note)
			}
			if app.Finds != "" {
				assert.Regexp(t, app.Finds, strings.Join(findingsOf(servicesOf(found, app)...), "; "), app.Name)
				continue
			}
			for _, service := range servicesOf(found, app) {
				assert.Equal(t, result.Passed, service.Verdict, "%s: %s %s", service.Name, service.Reason, findingsOf(service))
			}
		}
	}
}

func TestDrillApp_JudgesNoAppAfterAFailoverThatItDidNotAskFor(t *testing.T) {
	slice.Of(t, "seeded")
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

// These are the entries of advice whose cause only a cluster shows. The others are in TestAdvice_CuresAndDoesNoHarm.
func TestDrillApp_AdviceCuresWhatARealFailoverShows(t *testing.T) {
	slice.Of(t, "cluster-advice")
	list := slices.DeleteFunc(cures(), func(c cure) bool { return !c.needsCluster() || !chosen(c.name()) })
	var apps []rig.App
	for _, c := range list {
		app := c.app(t)
		require.Empty(t, c.Parameters)
		fixed, err := app.Patched(c.Code)
		require.NoError(t, err)
		fixed.Name += "-fixed"
		apps = append(apps, app, fixed)
	}
	p := newProject(t, "")
	p.startAll(t, apps)
	found := p.drill(t, "--requests", "orders.http", "--keep-data")
	calm := p.drill(t, "--requests", "orders.http", "--keep-data", "--kind", "stall", "--kind", "idle", "--stall", "22s")
	for i, c := range list {
		t.Run(c.name(), func(t *testing.T) {
			require.LessOrEqual(t, c.Timeout.Seconds(), 10.0, "the stall has to be twice as long")
			before, after := found.App(apps[2*i].Name), found.App(apps[2*i+1].Name)
			f := c.findings(t, before)[0]
			require.NotEmpty(t, f.Fix)
			require.Equal(t, result.Passed, calm.App(after.Name).Verdict)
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
