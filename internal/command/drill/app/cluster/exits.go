package cluster

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/internal/command/drill/app/judge"
)

// processes returns those of all apps, by the name of their pod or the ID of their container.
func (a *apps) processes(ctx context.Context) (map[string]judge.Process, error) {
	list := map[string]judge.Process{}
	for _, pod := range a.podsOf(a.names...) {
		for _, c := range pod.Status.ContainerStatuses {
			if c.Name != pod.Spec.Containers[0].Name { // the other one keeps the pod of an ended service
				continue
			}
			p := judge.Process{App: appOf(pod), Ends: int(c.RestartCount), Running: c.State.Running != nil}
			for _, ended := range []*corev1.ContainerStateTerminated{c.LastTerminationState.Terminated, c.State.Terminated} {
				if ended != nil {
					p.Status = int(ended.ExitCode)
				}
			}
			if c.State.Terminated != nil || c.State.Waiting != nil && c.LastTerminationState.Terminated != nil {
				p.Ends++
			}
			list[pod.Name] = p
		}
	}
	if a.server != nil {
		list[a.server.address] = a.server.process(ctx)
	}
	if a.compose == nil {
		return list, nil
	}
	containers, err := a.compose.inspect(ctx, a.compose.ids())
	for _, c := range containers {
		p := judge.Process{App: a.outside, Ends: c.RestartCount, Status: c.State.ExitCode, Running: c.State.Running}
		if !p.Running {
			p.Ends++
		}
		list[c.ID] = p
	}
	return list, err
}

// ProbeKills implements runner.Stage. The process can still run, because it has a grace period.
func (a *apps) ProbeKills(ctx context.Context, since time.Time) (killed []string, err error) {
	events, err := a.client.Kube.CoreV1().Events(a.namespace).
		List(ctx, metav1.ListOptions{FieldSelector: "reason=Killing"})
	if err != nil {
		return nil, fmt.Errorf("read the events of the apps: %w", err)
	}
	for _, pod := range a.podsOf(a.names...) {
		if slices.ContainsFunc(events.Items, func(e corev1.Event) bool {
			return e.InvolvedObject.UID == pod.UID && strings.Contains(e.Message, "liveness probe") &&
				e.LastTimestamp.After(since.Add(-time.Second))
		}) {
			killed = append(killed, appOf(pod))
		}
	}
	return killed, nil
}
