package kube

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/internal/stack/usage"
)

// Usage returns what all nodes and pods use, as the kubelets measure it.
func (c *Client) Usage(ctx context.Context) ([]usage.Node, error) {
	nodes, err := c.Kube.CoreV1().Nodes().List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, fmt.Errorf("list the nodes: %w", err)
	}
	pods, err := c.Kube.CoreV1().Pods("").List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, fmt.Errorf("list the pods: %w", err)
	}
	limits := map[string]int64{}
	for i := range pods.Items {
		limits[pods.Items[i].Namespace+"/"+pods.Items[i].Name] = cpuLimit(&pods.Items[i])
	}
	var list []usage.Node
	for _, n := range nodes.Items {
		summary, err := c.Kube.CoreV1().RESTClient().Get().
			AbsPath("/api/v1/nodes", n.Name, "proxy/stats/summary").DoRaw(ctx)
		if err != nil {
			return nil, fmt.Errorf("ask the kubelet of %s: %w", n.Name, err)
		}
		node, err := usage.Read(summary)
		if err != nil {
			return nil, err
		}
		node.CPU.Limit = n.Status.Capacity.Cpu().MilliValue()
		for i, p := range node.Pods {
			node.Pods[i].CPU.Limit = limits[p.Namespace+"/"+p.Name]
		}
		list = append(list, node)
	}
	return list, nil
}

// cpuLimit returns the limit of all containers in millicores; 0 if one has none.
func cpuLimit(pod *corev1.Pod) int64 {
	var sum int64
	for _, c := range pod.Spec.Containers {
		limit := c.Resources.Limits.Cpu().MilliValue()
		if limit == 0 {
			return 0
		}
		sum += limit
	}
	return sum
}
