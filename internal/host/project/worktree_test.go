package project

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// repository returns the project's folder in a repository with a linked worktree for each name, and those in them.
func repository(t *testing.T, config string, names ...string) (first string, linked []string) {
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	top := Resolve(t.TempDir())
	first = filepath.Join(top, "shop", "app")
	require.NoError(t, os.MkdirAll(first, 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(first, File), []byte("name: shop\n"+config), 0o644))
	git := func(args ...string) {
		user := []string{"-C", filepath.Dir(first), "-c", "user.name=test", "-c", "user.email=test@example.org"}
		out, err := exec.Command("git", append(user, args...)...).CombinedOutput()
		require.NoError(t, err, "%s", out)
	}
	git("init")
	git("add", ".")
	git("commit", "-m", "first")
	for _, name := range names {
		git("worktree", "add", "--detach", filepath.Join(top, name))
		linked = append(linked, filepath.Join(top, name, "app"))
	}
	return first, linked
}

// started loads a project and stores its ports, as a start does.
func started(t *testing.T, root string, flags map[string]string, busy ...int) *Config {
	c, err := Load(root, nil, flags)
	require.NoError(t, err)
	c = c.Avoiding(busy).With(Stack{Apps: slices.Clone(c.Apps)}, nil)
	require.NoError(t, errors.Join(c.Unread, c.KeepPorts(), c.Known().Remember()))
	return c
}

func TestLoad_GivesEachWorktreeItsNameAndPorts(t *testing.T) {
	const apps = "apps:\n  web: {hostPort: 3000, env: {API: 'http://localhost:8080/v1'}}\n  api: {hostPort: 8080}\n"
	first, linked := repository(t, apps, "shop-cart", "Fix_#12", strings.Repeat("long", 12))
	c := started(t, first, nil)
	require.Equal(t, []any{"shop", 5432, 3000}, []any{c.Name, c.Ports.Postgres, c.HostPort("web")})
	require.Empty(t, c.Stack.Notes)
	seen := map[any]bool{c.Name: true, 5432: true, 6379: true, 3000: true, 8080: true}
	for _, root := range linked {
		c := started(t, root, nil)
		require.Regexp(t, clusterName, c.Name)
		require.Equal(t, []string{"shop", first}, []string{c.Project, c.Worktree.First})
		for _, own := range []any{c.Name, c.Ports.Postgres, c.Ports.Redis, c.HostPort("web"), c.HostPort("api")} {
			require.False(t, seen[own], own)
			seen[own] = true
		}
		require.Contains(t, c.Stack.Notes[0].Text, "API of web names port 8080")
		require.Equal(t, c.HostPorts(), started(t, root, nil).HostPorts(), "they stay")
		require.Equal(t, c.HostPorts(), started(t, root, map[string]string{"name": c.Name}).HostPorts())
	}
	require.Equal(t, "shop-cart", started(t, linked[0], nil).Name)
	require.Equal(t, 5555, started(t, linked[0], map[string]string{"ports.postgres": "5555"}).Ports.Postgres)
	require.Len(t, AllKnown(), 4)
}

func TestLoad_KeepsTheNameUnderWhichAWorktreeHasRun(t *testing.T) {
	_, linked := repository(t, "", "cart")
	c := started(t, linked[0], map[string]string{"name": "shop"})
	require.NoError(t, os.MkdirAll(c.ClusterData(), 0o755))
	c = started(t, linked[0], nil)
	require.Equal(t, []any{"shop", 5432}, []any{c.Name, c.Ports.Postgres})
}

func TestLoad_NeverGivesAWorktreeTheDataOfTheMainOne(t *testing.T) {
	shared := t.TempDir()
	first, linked := repository(t, "dataDir: "+shared+"\n", "cart", "shop/.trees/old")
	require.NoError(t, os.MkdirAll(started(t, first, nil).ClusterData(), 0o755))
	require.NoError(t, os.WriteFile(started(t, linked[0], nil).CAFile(), nil, 0o644))
	require.Equal(t, "shop-cart", started(t, linked[0], nil).Name, "after a reset, it has no data")

	above := filepath.Join(filepath.Dir(first), File)
	require.NoError(t, os.Rename(filepath.Join(linked[1], File), above))
	require.Empty(t, started(t, linked[1], nil).File, "its branch has no file")
}

func TestAvoiding_MovesOnlyPortsThatNobodyAskedFor(t *testing.T) {
	root, _ := repository(t, "ports: {redis: 6379}\napps:\n  web: {hostPort: 5433}\n")
	c := started(t, root, nil, 5432, 6379, 5433)
	require.Greater(t, c.Ports.Postgres, 5433)
	require.Equal(t, []int{6379, 5433}, []int{c.Ports.Redis, c.HostPort("web")})
	require.Equal(t, c.Ports, started(t, root, nil).Ports, "it stays there")
	require.Equal(t, 5432, started(t, root, map[string]string{"ports.postgres": "5432"}).Ports.Postgres)
}

func TestIsGone(t *testing.T) {
	k := Known{Folder: filepath.Join(t.TempDir(), "shop")}
	require.True(t, k.IsGone())
	require.NoError(t, os.MkdirAll(filepath.Join(k.Folder, LocalFolder, "data"), 0o755))
	require.True(t, k.IsGone(), "git could not delete the data")
	require.NoError(t, os.WriteFile(filepath.Join(k.Folder, LocalFolder, "secrets.env"), nil, 0o600))
	require.False(t, k.IsGone())
}

func TestLoad_GivesTheUsualPortsAfterPortsAuto(t *testing.T) {
	root, _ := repository(t, "")
	require.NotEqual(t, 5432, started(t, root, map[string]string{"ports": "auto"}).Ports.Postgres)
	require.Equal(t, 5432, started(t, root, nil).Ports.Postgres)
}

func TestLoad_KeepsWorktreesWithSimilarNamesApart(t *testing.T) {
	_, linked := repository(t, "", "shop-cart", "cart")
	config := os.Getenv("XDG_CONFIG_HOME")
	_, ofClone := repository(t, "", "cart")
	t.Setenv("XDG_CONFIG_HOME", config)
	var names []string
	for _, root := range append(linked, ofClone...) {
		prepared(t, root, nil)
		names = append(names, started(t, root, nil).Name)
	}
	require.Equal(t, "shop-cart", names[0])
	require.Len(t, slices.Compact(slices.Sorted(slices.Values(names))), 3)
	started(t, linked[0], nil).Known().Forget()
	require.Equal(t, names[1], started(t, linked[1], nil).Name, "it stays when the other one is reset")
}

func TestLoad_KeepsTheNameOfAWorktreeWhoseMainOneIsMoved(t *testing.T) {
	first, linked := repository(t, "", "cart")
	require.NoError(t, os.Rename(filepath.Dir(first), filepath.Dir(first)+"-moved"))
	c := started(t, linked[0], nil)
	require.Equal(t, "shop-cart", c.Name)
	require.True(t, c.Worktree.Broken)
}

func TestLoad_GivesAWorktreeWithACopiedLocalFolderItsOwnName(t *testing.T) {
	for _, config := range []string{"", "dataDir: " + t.TempDir() + "\n"} {
		for _, hasID := range []bool{false, true} {
			first, linked := repository(t, config, "cart")
			c, err := Load(first, nil, nil)
			require.NoError(t, err)
			withData(t, c, hasID)
			copyFolder(t, c.Local(), linked[0])
			for range 2 { // the first command gives it an ID
				require.Equal(t, "shop-cart", prepared(t, linked[0], nil).Name)
			}
		}
	}
}

func TestLoad_FindsTheMainWorktreeOfASubmodule(t *testing.T) {
	first, _ := repository(t, "")
	top := Resolve(t.TempDir())
	const script = `git init -q super && cd super && git -c protocol.file.allow=always submodule -q add "$0" shop &&
		git -C shop worktree add -q --detach ../../cart`
	add := exec.Command("sh", "-c", script, filepath.Dir(first))
	add.Dir = top
	out, err := add.CombinedOutput()
	require.NoError(t, err, "%s", out)
	require.Equal(t, top+"/super/shop/app", started(t, top+"/cart/app", nil).Worktree.First)
}

func TestPrepare_LetsAWorktreeLinkToTheLocalFolderOfTheMainOne(t *testing.T) {
	first, linked := repository(t, "", "cart")
	require.NoError(t, os.Symlink(withData(t, At(first), false).Local(), At(linked[0]).Local()))
	cart := prepared(t, linked[0], nil)
	require.Equal(t, "shop-cart", cart.Name)
	require.Equal(t, prepared(t, first, nil).ID(), cart.ID())
}

func TestLoad_KeepsSimilarWorktreesApartThatShareTheLocalFolder(t *testing.T) {
	first, linked := repository(t, "", "cart", "shop-cart")
	var names []string
	for _, root := range linked {
		require.NoError(t, os.Symlink(prepared(t, first, nil).Local(), At(root).Local()))
		withData(t, prepared(t, root, nil), true)
		names = append(names, started(t, root, nil).Name)
	}
	require.NotEqual(t, names[0], names[1])
	for i, root := range linked {
		require.Equal(t, names[i], prepared(t, root, nil).Name)
	}
}
