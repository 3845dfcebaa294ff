package collect

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/internal/naming"
)

// Pods knows the services and roles of the node's pods by their labels.
type Pods struct {
	// Reader reads the metadata of pods from a cache.
	Reader client.Reader
	known  map[client.ObjectKey][2]string
}

// PodMetadata returns an empty object for the metadata of a pod.
func PodMetadata() *metav1.PartialObjectMetadata {
	return &metav1.PartialObjectMetadata{
		TypeMeta: metav1.TypeMeta{APIVersion: corev1.SchemeGroupVersion.String(), Kind: "Pod"},
	}
}

// maxKnown limits the memory for deleted pods.
const maxKnown = 1000

// Identity returns the service of a pod and its current role. For a deleted pod they are the last ones.
func (p *Pods) Identity(namespace, name string) (service, role string) {
	key := client.ObjectKey{Namespace: namespace, Name: name}
	pod := PodMetadata()
	if err := p.Reader.Get(context.Background(), key, pod); err == nil {
		if p.known == nil || len(p.known) > maxKnown {
			p.known = map[client.ObjectKey][2]string{}
		}
		p.known[key] = [2]string{pod.Labels[naming.LabelComponent], pod.Labels[naming.LabelRole]}
	}
	return p.known[key][0], p.known[key][1]
}
