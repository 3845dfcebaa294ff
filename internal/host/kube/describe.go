package kube

import (
	"context"
	"fmt"
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// described are the resources that describe how an application runs. A cluster may lack those of other operators.
var described = []schema.GroupVersionResource{
	environments,
	{Group: "apps", Version: "v1", Resource: "deployments"},
	{Group: "apps", Version: "v1", Resource: "statefulsets"},
	{Version: "v1", Resource: "configmaps"},
	{Version: "v1", Resource: "secrets"},
	{Group: "acid.zalan.do", Version: "v1", Resource: "postgresqls"},
	{Group: "postgresql.cnpg.io", Version: "v1", Resource: "clusters"},
	{Group: "postgres-operator.crunchydata.com", Version: "v1beta1", Resource: "postgresclusters"},
	{Group: "databases.spotahome.com", Version: "v1", Resource: "redisfailovers"},
}

// optional are the resources that the user may have no right to read. What they say is then unknown.
var optional = []string{"secrets", "postgresclusters", "redisfailovers"}

// Describe lists the objects of a namespace that describe how an application runs.
func (c *Client) Describe(ctx context.Context, namespace string) ([]unstructured.Unstructured, error) {
	var objects []unstructured.Unstructured
	for _, resource := range described {
		list, err := c.dynamic.Resource(resource).Namespace(namespace).List(ctx, metav1.ListOptions{})
		if apierrors.IsNotFound(err) || meta.IsNoMatchError(err) ||
			apierrors.IsForbidden(err) && slices.Contains(optional, resource.Resource) {
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("list %s: %w", resource.Resource, err)
		}
		objects = append(objects, list.Items...)
	}
	return objects, nil
}

// WriteConfigMap creates a ConfigMap or changes it, if its data differs.
func (c *Client) WriteConfigMap(ctx context.Context, config *corev1.ConfigMap) error {
	maps := c.Kube.CoreV1().ConfigMaps(config.Namespace)
	present, err := maps.Get(ctx, config.Name, metav1.GetOptions{})
	switch {
	case apierrors.IsNotFound(err):
		_, err = maps.Create(ctx, config, metav1.CreateOptions{})
	case err == nil && !reflect.DeepEqual(present.Data, config.Data):
		present.Data = config.Data
		_, err = maps.Update(ctx, present, metav1.UpdateOptions{})
	}
	if err != nil {
		return fmt.Errorf("write the ConfigMap %s: %w", config.Name, err)
	}
	return nil
}
