# Unpacks the image archives in /bake/images into the containerd of this node image.
#
# The engine copies a node image's /var into a volume for every new node. To keep /var small, the
# unpacked layers are in /opt/pawskind/layers, and containerd's folder contains links to them.
# Nothing is copied then, and all nodes of a cluster share the layers.
set -euo pipefail

store=/var/lib/containerd
snapshots=io.containerd.snapshotter.v1.overlayfs/snapshots
layers=/opt/pawskind/layers
platform=linux/$(dpkg --print-architecture)

# Unpacking needs overlayfs, which does not work on top of the container's own overlay. Use the
# volume.
work=/bake/containerd
mkdir -p "$store"
cp -a "$store" "$work"
containerd --root "$work" --state /bake/state >/bake/containerd.log 2>&1 &
daemon=$!
until ctr version >/dev/null 2>&1; do
  kill -0 "$daemon" 2>/dev/null || { tail -n 5 /bake/containerd.log >&2; exit 1; }
  sleep 0.05
done
for archive in /bake/images/*.tar; do
  ctr --namespace k8s.io images import --local --discard-unpacked-layers --platform "$platform" \
    --label io.cri-containerd.pinned=pinned "$archive" >/bake/import.log 2>&1 || {
    tail -n 3 /bake/import.log >&2
    exit 1
  }
done
# Collect the archived layers of the unpacked images now. The layers of other images must stay: kind's own node image
# has those of Kubernetes only as archives.
ctr --namespace k8s.io leases create --id collect >/dev/null
ctr --namespace k8s.io leases delete --sync collect >/dev/null
kill "$daemon"
wait "$daemon" || true

mkdir -p "$layers"
for snapshot in "$work/$snapshots"/*; do
  [ -L "$snapshot" ] && continue
  # Overlayfs stores a deletion as a character device 0, 0.
  if find "$snapshot" -type c -exec stat -c %t:%T {} + | grep -qx 0:0; then
    echo "a layer deletes files of the layer below it: flatten its image first" >&2
    exit 1
  fi
  mv "$snapshot" "$layers/${snapshot##*/}"
  ln -s "$layers/${snapshot##*/}" "$snapshot"
done
rm -rf "$work/tmpmounts" "$work"/io.containerd.content.v1.content/ingest/*
cp -au "$work/." "$store"

# The node uses the Kubernetes programs of the shared layer.
kubernetes=$(find "$layers" -path '*/fs/usr/local/bin/kubernetes' -print -quit)
if [ -n "$kubernetes" ]; then
  for program in kubelet kubeadm kubectl; do
    ln -sf "$kubernetes" "/usr/bin/$program"
  done
fi
