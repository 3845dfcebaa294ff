package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/test/built"
	"github.com/paws360/pawskind/test/leftover"
)

// onlyTheStandIns hides all images, and the containers and volumes of others, from commands that search the machine.
const onlyTheStandIns = `case "$*" in
"image ls "* | "images "* | "rmi "* | "network rm "*) exit ;;
"volume ls "*) "$engine" "$@" | sed -n /pawskind-e2e-theirs/p; exit ;; # Podman would add what a filter matches
"ps "*label=*) set -- "$@" --filter name=pawskind-e2e-theirs ;;
esac`

func engineDoes(t *testing.T, args ...string) string {
	t.Helper()
	r := command(t, home, nil, engineName, args...)
	require.Zero(t, r.code, r.all())
	return r.stdout
}

// Each command that deletes runs beside a cluster, containers, volumes and data that have pawskind's names.
func TestDeletingCommands_LeaveWhatIsAnothers(t *testing.T) {
	in(t, apart)
	const name = "pawskind-e2e-theirs"
	_, image := built.Image(t, images.Toolbox)
	volumes := []string{"pawskind-images-" + cluster.ControlPlane(name), "pawskind-data-" + name + "-abcdefghijkl"}
	defer func() {
		leftover.Remove(engineName, name)
		command(t, home, nil, engineName, "volume", "rm", volumes[1])
	}()
	for _, volume := range volumes {
		engineDoes(t, "volume", "create", volume)
	}
	for _, suffix := range []string{"-host-ports", "-volumes-in-use", "-databases"} {
		engineDoes(t, "create", "--name", name+suffix, image, "true")
	}
	engineDoes(t, "create", "--name", cluster.ControlPlane(name), "--label", "io.x-k8s.kind.cluster="+name,
		"--volume", "/var", image, "true")
	owner := project.Resolve(t.TempDir())
	data := filepath.Join(owner, ".local/data")
	require.NoError(t, os.CopyFS(owner, fstest.MapFS{".local/secrets.env": {}}))
	require.NoError(t, os.CopyFS(data, fstest.MapFS{
		name + "/.pawskind": {}, name + "/paws360/data-patroni-1/marker": {}, ".snapshots/" + name + "/.saving/marker": {},
		".snapshots/" + name + "/morning/snapshot.json": {Data: []byte(`{"name": "morning", "bytes": 1}`)},
	}))
	state := func() string {
		containers := engineDoes(t, "ps", "--all", "--filter", "name="+name, "--format", "{{.ID}} {{.Names}}")
		return containers + engineDoes(t, append([]string{"volume", "inspect"}, volumes...)...) +
			command(t, data, nil, "ls", "-lAR", "--full-time").stdout
	}
	runAll := func(refusal string, settings ...string) {
		before, folder := state(), t.TempDir()
		isolated := []string{
			"XDG_CONFIG_HOME=" + t.TempDir(), "XDG_CACHE_HOME=" + t.TempDir(), pathWithEngine(t, onlyTheStandIns),
		}
		for _, line := range []string{
			"up", "stop", "pause", "down", "down --clean", "reset --confirm yes-delete-all-data", "snapshot save morning",
			"snapshot restore morning", "snapshot undo", "snapshot delete morning", "restore morning", "backup morning",
			"upgrade postgres 18", "drill app", "drill node-restart", "cleanup", "uninstall",
		} {
			environment := isolated
			if line == "up" { // it can need its images
				environment = isolated[:1]
			}
			words := slices.Concat(strings.Fields(line), []string{"--yes", "--name", name, "--set", "ports=auto"}, settings)
			r := command(t, folder, environment, filepath.Join(checkout, "bin/pawskind"), words...)
			require.Equal(t, before, state(), "%s:\n%s", line, r.all())
			if line == "up" {
				require.Contains(t, r.all(), refusal)
				require.Contains(t, r.all(), "another name")
			}
		}
	}
	runAll("the kind cluster " + name + " was not created by pawskind")
	engineDoes(t, "rm", "--volumes", cluster.ControlPlane(name))
	runAll("the checkout in "+owner, "--set", "dataDir="+data)
	runAll("the container " + name + "-volumes-in-use belongs to another project")
}

// prune deletes the containers of a checkout that do not run, and then its unused volumes, as system prune does.
func (w worktree) prune() {
	var file struct{ ID string }
	content, err := os.ReadFile(filepath.Join(w.folder, ".local/checkout.json"))
	require.NoError(w.t, err)
	require.NoError(w.t, json.Unmarshal(content, &file))
	filter := "--filter=label=" + project.CheckoutLabel + "=" + file.ID
	engineDoes(w.t, "container", "prune", "--force", filter)
	volumes := strings.Fields(engineDoes(w.t, "volume", "ls", "--quiet", filter))
	require.NotEmpty(w.t, volumes)
	for _, volume := range volumes {
		require.NotZero(w.t, command(w.t, home, nil, engineName, "volume", "rm", volume).code, volume)
	}
}

// The data is in a volume, as on macOS.
func TestData_SurvivesHousekeeping(t *testing.T) {
	in(t, apart, "ownership")
	const name, settings = "pawskind-e2e-kept", "\ncompose: compose.yaml\nprofile: fast\ndataIn: volume\nports: auto\n"
	top := project.Resolve(t.TempDir())
	first, cart, moved := worktree{t, top + "/shop"}, worktree{t, top + "/cart"}, worktree{t, top + "/moved"}
	_, image := built.Image(t, images.Redis)
	require.NoError(t, os.CopyFS(top, fstest.MapFS{
		"shared/greeting":    {Data: []byte("hello")},
		"shop/pawskind.yaml": {Data: []byte("name: " + name + settings)},
		"shop/compose.yaml": {Data: fmt.Appendf(nil, "services:\n  db: {image: postgres}\n"+
			"  web: {image: %q, entrypoint: [sleep, infinity], volumes: ['../shared:/shared:ro']}\n", image)},
	}))
	for _, line := range []string{
		"init -b main", "add .", "-c user.name=test -c user.email=test@example.org commit -m shop", "worktree add ../cart",
	} {
		require.Zero(t, command(t, first.folder, nil, "git", strings.Fields(line)...).code)
	}
	unasked := func(w worktree) result {
		return command(t, w.folder, nil, filepath.Join(checkout, "bin/pawskind"), "up")
	}
	for _, w := range []worktree{first, cart, moved} {
		defer func() {
			if _, err := os.Stat(w.folder); err == nil {
				w.try("reset", "--confirm", "yes-delete-all-data")
			}
		}()
	}
	require.Contains(t, unasked(first).stderr, "web reads "+top+"/shared")
	first.run("up")
	first.sql("CREATE TABLE marks AS SELECT 'first' AS name")
	require.Equal(t, "hello", engineDoes(t, "exec", cluster.ControlPlane(name), "sh", "-c",
		`cd "$(dirname "$0"/*/greeting)" && ! touch new 2>/dev/null && cat greeting`, cluster.MountsPath))
	first.prune()

	cart.run("up", "--copy-data")
	require.Equal(t, "first", cart.sql("SELECT name FROM marks"))
	cart.run("reset", "--confirm", "yes-delete-all-data")

	first.run("stop")
	first.prune()
	copied := worktree{t, top + "/copy"}
	require.Zero(t, command(t, top, nil, "cp", "-Rp", first.folder, copied.folder).code)
	require.NoError(t, os.Rename(first.folder, moved.folder))
	require.Contains(t, moved.try("resume").stderr, "was created for the data in "+first.folder)
	require.Contains(t, unasked(moved).stderr, "has to be created again")
	require.NotContains(t, moved.run("up").stderr, "building")
	require.NoDirExists(t, first.folder)
	require.Contains(t, copied.try("reset", "--confirm", "yes-delete-all-data").stderr, "is a copy of "+moved.folder)
	for _, line := range []string{"down", "cache flush", "db run -- true", "certs ca"} {
		require.Contains(t, copied.try(strings.Fields(line)...).stderr, "belongs to another project", line)
	}
	require.Equal(t, "first", moved.sql("SELECT name FROM marks"))
	require.Zero(t, unasked(moved).code, "the consent has moved, too")
	moved.run("reset", "--confirm", "yes-delete-all-data")
	require.NotContains(t, engineDoes(t, "volume", "ls")+engineDoes(t, "ps", "--all"), name)
}
