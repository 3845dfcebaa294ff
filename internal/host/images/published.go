package images

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"strings"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/engine"
)

// publishedFile lists the published images of a release, in the format of 'pawskind images push -o json'. Checkouts do
// not have it.
const publishedFile = "images/published.json"

// Push pushes an image to a registry, which may include a path such as ghcr.io/me, and returns its reference with the
// digest. The tag there is the one here.
func (b *Builder) Push(ctx context.Context, image Status, registry string) (string, error) {
	b.Progress.Show(-1, "pushing image %s", image.Name)
	repository := strings.TrimSuffix(registry, "/") + "/" + image.Name
	digest, err := b.Engine.Push(ctx, image.Ref, repository+image.Ref[strings.LastIndex(image.Ref, ":"):])
	return repository + "@" + digest, err
}

// published returns the references of published images by the references that they have here.
func published(root string) (map[string]string, error) {
	content, err := confined.ReadOwn(filepath.Join(root, publishedFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	var list struct{ Images []Status }
	if err := json.Unmarshal(content, &list); err != nil {
		return nil, fmt.Errorf("read %s: %w", publishedFile, err)
	}
	refs := map[string]string{}
	for _, image := range list.Images {
		refs[image.Ref] = image.Published
	}
	return refs, nil
}

// pullPublished pulls those of the missing images that are published, and gives them their references here. It returns
// the images that have to be built: the others, and all if the registry does not answer.
func (b *Builder) pullPublished(ctx context.Context, missing []Image, refs map[string]string) ([]Image, error) {
	sources, err := published(b.Root)
	if err != nil {
		return nil, err
	}
	var rest []Image
	for i, image := range missing {
		source := sources[refs[image.Name]]
		if source == "" {
			rest = append(rest, image)
			continue
		}
		task := b.Progress.Expect(image.Takes)
		task.Advance(0, "pulling image %s", image.Name)
		err := b.Engine.PullIfOnline(ctx, source, engine.AnswerTimeout)
		task.End()
		if errors.Is(err, engine.ErrNoAnswer) {
			b.Progress.Note("The registry of pawskind's images does not answer, so they are built here.")
			return append(rest, missing[i:]...), nil
		}
		if err == nil {
			err = b.Engine.Run(ctx, "tag", source, refs[image.Name])
		}
		if err != nil {
			return nil, err
		}
	}
	return rest, nil
}
