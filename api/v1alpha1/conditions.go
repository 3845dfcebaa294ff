package v1alpha1

// Condition types of a PawsEnvironment. True is good.
const (
	// ConditionReady is True when every component serves as the spec demands. It exists from the first status write.
	ConditionReady = "Ready"
	// ConditionEtcdReady is True when etcd has a quorum.
	ConditionEtcdReady = "EtcdReady"
	// ConditionPostgresReady is True when PostgreSQL has one leader that accepts writes.
	ConditionPostgresReady = "PostgresReady"
	// ConditionSynchronousReplication is True when a commit reaches a standby
	// before it is acknowledged.
	ConditionSynchronousReplication = "SynchronousReplication"
	// ConditionRedisReady is True when Redis has a master that the Sentinels agree on.
	ConditionRedisReady = "RedisReady"
	// ConditionAppsReady is True when every app serves.
	ConditionAppsReady = "AppsReady"
	// ConditionFailoverReady is True when a standby would take over if a leader failed
	// now. It does not affect Ready.
	ConditionFailoverReady = "FailoverReady"
	// ConditionNetworkIsolated is True when the cluster's network enforces the
	// environment's NetworkPolicies. It does not affect Ready.
	ConditionNetworkIsolated = "NetworkIsolated"
)

// Condition types of a PawsEnvironment. True wants attention.
const (
	// ConditionReconciling is True while the operator still changes objects
	// to reach the spec.
	ConditionReconciling = "Reconciling"
	// ConditionStalled is True when the operator is blocked until you act.
	ConditionStalled = "Stalled"
	// ConditionDegraded is True while everything serves but something is
	// missing: a member down, a replica behind.
	ConditionDegraded = "Degraded"
	// ConditionChaosActive is True while a fault is active. It does not change Ready.
	ConditionChaosActive = "ChaosActive"
	// ConditionResourcePressure is True while a member or a node has used a
	// resource close to its limit for a minute. It does not change Ready.
	ConditionResourcePressure = "ResourcePressure"
)

// Reasons of the FailoverReady condition.
const (
	// ReasonStandbysReady surfaces when PostgreSQL and Redis have a standby that is
	// up to date, and those who elect it agree.
	ReasonStandbysReady = "StandbysReady"
	// ReasonNoStandbyReady surfaces when a leader's failure would last until it returns.
	ReasonNoStandbyReady = "NoStandbyReady"
	// ReasonSingleMember surfaces when the spec has a single member of each database.
	ReasonSingleMember = "SingleMember"
)

// Reasons of the ResourcePressure condition.
const (
	// ReasonWithinLimits surfaces while nothing is close to its limit.
	ReasonWithinLimits = "WithinLimits"
	// ReasonNearLimit surfaces while something is.
	ReasonNearLimit = "NearLimit"
)

// Reasons of the ChaosActive condition.
const (
	// ReasonNoFaults surfaces when no fault is active.
	ReasonNoFaults = "NoFaults"
	// ReasonFaultsActive surfaces while at least one fault is active.
	ReasonFaultsActive = "FaultsActive"
	// ReasonFaultsRefused surfaces when faults are declared on a cluster that
	// is not marked as local.
	ReasonFaultsRefused = "FaultsRefused"
	// ReasonFaultFailed surfaces when a fault could not be injected.
	ReasonFaultFailed = "FaultFailed"
)

// Reasons of the Ready condition.
const (
	// ReasonReady surfaces when every component serves as the spec asks.
	ReasonReady = "Ready"
	// ReasonNotReady surfaces when at least one component does not.
	ReasonNotReady = "NotReady"
	// ReasonStarting surfaces before the environment was ready for the first time.
	ReasonStarting = "Starting"
)

// Reasons of the component conditions.
const (
	// ReasonHealthy surfaces when every member is healthy.
	ReasonHealthy = "Healthy"
	// ReasonMemberUnhealthy surfaces when the component serves but a member is down or degraded.
	ReasonMemberUnhealthy = "MemberUnhealthy"
	// ReasonQuorumLost surfaces when fewer than a majority of etcd members or
	// Sentinels agree with each other.
	ReasonQuorumLost = "QuorumLost"
	// ReasonNoLeader surfaces when no PostgreSQL leader takes writes.
	ReasonNoLeader = "NoLeader"
	// ReasonSplitBrain surfaces when several members claim to be the leader.
	ReasonSplitBrain = "SplitBrain"
	// ReasonNoMaster surfaces when the Sentinels agree on no reachable Redis master.
	ReasonNoMaster = "NoMaster"
	// ReasonReplicationLag surfaces when a replica is 5 seconds or more behind.
	ReasonReplicationLag = "ReplicationLag"
	// ReasonDiskPressure surfaces when etcd's database exceeds its threshold
	// or raised an alarm, or when a replication slot holds much WAL.
	ReasonDiskPressure = "DiskPressure"
	// ReasonRefusesClients surfaces when a database answers probes, but refuses
	// connections or writes of apps.
	ReasonRefusesClients = "RefusesClients"
	// ReasonWaitingForDependency surfaces while a component waits for another to start.
	ReasonWaitingForDependency = "WaitingForDependency"
	// ReasonProbing surfaces before the members were probed for the first time.
	ReasonProbing = "Probing"
	// ReasonNoApps surfaces when the spec has no apps.
	ReasonNoApps = "NoApps"
	// ReasonAppUnhealthy surfaces when an app does not serve.
	ReasonAppUnhealthy = "AppUnhealthy"
)

// Reasons of the SynchronousReplication condition.
const (
	// ReasonStandbyAcknowledges surfaces when at least one standby acknowledges commits.
	ReasonStandbyAcknowledges = "StandbyAcknowledges"
	// ReasonNoSynchronousStandby surfaces when synchronous mode is asked for
	// and no standby acknowledges: writes wait.
	ReasonNoSynchronousStandby = "NoSynchronousStandby"
	// ReasonSynchronousModeOff surfaces when the spec turns synchronous mode off.
	ReasonSynchronousModeOff = "SynchronousModeOff"
)

// Reasons of the NetworkIsolated condition.
const (
	// ReasonPoliciesEnforced surfaces when a connection that no policy allows
	// failed.
	ReasonPoliciesEnforced = "PoliciesEnforced"
	// ReasonPoliciesNotEnforced surfaces when such a connection succeeded.
	ReasonPoliciesNotEnforced = "PoliciesNotEnforced"
	// ReasonAllowedTrafficBlocked surfaces when the network drops connections
	// that the policies allow.
	ReasonAllowedTrafficBlocked = "AllowedTrafficBlocked"
	// ReasonPoliciesOff surfaces when the operator runs without policies.
	ReasonPoliciesOff = "PoliciesOff"
)

// Reasons of Reconciling, Stalled and Degraded.
const (
	// ReasonProgressing surfaces while objects are being changed or started.
	ReasonProgressing = "Progressing"
	// ReasonSettled surfaces when everything matches the spec.
	ReasonSettled = "Settled"
	// ReasonSuspended surfaces while spec.suspend is set.
	ReasonSuspended = "Suspended"
	// ReasonSecretInvalid surfaces when the Secret of secretsRef has values that no
	// configuration file can hold.
	ReasonSecretInvalid = "SecretInvalid"
	// ReasonNamespaceOccupied surfaces when another environment of the same
	// namespace came first: an environment has its namespace to itself.
	ReasonNamespaceOccupied = "NamespaceOccupied"
	// ReasonDependencyCycle surfaces when apps have a dependency cycle.
	ReasonDependencyCycle = "DependencyCycle"
	// ReasonApplyFailed surfaces when the API server refuses an object.
	ReasonApplyFailed = "ApplyFailed"
	// ReasonReconcileFailed surfaces when a step failed and will be tried again.
	ReasonReconcileFailed = "ReconcileFailed"
	// ReasonMembersUnhealthy surfaces when members are down or degraded.
	ReasonMembersUnhealthy = "MembersUnhealthy"
)
