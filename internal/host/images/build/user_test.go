package build

import (
	"archive/tar"
	"bytes"
	"errors"
	"io"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestResolve(t *testing.T) {
	const passwd = "root:x:0:0:root:/root:/bin/sh\nnode:x:1000:1001::/home/node:/bin/sh\n"
	const groups = "root:x:0:\nstaff:x:50:node\n"
	for user, want := range map[string][2]int{
		"": {0, 0}, "root": {0, 0}, "node": {1000, 1001}, "1000": {1000, 1001}, "node:staff": {1000, 50},
		"2000": {2000, 0}, "2000:3000": {2000, 3000}, "node:3000": {1000, 3000},
	} {
		uid, gid, err := resolve(user, passwd, groups)
		require.NoError(t, err, user)
		require.Equal(t, want, [2]int{uid, gid}, user)
	}
	_, _, err := resolve("nobody", passwd, groups)
	require.EqualError(t, err, "/etc/passwd has no user nobody")
	_, _, err = resolve("node:wheel", passwd, groups)
	require.EqualError(t, err, "/etc/group has no group wheel")
}

func TestChown_LeavesOutWhatIsOnlyRead(t *testing.T) {
	var in, out bytes.Buffer
	archive := tar.NewWriter(&in)
	for _, h := range []tar.Header{
		{Name: "app/", Typeflag: tar.TypeDir, Mode: 0o700},
		{Name: "app/data.db", Mode: 0o644, Size: 3},
		{Name: "app/big.jar", Mode: 0o644, Size: bigFile + 1},
		{Name: "app/big.key", Mode: 0o600, Size: bigFile + 1},
		{Name: "app/node_modules/", Typeflag: tar.TypeDir, Mode: 0o755},
		{Name: "app/node_modules/a.js", Mode: 0o644, Size: 1},
		{Name: "app/link", Typeflag: tar.TypeSymlink, Linkname: "data.db"},
	} {
		require.NoError(t, archive.WriteHeader(&h))
		_, err := archive.Write(make([]byte, h.Size))
		require.NoError(t, err)
	}
	require.NoError(t, archive.Close())

	owned := tar.NewWriter(&out)
	require.NoError(t, chown(owned, &in, "/srv"))
	require.NoError(t, owned.Close())
	var names []string
	for read := tar.NewReader(&out); ; {
		header, err := read.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		require.NoError(t, err)
		require.Equal(t, [2]int{appUser, appUser}, [2]int{header.Uid, header.Gid})
		names = append(names, header.Name)
	}
	require.Equal(t, []string{"srv/app", "srv/app/data.db", "srv/app/big.key", "srv/app/node_modules"}, names)
}

func TestConfigImage(t *testing.T) {
	var c config
	c.Config.User, c.Config.WorkingDir = "10001:10002", "/app"
	c.Config.ExposedPorts = map[string]struct{}{"8080/tcp": {}, "3000": {}, "53/udp": {}}
	c.Config.Volumes = map[string]struct{}{"/data": {}}
	c.Config.Labels = map[string]string{wayLabel: "why"}
	require.Equal(t, Image{
		Ref: "a:1", User: 10001, Group: 10002, Ports: []int{3000, 8080}, WorkingDir: "/app",
		Volumes: []string{"/data"}, Way: "why",
	}, c.image("a:1"))
}

func TestResolveGroups_TakesNamesAndNumbers(t *testing.T) {
	const groups = "root:x:0:\nstaff:x:50:node\n"
	numbers, err := resolveGroups([]string{"staff", "4321"}, groups)
	require.NoError(t, err)
	require.Equal(t, []int64{50, 4321}, numbers)
	_, err = resolveGroups([]string{"docker"}, groups)
	require.EqualError(t, err, "/etc/group has no group docker")
}
