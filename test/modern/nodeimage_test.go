package modern

import (
	"context"
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/noregistry"
)

// layOut stores the system images without unpacking them, and gives the node Kubernetes' binaries as files.
const layOut = `set -eu
containerd --state /parts/state >/parts/log 2>&1 &
until ctr version >/dev/null 2>&1; do sleep 0.1; done
ctr --namespace k8s.io images import --local --no-unpack --label io.cri-containerd.pinned=pinned \
  /parts/images/system.tar
kill $! && wait
cd /parts
tar -xf images/system.tar
tar -xf "$(jq -r '.[0].Layers[0]' manifest.json)" usr/local/bin
install usr/local/bin/kubernetes /usr/bin/kubelet
ln /usr/bin/kubelet /usr/bin/kubeadm
ln /usr/bin/kubelet /usr/bin/kubectl`

// nodeLikeKinds returns a node image of the binaries that are compiled here, laid out as kind lays out its own.
func nodeLikeKinds(t *testing.T, b *images.Builder) string {
	t.Helper()
	ctx, e := t.Context(), b.Engine
	built, err := noregistry.NodeImage(noregistry.Build{Engine: e, Root: b.Root, Progress: b.Progress})
	require.NoError(t, err)
	ref := fmt.Sprintf("%s/modern/node:%.6x", engine.LocalRegistry, sha256.Sum256([]byte(built.Ref+layOut)))
	if e.HasImage(ctx, ref) {
		return ref
	}
	parts, err := built.Parts(ctx, t.TempDir())
	require.NoError(t, err)
	out, err := e.Output(ctx, "create", "--network=none", "--mount=type=volume,dst=/parts", "--entrypoint=bash",
		parts.Base, "-c", layOut)
	require.NoError(t, err)
	container := strings.TrimSpace(string(out))
	defer func() { require.NoError(t, e.Remove(context.WithoutCancel(ctx), container)) }()
	for _, step := range [][]string{
		{"cp", parts.Images, container + ":/parts/images"},
		{"start", "--attach", container},
		{"cp", parts.Files + "/.", container + ":/"},
		{"commit", `--change=ENTRYPOINT ["/usr/local/bin/entrypoint", "/sbin/init"]`, "--change=CMD []", container, ref},
	} {
		require.NoError(t, e.Run(ctx, step...))
	}
	e.Prune(ctx, ref)
	return ref
}
