package v1alpha1

import corev1 "k8s.io/api/core/v1"

// SynchronousMode is Patroni's synchronous_mode.
// +kubebuilder:validation:Enum=quorum;"on";"off"
type SynchronousMode string

const (
	// SynchronousQuorum acknowledges a commit once any one standby has it.
	SynchronousQuorum SynchronousMode = "quorum"
	// SynchronousOn acknowledges a commit once the standby chosen by Patroni has it.
	SynchronousOn SynchronousMode = "on"
	// SynchronousOff acknowledges a commit that only the leader has.
	SynchronousOff SynchronousMode = "off"
)

// PostgresSpec describes the PostgreSQL cluster and the Patroni that runs it.
//
// +kubebuilder:validation:XValidation:rule="self.replicas > 1 || self.synchronousMode == 'off'",message="a single PostgreSQL member has no standby to acknowledge its writes: set synchronousMode to off, or replicas to 2 or more"
// +kubebuilder:validation:XValidation:rule="self.version == oldSelf.version",message="the PostgreSQL major version cannot change in place: dump, reset, and restore instead"
type PostgresSpec struct {
	// Version is the PostgreSQL major version.
	// +kubebuilder:default="17"
	// +kubebuilder:validation:Enum="14";"15";"16";"17";"18"
	// +optional
	Version string `json:"version,omitempty"`

	// Replicas is the number of members, the leader included.
	// +kubebuilder:default=3
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=9
	// +optional
	Replicas int32 `json:"replicas,omitempty"`

	// Image overrides the operator's image for Version.
	// +optional
	Image string `json:"image,omitempty"`

	// Patroni holds the failover timings.
	// +kubebuilder:default={ttl: 30, loopWait: 10, retryTimeout: 10}
	// +optional
	Patroni PatroniSpec `json:"patroni,omitzero"`

	// SynchronousMode is Patroni's synchronous_mode. In quorum and on, nothing
	// is acknowledged without a standby (synchronous_mode_strict).
	// +kubebuilder:default=quorum
	// +optional
	SynchronousMode SynchronousMode `json:"synchronousMode,omitempty"`

	// Parameters are PostgreSQL settings, applied through Patroni's dynamic
	// configuration. What keeps connections encrypted, passwords hashed, commits
	// synchronous and the files in their places is not theirs to set.
	// +kubebuilder:validation:MaxProperties=64
	// +kubebuilder:validation:XValidation:rule="self.all(k, k.matches('^[a-z_][a-z0-9_.]*$'))",message="a parameter's name has lower-case letters, digits, _ and . only"
	// +kubebuilder:validation:XValidation:rule="self.all(k, !k.startsWith('ssl') && !k.startsWith('unix_socket_') && !(k in ['password_encryption', 'hba_file', 'ident_file', 'config_file', 'data_directory', 'external_pid_file', 'listen_addresses', 'port', 'primary_conninfo', 'primary_slot_name', 'synchronous_standby_names', 'fsync', 'full_page_writes']))",message="encryption, addresses, file places and replication belong to pawskind: ssl*, unix_socket_*, password_encryption, hba_file, ident_file, config_file, data_directory, external_pid_file, listen_addresses, port, primary_conninfo, primary_slot_name, synchronous_standby_names, fsync and full_page_writes cannot be set"
	// +kubebuilder:validation:XValidation:rule="self.all(k, !(k in ['archive_command', 'archive_library', 'archive_cleanup_command', 'restore_command', 'recovery_end_command', 'ssl_passphrase_command', 'session_preload_libraries', 'local_preload_libraries', 'dynamic_library_path', 'extension_control_path', 'jit_provider']))",message="parameters that run a command or load a library cannot be set: archive_command, archive_library, archive_cleanup_command, restore_command, recovery_end_command, session_preload_libraries, local_preload_libraries, dynamic_library_path, extension_control_path and jit_provider"
	// +kubebuilder:validation:XValidation:rule="!('shared_preload_libraries' in self) || self['shared_preload_libraries'].matches('^[A-Za-z0-9_., -]*$')",message="shared_preload_libraries has names of the image's libraries, and no paths"
	// +kubebuilder:validation:XValidation:rule="!('synchronous_commit' in self) || self['synchronous_commit'] in ['on', 'remote_write', 'remote_apply']",message="synchronous_commit must be on, remote_write or remote_apply: with less, acknowledged writes can be lost; synchronousMode turns synchronous replication off"
	// +kubebuilder:validation:XValidation:rule="!('io_method' in self) || self['io_method'] in ['worker', 'sync']",message="io_method must be worker or sync: container runtimes block io_uring"
	// +kubebuilder:validation:XValidation:rule="[['max_connections', '25'], ['max_wal_senders', '3'], ['max_locks_per_transaction', '32'], ['max_replication_slots', '4'], ['max_worker_processes', '2']].all(p, !(p[0] in self) || !self[p[0]].matches('^[0-9]{1,9}$') || int(self[p[0]]) >= int(p[1]))",message="Patroni ignores values below these: max_connections 25, max_wal_senders 3, max_locks_per_transaction 32, max_replication_slots 4, max_worker_processes 2"
	// +optional
	Parameters map[string]string `json:"parameters,omitempty"`

	// Aliases are more host names by which apps reach the leader.
	// +listType=set
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=63
	// +kubebuilder:validation:items:Pattern=`^[a-z0-9]([-_a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`
	// +optional
	Aliases []string `json:"aliases,omitempty"`

	// Access lets every user connect to every database, with or without TLS, as the
	// official image of PostgreSQL does: by password, or trust for no password. Without
	// it, connections need a password and TLS.
	// +kubebuilder:validation:Enum=password;trust
	// +optional
	Access string `json:"access,omitempty"`

	// Locale says how new databases sort texts: by C.UTF-8, which is the default, or by
	// en_US.UTF-8, as in the official image of PostgreSQL. It applies when a cluster is
	// created.
	// +kubebuilder:validation:Enum=C.UTF-8;en_US.UTF-8
	// +optional
	Locale string `json:"locale,omitempty"`

	// Users are logins of your own, besides paws360, with their databases.
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=16
	// +optional
	Users []PostgresUserSpec `json:"users,omitempty"`

	// Storage is each member's volume.
	// +kubebuilder:default={size: "5Gi"}
	// +optional
	Storage StorageSpec `json:"storage,omitzero"`

	// Resources overrides each member's requests and limits.
	// +optional
	Resources *corev1.ResourceRequirements `json:"resources,omitempty"`

	// Expose puts the leader on a port of the nodes.
	// +optional
	Expose *ExposeSpec `json:"expose,omitempty"`
}

// PostgresUserSpec is a login of your own.
type PostgresUserSpec struct {
	// Name is the role. The roles postgres and paws360 exist already and keep their
	// passwords: an entry for them adds a database, or connections without TLS.
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[A-Za-z_][A-Za-z0-9_.-]*$`
	// +kubebuilder:validation:XValidation:rule="!(self in ['paws360_b', 'replicator', 'rewind']) && !self.startsWith('pg_')",message="this role belongs to the operator or to PostgreSQL"
	Name string `json:"name"`

	// PasswordKey is the key of the password in the Secret of spec.secretsRef.
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:Pattern=`^[A-Za-z_][A-Za-z0-9_]*$`
	// +optional
	PasswordKey string `json:"passwordKey,omitempty"`

	// Database is created if it is missing, and belongs to the user.
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[A-Za-z_][A-Za-z0-9_.-]*$`
	// +optional
	Database string `json:"database,omitempty"`

	// Databases are more databases that are created if they are missing, and belong to the user.
	// +listType=set
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=63
	// +kubebuilder:validation:items:Pattern=`^[A-Za-z_][A-Za-z0-9_.-]*$`
	// +optional
	Databases []string `json:"databases,omitempty"`

	// Plaintext also accepts connections of this user without TLS, for clients
	// that do not use it.
	// +optional
	Plaintext bool `json:"plaintext,omitempty"`

	// Superuser makes the role a superuser, so that migrations can create extensions.
	// +optional
	Superuser bool `json:"superuser,omitempty"`
}

// PatroniSpec holds Patroni's timings, in seconds.
//
// Patroni silently rewrites timings that break loop_wait + 2*retry_timeout <= ttl
// (Patroni documentation, "Dynamic Configuration Settings"), so they are refused here.
//
// +kubebuilder:validation:XValidation:rule="self.loopWait + 2 * self.retryTimeout <= self.ttl",message="ttl must be at least loopWait + 2 * retryTimeout"
type PatroniSpec struct {
	// TTL is the leader lease.
	// +kubebuilder:default=30
	// +kubebuilder:validation:Minimum=20
	// +kubebuilder:validation:Maximum=600
	// +optional
	TTL int32 `json:"ttl,omitempty"`

	// LoopWait is the longest sleep between two runs of the HA loop.
	// +kubebuilder:default=10
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=300
	// +optional
	LoopWait int32 `json:"loopWait,omitempty"`

	// RetryTimeout bounds the retries of etcd and PostgreSQL operations.
	// +kubebuilder:default=10
	// +kubebuilder:validation:Minimum=3
	// +kubebuilder:validation:Maximum=300
	// +optional
	RetryTimeout int32 `json:"retryTimeout,omitempty"`

	// PrimaryStartTimeout is how long a crashed leader may recover before
	// another is elected. 0 elects at once.
	// +kubebuilder:default=300
	// +kubebuilder:validation:Minimum=0
	// +optional
	PrimaryStartTimeout *int32 `json:"primaryStartTimeout,omitempty"`
}
