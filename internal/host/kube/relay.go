package kube

import (
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"net"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/command/dev/names"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/pods"
	"github.com/paws360/pawskind/internal/toolbox/relay"
)

// relayName returns the name of the pod that passes an app's connections to this machine.
func relayName(app string) string { return app + "-local" }

// relayPod has the labels of the app, so the same network policies apply to it.
func relayPod(env *v1alpha1.PawsEnvironment, app v1alpha1.AppSpec, image string) *corev1.Pod {
	labels := naming.PodLabels(env, app.Name)
	labels[naming.LabelRelay] = "true"
	return &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: env.Namespace, Name: relayName(app.Name), Labels: labels},
		Spec: corev1.PodSpec{
			RestartPolicy:                 corev1.RestartPolicyNever,
			TerminationGracePeriodSeconds: ptr.To[int64](0),
			AutomountServiceAccountToken:  ptr.To(false),
			SecurityContext: &corev1.PodSecurityContext{
				RunAsNonRoot: ptr.To(true), RunAsUser: ptr.To(pods.User),
				SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault},
			},
			Containers: []corev1.Container{{
				Name: "relay", Image: image, Command: []string{"/toolbox", "relay", fmt.Sprint(app.Port)},
				Env:   []corev1.EnvVar{{Name: relay.TokenVariable, Value: rand.Text()}},
				Ports: []corev1.ContainerPort{{Name: "http", ContainerPort: app.Port}},
				ReadinessProbe: &corev1.Probe{
					ProbeHandler:  corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Port: intstr.FromInt32(relay.PortReady)}},
					PeriodSeconds: 1, FailureThreshold: 1,
				},
				Resources: corev1.ResourceRequirements{
					Requests: corev1.ResourceList{
						corev1.ResourceCPU: resource.MustParse("20m"), corev1.ResourceMemory: resource.MustParse("32Mi"),
					},
					Limits: corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("128Mi")},
				},
				SecurityContext: &corev1.SecurityContext{
					AllowPrivilegeEscalation: ptr.To(false), ReadOnlyRootFilesystem: ptr.To(true),
					Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
				},
			}},
		},
	}
}

// StartRelay starts the pod that passes an app's connections to this machine, and waits until it runs. It replaces one
// that another command left behind.
func (c *Client) StartRelay(
	ctx context.Context,
	env *v1alpha1.PawsEnvironment,
	app v1alpha1.AppSpec,
	image string,
) error {
	c.StopRelay(ctx, env.Namespace, app.Name)
	all := c.Kube.CoreV1().Pods(env.Namespace)
	for {
		_, err := all.Create(ctx, relayPod(env, app, image), metav1.CreateOptions{})
		if err == nil {
			break
		}
		if !apierrors.IsAlreadyExists(err) { // the last one is still being deleted
			return fmt.Errorf("start the relay of %s: %w", app.Name, err)
		}
		if err := sleep(ctx, 100*time.Millisecond); err != nil {
			return err
		}
	}
	for {
		pod, err := all.Get(ctx, relayName(app.Name), metav1.GetOptions{})
		if err == nil && pod.Status.Phase == corev1.PodRunning {
			return nil
		}
		if err == nil && pod.Status.Phase == corev1.PodFailed {
			return problem.New(problem.AppNotStarted, "the relay of %s ended: %s", app.Name, pod.Status.Message)
		}
		if err := sleep(ctx, 100*time.Millisecond); err != nil {
			return err
		}
	}
}

// StopRelay deletes the pod, so that the app's own pods serve again.
func (c *Client) StopRelay(ctx context.Context, namespace, app string) {
	_ = c.Kube.CoreV1().Pods(namespace).Delete(ctx, relayName(app), metav1.DeleteOptions{})
}

// Tunnel connects to the tunnel port of an app's relay, through the Kubernetes API.
func (c *Client) Tunnel(ctx context.Context, namespace, app string) (net.Conn, error) {
	token, err := c.relayToken(ctx, namespace, app)
	if err != nil {
		return nil, err
	}
	conn, err := c.Dial(ctx, namespace, relayName(app), relay.PortTunnel)
	if err != nil {
		return nil, err
	}
	if _, err := io.WriteString(conn, token); err != nil {
		_ = conn.Close()
		return nil, err
	}
	return conn, nil
}

// relayToken returns what a relay expects first. Only users of the cluster's API can read it.
func (c *Client) relayToken(ctx context.Context, namespace, app string) (string, error) {
	pod, err := c.Kube.CoreV1().Pods(namespace).Get(ctx, relayName(app), metav1.GetOptions{})
	if err != nil {
		return "", fmt.Errorf("read the relay of %s: %w", app, err)
	}
	for _, v := range pod.Spec.Containers[0].Env {
		if v.Name == relay.TokenVariable {
			return v.Value, nil
		}
	}
	return "", fmt.Errorf("the relay of %s has no token", app)
}

// Hosts returns all servers of a namespace with the names that apps use: its Services, and the members behind those
// without an address of their own.
func (c *Client) Hosts(ctx context.Context, env *v1alpha1.PawsEnvironment) ([]names.Host, error) {
	services, err := c.Kube.CoreV1().Services(env.Namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, fmt.Errorf("list the Services: %w", err)
	}
	members, err := c.Kube.CoreV1().Pods(env.Namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, fmt.Errorf("list the pods: %w", err)
	}
	aliases := map[string][]string{
		naming.ServicePatroniLeader: env.Spec.Postgres.Aliases, naming.ServiceRedisMaster: env.Spec.Redis.Aliases,
	}
	for _, r := range env.Spec.Routes {
		aliases[naming.RouteService(r.Name)] = r.Aliases
	}
	for _, a := range env.Spec.Apps {
		aliases[a.Name] = a.Aliases
	}
	var hosts []names.Host
	for _, s := range services.Items {
		var ports []int32
		for _, p := range s.Spec.Ports {
			ports = append(ports, p.Port)
		}
		host := names.Host{Names: append(full(s.Name, env.Namespace), aliases[s.Name]...), Target: s.Name, Ports: ports}
		hosts = append(hosts, host)
		if s.Spec.ClusterIP != corev1.ClusterIPNone {
			continue
		}
		for _, pod := range members.Items {
			if pod.Spec.Subdomain == s.Name {
				name := pod.Name + "." + s.Name
				hosts = append(
					hosts,
					names.Host{Names: full(name, env.Namespace), Target: name + "." + env.Namespace + ".svc", Ports: ports},
				)
			}
		}
	}
	return hosts, nil
}

// full returns the forms of a name in the cluster's DNS.
func full(name, namespace string) []string {
	list := []string{name}
	for _, suffix := range []string{"", ".svc", ".svc.cluster.local"} {
		list = append(list, name+"."+namespace+suffix)
	}
	return list
}

// AppVariables returns the variables of an app as its container gets them.
func (c *Client) AppVariables(ctx context.Context, namespace, app string) (map[string]string, error) {
	deployment, err := c.Kube.AppsV1().Deployments(namespace).Get(ctx, app, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil, problem.New(problem.NoService, "there is no app %s in this environment", app)
	}
	if err != nil {
		return nil, fmt.Errorf("read the app %s: %w", app, err)
	}
	secrets := map[string]*corev1.Secret{}
	values := map[string]string{}
	for _, from := range deployment.Spec.Template.Spec.Containers[0].EnvFrom { // those of a Compose service
		if from.SecretRef == nil {
			continue
		}
		secret, err := c.Kube.CoreV1().Secrets(namespace).Get(ctx, from.SecretRef.Name, metav1.GetOptions{})
		if err != nil {
			return nil, fmt.Errorf("read the Secret %s: %w", from.SecretRef.Name, err)
		}
		for name, value := range secret.Data {
			values[name] = string(value)
		}
	}
	for _, v := range deployment.Spec.Template.Spec.Containers[0].Env {
		if v.ValueFrom == nil {
			values[v.Name] = expand(v.Value, values)
			continue
		}
		from := v.ValueFrom.SecretKeyRef
		if from == nil {
			continue // a field of the pod
		}
		if secrets[from.Name] == nil {
			secrets[from.Name], err = c.Kube.CoreV1().Secrets(namespace).Get(ctx, from.Name, metav1.GetOptions{})
			if err != nil {
				return nil, fmt.Errorf("read the Secret %s: %w", from.Name, err)
			}
		}
		values[v.Name] = string(secrets[from.Name].Data[from.Key])
	}
	return values, nil
}

// expand replaces $(NAME) by earlier variables, as kubelet does.
func expand(value string, known map[string]string) string {
	if !strings.Contains(value, "$(") {
		return value
	}
	for name, text := range known {
		value = strings.ReplaceAll(value, "$("+name+")", text)
	}
	return value
}
