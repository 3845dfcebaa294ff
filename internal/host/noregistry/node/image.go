// Package node builds the image of kind's nodes from Go modules and Debian packages.
package node

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"

	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/images/bake"
	"github.com/paws360/pawskind/internal/host/progress"
)

// Names of the images.
const (
	imageName = engine.LocalRegistry + "/node"
	baseName  = engine.LocalRegistry + "/node-base"
)

// Options are what a build needs.
type Options struct {
	Engine *engine.Engine
	// Root is the checkout.
	Root     string
	Progress *progress.Progress
}

// Image is the node image of a checkout.
type Image struct {
	Options
	// Ref is the image's name. It is empty without the sources of the image.
	Ref string

	baseKey string      // key of the base image
	folder  bake.Folder // cache folder of this Kubernetes version
	bin     string      // folder of the programs
	archive string      // file of the image
}

// New returns the node image of a checkout. It may not exist yet.
func New(o Options) (*Image, error) {
	cache, err := bake.OpenFolder(KubernetesVersion + "-" + runtime.GOARCH)
	if err != nil {
		return nil, err
	}
	b := &Image{Options: o, folder: cache, bin: filepath.Join(string(cache), "bin")}
	if _, err := os.Stat(filepath.Join(o.Root, modules)); o.Root == "" || err != nil {
		return b, nil
	}
	key, err := recipeKey(o.Root, recipe, nil)
	if err != nil {
		return nil, err
	}
	if b.baseKey, err = recipeKey(o.Root, baseRecipe, basePrograms); err != nil {
		return nil, err
	}
	b.Ref = imageName + ":" + KubernetesVersion + "-" + key
	b.archive = filepath.Join(string(cache), key+".tar")
	return b, nil
}

// Provide ensures that the engine has the image: it loads it from the user's cache folder, or builds it. With force, it
// always builds.
func (b *Image) Provide(ctx context.Context, force bool) error {
	if b.Ref == "" {
		return errors.New("kind's node image cannot be pulled, and this program has no sources to build one from. " +
			"Load an image into the container engine, and name it in PAWSKIND_NODE_IMAGE")
	}
	unlock, err := b.folder.Lock(ctx, b.Progress)
	if err != nil {
		return err
	}
	defer unlock()
	if !force && (b.Engine.HasImage(ctx, b.Ref) || b.load(ctx)) {
		return nil
	}
	if _, err := exec.LookPath("go"); err != nil {
		return errors.New("without a registry the node image is compiled, and Go is not installed")
	}
	if !force {
		b.Progress.Note("No image registry answers, so the node image is built from Go modules and Debian's packages. " +
			"The first time, that takes about 15 minutes on 2 cores.")
	}
	return b.build(ctx)
}

// Programs returns a folder with kube-apiserver, etcd and kubectl of the same build, for API tests.
func (b *Image) Programs(ctx context.Context) (string, error) {
	unlock, err := b.folder.Lock(ctx, b.Progress)
	if err != nil {
		return "", err
	}
	defer unlock()
	return b.bin, b.compile(ctx, "etcd", "kubernetes")
}

func (b *Image) load(ctx context.Context) bool {
	file, err := os.Open(b.archive)
	if err != nil {
		return false
	}
	defer func() { _ = file.Close() }()
	b.Progress.Show(-1, "loading the cached node image")
	return b.Engine.Stream(ctx, file, nil, "load") == nil && b.Engine.HasImage(ctx, b.Ref)
}

// prune removes older node images, and their archives.
func (b *Image) prune(ctx context.Context) {
	b.Engine.Prune(ctx, b.Ref)
	old, _ := filepath.Glob(filepath.Join(string(b.folder), "*.tar"))
	for _, file := range old {
		if file != b.archive {
			_ = os.Remove(file)
		}
	}
}
