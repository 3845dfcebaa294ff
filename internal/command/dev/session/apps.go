package session

import (
	"slices"

	"github.com/paws360/pawskind/internal/command/dev"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
)

// App is an app that runs on this machine.
type App struct {
	project.App
	kind string
	port int
}

// Options say what runs, and how.
type Options struct {
	// Apps are the apps to run here. If empty, all that can run on this machine.
	Apps []string
	// Command replaces the command that pawskind would run. It is for one app.
	Command []string
	// Debug opens a port for a debugger.
	Debug bool
	// Launch is the editor for which a launch configuration is written: vscode, intellij or none.
	Launch string
}

// selectApps returns the apps of a project to run here.
func selectApps(stack project.Stack, o Options) ([]App, error) {
	var apps []App
	for _, app := range stack.Apps {
		if app.Once || len(o.Apps) > 0 && !slices.Contains(o.Apps, app.Name) {
			continue
		}
		kind := dev.KindOf(app)
		if kind == "" && len(o.Command) == 0 {
			if len(o.Apps) > 0 {
				return nil, problem.New(problem.NoApplication, "%s is neither a Node.js project nor a Maven module", app.Name).
					Do("Name its command: pawskind dev %s -- COMMAND", app.Name)
			}
			continue
		}
		apps = append(apps, App{App: app, kind: kind})
	}
	for _, name := range o.Apps {
		if !slices.ContainsFunc(apps, func(app App) bool { return app.Name == name }) {
			return nil, problem.New(problem.NoService, "there is no app %s in this project", name)
		}
	}
	switch {
	case len(apps) == 0:
		return nil, problem.New(problem.NoApplication, "no app of this project can run on this machine").
			Do("Name one with its command: pawskind dev APP -- COMMAND")
	case len(apps) > 1 && len(o.Command) > 0:
		return nil, problem.New(problem.Usage, "a command is for one app: pawskind dev APP -- COMMAND")
	}
	return apps, nil
}
