// Package environment describes a PawsEnvironment by facts: what its spec declares, and what its members answer.
package environment

import (
	"encoding/json"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/app"
	"github.com/paws360/pawskind/internal/stack/etcd"
	"github.com/paws360/pawskind/internal/stack/parity"
	"github.com/paws360/pawskind/internal/stack/patroni"
	"github.com/paws360/pawskind/internal/stack/redis"
)

// Declared returns the facts that follow from the spec, without a cluster. The spec needs its defaults.
func Declared(env *v1alpha1.PawsEnvironment) parity.Facts {
	d := declared{env: env, facts: parity.Facts{Name: "here"}}
	d.postgres()
	d.redis()
	d.etcd()
	for _, a := range env.Spec.Apps {
		if !a.Once {
			d.app(a)
		}
	}
	for key, version := range imageVersions {
		d.facts.Add(key, version, "pawskind's image")
	}
	return d.facts
}

// imageVersions are the versions in pawskind's images, which are those of Debian trixie. A running member names its
// own.
var imageVersions = map[string]string{"redis.version": "8.0", "etcd.version": "3.5", "patroni.version": "4.1"}

type declared struct {
	env   *v1alpha1.PawsEnvironment
	facts parity.Facts
}

const (
	source        = "the environment's spec"
	settingPrefix = "postgres.setting."
	redisPrefix   = "redis.setting."
)

func (d *declared) add(key string, value any) { d.facts.Add(key, fmt.Sprint(value), source) }

func (d *declared) postgres() {
	spec := d.env.Spec.Postgres
	d.add("postgres.version", spec.Version)
	d.add("postgres.members", spec.Replicas)
	d.add("postgres.synchronous", onOff(spec.SynchronousMode != v1alpha1.SynchronousOff))
	d.add("patroni.quorum_commit", onOff(spec.SynchronousMode == v1alpha1.SynchronousQuorum))
	config := patroni.DynamicConfig(d.env)
	postgresql, _ := config["postgresql"].(map[string]any)
	for key, value := range config {
		if key != "postgresql" && key != "synchronous_mode" {
			d.add("patroni."+key, value)
		}
	}
	parameters, _ := postgresql["parameters"].(map[string]any)
	for name, value := range parameters {
		d.add(settingPrefix+name, value)
	}
	for _, name := range []string{"use_pg_rewind", "use_slots"} {
		d.add("patroni."+name, postgresql[name])
	}
	for name, value := range parity.PatroniSettings {
		d.add(settingPrefix+name, value)
	}
	d.add(settingPrefix+"ssl", "on")
	d.add("postgres.encoding", "UTF8")
	d.add("postgres.collation", patroni.Locale(d.env.Spec.Postgres))
	d.add("postgres.checksums", "on")
	d.limits("postgres", patroni.Workload(d.env, "", d.env.Spec.Etcd.Replicas, "")[1])
	d.facts.SetComplete("postgres")
	d.facts.SetComplete("patroni")
}

func (d *declared) redis() {
	spec := d.env.Spec.Redis
	d.add("redis.members", spec.Replicas)
	d.add("sentinel.members", spec.Sentinels)
	d.add("redis.tls", onOff(spec.TLS))
	for name, value := range redis.Settings(d.env) {
		d.add(redisPrefix+name, value)
	}
	for name, value := range redis.SentinelSettings(d.env) {
		d.add("sentinel."+name, value)
	}
	workload := redis.Workload(d.env, "", redis.Certificates{})
	d.limits("redis", workload[1])
	d.limits("sentinel", workload[2])
	d.facts.SetComplete("redis")
	d.facts.SetComplete("sentinel")
}

func (d *declared) etcd() {
	d.add("etcd.members", d.env.Spec.Etcd.Replicas)
	for name, value := range etcd.Settings() {
		d.add("etcd.setting."+name, value)
	}
	d.limits("etcd", etcd.StatefulSet(d.env, "", d.env.Spec.Etcd.Replicas, ""))
	d.facts.SetComplete("etcd")
}

func (d *declared) app(spec v1alpha1.AppSpec) {
	name := "app." + spec.Name
	d.add(name+".present", 1)
	d.add(name+".replicas", app.Replicas(spec))
	d.limits(name, app.Deployment(d.env, spec, app.StartConfig{}))
	for _, v := range spec.Env {
		switch {
		case v.ValueFrom != nil || parity.IsSecret(v.Name):
			d.facts.AddSecret(v.Name, v.Value)
		default:
			d.add(name+".env."+v.Name, v.Value)
		}
	}
	d.facts.SetComplete(name)
}

// limits adds the limits of the first container of a workload. They depend on the spec and on defaults of each
// component.
func (d *declared) limits(component string, workload runtime.ApplyConfiguration) {
	var object struct {
		Spec struct {
			Template struct{ Spec corev1.PodSpec }
		}
	}
	text, err := json.Marshal(workload)
	if err == nil {
		err = json.Unmarshal(text, &object)
	}
	if err != nil || len(object.Spec.Template.Spec.Containers) == 0 {
		return
	}
	limits := object.Spec.Template.Spec.Containers[0].Resources.Limits
	for _, resource := range []corev1.ResourceName{corev1.ResourceCPU, corev1.ResourceMemory} {
		if limit, found := limits[resource]; found {
			d.add(component+"."+string(resource), limit.String())
		}
	}
}

func onOff(on bool) string {
	if on {
		return "on"
	}
	return "off"
}
