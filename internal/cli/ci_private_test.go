package cli

import (
	"fmt"
	"net"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The repository decides what git ignores.
func TestCI_ChecksOutNeitherPasswordsNorData(t *testing.T) {
	u := newUntrusted(t)
	u.write("repo/.local/.gitignore", "")
	u.job("steps: [{uses: actions/checkout@v4}, {run: ls}]")
	u.write("repo/.local/secrets.env", "A=MARKER\n")
	u.write("repo/data/shop/.pawskind", "")
	u.write("repo/data/shop/table", "MARKER\n")
	u.passes()
	require.NotContains(t, u.read("seen"), "MARKER")
}

func TestCI_KeepsTheCachesOfContainersFromJobsOnTheHost(t *testing.T) {
	u := newUntrusted(t)
	u.job("steps: [{uses: actions/checkout@v4}, {uses: actions/cache/save@v4, with: {path: README, key: k}}]")
	u.passes()
	require.DirExists(t, u.path("repo/.local/ci/actions-cache-containers"))
	require.NoDirExists(t, u.path("repo/.local/ci/actions-cache"))
}

func TestCI_KeepsNoSecretInItsCache(t *testing.T) {
	u := newUntrusted(t)
	u.job(`steps: [{name: "as ${{ secrets.TOKEN }}", run: "echo ::warning::late"}]`)
	u.write("repo/.local/secrets.env", "TOKEN=MARKER-own\n")
	require.NoError(t, u.app().CI(t.Context(), ciOptions()))
	entries, err := filepath.Glob(u.path("repo/.local/ci/cache/entries/*/entry.json"))
	require.NoError(t, err)
	require.Len(t, entries, 1)
	content := u.read(strings.TrimPrefix(entries[0], u.top))
	require.Contains(t, content, "late")
	require.NotContains(t, content, "MARKER")
}

// A step could take the port from a .env file, and empty the database of the stack.
func TestCI_AsksIfThePortOfAServiceIsTaken(t *testing.T) {
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer func() { _ = taken.Close() }()
	_, port, _ := strings.Cut(taken.Addr().String(), ":")
	u := newUntrusted(t)
	u.job("if: false, services: {db: {image: postgres, ports: ['" + port + ":5432']}}, steps: [{run: 'true'}]")
	app := u.app()
	app.Asks, app.In = true, strings.NewReader("n\n")
	require.Error(t, app.CI(t.Context(), ciOptions()))
	require.Contains(t, fmt.Sprint(app.Err), "j runs although another server has the port "+port)
	u.passes() // without a terminal, only a job that runs needs the answer
}

func TestCI_PushesNothingIntoTheRepositoryOfTheUser(t *testing.T) {
	u := newUntrusted(t)
	u.job("steps: [{uses: actions/checkout@v4, with: {fetch-depth: 0}}, {run: 'git push origin HEAD:refs/heads/pages'}]")
	require.Error(t, u.app().CI(t.Context(), ciOptions()))
	require.NoFileExists(t, u.path("repo/.git/refs/heads/pages"))
}

func TestCI_ShowsNoPasswordOfAServiceInItsPlan(t *testing.T) {
	u := newUntrusted(t)
	u.job("services: {db: {image: mysql, env: {MYSQL_ROOT_PASSWORD: leak, MYSQL_USER: shop}}}, steps: [{run: 'true'}]")
	app := u.app()
	app.Format = JSON
	require.NoError(t, app.CI(t.Context(), ciOptions()))
	require.Contains(t, printed(app), `{"MYSQL_ROOT_PASSWORD":"***","MYSQL_USER":"shop"}`)
}
