package allports

import (
	"net/netip"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
)

func service(name string, ips ...string) corev1.Service {
	return corev1.Service{
		ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name}, Spec: corev1.ServiceSpec{ClusterIPs: ips},
	}
}

func endpoints(namespace, service string, list ...discoveryv1.Endpoint) discoveryv1.EndpointSlice {
	return discoveryv1.EndpointSlice{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: namespace, Labels: map[string]string{discoveryv1.LabelServiceName: service},
		},
		AddressType: discoveryv1.AddressTypeIPv4, Endpoints: list,
	}
}

func pod(ip string, serving, terminating bool) discoveryv1.Endpoint {
	return discoveryv1.Endpoint{Addresses: []string{ip}, Conditions: discoveryv1.EndpointConditions{
		Ready: ptr.To(true), Serving: &serving, Terminating: &terminating,
	}}
}

func route(service string, pods ...string) Route {
	r := Route{Service: netip.MustParseAddr(service)}
	for _, p := range pods {
		r.Pods = append(r.Pods, netip.MustParseAddr(p))
	}
	return r
}

func TestRoutes(t *testing.T) {
	db := service("db", "10.96.0.9")
	six := endpoints("shop", "db", pod("fd00::1", true, false))
	six.AddressType = discoveryv1.AddressTypeIPv6
	for name, c := range map[string]struct {
		services  []corev1.Service
		endpoints []discoveryv1.EndpointSlice
		want      []Route
	}{
		"nothing": {want: []Route{}},
		"no pods": {[]corev1.Service{db}, []discoveryv1.EndpointSlice{endpoints("shop", "db")}, []Route{route("10.96.0.9")}},
		"pods of others": {
			[]corev1.Service{db},
			[]discoveryv1.EndpointSlice{
				endpoints("shop", "web", pod("10.244.0.1", true, false)),
				endpoints("other", "db", pod("10.244.0.2", true, false)),
				endpoints("shop", "db", pod("10.244.0.3", true, false)),
			},
			[]Route{route("10.96.0.9", "10.244.0.3")},
		},
		"ready pods first": {
			[]corev1.Service{db},
			[]discoveryv1.EndpointSlice{
				endpoints("shop", "db", pod("10.244.0.1", false, false), pod("10.244.0.3", true, false)),
				endpoints("shop", "db", pod("10.244.0.2", true, false)),
			},
			[]Route{route("10.96.0.9", "10.244.0.2", "10.244.0.3", "10.244.0.1")},
		},
		"a pod is replaced": {
			[]corev1.Service{db},
			[]discoveryv1.EndpointSlice{
				endpoints("shop", "db", pod("10.244.0.1", true, true), pod("10.244.0.2", false, false)),
			},
			[]Route{route("10.96.0.9", "10.244.0.2")},
		},
		"the only pod terminates": {
			[]corev1.Service{db},
			[]discoveryv1.EndpointSlice{endpoints("shop", "db", pod("10.244.0.1", true, true))},
			[]Route{route("10.96.0.9", "10.244.0.1")},
		},
		"headless": {
			[]corev1.Service{service("db", "None")},
			[]discoveryv1.EndpointSlice{endpoints("shop", "db", pod("10.244.0.1", true, false))},
			[]Route{},
		},
		"IPv4 and IPv6": {
			[]corev1.Service{service("db", "fd01::9", "10.96.0.9")},
			[]discoveryv1.EndpointSlice{six, endpoints("shop", "db", pod("10.244.0.1", true, false))},
			[]Route{route("10.96.0.9", "10.244.0.1")},
		},
		"in the order of addresses": {
			[]corev1.Service{db, service("web", "10.96.0.8")},
			[]discoveryv1.EndpointSlice{
				endpoints("shop", "db", pod("10.244.0.1", true, false)),
				endpoints("shop", "web", pod("10.244.0.1", true, false)),
			},
			[]Route{route("10.96.0.8", "10.244.0.1"), route("10.96.0.9", "10.244.0.1")},
		},
	} {
		t.Run(name, func(t *testing.T) { require.Equal(t, c.want, Routes(c.services, c.endpoints)) })
	}
}
