package up

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/project"
)

func TestHideSecrets_HidesWholeWordsThatAreSecret(t *testing.T) {
	stack := project.Stack{
		Apps: []project.App{
			{Name: "zammad-init", Env: map[string]string{"DB_PASSWORD": "zammad", "API_TOKEN": "s3cr3t+x"}},
			{Name: "job", Env: map[string]string{"ADMIN_PASSWORD": "postgres"}},
		},
		Postgres: &project.Database{User: "zammad", Password: "zammad"},
	}
	for words, want := range map[string]string{
		"zammad-init":                       "zammad-init",
		"exec postgres":                     "exec HIDDEN",
		"/var/lib/postgresql/data":          "/var/lib/postgresql/data",
		"curl -u s3cr3t+x s3cr3t+x s3cr3tx": "curl -u HIDDEN HIDDEN s3cr3tx",
	} {
		env := &v1alpha1.PawsEnvironment{}
		env.Spec.Apps = []v1alpha1.AppSpec{{Command: []string{words}}}
		hideSecrets(env, stack)
		require.Equal(t, []string{want}, env.Spec.Apps[0].Command, words)
	}
	stack.Apps[1].Env["DB_USER"] = "postgres" // the name of a user stands in the open
	env := &v1alpha1.PawsEnvironment{}
	env.Spec.Apps = []v1alpha1.AppSpec{{Command: []string{"exec postgres"}}}
	hideSecrets(env, stack)
	require.Equal(t, []string{"exec postgres"}, env.Spec.Apps[0].Command)
}
