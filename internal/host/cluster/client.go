package cluster

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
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

// RESTConfig returns the client configuration for the running nodes. It is that of the cluster's own context, not of
// the current one, unless a cluster with the same name on another engine has taken that context.
func (c *Cluster) RESTConfig(ctx context.Context) (*rest.Config, error) {
	config, err := c.contextConfig()
	if err != nil {
		return nil, err
	}
	if c.publishes(ctx, config.Host) {
		return withHigherLimits(config), nil
	}
	own, err := c.nodeConfig()
	if err != nil {
		return nil, problem.New(problem.APIUnreachable, "the address of the cluster %s is unknown", c.Name).Because(err)
	}
	// The user can have changed the address, and turned off the check of the CA.
	_ = rest.LoadTLSFiles(config) // without its files, the context matches nothing
	if !bytes.Equal(config.CAData, own.CAData) && !bytes.Equal(config.CertData, own.CertData) {
		config = own
	}
	return withHigherLimits(config), nil
}

// publishes reports whether the control plane publishes its API at an address. That is faster than nodeConfig.
func (c *Cluster) publishes(ctx context.Context, address string) bool {
	out, _ := c.engine.Output(ctx, "port", ControlPlane(c.Name), "6443/tcp")
	return slices.Contains(strings.Fields(string(out)), strings.TrimPrefix(address, "https://"))
}

// nodeConfig reads the client configuration in the control plane.
func (c *Cluster) nodeConfig() (*rest.Config, error) {
	content, err := c.PublishedAPI()
	if err != nil {
		return nil, err
	}
	return clientcmd.RESTConfigFromKubeConfig([]byte(content))
}

// contextConfig reads the context with the cluster's name, and writes it if there is none.
func (c *Cluster) contextConfig() (*rest.Config, error) {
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
	return config, nil
}

// EarlyRESTConfig is RESTConfig for a cluster that is still being created and has no context yet.
func (c *Cluster) EarlyRESTConfig(ctx context.Context) (*rest.Config, error) {
	for {
		if config, err := c.nodeConfig(); err == nil {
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
