// Command nodeimage provides the kind node image, or the API server and etcd of the same build for
// tests.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"strings"
	"syscall"

	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/images/nodeimage"
	"github.com/paws360/pawskind/internal/host/noregistry"
	"github.com/paws360/pawskind/internal/host/progress"
)

func main() {
	provider := flag.String("provider", "auto", "container engine: docker, podman or auto")
	build := flag.Bool("build", false, "build even if an image exists or can be pulled")
	assets := flag.Bool("assets", false, "only build the programs for API tests, and print their folder")
	with := flag.String("with", "", "images to add to the node image, separated by commas")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, *provider, *with, *build, *assets); err != nil {
		fmt.Fprintln(os.Stderr, "node image:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, provider, with string, build, assets bool) error {
	bar := progress.New(os.Stderr, progress.Style{Symbols: true})
	defer bar.Finish()
	o := nodeimage.Options{Root: ".", Build: build, Progress: bar}
	if assets {
		return printPrograms(ctx, bar)
	}
	var err error
	if o.Engine, err = engine.Detect(ctx, provider); err != nil {
		return err
	}
	ref, err := nodeimage.Ensure(ctx, o)
	if err == nil && with != "" {
		ref, err = nodeimage.WithImages(ctx, o, ref, strings.Split(with, ","))
	}
	fmt.Println(ref)
	return err
}

// printPrograms prints the folder with the programs for API tests.
func printPrograms(ctx context.Context, bar *progress.Progress) error {
	image, err := noregistry.NodeImage(noregistry.Build{Root: ".", Progress: bar})
	if err != nil {
		return err
	}
	folder, err := image.Programs(ctx)
	fmt.Println(folder)
	return err
}
