package images

import (
	"archive/tar"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/engine/enginetest"
	"github.com/paws360/pawskind/internal/host/progress"
)

func builderWith(t *testing.T, cases string) (*Builder, enginetest.Fake) {
	t.Helper()
	e := enginetest.New(t, "docker", cases)
	return &Builder{Engine: e.Engine, Root: t.TempDir(), Progress: progress.New(io.Discard, progress.Style{})}, e
}

var onDebian = Image{Name: "shop", Suite: "trixie", Recipe: []byte("FROM debian:trixie-slim\n")}

// macOS has none of GNU's tools, and Docker Desktop has a context of its own.
func TestBuild_NeedsOnlyTheEngine(t *testing.T) {
	t.Setenv("PATH", "")
	b, e := builderWith(t, "'image inspect'*) exit 1 ;; 'context show') echo desktop-linux ;;")
	require.NoError(t, b.Build(t.Context(), onDebian, "shop:1"))
	require.Contains(t, e.Calls(), "pull docker.io/library/debian:trixie-slim")
	require.Contains(t, e.Calls(), "buildx build --builder=desktop-linux")
}

func TestBuild_MakesNoDebianAfterARefusal(t *testing.T) {
	t.Setenv("PATH", "")
	b, _ := builderWith(t, "'image inspect'*) exit 1 ;; pull*) "+enginetest.RateLimit+" ;;")
	err := b.Build(t.Context(), onDebian, "shop:1")
	require.ErrorContains(t, err, "toomanyrequests")
	require.NotContains(t, err.Error(), "mmdebstrap")
}

func TestPullPublished_BuildsOnlyIfNoRegistryAnswers(t *testing.T) {
	pull := func(answer string) ([]Image, error) {
		b, _ := builderWith(t, "pull*) "+answer+" ;;")
		list := `{"images": [{"ref": "etcd:1", "published": "hub.example/etcd"}]}`
		require.NoError(t, os.MkdirAll(filepath.Join(b.Root, "images"), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(b.Root, publishedFile), []byte(list), 0o644))
		return b.pullPublished(t.Context(), []Image{{Name: Etcd}}, map[string]string{Etcd: "etcd:1"})
	}
	_, err := pull(enginetest.RateLimit)
	require.ErrorContains(t, err, "toomanyrequests")
	rest, err := pull(enginetest.NoDNS)
	require.NoError(t, err)
	require.Len(t, rest, 1)
}

func TestLoad_ImportsOnePlatformForTheNodesSnapshotter(t *testing.T) {
	b, e := builderWith(t, `*config.toml*) echo '  snapshotter = "native"' ;;`)
	b.Engine.Architecture = "arm64"
	require.NoError(t, b.Load(t.Context(), []string{"node"}, []string{"shop:1"}))
	require.Contains(t, e.Calls(), "import --local --platform=linux/arm64 --snapshotter=native")
	require.NotContains(t, e.Calls(), "--all-platforms")
}

func TestLacks_SkipsLayersThatTheNodeHas(t *testing.T) {
	d := destination{content: contentSizes("sha256:aa 29.8MB 2 hours -\nsha256:cc 1.2kB 2 hours -\n")}
	require.False(t, d.lacks(&tar.Header{Name: "blobs/sha256/aa", Size: 29 << 20}))
	require.True(t, d.lacks(&tar.Header{Name: "blobs/sha256/bb", Size: 29 << 20}))
	require.True(t, d.lacks(&tar.Header{Name: "blobs/sha256/cc", Size: 1200}))
	require.True(t, d.lacks(&tar.Header{Name: "aa/layer.tar", Size: 29 << 20}))
}

func TestReleaseWorkflow_BuildsAllThatItPublishes(t *testing.T) {
	find := func(file, pattern string) []string {
		content, err := os.ReadFile(filepath.Join("../../..", file))
		require.NoError(t, err)
		return strings.Fields(regexp.MustCompile(pattern).FindStringSubmatch(string(content))[1])
	}
	built := find(".github/workflows/release.yml", `images build (.+)`)
	for _, name := range find("hack/release/publish.sh", `names="(.+)"`) {
		if image, err := Find(name); err != nil || image.Rare {
			require.Contains(t, built, name)
		}
	}
}
