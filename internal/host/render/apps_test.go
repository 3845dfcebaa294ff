package render

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/naming"
)

func shop() project.Stack {
	return project.Stack{
		Apps: []project.App{
			{
				Name: "backend", Kind: project.KindSpringBoot, Port: 8086, HostPort: 8080, Aliases: []string{"api"},
				Env: map[string]string{"DB_HOST": "db", "DB_PASSWORD": "hunter2"}, Health: "/actuator/health/readiness",
				DependsOn: []string{naming.Postgres},
			},
			{Name: "web", Kind: project.KindNextJS, DependsOn: []string{naming.Redis}},
		},
		Postgres: &project.Database{
			Aliases: []string{"db"}, Version: "15", User: "shop", Password: "hunter2", Name: "shopdb",
		},
	}
}

func shopEnvironment(t *testing.T) *v1alpha1.PawsEnvironment {
	t.Helper()
	c, stack := configOf(project.ProfileFull), shop()
	c.Stack = stack
	env, err := environmentOf(c)
	require.NoError(t, err)
	return env
}

func TestEnvironment_GivesAppsWhatTheirFilesSay(t *testing.T) {
	env := shopEnvironment(t)
	backend := env.Spec.Apps[0]
	require.Equal(t, "pawskind.invalid/backend:local", backend.Image)
	require.Equal(t, int32(8086), backend.Port)
	require.Equal(t, cluster.NodePort(8080), backend.Expose.NodePort)
	require.Equal(t, []string{"api"}, backend.Aliases)
	require.Equal(t, v1alpha1.AppHealthSpec{
		Path: "/actuator/health/readiness", ReadinessPath: "/actuator/health/readiness", LivenessPath: "tcp",
	}, backend.Health, "a failover must not restart the app")
	web := env.Spec.Apps[1]
	require.Equal(t, int32(3000), web.Port)
	require.Nil(t, web.Expose)
	values := map[string]string{}
	for _, v := range web.Env {
		values[v.Name] = v.Value
	}
	require.Equal(t, "0.0.0.0", values["HOSTNAME"])
	require.Contains(t, values["REDIS_URL"], "$(REDIS_PASSWORD)")
}

func TestEnvironment_GivesDatabasesTheLoginsOfTheProject(t *testing.T) {
	env := shopEnvironment(t)
	require.Equal(t, []string{"db"}, env.Spec.Postgres.Aliases)
	require.Equal(t, "15", env.Spec.Postgres.Version)
	require.Equal(t, "password", env.Spec.Postgres.Access, "also for users that migrations create")
	require.Equal(t, []v1alpha1.PostgresUserSpec{
		{Name: "shop", Database: "shopdb", PasswordKey: keyComposePostgres, Plaintext: true, Superuser: true},
	}, env.Spec.Postgres.Users)
	require.Nil(t, env.Spec.Redis.DefaultUser, "the project has no Redis of its own")
}

func TestEnvironment_HasPostgresVersionOfTheProject(t *testing.T) {
	for asked, want := range map[string]string{"15": "15", "18": "18", "16": "16", "13": "14", "19": "18", "": ""} {
		c, stack := configOf(project.ProfileFull), shop()
		stack.Postgres.Version = asked
		c.Stack = stack
		env, err := environmentOf(c)
		require.NoError(t, err)
		require.Equal(t, want, env.Spec.Postgres.Version, "the next newer one that there is")
	}
}

func TestEnvironment_ConnectsAppsToTheDatabaseOfTheProject(t *testing.T) {
	stack := shop()
	stack.Apps[1].DependsOn = []string{naming.Postgres}
	for _, a := range stack.Apps {
		values := variablesOf(a, stack)
		require.Equal(t, "shop", values["PGUSER"])
		require.Equal(t, "hunter2", values["SPRING_DATASOURCE_PASSWORD"])
		for _, v := range appVariables(a, stack) {
			values[v.Name] = v.Value
		}
		require.Equal(t, "shopdb", values["PGDATABASE"])
		require.Equal(t, a.Kind == project.KindNextJS, strings.HasPrefix(values["DATABASE_URL"], "postgresql://"))
		require.NotContains(t, values, "PGSSLMODE", "the login of the project works without TLS")
	}
}

func TestAppVariables_GiveEachLanguageItsConnectionString(t *testing.T) {
	for kind, want := range map[string]bool{
		project.KindSpringBoot: false, project.KindDockerfile: true, project.KindNode: true, project.KindPython: true,
	} {
		values := map[string]string{}
		app := project.App{Name: "shop", Kind: kind, DependsOn: []string{naming.Postgres}}
		for _, v := range appVariables(app, project.Stack{}) {
			values[v.Name] = v.Value
		}
		require.Equal(t, want, strings.HasPrefix(values["DATABASE_URL"], "postgresql://"), kind)
		require.Equal(t, kind == project.KindNode, values["PGSSLMODE"] != "", "only node-postgres knows no-verify")
	}
}

func TestObjects_KeepVariablesOutOfTheSpec(t *testing.T) {
	objects, err := Objects(shopEnvironment(t), shop(), nil, nil)
	require.NoError(t, err)
	for _, object := range objects {
		content, err := object.MarshalJSON()
		require.NoError(t, err)
		require.NotContains(t, string(content), "hunter2", object.GetKind())
	}
	data := objects[2].Object["data"].(map[string]any)
	require.Equal(t, "aHVudGVyMg==", data["backend.DB_PASSWORD"])
}

func TestComposePasswords_OfBuiltInUsers(t *testing.T) {
	for user, key := range map[string]string{
		"postgres": naming.KeyPostgresPassword, "paws360": naming.KeyDatabasePassword, "shop": keyComposePostgres,
	} {
		stack := project.Stack{Postgres: &project.Database{User: user, Password: "p"}}
		require.Equal(t, map[string]string{key: "p"}, ComposePasswords(stack))
	}
}

// Rails, Django and most libraries read DATABASE_URL. Only Java wants its own form.
func TestAppVariables_HaveTheURLOfTheLanguage(t *testing.T) {
	for file, want := range map[string]string{
		"Gemfile": "postgresql://$(PGUSER)", "package.json": "postgresql://$(PGUSER)", "pom.xml": "",
	} {
		folder := t.TempDir()
		require.NoError(t, os.WriteFile(filepath.Join(folder, file), nil, 0o644))
		a := project.App{Name: "a", Kind: project.KindDockerfile, Path: folder, DependsOn: []string{naming.Postgres}}
		values := map[string]string{}
		for _, v := range appVariables(a, project.Stack{}) {
			values[v.Name] = v.Value
		}
		require.Contains(t, values["DATABASE_URL"], want, file)
		require.Equal(t, want == "", values["DATABASE_URL"] == "", "the operator sets the form of Java")
		require.Equal(t, file == "package.json", values["PGSSLMODE"] == "no-verify", "other clients do not know it")
	}
}

func TestAppVariables_HaveTheNamesOfSpringBoot(t *testing.T) {
	vars := map[string]string{}
	for _, v := range appVariables(project.App{
		Name: "api", DependsOn: []string{"postgres", "redis"}, Env: map[string]string{"SPRING_DATA_REDIS_HOST": "mine"},
	}, project.Stack{}) {
		vars[v.Name] = v.Value
	}
	require.Equal(t, "$(PORT)", vars["SERVER_PORT"])
	require.Equal(t, "$(DATABASE_PASSWORD)", vars["SPRING_DATASOURCE_PASSWORD"])
	require.Equal(t, "$(REDIS_PORT)", vars["SPRING_DATA_REDIS_PORT"])
	require.NotContains(t, vars["SPRING_DATA_REDIS_HOST"], "$(", "the project's own value wins")
}
