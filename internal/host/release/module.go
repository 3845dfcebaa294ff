package release

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"

	"golang.org/x/tools/txtar"

	"github.com/paws360/pawskind/internal/host/images/gobuild"
)

// installedModule returns the module of a program that 'go install MODULE@VERSION' built. Go has its sources, because
// it compiled them.
func installedModule() (debug.Module, bool) {
	info, ok := debug.ReadBuildInfo()
	if !ok || info.Main.Sum == "" { // programs of a checkout have no checksum
		return debug.Module{}, false
	}
	return info.Main, true
}

// nodeModules has the modules of the node image. Go leaves out folders with a go.mod when it downloads the project as a
// module.
const nodeModules = "internal/host/noregistry/node/modules.txtar"

// fromModule writes the sources of a module version to the folder, and compiles the programs that run in the cluster.
func fromModule(module debug.Module, folder string) error {
	fmt.Fprintf(os.Stderr, "[install] compiling programs for the images of pawskind %s, once: this takes minutes\n",
		module.Version)
	// Not in the current folder, where a cloned repository has its go.sum.
	out, err := goTool(folder, "mod", "download", "-json", module.Path+"@"+module.Version)
	if err != nil {
		return err
	}
	var download struct{ Dir string }
	if err := json.Unmarshal(out, &download); err != nil {
		return fmt.Errorf("read the module's folder: %w", err)
	}
	if err := copyModule(os.DirFS(download.Dir), folder); err != nil {
		return err
	}
	if err := unpackText(filepath.Join(folder, nodeModules), folder); err != nil {
		return err
	}
	// The flags are those of all other programs in images: Go compiles a package again for other flags.
	_, err = goTool(folder, append([]string{
		"build", "-trimpath", "-gcflags=all=" + gobuild.CompilerFlags(), "-buildvcs=false", "-ldflags=-s -w", "-o", "bin/",
	}, clusterPrograms...)...)
	return err
}

// unpackText writes the files of a txtar archive to the folder.
func unpackText(archive, folder string) error {
	content, err := txtar.ParseFile(archive)
	if err != nil {
		return err
	}
	for _, file := range content.Files {
		target := filepath.Join(folder, file.Name)
		if err := os.MkdirAll(filepath.Dir(target), 0o755); err != nil {
			return err
		}
		if err := os.WriteFile(target, file.Data, 0o644); err != nil {
			return err
		}
	}
	return nil
}

// clusterPrograms run in the cluster, in images that contain nothing else. hack/release/build.sh has the same.
var clusterPrograms = []string{"./cmd/manager", "./cmd/agent", "./cmd/member", "./cmd/toolbox", "./cmd/pause"}

// copyModule copies the files of a module. Go's cache does not keep the bit to execute, so scripts get it again.
func copyModule(from fs.FS, folder string) error {
	return fs.WalkDir(from, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		target := filepath.Join(folder, name)
		if entry.IsDir() {
			return os.MkdirAll(target, 0o755)
		}
		content, err := fs.ReadFile(from, name)
		if err != nil {
			return err
		}
		mode := os.FileMode(0o644)
		if bytes.HasPrefix(content, []byte("#!")) {
			mode = 0o755
		}
		return os.WriteFile(target, content, mode)
	})
}

func goTool(folder string, args ...string) ([]byte, error) {
	command := exec.Command("go", args...)
	command.Dir = folder
	command.Env = append(os.Environ(), "CGO_ENABLED=0", "GOOS=linux", "GOWORK=off")
	var stderr bytes.Buffer
	command.Stderr = &stderr
	out, err := command.Output()
	if err != nil {
		return nil, fmt.Errorf("go %s %s: %w: %s", args[0], args[1], err, bytes.TrimSpace(stderr.Bytes()))
	}
	return out, nil
}
