package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// FaultKind is the kind of a fault.
// +kubebuilder:validation:Enum=Kill;Crash;Freeze;Partition;Throttle;FillDisk;Memory;Delay;Reset;Silence;ReadOnly;MovedName;LostReply;Lag
type FaultKind string

const (
	// FaultKill deletes the target's pod without a grace period. It happens once.
	FaultKill FaultKind = "Kill"
	// FaultCrash sends SIGKILL to the server process, or to all. It happens once.
	FaultCrash FaultKind = "Crash"
	// FaultFreeze stops every process of the pod, like a lost node.
	FaultFreeze FaultKind = "Freeze"
	// FaultPartition cuts the target's network, established connections included.
	FaultPartition FaultKind = "Partition"
	// FaultThrottle limits the pod's CPU.
	FaultThrottle FaultKind = "Throttle"
	// FaultFillDisk fills the member's volume.
	FaultFillDisk FaultKind = "FillDisk"
	// FaultMemory allocates memory in the container until the kernel kills a process.
	FaultMemory FaultKind = "Memory"
	// FaultDelay delays the pod's packets, where the kernel has netem.
	FaultDelay FaultKind = "Delay"
	// FaultReset resets the connections of a database's clients. It happens once.
	FaultReset FaultKind = "Reset"
	// FaultSilence drops the packets of the open connections of a database's clients. New connections work.
	FaultSilence FaultKind = "Silence"
	// FaultReadOnly resets the connections of a database's clients. Those that they open within 5 s stay on a replica.
	FaultReadOnly FaultKind = "ReadOnly"
	// FaultMovedName gives the names of the leader another address in the pods of apps. The old one no longer answers.
	FaultMovedName FaultKind = "MovedName"
	// FaultLostReply closes a connection between the commit and its reply, once for each distinct write.
	FaultLostReply FaultKind = "LostReply"
	// FaultLag lets a PostgreSQL replica lag. Commits do not wait for it.
	FaultLag FaultKind = "Lag"
)

// FaultDirection is which packets a partition drops, as the target sees them.
// +kubebuilder:validation:Enum=Both;In;Out
type FaultDirection string

const (
	// DirectionBoth drops what comes in and what goes out.
	DirectionBoth FaultDirection = "Both"
	// DirectionIn drops what comes in.
	DirectionIn FaultDirection = "In"
	// DirectionOut drops what goes out.
	DirectionOut FaultDirection = "Out"
)

// FaultSpec is one fault. It lasts until it is removed, or for its duration.
//
// +kubebuilder:validation:XValidation:rule="self.kind == 'Partition' || !has(self.from)",message="from is for a Partition only"
// +kubebuilder:validation:XValidation:rule="self.kind == 'Partition' || !has(self.direction)",message="direction is for a Partition only"
// +kubebuilder:validation:XValidation:rule="self.kind == 'Throttle' || !has(self.cpuPercent)",message="cpuPercent is for a Throttle only"
// +kubebuilder:validation:XValidation:rule="self.kind in ['Delay', 'Lag'] || !has(self.delay)",message="delay is for a Delay or a Lag only"
// +kubebuilder:validation:XValidation:rule="!(self.kind in ['Reset', 'Silence', 'ReadOnly', 'MovedName', 'LostReply']) || self.target in ['postgres/leader', 'redis/master']",message="the target of this fault is postgres/leader or redis/master"
// +kubebuilder:validation:XValidation:rule="self.kind != 'Lag' || self.target.startsWith('postgres/')",message="the target of a Lag is a replica of PostgreSQL, such as postgres/replicas"
// +kubebuilder:validation:XValidation:rule="self.kind != 'Reset' || !has(self.duration)",message="a Reset is done once and has no duration"
// +kubebuilder:validation:XValidation:rule="!(self.kind in ['Kill', 'Crash']) || !has(self.duration)",message="Kill and Crash are done once and have no duration"
// +kubebuilder:validation:XValidation:rule="self.kind == 'Crash' || !has(self.allProcesses)",message="allProcesses is for a Crash only"
// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="a fault cannot be changed: remove it and declare another"
type FaultSpec struct {
	// Name identifies the fault in the environment.
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`

	// Kind is the kind of the fault.
	Kind FaultKind `json:"kind"`

	// Target is a role, an ordinal, or a whole component: postgres/leader,
	// postgres/sync-standby, postgres/replica, redis/master, redis/replica,
	// etcd/leader, etcd/follower, sentinel/2, app/backend, etcd, operator. Roles
	// are resolved once, when the fault begins.
	// +kubebuilder:validation:MaxLength=60
	// +kubebuilder:validation:Pattern=`^(postgres|redis|etcd|sentinel|app|operator)(/[a-z0-9][-a-z0-9]*)?$`
	Target string `json:"target"`

	// From are the targets that a Partition cuts the target off from; empty
	// for everything but its own node.
	// +listType=set
	// +kubebuilder:validation:MaxItems=10
	// +kubebuilder:validation:items:MaxLength=60
	// +kubebuilder:validation:items:Pattern=`^(postgres|redis|etcd|sentinel|app|operator)(/[a-z0-9][-a-z0-9]*)?$`
	// +optional
	From []string `json:"from,omitempty"`

	// Direction is which packets a Partition drops; Both when empty.
	// +optional
	Direction FaultDirection `json:"direction,omitempty"`

	// CPUPercent is the share of one core that a Throttle leaves; 5 when empty.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=100
	// +optional
	CPUPercent *int32 `json:"cpuPercent,omitempty"`

	// Delay is what a Delay adds to each packet, 100ms when empty; or how far a
	// Lag lets the replica fall behind, 2s when empty.
	// +optional
	Delay *metav1.Duration `json:"delay,omitempty"`

	// AllProcesses makes a Crash kill every process of the container, which
	// restarts it.
	// +optional
	AllProcesses bool `json:"allProcesses,omitempty"`

	// Duration ends the fault automatically.
	// +optional
	Duration *metav1.Duration `json:"duration,omitempty"`
}

// FaultState is the state of a fault.
// +kubebuilder:validation:Enum=Pending;Active;Done;Undone;Failed;NotSupported;Refused
type FaultState string

const (
	// FaultPending: it is not injected yet.
	FaultPending FaultState = "Pending"
	// FaultActive: it is in effect.
	FaultActive FaultState = "Active"
	// FaultDone: it happened, and there is nothing to undo.
	FaultDone FaultState = "Done"
	// FaultUndone: its duration has ended, and it was undone.
	FaultUndone FaultState = "Undone"
	// FaultFailed: it could not be injected; see the message.
	FaultFailed FaultState = "Failed"
	// FaultNotSupported: the kernel or the node does not support it.
	FaultNotSupported FaultState = "NotSupported"
	// FaultRefused: this cluster is not marked as local.
	FaultRefused FaultState = "Refused"
)

// FaultStatus is the state of one fault.
type FaultStatus struct {
	// Name, Kind and Target are the spec's.
	Name   string    `json:"name"`
	Kind   FaultKind `json:"kind"`
	Target string    `json:"target"`
	// State is the state of the fault.
	State FaultState `json:"state"`
	// Message explains the state.
	// +optional
	Message string `json:"message,omitempty"`
	// Pods are the pods that the target named when the fault began.
	// +listType=map
	// +listMapKey=name
	// +optional
	Pods []FaultPod `json:"pods,omitempty"`
	// PeerIPs are the addresses that a Partition cuts off; empty for everything.
	// For ReadOnly they are the replicas, and for MovedName the new address.
	// +listType=atomic
	// +optional
	PeerIPs []string `json:"peerIPs,omitempty"`
	// SparedIPs are the addresses that a fault of a database's clients leaves
	// alone: those of the members and of the operator.
	// +listType=atomic
	// +optional
	SparedIPs []string `json:"sparedIPs,omitempty"`
	// StartedAt is when the fault began.
	// +optional
	StartedAt *metav1.MicroTime `json:"startedAt,omitempty"`
	// EndsAt is when it ends.
	// +optional
	EndsAt *metav1.MicroTime `json:"endsAt,omitempty"`
}

// FaultPod is one pod with a fault.
type FaultPod struct {
	// Name and UID are the pod's.
	Name string `json:"name"`
	UID  string `json:"uid"`
	// Node is where the pod runs.
	Node string `json:"node"`
	// Container is its main container.
	Container string `json:"container"`
	// IP is its address.
	// +optional
	IP string `json:"ip,omitempty"`
}

// AgentStatus is what the agent of one node reports.
type AgentStatus struct {
	// Node is the node's name.
	Node string `json:"node"`
	// Faults are the faults of this node's pods.
	// +listType=map
	// +listMapKey=id
	// +optional
	Faults []AgentFault `json:"faults,omitempty"`
	// Pressure lists resources that were used close to their limit for a while.
	// +listType=atomic
	// +optional
	Pressure []string `json:"pressure,omitempty"`
}

// AgentFault is one fault on one pod.
type AgentFault struct {
	// ID is fault/pod.
	ID string `json:"id"`
	// State is its state.
	State FaultState `json:"state"`
	// Message explains the state.
	// +optional
	Message string `json:"message,omitempty"`
	// Since is when the state began.
	Since metav1.MicroTime `json:"since"`
}
