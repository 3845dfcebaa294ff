package node

import (
	"archive/tar"
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/images/bake"
)

// systemPath is the PATH in the system images.
const systemPath = "PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

// layerPrograms are the programs in the layer that all system images share.
var layerPrograms = []string{"kubernetes", "etcd", "coredns", "netd", "local-path-provisioner", "pause"}

// systemImages returns the images that kubeadm, containerd's configuration and the manifests refer
// to. They all share one layer with all programs, which is unpacked only once.
func systemImages(l bake.Layer) []bake.FlatImage {
	image := func(ref string, entrypoint ...string) bake.FlatImage {
		return bake.FlatImage{Ref: ref, Layer: l, Config: v1.Config{Env: []string{systemPath}, Entrypoint: entrypoint}}
	}
	list := []bake.FlatImage{
		image("registry.k8s.io/etcd:" + EtcdTag),
		image("registry.k8s.io/coredns/coredns:"+CoreDNSVersion, "/usr/local/bin/coredns"),
		image("registry.k8s.io/pause:"+PauseVersion, "/usr/local/bin/pause"),
		image(engine.LocalRegistry+"/netd:"+KubernetesVersion, "/usr/local/bin/netd"),
		image(engine.LocalRegistry+"/local-path-provisioner:"+LocalPathVersion, "/usr/local/bin/local-path-provisioner"),
		image(engine.LocalRegistry + "/local-path-helper:" + LocalPathVersion),
	}
	for _, program := range kubernetesPodPrograms {
		list = append(list, image("registry.k8s.io/"+program+":"+KubernetesVersion))
	}
	return list
}

// writeSystemImages writes the archive of the system images into a folder.
func (b *Image) writeSystemImages(ctx context.Context, base, work, folder string) error {
	tools, err := b.tools(ctx, base)
	if err != nil {
		return err
	}
	l, err := bake.WriteLayer(filepath.Join(work, "system-layer.tar"), func(out io.Writer) error {
		return b.writeSystemLayer(tar.NewWriter(out), tar.NewReader(bytes.NewReader(tools)))
	})
	if err != nil {
		return fmt.Errorf("write the layer of the system images: %w", err)
	}
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return err
	}
	if err := bake.WriteArchive(filepath.Join(folder, "system.tar"), systemImages(l)); err != nil {
		return fmt.Errorf("write the archive of the system images: %w", err)
	}
	return nil
}

func (b *Image) writeSystemLayer(w *tar.Writer, tools *tar.Reader) error {
	if err := copyEntries(w, tools); err != nil {
		return fmt.Errorf("add Debian's tools: %w", err)
	}
	tmp := &tar.Header{Typeflag: tar.TypeDir, Name: "tmp/", Mode: 0o1777, ModTime: bake.FixedTime}
	if err := w.WriteHeader(tmp); err != nil {
		return err
	}
	for _, program := range layerPrograms {
		if err := bake.AddFile(w, filepath.Join(b.bin, program), "usr/local/bin/"+program); err != nil {
			return err
		}
	}
	for _, name := range kubernetesPodPrograms {
		link := &tar.Header{
			Typeflag: tar.TypeSymlink,
			Name:     "usr/local/bin/" + name,
			Linkname: "kubernetes",
			Mode:     0o777,
			ModTime:  bake.FixedTime,
		}
		if err := w.WriteHeader(link); err != nil {
			return err
		}
	}
	return w.Close()
}

// tools returns a tar archive of the Debian programs that kube-proxy, netd and the storage helper
// need. They come from the base image.
func (b *Image) tools(ctx context.Context, base string) ([]byte, error) {
	script, err := os.Open(filepath.Join(b.Root, recipeFolder, "tools.sh"))
	if err != nil {
		return nil, err
	}
	defer func() { _ = script.Close() }()
	var out bytes.Buffer
	if err := b.Engine.Stream(ctx, script, &out, "run", "--rm", "-i", "--entrypoint", "bash", base, "-s"); err != nil {
		return nil, fmt.Errorf("collect Debian's tools: %w", err)
	}
	return out.Bytes(), nil
}

func copyEntries(w *tar.Writer, r *tar.Reader) error {
	for {
		header, err := r.Next()
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return err
		}
		header.ModTime, header.AccessTime, header.ChangeTime = bake.FixedTime, time.Time{}, time.Time{}
		if err := w.WriteHeader(header); err != nil {
			return err
		}
		if _, err := io.Copy(w, r); err != nil {
			return err
		}
	}
}
