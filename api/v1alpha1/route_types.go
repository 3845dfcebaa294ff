package v1alpha1

// RouteTarget is the role of the members that a port of a route leads to.
// +kubebuilder:validation:Enum=postgres-leader;postgres-replicas;redis-master;redis-replicas;sentinels
type RouteTarget string

// Targets of routes. If a database has a single member, that member also stands for its replicas.
const (
	ToPostgresLeader   RouteTarget = "postgres-leader"
	ToPostgresReplicas RouteTarget = "postgres-replicas"
	ToRedisMaster      RouteTarget = "redis-master"
	ToRedisReplicas    RouteTarget = "redis-replicas"
	ToSentinels        RouteTarget = "sentinels"
)

// RouteSpec gives apps host names whose ports lead to roles of the databases. It takes
// the place of a proxy, a read replica or a Sentinel that the apps know by name.
type RouteSpec struct {
	// Name identifies the route. Its Service is called route-NAME.
	// +kubebuilder:validation:MaxLength=48
	// +kubebuilder:validation:Pattern=`^[a-z]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`

	// Aliases are the host names by which apps reach the route.
	// +listType=set
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=63
	// +kubebuilder:validation:items:Pattern=`^[a-z0-9]([-_a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`
	// +optional
	Aliases []string `json:"aliases,omitempty"`

	// Ports are the ports of the route. Those with the target of the first one follow
	// a failover without the operator. The operator updates the others.
	// +listType=map
	// +listMapKey=port
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	Ports []RoutePortSpec `json:"ports"`
}

// RoutePortSpec is a port of a route.
type RoutePortSpec struct {
	// Port is the port to which apps connect.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	Port int32 `json:"port"`

	// To is the role of the members that answer.
	To RouteTarget `json:"to"`

	// Expose puts the port on a port of the nodes.
	// +optional
	Expose *ExposeSpec `json:"expose,omitempty"`
}
