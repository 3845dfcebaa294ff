package app

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	coreac "k8s.io/client-go/applyconfigurations/core/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/etcd"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// environment returns the app's variables: its port, the connection data of its dependencies, and its secrets. The
// variables of the spec take precedence. An app with a container of its own gets only those that its spec asks for.
func environment(env *v1alpha1.PawsEnvironment, app v1alpha1.AppSpec) []*coreac.EnvVarApplyConfiguration {
	vars := map[string]*coreac.EnvVarApplyConfiguration{}
	set := func(v *coreac.EnvVarApplyConfiguration) { vars[*v.Name] = v }
	if app.Container == nil {
		set(coreac.EnvVar().WithName("PORT").WithValue(strconv.Itoa(int(app.Port))))
	}
	for _, dependency := range app.DependsOn {
		if !Container(app).Connect {
			break
		}
		for _, v := range connection(env, app, dependency) {
			set(v)
		}
	}
	for _, key := range app.SecretEnv {
		set(pods.SecretEnv(key, key))
	}
	for _, v := range app.Env {
		set(envVar(v))
	}
	names := slices.SortedFunc(maps.Keys(vars), func(a, b string) int {
		return cmp.Or(cmp.Compare(references(vars[a]), references(vars[b])), strings.Compare(a, b))
	})
	sorted := make([]*coreac.EnvVarApplyConfiguration, 0, len(names))
	for _, name := range names {
		sorted = append(sorted, vars[name])
	}
	return sorted
}

// references returns 1 for a value that refers to other variables, such as $(PGUSER). Kubernetes replaces only
// references to variables that come before.
func references(v *coreac.EnvVarApplyConfiguration) int {
	if v.Value != nil && strings.Contains(*v.Value, "$(") {
		return 1
	}
	return 0
}

// databaseOf returns the name of the app's database: the one in its variable PGDATABASE, or else the environment's.
func databaseOf(app v1alpha1.AppSpec) string {
	for _, v := range app.Env {
		if v.Name == "PGDATABASE" && v.Value != "" {
			return v.Value
		}
	}
	return naming.Database
}

// connection returns the variables for one dependency. They have the names of all its members, so that a failover needs
// neither the operator nor a restart of the app.
func connection(
	env *v1alpha1.PawsEnvironment, app v1alpha1.AppSpec, dependency string,
) []*coreac.EnvVarApplyConfiguration {
	switch dependency {
	case naming.Etcd:
		return []*coreac.EnvVarApplyConfiguration{
			coreac.EnvVar().
				WithName("ETCD_ENDPOINTS").
				WithValue(hosts(env, naming.Etcd, env.Spec.Etcd.Replicas, naming.PortEtcdClient, "https://")),
			coreac.EnvVar().WithName("ETCD_CACERT").WithValue(pods.TrustFile),
			pods.SecretEnv("ETCD_USERNAME", naming.KeyEtcdAppUser),
			coreac.EnvVar().WithName("ETCD_PREFIX").WithValue(etcd.AppPrefix),
			pods.SecretEnv("ETCD_PASSWORD", naming.KeyEtcdAppPassword),
		}
	case naming.Postgres:
		members := hosts(env, naming.Postgres, env.Spec.Postgres.Replicas, naming.PortPostgres, "")
		return []*coreac.EnvVarApplyConfiguration{
			coreac.EnvVar().WithName("DATABASE_URL").
				WithValue(fmt.Sprintf("jdbc:postgresql://%s/%s?targetServerType=primary&sslmode=verify-full&sslrootcert=%s",
					members, databaseOf(app), pods.TrustFile)),
			pods.SecretEnv("DATABASE_USERNAME", naming.KeyDatabaseUser),
			pods.SecretEnv("DATABASE_PASSWORD", naming.KeyDatabasePassword),
			// libpq and the clients that follow it read these.
			coreac.EnvVar().WithName("PGHOST").WithValue(naming.ServicePatroniLeader),
			coreac.EnvVar().WithName("PGPORT").WithValue(strconv.Itoa(naming.PortPostgres)),
			coreac.EnvVar().WithName("PGDATABASE").WithValue(naming.Database),
			pods.SecretEnv("PGUSER", naming.KeyDatabaseUser),
			pods.SecretEnv("PGPASSWORD", naming.KeyDatabasePassword),
		}
	case naming.Redis:
		vars := []*coreac.EnvVarApplyConfiguration{
			coreac.EnvVar().
				WithName("REDIS_SENTINELS").
				WithValue(hosts(env, naming.Sentinel, env.Spec.Redis.Sentinels, naming.PortSentinel, "")),
			coreac.EnvVar().WithName("REDIS_MASTER_NAME").
				WithValue(cmp.Or(env.Spec.Redis.MasterName, naming.RedisMasterSet)),
			coreac.EnvVar().WithName("REDIS_HOST").WithValue(naming.ServiceRedisMaster),
			coreac.EnvVar().WithName("REDIS_PORT").WithValue(strconv.Itoa(naming.PortRedis)),
			coreac.EnvVar().WithName("REDIS_USERNAME").WithValue(naming.RedisUser),
			pods.SecretEnv("REDIS_PASSWORD", naming.KeyRedisPassword),
			coreac.EnvVar().WithName("REDIS_SENTINEL_USERNAME").WithValue(naming.RedisUser),
			pods.SecretEnv("REDIS_SENTINEL_PASSWORD", naming.KeySentinelPassword),
		}
		if env.Spec.Redis.TLS {
			vars = append(vars, coreac.EnvVar().WithName("REDIS_TLS").WithValue("true"),
				coreac.EnvVar().WithName("REDIS_CACERT").WithValue(pods.TrustFile))
		}
		return vars
	}
	for _, other := range env.Spec.Apps {
		if other.Name == dependency && other.Port != 0 {
			name := strings.ToUpper(strings.ReplaceAll(other.Name, "-", "_")) + "_URL"
			return []*coreac.EnvVarApplyConfiguration{
				coreac.EnvVar().WithName(name).WithValue(fmt.Sprintf("http://%s:%d", other.Name, other.Port)),
			}
		}
	}
	return nil
}

func hosts(env *v1alpha1.PawsEnvironment, component string, replicas int32, port int, scheme string) string {
	list := make([]string, 0, replicas)
	for o := int32(1); o <= replicas; o++ {
		list = append(list, fmt.Sprintf("%s%s:%d", scheme, naming.MemberHost(env.Namespace, component, o), port))
	}
	return strings.Join(list, ",")
}

func envVar(v corev1.EnvVar) *coreac.EnvVarApplyConfiguration {
	out := coreac.EnvVar().WithName(v.Name)
	if v.ValueFrom == nil {
		return out.WithValue(v.Value)
	}
	source := coreac.EnvVarSource()
	switch from := v.ValueFrom; {
	case from.SecretKeyRef != nil:
		source.WithSecretKeyRef(coreac.SecretKeySelector().WithName(from.SecretKeyRef.Name).WithKey(from.SecretKeyRef.Key))
		source.SecretKeyRef.Optional = from.SecretKeyRef.Optional
	case from.ConfigMapKeyRef != nil:
		source.WithConfigMapKeyRef(
			coreac.ConfigMapKeySelector().WithName(from.ConfigMapKeyRef.Name).WithKey(from.ConfigMapKeyRef.Key),
		)
		source.ConfigMapKeyRef.Optional = from.ConfigMapKeyRef.Optional
	case from.FieldRef != nil:
		source.WithFieldRef(coreac.ObjectFieldSelector().WithFieldPath(from.FieldRef.FieldPath))
	case from.ResourceFieldRef != nil:
		source.WithResourceFieldRef(
			coreac.ResourceFieldSelector().
				WithResource(from.ResourceFieldRef.Resource).
				WithDivisor(from.ResourceFieldRef.Divisor),
		)
	}
	return out.WithValueFrom(source)
}
