package release

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/noregistry"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/test/slice"
)

// patroniConfig is a member of PostgreSQL that finds etcd in its own network.
const patroniConfig = `
scope: arm64
name: first
etcd3: {host: "127.0.0.1:2379"}
restapi: {listen: "127.0.0.1:8008", connect_address: "first:8008"}
bootstrap: {dcs: {ttl: 90, retry_timeout: 30}, initdb: [no-sync]}
postgresql:
  listen: 127.0.0.1:5432
  connect_address: first:5432
  data_dir: /tmp/data
  parameters: {unix_socket_directories: /tmp}
  authentication: {superuser: {username: postgres}, replication: {username: replicator}}
`

// TC-037: the images of a stack are built for arm64 from their own Dockerfiles, and their servers work. On another
// processor, QEMU runs them.
func TestImages_RunOnARM64(t *testing.T) {
	slice.Of(t, "arm64")
	a := newARM64(t)
	etcd := a.start(t, images.Etcd, "none", "etcd --data-dir=/tmp/etcd")
	postgres := a.start(t, images.Postgres(images.DefaultPostgres, false), "container:"+etcd,
		"echo '"+patroniConfig+"' >/tmp/patroni.yml && exec patroni /tmp/patroni.yml")
	// Redis looks for a bug of arm64 kernels, and finds it in QEMU.
	redis := a.start(t, images.Redis, "none", "redis-server --dir /tmp --ignore-warnings ARM64-COW-BUG")

	a.await(t, postgres, "curl -sf http://127.0.0.1:8008/primary", `"role": "primary"`)
	a.await(t, postgres, `psql -At -h /tmp -c "CREATE EXTENSION IF NOT EXISTS vector" \
		-c "SELECT '[0,3]'::vector <-> '[4,0]', version()"`, "5|PostgreSQL 17")
	a.await(t, postgres, `psql -At -h /tmp -c "SELECT version()"`, "aarch64")
	a.await(t, etcd, "/usr/bin/etcdctl get /service/arm64/leader --print-value-only", "first")
	a.await(t, redis, "redis-cli set processor $(uname -m) && redis-cli get processor", "aarch64")
	a.await(t, redis, "member install /tmp/member && echo copied", "copied")
	run(t, a.Root, a.Engine.Kind, "run", "--rm", "--network=none", a.build(t, images.Manager), "--help")
}

// arm64 builds and starts images for that processor.
type arm64 struct {
	*images.Builder
	// programs is the folder with the programs of the images.
	programs string
}

func newARM64(t *testing.T) arm64 {
	t.Helper()
	root, err := filepath.Abs("../..")
	require.NoError(t, err)
	used, err := engine.Detect(t.Context(), os.Getenv("PAWSKIND_PROVIDER"))
	require.NoError(t, err)
	bar := progress.New(t.Output(), progress.Style{Quiet: true}) // its estimates are for builds without emulation
	t.Cleanup(func() { bar.Finish() })
	a := arm64{&images.Builder{Engine: used, Root: root, Progress: bar}, t.TempDir()}
	require.NoError(t, noregistry.Debian{Engine: used, Progress: bar, Suite: "trixie", ARM64: true}.Provide(t.Context()))
	run(t, root, "env", "GOOS=linux", "GOARCH=arm64", "go", "build", "-o", a.programs+"/bin/",
		"./cmd/manager", "./cmd/agent", "./cmd/member", "./cmd/pause")
	return a
}

// build builds an image of the catalogue with the Debian and the programs of arm64, and returns its reference.
func (a arm64) build(t *testing.T, name string) string {
	t.Helper()
	image, err := images.Find(name)
	require.NoError(t, err)
	t.Logf("building %s", name)
	ref, err := a.EnsureImage(t.Context(), a.convert(t, image))
	require.NoError(t, err)
	return ref
}

// convert returns an image, and those that it is built on, for arm64.
func (a arm64) convert(t *testing.T, image images.Image) images.Image {
	t.Helper()
	if image.Name == images.Manager {
		image.Context = a.programs
	} else {
		recipe, err := os.ReadFile(filepath.Join(a.Root, image.Context, "Dockerfile"))
		require.NoError(t, err)
		image.Recipe = []byte(strings.ReplaceAll(string(recipe), "FROM debian:", "FROM docker.io/arm64v8/debian:"))
	}
	if image.Member {
		member, err := os.ReadFile(filepath.Join(a.programs, "bin/member"))
		require.NoError(t, err)
		files := map[string][]byte{"member": member}
		maps.Copy(files, image.Files)
		image.Files = files
	}
	bases := map[string]images.Image{}
	for argument, base := range image.Bases {
		bases[argument] = a.convert(t, base)
	}
	image.Name, image.Suite, image.Bases = "arm64/"+image.Name, "", bases
	return image
}

// start builds an image, runs a script in it until the test ends, and returns the container.
func (a arm64) start(t *testing.T, name, network, script string) string {
	t.Helper()
	id := strings.TrimSpace(
		run(t, a.Root, a.Engine.Kind, "run", "--detach", "--network="+network, a.build(t, name), "sh", "-c", script))
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("%s:\n%s", name, run(t, a.Root, "sh", "-c", a.Engine.Kind+" logs --tail=30 "+id+" 2>&1"))
		}
		require.NoError(t, a.Engine.Remove(context.WithoutCancel(t.Context()), id))
	})
	return id
}

// await waits until a script in a container prints a text.
func (a arm64) await(t *testing.T, container, script, text string) {
	t.Helper()
	require.EventuallyWithT(t, func(c *assert.CollectT) {
		out, err := a.Engine.Output(t.Context(), "exec", container, "sh", "-c", script)
		require.NoError(c, err)
		require.Contains(c, string(out), text)
	}, 3*time.Minute, time.Second, script)
}
