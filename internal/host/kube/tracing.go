package kube

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/sleep"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// recordable are the kinds of sources whose requests can be recorded. A Dockerfile can be for any language.
var recordable = []string{project.KindSpringBoot, project.KindNextJS, project.KindNode, project.KindDockerfile}

// TracedApps returns the apps that record their requests: the named ones, or all that are built from the project's
// sources.
func TracedApps(stack project.Stack, names []string) ([]string, error) {
	var apps []string
	for _, a := range stack.Apps {
		if !a.Once && (slices.Contains(names, a.Name) || len(names) == 0 && slices.Contains(recordable, a.Kind)) {
			apps = append(apps, a.Name)
		}
	}
	for _, name := range names {
		if !slices.Contains(apps, name) {
			return nil, problem.New(problem.NoService, "there is no app %s that keeps running", name)
		}
	}
	if len(apps) == 0 {
		return nil, problem.New(problem.NoApplication, "this project has no Spring Boot or Node.js app to trace")
	}
	return apps, nil
}

// SetTracing changes which apps record their requests, and waits until the changed ones have restarted. Without a
// value, none does.
func (c *Client) SetTracing(ctx context.Context, env *v1alpha1.PawsEnvironment, tracing *v1alpha1.TracingSpec) error {
	patch, err := json.Marshal(map[string]any{"spec": map[string]any{"tracing": tracing}})
	if err != nil {
		return fmt.Errorf("write the change: %w", err)
	}
	if err := c.PatchEnvironment(ctx, env.Namespace, env.Name, string(patch)); err != nil {
		return err
	}
	for _, app := range env.Spec.Apps {
		if app.Once {
			continue
		}
		image := ""
		if tracing != nil && slices.Contains(tracing.Apps, app.Name) {
			image = tracing.Image
		}
		wanted := func(pod corev1.PodSpec) bool { return tracingImage(pod) == image }
		if err := c.awaitRollout(ctx, env.Namespace, app.Name, wanted); err != nil {
			return err
		}
		if err := c.awaitOnly(ctx, env.Namespace, app.Name, wanted); err != nil {
			return err
		}
	}
	return nil
}

// awaitOnly waits until all pods of an app are as wanted. Those that end still answer requests of open connections.
func (c *Client) awaitOnly(ctx context.Context, namespace, app string, wanted func(corev1.PodSpec) bool) error {
	for {
		list, err := c.Select(ctx, namespace, app)
		old := func(pod corev1.Pod) bool { return !pods.IsRelay(pod) && !wanted(pod.Spec) }
		if err == nil && !slices.ContainsFunc(list, old) {
			return nil
		}
		if sleep.For(ctx, 300*time.Millisecond) != nil {
			return problem.New(problem.EnvironmentTimeout, "the old pods of %s have not ended", app).Because(err)
		}
	}
}

// tracingImage returns the image with the programs that record requests. No other container runs before an app.
func tracingImage(pod corev1.PodSpec) string {
	if len(pod.InitContainers) == 0 {
		return ""
	}
	return pod.InitContainers[0].Image
}
