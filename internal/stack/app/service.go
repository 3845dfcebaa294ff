package app

import (
	"cmp"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	coreac "k8s.io/client-go/applyconfigurations/core/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// Network returns the app's Service. It is created before any app starts: a connection to the address of a Service that
// a node does not know yet can reach an unrelated server, and stay there. If elsewhere is set, a process on a
// developer's machine takes the app's place, and the Service leads to the relay that passes connections to it.
func Network(env *v1alpha1.PawsEnvironment, app v1alpha1.AppSpec, elsewhere bool) runtime.ApplyConfiguration {
	service := pods.Service(env, app.Name, app.Name, app.Port, app.Expose)
	if app.Container != nil {
		service = containerService(env, app)
	}
	if elsewhere {
		service.Spec.WithSelector(map[string]string{naming.LabelRelay: "true"})
	}
	return service
}

// containerService returns the Service of an app with a container of its own. All ports of its pods can be reached
// under its name, also those that nobody declares, and from their start on.
func containerService(env *v1alpha1.PawsEnvironment, app v1alpha1.AppSpec) *coreac.ServiceApplyConfiguration {
	port := cmp.Or(app.Port, undeclaredPort)
	service := pods.Service(env, app.Name, app.Name, port, app.Expose)
	service.WithLabels(map[string]string{naming.LabelAllPorts: "true"})
	service.Spec.WithPublishNotReadyAddresses(true)
	used := []v1alpha1.AppPortSpec{{Port: port}}
	for _, p := range app.Container.Ports {
		number := p.Port
		if slices.ContainsFunc(used, func(u v1alpha1.AppPortSpec) bool { return u.Port == p.Port && u.UDP == p.UDP }) {
			if p.NodePort == 0 {
				continue
			}
			number = p.NodePort // the same port is published twice
		}
		used = append(used, v1alpha1.AppPortSpec{Port: number, UDP: p.UDP})
		one := pods.ServicePort("tcp-"+strconv.Itoa(int(number)), number).WithTargetPort(intstr.FromInt32(p.Port))
		if p.UDP {
			one.WithName("udp-" + strconv.Itoa(int(number))).WithProtocol(corev1.ProtocolUDP)
		}
		if p.NodePort != 0 {
			service.Spec.WithType(corev1.ServiceTypeNodePort)
			one.WithNodePort(p.NodePort)
		}
		service.Spec.WithPorts(one)
	}
	return service
}

// undeclaredPort is the port of the Service of an app without one. Kubernetes requires a port; 9 is the one on which
// servers discard what they receive.
const undeclaredPort int32 = 9
