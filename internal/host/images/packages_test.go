package images

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/member/serverimage"
)

// The C library decides how texts are sorted, so the images of earlier releases keep their Debian.
func TestCatalogue_BuildsEachServerFromPackagesThatHaveIt(t *testing.T) {
	for name, want := range map[string][3]string{
		"patroni-14":        {"trixie", "locales", "postgresql=14 pgvector"},
		"patroni-15":        {"bookworm", "postgresql-15", ""},
		"patroni-15-conda":  {"trixie", "locales", "postgresql=15 pgvector"},
		"patroni-17":        {"trixie", "postgresql-17-pgvector", ""},
		"postgis-18":        {"trixie", "locales", "postgresql=18 pgvector postgis"},
		"postgis-18-debian": {"forky", "postgresql-18-postgis-3", ""},
		"redis":             {"trixie", "redis-server", ""},
		"redis-7.2":         {"trixie", "", "redis-server=7.2"},
		"valkey-8":          {"trixie", "valkey-server", ""},
	} {
		image, err := Find(name)
		require.NoError(t, err)
		server := image.Bases[ServerArgument]
		require.Equal(t, want[0], server.Suite, name)
		require.Contains(t, server.Args["DEBIAN"], want[1], name)
		require.Equal(t, want[2], server.Args["CONDA"], name)
		require.Equal(t, name != "patroni-17" && name != "redis", image.Rare, name)
	}
}

func TestRedisPackages_AreTheNearest(t *testing.T) {
	for release, want := range map[string]string{
		"": "redis", "6.2": "redis-7.0", "7": "redis-7.4", "7.2": "redis-7.2", "8.2": "redis", "10": "redis",
	} {
		require.Equal(t, want, RedisPackages(serverimage.Redis, release).Name(), release)
	}
	for release, want := range map[string]string{"": "valkey-9", "7.2": "valkey-8", "8": "valkey-8", "9.0": "valkey-9"} {
		require.Equal(t, want, RedisPackages(serverimage.Valkey, release).Name(), release)
	}
}

func TestRef_ChangesWithABase(t *testing.T) {
	image := func(base string) Image {
		return Image{Name: "a", Recipe: []byte("FROM $B"), Bases: map[string]Image{"B": {Name: "b", Recipe: []byte(base)}}}
	}
	first, err := Ref("", image("FROM one"))
	require.NoError(t, err)
	second, err := Ref("", image("FROM two"))
	require.NoError(t, err)
	require.NotEqual(t, first, second)
}
