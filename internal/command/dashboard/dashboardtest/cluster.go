// Package dashboardtest has a small stand-in for a cluster: the parts of the Kubernetes API, the operator and the log
// search that the dashboard reads. Only tests use it.
package dashboardtest

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/kube"
	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/operatorapi"
)

// Cluster answers as a cluster with one environment does.
type Cluster struct {
	mu     sync.Mutex
	env    *v1alpha1.PawsEnvironment
	silent bool
	// rows are the records of VictoriaLogs, sorted by time.
	rows []Row
	// requests counts the requests for the environment.
	requests int
	server   *httptest.Server
}

// Start starts a cluster with an environment.
func Start(t *testing.T, env *v1alpha1.PawsEnvironment, rows []Row) *Cluster {
	t.Helper()
	c := &Cluster{env: env, rows: rows}
	c.server = httptest.NewServer(c.handler())
	t.Cleanup(c.server.Close)
	return c
}

// Client returns a client for the cluster.
func (c *Cluster) Client(t *testing.T) *kube.Client {
	t.Helper()
	client, err := kube.NewClient(&rest.Config{Host: c.server.URL, QPS: -1})
	require.NoError(t, err)
	return client
}

// Change changes the environment.
func (c *Cluster) Change(change func(*v1alpha1.PawsEnvironment)) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.env = c.env.DeepCopy()
	change(c.env)
}

// Silence makes the operator stop answering.
func (c *Cluster) Silence() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.silent = true
}

// Requests returns how often the environment was read.
func (c *Cluster) Requests() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.requests
}

func (c *Cluster) handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /apis/paws360.io/v1alpha1/namespaces/{namespace}/pawsenvironments/{name}",
		func(w http.ResponseWriter, _ *http.Request) {
			c.mu.Lock()
			defer c.mu.Unlock()
			c.requests++
			write(w, c.env)
		})
	system := "/api/v1/namespaces/" + render.OperatorNamespace
	mux.HandleFunc("GET "+system+"/secrets/"+operatorapi.TokenSecret, func(w http.ResponseWriter, _ *http.Request) {
		write(w, corev1.Secret{
			TypeMeta: metav1.TypeMeta{
				APIVersion: "v1",
				Kind:       "Secret",
			},
			Data: map[string][]byte{operatorapi.TokenKey: []byte("t")},
		})
	})
	operator := fmt.Sprintf("%s/services/https:%s:%d/proxy/", system, render.OperatorName, operatorapi.Port)
	mux.HandleFunc("GET "+operator+"v1/version", func(w http.ResponseWriter, _ *http.Request) {
		c.mu.Lock()
		defer c.mu.Unlock()
		if c.silent {
			http.Error(w, "no endpoints available", http.StatusServiceUnavailable)
			return
		}
		write(w, map[string]string{"version": "1.2.3"})
	})
	search := "/api/v1/namespaces/" + kube.LogsNamespace + "/services/http:logs:9428/proxy/select/logsql/"
	mux.HandleFunc("GET "+search+"query", c.query)
	mux.HandleFunc("GET "+search+"hits", c.hits)
	mux.HandleFunc("GET /api/v1/nodes", func(w http.ResponseWriter, _ *http.Request) { write(w, nodes()) })
	mux.HandleFunc("GET /api/v1/nodes/{name}/proxy/stats/summary", c.summary)
	mux.HandleFunc("GET /api/v1/pods", c.pods)
	mux.HandleFunc("GET /api/v1/namespaces/{namespace}/pods", c.pods)
	mux.HandleFunc("GET /api/v1/namespaces/{namespace}/pods/{name}/log", c.log)
	return mux
}

func write(w http.ResponseWriter, value any) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(value)
}

func nodes() corev1.NodeList {
	capacity := corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("8")}
	return corev1.NodeList{
		TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "NodeList"},
		Items: []corev1.Node{{
			ObjectMeta: metav1.ObjectMeta{Name: "pawskind-control-plane"}, Status: corev1.NodeStatus{Capacity: capacity},
		}},
	}
}

func (c *Cluster) pods(w http.ResponseWriter, request *http.Request) {
	c.mu.Lock()
	defer c.mu.Unlock()
	list := corev1.PodList{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "PodList"}}
	if namespace := request.PathValue("namespace"); namespace == "" || namespace == c.env.Namespace {
		for _, m := range c.env.Status.Members {
			list.Items = append(list.Items, corev1.Pod{
				ObjectMeta: metav1.ObjectMeta{
					Name: m.Name, Namespace: c.env.Namespace, Labels: map[string]string{naming.LabelComponent: m.Component},
				},
				Spec:   corev1.PodSpec{Containers: []corev1.Container{{Name: m.Component}}},
				Status: corev1.PodStatus{Phase: corev1.PodRunning},
			})
		}
	}
	write(w, list)
}

// log answers as the kubelet does: with the rows of a pod, and then it waits for more.
func (c *Cluster) log(w http.ResponseWriter, request *http.Request) {
	c.mu.Lock()
	var text strings.Builder
	for _, row := range c.rows {
		if row["pod"] == request.PathValue("name") {
			_, _ = fmt.Fprintf(&text, "%s %s\n", row["_time"], row["_msg"])
		}
	}
	c.mu.Unlock()
	_, _ = fmt.Fprint(w, text.String())
	if request.URL.Query().Get("follow") == "true" {
		_ = http.NewResponseController(w).Flush()
		<-request.Context().Done()
	}
}

// summary answers as the kubelet does.
func (c *Cluster) summary(w http.ResponseWriter, _ *http.Request) {
	c.mu.Lock()
	defer c.mu.Unlock()
	use := func(cores, bytes int) map[string]any {
		return map[string]any{
			"cpu":    map[string]int{"usageNanoCores": cores * 1_000_000},
			"memory": map[string]int{"workingSetBytes": bytes, "availableBytes": 512<<20 - bytes},
		}
	}
	node := use(1310, 300<<20)
	node["nodeName"], node["fs"] = "pawskind-control-plane", map[string]int64{"usedBytes": 91e9, "availableBytes": 150e9}
	var pods []any
	for i, m := range c.env.Status.Members {
		pod := use(10+17*i%90, (20+31*i%400)<<20)
		pod["podRef"] = map[string]string{"name": m.Name, "namespace": c.env.Namespace}
		pods = append(pods, pod)
	}
	write(w, map[string]any{"node": node, "pods": pods})
}
