package apprunner

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/command/drill/appverdict"
	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/project"
)

// variable is one of an app's variables.
type variable struct {
	name, value string
	// reference is what stands for its value in the app's spec without showing a secret; empty if nothing does.
	reference string
}

// variables returns those of an app in the cluster or in Docker Compose.
func (d *drill) variables(ctx context.Context, app string) (list []variable) {
	if c := d.apps.compose; c != nil && app == d.apps.outside {
		for _, one := range c.users {
			for _, text := range one.Config.Env {
				name, value, _ := strings.Cut(text, "=")
				list = append(list, variable{name: name, value: value})
			}
		}
	}
	for _, pod := range d.apps.podsOf(app)[:min(len(d.apps.podsOf(app)), 1)] {
		for _, v := range pod.Spec.Containers[0].Env {
			list = append(list, variable{name: v.Name, value: v.Value, reference: v.Value})
		}
		for _, from := range pod.Spec.Containers[0].EnvFrom {
			secret, err := d.client.Kube.CoreV1().Secrets(pod.Namespace).Get(ctx, from.SecretRef.Name, metav1.GetOptions{})
			if err != nil {
				continue // the advice then names no variable
			}
			for _, name := range slices.Sorted(maps.Keys(secret.Data)) {
				list = append(list, variable{name: name, value: string(secret.Data[name]), reference: "$(" + name + ")"})
			}
		}
	}
	return list
}

// evidence returns what shows the driver of an app: its files, up to the project's folder, and its connections.
func (d *drill) evidence(ctx context.Context, u user) appverdict.Evidence {
	e := appverdict.Evidence{Manifests: map[string]string{}, Library: d.habits[u].Library}
	e.JDBC = slices.ContainsFunc(d.variables(ctx, u.app), func(v variable) bool {
		return strings.HasPrefix(v.value, "jdbc:postgresql:")
	})
	folders := append(strings.Split(u.app, "+"), ".")
	if i := slices.IndexFunc(d.Config.Stack.Apps, func(a project.App) bool { return a.Name == u.app }); i >= 0 {
		a := d.Config.Stack.Apps[i]
		if folders = []string{filepath.Join(a.Path, filepath.Dir(a.Dockerfile)), a.Path}; a.Path == "" {
			return e // a finished image
		}
	}
	for _, folder := range folders {
		if !filepath.IsAbs(folder) {
			folder = filepath.Join(d.Config.Root, folder)
		}
		for _, name := range appverdict.Manifests() {
			if content, err := confined.ReadFile(filepath.Join(folder, name)); err == nil {
				e.Manifests[name] = string(content)
			}
		}
		if len(e.Manifests) > 0 {
			break
		}
	}
	return e
}

// lineOf returns the file and line that set a variable of an app, or nothing.
func (d *drill) lineOf(app, name string) string {
	service := regexp.MustCompile(`^\s+["']?` + regexp.QuoteMeta(app) + `["']?:`)
	assignment := regexp.MustCompile(`(^|[\s{,"'])` + regexp.QuoteMeta(name) + `["']?\s*[:=]`)
	for _, file := range slices.Concat([]string{project.File}, d.Config.Stack.Files, []string{".env"}) {
		content, _ := confined.ReadFile(filepath.Join(d.Config.Root, file)) // not every project has each
		lines := strings.Split(string(content), "\n")
		from := max(slices.IndexFunc(lines, service.MatchString), 0)
		for _, start := range []int{from, 0} { // an anchor comes before its service
			if i := slices.IndexFunc(lines[start:], assignment.MatchString); i >= 0 {
				return fmt.Sprintf("%s:%d", file, start+i+1)
			}
		}
	}
	return ""
}

// confirmAll names the variable for each fix that a URL can set, and runs the case again with it.
func (d *drill) confirmAll(ctx context.Context) error {
	for _, app := range d.result.Apps {
		for i := range app.Findings {
			f := &app.Findings[i]
			urls := slices.DeleteFunc(d.variables(ctx, app.Name), func(v variable) bool {
				return f.Parameters == "" || !appverdict.IsURL(v.value, f.Fault.Database)
			})
			if len(urls) == 0 {
				continue
			}
			f.Fix = "add " + appverdict.Suffix(urls[0].value, f.Parameters) + " to " + urls[0].name
			f.Where = d.lineOf(app.Name, urls[0].name)
			if !d.apps.inCluster(app.Name) {
				continue
			}
			d.Show(86, "Trying %s with %s", app.Name, f.Parameters)
			if err := d.confirm(ctx, app.Name, f, urls); err != nil {
				return fmt.Errorf("try %s with %s: %w", app.Name, f.Parameters, err)
			}
		}
	}
	return nil
}

func (d *drill) confirm(ctx context.Context, app string, f *appverdict.Finding, urls []variable) (err error) {
	at := slices.IndexFunc(d.env.Spec.Apps, func(a v1alpha1.AppSpec) bool { return a.Name == app })
	original := d.env.Spec.Apps[at].Env
	changed := slices.Clone(original)
	for _, v := range urls {
		changed = slices.DeleteFunc(changed, func(other corev1.EnvVar) bool { return other.Name == v.name })
		changed = append(changed, corev1.EnvVar{Name: v.name, Value: v.reference + appverdict.Suffix(v.value, f.Parameters)})
	}
	defer func() { err = errors.Join(err, d.setVariables(context.WithoutCancel(ctx), app, original)) }()
	if err := d.setVariables(ctx, app, changed); err != nil {
		f.Proof = "the app did not start with it"
		return ctx.Err()
	}
	t, err := d.try(ctx, f.Fault, []string{app})
	if err != nil {
		return err
	}
	switch trial := t.trials[app]; {
	case trial.Verdict != appverdict.Passed:
		f.Proof = "with it alone, the app did not pass"
	case f.Kind == appverdict.Doubled:
		f.Confidence, f.Proof = appverdict.Confirmed, "with it, each write is stored once"
	default:
		f.Confidence, f.Proof = appverdict.Confirmed, fmt.Sprintf("with it, the app recovered in %.0f s", trial.Recovery)
	}
	return nil
}

// setVariables replaces the variables in an app's spec, and waits until its pods have them.
func (d *drill) setVariables(ctx context.Context, app string, list []corev1.EnvVar) error {
	ctx, cancel := context.WithTimeout(ctx, readyTimeout)
	defer cancel()
	return d.client.SetVariables(ctx, d.env, app, list)
}
