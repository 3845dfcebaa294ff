package kube

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/fake"

	"github.com/paws360/pawskind/internal/host/render"
)

func TestProvision(t *testing.T) {
	ctx := context.Background()
	bound := render.Claim{Namespace: "paws360", Name: "data-etcd-1", Size: "1Gi"}.Volume()
	bound.Name = "pvc-made-by-the-provisioner"
	released := render.Claim{Namespace: "paws360", Name: "data-etcd-2", Size: "1Gi"}.Volume()
	released.Status.Phase = corev1.VolumeReleased
	released.Spec.ClaimRef.UID = "old"
	kube := fake.NewClientset(bound, released)
	c := &Client{Kube: kube}
	require.NoError(t, c.Provision(ctx, []render.Claim{
		{Namespace: "paws360", Name: "data-etcd-1", Size: "1Gi"},
		{Namespace: "paws360", Name: "data-etcd-2", Size: "1Gi"},
		{Namespace: "paws360", Name: "data-etcd-3", Size: "1Gi"},
	}))
	list, err := kube.CoreV1().PersistentVolumes().List(ctx, metav1.ListOptions{})
	require.NoError(t, err)
	uids := map[string]string{}
	for _, v := range list.Items {
		uids[v.Name] = string(v.Spec.ClaimRef.UID)
	}
	require.Equal(t, map[string]string{
		"pvc-made-by-the-provisioner": "", "pawskind-paws360-data-etcd-2": "", "pawskind-paws360-data-etcd-3": "",
	}, uids, "a bound claim keeps its volume, a released volume is replaced")
}
