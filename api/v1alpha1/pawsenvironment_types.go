package v1alpha1

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// PawsEnvironmentSpec describes the stack. An empty spec has the shape of
// production: 3 etcd, 3 PostgreSQL with synchronous replication, 3 Redis with
// 3 Sentinels, no apps.
//
// +kubebuilder:validation:XValidation:rule="!has(self.apps) || self.apps.all(a, !has(a.dependsOn) || a.dependsOn.all(d, d in ['etcd', 'postgres', 'redis'] || self.apps.exists(b, b.name == d)))",message="dependsOn must name etcd, postgres, redis or another app of this environment"
// +kubebuilder:validation:XValidation:rule="!has(self.apps) || self.apps.all(a, !has(a.dependsOn) || !(a.name in a.dependsOn))",message="dependsOn must name etcd, postgres, redis or another app of this environment"
type PawsEnvironmentSpec struct {
	// Etcd is the store in which Patroni keeps the leader lock.
	// +kubebuilder:default={replicas: 3}
	// +optional
	Etcd EtcdSpec `json:"etcd,omitzero"`

	// Postgres is the Patroni-managed PostgreSQL cluster.
	// +kubebuilder:default={version: "17", replicas: 3, synchronousMode: "quorum"}
	// +optional
	Postgres PostgresSpec `json:"postgres,omitzero"`

	// Redis is the Redis replication set and the Sentinels that watch it.
	// +kubebuilder:default={replicas: 3, sentinels: 3, quorum: 2, minReplicasToWrite: 1}
	// +optional
	Redis RedisSpec `json:"redis,omitzero"`

	// Apps are the application services, started once what they depend on is ready.
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=64
	// +optional
	Apps []AppSpec `json:"apps,omitempty"`

	// Routes are more host names and ports by which apps reach roles of the databases.
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=64
	// +optional
	Routes []RouteSpec `json:"routes,omitempty"`

	// SecretsRef names the Secret with the passwords that you want. It is in the
	// environment's namespace, and the operator never writes it. When its values
	// change, the operator rotates the passwords while everything runs.
	// +kubebuilder:default={name: "paws360-secrets"}
	// +optional
	SecretsRef SecretReference `json:"secretsRef,omitzero"`

	// TLS says where certificates come from.
	// +optional
	TLS TLSSpec `json:"tls,omitzero"`

	// Suspend stops the operator from changing anything of this environment.
	// Health is still reported.
	// +optional
	Suspend bool `json:"suspend,omitempty"`

	// Chaos declares faults. They work only on clusters that are marked as local.
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=20
	// +optional
	Chaos []FaultSpec `json:"chaos,omitempty"`

	// Tracing makes apps record what each request does, for 'pawskind trace'. It works
	// only on clusters with pawskind's agents.
	// +optional
	Tracing *TracingSpec `json:"tracing,omitempty"`

	// Parity compares the environment continuously with staging or production.
	// +optional
	Parity *ParitySpec `json:"parity,omitempty"`
}

// StorageSpec is the volume of one member.
type StorageSpec struct {
	// Size is a Kubernetes quantity of bytes. It may grow, never shrink.
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule="isQuantity(self)",message="size must be a quantity such as 1Gi"
	// +kubebuilder:validation:XValidation:rule="!isQuantity(self) || !isQuantity(oldSelf) || quantity(self).compareTo(quantity(oldSelf)) >= 0",message="storage cannot shrink"
	Size string `json:"size"`

	// StorageClassName is the class of the claim; the cluster's default when unset.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="storageClassName cannot change"
	// +kubebuilder:validation:MaxLength=253
	StorageClassName *string `json:"storageClassName,omitempty"`
}

// ExposeSpec asks for a port on every node, which pawskind maps to the host.
type ExposeSpec struct {
	// NodePort is the port on the nodes.
	// +kubebuilder:validation:Minimum=30000
	// +kubebuilder:validation:Maximum=32767
	NodePort int32 `json:"nodePort"`
}

// EtcdSpec describes the etcd cluster.
//
// +kubebuilder:validation:XValidation:rule="self.replicas % 2 == 1",message="etcd replicas must be odd: an even count adds a member to lose but no failure to tolerate"
type EtcdSpec struct {
	// Replicas is the number of voting members: 1, 3, 5 or 7.
	// +kubebuilder:default=3
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=7
	// +optional
	Replicas int32 `json:"replicas,omitempty"`

	// Image overrides the operator's etcd image.
	// +optional
	Image string `json:"image,omitempty"`

	// Storage is each member's volume.
	// +kubebuilder:default={size: "1Gi"}
	// +optional
	Storage StorageSpec `json:"storage,omitzero"`

	// Resources overrides each member's requests and limits.
	// +optional
	Resources *corev1.ResourceRequirements `json:"resources,omitempty"`
}

// PawsEnvironmentStatus is the last state that the operator observed.
type PawsEnvironmentStatus struct {
	// ObservedGeneration is the generation of the spec that was last
	// reconciled without an error.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// Operator identifies the operator that last reconciled without an error, by a
	// digest of its images. After an upgrade, the status is current once it names
	// the new operator.
	// +optional
	Operator string `json:"operator,omitempty"`

	// Conditions report the health of the environment. This package documents
	// their types and reasons.
	// +listType=map
	// +listMapKey=type
	// +optional
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// Members are the single servers and app pods.
	// +listType=atomic
	// +optional
	Members []MemberStatus `json:"members,omitempty"`

	// Leader is the PostgreSQL leader's name.
	// +optional
	Leader string `json:"leader,omitempty"`

	// RedisMaster is the name of the master that Sentinel announces.
	// +optional
	RedisMaster string `json:"redisMaster,omitempty"`

	// Endpoints are the addresses inside the cluster.
	// +listType=map
	// +listMapKey=name
	// +optional
	Endpoints []EndpointStatus `json:"endpoints,omitempty"`

	// Certificates lists the certificates in use, starting with the CA's.
	// +listType=map
	// +listMapKey=name
	// +optional
	Certificates []CertificateStatus `json:"certificates,omitempty"`

	// Secrets reports the progress of a secret rotation. It never has values.
	// +optional
	Secrets SecretsStatus `json:"secrets,omitzero"`

	// Chaos reports the state of each fault.
	// +listType=map
	// +listMapKey=name
	// +optional
	Chaos []FaultStatus `json:"chaos,omitempty"`

	// Agents lists the faults on each node, as reported by its agent.
	// +listType=map
	// +listMapKey=node
	// +optional
	Agents []AgentStatus `json:"agents,omitempty"`

	// Parity is the result of the last comparison with the target of spec.parity.
	// +optional
	Parity *ParityStatus `json:"parity,omitempty"`
}

// Health is a verdict on one member or component.
// +kubebuilder:validation:Enum=Healthy;Degraded;Unhealthy;Unknown
type Health string

const (
	// Healthy: it works as it should.
	Healthy Health = "Healthy"
	// Degraded: it serves, but with a problem.
	Degraded Health = "Degraded"
	// Unhealthy: it does not serve.
	Unhealthy Health = "Unhealthy"
	// Unknown: the probe got no answer.
	Unknown Health = "Unknown"
)

// MemberStatus is the verdict on one member.
type MemberStatus struct {
	// Component is etcd, postgres, redis, sentinel or an app's name.
	Component string `json:"component"`
	// Name is the pod's name.
	Name string `json:"name"`
	// Role is the member's role: leader, follower, learner, replica, master, sentinel, app.
	// +optional
	Role string `json:"role,omitempty"`
	// Version is the product and the version that a server of PostgreSQL or Redis reports, such as "Valkey 8.1.1".
	// +optional
	Version string `json:"version,omitempty"`
	// Health is the verdict.
	Health Health `json:"health"`
	// Lag is the replication lag as a range: "<1s", "<5s" or ">=5s". pawskind health has the exact value.
	// +optional
	Lag string `json:"lag,omitempty"`
	// Message explains why the member is not healthy.
	// +optional
	Message string `json:"message,omitempty"`
}

// EndpointStatus is one address.
type EndpointStatus struct {
	// Name is what it serves: postgres, postgres-replica, redis, sentinel, etcd or an app.
	Name string `json:"name"`
	// Address is host:port or a URL, inside the cluster.
	Address string `json:"address"`
	// NodePort is the port on the nodes, when exposed.
	// +optional
	NodePort int32 `json:"nodePort,omitempty"`
}

// PawsEnvironment is one highly available PAWS360 stack in one namespace.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=pawsenv,categories=all
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Leader",type=string,JSONPath=`.status.leader`
// +kubebuilder:printcolumn:name="Redis",type=string,JSONPath=`.status.redisMaster`
// +kubebuilder:printcolumn:name="Chaos",type=string,JSONPath=`.status.conditions[?(@.type=="ChaosActive")].status`
// +kubebuilder:printcolumn:name="Drift",type=string,JSONPath=`.status.conditions[?(@.type=="Drifted")].status`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Etcd",type=string,priority=1,JSONPath=`.status.conditions[?(@.type=="EtcdReady")].status`
// +kubebuilder:printcolumn:name="Postgres",type=string,priority=1,JSONPath=`.status.conditions[?(@.type=="PostgresReady")].status`
// +kubebuilder:printcolumn:name="Sync",type=string,priority=1,JSONPath=`.status.conditions[?(@.type=="SynchronousReplication")].status`
// +kubebuilder:printcolumn:name="Apps",type=string,priority=1,JSONPath=`.status.conditions[?(@.type=="AppsReady")].status`
// +kubebuilder:printcolumn:name="Parity",type=integer,priority=1,JSONPath=`.status.parity.score`
// +kubebuilder:printcolumn:name="Message",type=string,priority=1,JSONPath=`.status.conditions[?(@.type=="Ready")].message`
type PawsEnvironment struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// +optional
	// +kubebuilder:default={etcd: {replicas: 3}}
	Spec PawsEnvironmentSpec `json:"spec,omitzero"`
	// +optional
	Status PawsEnvironmentStatus `json:"status,omitzero"`
}

// PawsEnvironmentList is a list of environments.
//
// +kubebuilder:object:root=true
type PawsEnvironmentList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []PawsEnvironment `json:"items"`
}
