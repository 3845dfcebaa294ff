package project

import "slices"

// Target is the role of the members that a port of a route leads to.
type Target string

// Targets of routes. They have the same values in the environment's spec.
const (
	ToPostgresLeader   Target = "postgres-leader"
	ToPostgresReplicas Target = "postgres-replicas"
	ToRedisMaster      Target = "redis-master"
	ToRedisReplicas    Target = "redis-replicas"
	ToSentinels        Target = "sentinels"
)

// Database returns the database of a target: postgres or redis.
func (t Target) Database() string {
	if t == ToPostgresLeader || t == ToPostgresReplicas {
		return "postgres"
	}
	return "redis"
}

// Route takes the place of a replica, a Sentinel or a proxy of the Compose file, with its host names and ports.
type Route struct {
	// Name is the name that the service would have as an app.
	Name    string `json:"name"`
	Service string `json:"service"`
	// Aliases are its host names. A route without any only publishes a further port of the leader.
	Aliases []string    `json:"aliases,omitempty"`
	Ports   []RoutePort `json:"ports"`
}

// RoutePort is a port of a route.
type RoutePort struct {
	Port int    `json:"port"`
	To   Target `json:"to"`
	// HostPort is the port on the developer's machine; 0 publishes none.
	HostPort int `json:"hostPort,omitempty"`
}

// Sentinel is how clients use the Sentinels of the Compose file.
type Sentinel struct {
	// MasterName is the name for which they ask.
	MasterName string `json:"masterName"`
	// Password is empty if they need none.
	Password string `json:"-"`
}

// HostsOf returns the host names that lead to a database, postgres or redis: its aliases and those of its routes.
func (s Stack) HostsOf(database string) (names []string) {
	if d := map[string]*Database{"postgres": s.Postgres, "redis": s.Redis}[database]; d != nil {
		names = append(names, d.Aliases...)
	}
	for _, r := range s.Routes {
		if slices.ContainsFunc(r.Ports, func(p RoutePort) bool { return p.To.Database() == database }) {
			names = append(names, r.Aliases...)
		}
	}
	return names
}

// PublishedRoute is a port of a route on the developer's machine.
type PublishedRoute struct {
	Route
	// RoutePort points into the stack.
	*RoutePort
}

// PublishedRoutes returns the ports of the routes that are on the developer's machine.
func (s Stack) PublishedRoutes() (list []PublishedRoute) {
	for _, r := range s.Routes {
		for i, p := range r.Ports {
			if p.HostPort != 0 {
				list = append(list, PublishedRoute{r, &r.Ports[i]})
			}
		}
	}
	return list
}
