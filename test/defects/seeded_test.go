package defects

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/drill/app/advice"
	"github.com/paws360/pawskind/internal/command/drill/app/result"
	"github.com/paws360/pawskind/test/defects/rig"
	"github.com/paws360/pawskind/test/slice"
)

// defect is a precaution that an app leaves out, with the fault that shows it and the finding that is right.
type defect struct {
	language, name, database, fault, finds, driver string
	// quick is set for those of make test.
	quick bool
}

var defects = []defect{
	{"node", "no-timeout", "postgres", "silence", "hung no-timeout", "node-postgres", false},
	{"node", "ignored-error", "postgres", "reset", "lost ignored-error", "node-postgres", true},
	{"node", "resend", "redis", "lost-reply", "doubled blind-retry", "ioredis", true},
	{"node", "no-listener", "postgres", "reset", "exited unhandled-error", "node-postgres", true},
	{"node", "blind-retry", "postgres", "lost-reply", "doubled blind-retry", "node-postgres", true},
	{"node", "commit-again", "postgres", "reset", "lost split-transaction", "node-postgres", false},
	{"node", "listen-once", "postgres", "reset", "not-recovered not-resumed", "node-postgres", false},
	{"node", "lock-once", "postgres", "reset", "not-recovered not-resumed", "node-postgres", false},
	{"node", "readonly", "redis", "read-only", "not-recovered stays-read-only", "ioredis", true},
	{"node", "two-steps", "postgres", "reset", "partial ignored-error", "node-postgres", false},
	{"node", "stale-read", "postgres", "lag", "stale-read reads-from-replica", "node-postgres", false},
	{"django", "no-health-checks", "postgres", "reset", "dead-connection no-validation", "Django", false},
	{"django", "publish-retry", "redis", "lost-reply", "doubled blind-retry", "Celery", false},
	{"python", "no-timeout", "postgres", "silence", "hung no-timeout", "SQLAlchemy", false},
	{"python", "readonly", "postgres", "read-only", "not-recovered stays-read-only", "SQLAlchemy", false},
	{"python", "no-pre-ping", "postgres", "reset", "dead-connection no-validation", "SQLAlchemy", false},
	{"go", "no-timeout", "postgres", "silence", "hung no-timeout", "pgx", false},
	{"go", "resend", "redis", "lost-reply", "doubled blind-retry", "go-redis", false},
	{"java", "no-timeout", "postgres", "silence", "hung no-timeout", "pgjdbc", false},
	{"java", "no-user-timeout", "redis", "silence", "hung no-timeout", "Lettuce", false},
	{"java", "resend", "redis", "lost-reply", "doubled blind-retry", "Lettuce", false},
}

func sliceOfSeeded(quick bool) string {
	if quick {
		return slice.Core
	}
	return "seeded"
}

// seeded returns the app of a language, with a defect or without one.
func seeded(t *testing.T, language, defect string) rig.App {
	app, err := rig.ReadApp("seeded-"+language, "testdata/seeded/"+language)
	require.NoError(t, err)
	for _, name := range []string{"schema.sql", "orders.http"} {
		content, err := os.ReadFile("testdata/seeded/" + name)
		require.NoError(t, err)
		app.Files[name] = strings.ReplaceAll(string(content), "localhost:8095", "app")
	}
	scheme := map[bool]string{true: "jdbc:postgresql", false: "postgresql"}[language == "java"]
	app.Environment = map[string]string{
		"DEFECT": defect, "DATABASE_URL": scheme + "://db:5432/SPACE?user=shop&password=shop-secret",
	}
	if language == "django" {
		app.Worker = strings.Fields("celery --app shop:jobs worker --concurrency 1")
	}
	return app
}

// withoutAdvice returns the libraries, so that findings name them, but no fix is tried.
func withoutAdvice() []advice.Library { return cure{}.alone() }

func TestDrill_FindsEachSeededDefect(t *testing.T) {
	t.Parallel()
	for _, d := range defects {
		t.Run(d.language+"/"+d.name, func(t *testing.T) {
			slice.Of(t, sliceOfSeeded(d.quick))
			t.Parallel()
			for range runs(t) {
				found := rig.Start(t, seeded(t, d.language, d.name)).
					Drill(t, rig.Options{Kinds: []string{d.fault}, Database: d.database, Libraries: withoutAdvice()})
				require.Equal(t, []string{d.finds}, findingsOf(found.Apps...))
				require.Equal(t, d.driver, found.App("app").Findings[0].Driver)
			}
		})
	}
}

// Most of the time, this app has no connection that a fault could meet.
func TestDrill_FindsAHangWithoutAPool(t *testing.T) {
	slice.Of(t, "seeded")
	t.Parallel()
	app, err := rig.ReadApp("no-pool", "testdata/libraries/psycopg", "testdata/libraries/psycopg/no-pool")
	require.NoError(t, err)
	found := rig.Start(t, app).Drill(t, rig.Options{Kinds: []string{"silence"}, Libraries: advice.Libraries()})
	require.Equal(t, []string{"hung no-timeout"}, findingsOf(found.Apps...))
	require.Equal(t, "BEGIN", found.Apps[0].Findings[0].Statement)
	require.Equal(t, result.Confirmed, found.Apps[0].Findings[0].Confidence)
}

func TestDrill_PassesTheSeededAppsWithoutADefect(t *testing.T) {
	t.Parallel()
	for _, language := range []string{"node", "python", "django", "go", "java"} {
		t.Run(language, func(t *testing.T) {
			slice.Of(t, sliceOfSeeded(language == "node"))
			t.Parallel()
			options, want := rig.Options{}, 5
			if language == "django" { // it has only the precautions against its two defects
				options.Kinds, want = []string{"reset", "lost-reply"}, 2
			}
			for range runs(t) {
				found := rig.Start(t, seeded(t, language, "")).Drill(t, options)
				require.Equal(t, result.Passed, found.Verdict)
				kinds, _ := found.App("app").Recovered()
				require.Equal(t, want, kinds)
				require.NotZero(t, found.App("app").Stored)
			}
		})
	}
}

// HikariCP tests a connection that was idle for 500 ms, with a timeout of its own. Here it tests each one.
func TestDrill_FindsAHangBehindAPoolsCheck(t *testing.T) {
	slice.Of(t, "seeded")
	t.Parallel()
	app := seeded(t, "java", "no-timeout")
	app.Environment["JAVA_TOOL_OPTIONS"] = "-Dcom.zaxxer.hikari.aliveBypassWindowMs=-1"
	options := rig.Options{Kinds: []string{"silence"}, Database: "postgres", Libraries: withoutAdvice()}
	require.Equal(t, []string{"hung no-timeout"}, findingsOf(rig.Start(t, app).Drill(t, options).Apps...))
}

// This app is mostly in a transaction, and exits if that loses its connection. After an exit, nothing would show what
// it does with a demoted one.
func TestDrill_FindsADemotedConnectionBehindACrash(t *testing.T) {
	slice.Of(t, "seeded")
	t.Parallel()
	app, err := rig.ReadApp("long-transaction", "testdata/libraries/node-postgres")
	require.NoError(t, err)
	app, err = app.Patched(`- pool.on("connect", (client) => client.on("error", () => {}));
...
+ await client.query("SELECT pg_sleep(0.6)");
  await client.query("COMMIT");
`)
	require.NoError(t, err)
	found := rig.Start(t, app).Drill(t, rig.Options{Kinds: []string{"read-only"}, Libraries: withoutAdvice()})
	require.Equal(t, []string{"not-recovered stays-read-only"}, findingsOf(found.Apps...))
}

// Each finding has a command that repeats it with --database. This job leads from Redis to PostgreSQL.
func TestDrill_KeepsTheCauseWithFaultsForOneDatabase(t *testing.T) {
	slice.Of(t, "seeded")
	t.Parallel()
	for database, want := range map[string]string{"postgres": "lost failed-job", "redis": "lost lost-job"} {
		t.Run(database, func(t *testing.T) {
			t.Parallel()
			app, err := rig.ReadApp("celery-"+database, "testdata/libraries/celery")
			require.NoError(t, err)
			options := rig.Options{Kinds: []string{"reset"}, Database: database, Libraries: withoutAdvice()}
			found := rig.Start(t, app).Drill(t, options)
			require.Contains(t, findingsOf(found.App("worker")), want)
			if database == "postgres" {
				require.Equal(t, "it opened no connection to PostgreSQL", found.App("app").Reason)
			}
			for _, trial := range found.App("worker").Trials {
				require.Equal(t, database, trial.Database)
			}
		})
	}
}

// BullMQ blocks only on an empty queue. After the first fault, this worker is slower than the requests.
func TestDrill_BlamesNoWorkerThatIsTooBusyToBlock(t *testing.T) {
	slice.Of(t, "seeded")
	t.Parallel()
	app, err := rig.ReadApp("busy-worker", "testdata/libraries/bullmq")
	require.NoError(t, err)
	app, err = app.Patched(`+ let jobTime = 0;
+ connection.on("reconnecting", () => (jobTime = 250));
  async function store(job) {
...
- await connection.rpush("receipts", job.data.id);
+ await new Promise((done) => setTimeout(done, jobTime));
+ await connection.sadd("receipts", job.data.id);
`)
	require.NoError(t, err)
	found := rig.Start(t, app).Drill(t, rig.Options{Kinds: []string{"reset"}, Libraries: withoutAdvice()})
	require.Empty(t, findingsOf(found.Apps...))
}

// This app pauses once, when the load begins after its rest, as one does that has just started and loads its code.
func TestDrill_TestsAnAppThatPausesInTheRunWithoutAFault(t *testing.T) {
	slice.Of(t, "seeded")
	t.Parallel()
	app, err := rig.ReadApp("pausing", "testdata/libraries/node-postgres")
	require.NoError(t, err)
	app, err = app.Patched(`+ let last = Infinity, pause;
  async function order(id) {
+   if (Date.now() - last > 2400) pause ??= new Promise((done) => setTimeout(done, 5000));
+   last = Date.now();
+   await pause;
`)
	require.NoError(t, err)
	found := rig.Start(t, app).Drill(t, rig.Options{Kinds: []string{"reset", "read-only"}, Libraries: withoutAdvice()})
	require.Equal(t, []string{"not-recovered stays-read-only"}, findingsOf(found.Apps...))
}

// Under the lock, no request can give this worker a job.
func TestDrill_StallsTheWritesOfAWorker(t *testing.T) {
	slice.Of(t, "seeded")
	t.Parallel()
	app, err := rig.ReadApp("stalled", "testdata/libraries/node-postgres", "testdata/libraries/node-postgres/worker")
	require.NoError(t, err)
	options := rig.Options{Kinds: []string{"stall"}, Libraries: withoutAdvice()}
	require.Equal(t, result.Passed, rig.Start(t, app).Drill(t, options).Verdict)

	app.Environment = map[string]string{"DATABASE_URL": "postgresql://shop:shop-secret@db/SPACE?query_timeout=5000"}
	found := rig.Start(t, app).Drill(t, options)
	require.Contains(t, findingsOf(found.App("worker")), "half-done open-transaction")
	require.Equal(t, result.Passed, found.App("app").Verdict)
}

// Redis hands the job to the waiting worker before it answers the request that has added it.
func TestDrill_TellsAJobFromItsRequestInOneProcess(t *testing.T) {
	slice.Of(t, "seeded")
	t.Parallel()
	app, err := rig.ReadApp("one-process", "testdata/libraries/ioredis")
	require.NoError(t, err)
	app, err = app.Patched(`+ (async (worker) => {
+   for (;;) await redis.rpush("receipts", (await worker.blpop("jobs", 0))[1]);
+ })(redis.duplicate());
  async function order(id) {
-   await redis.multi().rpush("orders", id).sadd("items", id).exec();
-   await redis.rpush("receipts", id);
+   await redis.rpush("jobs", id);
`)
	require.NoError(t, err)
	found := rig.Start(t, app).Drill(t, rig.Options{Kinds: []string{"lost-reply"}, Libraries: withoutAdvice()})
	require.ElementsMatch(t, []string{"doubled blind-retry", "lost lost-job"}, findingsOf(found.Apps...))
}

// After its first error, this worker polls less often. It seems to rest while jobs wait. Its parcels have no mark.
func TestDrill_CountsTheJobsOfAWorkerThatPauses(t *testing.T) {
	slice.Of(t, "seeded")
	t.Parallel()
	const folder = "testdata/libraries/postgresql"
	app, err := rig.ReadApp("late-worker", folder, folder+"/repeated-job")
	require.NoError(t, err)
	app, err = app.Patched(`- CREATE TABLE IF NOT EXISTS shipments (id text NOT NULL);
+ CREATE TABLE IF NOT EXISTS shipments (id text PRIMARY KEY);
+ CREATE TABLE IF NOT EXISTS parcels (id serial);
...
- db.execute("INSERT INTO shipments (id) VALUES (%s)", [order_id])
+ db.execute("INSERT INTO shipments (id) VALUES (%s) ON CONFLICT DO NOTHING", [order_id])
+ db.execute("INSERT INTO parcels DEFAULT VALUES")
...
  import time
+ interval = 0.02
...
- time.sleep(0.1)
+ time.sleep(interval)
...
- time.sleep(0.5)
+ time.sleep(1.5)
+ interval = 0.8
`)
	require.NoError(t, err)
	options := rig.Options{Kinds: []string{"reset", "lost-reply"}, Libraries: withoutAdvice()}
	require.Equal(t, []string{"doubled repeated-job"}, findingsOf(rig.Start(t, app).Drill(t, options).Apps...))

	const uncounted = "lost and doubled writes of jobs without a {{$uuid}}"
	slow, err := app.Patched("- time.sleep(1.5)\n+ time.sleep(14)\n")
	require.NoError(t, err)
	found := rig.Start(t, slow).Drill(t, rig.Options{Kinds: []string{"reset"}, Libraries: withoutAdvice()})
	require.Contains(t, strings.Join(found.NotTested, "\n"), uncounted, "it repeats the job after the count has ended")

	app, err = app.Patched(`- db.execute("DELETE FROM jobs WHERE id = %s", [job_id])
...
  db.execute("INSERT INTO parcels DEFAULT VALUES")
+ db.execute("DELETE FROM jobs WHERE id = %s", [job_id])
...
- time.sleep(1.5)
+ time.sleep(0.02)
`)
	require.NoError(t, err)
	found = rig.Start(t, app).Drill(t, options)
	require.Equal(t, result.Passed, found.Verdict)
	require.NotContains(t, strings.Join(found.NotTested, "\n"), uncounted)
}
