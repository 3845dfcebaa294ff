package diagnose

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/kube"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/app"
	"github.com/paws360/pawskind/internal/stack/health"
	"github.com/paws360/pawskind/internal/stack/logs"
)

// Diagnosis is what doctor found about an app.
type Diagnosis struct {
	Name string `json:"name"`
	// Ready is set if the app serves requests.
	Ready bool `json:"ready"`
	// State is why its pods do not run or are not ready.
	State    string        `json:"state,omitempty"`
	Findings []app.Finding `json:"findings"`
	// LastError is the last error in the log of an app that has crashed, if no cause is known.
	LastError string `json:"lastError,omitempty"`
	// Warnings is set if the app serves requests, but has findings or a log that cannot be read.
	Warnings bool `json:"warnings,omitempty"`
	// Degraded is set if pawskind health says so.
	Degraded bool `json:"degraded,omitempty"`
	// LogError is why the log of an app that serves requests cannot be read.
	LogError string `json:"logError,omitempty"`

	// listening are the ports of a pod. built is set unless it compiles pages.
	listening []int
	built     bool
	// page is one that works, if the app lacks that of its health check.
	page string
	// cannotCheck is set if it lacks the program of that check.
	cannotCheck bool
}

const restarting = "has failed soon after its last start, and has just started again"

// add adds what was found about a pod. logError is why its log cannot be read.
func (d *Diagnosis) add(spec v1alpha1.AppSpec, pod *corev1.Pod, s app.Symptoms, logError error) {
	switch {
	case s.Ready && !app.Serves(spec, s.Listening) && mayFailAgain(pod, s.Now):
		s.Ready, d.State = false, restarting
	case s.Ready:
		d.Ready, d.State = true, "serves requests"
		if !app.Serves(spec, s.Listening) {
			d.State = "runs"
		}
		if logError != nil {
			d.LogError = logError.Error()
		}
	case !d.Ready:
		waiting := app.TargetOf(spec, pod, s.Now).Waiting // or how it ended
		if waiting == "" && mayFailAgain(pod, s.Now) {
			waiting = restarting
		}
		d.State = cmp.Or(waiting, "runs, but is not ready")
		if spec.Once {
			d.State = cmp.Or(waiting, "has not finished")
		}
	}
	d.listening, d.cannotCheck = s.Listening, s.CannotCheck()
	d.built = !slices.ContainsFunc(s.Log, func(r logs.Record) bool { return compiles.MatchString(r.Message) })
	d.Findings = app.Merge(d.Findings, app.Diagnose(spec, s))
	d.LastError = ""
	if !d.Ready && len(d.Findings) == 0 && slices.ContainsFunc(pod.Status.ContainerStatuses, hasCrashed) {
		d.LastError = lastError(spec.Name, s.Log)
	}
	d.Warnings = d.Ready && (len(d.Findings) > 0 || d.LogError != "")
}

func hasCrashed(c corev1.ContainerStatus) bool {
	end := cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated)
	return end != nil && end.ExitCode != 0
}

func lastError(component string, log []logs.Record) string {
	var text strings.Builder
	for _, record := range log {
		text.WriteString(record.Message + "\n")
	}
	return kube.RelevantLine(component, text.String())
}

func mayFailAgain(pod *corev1.Pod, now time.Time) bool {
	return slices.ContainsFunc(pod.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool {
		return app.MayFailAgain(c, now)
	})
}

// compiles matches what the servers for development of Next.js and Vite log, and no finished build does.
var compiles = regexp.MustCompile(`next dev|Compil(ing|ed) /|\bVITE v`)

// agreeWith takes the tick from an app that the report does not find healthy.
func (d *Diagnosis) agreeWith(report *health.Report) {
	for _, c := range report.Components {
		if c.Name == d.Name && c.Health != v1alpha1.Healthy && d.Ready {
			d.Ready = c.Health == v1alpha1.Degraded
			d.State, d.Degraded = "is "+strings.ToLower(string(c.Health))+": "+c.Summary, d.Ready
		}
	}
}

// databasesOf returns the databases that are not healthy, and the products that are.
func databasesOf(report *health.Report) (ill []health.Component, healthy []string) {
	products := map[string]string{
		naming.Postgres: "PostgreSQL", naming.Redis: "Redis", naming.Sentinel: "Sentinel", naming.Etcd: "etcd",
	}
	for _, c := range report.Components {
		if product := products[c.Name]; product != "" && c.Health == v1alpha1.Healthy {
			healthy = append(healthy, product)
		} else if product != "" {
			ill = append(ill, c)
		}
	}
	return ill, healthy
}
