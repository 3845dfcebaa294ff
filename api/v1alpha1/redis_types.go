package v1alpha1

import corev1 "k8s.io/api/core/v1"

// RedisDefaultUserSpec is Redis' user for clients that send no user name.
type RedisDefaultUserSpec struct {
	// PasswordKey is the key of the password in the Secret of spec.secretsRef. If
	// it is empty, clients need no password. A changed password takes effect when
	// Redis restarts.
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:Pattern=`^([A-Za-z_][A-Za-z0-9_]*)?$`
	// +optional
	PasswordKey string `json:"passwordKey,omitempty"`
}

// RedisParametersSpec has settings of Redis that applications rely on.
type RedisParametersSpec struct {
	// Databases is the number of databases; 16 if not set.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=4096
	// +optional
	Databases int32 `json:"databases,omitempty"`

	// NotifyKeyspaceEvents says which changes of keys are published, such as Ex.
	// +kubebuilder:validation:Pattern=`^[A-Za-z$]*$`
	// +kubebuilder:validation:MaxLength=32
	// +optional
	NotifyKeyspaceEvents string `json:"notifyKeyspaceEvents,omitempty"`

	// MaxmemoryPolicy says which keys are deleted when the memory is full. Without it, that is volatile-lru: keys
	// with a time to live, also locks. The Redis of a Compose file gets noeviction.
	// +kubebuilder:validation:Enum=noeviction;allkeys-lru;allkeys-lfu;allkeys-random;volatile-lru;volatile-lfu;volatile-random;volatile-ttl
	// +optional
	MaxmemoryPolicy string `json:"maxmemoryPolicy,omitempty"`
}

// RedisSpec describes the Redis replication set and its Sentinels.
//
// +kubebuilder:validation:XValidation:rule="self.sentinels % 2 == 1",message="sentinels must be odd: an even count adds a Sentinel to lose but no failure to tolerate"
// +kubebuilder:validation:XValidation:rule="self.quorum <= self.sentinels",message="quorum cannot exceed the number of sentinels"
// +kubebuilder:validation:XValidation:rule="self.minReplicasToWrite < self.replicas",message="minReplicasToWrite must be below replicas: the master is not its own replica"
type RedisSpec struct {
	// Replicas is the number of Redis servers, the master included.
	// +kubebuilder:default=3
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=9
	// +optional
	Replicas int32 `json:"replicas,omitempty"`

	// Sentinels is the number of Sentinels: 1, 3, 5 or 7.
	// +kubebuilder:default=3
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=7
	// +optional
	Sentinels int32 `json:"sentinels,omitempty"`

	// Quorum is how many Sentinels must consider the master down.
	// +kubebuilder:default=2
	// +kubebuilder:validation:Minimum=1
	// +optional
	Quorum int32 `json:"quorum,omitempty"`

	// DownAfterMilliseconds is how long the master may not answer before a
	// Sentinel considers it down.
	// +kubebuilder:default=5000
	// +kubebuilder:validation:Minimum=500
	// +kubebuilder:validation:Maximum=600000
	// +optional
	DownAfterMilliseconds int32 `json:"downAfterMilliseconds,omitempty"`

	// MinReplicasToWrite is how many replicas must be connected for the master
	// to accept a write. It bounds what an asynchronous failover can lose.
	// +kubebuilder:default=1
	// +kubebuilder:validation:Minimum=0
	// +optional
	MinReplicasToWrite *int32 `json:"minReplicasToWrite,omitempty"`

	// TLS makes Redis and Sentinel accept only TLS, on the same ports. Changing it
	// restarts all servers and Sentinels together: Redis is unavailable for some
	// seconds, and no acknowledged write is lost.
	// +kubebuilder:default=false
	// +optional
	TLS bool `json:"tls,omitempty"`

	// Aliases are more host names by which apps reach the master.
	// +listType=set
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=63
	// +kubebuilder:validation:items:Pattern=`^[a-z0-9]([-_a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`
	// +optional
	Aliases []string `json:"aliases,omitempty"`

	// Parameters are settings that replication and persistence do not depend on.
	// +optional
	Parameters RedisParametersSpec `json:"parameters,omitzero"`

	// DefaultUser lets clients in that send no user name. It has the rights of the
	// user paws360.
	// +optional
	DefaultUser *RedisDefaultUserSpec `json:"defaultUser,omitempty"`

	// SentinelDefaultUser lets clients of the Sentinels in that send no user name. It
	// has the rights of the user paws360.
	// +optional
	SentinelDefaultUser *RedisDefaultUserSpec `json:"sentinelDefaultUser,omitempty"`

	// MasterName is the name for which clients ask the Sentinels; mymaster if it is
	// empty. Changing it restarts all Sentinels together.
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9._-]*$`
	// +optional
	MasterName string `json:"masterName,omitempty"`

	// Image overrides the operator's image for Redis and Sentinel.
	// +optional
	Image string `json:"image,omitempty"`

	// Storage is each Redis server's volume.
	// +kubebuilder:default={size: "1Gi"}
	// +optional
	Storage StorageSpec `json:"storage,omitzero"`

	// Resources overrides each Redis server's requests and limits.
	// +optional
	Resources *corev1.ResourceRequirements `json:"resources,omitempty"`

	// SentinelResources overrides each Sentinel's requests and limits.
	// +optional
	SentinelResources *corev1.ResourceRequirements `json:"sentinelResources,omitempty"`

	// Expose puts the master on a port of the nodes.
	// +optional
	Expose *ExposeSpec `json:"expose,omitempty"`
}
