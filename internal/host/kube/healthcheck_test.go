package kube

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestLastCheck_ReturnsWhatTheCheckPrinted(t *testing.T) {
	start := time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)
	event := func(second int, message string) corev1.Event {
		return corev1.Event{Message: message, LastTimestamp: metav1.NewTime(start.Add(time.Duration(second) * time.Second))}
	}
	require.Empty(t, lastCheck(nil))
	require.Equal(t, "it prints nothing", lastCheck([]corev1.Event{event(1, "Startup probe failed: ")}))
	require.Equal(t, "curl: (22) The requested URL returned error: 404", lastCheck([]corev1.Event{
		event(1, "Startup probe failed:   % Total  % Received\n  0  0\ncurl: (22) The requested URL returned error: 404\n"),
	}))
	require.Equal(t, "/bin/sh: 1: curl: not found", lastCheck([]corev1.Event{
		event(2, "Startup probe failed: /bin/sh: 1: curl: not found\n"), event(1, "Startup probe failed: old"),
	}))
	require.Equal(t, `exec: "curl": executable file not found`, lastCheck([]corev1.Event{
		event(1, `Startup probe errored and resulted in unknown state: exec: "curl": executable file not found`),
	}))
	require.Equal(t, `exec: "curl": not found`, lastCheck([]corev1.Event{
		event(1, `(combined from similar events): Startup probe errored and resulted in unknown state: rpc error: `+
			`OCI runtime exec failed: unable to start container process: exec: "curl": not found`),
	}))
}
