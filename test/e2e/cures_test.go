package e2e

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// outdatedShop replaces files of the shop. Its Compose file has the port and the health check of an earlier version of
// the app, and nothing creates the tables. Of its two schemas, the larger one no longer runs.
var outdatedShop = map[string]string{
	"docker-compose.yml": `services:
  api:
    build: api
    ports: ["8085:8080"]
    environment: {DATABASE_URL: "postgresql://shop:secret@db/shop"}
    depends_on: [db]
    healthcheck: {test: "wget -qO- http://localhost:8080/status", interval: 2s}
  db:
    image: postgres:17-alpine
    environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD: secret}
`,
	"api/server.js": `const pool = new (require("pg").Pool)({ connectionString: process.env.DATABASE_URL });
const products = () => pool.query("SELECT name FROM products").then((result) => result.rows, console.error);
pool.on("error", console.error);
products();
require("node:http").createServer(async (request, response) => {
  if (!["/", "/healthz"].includes(request.url)) return response.writeHead(404).end();
  response.end(JSON.stringify(await products()));
}).listen(process.env.API_PORT || 3000);
`,
	"db/1-tables.sql": "CREATE TABLE products (name product_name);\nCREATE TABLE carts ();\n",
	"db/schema.sql":   "CREATE TABLE products (name text);\n",
	"db/seed.sql":     "INSERT INTO products VALUES ('leash');\n",
}

// changedShop copies the shop into a folder, and replaces some of its files. try runs pawskind there, and run also
// requires success.
func changedShop(t *testing.T, name string, files map[string]string) (folder string, try, run func(...string) result) {
	folder = filepath.Join(home, name)
	require.NoError(t, os.CopyFS(folder, os.DirFS(filepath.Join(checkout, "test/projects/shop"))))
	for file, text := range files {
		require.NoError(t, os.WriteFile(filepath.Join(folder, file), []byte(text), 0o644))
	}
	try = func(args ...string) result {
		return command(t, folder, nil, filepath.Join(checkout, "bin/pawskind"), append([]string{"--yes"}, args...)...)
	}
	run = func(args ...string) result {
		r := try(args...)
		require.Zero(t, r.code, r.all())
		return r
	}
	return folder, try, run
}

// A user who does only what pawskind prints has a working app after at most three starts.
func TestDoctorFix_StartsAnOutdatedProject(t *testing.T) {
	in(t, apart, "cures")
	folder, try, run := changedShop(t, "outdated", outdatedShop)
	run("init", "--name", "pawskind-e2e-outdated")
	defer run("reset", "--confirm", "yes-delete-all-data")

	for _, lines := range [][]string{
		{`API_PORT: "8080"`, "initScripts: [db/schema.sql, db/seed.sql]"},
		{"healthcheck: wget -qO- http://localhost:8080/healthz"},
	} {
		failed := try("up")
		require.NotZero(t, failed.code, failed.all())
		require.Contains(t, failed.all(), "pawskind doctor --fix")
		run("doctor", "--fix")
		written, err := os.ReadFile(filepath.Join(folder, "pawskind.yaml"))
		require.NoError(t, err)
		for _, line := range lines {
			require.Contains(t, failed.all(), line)
			require.Contains(t, string(written), line)
		}
	}
	run("up")
	require.JSONEq(t, `[{"name": "leash"}]`, fetch(t, shopPort, "/"), "the scripts ran once")
	require.Contains(t, run("doctor", "--fix").all(), "stays as it is")

	// A health check that needs a program which the image lacks is turned off.
	settings, err := os.ReadFile(filepath.Join(folder, "pawskind.yaml"))
	require.NoError(t, err)
	settings = bytes.Replace(settings, []byte("wget"), []byte("httpie"), 1)
	require.NoError(t, os.WriteFile(filepath.Join(folder, "pawskind.yaml"), settings, 0o644))
	require.Contains(t, try("up").all(), "healthcheck: none")
	run("doctor", "--fix")
	run("up")

	// A script that has failed is not forgotten.
	seed := filepath.Join(folder, "db/seed.sql")
	require.NoError(t, os.WriteFile(seed, []byte("INSERT INTO nowhere VALUES (1);\n"), 0o644))
	require.Contains(t, try("db", "reset").all(), "seed.sql failed")
	require.NoError(t, os.WriteFile(seed, []byte(outdatedShop["db/seed.sql"]), 0o644))
	require.Contains(t, run("up").all(), "initScripts have not finished")
	run("db", "reset")
	require.Equal(t, "leash", strings.TrimSpace(run("psql", "--", "-Atc", "SELECT name FROM products").stdout))
}

// This worker has no health check, and runs most of the time.
func TestUp_FailsForAWorkerInACrashLoop(t *testing.T) {
	in(t, apart, "cures")
	folder, try, run := changedShop(t, "crashing", map[string]string{
		"docker-compose.yml": "services:\n  worker: {build: api, restart: always}\n",
		"api/server.js":      `setTimeout(() => { throw new Error("no such queue") }, 6000);`,
	})
	run("init", "--name", "pawskind-e2e-crashing")
	defer run("reset", "--confirm", "yes-delete-all-data")
	try("up") // it can end before the first crash
	eventually(t, longTimeout, "health finds the loop while the worker runs", func() bool {
		r := try("health")
		return r.code != 0 && strings.Contains(r.all(), "keeps restarting; its last run ended with status 1")
	})
	failed := try("up")
	require.NotZero(t, failed.code, failed.all())
	require.Contains(t, failed.all(), "no such queue")

	require.NoError(t, os.WriteFile(filepath.Join(folder, "api/server.js"), []byte("setInterval(() => {}, 1000);"), 0o644))
	run("up")
	run("health")
}
