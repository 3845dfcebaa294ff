package isolation

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/operator/route"
)

// flow allows one peer to open connections to the other's ports.
type flow struct {
	from, to peer
	ports    []port
}

// port is a port, or a range of ports up to last.
type port struct {
	protocol     corev1.Protocol
	number, last int32
}

func tcp(numbers ...int32) []port {
	list := make([]port, 0, len(numbers))
	for _, n := range numbers {
		list = append(list, port{protocol: corev1.ProtocolTCP, number: n})
	}
	return list
}

// anyPort has all ports.
var anyPort = []port{{corev1.ProtocolTCP, 1, 65535}, {corev1.ProtocolUDP, 1, 65535}}

var (
	etcd     = peer{kind: component, name: naming.Etcd}
	postgres = peer{kind: component, name: naming.Postgres}
	redis    = peer{kind: component, name: naming.Redis}
	sentinel = peer{kind: component, name: naming.Sentinel}
	apps     = peer{kind: tier, name: naming.TierApp}
	monitor  = peer{kind: tier, name: naming.TierMonitor}
	drill    = peer{kind: drillClients}
	manager  = peer{kind: operator}
	world    = peer{kind: outside}
	internet = peer{kind: beyondNodes}
	nodes    = peer{kind: machines}
	names    = peer{kind: dns}
	server   = peer{kind: api}
)

// drillPort is the port on which a drill's clients receive their instructions.
const drillPort = 8084

// flows returns all allowed connections of an environment. FR-000 defines what the tiers may reach: apps reach each
// other, addresses outside of the cluster and the ports of the infra tier that serve them, monitor reads metrics, and
// all pods resolve names.
func flows(env *v1alpha1.PawsEnvironment) []flow {
	list := infraFlows(env)
	list = append(list, appFlows(env)...)
	for _, from := range members(env) {
		if from.kind == component && naming.Tier(from.name) == naming.TierApp {
			continue // the policy of its tier covers it
		}
		list = append(list, flow{from, names, []port{{corev1.ProtocolUDP, 53, 0}, {corev1.ProtocolTCP, 53, 0}}})
	}
	return list
}

func infraFlows(env *v1alpha1.PawsEnvironment) []flow {
	list := []flow{
		{etcd, etcd, tcp(naming.PortEtcdClient, naming.PortEtcdPeer)},
		{postgres, etcd, tcp(naming.PortEtcdClient)},
		{postgres, postgres, tcp(naming.PortPostgres, naming.PortPatroni)},
		{redis, redis, tcp(naming.PortRedis)},
		{redis, sentinel, tcp(naming.PortSentinel)},
		{sentinel, redis, tcp(naming.PortRedis)},
		{sentinel, sentinel, tcp(naming.PortSentinel)},
		{monitor, etcd, tcp(naming.PortEtcdMetrics)},
		{monitor, postgres, tcp(naming.PortPostgres, naming.PortPatroni)},
		{monitor, redis, tcp(naming.PortRedis)},
	}
	for _, member := range []peer{postgres, redis, sentinel} {
		list = append(list, flow{member, server, nil}) // the pods set their own role label
	}
	for _, client := range []peer{manager, drill} {
		list = append(list,
			flow{client, etcd, tcp(naming.PortEtcdClient)},
			flow{client, postgres, tcp(naming.PortPostgres, naming.PortPatroni)},
			flow{client, redis, tcp(naming.PortRedis)},
			flow{client, sentinel, tcp(naming.PortSentinel)})
	}
	if env.Spec.Postgres.Expose != nil || route.Exposes(env, naming.Postgres) {
		list = append(list, flow{world, postgres, tcp(naming.PortPostgres)})
	}
	if env.Spec.Redis.Expose != nil || route.Exposes(env, naming.Redis) {
		list = append(list, flow{world, redis, tcp(naming.PortRedis)})
	}
	if route.Exposes(env, naming.Sentinel) {
		list = append(list, flow{world, sentinel, tcp(naming.PortSentinel)})
	}
	return append(list, flow{world, drill, tcp(drillPort)}) // through the API server's proxy
}

func appFlows(env *v1alpha1.PawsEnvironment) []flow {
	list := []flow{
		{apps, postgres, tcp(naming.PortPostgres)},
		{apps, redis, tcp(naming.PortRedis)},
		{apps, sentinel, tcp(naming.PortSentinel)},
		{apps, internet, anyPort}, // such as a payment service
		{apps, nodes, nil},        // such as a collector with a host port
	}
	for _, app := range env.Spec.Apps {
		this := peer{kind: component, name: app.Name}
		ports, published := tcp(app.Port), []port(nil)
		if app.Expose != nil {
			published = tcp(app.Port)
		}
		if app.Container != nil { // all its ports can be reached, as in Docker Compose
			ports = anyPort
			published = append(published, publishedPorts(app.Container)...)
		}
		for _, client := range []peer{apps, manager, drill, monitor} {
			list = append(list, flow{client, this, ports})
		}
		if len(published) > 0 {
			list = append(list, flow{world, this, published})
		}
		// Only apps that depend on etcd may reach it.
		if slices.Contains(app.DependsOn, naming.Etcd) {
			list = append(list, flow{this, etcd, tcp(naming.PortEtcdClient)})
		}
	}
	return list
}

// publishedPorts returns the ports of an app that are on the nodes, besides the one of AppSpec.Expose.
func publishedPorts(c *v1alpha1.AppContainerSpec) []port {
	var list []port
	for _, p := range c.Ports {
		if p.NodePort == 0 {
			continue
		}
		protocol := corev1.ProtocolTCP
		if p.UDP {
			protocol = corev1.ProtocolUDP
		}
		list = append(list, port{protocol: protocol, number: p.Port})
	}
	return list
}

// members returns the peers that are the environment's own pods.
func members(env *v1alpha1.PawsEnvironment) []peer {
	list := []peer{etcd, postgres, redis, sentinel, apps}
	for _, app := range env.Spec.Apps {
		list = append(list, peer{kind: component, name: app.Name})
	}
	return append(list, monitor, drill)
}
