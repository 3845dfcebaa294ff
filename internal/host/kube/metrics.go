package kube

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"io"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/config"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/metrics"
)

const (
	// metricsName is the name of the collector of metrics and of its Service.
	metricsName = "pawskind-metrics"
	metricsPort = 8428
)

// MetricsClaim is the volume claim of the collector of metrics.
func MetricsClaim(namespace string) render.Claim {
	return render.Claim{Namespace: namespace, Name: images.Metrics, Size: "2Gi", Below: metricsName}
}

// HasMetrics reports whether an environment has the collector of metrics.
func (c *Client) HasMetrics(ctx context.Context, namespace string) (bool, error) {
	_, err := c.Kube.AppsV1().Deployments(namespace).Get(ctx, metricsName, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return false, nil
	}
	if err != nil {
		return false, problem.New(problem.APIUnreachable, "the collector of metrics cannot be found").Because(err)
	}
	return true, nil
}

// ApplyMetrics installs the collector of metrics with this image. It does not wait until the collector runs.
func (c *Client) ApplyMetrics(ctx context.Context, env *v1alpha1.PawsEnvironment, image string) error {
	scraping, err := metrics.Scraping(env)
	if err != nil {
		return fmt.Errorf("write the configuration of the metrics: %w", err)
	}
	placeholder := []byte(images.Repository(images.Metrics) + ":latest")
	objects, err := render.Decode(bytes.ReplaceAll(config.Metrics(), placeholder, []byte(image)))
	if err != nil {
		return err
	}
	version, err := c.passwordVersion(ctx, env.Namespace)
	if err != nil {
		return err
	}
	objects = append(objects, render.Object("ConfigMap", env.Namespace, metricsName, map[string]any{
		"data": map[string]any{"scrape.yaml": scraping},
	}))
	for _, o := range objects {
		o.SetNamespace(env.Namespace)
		if o.GetKind() == "Deployment" {
			if err := unstructured.SetNestedField(o.Object, version,
				"spec", "template", "metadata", "annotations", passwordAnnotation); err != nil {
				return err
			}
		}
	}
	if err := c.Provision(ctx, []render.Claim{MetricsClaim(env.Namespace)}); err != nil {
		return err
	}
	return c.Apply(ctx, objects...)
}

// passwordAnnotation of the collector's pods has the version of their passwords, so that new ones replace the pods.
const passwordAnnotation = "paws360.io/credentials"

func (c *Client) passwordVersion(ctx context.Context, namespace string) (string, error) {
	secret, err := c.Kube.CoreV1().Secrets(namespace).Get(ctx, naming.Credentials, metav1.GetOptions{})
	if err != nil {
		return "", fmt.Errorf("read the databases' passwords: %w", err)
	}
	return fmt.Sprintf("%x", sha256.Sum256(secret.Data[naming.KeySerial])), nil
}

// RenewMetricsPasswords restarts the collector of metrics with the current passwords, if there is one.
func (c *Client) RenewMetricsPasswords(ctx context.Context, namespace string) error {
	version, err := c.passwordVersion(ctx, namespace)
	if err != nil {
		return err
	}
	patch := fmt.Sprintf(`{"spec":{"template":{"metadata":{"annotations":{%q:%q}}}}}`, passwordAnnotation, version)
	_, err = c.Kube.AppsV1().Deployments(namespace).Patch(ctx, metricsName, types.MergePatchType, []byte(patch),
		metav1.PatchOptions{FieldManager: FieldOwner})
	if err != nil && !apierrors.IsNotFound(err) {
		return fmt.Errorf("restart the collector of metrics: %w", err)
	}
	return nil
}

// QueryMetrics requests a path of the collector of metrics. The caller closes the result.
func (c *Client) QueryMetrics(
	ctx context.Context, namespace, path string, parameters map[string]string,
) (io.ReadCloser, error) {
	return c.proxy(ctx, fmt.Sprintf("%s/services/http:%s:%d", namespace, metricsName, metricsPort), path, parameters)
}
