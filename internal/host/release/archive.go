//go:build release

package release

import _ "embed"

// hack/release/build.sh writes these files.
var (
	//go:embed packed.tar.gz
	archive []byte
	//go:embed packed.sha256
	digest string
)
