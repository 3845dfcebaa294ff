package render

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/naming"
)

func TestOperator_PassesOnThatPoliciesAreOff(t *testing.T) {
	objects, err := Operator(nil, Features{})
	require.NoError(t, err)
	var text string
	for _, object := range objects {
		text += fmt.Sprint(object.Object)
	}
	require.Contains(t, text, "--local --network-policies=false]")
}

func TestOperator_SetsImages(t *testing.T) {
	objects, err := Operator(map[string]string{
		images.Manager: "m:1", images.Etcd: "e:1", images.Postgres("17", false): "p:17", images.Redis: "r:1",
	}, Features{Logs: true, NetworkPolicies: true})
	require.NoError(t, err)
	for _, o := range objects {
		if o.GetKind() != "Deployment" {
			continue
		}
		containers, _, _ := unstructured.NestedSlice(o.Object, "spec", "template", "spec", "containers")
		manager := containers[0].(map[string]any)
		require.Equal(t, "m:1", manager["image"])
		env := map[string]any{}
		for _, v := range manager["env"].([]any) {
			env[v.(map[string]any)["name"].(string)] = v.(map[string]any)["value"]
		}
		require.Equal(t, "e:1", env["RELATED_IMAGE_ETCD"])
		require.Equal(t, "p:17", env["RELATED_IMAGE_POSTGRES_17"])
		require.Equal(t, "r:1", env["RELATED_IMAGE_REDIS"])
		require.Len(t, env[naming.OperatorDigest], 12)
		return
	}
	t.Fatal("the manifests have no Deployment")
}

// The operator's manifests have a variable for the image of each version.
func TestOperator_KnowsAllPostgresVersions(t *testing.T) {
	refs := map[string]string{}
	for _, version := range images.PostgresVersions() {
		refs[images.Postgres(version, false)] = "image-of-" + version
	}
	objects, err := Operator(refs, Features{Logs: true, NetworkPolicies: true})
	require.NoError(t, err)
	manifests, err := yaml.Marshal(objects)
	require.NoError(t, err)
	for _, ref := range refs {
		require.Contains(t, string(manifests), ref)
	}
}
