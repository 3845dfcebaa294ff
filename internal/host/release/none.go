//go:build !release

package release

// Programs of a checkout use the sources there.
var (
	archive []byte
	digest  string
)
