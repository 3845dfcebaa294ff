package cluster

import (
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/tools/clientcmd/api"
)

func TestWithContext_KeepsTheCurrentContext(t *testing.T) {
	own := api.NewConfig()
	own.Contexts["kind-shop"], own.CurrentContext = &api.Context{Cluster: "kind-shop"}, "kind-shop"
	work := api.NewConfig()
	work.Contexts["work"], work.CurrentContext = &api.Context{Cluster: "work"}, "work"

	merged := withContext(work, own)
	require.Equal(t, "work", merged.CurrentContext)
	require.Len(t, merged.Contexts, 2)
	require.Equal(t, "kind-shop", withContext(api.NewConfig(), own).CurrentContext, "there was none")
}
