package build

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/project/serve"
	"github.com/paws360/pawskind/internal/problem"
)

// added is the folder of the build context with the files that recipes need.
const added = ".pawskind-build/"

// recipe returns how an app of this kind is built without a Dockerfile.
func (b *Builder) recipe(app project.App, kind string) (way, error) {
	w := way{image: images.Image{
		Name: b.name(app) + "-build", Suite: "trixie", Args: map[string]string{}, Files: map[string][]byte{},
	}}
	if app.Port > 0 {
		w.image.Args["PORT"] = strconv.Itoa(app.Port)
	}
	var isManifest func(name string) bool
	var err error
	var bases []string
	recipe := kind
	switch kind {
	case project.KindSpringBoot:
		var java javaProject
		java, err = readJava(app.Path)
		java.describe(&w)
		isManifest, bases = java.manifest, []string{fmt.Sprintf("maven:3-%d", java.Java)}
	case project.KindNextJS, project.KindNode:
		var node nodeProject
		node, err = readNode(app.Path)
		if len(app.Command) > 0 {
			node.Prune, node.Standalone = "", false // the command may need any package
		}
		node.describe(&w)
		w.image.Files[added+"environment"] = environment(app.Env, app.BuildArgs)
		if node.Standalone {
			w.image.Files[added+"environment"] = fmt.Appendln(
				w.image.Files[added+"environment"],
				"export NEXT_PRIVATE_STANDALONE=1",
			)
		}
		isManifest, recipe, bases = node.manifest, "node", []string{"node:" + node.Node}
	default:
		return b.serverRecipe(w, app, kind)
	}
	if err != nil {
		return w, fmt.Errorf("read how %s is built: %w", app.Path, err)
	}
	if err := b.addFiles(&w.image, isManifest, recipe); err != nil {
		return w, err
	}
	return w, b.buildOn(&w, bases...)
}

// addFiles lists the sources, and adds copies of the manifests and the files of recipes.
func (b *Builder) addFiles(image *images.Image, isManifest func(string) bool, recipes ...string) error {
	// A recipe can take a folder above the app, such as that of a workspace.
	folder, err := b.Grant.Need(consent.Build, image.Context)
	if err != nil {
		return err
	}
	image.Context = folder.String()
	names, err := sources(image.Context, nil)
	if err != nil {
		return fmt.Errorf("list the sources: %w", err)
	}
	image.Only = slices.DeleteFunc(names, unneeded)
	for _, name := range image.Only {
		if !isManifest(name) {
			continue
		}
		// A link could lead to a file of the developer, such as a .npmrc with passwords.
		if info, err := os.Lstat(filepath.Join(image.Context, name)); err != nil || !info.Mode().IsRegular() {
			continue
		}
		content, err := confined.ReadFile(filepath.Join(image.Context, name))
		if err != nil {
			return err
		}
		image.Files[added+"manifests/"+name] = content
	}
	for _, recipe := range recipes {
		files, err := confined.Glob(b.Root, "images/recipes", recipe, "*")
		if err != nil {
			return err
		}
		for _, file := range files {
			content, err := confined.ReadOwn(file)
			if err != nil {
				return err
			}
			image.Files[added+filepath.Base(file)] = content
		}
	}
	return nil
}

// buildOn sets the Dockerfile of a recipe, with the local images that replace these bases.
func (b *Builder) buildOn(w *way, bases ...string) error {
	refs := map[string]string{}
	for _, base := range bases {
		image, _ := standIn(base, w.image)
		ref, err := images.Ref(b.Root, image)
		if err != nil {
			return err
		}
		w.needs = append(w.needs, image)
		refs[images.Repository(image.Name)] = ref
	}
	if node := images.Repository("base-node"); refs[node] == "" {
		refs[node] = refs[images.Repository(w.needs[0].Name)] // the stage for Node.js has nothing to do
	}
	recipe := parseBuildFile(w.image.Files[added+"Dockerfile"])
	w.image.Recipe = recipe.withBases(refs).text()
	return nil
}

// unneeded reports whether a file has no part in a build. A change of it must not cause one.
func unneeded(name string) bool {
	base := path.Base(name)
	return strings.HasPrefix(name, ".github/") || strings.HasPrefix(name, ".idea/") ||
		strings.HasPrefix(name, ".vscode/") ||
		testSource.MatchString(name) || name == project.File ||
		!strings.Contains(name, "/") && path.Ext(name) == ".md" ||
		strings.HasPrefix(base, "Dockerfile") || strings.HasPrefix(base, "docker-compose") ||
		base == ".dockerignore"
}

// testSource matches tests of Maven and Gradle, which are not compiled.
var testSource = regexp.MustCompile(`(^|/)src/test/(java|kotlin)/`)

func (p javaProject) describe(w *way) {
	w.image.Context, w.image.Takes = p.Root, 2*time.Minute
	w.image.Args["MODULE"], w.image.Args["OPTIONS"] = p.Module, p.Options
	if p.Gradle {
		w.check = func(ctx context.Context) error { return gradleAvailable(ctx, p.Root) }
	}
}

// gradleAvailable returns a problem if the wrapper of a project cannot fetch Gradle. Debian's version is too old.
func gradleAvailable(ctx context.Context, root string) error {
	url := wrapperURL(root)
	if url == "" {
		return problem.New(problem.AppNotBuilt, "%s has no Gradle wrapper", root).
			Do("Run gradle wrapper there, and commit what it writes")
	}
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodHead, url, nil)
	if err != nil {
		return err
	}
	response, err := http.DefaultClient.Do(request)
	if err == nil {
		_ = response.Body.Close()
		return nil
	}
	return problem.New(problem.AppNotBuilt, "the Gradle wrapper cannot fetch Gradle").Because(err).
		Do("Connect to the internet, or run ./gradlew bootJar and copy the jar in a Dockerfile")
}

func (p nodeProject) describe(w *way) {
	w.image.Context, w.image.Takes = p.Root, 90*time.Second
	maps.Copy(w.image.Args, map[string]string{
		"CACHE": p.Cache, "MANAGER": p.Manager, "INSTALL": p.Install, "BUILD": p.Build, "PRUNE": p.Prune, "FOLDER": p.Folder,
	})
}

// notForBuilds are variables that would change how tools of the build work.
var notForBuilds = []string{"HOME", "HOSTNAME", "NODE_ENV", "NODE_OPTIONS", "PATH", "PORT"}

// variableName matches names that a shell accepts.
var variableName = regexp.MustCompile(`^[A-Za-z_]\w*$`)

// public matches variables that frameworks write into the pages for browsers.
var public = regexp.MustCompile(`^(NEXT_PUBLIC|VITE|REACT_APP|NUXT_PUBLIC|PUBLIC)_`)

// secret matches names of variables with secrets, and password the one in a URL.
var (
	secret   = regexp.MustCompile(`(?i)passw|secret|token|credential|private|(api|access|auth|encryption)_?key|_key$`)
	password = regexp.MustCompile(`(://[^:/@\s]*:)[^@/\s]+@`)
)

// reference matches a reference to another variable, which Kubernetes replaces.
var reference = regexp.MustCompile(`\$\((\w+)\)`)

// withoutReferences replaces references by values of the right form. The real ones are only known in the cluster.
func withoutReferences(value string) string {
	return reference.ReplaceAllStringFunc(value, func(found string) string {
		if name := strings.Trim(found, "$()"); !strings.HasSuffix(name, "PORT") {
			return strings.ToLower(name)
		}
		return "1234"
	})
}

// environment returns the shell script that sets the app's variables during its build. Builds check that variables
// exist, so secrets have a value too, but not the real one: it would stay in the engine's cache, and each rotation
// would cause a build. Build arguments are set as they are.
func environment(env, args map[string]string) []byte {
	values := map[string]string{}
	for name, value := range env {
		switch {
		case slices.Contains(notForBuilds, name) || !variableName.MatchString(name):
			continue
		case !public.MatchString(name) && secret.MatchString(name):
			value = "only-known-when-the-application-runs"
		case !public.MatchString(name):
			value = password.ReplaceAllString(withoutReferences(value), "${1}password@")
		}
		values[name] = value
	}
	maps.Copy(values, args)
	var script bytes.Buffer
	for _, name := range slices.Sorted(maps.Keys(values)) {
		fmt.Fprintf(&script, "export %s=%s\n", name, quote(values[name]))
	}
	return script.Bytes()
}

// shownBy returns the application that a Dockerfile builds: its folder, by the files that are copied, and its kind,
// which must be a possible one.
func shownBy(root string, copied []string, isPossible func(kind string) bool) (folder, kind string) {
	for _, pattern := range copied {
		matches, _ := confined.Glob(root, pattern)
		for _, match := range matches {
			for folder = match; strings.HasPrefix(folder, root); folder = filepath.Dir(folder) {
				for _, kind := range kindsOf(folder) {
					if isPossible(kind) {
						return folder, kind
					}
				}
			}
		}
	}
	return "", ""
}

// kindsOf returns the kinds of the applications in a folder.
func kindsOf(folder string) []string {
	var kinds []string
	servers, _ := serversIn(folder) // a folder that cannot be read has none
	for _, s := range servers {
		kinds = append(kinds, s.Kind)
	}
	onlyAssets := slices.ContainsFunc(servers, serve.Server.OwnsAssets)
	if p, err := readPackage(folder); err == nil && !onlyAssets {
		switch {
		case p.Dependencies["next"] != "":
			kinds = append(kinds, project.KindNextJS)
		case p.Scripts["start"] != "" || p.Scripts["build"] != "":
			kinds = append(kinds, project.KindNode)
		}
	}
	for _, name := range []string{"pom.xml", "build.gradle", "build.gradle.kts"} {
		text, _ := confined.ReadFile(filepath.Join(folder, name))
		if bytes.Contains(text, []byte("spring-boot")) || bytes.Contains(text, []byte("org.springframework.boot")) {
			kinds = append(kinds, project.KindSpringBoot)
		}
	}
	return kinds
}
