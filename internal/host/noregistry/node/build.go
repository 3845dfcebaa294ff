package node

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/paws360/pawskind/internal/host/images/bake"
	"github.com/paws360/pawskind/internal/host/noregistry/bases"
)

// build compiles the programs and builds the base image and the node image, which contains the system images in
// unpacked form.
func (b *Image) build(ctx context.Context) error {
	work, err := b.folder.Temp()
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(work) }()
	parts, err := b.Parts(ctx, work)
	if err != nil {
		return err
	}
	b.Progress.Show(-1, "assembling the node image")
	if err := bake.Bake(ctx, b.Engine, parts.Base, parts.Images, parts.Files, b.Ref); err != nil {
		return err
	}
	b.Progress.Show(-1, "caching the node image")
	if err := bake.Save(ctx, b.Engine, b.archive, b.Ref); err != nil {
		return err
	}
	b.prune(ctx)
	b.Engine.Prune(ctx, parts.Base)
	return nil
}

// Parts are what a node image is assembled from.
type Parts struct {
	// Base is the image with systemd and containerd.
	Base string
	// Images is a folder with the archive of the system images, and Files one with the files that kind reads.
	Images, Files string
}

// Parts compiles the programs and writes the parts of the image below a folder.
func (b *Image) Parts(ctx context.Context, work string) (p Parts, err error) {
	if err := b.compile(ctx); err != nil {
		return p, err
	}
	p = Parts{Images: filepath.Join(work, "images"), Files: filepath.Join(work, "rootfs")}
	if p.Base, err = b.base(ctx, filepath.Join(work, "base")); err != nil {
		return p, err
	}
	b.Progress.Show(-1, "packing the node's own images")
	if err := b.writeSystemImages(ctx, p.Base, work, p.Images); err != nil {
		return p, err
	}
	if err := b.writeKindFiles(p.Files); err != nil {
		return p, fmt.Errorf("write kind's files: %w", err)
	}
	return p, nil
}

// base returns the base image of a node, and builds it if it is missing.
func (b *Image) base(ctx context.Context, folder string) (string, error) {
	ref := baseName + ":" + b.baseKey
	if b.Engine.HasImage(ctx, ref) {
		return ref, nil
	}
	b.Progress.Show(-1, "building the node's base from Debian packages")
	if err := (bases.Debian{Engine: b.Engine, Progress: b.Progress, Suite: bases.Suite}).Provide(ctx); err != nil {
		return "", err
	}
	kind, err := goTool(ctx, b.Root, "list", "-m", "-f", "{{.Dir}}", "sigs.k8s.io/kind")
	if err != nil {
		return "", err
	}
	files := filepath.Join(folder, "files")
	if err := os.CopyFS(files, os.DirFS(filepath.Join(kind, "images/base/files"))); err != nil {
		return "", fmt.Errorf("copy kind's files: %w", err)
	}
	for _, program := range []string{"containerd", "containerd-shim-runc-v2"} {
		if err := copyFile(filepath.Join(b.bin, program), filepath.Join(files, "usr/local/bin", program)); err != nil {
			return "", err
		}
	}
	if err := copyFile(
		filepath.Join(b.Root, recipeFolder, "base/Dockerfile"),
		filepath.Join(folder, "Dockerfile"),
	); err != nil {
		return "", err
	}
	return ref, buildImage(ctx, b.Engine.Kind, folder, ref)
}

// writeKindFiles writes the files that kind reads from a node image.
func (b *Image) writeKindFiles(rootfs string) error {
	if err := os.MkdirAll(filepath.Join(rootfs, "kind/manifests"), 0o755); err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(rootfs, "kind/version"), []byte(KubernetesVersion), 0o644); err != nil {
		return err
	}
	for _, name := range []string{"default-cni.yaml", "default-storage.yaml"} {
		content, err := os.ReadFile(filepath.Join(b.Root, recipeFolder, "manifests", name))
		if err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(rootfs, "kind/manifests", name), content, 0o644); err != nil {
			return err
		}
	}
	return nil
}

// buildImage builds the Dockerfile in a folder with the engine's classic builder.
func buildImage(ctx context.Context, engine, folder, ref string) error {
	var log bytes.Buffer
	command := exec.CommandContext(ctx, engine, "build", "-t", ref, folder)
	command.Env = append(os.Environ(), "DOCKER_BUILDKIT=0")
	command.Stdout, command.Stderr = &log, &log
	if err := command.Run(); err != nil {
		return fmt.Errorf("build %s: %w: %s", ref, err, tail(log.String(), 12))
	}
	return nil
}

func copyFile(from, to string) error {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer func() { _ = in.Close() }()
	if err := os.MkdirAll(filepath.Dir(to), 0o755); err != nil {
		return err
	}
	out, err := os.OpenFile(to, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o755)
	if err != nil {
		return err
	}
	if _, err := io.Copy(out, in); err != nil {
		_ = out.Close()
		return fmt.Errorf("copy %s: %w", from, err)
	}
	return out.Close()
}

func tail(text string, lines int) string {
	all := strings.Split(strings.TrimSpace(text), "\n")
	return strings.Join(all[max(0, len(all)-lines):], "\n")
}
