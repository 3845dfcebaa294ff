package apprunner

import (
	"context"
	"path/filepath"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/command/drill/appverdict"
	"github.com/paws360/pawskind/internal/host/workspace"
	"github.com/paws360/pawskind/internal/problem"
)

// Failover is the outcome of the short form of `drill app`.
type Failover struct {
	Apps []Recovery `json:"apps"`
	// NotTested says what it proves nothing about.
	NotTested []string `json:"notTested"`
	// Problem is why the command fails, or nil.
	Problem error `json:"-"`
}

// Recovery is how an app behaved while its connections were broken.
type Recovery struct {
	Page
	Recovered bool   `json:"recovered"`
	Advice    string `json:"advice,omitempty"`
}

// TestFailover resets and silences the connections of the apps while it requests their pages.
func TestFailover(ctx context.Context, w *workspace.Workspace, user workspace.User) (*Failover, error) {
	outcome, err := Drill(ctx, w, user, Options{
		Choice: appverdict.Choice{Kinds: []string{string(appverdict.Reset), string(appverdict.Silence)}},
		Limit:  DefaultLimit, KeepData: true, Brief: true, Folder: filepath.Join(w.Config.Local(), "drills"),
	})
	if err != nil {
		return nil, err
	}
	f := summarize(outcome.Result, outcome.Pages)
	if f.Problem == nil {
		f.Problem = outcome.Failed
	}
	return f, nil
}

// summarize judges only recovery. An app without a database has recovered if its page works while others are tested.
func summarize(result *appverdict.Result, pages []Page) *Failover {
	f := &Failover{Apps: []Recovery{}, NotTested: result.NotTested}
	tested := slices.ContainsFunc(result.Apps, func(a *appverdict.App) bool {
		return a.Verdict == appverdict.Failed || recovered(a)
	})
	for _, app := range result.Apps {
		r := Recovery{Page: Page{Name: app.Name}}
		if i := slices.IndexFunc(pages, func(p Page) bool { return p.Name == app.Name }); i >= 0 {
			r.Page = pages[i]
		} else if len(app.Databases) == 0 {
			continue
		}
		r.Recovered = recovered(app) || tested && len(app.Databases) == 0 && len(app.Findings) == 0 && r.Requests > r.Failed
		var advice []string
		for _, finding := range app.Findings {
			advice = append(advice, strings.Replace(finding.Summary, app.Name, "it", 1)+", when "+finding.When+": "+finding.Fix)
		}
		switch r.Advice = strings.Join(advice, "; "); {
		case len(advice) > 0:
			f.Problem = problem.New(problem.AppNotStarted, "%s did not recover from the failover", app.Name).
				Do("For all kinds of failovers, and lost writes: pawskind drill app")
		case !r.Recovered:
			r.Advice = "it was not tested. Name a page that reads the database in pawskind.yaml: apps: {" + app.Name +
				": {drill: /PATH}}"
			if app.Reason != appverdict.NoWrite {
				r.Advice = app.Reason + ", so " + r.Advice
			}
			if f.Problem == nil {
				f.Problem = problem.New(problem.AppNotStarted, "%s was not tested", app.Name).Do("Run pawskind doctor")
			}
		}
		f.Apps = append(f.Apps, r)
	}
	if len(f.Apps) == 0 {
		f.Problem = problem.New(problem.NoService, "no app answers HTTP requests or uses a database").
			Do("Set hostPort for an app in pawskind.yaml")
	}
	return f
}

func recovered(app *appverdict.App) bool {
	kinds, _ := app.Recovered()
	return kinds > 0 && (app.Verdict == appverdict.Passed || app.Reason == appverdict.NoWrite)
}
