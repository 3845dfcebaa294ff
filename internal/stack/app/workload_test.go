package app

import (
	"flag"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	coreac "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/paws360/pawskind/api/v1alpha1"
)

var update = flag.Bool("update", false, "rewrite the golden files")

var paths = v1alpha1.AppHealthSpec{Path: "/health", ReadinessPath: "/health/ready", LivenessPath: "/health/live"}

func environmentOf(apps ...v1alpha1.AppSpec) *v1alpha1.PawsEnvironment {
	return &v1alpha1.PawsEnvironment{
		ObjectMeta: metav1.ObjectMeta{Name: "demo", Namespace: "paws", UID: "1234"},
		Spec: v1alpha1.PawsEnvironmentSpec{
			SecretsRef: v1alpha1.SecretReference{Name: "paws360-secrets"},
			Etcd:       v1alpha1.EtcdSpec{Replicas: 3},
			Postgres:   v1alpha1.PostgresSpec{Replicas: 3},
			Redis:      v1alpha1.RedisSpec{Replicas: 3, Sentinels: 3},
			Apps:       apps,
		},
	}
}

func TestObjectsMatchTheGoldenFiles(t *testing.T) {
	two, optional := int32(2), true
	backend := v1alpha1.AppSpec{
		Name: "course-backend", Image: "pawskind/backend:1", Port: 8080, Replicas: &two, Health: paths,
		MetricsPath: "/metrics", DependsOn: []string{"etcd", "postgres", "redis"},
		SecretEnv: []string{"JWT_SECRET"},
		Env: []corev1.EnvVar{
			{Name: "LOG_LEVEL", Value: "debug"},
			{Name: "NODE", ValueFrom: &corev1.EnvVarSource{FieldRef: &corev1.ObjectFieldSelector{FieldPath: "spec.nodeName"}}},
			{Name: "FLAGS", ValueFrom: &corev1.EnvVarSource{ConfigMapKeyRef: &corev1.ConfigMapKeySelector{
				LocalObjectReference: corev1.LocalObjectReference{Name: "flags"}, Key: "all"}}},
			{Name: "TOKEN", ValueFrom: &corev1.EnvVarSource{SecretKeyRef: &corev1.SecretKeySelector{
				LocalObjectReference: corev1.LocalObjectReference{Name: "tokens"}, Key: "one", Optional: &optional}}},
			{Name: "MEMORY", ValueFrom: &corev1.EnvVarSource{ResourceFieldRef: &corev1.ResourceFieldSelector{
				Resource: "limits.memory", Divisor: resource.MustParse("1Mi")}}},
		},
	}
	backend.Health.StartupPath = "/courses"
	frontend := v1alpha1.AppSpec{
		Name: "frontend", Image: "pawskind/frontend:1", Port: 3000, Health: paths,
		DependsOn: []string{"course-backend"}, Expose: &v1alpha1.ExposeSpec{NodePort: 30300},
		Files: []v1alpha1.AppFilesSpec{
			{Path: "/etc/site", Secret: "site", Items: []corev1.KeyToPath{
				{Key: "0", Path: "a.conf"}, {Key: "1", Path: "b/c.conf"},
			}},
			{Path: "/etc/other.conf", Secret: "site", SubPath: "other.conf"},
		},
	}
	env := environmentOf(backend, frontend)
	for _, app := range env.Spec.Apps {
		t.Run(app.Name, func(t *testing.T) {
			var documents []string
			objects := append([]runtime.ApplyConfiguration{Network(env, app, false)}, Objects(env, app, StartConfig{})...)
			for _, o := range objects {
				data, err := yaml.Marshal(o)
				require.NoError(t, err)
				documents = append(documents, string(data))
			}
			got, golden := strings.Join(documents, "---\n"), filepath.Join("testdata", app.Name+".yaml")
			if *update {
				require.NoError(t, os.WriteFile(golden, []byte(got), 0o644))
			}
			want, err := os.ReadFile(golden)
			require.NoError(t, err)
			require.Equal(t, string(want), got)
		})
	}
}

// An app gets only the connection data of its own dependencies.
func TestEnvironment_HasTheDependencies(t *testing.T) {
	for dependency, want := range map[string][]string{
		"etcd": {"ETCD_CACERT", "ETCD_ENDPOINTS", "ETCD_PASSWORD", "ETCD_PREFIX", "ETCD_USERNAME"},
		"postgres": {
			"DATABASE_PASSWORD", "DATABASE_URL", "DATABASE_USERNAME",
			"PGDATABASE", "PGHOST", "PGPASSWORD", "PGPORT", "PGUSER",
		},
		"redis": {
			"REDIS_HOST", "REDIS_MASTER_NAME", "REDIS_PASSWORD", "REDIS_PORT", "REDIS_SENTINELS",
			"REDIS_SENTINEL_PASSWORD", "REDIS_SENTINEL_USERNAME", "REDIS_USERNAME",
		},
		"my-app":  {"MY_APP_URL"},
		"unknown": nil,
	} {
		t.Run(dependency, func(t *testing.T) {
			env := environmentOf(v1alpha1.AppSpec{Name: "my-app", Port: 80})
			var names []string
			for _, v := range environment(env, v1alpha1.AppSpec{Port: 8080, DependsOn: []string{dependency}}) {
				names = append(names, *v.Name)
				if v.ValueFrom != nil {
					require.Equal(t, "paws360-credentials", *v.ValueFrom.SecretKeyRef.Name)
					require.Nil(t, v.Value, "passwords come from a Secret")
				}
			}
			require.ElementsMatch(t, append(want, "PORT"), names)
		})
	}
}

func TestEnvironment_PrefersTheSpecsVariables(t *testing.T) {
	vars := environment(environmentOf(), v1alpha1.AppSpec{
		Port: 8080, DependsOn: []string{"postgres"}, SecretEnv: []string{"DATABASE_USERNAME"},
		Env: []corev1.EnvVar{{Name: "DATABASE_URL", Value: "mine"}},
	})
	require.Equal(t, "mine", *variable(t, vars, "DATABASE_URL").Value)
	require.Equal(t, "DATABASE_USERNAME", *variable(t, vars, "DATABASE_USERNAME").ValueFrom.SecretKeyRef.Key)

	vars = environment(environmentOf(), v1alpha1.AppSpec{
		Port: 8080, DependsOn: []string{"postgres"}, Env: []corev1.EnvVar{{Name: "PGDATABASE", Value: "shop"}},
	})
	require.Contains(t, *variable(t, vars, "DATABASE_URL").Value, ":5432/shop?")
}

func variable(t *testing.T, vars []*coreac.EnvVarApplyConfiguration, name string) *coreac.EnvVarApplyConfiguration {
	t.Helper()
	i := slices.IndexFunc(vars, func(v *coreac.EnvVarApplyConfiguration) bool { return *v.Name == name })
	require.GreaterOrEqual(t, i, 0, name)
	return vars[i]
}

// Kubernetes replaces $(NAME) only if NAME comes earlier in the list.
func TestEnvironment_ReferencesComeLast(t *testing.T) {
	vars := environment(environmentOf(), v1alpha1.AppSpec{
		Port: 8080, DependsOn: []string{"postgres"},
		Env: []corev1.EnvVar{{Name: "A_URL", Value: "postgresql://$(PGUSER)@db"}},
	})
	require.Equal(t, "A_URL", *vars[len(vars)-1].Name)
}

func TestDeployment_RunsForeignImages(t *testing.T) {
	spec := Deployment(environmentOf(), v1alpha1.AppSpec{
		Name: "shop", Port: 80, User: 1000, Writable: []string{"/logs", "/tmp"}, Command: []string{"run"},
		Health: v1alpha1.AppHealthSpec{Path: "tcp", ReadinessPath: "tcp", LivenessPath: "tcp"},
	}, StartConfig{Hosts: []HostAlias{{IP: "10.96.0.1", Names: []string{"db"}}}}).Spec.Template.Spec
	require.EqualValues(t, 1000, *spec.SecurityContext.RunAsUser)
	require.Equal(t, []string{"db"}, spec.HostAliases[0].Hostnames)
	container := spec.Containers[0]
	require.Equal(t, []string{"run"}, container.Command)
	require.NotNil(t, container.ReadinessProbe.TCPSocket)
	var mounts []string
	for _, m := range container.VolumeMounts {
		mounts = append(mounts, *m.MountPath)
	}
	require.Equal(t, []string{"/tmp", "/logs", "/etc/pawskind/ca"}, mounts)
}

func TestDeployment_ReplacesPodsIfTheirSecretsOrCAsChange(t *testing.T) {
	env := &v1alpha1.PawsEnvironment{}
	app := v1alpha1.AppSpec{Name: "backend", DependsOn: []string{"redis"}, SecretEnv: []string{"JWT_SECRET"}}
	annotations := func(start StartConfig) map[string]string {
		return Deployment(env, app, start).Spec.Template.Annotations
	}
	before := annotations(StartConfig{Certificates: "a"})
	withVersion := func(secret string, version int) StartConfig {
		return StartConfig{Certificates: "a", Versions: map[string]int{secret: version}}
	}
	for name, c := range map[string]struct {
		start   StartConfig
		replace bool
	}{
		"the app's own secret":         {withVersion("JWT_SECRET", 1), true},
		"a dependency's password":      {withVersion("REDIS_PASSWORD", 1), true},
		"another component's password": {withVersion("POSTGRES_PASSWORD", 1), false},
		"another CA":                   {StartConfig{Certificates: "b"}, true},
		"no change":                    {withVersion("JWT_SECRET", 0), false},
	} {
		t.Run(name, func(t *testing.T) {
			require.Equal(t, c.replace, !maps.Equal(before, annotations(c.start)))
		})
	}
}
