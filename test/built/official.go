package built

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/images"
)

// Images that are laid out like official ones. testdata/official/Dockerfile describes them.
const (
	OfficialPostgres = "postgres"
	ExtendedPostgres = "extended"
	BusyBoxPostgres  = "busybox"
	ValkeyWithModule = "valkey"
)

// Official returns a name of one of them that shows its server and its version. It builds a missing image.
func Official(t testing.TB, name string) string {
	t.Helper()
	builder := newBuilder(t)
	building.Lock()
	defer building.Unlock()
	ref, err := builder.EnsureImage(t.Context(), images.Image{
		Name: "official/" + name, Context: "test/built/testdata/official", Target: name, Suite: "trixie",
	})
	require.NoError(t, err)
	tag := "example.test/" + name + "/postgres:17"
	if name == ValkeyWithModule {
		tag = "example.test/module/valkey:8"
	}
	require.NoError(t, builder.Engine.Run(t.Context(), "tag", ref, tag))
	return tag
}
