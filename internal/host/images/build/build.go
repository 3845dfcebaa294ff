// Package build makes images of the developer's applications: from their own Dockerfile, with a recipe for their kind,
// or from a finished image. A Compose service keeps the user of its image. All others get a numeric user that is not
// root, as the restricted Pod Security level requires.
package build

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
)

// Builder makes images of applications. It can be used by several goroutines.
type Builder struct {
	Engine   *engine.Engine
	Progress *progress.Progress
	// Root is the folder of pawskind's checkout, which has the recipes.
	Root string
	// Project is the name of the developer's project. It is part of the images' names.
	Project string
	// Grant says which folders and files the builds may read.
	Grant consent.Grant
	// NoRecipes is set if no recipe for a language can stand in for a Dockerfile.
	NoRecipes bool

	pulling sync.Mutex
	// unanswered are the registries that did not answer.
	unanswered map[attempt]bool
	once       sync.Once
	buildKit   bool
}

// Image is the image of an application.
type Image struct {
	// Ref is the reference for the cluster.
	Ref string
	// User and Group are the numeric ones that the image runs as. They are never root. For an app with a container of
	// its own they are those of its Compose file or image, and -1 if neither names any.
	User, Group int64
	// Groups are the numbers of a service's further groups.
	Groups []int64
	// UserName is the image's own user, and Digest its name in a registry with its digest. Both can be empty.
	UserName, Digest string
	// Entrypoint, Command and HealthCheck are known only for an app with a container of its own.
	Entrypoint, Command []string
	HealthCheck         *HealthCheck
	// Ports are the exposed TCP ports, sorted.
	Ports []int
	// WorkingDir is where the image's command starts.
	WorkingDir string
	// Volumes are folders that the image declares for data.
	Volumes []string
	// Way is a sentence for the user if the image was not made in the way that the project asks for.
	Way string
}

// wayLabel is the label of an image with the sentence of Image.Way.
const wayLabel = "dev.pawskind.way"

// Ensure returns the image of an app. It builds or pulls it if something changed.
func (b *Builder) Ensure(ctx context.Context, app project.App) (Image, error) {
	app, err := b.Grant.Sources(app)
	if err != nil {
		return Image{}, err
	}
	image, err := b.ensure(ctx, app)
	return image, b.explain(app, err)
}

func (b *Builder) ensure(ctx context.Context, app project.App) (Image, error) {
	switch app.Kind {
	case project.KindImage:
		return b.finished(ctx, app)
	case project.KindDockerfile:
		return b.dockerfile(ctx, app)
	}
	app.Path = filepath.Clean(app.Path)
	w, err := b.recipe(app, app.Kind)
	if err != nil {
		return Image{}, err
	}
	if image, ok, err := b.existing(ctx, app, w); ok || err != nil {
		return image, err
	}
	if w.instead == nil || len(b.missing(ctx, w.pulls)) == 0 {
		return b.make(ctx, app, w)
	}
	image, ok, err := b.existing(ctx, app, *w.instead)
	if err != nil || ok && !b.pullsAgain(ctx, b.missing(ctx, w.pulls)) {
		return image, err
	}
	if _, reason := b.pullAll(ctx, b.missing(ctx, w.pulls), engine.AnswerTimeout); refused(reason) {
		return Image{}, notPulled(app, reason)
	}
	return b.makeFirst(ctx, app, []way{w, *w.instead}, nil)
}

// explain turns the error of a build into a problem. What the build printed is shown before it.
func (b *Builder) explain(app project.App, err error) error {
	var known *problem.Problem
	if err == nil || errors.As(err, &known) || errors.Is(err, context.Canceled) {
		return err
	}
	var failed *images.BuildError
	if !errors.As(err, &failed) {
		return problem.New(problem.AppNotBuilt, "the image of app %s cannot be built", app.Name).Because(err)
	}
	b.Progress.Note("%s", failed.Tail(40))
	refusal := strings.TrimSpace(missingDatabase.FindString(failed.Log))
	found := problem.New(problem.AppNotBuilt, "the image of app %s cannot be built: %s", app.Name,
		cmp.Or(refusal, failed.Reason()))
	if refusal != "" {
		return found.Do("Builds run before the databases. Read the data when a page is requested, " +
			"in Next.js with: export const dynamic = 'force-dynamic'")
	}
	return found
}

// missingDatabase matches the line that clients print in a build, where PGHOST is only a word.
var missingDatabase = regexp.MustCompile(
	`(?i)[\w :.']*(?:(?:ENOTFOUND|EAI_AGAIN) PGHOST|ECONNREFUSED \S*:5432|reach database server at \S*)`,
)

func (b *Builder) images() *images.Builder {
	return &images.Builder{Engine: b.Engine, Root: b.Root, Progress: b.Progress}
}

// name returns the name of an app's image.
func (b *Builder) name(app project.App) string {
	if b.Project == "" {
		return "apps/" + strings.ToLower(app.Name)
	}
	return b.Project + "/" + strings.ToLower(app.Name)
}

// format changes when finish makes other images of the same input.
const format = "1"

// ref returns the reference of an app's image that is made from another image.
func (b *Builder) ref(app project.App, made string) string {
	sum := sha256.Sum256([]byte(format + " " + made))
	return images.Repository(b.name(app)) + ":" + hex.EncodeToString(sum[:])[:12]
}

// way is how the image of an app can be made.
type way struct {
	image images.Image
	// needs are images that it is built on. They are built, too.
	needs []images.Image
	// pulls are images of registries that it is built on.
	pulls []base
	// instead is the way to take if they cannot be pulled. It can be nil.
	instead *way
	// follows are the images that a project's Dockerfile names. A service is built again if one of them changes.
	follows []base
	// syntax is the image with which BuildKit reads the Dockerfile. BuildKit can also do it by itself.
	syntax string
	// trusting is set if the build needs the host's CA certificates. Local base images of recipes have them.
	trusting bool
	// check returns what would make the build fail.
	check func(context.Context) error
	// text is the sentence of Image.Way.
	text string
}

// existing returns the image that was made in this way before, from the same input.
func (b *Builder) existing(ctx context.Context, app project.App, w way) (Image, bool, error) {
	made, err := images.Ref(b.Root, w.image)
	if err != nil {
		return Image{}, false, err
	}
	if app.Container != nil {
		if !b.isCurrent(ctx, made, w.follows) {
			return Image{}, false, nil
		}
		image, err := b.plain(ctx, app, made)
		return image, err == nil, err
	}
	ref := b.ref(app, made)
	c, ok := b.inspect(ctx, ref)
	return c.image(ref), ok, nil
}

func (b *Builder) make(ctx context.Context, app project.App, w way) (Image, error) {
	if w.check != nil {
		if err := w.check(ctx); err != nil {
			return Image{}, err
		}
	}
	if _, reason := b.pullAll(ctx, b.missing(ctx, w.pulls), engine.AnswerTimeout); reason != nil {
		return Image{}, notPulled(app, reason)
	}
	for _, image := range w.needs {
		if _, err := b.images().EnsureImage(ctx, image); err != nil {
			return Image{}, err
		}
	}
	w.image.Labels = map[string]string{}
	if w.text != "" {
		w.image.Labels[wayLabel] = w.text
	}
	if ids := b.ids(ctx, w.follows); len(ids) > 0 {
		w.image.Labels[basesLabel] = strings.Join(ids, " ")
	}
	made, err := images.Ref(b.Root, w.image)
	if err != nil {
		return Image{}, err
	}
	if !b.isCurrent(ctx, made, w.follows) {
		if w.trusting {
			if w.image.Recipe, err = b.trusting(ctx, w.image.Recipe); err != nil {
				return Image{}, err
			}
		}
		if w.syntax != "" && b.pull(ctx, w.syntax, engine.AnswerTimeout) == nil {
			w.image.Recipe = slices.Concat([]byte("# syntax="+w.syntax+"\n"), w.image.Recipe)
		}
		if err := b.images().Build(ctx, w.image, made); err != nil {
			return Image{}, err
		}
	}
	if app.Container != nil {
		return b.plain(ctx, app, made)
	}
	return b.finish(ctx, app, made, b.ref(app, made))
}
