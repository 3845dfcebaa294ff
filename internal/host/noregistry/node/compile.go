package node

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/images/gobuild"
)

// source is a program that is built from a Go module of the checkout.
type source struct {
	program string
	module  string // folder of the module
	pkg     string
	also    []string // other packages of the checkout that pkg imports
	tags    string
	ldflags string
	links   []string // other names of the program
}

const (
	// recipeFolder has the sources of the node image, and modules the Go modules of its programs.
	recipeFolder = "internal/host/noregistry/node/"
	modules      = recipeFolder + "modules/"
	// netd is the pod network.
	netd = "./internal/host/noregistry/netd"
)

// kubernetesNodePrograms run on the node itself. kubernetesPodPrograms run in pods.
var (
	kubernetesNodePrograms = []string{"kubelet", "kubeadm", "kubectl"}
	kubernetesPodPrograms  = []string{"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy"}
)

// sources are all programs of a node. The Kubernetes programs are one binary, and so are containerd
// and ctr, because they share most of their code.
var sources = []source{
	{program: "kubernetes", module: modules + "kubernetes", pkg: ".", ldflags: kubernetesVersionFlags(),
		links: slices.Concat(kubernetesNodePrograms, kubernetesPodPrograms)},
	{program: "etcd", module: modules + "etcd", pkg: "go.etcd.io/etcd/server/v3"},
	{program: "coredns", module: modules + "coredns", pkg: "."},
	{program: "containerd", module: modules + "containerd", pkg: ".", tags: containerdTags,
		ldflags: "-X github.com/containerd/containerd/v2/version.Version=" + ContainerdVersion, links: []string{"ctr"}},
	{program: "containerd-shim-runc-v2", module: modules + "containerd", tags: containerdTags,
		pkg: "github.com/containerd/containerd/v2/cmd/containerd-shim-runc-v2"},
	{program: "local-path-provisioner", module: modules + "local-path", pkg: "github.com/rancher/local-path-provisioner",
		ldflags: "-X main.VERSION=" + LocalPathVersion},
	{program: "netd", module: ".", pkg: netd, also: []string{netd + "/policy"}},
	{program: "pause", module: ".", pkg: "./cmd/pause"},
}

const containerdTags = "no_btrfs no_devmapper no_zfs no_aufs"

// kubernetesVersionFlags returns the linker flags that set the version, as in an official release.
func kubernetesVersionFlags() string {
	var flags []string
	minor := strings.Split(KubernetesVersion, ".")[1]
	for _, pkg := range []string{"k8s.io/component-base/version", "k8s.io/client-go/pkg/version"} {
		for _, set := range []string{
			"gitVersion=" + KubernetesVersion, "gitMajor=1", "gitMinor=" + minor,
			"gitTreeState=clean", "buildDate=2026-01-01T00:00:00Z",
		} {
			flags = append(flags, "-X "+pkg+"."+set)
		}
	}
	return strings.Join(flags, " ")
}

// compile builds those of the named programs that are not in the cache. Without names, it builds
// all.
func (b *Image) compile(ctx context.Context, names ...string) error {
	if err := os.MkdirAll(b.bin, 0o755); err != nil {
		return fmt.Errorf("create the cache folder: %w", err)
	}
	var missing []source
	for _, s := range sources {
		if len(names) > 0 && !slices.Contains(names, s.program) {
			continue
		}
		current, err := b.isCurrent(s)
		if err != nil {
			return err
		}
		if !current {
			missing = append(missing, s)
		}
	}
	if len(missing) == 0 {
		return nil
	}
	work, err := b.measure(ctx, missing)
	if err != nil {
		return err
	}
	defer work.task.End()
	for _, s := range missing {
		if err := b.compileOne(ctx, s, work); err != nil {
			return err
		}
	}
	return nil
}

func (b *Image) stamp(s source) string { return filepath.Join(b.bin, "."+s.program) }

// isCurrent reports whether the cache contains the program for the current sources.
func (b *Image) isCurrent(s source) (bool, error) {
	want, err := s.key(b.Root)
	if err != nil {
		return false, err
	}
	have, err := os.ReadFile(b.stamp(s))
	return err == nil && string(have) == want, nil
}

func (b *Image) compileOne(ctx context.Context, s source, work *compilation) error {
	key, err := s.key(b.Root)
	if err != nil {
		return err
	}
	work.program = s.program
	work.show()
	err = goBuild(ctx, filepath.Join(b.Root, s.module), work.packageStarted,
		"-ldflags", "-s -w "+s.ldflags, "-tags", s.tags, "-o", filepath.Join(b.bin, s.program), s.pkg)
	if err != nil {
		return fmt.Errorf("compile %s: %w", s.program, err)
	}
	for _, link := range s.links {
		path := filepath.Join(b.bin, link)
		if err := os.RemoveAll(path); err != nil {
			return fmt.Errorf("replace %s: %w", path, err)
		}
		if err := os.Symlink(s.program, path); err != nil {
			return fmt.Errorf("link %s: %w", link, err)
		}
	}
	return os.WriteFile(b.stamp(s), []byte(key), 0o644)
}

// key returns a hash of the program's go.mod and go.sum, its own sources and its flags.
func (s source) key(root string) (string, error) {
	sum := sha256.New()
	fmt.Fprintln(sum, s.pkg, s.tags, s.ldflags)
	files := []string{"go.mod", "go.sum"}
	if s.module == "." {
		// The go.mod of the whole project changes often, but rarely for these programs.
		files = nil
	}
	for _, pkg := range append([]string{s.pkg}, s.also...) {
		own, err := filepath.Glob(filepath.Join(root, s.module, pkg, "*.go"))
		if err != nil {
			return "", err
		}
		for _, path := range own {
			if name, err := filepath.Rel(
				filepath.Join(root, s.module),
				path,
			); err == nil &&
				!strings.HasSuffix(name, "_test.go") {
				files = append(files, name)
			}
		}
	}
	for _, name := range files {
		content, err := os.ReadFile(filepath.Join(root, s.module, name))
		if err != nil {
			return "", fmt.Errorf("read the sources of %s: %w", s.program, err)
		}
		fmt.Fprintf(sum, "%s %d\n%s", name, len(content), content)
	}
	return hex.EncodeToString(sum.Sum(nil)), nil
}

func goCommand(ctx context.Context, folder string, args ...string) *exec.Cmd {
	command := exec.CommandContext(ctx, "go", args...)
	command.Dir = folder
	flags := "GOFLAGS=-mod=readonly -trimpath '-gcflags=all=" + gobuild.CompilerFlags() + "'"
	command.Env = append(os.Environ(), "CGO_ENABLED=0", flags, "GOWORK=off")
	return command
}

func goTool(ctx context.Context, folder string, args ...string) (string, error) {
	command := goCommand(ctx, folder, args...)
	var out, stderr bytes.Buffer
	command.Stdout, command.Stderr = &out, &stderr
	if err := command.Run(); err != nil {
		return "", fmt.Errorf("go %s in %s: %w: %s", args[0], folder, err, tail(stderr.String(), 8))
	}
	return strings.TrimSpace(out.String()), nil
}
