package sources

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"

	"go.yaml.in/yaml/v3"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/stack/parity"
	"github.com/paws360/pawskind/internal/yamltree"
)

// kustomize reads the objects that a kustomization renders. Files that are not here and entries on other machines are
// left out.
func (l location) kustomize(folder string) (parity.Facts, error) {
	source := folderName(l.root, folder)
	folder, err := filepath.Abs(folder) // a relative one could be an address
	if err != nil {
		return parity.Facts{}, err
	}
	files := &offline{FileSystem: filesys.MakeFsOnDisk(), root: l.root, budget: l.budget}
	defer muteStderr()()
	rendered, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(files, folder)
	if err != nil {
		return parity.Facts{}, fmt.Errorf("render %s: %w", source, err)
	}
	text, err := rendered.AsYaml()
	if err != nil {
		return parity.Facts{}, fmt.Errorf("render %s: %w", source, err)
	}
	objects, err := readObjects(source, text, true)
	facts := manifests(l.name, l.rules, objects)
	for _, u := range files.missing {
		facts.Miss(u.Source, u.Reason)
	}
	return facts, err
}

var muted sync.Mutex

// muteStderr drops what kustomize prints to os.Stderr: warnings about deprecated fields, without a file's name.
func muteStderr() (restore func()) {
	muted.Lock()
	before := os.Stderr
	os.Stderr = nil // writing to it returns an error
	return func() {
		os.Stderr = before
		muted.Unlock()
	}
}

// helm reads the objects that a chart renders with the target's values. It runs the installed helm, because charts need
// the version that their project uses.
func (l location) helm(ctx context.Context, chart string) (parity.Facts, error) {
	source := folderName(l.root, chart)
	program, err := exec.LookPath("helm")
	if err != nil {
		return parity.Facts{}, fmt.Errorf("%s is a Helm chart, and helm is not installed", source)
	}
	rendered, missing, err := withoutDependencies(chart)
	if err != nil {
		return parity.Facts{}, fmt.Errorf("read %s: %w", source, err)
	}
	defer func() { _ = confined.RemoveAll(filepath.Dir(rendered)) }()
	args := []string{program, "template"}
	values := l.valueFiles(chart)
	for _, file := range values {
		args = append(args, "--values", file)
	}
	// The name of a folder must not be an option.
	out, err := runHelm(ctx, l.budget, source, append(args, "--", filepath.Base(chart), rendered))
	if err != nil {
		return parity.Facts{}, err
	}
	objects, err := readObjects(source, out, true)
	facts := manifests(l.name, l.rules, objects)
	if len(values) == 0 && l.name != "" {
		facts.Miss(source, "there is no file with the values of "+l.name+", such as values-"+l.name+
			".yaml, so these are the chart's own")
	}
	for _, name := range missing {
		facts.Miss(source+"/Chart.yaml", "the chart "+name+" is not in charts/: run helm dependency build")
	}
	return facts, err
}

// withoutDependencies copies a chart without the charts that it needs and that are not there: helm would render
// nothing.
func withoutDependencies(chart string) (folder string, missing []string, err error) {
	work, err := confined.MkdirTemp("", "pawskind-chart-")
	if err != nil {
		return "", nil, err
	}
	folder = filepath.Join(work, filepath.Base(chart))
	if err := os.CopyFS(folder, os.DirFS(chart)); err != nil {
		return folder, nil, err
	}
	file := filepath.Join(folder, "Chart.yaml")
	content, err := readFile(file)
	if err != nil {
		return folder, nil, err
	}
	description := map[string]any{}
	if err := yamltree.Unmarshal(content, &description); err != nil {
		return folder, nil, err
	}
	var present []any
	dependencies, _ := description["dependencies"].([]any)
	for _, d := range dependencies {
		fields, _ := d.(map[string]any)
		name := fmt.Sprint(fields["name"])
		if found, _ := confined.Glob(chart, "charts", name+"*"); len(found) > 0 {
			present = append(present, d)
		} else {
			missing = append(missing, name)
		}
	}
	if len(missing) == 0 {
		return folder, nil, nil
	}
	description["dependencies"] = present
	_ = confined.Remove(filepath.Join(folder, "Chart.lock"))
	if content, err = yaml.Marshal(description); err != nil {
		return folder, nil, err
	}
	if err := confined.Remove(file); err != nil { // a link could lead to another project
		return folder, nil, err
	}
	return folder, missing, confined.WriteFile(file, content, 0o644)
}

// valueFiles returns the values of the target, such as values-staging.yaml or environments/staging.yaml, in the chart
// or else in the project's folder. The last one wins.
func (l location) valueFiles(chart string) []string {
	if l.values != "" {
		return []string{l.values}
	}
	for _, name := range aliases(l.name) {
		for _, folder := range []string{chart, l.root} {
			if found := valuesIn(folder, name); len(found) > 0 {
				return found
			}
		}
	}
	return nil
}

func valuesIn(chart, name string) []string {
	var found []string
	for _, pattern := range []string{
		"values-" + name + ".y*ml", "values." + name + ".y*ml", "values_" + name + ".y*ml", name + "-values.y*ml",
		name + ".values.y*ml", name + ".y*ml", "values/" + name + ".y*ml", "values/values-" + name + ".y*ml",
		"environments/" + name + ".y*ml", "envs/" + name + ".y*ml", "env/" + name + ".y*ml", name + "/values.y*ml",
	} {
		files, _ := confined.Glob(chart, pattern)
		found = append(found, files...)
	}
	return found
}
