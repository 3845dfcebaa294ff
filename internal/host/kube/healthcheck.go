package kube

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/internal/stack/app"
)

// CheckMessage says that the health check of a pod fails, and what it printed last. It is "" if that is unknown.
func (c *Client) CheckMessage(ctx context.Context, pod *corev1.Pod) string {
	events, err := c.Kube.CoreV1().Events(pod.Namespace).List(ctx, metav1.ListOptions{
		FieldSelector: fmt.Sprintf("involvedObject.uid=%s,reason=Unhealthy", pod.UID),
	})
	if err != nil {
		return ""
	}
	if printed := lastCheck(events.Items); printed != "" {
		return "its health check fails: " + printed
	}
	return ""
}

// checkEvent matches the beginning of the kubelet's messages, such as "Startup probe failed: ", with what the
// container runtime says before the cause.
var checkEvent = regexp.MustCompile(`^(\(combined from similar events\): )?\w+ probe (failed|errored[^:]*): ?` +
	`(.*unable to start container process: )?`)

func lastCheck(events []corev1.Event) string {
	var last corev1.Event
	for _, e := range events {
		if !e.LastTimestamp.Before(&last.LastTimestamp) {
			last = e
		}
	}
	if !checkEvent.MatchString(last.Message) {
		return ""
	}
	printed := checkEvent.ReplaceAllString(last.Message, "")
	if at := strings.LastIndex(printed, "curl: ("); at >= 0 { // behind its progress meter
		printed = printed[at:]
	}
	return cmp.Or(strings.Join(strings.Fields(printed), " "), app.SilentCheck)
}
