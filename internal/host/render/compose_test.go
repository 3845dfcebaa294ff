package render

import (
	"encoding/base64"
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/images/build"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/project/compose"
)

var update = flag.Bool("update", false, "write the golden files")

// fromCompose returns the environment of a Compose project, and its notes.
func fromCompose(t *testing.T, folder string, declared ...project.App) (*project.Config, string) {
	t.Helper()
	root, err := filepath.Abs(folder)
	require.NoError(t, err)
	stack, err := compose.Read(t.Context(), root, "compose.yaml", compose.Databases{})
	require.NoError(t, err)
	stack = stack.Merge(declared)
	config := &project.Config{
		Namespace: "shop", Root: root, Compose: filepath.Join(root, "compose.yaml"), Stack: stack,
	}
	env, err := environmentOf(config)
	require.NoError(t, err)
	text, err := yaml.Marshal(env.Spec)
	require.NoError(t, err)
	result := strings.ReplaceAll(string(text), mountClaim+digest(RealRoot(config)), mountClaim+"PROJECT")
	for _, note := range slices.Concat(Notes(stack), ServerNotes(config, t.TempDir()), stack.Notes) {
		result += "# " + note.Text + "\n"
	}
	return config, result
}

// Each folder of testdata/compose is a small project. Its environment.yaml is what Docker Compose would run, as an
// environment. After a change, review the difference: go test ./internal/host/render -run Compose -update
func TestEnvironment_RunsServicesAsDockerComposeDoes(t *testing.T) {
	t.Setenv("COMPOSE_PROFILES", "")
	folders, err := filepath.Glob("testdata/compose/*")
	require.NoError(t, err)
	require.NotEmpty(t, folders)
	for _, folder := range folders {
		t.Run(filepath.Base(folder), func(t *testing.T) {
			_, got := fromCompose(t, folder)
			file := filepath.Join(folder, "environment.yaml")
			if *update {
				require.NoError(t, os.WriteFile(file, []byte(got), 0o644))
			}
			want, err := os.ReadFile(file)
			require.NoError(t, err)
			require.Equal(t, string(want), got)
		})
	}
}

func TestSecurityLevel(t *testing.T) {
	for name, test := range map[string]struct {
		app  v1alpha1.AppSpec
		want string
	}{
		"own rules": {want: "restricted"},
		"service":   {app: v1alpha1.AppSpec{Container: &v1alpha1.AppContainerSpec{}}, want: "baseline"},
		"special right": {
			app:  v1alpha1.AppSpec{Container: &v1alpha1.AppContainerSpec{AddCapabilities: []string{"NET_ADMIN"}}},
			want: "privileged",
		},
	} {
		env := &v1alpha1.PawsEnvironment{Spec: v1alpha1.PawsEnvironmentSpec{Apps: []v1alpha1.AppSpec{test.app}}}
		require.Equal(t, test.want, securityLevel(env), name)
	}
}

// A service gets special rights only if pawskind.yaml names it, too.
func TestEnvironment_GivesSpecialRightsOnlyWithConsent(t *testing.T) {
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "compose.yaml"),
		[]byte("services: {vpn: {image: vpn, privileged: true, cap_add: [NET_ADMIN, CHOWN]}}\n"), 0o644))
	_, without := fromCompose(t, folder)
	require.NotContains(t, without, "privileged: true\n")
	require.NotContains(t, without, "- NET_ADMIN")
	require.Contains(t, without, "- CHOWN")
	_, with := fromCompose(t, folder, project.App{Name: "vpn", Privileged: true})
	require.Contains(t, with, "privileged: true\n")
	require.Contains(t, with, "- NET_ADMIN")
}

func TestVariables_CanHaveNamesThatKeysOfASecretCannot(t *testing.T) {
	a := project.App{
		Name: "basket", Container: &project.Container{},
		Env: map[string]string{"Cache:Connection": "basketdb:6379", "PORT": "80"},
	}
	spec := appSpec(a, project.Stack{}, "/")
	require.Len(t, spec.Env, 1)
	require.Equal(t, "Cache:Connection", spec.Env[0].Name)
	list, err := variableSecrets("shop", project.Stack{Apps: []project.App{a}})
	require.NoError(t, err)
	for _, secret := range list {
		if secret.GetName() == spec.Env[0].ValueFrom.SecretKeyRef.Name {
			data, _, err := unstructured.NestedMap(secret.Object, "data")
			require.NoError(t, err)
			require.Equal(t, map[string]any{
				spec.Env[0].ValueFrom.SecretKeyRef.Key: base64.StdEncoding.EncodeToString([]byte("basketdb:6379")),
			}, data)
			return
		}
	}
	require.Fail(t, "the Secret is missing")
}

func TestCompleteContainer_AddsTheGroupsThatOnlyTheImageKnows(t *testing.T) {
	a := project.App{Name: "web", Container: &project.Container{Groups: []string{"4321", "staff"}}}
	spec := appSpec(a, project.Stack{}, "/")
	require.Equal(t, []int64{4321}, spec.Container.Groups, "a dry run has no image")
	CompleteContainer(&spec, a, build.Image{User: -1, Groups: []int64{4321, 50}})
	require.Equal(t, []int64{50, 4321}, spec.Container.Groups)
}
