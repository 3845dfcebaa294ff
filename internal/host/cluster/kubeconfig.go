package cluster

import (
	"fmt"
	"maps"

	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"

	"github.com/paws360/pawskind/internal/host/confined"
)

// Export writes the cluster's context into the user's kubeconfig. The current context stays as it is; only if there is
// none, this one becomes it.
func (c *Cluster) Export() error {
	content, err := c.PublishedAPI()
	if err != nil {
		return err
	}
	own, err := clientcmd.Load([]byte(content))
	if err != nil {
		return fmt.Errorf("read the kubeconfig of cluster %s: %w", c.Name, err)
	}
	access := clientcmd.NewDefaultPathOptions()
	config, err := access.GetStartingConfig()
	if err != nil {
		return fmt.Errorf("read the kubeconfig: %w", err)
	}
	if err := clientcmd.ModifyConfig(access, *withContext(config, own), true); err != nil {
		return fmt.Errorf("write the kubeconfig: %w", err)
	}
	return nil
}

// withContext adds the clusters, users and contexts of own to a configuration.
func withContext(config, own *api.Config) *api.Config {
	merged := config.DeepCopy()
	maps.Copy(merged.Clusters, own.Clusters)
	maps.Copy(merged.AuthInfos, own.AuthInfos)
	maps.Copy(merged.Contexts, own.Contexts)
	if merged.CurrentContext == "" {
		merged.CurrentContext = own.CurrentContext
	}
	return merged
}

// scratchConfig returns a file for the kubeconfig that kind writes when it creates a cluster. In the user's own one,
// kind would change the current context.
func scratchConfig() (file string, remove func(), err error) {
	folder, err := confined.MkdirTemp("", "pawskind-")
	if err != nil {
		return "", nil, err
	}
	return folder + "/config", func() { _ = confined.RemoveAll(folder) }, nil
}
