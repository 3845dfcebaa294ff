package modern

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/test/slice"
)

func testDocker(t *testing.T) {
	u := startDocker(t)
	for _, test := range []struct {
		name string
		run  func(*testing.T, user)
	}{
		{"refusals", testRefusals}, {"Ubuntu", testUbuntu}, {"macOS", testMacOS}, {"ZFS", testZFS},
		{"servers", testServers}, {"restart", testEngineRestart},
	} {
		if !t.Run(test.name, func(t *testing.T) { test.run(t, u) }) {
			return // its cluster has the ports
		}
	}
}

// A registry that refuses is named, and nothing is compiled. A service for another CPU does not end the start.
func testRefusals(t *testing.T, u user) {
	slice.Of(t, "modern-1")
	p := newProject(t, u, u.home+"/limited")
	out, err := p.with("PAWSKIND_NODE_IMAGE="+registry+"/"+limitedImage).try(t, "pawskind", "up", "--yes")
	require.Error(t, err)
	require.Regexp(t, "ERR_IMAGE_003.*(?i:too ?many ?requests)", out)

	services := "  foreign: {image: " + foreignImage + "}\n  limited: {image: " + registry + "/" + limitedImage + "}\n"
	write(t, p.folder+"/compose.yaml", strings.Replace(composeFile, "  db:\n", services+"  db:\n", 1))
	out, err = p.try(t, "pawskind", "up", "--yes", "--profile", "fast")
	require.Error(t, err)
	require.Contains(t, out, "app foreign is left out: its image is for linux/"+otherCPU)
	require.Regexp(t, "app limited is left out: .*(?i:too ?many ?requests)", out)
	serves(t, builtPort, "built")
	serves(t, pulledPort, "pulled")
	p.remove(t)
}

// The data is in the project's folder. In the end the node starts before that folder is there, as in WSL2 after a
// restart of Windows.
func testUbuntu(t *testing.T, u user) {
	slice.Of(t, "modern-1")
	p := newProject(t, u, u.home+"/shop")
	t.Log(p.pawskind(t, "doctor", "--platform"))
	p.workDay(t)
	require.DirExists(t, p.folder+"/.local/data/shop/paws360/data-patroni-1/pgdata")

	data := p.folder + "/.local/data/shop"
	mustRun(t, "/", "mount", "-t", "tmpfs", "empty", data)
	p.run(t, "docker", "start", p.node)
	mustRun(t, "/", "umount", data)
	require.Eventually(t, func() bool {
		out, err := p.try(t, "pawskind", "health")
		return err != nil && strings.Contains(out, "started with an empty folder in place of its data")
	}, 3*time.Minute, time.Second)
	require.Contains(t, p.up(t), "has an empty folder in place of its data")
	p.requireOrders(t, "saved")
	p.remove(t)
}

// The engine says that it is Docker Desktop, and the project is in a shared folder that ignores owners.
func testMacOS(t *testing.T, u user) {
	slice.Of(t, "modern-2")
	release := string(must(os.ReadFile("/etc/os-release")))
	write(t, "/etc/os-release", `PRETTY_NAME="Docker Desktop"`+"\n")
	t.Cleanup(func() { write(t, "/etc/os-release", release) })
	share := u.home + "/share"
	mustRun(t, "/", "mkdir", share, "/home/mac")
	mustRun(t, "/", "bindfs", "--force-user=user", "--force-group=user", "--chown-ignore", "--chgrp-ignore", "/home/mac",
		share)
	p := newProject(t, u, share+"/mac")

	out, err := p.try(t, "pawskind", "doctor", "--platform", "--set", "dataIn=folder")
	require.Error(t, err)
	require.Contains(t, out, "PostgreSQL would refuse its files in the project's folder")
	out, err = p.try(t, "pawskind", "up", "--yes", "--set", "dataIn=folder")
	require.Error(t, err)
	require.Contains(t, out, "ERR_SYS_019")
	require.Contains(t, p.pawskind(t, "doctor", "--platform"), "in a virtual machine")

	p.workDay(t)
	require.Empty(t, must(filepath.Glob(p.folder+"/.local/data/mac/*/data-*/*")), "the share has no data")
	p.run(t, "docker", "volume", "prune", "--all", "--force")
	p.up(t)
	p.requireOrders(t, "saved")

	other := newProject(t, u, share+"/other")
	out, err = other.try(t, "pawskind", "down", "--name", "mac")
	require.Error(t, err)
	require.Contains(t, out, "belongs to another project")

	p.pawskind(t, "backup", "--verify")
	p.sql(t, "INSERT INTO orders VALUES ('later')")
	p.pawskind(t, "down")
	p.pawskind(t, "snapshot", "restore", "morning", "--yes")
	p.requireOrders(t, "saved")
	p.pawskind(t, "snapshot", "undo", "--yes")
	p.requireOrders(t, "later saved")
	require.Contains(t, p.pawskind(t, "cleanup", "--list"), "snapshot morning")
	p.remove(t)
}

// The project's own images are pulled, and keep their extensions and modules after a failover. An image that its
// registry lacks is named, and pawskind's packages run in its place.
func testServers(t *testing.T, u user) {
	slice.Of(t, "modern-4")
	p := newProject(t, u, u.home+"/servers")
	write(t, p.folder+"/compose.yaml", strings.Replace(composeFile, "image: postgres:17", "image: "+extendedImage, 1))
	require.NotContains(t, p.up(t), "pawskind's packages")
	p.sql(t, "CREATE EXTENSION pg_cron; CREATE TABLE seen AS SELECT hll_add(hll_empty(), hll_hash_integer(1)) AS users")
	p.pawskind(t, "drill", "leader-kill", "--yes")
	p.pawskind(t, "drill", "redis-kill", "--yes")
	require.Equal(t, "1", p.sql(t, "SELECT hll_cardinality(users) FROM seen"))
	require.Contains(t, p.pawskind(t, "redis-cli", "--", "greeting.get"), "hello")
	p.sql(t, "CREATE TABLE ticks (); SELECT cron.schedule('1 second', 'INSERT INTO ticks DEFAULT VALUES')")
	require.Eventually(t, func() bool { return p.sql(t, "SELECT count(*) FROM ticks") != "0" }, time.Minute, time.Second,
		"the new leader runs the jobs")
	require.Contains(t, p.pawskind(t, "upgrade", "postgres"), "is the newest version")
	p.remove(t)

	write(t, p.folder+"/compose.yaml", strings.Replace(composeFile, "image: postgres:17", "image: postgres:17-gone", 1))
	require.Regexp(t, "db is PostgreSQL 17.* of pawskind's packages.*postgres:17-gone cannot be used", p.up(t))
	p.remove(t)
}

// A running stack returns with the engine, also an app that exits with status 0 at a shutdown. A stopped one does not,
// nor a script that had finished. The node of a second worktree begins with the images of the first.
func testEngineRestart(t *testing.T, u user) {
	slice.Of(t, "modern-5")
	p := newProject(t, u, u.home+"/restarted")
	script := "  seed: {image: " + pulledImage + ", command: [date]}\n"
	write(t, p.folder+"/compose.yaml", strings.Replace(composeFile, "  db:\n", script+"  db:\n", 1))
	require.Contains(t, p.up(t), "loading images")
	scriptEnd := func() string {
		return p.run(t, "docker", "exec", p.node, "kubectl", "get", "pods", "--all-namespaces",
			"--selector=paws360.io/component=seed", `--output=jsonpath={.items[*].metadata.annotations.paws360\.io/ended}`)
	}
	require.Eventually(t, func() bool { return scriptEnd() != "" }, time.Minute, time.Second)
	ended := scriptEnd()
	p.sql(t, "CREATE TABLE orders AS SELECT 'saved' AS name")
	for range 2 {
		stopDaemon()
		startDaemon(t)
		serves(t, builtPort, "built")
		serves(t, pulledPort, "pulled")
		p.pawskind(t, "health", "--wait")
		p.requireOrders(t, "saved")
		require.Equal(t, ended, scriptEnd(), "the script has not run again")
	}

	p.pawskind(t, "stop")
	stopDaemon()
	startDaemon(t)
	require.Contains(t, p.pawskind(t, "status"), "is stopped")
	p.up(t)
	p.pawskind(t, "stop")

	second := p
	second.folder = p.folder + "-second"
	for _, line := range []string{
		"init", "add .", "-c user.name=test -c user.email=test@example.org commit -m shop", "worktree add " + second.folder,
	} {
		p.run(t, "git", strings.Fields(line)...)
	}
	require.NotContains(t, second.pawskind(t, "up", "--yes"), "loading images")
	second.pawskind(t, "reset", "--confirm", "yes-delete-all-data")
	p.remove(t)
}

// On ZFS, kind gives its nodes the snapshotter that this variable chooses.
func testZFS(t *testing.T, u user) {
	slice.Of(t, "modern-2")
	p := newProject(t, u.with("KIND_EXPERIMENTAL_CONTAINERD_SNAPSHOTTER=native"), u.home+"/native")
	p.up(t, "--profile", "fast")
	serves(t, builtPort, "built")
	p.remove(t)
}

func testPodman(t *testing.T) {
	slice.Of(t, "modern-3")
	u := startPodman(t)
	p := newProject(t, u, u.home+"/fedora")
	t.Log(p.pawskind(t, "doctor", "--platform"))
	p.workDay(t)
	p.up(t)
	p.requireOrders(t, "saved")
	limit := p.run(t, "podman", "exec", p.node, "sh", "-c",
		"cat /sys/fs/cgroup/pids.max 2>/dev/null || cat /sys/fs/cgroup/pids/pids.max")
	require.Regexp(t, "(?m)^max$", limit, "a node can have any number of threads")
	p.remove(t)
}
