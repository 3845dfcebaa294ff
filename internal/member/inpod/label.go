package inpod

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/naming"
)

const serviceAccount = "/var/run/secrets/kubernetes.io/serviceaccount"

// Kubernetes changes the role labels of pods, by which the Services select. So the Services follow a failover without
// the operator.
type Kubernetes struct {
	pods    string // the URL of the namespace's pods; empty outside of Kubernetes
	account string
}

// NewKubernetes returns the client of a pod.
func NewKubernetes(pod Pod) Kubernetes {
	host, port := os.Getenv("KUBERNETES_SERVICE_HOST"), os.Getenv("KUBERNETES_SERVICE_PORT")
	if host == "" {
		return Kubernetes{}
	}
	if port == "" {
		port = "443"
	}
	return Kubernetes{"https://" + net.JoinHostPort(host, port) + "/api/v1/namespaces/" + pod.Namespace + "/pods",
		serviceAccount}
}

// Label is a role label of a pod.
type Label struct {
	Component, Pod, Role string
	// Leading is the role that only one pod of the component has. When Pod gets it, the others that still have it
	// become replicas.
	Leading string
}

const (
	firstRetry = 300 * time.Millisecond
	laterRetry = 3 * time.Second
	// eagerTime is how long attempts are repeated after firstRetry.
	eagerTime      = 10 * time.Second
	requestTimeout = 3 * time.Second
)

// Set sets a label. It repeats failed attempts until the timeout. A timeout should be short where a late attempt would
// write an outdated role: the operator corrects labels that are missing.
func (k Kubernetes) Set(ctx context.Context, label Label, timeout time.Duration) error {
	if k.pods == "" {
		return nil
	}
	start, pause := time.Now(), firstRetry
	for {
		err := k.try(ctx, label)
		if err == nil {
			return nil
		}
		if time.Since(start) >= timeout {
			return fmt.Errorf("label %s as %s: %w", label.Pod, label.Role, err)
		}
		if time.Since(start) >= eagerTime {
			pause = laterRetry
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(pause):
		}
	}
}

func (k Kubernetes) try(ctx context.Context, label Label) error {
	client, err := k.connect()
	if err != nil {
		return err
	}
	defer client.CloseIdleConnections()
	patch := map[string]any{"metadata": map[string]any{"labels": map[string]string{naming.LabelRole: label.Role}}}
	if err := client.patch(ctx, label.Pod, "merge-patch", patch); err != nil || label.Role != label.Leading {
		return err
	}
	rivals, err := client.rivals(ctx, label)
	if err != nil {
		return err
	}
	for _, other := range rivals {
		if err := client.demote(ctx, other.Name, label.Leading); err != nil {
			return err
		}
	}
	return nil
}

// CheckUnrivalled returns an error if another pod than the label's has the leading role, or if that is unknown.
func (k Kubernetes) CheckUnrivalled(ctx context.Context, label Label) error {
	if k.pods == "" {
		return nil
	}
	client, err := k.connect()
	if err != nil {
		return err
	}
	defer client.CloseIdleConnections()
	rivals, err := client.rivals(ctx, label)
	if len(rivals) > 0 {
		return fmt.Errorf("%s is labelled as the %s", rivals[0].Name, label.Leading)
	}
	return err
}

// Counts are the numbers of a component's pods.
type Counts struct{ All, Deleting int }

// Count counts the pods of a component. After a forced deletion that fails, since the pod's token is no longer valid.
func (k Kubernetes) Count(ctx context.Context, component string) (Counts, error) {
	if k.pods == "" {
		return Counts{}, nil
	}
	client, err := k.connect()
	if err != nil {
		return Counts{}, err
	}
	defer client.CloseIdleConnections()
	pods, err := client.list(ctx, naming.LabelComponent+"="+component)
	counts := Counts{All: len(pods)}
	for _, pod := range pods {
		if pod.DeletionTimestamp != "" {
			counts.Deleting++
		}
	}
	return counts, err
}

// session sends requests with the token and the CA certificate that the pod has now.
type session struct {
	*http.Client
	pods, token string
}

func (k Kubernetes) connect() (session, error) {
	token, err := os.ReadFile(k.account + "/token")
	if err != nil {
		return session{}, err
	}
	roots, err := ReadRoots(k.account + "/ca.crt")
	if err != nil {
		return session{}, err
	}
	return session{HTTPS(&tls.Config{RootCAs: roots}, requestTimeout), k.pods, strings.TrimSpace(string(token))}, nil
}

// ReadRoots reads trusted CA certificates.
func ReadRoots(file string) (*x509.CertPool, error) {
	content, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM(content) {
		return nil, fmt.Errorf("%s has no certificate", file)
	}
	return roots, nil
}

// HTTPS returns a client for a few requests to a server inside of the cluster, without a proxy.
func HTTPS(config *tls.Config, timeout time.Duration) *http.Client {
	return &http.Client{Timeout: timeout, Transport: &http.Transport{
		TLSClientConfig: config, DialContext: (&net.Dialer{Timeout: time.Second}).DialContext,
	}}
}

// patch changes a pod. kind is merge-patch or json-patch.
func (s session) patch(ctx context.Context, pod, kind string, patch any) error {
	body, err := json.Marshal(patch)
	if err != nil {
		return err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPatch, s.pods+"/"+pod+"?fieldManager=pawskind-member",
		strings.NewReader(string(body)))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/"+kind+"+json")
	request.Header.Set("Accept", "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1")
	return s.send(request, nil)
}

// demote makes another pod a replica. It fails if that pod has got another role in the meantime.
func (s session) demote(ctx context.Context, pod, leading string) error {
	path := "/metadata/labels/" + strings.ReplaceAll(naming.LabelRole, "/", "~1")
	return s.patch(ctx, pod, "json-patch", []map[string]string{
		{"op": "test", "path": path, "value": leading}, {"op": "replace", "path": path, "value": naming.RoleReplica},
	})
}

type metadata struct{ Name, DeletionTimestamp string }

// rivals returns the other pods that have the leading role.
func (s session) rivals(ctx context.Context, label Label) ([]metadata, error) {
	leaders, err := s.list(ctx, naming.LabelComponent+"="+label.Component+","+naming.LabelRole+"="+label.Leading)
	return slices.DeleteFunc(leaders, func(pod metadata) bool { return pod.Name == label.Pod }), err
}

func (s session) list(ctx context.Context, selector string) ([]metadata, error) {
	address := s.pods + "?labelSelector=" + url.QueryEscape(selector)
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return nil, err
	}
	request.Header.Set("Accept", "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1")
	var answer struct{ Items []struct{ Metadata metadata } }
	if err := s.send(request, &answer); err != nil {
		return nil, err
	}
	var list []metadata
	for _, item := range answer.Items {
		list = append(list, item.Metadata)
	}
	return list, nil
}

func (s session) send(request *http.Request, into any) error {
	request.Header.Set("Authorization", "Bearer "+s.token)
	response, err := s.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode >= 300 {
		return fmt.Errorf("%s %s: %s", request.Method, request.URL.Path, response.Status)
	}
	if into == nil {
		_, err = io.Copy(io.Discard, response.Body)
		return err
	}
	return json.NewDecoder(response.Body).Decode(into)
}
