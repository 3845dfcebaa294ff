package images

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOutdated_FindsAllNamesOfOldImages(t *testing.T) {
	const table = `REF TYPE DIGEST SIZE
import-1@sha256:a m sha256:a 1
sha256:id m sha256:a 1
pawskind.invalid/shop/api:1 m sha256:a 1
pawskind.invalid/shop/api:2 m sha256:b 1
sha256:other m sha256:b 1
pawskind.invalid/shop/same:0 m sha256:b 1
pawskind.invalid/shop-two/api:1 m sha256:c 1
pawskind.invalid/etcd:1 m sha256:d 1
`
	require.Equal(t,
		[]string{"import-1@sha256:a", "sha256:id", "pawskind.invalid/shop/api:1", "pawskind.invalid/shop/same:0"},
		outdated(table, "shop", []string{"pawskind.invalid/shop/api:2"}))
}

func TestSizeOf_CountsAnImageOnce(t *testing.T) {
	const table = `REF TYPE DIGEST SIZE PLATFORMS LABELS
import-1@sha256:a m sha256:a 1.5 MiB linux/amd64 -
pawskind.invalid/shop/api:1 m sha256:a 1.5 MiB linux/amd64 -
pawskind.invalid/shop/api:2 m sha256:b 2.0 KiB linux/amd64 -
pawskind.invalid/etcd:1 m sha256:d 54.0 MiB linux/amd64 -
`
	count, bytes := sizeOf(table,
		[]string{"import-1@sha256:a", "pawskind.invalid/shop/api:1", "pawskind.invalid/shop/api:2"})
	require.Equal(t, 2, count)
	require.Equal(t, int64(3<<19+2<<10), bytes)
}
