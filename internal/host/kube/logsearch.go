package kube

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/config"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/sleep"
)

// Namespace, name and port of VictoriaLogs.
const (
	LogsNamespace = "pawskind-logs"
	logsName      = "logs"
	logsPort      = 9428
)

// LogsClaim is the volume claim of VictoriaLogs.
func LogsClaim() render.Claim {
	return render.Claim{Namespace: LogsNamespace, Name: logsName, Size: "2Gi"}
}

// ApplyLogSearch installs VictoriaLogs with this image. It does not wait until the search runs.
func (c *Client) ApplyLogSearch(ctx context.Context, image string) error {
	manifests := bytes.Replace(config.LogSearch(), []byte(images.Repository(images.Logs)+":latest"), []byte(image), 1)
	objects, err := render.Decode(manifests)
	if err != nil {
		return err
	}
	if err := c.Provision(ctx, []render.Claim{LogsClaim()}); err != nil {
		return err
	}
	return c.Apply(ctx, objects...)
}

// RemoveLogSearch removes VictoriaLogs. Its data is kept.
func (c *Client) RemoveLogSearch(ctx context.Context) error {
	err := c.Kube.CoreV1().Namespaces().Delete(ctx, LogsNamespace, metav1.DeleteOptions{})
	if err != nil && !apierrors.IsNotFound(err) {
		return fmt.Errorf("remove VictoriaLogs: %w", err)
	}
	return nil
}

// AwaitLogSearch waits until VictoriaLogs answers. After a start of the stack, that takes some seconds.
func (c *Client) AwaitLogSearch(ctx context.Context) error {
	for {
		body, err := c.SearchLogs(ctx, "health", nil)
		if err == nil {
			return body.Close()
		}
		if apierrors.IsNotFound(err) || sleep.For(ctx, time.Second) != nil {
			return problem.New(problem.SearchFailed, "VictoriaLogs, which keeps the traces, does not answer").
				Do("Start it with pawskind up; profile fast has none").Because(err)
		}
	}
}

// searchTimeout limits the time until a search begins to answer.
const searchTimeout = 20 * time.Second

// SearchLogs requests a path of VictoriaLogs. The caller closes the result.
func (c *Client) SearchLogs(ctx context.Context, path string, parameters map[string]string) (io.ReadCloser, error) {
	return c.proxy(ctx, fmt.Sprintf("%s/services/http:%s:%d", LogsNamespace, logsName, logsPort), path, parameters)
}

// proxy requests a path of a service through the API server.
func (c *Client) proxy(
	ctx context.Context, service, path string, parameters map[string]string,
) (io.ReadCloser, error) {
	ctx, cancel := context.WithCancel(ctx)
	late := time.AfterFunc(searchTimeout, cancel)
	defer late.Stop() // the records themselves may take longer
	request := c.Kube.CoreV1().RESTClient().Get().AbsPath("/api/v1/namespaces/" + service + "/proxy/" + path)
	for name, value := range parameters {
		request.Param(name, value)
	}
	stream, err := request.Stream(ctx)
	if err == nil {
		return answer{stream, cancel}, nil
	}
	defer cancel()
	if apierrors.IsBadRequest(err) { // the error of a stream leaves out what the service says
		content, _ := request.DoRaw(ctx)
		text, _, _ := strings.Cut(string(content), "\n")
		return nil, errors.New(text)
	}
	return nil, err
}

// answer ends its request when it is closed.
type answer struct {
	io.ReadCloser
	cancel func()
}

func (a answer) Close() error {
	defer a.cancel()
	return a.ReadCloser.Close()
}
