// Package kube talks to the API of a cluster: it applies what package render returns, reads the state of the
// environment and waits until it is healthy.
package kube

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/discovery/cached/memory"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/restmapper"

	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/sleep"
)

// FieldOwner is the CLI's field manager in server-side apply.
const FieldOwner = "pawskind-cli"

// Client accesses one cluster.
type Client struct {
	Kube    kubernetes.Interface
	config  *rest.Config
	dynamic dynamic.Interface
	mapper  *restmapper.DeferredDiscoveryRESTMapper
	// token is the cached token of the operator's query API.
	token atomic.Pointer[string]
	// WithoutPolicies makes Apply delete NetworkPolicies instead of applying them.
	WithoutPolicies bool
	// ExplainApp returns why an app that runs cannot become ready, if that is certain. It is optional.
	ExplainApp func(ctx context.Context, pod *corev1.Pod) string
}

// NewClient returns a client for the cluster in the configuration.
func NewClient(config *rest.Config) (*Client, error) {
	kube, err := kubernetes.NewForConfig(config)
	if err != nil {
		return nil, err
	}
	dyn, err := dynamic.NewForConfig(config)
	if err != nil {
		return nil, err
	}
	finder, err := discovery.NewDiscoveryClientForConfig(config)
	if err != nil {
		return nil, err
	}
	return &Client{
		Kube: kube, config: config, dynamic: dyn,
		mapper: restmapper.NewDeferredDiscoveryRESTMapper(memory.NewMemCacheClient(finder)),
	}, nil
}

// Apply applies the objects in order. It retries while a kind is not defined yet or the API server
// is still starting.
func (c *Client) Apply(ctx context.Context, objects ...*unstructured.Unstructured) error {
	for _, object := range objects {
		if err := c.applyWithRetry(ctx, object); err != nil {
			return err
		}
	}
	return nil
}

// applyTimeout limits the retries for one object.
const applyTimeout = 20 * time.Second

func (c *Client) applyWithRetry(ctx context.Context, object *unstructured.Unstructured) error {
	deadline := time.Now().Add(applyTimeout)
	for {
		err := c.apply(ctx, object)
		if err == nil || ctx.Err() != nil {
			return ctx.Err()
		}
		if !retryable(err) || time.Now().After(deadline) {
			return refusedProblem(object, err)
		}
		c.mapper.Reset()
		if err := sleep.For(ctx, 200*time.Millisecond); err != nil {
			return err
		}
	}
}

func (c *Client) apply(ctx context.Context, object *unstructured.Unstructured) error {
	resource, err := c.resource(object)
	if err != nil {
		return err
	}
	if c.WithoutPolicies && object.GetKind() == "NetworkPolicy" {
		if err := resource.Delete(ctx, object.GetName(), metav1.DeleteOptions{}); !apierrors.IsNotFound(err) {
			return err
		}
		return nil
	}
	_, err = resource.Apply(ctx, object.GetName(), object, metav1.ApplyOptions{FieldManager: FieldOwner, Force: true})
	return err
}

func (c *Client) resource(object *unstructured.Unstructured) (dynamic.ResourceInterface, error) {
	kind := object.GroupVersionKind()
	mapping, err := c.mapper.RESTMapping(kind.GroupKind(), kind.Version)
	if err != nil {
		return nil, err
	}
	if mapping.Scope.Name() == meta.RESTScopeNameNamespace {
		return c.dynamic.Resource(mapping.Resource).Namespace(object.GetNamespace()), nil
	}
	return c.dynamic.Resource(mapping.Resource), nil
}

// retryable reports whether another attempt can succeed.
func retryable(err error) bool {
	return !apierrors.IsInvalid(err) && !apierrors.IsBadRequest(err)
}

// refusedProblem names the object that the API server refused, and the reasons.
func refusedProblem(object *unstructured.Unstructured, err error) error {
	code := problem.ClusterRefused
	if object.GetKind() == "PawsEnvironment" {
		code = problem.EnvironmentInvalid
	}
	var status apierrors.APIStatus
	if errors.As(err, &status) && status.Status().Details != nil && len(status.Status().Details.Causes) > 0 {
		var causes []string
		for _, cause := range status.Status().Details.Causes {
			causes = append(causes, strings.TrimPrefix(cause.Field+": "+cause.Message, ": "))
		}
		return problem.New(code, "%s %s is refused: %s", object.GetKind(), object.GetName(), strings.Join(causes, "; "))
	}
	return problem.New(code, "%s %s is refused", object.GetKind(), object.GetName()).Because(err)
}
