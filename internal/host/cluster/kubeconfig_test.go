package cluster

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/tools/clientcmd/api"

	"github.com/paws360/pawskind/internal/host/engine/enginetest"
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

func TestRESTConfig_TakesNoContextOfAnotherCluster(t *testing.T) {
	kubeconfig := func(server, identity string) string {
		const text = `{kind: Config, apiVersion: v1,
 clusters: [{name: kind-shop, cluster: {server: "%s", certificate-authority-data: %s}}],
 users: [{name: kind-shop, user: {client-certificate-data: %[2]s, client-key-data: %[2]s}}],
 contexts: [{name: kind-shop, context: {cluster: kind-shop, user: kind-shop}}]}`
		file := filepath.Join(t.TempDir(), "config")
		require.NoError(t, os.WriteFile(file, fmt.Appendf(nil, text, server, identity), 0o600))
		return file
	}
	const published = "https://127.0.0.1:1000"
	e := enginetest.New(t, "docker", `port*) echo 127.0.0.1:1000 ;;
		ps*) echo shop-control-plane ;;
		*kind.role*) echo control-plane ;;
		*desktop.docker.io*) echo 127.0.0.1:1000 ;;
		exec*) cat `+kubeconfig("https://shop-control-plane:6443", "AAAA")+` ;;`)
	for _, context := range []struct{ server, identity, want string }{
		{published, "AAAA", published},
		{"https://127.0.0.1:2000", "BBBB", published},
		{"https://gateway.invalid:1000", "AAAA", "https://gateway.invalid:1000"},
	} {
		t.Setenv("KUBECONFIG", kubeconfig(context.server, context.identity))
		config, err := New(e.Engine, "shop", Logger{}).RESTConfig(t.Context())
		require.NoError(t, err)
		require.Equal(t, context.want, config.Host)
	}
}
