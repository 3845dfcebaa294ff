package images

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/images/gobuild"
)

// programModule lists the versions of a program's modules, in the format of go.mod. It has another name, because Go
// leaves out folders with a go.mod when it downloads the project as a module.
const programModule = "program.mod"

// withProgram compiles the image's program and returns the image with it in its context. The program has no effect on
// the tag: programModule and its checksums, which are in the context, determine it.
func withProgram(ctx context.Context, root string, image Image) (Image, error) {
	work, err := confined.MkdirTemp("", "pawskind-program-")
	if err != nil {
		return image, fmt.Errorf("compile the program of image %s: %w", image.Name, err)
	}
	defer func() { _ = confined.RemoveAll(work) }()
	program := filepath.Join(work, "program")
	command := exec.CommandContext(ctx, "go", "build", "-mod=readonly",
		"-modfile="+filepath.Join(image.folder(root), programModule), "-trimpath", "-gcflags=all="+gobuild.CompilerFlags(),
		"-buildvcs=false", "-ldflags", "-s -w", "-o", program, image.Program)
	command.Dir = root
	command.Env = append(os.Environ(), "CGO_ENABLED=0", "GOOS=linux", "GOFLAGS=", "GOWORK=off")
	if out, err := command.CombinedOutput(); err != nil {
		return image, &BuildError{Image: image.Name, Log: string(out), Err: err}
	}
	content, err := confined.ReadData(program)
	if err != nil {
		return image, fmt.Errorf("read the program of image %s: %w", image.Name, err)
	}
	image.Files = map[string][]byte{"program": content}
	return image, nil
}
