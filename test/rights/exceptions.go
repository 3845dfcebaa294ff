package rights

// Exceptions returns the accounts whose rights are checked. For each it lists the rights that a
// test run does not use, with the reasons why they are granted. A right that a test run uses must
// not be listed.
func Exceptions() map[Account][]Exception {
	manager := []Exception{
		{Right{"pawskind-system", "coordination.k8s.io", "leases", "", "create"}, leaderElection},
		{Right{"pawskind-system", "coordination.k8s.io", "leases", "manager.paws360.io", "get"}, leaderElection},
		{Right{"pawskind-system", "coordination.k8s.io", "leases", "manager.paws360.io", "update"}, leaderElection},
		{Right{"pawskind-system", "", "events", "", "create"}, leaderElection},
		{Right{"pawskind-system", "", "events", "", "patch"}, leaderElection},
		{Right{"", "authentication.k8s.io", "tokenreviews", "", "create"}, metrics},
		{Right{"", "authorization.k8s.io", "subjectaccessreviews", "", "create"}, metrics},
		{Right{"", "", "persistentvolumeclaims", "", "get"}, volumes},
		{Right{"", "", "persistentvolumeclaims", "", "patch"}, volumes},
		{Right{"", "events.k8s.io", "events", "", "patch"}, repeated},
		{Right{"", "batch", "jobs", "", "create"}, jobs},
		{Right{"", "batch", "jobs", "", "patch"}, jobs},
		{Right{"", "batch", "jobs", "", "delete"}, jobs},
		{Right{"", "discovery.k8s.io", "endpointslices", "", "create"}, routes},
		{Right{"", "discovery.k8s.io", "endpointslices", "", "patch"}, routes},
		{Right{"", "discovery.k8s.io", "endpointslices", "", "delete"}, routes},
	}
	for group, resources := range map[string][]string{
		"":                          {"configmaps", "pods", "serviceaccounts", "services"},
		"apps":                      {"deployments", "statefulsets"},
		"batch":                     {"jobs"},
		"discovery.k8s.io":          {"endpointslices"},
		"networking.k8s.io":         {"networkpolicies"},
		"policy":                    {"poddisruptionbudgets"},
		"rbac.authorization.k8s.io": {"roles", "rolebindings"},
	} {
		for _, resource := range resources {
			manager = append(manager, Exception{Right{"", group, resource, "", "list"}, listing})
		}
	}
	return map[Account][]Exception{
		{"pawskind-system", "pawskind-manager"}: manager,
		{"pawskind-agent", "pawskind-agent"}: {
			{Right{"", "paws360.io", "pawsenvironments", "", "list"}, listing},
			{Right{"", "", "nodes/stats", "", "get"}, kubelet},
			{Right{"", "", "pods", "", "list"}, listing},
			{Right{"", "", "services", "", "list"}, listing},
			{Right{"", "discovery.k8s.io", "endpointslices", "", "list"}, listing},
		},
	}
}

const (
	jobs           = "the sample project has no app that runs once; TestOwnApplication starts one in another cluster"
	routes         = "the sample project has no routes; TestRoutes_LeadToTheirRoles has them in another cluster"
	leaderElection = "a local cluster has one manager without leader election; config/default enables it"
	volumes        = "volumes of local clusters are folders without a limit; TestStorageGrows grows one of another cluster"
	metrics        = "used only when metrics are read, which no pod of a local cluster does"
	kubelet        = "the agent asks the kubelet, which checks the right and keeps no audit log"
	// repeated is the only reason that also allows a use of the right.
	repeated = "client-go patches an event that occurs again on an unchanged object, which only some runs have"
	// Source: https://kubernetes.io/docs/reference/using-api/api-concepts/#streaming-lists.
	listing = "client-go streams lists by a watch, and lists only if the API server cannot stream"
)
