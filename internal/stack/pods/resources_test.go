package pods

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
)

// An override that sets only a CPU limit must not remove the memory limit.
func TestResources_KeepsAMemoryLimit(t *testing.T) {
	quantities := func(cpu, memory string) corev1.ResourceList {
		list := corev1.ResourceList{}
		if cpu != "" {
			list[corev1.ResourceCPU] = resource.MustParse(cpu)
		}
		if memory != "" {
			list[corev1.ResourceMemory] = resource.MustParse(memory)
		}
		return list
	}
	for name, c := range map[string]struct {
		limits, requests corev1.ResourceList
		limit, request   string
	}{
		"only a CPU limit":          {quantities("2", ""), nil, "1Gi", "256Mi"},
		"a memory limit":            {quantities("", "2Gi"), nil, "2Gi", ""},
		"only a request":            {nil, quantities("", "512Mi"), "1Gi", "512Mi"},
		"a request above the limit": {nil, quantities("", "3Gi"), "3Gi", "3Gi"},
	} {
		t.Run(name, func(t *testing.T) {
			got := Resources(&corev1.ResourceRequirements{Limits: c.limits, Requests: c.requests}, "1", "1Gi", "256Mi")
			require.Equal(t, resource.MustParse(c.limit), (*got.Limits)[corev1.ResourceMemory])
			request, set := (*got.Requests)[corev1.ResourceMemory]
			require.Equal(t, c.request != "", set)
			if set {
				require.Equal(t, resource.MustParse(c.request), request)
			}
		})
	}
}
