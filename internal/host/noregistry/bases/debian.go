// Package bases provides base images that are made of Debian's packages: Debian itself, and images with the same
// software as well-known ones.
package bases

import (
	"archive/tar"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/images/bake"
	"github.com/paws360/pawskind/internal/host/progress"
)

// Suite is the Debian release of the node image and of the stand-ins.
const Suite = "trixie"

// Debian is the image debian:SUITE-slim.
type Debian struct {
	Engine   *engine.Engine
	Progress *progress.Progress
	Suite    string
	// ARM64 chooses arm64v8/debian instead. This machine must be able to run its binaries.
	ARM64 bool
}

// Ref returns the image's name.
func (d Debian) Ref() string {
	if d.ARM64 {
		return "docker.io/arm64v8/debian:" + d.Suite + "-slim"
	}
	return "docker.io/library/debian:" + d.Suite + "-slim"
}

// Provide ensures that the engine has the image. It pulls it, or makes it if no registry answers.
func (d Debian) Provide(ctx context.Context) error {
	if d.Engine.HasImage(ctx, d.Ref()) {
		return nil
	}
	d.Progress.Show(-1, "pulling image %s", d.Ref())
	err := d.Engine.PullIfOnline(ctx, d.Ref(), engine.AnswerTimeout)
	if !errors.Is(err, engine.ErrNoAnswer) {
		return err
	}
	if failed := d.Make(ctx); failed != nil {
		return fmt.Errorf("%w; %w", err, failed)
	}
	return nil
}

// Make makes the image from Debian's packages, or takes it from the user's cache, and loads it into the engine.
func (d Debian) Make(ctx context.Context) error {
	caches, err := os.UserCacheDir()
	if err != nil {
		return fmt.Errorf("find the cache folder: %w", err)
	}
	name := d.Suite + "-slim"
	if d.ARM64 {
		name += "-arm64"
	}
	archive := filepath.Join(caches, "pawskind", "base", name+".tar")
	if _, err := os.Stat(archive); err != nil {
		d.Progress.Note("No image registry answers, so Debian %s is built from its packages.", d.Suite)
		if err := d.writeArchive(ctx, archive); err != nil {
			return fmt.Errorf("build %s: %w", d.Ref(), err)
		}
	}
	return d.Engine.Run(ctx, "load", "--quiet", "--input", archive)
}

// writeArchive writes the image to a file, which appears only when it is complete.
func (d Debian) writeArchive(ctx context.Context, archive string) error {
	if err := errors.Join(installBootstrap(ctx), os.MkdirAll(filepath.Dir(archive), 0o755)); err != nil {
		return err
	}
	work, err := os.MkdirTemp(filepath.Dir(archive), "."+d.Suite+"-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(work) }()
	image := bake.FlatImage{Ref: d.Ref(), Config: v1.Config{
		Cmd: []string{"bash"}, Env: []string{"PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"},
	}}
	if d.ARM64 {
		image.Architecture = "arm64"
	}
	files := filepath.Join(work, "files.tar")
	if err := d.bootstrap(ctx, cmp.Or(image.Architecture, runtime.GOARCH), files); err != nil {
		return err
	}
	image.Layer, err = bake.WriteLayer(filepath.Join(work, "layer.tar"), func(out io.Writer) error {
		return copyWithoutLists(out, files)
	})
	if err != nil {
		return err
	}
	made := filepath.Join(work, "image.tar")
	if err := bake.WriteArchive(made, []bake.FlatImage{image}); err != nil {
		return err
	}
	return os.Rename(made, archive)
}

var (
	acceptsExpired = regexp.MustCompile(`(?im)^Acquire::Check-Valid-Until "(false|no|0)"`)
	firstError     = regexp.MustCompile(`(?m)^E: (.*)`)
)

// bootstrap writes Debian's files to a tar archive, without those that other images delete after installing packages.
// Their layers then delete nothing, and can be unpacked into a node image. The fixed date makes the result
// reproducible.
func (d Debian) bootstrap(ctx context.Context, architecture, file string) error {
	args := []string{
		"--variant=minbase", "--skip=output/dev", "--architectures=" + architecture,
		`--aptopt=Acquire::Retries "3"`, `--aptopt=APT::Install-Recommends "false"`, "--dpkgopt=force-unsafe-io",
		`--customize-hook=cd "$1" && rm -rf usr/share/doc/* var/cache/apt/* var/cache/debconf/* var/cache/ldconfig`,
		`--customize-hook=cd "$1" && rm -rf var/lib/apt/lists/* var/log/* etc/hostname etc/resolv.conf`,
	}
	for _, folder := range []string{"man", "locale", "info", "doc"} {
		args = append(args, "--dpkgopt=path-exclude=/usr/share/"+folder+"/*")
	}
	switch d.Suite {
	case "bookworm": // by default, it merges /usr with a package that depends on Perl
		args = append(args, "--hook-dir=/usr/share/mmdebstrap/hooks/merged-usr", "--include=usr-is-merged")
	case "forky":
		// The packages of a testing release expire after a week. If this machine's apt accepts older ones, as behind a
		// mirror that is updated rarely, the image does, too.
		if settings, _ := exec.CommandContext(ctx, "apt-config", "dump").Output(); acceptsExpired.Match(settings) {
			args = append(args, `--aptopt=Acquire::Check-Valid-Until "false"`)
		}
	}
	command := exec.CommandContext(ctx, "mmdebstrap", append(args, d.Suite, file)...)
	command.Env = append(os.Environ(), fmt.Sprint("SOURCE_DATE_EPOCH=", bake.FixedTime.Unix()))
	out, err := command.CombinedOutput()
	if cause := firstError.FindSubmatch(out); err != nil && cause != nil {
		return fmt.Errorf("mmdebstrap: %s", cause[1])
	}
	return err
}

// installBootstrap installs mmdebstrap if it is missing, and if this user can.
func installBootstrap(ctx context.Context) error {
	if _, err := exec.LookPath("mmdebstrap"); err == nil {
		return nil
	}
	if _, err := exec.LookPath("apt-get"); err != nil || os.Geteuid() != 0 {
		return errors.New("mmdebstrap is not installed")
	}
	apt := func(args ...string) error {
		command := exec.CommandContext(ctx, "apt-get", args...)
		command.Env = append(os.Environ(), "DEBIAN_FRONTEND=noninteractive")
		if out, err := command.CombinedOutput(); err != nil {
			return fmt.Errorf("install mmdebstrap: %w: %s", err, strings.TrimSpace(string(out)))
		}
		return nil
	}
	install := []string{"install", "-y", "-qq", "--no-install-recommends", "mmdebstrap"}
	if apt(install...) == nil {
		return nil
	}
	_ = apt("update", "-qq") // if a needed source fails, the installation says so
	return apt(install...)
}

// copyWithoutLists copies a tar archive without the files that mmdebstrap leaves in apt's folder of package lists.
func copyWithoutLists(out io.Writer, file string) error {
	in, err := os.Open(file)
	if err != nil {
		return err
	}
	defer func() { _ = in.Close() }()
	return bake.Filter(out, in, func(header *tar.Header) bool {
		rest, below := strings.CutPrefix(header.Name, "./var/lib/apt/lists/")
		return !below || rest == ""
	})
}
