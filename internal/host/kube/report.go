package kube

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/health"
	"github.com/paws360/pawskind/internal/stack/operatorapi"
	"github.com/paws360/pawskind/internal/stack/parity"
)

var environments = schema.GroupVersionResource{
	Group: v1alpha1.GroupVersion.Group, Version: v1alpha1.GroupVersion.Version, Resource: "pawsenvironments",
}

// reportTimeout is the timeout of the operator's probes plus time for the request.
const reportTimeout = 8 * time.Second

// Environment fetches the environment from the API server.
func (c *Client) Environment(ctx context.Context, namespace, name string) (*v1alpha1.PawsEnvironment, error) {
	u, err := c.dynamic.Resource(environments).Namespace(namespace).Get(ctx, name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil, problem.New(problem.EnvironmentMissing, "there is no environment %s in namespace %s", name, namespace)
	}
	if err != nil {
		return nil, problem.New(problem.APIUnreachable, "the environment cannot be read").Because(err)
	}
	env := &v1alpha1.PawsEnvironment{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, env); err != nil {
		return nil, fmt.Errorf("read environment %s: %w", name, err)
	}
	return env, nil
}

// Report asks the operator to probe every member now.
func (c *Client) Report(ctx context.Context, namespace, name string) (*health.Report, error) {
	report := &health.Report{}
	return report, c.ask(ctx, namespace, name, "health", report)
}

// ParityFacts asks the operator for the facts of the running environment.
func (c *Client) ParityFacts(ctx context.Context, namespace, name string) (*parity.Facts, error) {
	facts := &parity.Facts{}
	return facts, c.ask(ctx, namespace, name, "facts", facts)
}

// ask fetches what the members of an environment answer to the operator.
func (c *Client) ask(ctx context.Context, namespace, name, what string, into any) error {
	ctx, cancel := context.WithTimeout(ctx, reportTimeout)
	defer cancel()
	path := fmt.Sprintf("v1/namespaces/%s/environments/%s/%s", namespace, name, what)
	body, err := c.callOperator(ctx, http.MethodGet, path, nil)
	if err != nil {
		return problem.New(problem.OperatorUnreachable, "the operator does not answer, so %s is unknown", what).Because(err)
	}
	if err := json.Unmarshal(body, into); err != nil {
		return problem.New(problem.OperatorUnreachable, "the operator's answer cannot be read").Because(err)
	}
	return nil
}

// OperatorVersion fetches the version from the operator.
func (c *Client) OperatorVersion(ctx context.Context) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, 3*time.Second)
	defer cancel()
	body, err := c.callOperator(ctx, http.MethodGet, "v1/version", nil)
	if err != nil {
		return "", err
	}
	var answer struct{ Version string }
	return answer.Version, json.Unmarshal(body, &answer)
}

// callOperator sends a request through the API server's service proxy, with the token of the
// operator's query API. If the operator answers with an error, the result includes the body.
func (c *Client) callOperator(ctx context.Context, verb, path string, parameters map[string]string) ([]byte, error) {
	send := func(token string) ([]byte, error) {
		request := c.Kube.CoreV1().RESTClient().Verb(verb).
			AbsPath(fmt.Sprintf("/api/v1/namespaces/%s/services/https:%s:%d/proxy/%s",
				render.OperatorNamespace, render.OperatorName, operatorapi.Port, path)).
			SetHeader(operatorapi.TokenHeader, token)
		for name, value := range parameters {
			request.Param(name, value)
		}
		return request.DoRaw(ctx)
	}
	if cached := c.token.Load(); cached != nil {
		if body, err := send(*cached); !apierrors.IsForbidden(err) {
			return body, err
		}
	}
	token, err := c.readToken(ctx) // there is no cached token, or a new operator has replaced it
	if err != nil {
		return nil, err
	}
	return send(token)
}

// readToken reads the token from its Secret and caches it, because some callers send several
// requests a second.
func (c *Client) readToken(ctx context.Context) (string, error) {
	secret, err := c.Kube.CoreV1().Secrets(render.OperatorNamespace).Get(ctx, operatorapi.TokenSecret, metav1.GetOptions{})
	if err != nil {
		return "", fmt.Errorf("read the token of the operator's query API: %w", err)
	}
	token := string(secret.Data[operatorapi.TokenKey])
	c.token.Store(&token)
	return token, nil
}
