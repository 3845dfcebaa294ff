package build

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/project/serve"
	"github.com/paws360/pawskind/internal/problem"
)

// serversIn returns the servers whose sources are in a folder.
func serversIn(folder string) ([]serve.Server, error) {
	names, err := sources(folder, nil)
	if err != nil {
		return nil, err
	}
	return serve.Find(serve.NewSources(names, func(name string) string {
		content, _ := confined.ReadText(filepath.Join(folder, name))
		return string(content)
	})), nil
}

// serverRecipe returns how an app is built whose port and start command are found in its sources.
func (b *Builder) serverRecipe(w way, app project.App, kind string) (way, error) {
	if kind == project.KindGo {
		return b.goRecipe(w, app)
	}
	s, err := serverOf(app, app.Path, kind)
	if err != nil {
		return w, err
	}
	w.image.Context, w.image.Takes = app.Path, time.Minute
	w.image.Args["PORT"] = strconv.Itoa(cmp.Or(app.Port, s.Port))
	w.image.Files[added+"server.sh"] = startScript(s)
	w.image.Files[added+"manifests/.pawskind-manifests"] = nil // so that the folder exists
	if kind == project.KindDotNet {
		return b.dotNetRecipe(w, s)
	}
	node := readAssets(app.Path)
	maps.Copy(w.image.Args, node.args())
	isManifest, version := rubyManifest, wish{"Ruby", rubyVersion(app.Path), debianRuby}
	switch kind {
	case project.KindPython:
		python := readPython(app.Path, s)
		python.describe(&w)
		isManifest, version = python.manifest, wish{"Python", python.Version, debianPython}
	case project.KindPHP:
		isManifest, version = phpManifest, wish{}
	}
	err = b.addFiles(&w.image, func(name string) bool { return isManifest(name) || node.manifest(name) }, kind, "server")
	if err != nil {
		return w, err
	}
	if err := b.buildOn(&w, append([]string{kind + ":", kind + "-run:"}, node.base()...)...); err != nil {
		return w, err
	}
	return onVersion(w, app, version), nil
}

func (b *Builder) goRecipe(w way, app project.App) (way, error) {
	p, err := readGo(app.Path)
	if err != nil {
		return w, fmt.Errorf("read how %s is built: %w", app.Path, err)
	}
	s := serve.Server{Folder: ".", Start: "exec server"}
	if app.Port == 0 {
		found, err := serversIn(filepath.Join(p.Root, p.Module))
		if err != nil {
			return w, err
		}
		i := slices.IndexFunc(found, func(s serve.Server) bool { return s.Folder == filepath.ToSlash(p.Command) })
		if i >= 0 {
			w.image.Args["PORT"] = strconv.Itoa(found[i].Port)
		}
	}
	p.describe(&w)
	w.image.Files[added+"server.sh"] = startScript(s)
	if err := b.addFiles(&w.image, p.manifest, project.KindGo, "server"); err != nil {
		return w, err
	}
	w.image.Args["IMPORTS"] = strings.Join(p.imports(w.image.Only), " ")
	return w, b.buildOn(&w, "golang:1")
}

// serverOf returns the server of an app. An app with a command of its own needs none.
func serverOf(app project.App, folder, kind string) (serve.Server, error) {
	found, err := serversIn(folder)
	if err != nil {
		return serve.Server{}, fmt.Errorf("read how %s is built: %w", folder, err)
	}
	if i := slices.IndexFunc(found, func(s serve.Server) bool { return s.Kind == kind }); i >= 0 {
		return found[i], nil
	}
	if len(app.Command) > 0 {
		return serve.Server{Kind: kind, Folder: ".", Port: 8080}, nil
	}
	return serve.Server{}, problem.New(problem.AppNotBuilt, "found no %s server in the sources of app %s", kind, app.Name).
		Do("Set command for %s in pawskind.yaml, or write a Procfile with its command behind web:", app.Name)
}

// startScript returns the shell script that starts a server. A server can work without what runs before it, such as the
// migrations of a database that it does not use.
func startScript(s serve.Server) []byte {
	var script bytes.Buffer
	fmt.Fprintf(&script, "cd %s\n", quote(s.Folder))
	for _, command := range s.Prepare {
		fmt.Fprintf(&script, "%s || echo %s >&2\n", command, quote("This command failed: "+command))
	}
	fmt.Fprintf(&script, "exec sh -c %s\n", quote(s.Start))
	return script.Bytes()
}

// assets is how Node.js builds the scripts and style sheets of a server in another language. It is empty if there are
// none.
type assets struct{ nodeProject }

func readAssets(folder string) assets {
	p, err := readPackage(folder)
	if err != nil || p.Scripts["build"] == "" {
		return assets{}
	}
	node, err := readNode(folder)
	if err != nil || node.Folder != "." {
		return assets{}
	}
	return assets{node}
}

func (a assets) args() map[string]string {
	if a.Build == "" {
		return nil
	}
	return map[string]string{"MANAGER": a.Manager, "ASSETS_INSTALL": a.Install, "ASSETS_BUILD": a.Build}
}

func (a assets) manifest(name string) bool { return a.Build != "" && a.nodeProject.manifest(name) }

// base returns the image with Node.js, if there is something to build.
func (a assets) base() []string {
	if a.Build == "" {
		return nil
	}
	return []string{"node:" + a.Node}
}
