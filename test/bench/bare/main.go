// Command bare measures kind without pawskind. `bare NAME IMAGE KUBECONFIG` creates a cluster with
// pawskind's configuration, prints the seconds, and deletes it.
package main

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"sigs.k8s.io/kind/pkg/apis/config/v1alpha4"
	"sigs.k8s.io/kind/pkg/cluster"

	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/images/nodeimage"
	"github.com/paws360/pawskind/test/leftover"
)

func main() {
	if err := run(os.Args[1], os.Args[2], os.Args[3]); err != nil {
		fmt.Fprintln(os.Stderr, "bare:", err)
		os.Exit(1)
	}
}

func run(name, image, kubeconfig string) error {
	ctx := context.Background()
	e, err := engine.Detect(ctx, "docker") // as kind does below
	if err != nil {
		return err
	}
	leftover.Remove(e.Kind, name) // kind cannot delete a node in which a container just starts
	defer leftover.Remove(e.Kind, name)
	provider := cluster.NewProvider(cluster.ProviderWithDocker())
	kubeadm, containerd := nodeimage.KindPatches(e)
	// The yardstick stays the same, so it lacks the patches that came after release 9042965.
	kubeadm = slices.DeleteFunc(kubeadm, func(patch string) bool {
		return strings.Contains(patch, "encryptionAlgorithm") || strings.Contains(patch, "GOGC")
	})
	start := time.Now()
	err = provider.Create(
		name,
		cluster.CreateWithNodeImage(image),
		cluster.CreateWithKubeconfigPath(kubeconfig),
		cluster.CreateWithWaitForReady(time.Minute),
		cluster.CreateWithV1Alpha4Config(
			&v1alpha4.Cluster{KubeadmConfigPatches: kubeadm, ContainerdConfigPatches: containerd},
		),
	)
	took := time.Since(start)
	if err != nil {
		return err
	}
	fmt.Printf("%.2f\n", took.Seconds())
	return nil
}
