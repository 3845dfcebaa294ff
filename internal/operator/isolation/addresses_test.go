package isolation

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/internal/naming"
)

func podAt(component, address string) corev1.Pod {
	return corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Labels: pod(component)},
		Status:     corev1.PodStatus{PodIPs: []corev1.PodIP{{IP: address}}},
	}
}

func TestAddressBook_KeepsTheAddressOfADeletedPod(t *testing.T) {
	book, now := &AddressBook{}, time.Now()
	addresses, expiry := book.Update("ns", []corev1.Pod{podAt(naming.Redis, "10.0.0.1"), podAt("web", "10.0.0.9")}, now)
	require.Equal(t, map[string][]string{naming.Redis: {"10.0.0.1"}}, addresses)
	require.Zero(t, expiry)

	replaced := []corev1.Pod{podAt(naming.Redis, "10.0.0.2")}
	now = now.Add(time.Hour)
	addresses, expiry = book.Update("ns", replaced, now)
	require.Equal(t, []string{"10.0.0.1", "10.0.0.2"}, addresses[naming.Redis])
	require.Equal(t, deletedPodTime, expiry)

	addresses, expiry = book.Update("ns", replaced, now.Add(expiry))
	require.Equal(t, []string{"10.0.0.2"}, addresses[naming.Redis])
	require.Zero(t, expiry)
}

func TestAddressBook_DropsAnAddressThatAnAppGot(t *testing.T) {
	book, now := &AddressBook{}, time.Now()
	book.Update("ns", []corev1.Pod{podAt(naming.Postgres, "10.0.0.1")}, now)
	addresses, _ := book.Update("ns", []corev1.Pod{podAt("web", "10.0.0.1")}, now)
	require.Empty(t, addresses)
}

func TestPolicies_AllowMembersByAddressWhatTheirLabelsAllow(t *testing.T) {
	cluster := kindCluster
	cluster.Members = map[string][]string{naming.Redis: {"10.244.0.5"}, naming.Postgres: {"10.244.0.6"}}
	reached := map[string][]string{}
	for _, p := range decoded(t, environment(), cluster) {
		for _, rule := range p.Spec.Ingress {
			for _, from := range rule.From {
				if from.IPBlock == nil || len(from.IPBlock.Except) > 0 {
					continue
				}
				for _, port := range rule.Ports {
					reached[from.IPBlock.CIDR] = append(reached[from.IPBlock.CIDR], p.Name+":"+port.Port.String())
				}
			}
		}
	}
	require.Equal(t, map[string][]string{
		"10.244.0.5/32": {"paws360-redis:6379", "paws360-sentinel:26379"},
		"10.244.0.6/32": {"paws360-etcd:2379", "paws360-postgres:5432", "paws360-postgres:8008"},
	}, reached)
}
