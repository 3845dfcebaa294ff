package up

import (
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/internal/host/workspace"
	"github.com/paws360/pawskind/internal/stack/parity"
)

// Preview is what a start would run. It has the names of variables, never their values.
type Preview struct {
	Environment map[string]any `json:"environment"`
	// Variables are the names of each app's variables.
	Variables map[string][]string `json:"variables"`
	// InitScripts fill a new database, in this order.
	InitScripts []string `json:"initScripts,omitempty"`
	// Addresses are those of the services on this machine.
	Addresses []workspace.Address `json:"addresses"`
	// Folders are those of this machine that apps mount.
	Folders []string `json:"folders,omitempty"`
	// Wants is what the project gets beyond its own folder, if the user agrees.
	Wants []consent.Want `json:"wants,omitempty"`
	Notes []project.Note `json:"notes,omitempty"`
	// Services are what a person can hold against the Compose file.
	Services []Service `json:"-"`
	// YAML is the text of the environment.
	YAML []byte `json:"-"`
}

// NewPreview returns what a start would run. It needs neither a cluster nor a container engine, and writes nothing.
// What the images of apps decide is not known yet.
func NewPreview(w *workspace.Workspace) (*Preview, error) {
	env, err := w.Desired()
	if err != nil {
		return nil, err
	}
	stack := w.Config.Stack
	hideSecrets(env, stack)
	text, err := yaml.Marshal(env)
	if err != nil {
		return nil, fmt.Errorf("write the environment: %w", err)
	}
	p := &Preview{Variables: map[string][]string{}, Notes: stack.Notes, Addresses: w.Addresses(env), YAML: text}
	p.Notes = append(consent.NotRead(w.Config.Refused), p.Notes...)
	p.Wants, p.Services = consent.Of(w.Config, env), servicesOf(stack, env)
	if stack.Postgres != nil {
		for _, script := range stack.Postgres.InitScripts {
			p.InitScripts = append(p.InitScripts, project.Relative(script))
		}
	}
	if err := yaml.Unmarshal(text, &p.Environment); err != nil {
		return nil, fmt.Errorf("read the environment: %w", err)
	}
	delete(p.Environment, "status")
	for _, app := range stack.Apps {
		if len(app.Env) > 0 {
			p.Variables[app.Name] = slices.Sorted(maps.Keys(app.Env))
		}
	}
	for _, mount := range render.HostFolders(w.Config) {
		p.Folders = append(p.Folders, mount.Host)
	}
	return p, nil
}

// hiddenWord stands for the value of a secret.
const hiddenWord = "HIDDEN"

// hideSecrets replaces the values of secrets, which a Compose file can write into commands.
func hideSecrets(env *v1alpha1.PawsEnvironment, stack project.Stack) {
	secret := secretWords(stack)
	if secret == nil {
		return
	}
	for i := range env.Spec.Apps {
		app := &env.Spec.Apps[i]
		lists := []*[]string{&app.Command, &app.Args}
		if app.Container != nil && app.Container.HealthCheck != nil {
			lists = append(lists, &app.Container.HealthCheck.Command)
		}
		for _, words := range lists {
			hidden := slices.Clone(*words)
			for j := range hidden {
				for secret.MatchString(hidden[j]) { // a match takes the character between two secrets
					hidden[j] = secret.ReplaceAllString(hidden[j], "${1}"+hiddenWord+"${2}")
				}
			}
			*words = hidden
		}
	}
}

var plainPath = regexp.MustCompile(`^(/[a-z]{1,12})+/[\w.-]+$`)

// secretWords matches the values of secrets as whole words. A value that also stands in the open, such as the name of a
// user or a service, is no secret. It is nil if there are none.
func secretWords(stack project.Stack) *regexp.Regexp {
	values, open := slices.Collect(maps.Values(render.ComposePasswords(stack))), map[string]bool{}
	values = append(values, stack.Secrets...)
	if db := stack.Postgres; db != nil {
		open[db.User], open[db.Name] = true, true
	}
	for _, app := range stack.Apps {
		open[app.Name] = true
		for _, word := range slices.Concat(app.Entrypoint, app.Command) {
			if plainPath.MatchString(word) { // hiding a folder's name would show that it is a password
				for name := range strings.SplitSeq(path.Dir(word), "/") {
					open[name] = true
				}
			}
		}
		for name, value := range app.Env {
			if parity.IsSecret(name) {
				values = append(values, value)
			} else {
				open[value] = true
			}
		}
	}
	const shortest = 4 // the others are words such as "on"
	values = slices.DeleteFunc(values, func(value string) bool {
		return len(value) < shortest || open[value] || value == hiddenWord
	})
	if len(values) == 0 {
		return nil
	}
	slices.SortFunc(values, func(a, b string) int { return len(b) - len(a) }) // a value can begin with another
	for i := range values {
		values[i] = regexp.QuoteMeta(string([]rune(values[i]))) // as a pattern reads bytes that are not UTF-8
	}
	return regexp.MustCompile(`(^|[^\w-]|-p)(?:` + strings.Join(values, "|") + `)($|[^\w-])`)
}
