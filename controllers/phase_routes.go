package controllers

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/operator/route"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// +kubebuilder:rbac:groups=discovery.k8s.io,resources=endpointslices,verbs=list;watch;create;patch;delete

// reconcileRoutes applies the Services and EndpointSlices of the routes, and removes those that the spec has no more.
func (r *Reconciler) reconcileRoutes(ctx context.Context, s *scope) (result, error) {
	var members []corev1.Pod
	for _, component := range []string{naming.Postgres, naming.Redis, naming.Sentinel} {
		list, err := r.members(ctx, s.env, component)
		if err != nil {
			return result{}, err
		}
		members = append(members, list...)
	}
	var objects []runtime.ApplyConfiguration
	var services, endpoints []string
	for _, spec := range s.env.Spec.Routes {
		objects = append(objects, route.Service(s.env, spec))
		services = append(services, naming.RouteService(spec.Name))
		for _, slice := range route.Slices(s.env, spec, members) {
			if len(slice.Endpoints) > 0 { // without pods, the family of their addresses is unknown
				objects = append(objects, slice)
				endpoints = append(endpoints, *slice.Name)
			}
		}
	}
	// First, because a new Service can need the node port of an old one.
	if err := r.pruneRoutes(ctx, s, corev1.SchemeGroupVersion.WithKind("Service"), services); err != nil {
		return result{}, err
	}
	if err := r.pruneRoutes(ctx, s, discoveryv1.SchemeGroupVersion.WithKind("EndpointSlice"), endpoints); err != nil {
		return result{}, err
	}
	return result{}, r.applyAll(ctx, s, objects)
}

// pruneRoutes removes the objects of routes that are of this kind and not wanted.
func (r *Reconciler) pruneRoutes(ctx context.Context, s *scope, kind schema.GroupVersionKind, wanted []string) error {
	list := &metav1.PartialObjectMetadataList{}
	list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
	if err := r.List(ctx, list, client.InNamespace(s.env.Namespace), client.HasLabels{route.Label}); err != nil {
		return fmt.Errorf("list the %ss of the routes: %w", kind.Kind, err)
	}
	for i := range list.Items {
		if object := &list.Items[i]; pods.Controlled(s.env, object) && !slices.Contains(wanted, object.Name) {
			if err := r.applier.remove(ctx, kind, client.ObjectKeyFromObject(object)); err != nil {
				return err
			}
		}
	}
	return nil
}
