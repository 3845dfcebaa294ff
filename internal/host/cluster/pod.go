package cluster

// Pod is a pod of a cluster.
type Pod struct{ Cluster, Namespace, Name string }

// Exec returns the container engine's arguments that run a command in the pod, with the kubectl of the cluster's first
// node. flags are those that docker exec and kubectl exec share, such as -i.
func (p Pod) Exec(flags []string, command ...string) []string {
	words := append([]string{"exec"}, flags...)
	words = append(words, ControlPlane(p.Cluster), "kubectl", "--kubeconfig", "/etc/kubernetes/admin.conf",
		"-n", p.Namespace, "exec")
	words = append(append(words, flags...), p.Name, "--")
	return append(words, command...)
}
