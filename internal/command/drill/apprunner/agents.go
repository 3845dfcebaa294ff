package apprunner

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/agent/faults/tap"
	"github.com/paws360/pawskind/internal/host/kube"
	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/fault"
	"github.com/paws360/pawskind/internal/stack/pods"
)

const (
	orderTimeout = 25 * time.Second
	// heartbeat keeps an agent from taking the drill for abandoned.
	heartbeat = 5 * time.Second
)

// agents gives orders to the agents of the nodes.
type agents struct {
	client *kube.Client
	env    *v1alpha1.PawsEnvironment
	// leaders and replicas are the pods of each database.
	leaders  map[string]corev1.Pod
	replicas map[string][]corev1.Pod
	byNode   map[string]*agent
}

type agent struct {
	mu   sync.Mutex
	conn net.Conn
	in   *json.Decoder
}

func (a *agent) ask(order tap.Order) (answer tap.Answer, err error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	_ = a.conn.SetDeadline(time.Now().Add(orderTimeout)) // fails only if it is closed
	if err = json.NewEncoder(a.conn).Encode(order); err == nil {
		err = a.in.Decode(&answer)
	}
	if err != nil {
		return answer, fmt.Errorf("give an order to the agent: %w", err)
	}
	if answer.Error != "" {
		return answer, errors.New(answer.Error)
	}
	return answer, nil
}

// open connects to all agents, and opens a tap in the pod of each leader.
func (a *agents) open(ctx context.Context, databases []string) error {
	all := metav1.ListOptions{}
	own, err := a.client.Kube.CoreV1().Pods(a.env.Namespace).List(ctx, all)
	if err != nil {
		return fmt.Errorf("list the pods: %w", err)
	}
	operator, err := a.client.Kube.CoreV1().Pods(render.OperatorNamespace).List(ctx, all)
	if err != nil {
		return fmt.Errorf("find the operator: %w", err)
	}
	if err := a.connect(ctx); err != nil {
		return problem.New(problem.FaultFailed, "the agent takes no orders").Because(err).
			Do("Run pawskind up, which updates it")
	}
	a.leaders, a.replicas = map[string]corev1.Pod{}, map[string][]corev1.Pod{}
	for _, pod := range own.Items {
		switch database := pod.Labels[naming.LabelComponent]; {
		case !slices.Contains(databases, database):
		case pod.Name == a.env.Status.Leader || pod.Name == a.env.Status.RedisMaster:
			a.leaders[database] = pod
		case pods.IsReady(&pod):
			a.replicas[database] = append(a.replicas[database], pod)
		}
	}
	spared := fault.Spared(append(own.Items, operator.Items...))
	for _, database := range databases {
		order := tap.Order{Action: tap.Intercept, Database: database, Spared: spared}
		if err := a.order(a.leaders[database], order); err != nil {
			return fmt.Errorf("intercept the clients of %s: %w", database, err)
		}
	}
	return nil
}

func (a *agents) connect(ctx context.Context) error {
	list, err := a.client.Kube.CoreV1().Pods(render.AgentNamespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return err
	}
	a.byNode = map[string]*agent{}
	for _, pod := range slices.DeleteFunc(list.Items, func(p corev1.Pod) bool { return !p.DeletionTimestamp.IsZero() }) {
		conn, err := a.client.Dial(ctx, pod.Namespace, pod.Name, tap.OrderPort)
		if err != nil {
			return err
		}
		one := &agent{conn: conn, in: json.NewDecoder(conn)}
		a.byNode[pod.Spec.NodeName] = one
		if _, err := one.ask(tap.Order{}); err != nil {
			return err
		}
		go func() {
			for err := error(nil); err == nil; _, err = one.ask(tap.Order{}) {
				time.Sleep(heartbeat)
			}
		}()
	}
	return nil
}

// order gives an order that concerns a pod to the agent of its node.
func (a *agents) order(pod corev1.Pod, order tap.Order) error {
	one := a.byNode[pod.Spec.NodeName]
	if one == nil {
		return fmt.Errorf("no agent runs on the node of the pod %q", pod.Name)
	}
	order.Pod = string(pod.UID)
	_, err := one.ask(order)
	return err
}

// all gives an order to every agent, and joins their answers.
func (a *agents) all(order tap.Order) (tap.Answer, error) {
	joined := tap.Answer{Facts: map[string]tap.Facts{}, Sockets: map[string][]tap.Socket{}}
	for _, one := range a.byNode {
		answer, err := one.ask(order)
		if err != nil {
			return joined, err
		}
		for database, facts := range answer.Facts {
			joined.Facts[database] = facts
		}
		for uid, sockets := range answer.Sockets {
			joined.Sockets[uid] = sockets
		}
	}
	return joined, nil
}

// close ends all faults and taps. If the order fails, the end of the connection does the same a moment later.
func (a *agents) close() {
	for _, one := range a.byNode {
		_, _ = one.ask(tap.Order{Action: tap.Finish})
		_ = one.conn.Close()
	}
}
