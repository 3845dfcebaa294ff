package kube

import (
	"testing"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/fake"
)

func TestRequestNetworkCPU_SetsKubeProxyWithoutKindnet(t *testing.T) {
	c := &Client{Kube: fake.NewClientset(
		&appsv1.DaemonSet{ObjectMeta: metav1.ObjectMeta{Namespace: "kube-system", Name: "kube-proxy"}},
	)}
	require.True(t, apierrors.IsNotFound(c.RequestNetworkCPU(t.Context())), "a new cluster waits for kindnet")
	proxy, err := c.Kube.AppsV1().DaemonSets("kube-system").Get(t.Context(), "kube-proxy", metav1.GetOptions{})
	require.NoError(t, err)
	containers := proxy.Spec.Template.Spec.Containers
	require.Len(t, containers, 1)
	require.Equal(t, "60m", containers[0].Resources.Requests.Cpu().String())
}
