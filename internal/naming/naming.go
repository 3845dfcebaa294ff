// Package naming defines the names of labels, components, Services, ports and secrets. An environment has a namespace
// of its own, so the names need no prefix.
package naming

import "fmt"

// Environment is a PawsEnvironment. This package does not import the resource's type, because the program in the pods
// of the databases uses it, too, and has to start with a tenth of a CPU.
type Environment interface{ GetName() string }

// Labels of every object and pod of an environment.
const (
	// LabelEnvironment is the PawsEnvironment's name.
	LabelEnvironment = "paws360.io/environment"
	// LabelComponent is the component: etcd, postgres, redis, sentinel or an app's name.
	LabelComponent = "paws360.io/component"
	// LabelRole is a pod's role in its cluster. The databases' callbacks set it, the operator corrects it, and
	// Services select by it.
	LabelRole = "paws360.io/role"
	// LabelRelay marks pods that pass an app's connections to a developer's machine.
	LabelRelay = "paws360.io/relay"
	// LabelTier is the network tier of a pod. NetworkPolicies select by it.
	LabelTier = "paws360.io/tier"
	// LabelAllPorts marks Services with "true" whose pods are reachable at all ports, declared or not. Such a Service has
	// an address, a selector, at least one port and publishNotReadyAddresses.
	LabelAllPorts = "paws360.io/all-ports"
	// LabelTraced marks pods with "true" whose apps send spans to the agent.
	LabelTraced = "paws360.io/traced"
)

// Tiers of LabelTier.
const (
	TierInfra   = "infra"
	TierApp     = "app"
	TierMonitor = "monitor"
)

// Components that every environment has.
const (
	Etcd     = "etcd"
	Postgres = "postgres"
	Redis    = "redis"
	Sentinel = "sentinel"
)

// Roles of LabelRole.
const (
	RolePrimary = "primary"
	RoleReplica = "replica"
	RoleMaster  = "master"
)

// Leads reports whether a role is that of the member which takes the writes.
func Leads(role string) bool { return role == RolePrimary || role == RoleMaster }

// Services. patroni is headless and gives the PostgreSQL pods their DNS names; the others select pods by role.
const (
	ServicePatroni        = "patroni"
	ServicePatroniLeader  = "patroni-leader"
	ServicePatroniReplica = "patroni-replica"
	ServiceRedisMaster    = "redis-master"
)

// RouteService returns the name of a route's Service.
func RouteService(route string) string { return "route-" + route }

// Ports of the components.
const (
	PortEtcdClient  = 2379
	PortEtcdPeer    = 2380
	PortEtcdMetrics = 2381
	PortPostgres    = 5432
	PortPatroni     = 8008
	PortRedis       = 6379
	PortSentinel    = 26379
)

const (
	// FieldOwner is the operator's field manager for server-side apply.
	FieldOwner = "pawskind"
	// RoleServiceAccount is the service account of the pods that set LabelRole.
	RoleServiceAccount = "pawskind-member"
	// TrustBundle is the ConfigMap with the environment's CA certificates.
	TrustBundle = "paws360-ca"
	// RedisMasterSet is the name under which Sentinel watches the master, unless the spec has another.
	RedisMasterSet = "mymaster"
	// RedisUser is the application's user in Redis and Sentinel.
	RedisUser = "paws360"
	// Database is the application's database.
	Database = "paws360"
	// DatabaseUser is the application's database user.
	DatabaseUser = "paws360"
)

// Keys of the environment's Secret.
const (
	KeyPostgresPassword    = "POSTGRES_PASSWORD"
	KeyReplicationPassword = "POSTGRES_REPLICATION_PASSWORD"
	KeyDatabasePassword    = "POSTGRES_APP_PASSWORD"
	KeyEtcdRootPassword    = "ETCD_ROOT_PASSWORD"
	KeyEtcdPatroniPassword = "ETCD_PATRONI_PASSWORD"
	KeyEtcdAppPassword     = "ETCD_APP_PASSWORD"
	KeyPatroniPassword     = "PATRONI_RESTAPI_PASSWORD"
	KeyRedisPassword       = "REDIS_PASSWORD"
	KeySentinelPassword    = "REDIS_SENTINEL_PASSWORD"
	// Only the servers, the Sentinels and the operator use the next three.
	KeyRedisReplication = "REDIS_REPLICATION_PASSWORD"
	KeyRedisMonitor     = "REDIS_MONITOR_PASSWORD"
	KeyRedisOperator    = "REDIS_OPERATOR_PASSWORD"
	KeyJWTSecret        = "JWT_SECRET"
	KeySessionSecret    = "SESSION_SECRET"
)

// RequiredKeys returns the keys that the Secret must have before anything is started.
func RequiredKeys() []string {
	return []string{
		KeyPostgresPassword, KeyReplicationPassword, KeyDatabasePassword,
		KeyEtcdRootPassword, KeyEtcdPatroniPassword, KeyEtcdAppPassword, KeyPatroniPassword, KeyRedisPassword,
		KeySentinelPassword, KeyRedisReplication, KeyRedisMonitor, KeyRedisOperator, KeyJWTSecret, KeySessionSecret,
	}
}

// OperatorDigest is the environment variable with the operator's digest, which status.operator shows.
const OperatorDigest = "PAWSKIND_DIGEST"

// Credentials is the operator's own Secret with the current credentials. Pods get their passwords from it. The Secret
// of spec.secretsRef has the wanted values.
const Credentials = "paws360-credentials"

// Suffixes of keys in Credentials during a rotation: the next value until every server accepts it, and the previous one
// until no client uses it any more.
const (
	SuffixNext     = ".next"
	SuffixPrevious = ".previous"
)

// KeySerial is the key of Credentials that counts its changes.
const KeySerial = "rotation.serial"

// Keys of Credentials with the current user of a password. etcd and PostgreSQL allow only one password for a user. So
// two users alternate, and clients with the old and the new credentials can log in during a rotation.
const (
	KeyDatabaseUser    = "POSTGRES_APP_USER"
	KeyEtcdPatroniUser = "ETCD_PATRONI_USER"
	KeyEtcdAppUser     = "ETCD_APP_USER"
)

// StatefulSet returns the name of a component's StatefulSet and headless Service.
func StatefulSet(component string) string {
	if component == Postgres {
		return ServicePatroni
	}
	return component
}

// Member returns the pod name of a component's member. Ordinals start at 1.
func Member(component string, ordinal int32) string {
	return fmt.Sprintf("%s-%d", StatefulSet(component), ordinal)
}

// MemberHost returns a member's DNS name. It includes the namespace, because the operator runs in another one.
func MemberHost(namespace, component string, ordinal int32) string {
	return PodHost(namespace, component, Member(component, ordinal))
}

// PodHost returns the DNS name of one of the component's pods.
func PodHost(namespace, component, pod string) string {
	return fmt.Sprintf("%s.%s.%s.svc", pod, StatefulSet(component), namespace)
}

// Labels returns the labels of the objects of a component.
func Labels(env Environment, component string) map[string]string {
	return map[string]string{
		LabelEnvironment:               env.GetName(),
		LabelComponent:                 component,
		"app.kubernetes.io/name":       component,
		"app.kubernetes.io/instance":   env.GetName(),
		"app.kubernetes.io/part-of":    "paws360",
		"app.kubernetes.io/managed-by": FieldOwner,
	}
}

// PodLabels returns the labels of a component's pods: those of Labels and the tier.
func PodLabels(env Environment, component string) map[string]string {
	labels := Labels(env, component)
	labels[LabelTier] = Tier(component)
	return labels
}

// Tier returns the network tier of a component. Apps cannot have the name of another component.
func Tier(component string) string {
	switch component {
	case Etcd, Postgres, Redis, Sentinel:
		return TierInfra
	}
	return TierApp
}

// Selector returns the labels that select the pods of a component. They must never change, because a StatefulSet's
// selector is immutable.
func Selector(env Environment, component string) map[string]string {
	return map[string]string{LabelEnvironment: env.GetName(), LabelComponent: component}
}
