package controllers

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/app"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// reconcileApps starts each app once its dependencies serve, updates running apps, and removes
// apps that are no longer in the spec.
func (r *Reconciler) reconcileApps(ctx context.Context, s *scope) (result, error) {
	running, err := r.runningApps(ctx, s.env)
	if err != nil {
		return result{}, err
	}
	finished, err := r.finishedApps(ctx, s.env)
	if err != nil {
		return result{}, err
	}
	hosts, known, err := r.hostAliases(ctx, s.env)
	if err != nil {
		return result{}, err
	}
	if !known {
		return progressing(time.Second, "apps wait for the addresses of their Services"), nil
	}
	start := app.StartConfig{
		Certificates: s.trust(), Versions: s.secrets.Versions, Hosts: hosts, PauseImage: r.Images.Helpers,
	}
	var found result
	for _, spec := range s.env.Spec.Apps {
		kind, started := running[spec.Name]
		// Other dependencies delay the first start only. A running app recovers by itself and is never
		// stopped because something else is down.
		missing := app.Missing(spec, func(name string) bool {
			if done, once := finished[name]; once {
				return done
			}
			_, begun := running[name]
			return started || s.serves(name) || begun && app.OnlyStarted(spec, name)
		})
		if len(missing) > 0 {
			found.add(progressing(0, "%s waits for %s", spec.Name, strings.Join(missing, ", ")))
			continue
		}
		if !started {
			found.add(progressing(0, "starting %s", spec.Name))
		}
		if err := r.applyApp(ctx, s, spec, start, kind); err != nil {
			return found, err
		}
		ended, err := r.handleEnded(ctx, s.env, spec)
		found.add(ended)
		if err != nil {
			return found, err
		}
	}
	removed, err := r.removeApps(ctx, s, running)
	found.add(removed)
	return found, err
}

// applyApp applies the objects of an app, which now runs as an object of this kind.
func (r *Reconciler) applyApp(
	ctx context.Context, s *scope, spec v1alpha1.AppSpec, start app.StartConfig, kind schema.GroupVersionKind,
) error {
	if !kind.Empty() && spec.Once != (kind == jobKind) {
		key := types.NamespacedName{Namespace: s.env.Namespace, Name: spec.Name}
		if err := r.applier.remove(ctx, kind, key); err != nil {
			return err
		}
	}
	if spec.Once {
		return r.runOnce(ctx, s, spec, start)
	}
	return r.applyAll(ctx, s, app.Objects(s.env, spec, start))
}

var deploymentKind = appsv1.SchemeGroupVersion.WithKind("Deployment")

// runningApps returns the apps that were started, with the kind of the object that runs their pods.
func (r *Reconciler) runningApps(
	ctx context.Context, env *v1alpha1.PawsEnvironment,
) (map[string]schema.GroupVersionKind, error) {
	running := map[string]schema.GroupVersionKind{}
	for _, kind := range []schema.GroupVersionKind{deploymentKind, jobKind} {
		list := &metav1.PartialObjectMetadataList{}
		list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		ours := client.MatchingLabels{naming.LabelEnvironment: env.Name}
		if err := r.List(ctx, list, client.InNamespace(env.Namespace), ours); err != nil {
			return nil, fmt.Errorf("list the apps: %w", err)
		}
		for i := range list.Items {
			if pods.Controlled(env, &list.Items[i]) {
				running[list.Items[i].Name] = kind
			}
		}
	}
	return running, nil
}

func (r *Reconciler) removeApps(
	ctx context.Context, s *scope, running map[string]schema.GroupVersionKind,
) (result, error) {
	var found result
	for _, name := range slices.Sorted(maps.Keys(running)) {
		if slices.ContainsFunc(s.env.Spec.Apps, func(a v1alpha1.AppSpec) bool { return a.Name == name }) {
			continue
		}
		found.add(progressing(0, "removing %s", name))
		key := types.NamespacedName{Namespace: s.env.Namespace, Name: name}
		for _, kind := range []schema.GroupVersionKind{
			running[name],
			corev1.SchemeGroupVersion.WithKind("Service"),
			{Group: "policy", Version: "v1", Kind: "PodDisruptionBudget"},
		} {
			if err := r.applier.remove(ctx, kind, key); err != nil {
				return found, err
			}
		}
	}
	return found, nil
}
