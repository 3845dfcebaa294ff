package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/sleep"
)

// RESTConfig returns the client configuration for the cluster's own context, not for the current
// one.
func (c *Cluster) RESTConfig() (*rest.Config, error) {
	context := "kind-" + c.Name
	load := func() (*rest.Config, error) {
		return clientcmd.NewNonInteractiveDeferredLoadingClientConfig(
			clientcmd.NewDefaultClientConfigLoadingRules(),
			&clientcmd.ConfigOverrides{CurrentContext: context}).ClientConfig()
	}
	config, err := load()
	if err != nil {
		if err = c.Export(); err == nil {
			config, err = load()
		}
	}
	if err != nil {
		return nil, problem.New(problem.APIUnreachable, "the context %s cannot be read or written", context).Because(err)
	}
	return withHigherLimits(config), nil
}

// EarlyRESTConfig is RESTConfig for a cluster that is still being created and has no context yet.
func (c *Cluster) EarlyRESTConfig(ctx context.Context) (*rest.Config, error) {
	for {
		if content, err := c.PublishedAPI(); err == nil {
			config, err := clientcmd.RESTConfigFromKubeConfig([]byte(content))
			if err != nil {
				return nil, fmt.Errorf("read the kubeconfig of cluster %s: %w", c.Name, err)
			}
			return withHigherLimits(config), nil
		}
		if err := sleep.For(ctx, 300*time.Millisecond); err != nil {
			return nil, err
		}
	}
}

// withHigherLimits raises client-go's request limits, which are meant for controllers.
func withHigherLimits(config *rest.Config) *rest.Config {
	config.QPS, config.Burst = 200, 400
	config.UserAgent = "pawskind"
	return config
}

// WaitForAPI waits until the API server is ready.
func WaitForAPI(ctx context.Context, config *rest.Config) error {
	client, err := kubernetes.NewForConfig(config)
	if err != nil {
		return err
	}
	for {
		attempt, cancel := context.WithTimeout(ctx, 2*time.Second)
		_, err := client.Discovery().RESTClient().Get().AbsPath("/readyz").DoRaw(attempt)
		cancel()
		if err == nil {
			return nil
		}
		if waiting := sleep.For(ctx, 200*time.Millisecond); waiting != nil {
			return problem.New(problem.APIUnreachable, "the Kubernetes API does not answer: %s", err)
		}
	}
}

// ReadRecord returns the record of a complete cluster. It returns nil if the creation was
// interrupted.
func ReadRecord(ctx context.Context, client kubernetes.Interface) (*Record, error) {
	object, err := client.CoreV1().ConfigMaps(recordNamespace).Get(ctx, recordName, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read the record of the cluster: %w", err)
	}
	record := &Record{}
	if err := json.Unmarshal([]byte(object.Data["record"]), record); err != nil {
		return nil, fmt.Errorf("read the record of the cluster: %w", err)
	}
	return record, nil
}

// WriteRecord marks the cluster as complete.
func WriteRecord(ctx context.Context, client kubernetes.Interface, record Record) error {
	content, err := json.Marshal(record)
	if err != nil {
		return err
	}
	_, err = client.CoreV1().ConfigMaps(recordNamespace).Create(ctx, &corev1.ConfigMap{
		ObjectMeta: metav1.ObjectMeta{Name: recordName},
		Data:       map[string]string{"record": string(content)},
	}, metav1.CreateOptions{})
	if err != nil && !apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("mark the cluster as complete: %w", err)
	}
	return nil
}
