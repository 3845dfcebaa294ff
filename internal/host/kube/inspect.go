package kube

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/app"
	"github.com/paws360/pawskind/internal/stack/etcd"
	"github.com/paws360/pawskind/internal/stack/patroni"
	"github.com/paws360/pawskind/internal/stack/redis"
)

// Inspect returns the internal state of a service: an Inspection of etcd, patroni, redis or app. The operator asks the
// databases.
func (c *Client) Inspect(ctx context.Context, namespace, name, service string) (any, error) {
	switch service {
	case naming.Etcd:
		var result etcd.Inspection
		err := c.ask(ctx, namespace, name, "inspect/etcd", &result)
		return result, err
	case naming.Postgres, naming.ServicePatroni:
		var result patroni.Inspection
		err := c.ask(ctx, namespace, name, "inspect/postgres", &result)
		return result, err
	case naming.Redis, naming.Sentinel:
		var result redis.Inspection
		err := c.ask(ctx, namespace, name, "inspect/redis", &result)
		return result, err
	}
	return c.inspectApp(ctx, namespace, service)
}

func (c *Client) inspectApp(ctx context.Context, namespace, name string) (app.Inspection, error) {
	result := app.Inspection{Name: name}
	list, err := c.Select(ctx, namespace, name)
	if err != nil {
		return result, err
	}
	for i := range list {
		if component := list[i].Labels[naming.LabelComponent]; component != name && list[i].Name == name {
			return result, problem.New(problem.Usage, "%s is a pod", name).Do("Use pawskind inspect %s", component)
		}
		pod := app.Inspect(&list[i])
		pod.Readiness = c.readiness(ctx, &list[i])
		result.Pods = append(result.Pods, pod)
	}
	return result, nil
}

// readiness requests the page that decides whether a pod is ready, through the Kubernetes API. It returns an error as
// text.
func (c *Client) readiness(ctx context.Context, pod *corev1.Pod) string {
	port, path := app.ReadinessEndpoint(pod)
	if port == "" {
		return ""
	}
	ctx, cancel := context.WithTimeout(ctx, 3*time.Second)
	defer cancel()
	body, err := c.Kube.CoreV1().Pods(pod.Namespace).ProxyGet("http", pod.Name, port, path, nil).DoRaw(ctx)
	if err != nil && len(body) == 0 {
		return err.Error()
	}
	return string(body)
}
