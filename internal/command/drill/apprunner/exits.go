package apprunner

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/paws360/pawskind/internal/command/ci/mask"
	"github.com/paws360/pawskind/internal/command/drill/appverdict"
	"github.com/paws360/pawskind/internal/command/htmlreport"
)

// process is the main process of a container.
type process struct {
	app string
	// ends counts how often it has ended, the last time with this status.
	ends, status int
	running      bool
}

// processes returns those of all apps, by the name of their pod or the ID of their container.
func (a *apps) processes(ctx context.Context) (map[string]process, error) {
	list := map[string]process{}
	for _, pod := range a.podsOf(a.names...) {
		for _, c := range pod.Status.ContainerStatuses {
			if c.Name != pod.Spec.Containers[0].Name { // the other one keeps the pod of an ended service
				continue
			}
			p := process{app: appOf(pod), ends: int(c.RestartCount), running: c.State.Running != nil}
			for _, ended := range []*corev1.ContainerStateTerminated{c.LastTerminationState.Terminated, c.State.Terminated} {
				if ended != nil {
					p.status = int(ended.ExitCode)
				}
			}
			if c.State.Terminated != nil || c.State.Waiting != nil && c.LastTerminationState.Terminated != nil {
				p.ends++
			}
			list[pod.Name] = p
		}
	}
	if a.compose == nil {
		return list, nil
	}
	containers, err := a.compose.inspect(ctx, a.compose.ids())
	for _, c := range containers {
		p := process{app: a.outside, ends: c.RestartCount, status: c.State.ExitCode, running: c.State.Running}
		if !p.running {
			p.ends++
		}
		list[c.ID] = p
	}
	return list, err
}

// exitOf returns the finding for a process that has ended during a case.
func exitOf(p process) appverdict.Finding {
	f := appverdict.Finding{Kind: appverdict.Exited, Cause: appverdict.UnhandledError, Summary: p.app + " exits"}
	if p.status != 0 {
		f.Summary += fmt.Sprintf(" with status %d", p.status)
	}
	return f
}

// probeKills returns a finding for each app that its liveness probe has ended since a time. The process can still run,
// because it has a grace period.
func (a *apps) probeKills(ctx context.Context, since time.Time) (map[string]appverdict.Finding, error) {
	events, err := a.client.Kube.CoreV1().Events(a.namespace).
		List(ctx, metav1.ListOptions{FieldSelector: "reason=Killing"})
	if err != nil {
		return nil, fmt.Errorf("read the events of the apps: %w", err)
	}
	findings := map[string]appverdict.Finding{}
	for _, pod := range a.podsOf(a.names...) {
		if slices.ContainsFunc(events.Items, func(e corev1.Event) bool {
			return e.InvolvedObject.UID == pod.UID && strings.Contains(e.Message, "liveness probe") &&
				e.LastTimestamp.After(since.Add(-time.Second))
		}) {
			findings[appOf(pod)] = appverdict.Finding{
				Kind: appverdict.Exited, Cause: appverdict.LivenessProbe,
				Summary: appOf(pod) + " is restarted, because its liveness probe fails",
			}
		}
	}
	return findings, nil
}

var (
	complaint = regexp.MustCompile(`(?i)error|exception|fatal|panic|fail|refused|reset|read-?only|timed? ?out|not stored`)
	// code is what Node.js prints of a source file before an error.
	code     = regexp.MustCompile(`^\s*(throw |at |\^)|^(node:|/)\S*:\d+$`)
	password = regexp.MustCompile(`(://[^:/@\s]*:|(?i:password)["']?\s*[=:]\s*["']?)[^@\s"']+`)
)

// logLine returns the first error that an app has logged since a time, or nothing.
func (d *drill) logLine(ctx context.Context, app string, since time.Time) string {
	var text bytes.Buffer
	seconds := int64(time.Since(since).Seconds()) + 1
	for _, pod := range d.apps.podsOf(app) {
		for _, previous := range []bool{true, false} { // the first fails if the container has not restarted
			lines, _ := d.client.Kube.CoreV1().Pods(pod.Namespace).GetLogs(pod.Name, &corev1.PodLogOptions{
				Container: pod.Spec.Containers[0].Name,
				Previous:  previous, SinceSeconds: &seconds, LimitBytes: ptr.To[int64](1 << 20),
			}).DoRaw(ctx)
			if !bytes.HasPrefix(lines, []byte(`{"kind":"Status"`)) && d.apps.inCluster(app) {
				text.Write(lines)
			}
		}
	}
	if c := d.apps.compose; c != nil && app == d.apps.outside {
		for _, id := range c.ids() {
			lines, _ := exec.CommandContext(ctx, c.engine.Kind, "logs", "--since", fmt.Sprintf("%ds", seconds), id).
				CombinedOutput() // the finding stands without it
			text.Write(lines)
		}
	}
	secrets, _ := d.Credentials(ctx) // they were read before
	return firstComplaint(text.String(), secrets)
}

func firstComplaint(log string, secrets map[string]string) string {
	known := mask.New(slices.Collect(maps.Values(secrets))...)
	for line := range strings.Lines(log) {
		if line = strings.TrimRight(line, "\r\n"); !complaint.MatchString(line) || code.MatchString(line) {
			continue
		}
		line = known.Text(line)
		line = strings.Map(func(r rune) rune { return max(r, ' ') }, password.ReplaceAllString(line, "${1}***"))
		short, _ := htmlreport.Cut(strings.TrimSpace(line), 160)
		return short
	}
	return ""
}
