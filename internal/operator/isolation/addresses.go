package isolation

import (
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/paws360/pawskind/internal/naming"
)

// deletedPodTime is how long the address of a deleted pod stays allowed. Kubelet kills the pod about three seconds
// after a forced deletion, and later on a busy node.
const deletedPodTime = 10 * time.Second

// handsOver are the components whose members open connections while they end, to hand their role over.
var handsOver = []string{naming.Postgres, naming.Redis}

// AddressBook remembers the addresses of members that hand over.
//
// After a forced deletion, a pod runs for seconds without being in the API. No selector matches it then, and the
// network drops its new connections. Policies therefore also name these members by address. They do so in advance,
// because the operator may be late or absent when the pod is deleted.
type AddressBook struct {
	mu sync.Mutex
	// holders maps namespaces to addresses to their members.
	holders map[string]map[string]holder
}

type holder struct {
	component string
	// until is zero while the pod is in the API.
	until time.Time
}

// Update records the pods of a namespace. It returns the sorted addresses by component, and the time until the next of
// them expires, or zero.
func (b *AddressBook) Update(namespace string, pods []corev1.Pod, now time.Time) (map[string][]string, time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	holders := map[string]holder{}
	for address, h := range b.holders[namespace] {
		if h.until.IsZero() {
			h.until = now.Add(deletedPodTime)
		}
		if h.until.After(now) {
			holders[address] = h
		}
	}
	for _, pod := range pods {
		if pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed {
			continue // another pod may have its address
		}
		for _, ip := range pod.Status.PodIPs {
			holders[ip.IP] = holder{component: pod.Labels[naming.LabelComponent]}
		}
	}
	addresses := map[string][]string{}
	var expiry time.Duration
	for address, h := range holders {
		if !slices.Contains(handsOver, h.component) {
			delete(holders, address)
			continue
		}
		addresses[h.component] = append(addresses[h.component], address)
		if left := h.until.Sub(now); !h.until.IsZero() && (expiry == 0 || left < expiry) {
			expiry = left
		}
	}
	for _, list := range addresses {
		slices.Sort(list)
	}
	if b.holders == nil {
		b.holders = map[string]map[string]holder{}
	}
	b.holders[namespace] = holders
	return addresses, expiry
}

// Forget drops the addresses of a namespace.
func (b *AddressBook) Forget(namespace string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	delete(b.holders, namespace)
}
