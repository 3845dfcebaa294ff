// Package metrics reads the metrics of all services, if the user asks for it: what the engine in the cluster collects,
// and the charts that are made from it.
package metrics

import (
	"fmt"

	"sigs.k8s.io/yaml"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
)

// interval is the time between two readings.
const interval = "15s"

type job struct {
	Name      string            `json:"job_name"`
	Path      string            `json:"metrics_path,omitempty"`
	Scheme    string            `json:"scheme,omitempty"`
	TLS       map[string]string `json:"tls_config,omitempty"`
	Targets   []target          `json:"static_configs"`
	Relabeled []map[string]any  `json:"relabel_configs,omitempty"`
}

type target struct {
	Addresses []string          `json:"targets"`
	Labels    map[string]string `json:"labels"`
}

// Scraping returns the configuration of the engine for an environment, in the format of Prometheus.
func Scraping(env *v1alpha1.PawsEnvironment) (string, error) {
	members := func(component string, replicas int32, port int, scheme string) []target {
		var list []target
		for o := int32(1); o <= replicas; o++ {
			address := fmt.Sprintf("%s%s:%d", scheme, naming.MemberHost(env.Namespace, component, o), port)
			list = append(list, target{[]string{address}, map[string]string{"member": naming.Member(component, o)}})
		}
		return list
	}
	redis := "redis://"
	if env.Spec.Redis.TLS {
		redis = "rediss://"
	}
	jobs := []job{
		{Name: naming.Etcd, Targets: members(naming.Etcd, env.Spec.Etcd.Replicas, naming.PortEtcdMetrics, "")},
		{
			Name: naming.ServicePatroni, Scheme: "https", TLS: map[string]string{"ca_file": "/ca/ca.crt"},
			Targets: members(naming.Postgres, env.Spec.Postgres.Replicas, naming.PortPatroni, ""),
		},
		{Name: naming.Postgres, Targets: []target{
			{[]string{"127.0.0.1:9187"}, map[string]string{"member": naming.ServicePatroniLeader}},
		}},
		{
			Name: naming.Redis, Path: "/scrape",
			Targets: members(naming.Redis, env.Spec.Redis.Replicas, naming.PortRedis, redis),
			Relabeled: []map[string]any{
				{"source_labels": []string{"__address__"}, "target_label": "__param_target"},
				{"target_label": "__address__", "replacement": "127.0.0.1:9121"},
				{"source_labels": []string{"member"}, "target_label": "instance"},
			},
		},
	}
	for _, app := range env.Spec.Apps {
		if app.MetricsPath == "" || app.Port == 0 || app.Once {
			continue
		}
		jobs = append(jobs, job{Name: app.Name, Path: app.MetricsPath, Targets: []target{
			{[]string{fmt.Sprintf("%s:%d", app.Name, app.Port)}, map[string]string{"app": app.Name}},
		}})
	}
	content, err := yaml.Marshal(map[string]any{
		"global": map[string]string{"scrape_interval": interval}, "scrape_configs": jobs,
	})
	return string(content), err
}
