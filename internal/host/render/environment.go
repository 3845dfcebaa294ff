// Package render translates a project into what is applied to its cluster: the PawsEnvironment, its Secrets and
// volumes, and the operator. It does not talk to Kubernetes.
package render

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/app"
)

// SecretName is the default name of the Secret with the environment's secrets.
const SecretName = "paws360-secrets"

// LocalTag is a placeholder tag for the image that is built from this checkout, as in
// pawskind.invalid/backend:local.
const LocalTag = "local"

// Environment returns the PawsEnvironment of the project: the one from its file, or the default one, with the project's
// apps, whose images are placeholders. It fits the data in the folder.
func Environment(c *project.Config, data string) (*v1alpha1.PawsEnvironment, error) {
	env := Default()
	if c.Environment != "" {
		var err error
		if env, err = read(c.Environment); err != nil {
			return nil, err
		}
	}
	env.Namespace = c.Namespace
	asked := env.Spec.Postgres.Version
	stack := c.Stack
	if c.Environment != "" && c.Undeclared { // the file decides which apps run
		stack.Apps = slices.DeleteFunc(slices.Clone(stack.Apps), func(a project.App) bool {
			return !slices.ContainsFunc(env.Spec.Apps, func(b v1alpha1.AppSpec) bool { return a.Name == b.Name })
		})
	}
	addStack(env, stack, RealRoot(c))
	saved := savedShape(data, env.Namespace)
	if asked == "" && saved.Postgres != "" {
		env.Spec.Postgres.Version = saved.Postgres // the Compose file can have another one by now
	}
	if saved.Postgres != "" {
		env.Spec.Postgres.Locale = saved.Locale // that of new data only
	}
	if c.Compose != "" && c.Environment == "" {
		shrinkUnused(env, c.Stack, saved)
	}
	publish(env)
	if c.Profile == project.ProfileFast {
		single(env)
	}
	if err := overlay(env, c.Spec); err != nil {
		return env, err
	}
	return env, checkClaims(env, c.Stack, RealRoot(c))
}

// overlay merges the key spec of pawskind.yaml into the environment. Mappings are merged, everything else is replaced.
func overlay(env *v1alpha1.PawsEnvironment, spec map[string]any) error {
	if len(spec) == 0 {
		return nil
	}
	base, err := json.Marshal(env)
	if err != nil {
		return fmt.Errorf("write the environment: %w", err)
	}
	patch, err := json.Marshal(map[string]any{"spec": spec})
	if err == nil {
		base, err = jsonpatch.MergePatch(base, patch)
	}
	merged := &v1alpha1.PawsEnvironment{}
	if err == nil {
		err = yaml.UnmarshalStrict(base, merged)
	}
	if err != nil {
		return problem.New(problem.EnvironmentInvalid, "spec in %s does not fit a PawsEnvironment", project.File).Because(err)
	}
	*env = *merged
	return nil
}

func read(file string) (*v1alpha1.PawsEnvironment, error) {
	content, err := confined.ReadFile(file)
	if err != nil {
		return nil, problem.New(problem.EnvironmentInvalid, "cannot read %s", file).Because(err)
	}
	document, kinds := environmentDocument(content)
	if document == nil {
		if len(kinds) == 0 {
			kinds = []string{"nothing"}
		}
		return nil, problem.New(problem.EnvironmentInvalid, "%s has %s, not a %s PawsEnvironment", file,
			strings.Join(kinds, ", "), v1alpha1.GroupVersion)
	}
	env := &v1alpha1.PawsEnvironment{}
	if err := yaml.UnmarshalStrict(document, env); err != nil {
		return nil, problem.New(problem.EnvironmentInvalid, "%s is not a PawsEnvironment", file).Because(err)
	}
	if env.Name == "" {
		env.Name = project.EnvironmentName
	}
	return env, nil
}

// environmentDocument returns the first PawsEnvironment among the YAML documents of a file. A file for kubectl can also
// have its namespace. Without one it returns the kinds of the documents.
func environmentDocument(content []byte) (document []byte, kinds []string) {
	for _, text := range documentEnd.Split(string(content), -1) {
		var head metav1.TypeMeta
		err := yaml.Unmarshal([]byte(text), &head)
		if err != nil || head.Kind == "PawsEnvironment" && head.APIVersion == v1alpha1.GroupVersion.String() {
			return []byte(text), nil // strict decoding explains the error
		}
		if kind := strings.TrimSpace(head.APIVersion + " " + head.Kind); kind != "" {
			kinds = append(kinds, kind)
		}
	}
	return nil, kinds
}

var documentEnd = regexp.MustCompile(`(?m)^---\s*$`)

// Default returns the default environment: the databases at production's size.
func Default() *v1alpha1.PawsEnvironment {
	return &v1alpha1.PawsEnvironment{
		TypeMeta:   metav1.TypeMeta{APIVersion: v1alpha1.GroupVersion.String(), Kind: "PawsEnvironment"},
		ObjectMeta: metav1.ObjectMeta{Name: project.EnvironmentName},
	}
}

// publish exposes the databases on the node ports that are published on the host.
func publish(env *v1alpha1.PawsEnvironment) {
	if env.Spec.Postgres.Expose == nil {
		env.Spec.Postgres.Expose = &v1alpha1.ExposeSpec{NodePort: cluster.NodePortPostgres}
	}
	if env.Spec.Redis.Expose == nil {
		env.Spec.Redis.Expose = &v1alpha1.ExposeSpec{NodePort: cluster.NodePortRedis}
	}
}

// UseNodePorts gives the apps the node ports of an existing cluster.
func UseNodePorts(env *v1alpha1.PawsEnvironment, record cluster.Record) {
	for _, r := range env.Spec.Routes {
		for _, p := range r.Ports {
			if p.Expose != nil {
				p.Expose.NodePort = record.NodePort(p.Expose.NodePort)
			}
		}
	}
	for i := range env.Spec.Apps {
		a := &env.Spec.Apps[i]
		if a.Expose != nil {
			a.Expose.NodePort = record.NodePort(a.Expose.NodePort)
		}
		for j := range app.Container(*a).Ports {
			if p := &a.Container.Ports[j]; p.NodePort != 0 {
				p.NodePort = record.NodePort(p.NodePort)
			}
		}
	}
}

// single reduces every component to one member: fast and small, but not highly available.
func single(env *v1alpha1.PawsEnvironment) {
	env.Spec.Etcd.Replicas = 1
	singlePostgres(env)
	singleRedis(env)
}

func singlePostgres(env *v1alpha1.PawsEnvironment) {
	env.Spec.Postgres.Replicas, env.Spec.Postgres.SynchronousMode = 1, v1alpha1.SynchronousOff
}

func singleRedis(env *v1alpha1.PawsEnvironment) {
	none := int32(0)
	env.Spec.Redis.Replicas, env.Spec.Redis.Sentinels, env.Spec.Redis.Quorum = 1, 1, 1
	env.Spec.Redis.MinReplicasToWrite = &none
}

// shrinkUnused reduces the databases that a Compose project does not use to one member. Those of an earlier start keep
// their members.
func shrinkUnused(env *v1alpha1.PawsEnvironment, stack project.Stack, saved shape) {
	isNew := saved.Postgres == ""
	uses := func(name string) bool {
		return slices.ContainsFunc(stack.Apps, func(a project.App) bool { return slices.Contains(a.DependsOn, name) })
	}
	if stack.Postgres == nil && !uses(naming.Postgres) && (isNew || slices.Contains(saved.Single, naming.Postgres)) {
		singlePostgres(env)
	}
	if stack.Redis == nil && !uses(naming.Redis) && (isNew || slices.Contains(saved.Single, naming.Redis)) {
		singleRedis(env)
	}
}

// LocalApp returns the name of the project's app that a placeholder image such as pawskind.invalid/backend:local stands
// for. The first release wrote pawskind/backend:local.
func LocalApp(image string) (string, bool) {
	if name, found := strings.CutPrefix(strings.TrimPrefix(image, "docker.io/"), "pawskind/"); found {
		image = images.Repository(strings.TrimSuffix(name, ":"+LocalTag)) + ":" + LocalTag
	}
	name, found := strings.CutPrefix(image, images.Registry+"/")
	name, tag, _ := strings.Cut(name, ":")
	return name, found && tag == LocalTag
}

// Objects returns the environment's namespace, Secrets and resource. previous are the old secrets of
// an unfinished rotation, which the data may still use.
func Objects(
	env *v1alpha1.PawsEnvironment, stack project.Stack, secrets, previous map[string]string,
) ([]*unstructured.Unstructured, error) {
	namespace := Object("Namespace", "", env.Namespace, map[string]any{})
	namespace.SetLabels(map[string]string{
		"app.kubernetes.io/part-of":          "paws360",
		"pod-security.kubernetes.io/enforce": securityLevel(env),
	})
	resource, err := untyped(env)
	if err != nil {
		return nil, fmt.Errorf("write the environment: %w", err)
	}
	apps, err := appSecret(env.Namespace, stack)
	if err != nil {
		return nil, fmt.Errorf("write the variables of the apps: %w", err)
	}
	var more []*unstructured.Unstructured
	renderers := []func(string, project.Stack) ([]*unstructured.Unstructured, error){fileSecrets, variableSecrets}
	for _, render := range renderers {
		secrets, err := render(env.Namespace, stack)
		if err != nil {
			return nil, err
		}
		more = append(more, secrets...)
	}
	claims, err := claimObjects(env)
	if err != nil {
		return nil, fmt.Errorf("write the volumes of the apps: %w", err)
	}
	all := ComposePasswords(stack)
	for key, value := range secrets {
		if all[key] == "" {
			all[key] = value
		}
	}
	objects := append([]*unstructured.Unstructured{namespace, Secret(env, all, previous), apps}, more...)
	return append(append(objects, claims...), resource), nil
}

// securityLevel returns the Pod Security level of the namespace: the strictest one that admits all pods. The databases
// meet "restricted" in any case. Services of a Compose file can run as root.
func securityLevel(env *v1alpha1.PawsEnvironment) string {
	level := "restricted"
	for _, a := range env.Spec.Apps {
		if a.Container == nil {
			continue
		}
		special := func(name string) bool { return !project.UsualCapability(name) }
		if a.Container.Privileged || slices.ContainsFunc(a.Container.AddCapabilities, special) {
			return "privileged"
		}
		level = "baseline"
	}
	return level
}
