// Package eventlog writes the operator's events to its log, where VictoriaLogs finds them among the other messages.
package eventlog

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/paws360/pawskind/internal/stack/logs"
)

// Recorder records events in the API and in the log.
type Recorder struct{ events.EventRecorder }

// Eventf records an event. The log line has its reason and its environment as fields.
func (r Recorder) Eventf(regarding, related runtime.Object, kind, reason, action, note string, args ...any) {
	r.EventRecorder.Eventf(regarding, related, kind, reason, action, note, args...)
	fields := []any{logs.EventKey, reason}
	if object, err := meta.Accessor(regarding); err == nil {
		fields = append(fields, logs.EnvironmentKey, object.GetNamespace())
	}
	if kind == corev1.EventTypeWarning {
		fields = append(fields, "severity", "warning") // logr has no level for warnings
	}
	ctrl.Log.Info(fmt.Sprintf(note, args...), fields...)
}
