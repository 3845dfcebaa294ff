package pods

import (
	"regexp"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// obstacles explain what the scheduler says about the nodes. The first one that matches counts.
var obstacles = []struct {
	pattern *regexp.Regexp
	text    string
}{
	{
		regexp.MustCompile(`Insufficient cpu`),
		"no node has enough free CPU. Give the container engine more, or lower cpu of an app in pawskind.yaml",
	},
	{
		regexp.MustCompile(`Insufficient memory`),
		"no node has enough free memory. Give the container engine more, or lower memory of an app in pawskind.yaml",
	},
	{
		regexp.MustCompile(`Insufficient ephemeral-storage|disk-pressure`),
		"the disk of the nodes is full. Free space on it: docker system prune",
	},
	{
		regexp.MustCompile(`memory-pressure`),
		"the nodes have too little free memory. Give the container engine more, or stop other programs",
	},
	{
		regexp.MustCompile(`Too many pods`),
		"the nodes have their maximum number of pods. Lower replicas of an app in pawskind.yaml",
	},
	{
		regexp.MustCompile(`node\.kubernetes\.io/(?:not-ready|unreachable)`),
		"no node is ready. See pawskind status",
	},
}

// Unschedulable returns why no node can run the pod and what to do about it, or "" if the pod has a node.
func Unschedulable(pod *corev1.Pod) string {
	for _, c := range pod.Status.Conditions {
		if c.Type != corev1.PodScheduled || c.Status != corev1.ConditionFalse || c.Reason != corev1.PodReasonUnschedulable {
			continue
		}
		for _, o := range obstacles {
			if o.pattern.MatchString(c.Message) {
				return o.text
			}
		}
		message, _, _ := strings.Cut(c.Message, " preemption:") // which says the same again
		return strings.TrimSuffix("no node can run it: "+message, ": ")
	}
	return ""
}
