// Package attackrun runs the attack matrix on a cluster: from a pod for each caller, from inside a
// member, and from this machine.
package attackrun

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	"k8s.io/utils/ptr"

	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/test/security/attack"
)

const (
	// otherNamespace is the namespace of callers outside the environment.
	otherNamespace = attack.Name
	attemptTimeout = 5 * time.Minute
	pollInterval   = 300 * time.Millisecond
)

// Target is the attacked environment.
type Target struct {
	Kube      kubernetes.Interface
	Namespace string
	// Operator is the operator's namespace.
	Operator string
	// Image has the program of the callers.
	Image string
	// Member is the PostgreSQL member from whose network FromInfra attacks.
	Member string
	// Host maps ports to their published addresses.
	Host map[int32]string
	// RedisTLS: Redis and Sentinel use TLS.
	RedisTLS bool
}

// Run makes all attempts of the matrix and returns their results.
func Run(ctx context.Context, t Target) ([]attack.Cell, error) {
	cells := attack.Cells(t.RedisTLS)
	ctx, cancel := context.WithTimeout(ctx, attemptTimeout)
	defer cancel()
	var results []attack.Cell
	var failed error
	for _, caller := range attack.Callers() {
		mine := t.addressed(attack.Of(cells, caller))
		if len(mine) == 0 {
			continue
		}
		done, err := t.from(ctx, caller, mine)
		if err != nil {
			failed = errors.Join(failed, fmt.Errorf("attempt connections from %s: %w", caller, err))
		}
		results = append(results, done...)
	}
	if failed == nil && len(results) != len(cells) {
		failed = fmt.Errorf("%d of %d attempts have a result", len(results), len(cells))
	}
	return results, failed
}

func (t Target) from(ctx context.Context, caller attack.Caller, cells []attack.Cell) ([]attack.Cell, error) {
	switch caller {
	case attack.FromHost:
		return attack.Try(ctx, cells), nil
	case attack.FromInfra:
		return t.fromInside(ctx, cells)
	case attack.FromOther:
		if err := t.makeNamespace(ctx); err != nil {
			return nil, err
		}
		done, err := t.fromPod(ctx, caller, otherNamespace, cells)
		return done, errors.Join(err, t.removeNamespace(ctx))
	default:
		return t.fromPod(ctx, caller, t.Namespace, cells)
	}
}

// addressed sets the addresses of the cells: one member of a database, or a Service.
func (t Target) addressed(cells []attack.Cell) []attack.Cell {
	for i, c := range cells {
		host := fmt.Sprintf("%s.%s.svc", c.Service, t.Namespace)
		switch c.Service {
		case naming.Etcd, naming.Postgres, naming.Redis, naming.Sentinel:
			host = naming.MemberHost(t.Namespace, c.Service, 1)
		case "manager API", "manager metrics":
			host = fmt.Sprintf("pawskind-manager.%s.svc", t.Operator)
		}
		cells[i].Address = fmt.Sprintf("%s:%d", host, c.Port)
		if c.Caller == attack.FromHost {
			cells[i].Address = t.Host[c.Port]
		}
	}
	return cells
}

func (t Target) fromPod(
	ctx context.Context,
	caller attack.Caller,
	namespace string,
	cells []attack.Cell,
) ([]attack.Cell, error) {
	pod, err := attack.Pod(caller, namespace, t.Image, cells)
	if err != nil {
		return nil, err
	}
	api := t.Kube.CoreV1().Pods(namespace)
	made, err := api.Create(ctx, pod, metav1.CreateOptions{})
	if err != nil {
		return nil, fmt.Errorf("start the caller's pod: %w", err)
	}
	defer func() {
		_ = api.Delete(context.WithoutCancel(ctx), made.Name, metav1.DeleteOptions{GracePeriodSeconds: ptr.To[int64](0)})
	}()
	return t.answers(ctx, namespace, made.Name, pod.Spec.Containers[0].Name)
}

func (t Target) fromInside(ctx context.Context, cells []attack.Cell) ([]attack.Cell, error) {
	api := t.Kube.CoreV1().Pods(t.Namespace)
	pod, err := api.Get(ctx, t.Member, metav1.GetOptions{})
	if err != nil {
		return nil, fmt.Errorf("find the member %s: %w", t.Member, err)
	}
	name := fmt.Sprintf("attack-%d", len(pod.Spec.EphemeralContainers))
	container, err := attack.Inside(name, t.Image, cells)
	if err != nil {
		return nil, err
	}
	pod.Spec.EphemeralContainers = append(pod.Spec.EphemeralContainers, container)
	if _, err := api.UpdateEphemeralContainers(ctx, t.Member, pod, metav1.UpdateOptions{}); err != nil {
		return nil, fmt.Errorf("start a container in %s: %w", t.Member, err)
	}
	return t.answers(ctx, t.Namespace, t.Member, name)
}

// answers waits until a container has finished and reads its results.
func (t Target) answers(ctx context.Context, namespace, pod, container string) ([]attack.Cell, error) {
	api := t.Kube.CoreV1().Pods(namespace)
	err := wait.PollUntilContextCancel(ctx, pollInterval, true, func(ctx context.Context) (bool, error) {
		live, err := api.Get(ctx, pod, metav1.GetOptions{})
		if err != nil {
			return false, err
		}
		return ended(live, container)
	})
	if err != nil {
		return nil, fmt.Errorf("wait for the attempts of %s: %w", pod, err)
	}
	logs, err := api.GetLogs(pod, &corev1.PodLogOptions{Container: container}).DoRaw(ctx)
	if err != nil {
		return nil, fmt.Errorf("read the answers of %s: %w", pod, err)
	}
	var cells []attack.Cell
	if err := json.Unmarshal(logs, &cells); err != nil {
		return nil, fmt.Errorf("read the answers of %s: %w: %s", pod, err, logs)
	}
	return cells, nil
}

func ended(pod *corev1.Pod, container string) (bool, error) {
	for _, list := range [][]corev1.ContainerStatus{pod.Status.ContainerStatuses, pod.Status.EphemeralContainerStatuses} {
		for _, s := range list {
			if s.Name != container || s.State.Terminated == nil {
				continue
			}
			if code := s.State.Terminated.ExitCode; code != 0 {
				return false, fmt.Errorf("container exited with status %d", code)
			}
			return true, nil
		}
	}
	return false, nil
}

func (t Target) makeNamespace(ctx context.Context) error {
	_, err := t.Kube.CoreV1().Namespaces().Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{
		Name: otherNamespace, Labels: map[string]string{"pod-security.kubernetes.io/enforce": "restricted"},
	}}, metav1.CreateOptions{})
	if err != nil && !apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("create the namespace %s: %w", otherNamespace, err)
	}
	return nil
}

func (t Target) removeNamespace(ctx context.Context) error {
	err := t.Kube.CoreV1().Namespaces().Delete(context.WithoutCancel(ctx), otherNamespace, metav1.DeleteOptions{})
	if err != nil && !apierrors.IsNotFound(err) {
		return fmt.Errorf("remove the namespace %s: %w", otherNamespace, err)
	}
	return nil
}
