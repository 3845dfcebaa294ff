package kube

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/logs"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// logTimeout limits the time for reading all recent logs.
const logTimeout = 2 * time.Second

// LogErrors returns the errors in the recent logs of a namespace's pods. It skips logs that it
// cannot read in time.
func (c *Client) LogErrors(ctx context.Context, namespace string) []logs.Finding {
	ctx, cancel := context.WithTimeout(ctx, logTimeout)
	defer cancel()
	list, err := c.Select(ctx, namespace, "")
	if err != nil {
		return nil
	}
	found := make([]logs.Finding, len(list))
	var wg sync.WaitGroup
	for i, pod := range list {
		wg.Go(func() {
			tail, since := int64(logs.Lines), int64(logs.WindowSeconds)
			log, err := c.Kube.CoreV1().Pods(namespace).GetLogs(pod.Name,
				&corev1.PodLogOptions{Container: pods.MainContainer(&pod), TailLines: &tail, SinceSeconds: &since}).Stream(ctx)
			if err != nil {
				return
			}
			defer func() { _ = log.Close() }()
			f := logs.Finding{Component: pod.Labels[naming.LabelComponent], Member: pod.Name}
			f.Errors, f.Last = logs.Scan(log)
			found[i] = f
		})
	}
	wg.Wait()
	found = slices.DeleteFunc(found, func(f logs.Finding) bool { return f.Errors == 0 })
	slices.SortFunc(found, func(a, b logs.Finding) int { return strings.Compare(a.Member, b.Member) })
	return found
}
