package v1alpha1

import "k8s.io/apimachinery/pkg/api/resource"

// AppContainerSpec runs an app as Docker Compose runs a service: as the user of its
// image, with a writable file system, and with nothing that it does not ask for. The
// app's fields user, writable and health then have no effect on its pods.
type AppContainerSpec struct {
	// User and Group are numeric. If they are not set, the image decides.
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	// +optional
	User *int64 `json:"user,omitempty"`
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	// +optional
	Group *int64 `json:"group,omitempty"`

	// Groups are further groups of the process.
	// +listType=set
	// +kubebuilder:validation:MaxItems=16
	// +optional
	Groups []int64 `json:"groups,omitempty"`

	// ReadOnly makes the root file system read-only.
	// +optional
	ReadOnly bool `json:"readOnly,omitempty"`

	// Privileged gives the app all rights on its node. The namespace must allow it.
	// +optional
	Privileged bool `json:"privileged,omitempty"`

	// NoNewPrivileges keeps programs with the setuid bit from getting more rights.
	// +optional
	NoNewPrivileges bool `json:"noNewPrivileges,omitempty"`

	// AddCapabilities and DropCapabilities change the usual capabilities of a container.
	// +listType=set
	// +kubebuilder:validation:MaxItems=48
	// +optional
	AddCapabilities []string `json:"addCapabilities,omitempty"`
	// +listType=set
	// +kubebuilder:validation:MaxItems=48
	// +optional
	DropCapabilities []string `json:"dropCapabilities,omitempty"`

	// Restart says when an ended process starts again.
	// +kubebuilder:default=on-failure
	// +optional
	Restart RestartPolicy `json:"restart,omitempty"`

	// HealthCheck is a command that succeeds while the app works. It never restarts
	// the app.
	// +optional
	HealthCheck *AppHealthCheckSpec `json:"healthCheck,omitempty"`

	// Probes gives the container the startup, readiness and liveness probes of the
	// app's health. They take the place of those of HealthCheck.
	// +optional
	Probes bool `json:"probes,omitempty"`

	// Hostname is the name that the app sees as its own.
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^([a-z0-9]([-a-z0-9]*[a-z0-9])?)?$`
	// +optional
	Hostname string `json:"hostname,omitempty"`

	// TTY gives the app a terminal, Stdin an open standard input.
	// +optional
	TTY bool `json:"tty,omitempty"`
	// +optional
	Stdin bool `json:"stdin,omitempty"`

	// StopSeconds is how long the app may take to end; 10 if not set.
	// +kubebuilder:validation:Minimum=0
	// +optional
	StopSeconds *int64 `json:"stopSeconds,omitempty"`

	// Init runs the app below a process that reaps its orphans.
	// +optional
	Init bool `json:"init,omitempty"`

	// Sysctls are kernel settings of the app's own namespaces.
	// +kubebuilder:validation:MaxProperties=32
	// +optional
	Sysctls map[string]string `json:"sysctls,omitempty"`

	// Hosts are further lines of /etc/hosts.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +optional
	Hosts []AppHostSpec `json:"hosts,omitempty"`

	// Started are those of dependsOn that only have to be started, not ready.
	// +listType=set
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=40
	// +optional
	Started []string `json:"started,omitempty"`

	// Connect sets the variables of dependsOn, as for other apps.
	// +optional
	Connect bool `json:"connect,omitempty"`

	// Variables is a Secret whose keys are variables of the app.
	// +kubebuilder:validation:MaxLength=253
	// +optional
	Variables string `json:"variables,omitempty"`

	// Revision is free text. A change of it replaces the pods.
	// +kubebuilder:validation:MaxLength=253
	// +optional
	Revision string `json:"revision,omitempty"`

	// Ports are ports besides the app's port.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=128
	// +optional
	Ports []AppPortSpec `json:"ports,omitempty"`

	// Mounts are folders and files in the container.
	// +listType=map
	// +listMapKey=path
	// +kubebuilder:validation:MaxItems=64
	// +optional
	Mounts []AppMountSpec `json:"mounts,omitempty"`
}

// RestartPolicy says when an ended process starts again.
// +kubebuilder:validation:Enum=always;on-failure;never
type RestartPolicy string

// Restart policies.
const (
	RestartAlways    RestartPolicy = "always"
	RestartOnFailure RestartPolicy = "on-failure"
	RestartNever     RestartPolicy = "never"
)

// AppHealthCheckSpec is a command that checks an app from inside its container.
type AppHealthCheckSpec struct {
	// Command and its arguments. No shell runs them.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=64
	Command []string `json:"command"`

	// IntervalSeconds is the time between two checks.
	// +kubebuilder:default=30
	// +kubebuilder:validation:Minimum=1
	// +optional
	IntervalSeconds int32 `json:"intervalSeconds,omitempty"`

	// TimeoutSeconds is how long a check may take.
	// +kubebuilder:default=30
	// +kubebuilder:validation:Minimum=1
	// +optional
	TimeoutSeconds int32 `json:"timeoutSeconds,omitempty"`

	// Retries is how many checks in a row have to fail.
	// +kubebuilder:default=3
	// +kubebuilder:validation:Minimum=1
	// +optional
	Retries int32 `json:"retries,omitempty"`
}

// AppHostSpec is a host name with its address.
type AppHostSpec struct {
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// Address is an IP address.
	// +kubebuilder:validation:MaxLength=45
	Address string `json:"address"`
}

// AppPortSpec is a port on which an app listens.
type AppPortSpec struct {
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	Port int32 `json:"port"`

	// UDP is set for a port that is not TCP.
	// +optional
	UDP bool `json:"udp,omitempty"`

	// NodePort puts it on a port of every node.
	// +kubebuilder:validation:Minimum=30000
	// +kubebuilder:validation:Maximum=32767
	// +optional
	NodePort int32 `json:"nodePort,omitempty"`
}

// AppMountSpec is a folder or file in an app's container.
type AppMountSpec struct {
	// Path is absolute in the container.
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:Pattern=`^/`
	Path string `json:"path"`

	// Claim is the volume claim that has the files. Without one, the folder is new and
	// empty, and ends with the pod.
	// +kubebuilder:validation:MaxLength=253
	// +optional
	Claim string `json:"claim,omitempty"`

	// SubPath is the folder or file in the volume; all of it if empty.
	// +kubebuilder:validation:MaxLength=1024
	// +optional
	SubPath string `json:"subPath,omitempty"`

	// ReadOnly refuses writes.
	// +optional
	ReadOnly bool `json:"readOnly,omitempty"`

	// Memory keeps a folder without a claim in memory.
	// +optional
	Memory bool `json:"memory,omitempty"`

	// Size limits a folder in memory.
	// +optional
	Size *resource.Quantity `json:"size,omitempty"`
}
