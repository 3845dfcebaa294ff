package apprunner

import (
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/paws360/pawskind/internal/agent/faults/tap"
	"github.com/paws360/pawskind/internal/command/drill/appverdict"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/fault"
)

// usersOf returns the apps that use a database.
func (d *drill) usersOf(database string) (apps []string) {
	for u := range d.habits {
		if u.database == database {
			apps = append(apps, u.app)
		}
	}
	slices.Sort(apps)
	return apps
}

// cases returns the faults of the plan for the databases that are used, and notes what they leave out.
func (d *drill) cases() (list []appverdict.Case) {
	for _, database := range d.plan.Databases {
		writes := map[string]bool{}
		for _, app := range d.usersOf(database) {
			for _, name := range d.habits[user{app, database}].Distinct {
				writes[name] = true
			}
		}
		if len(writes) > appverdict.MaxAimed && d.plan.Write == "" {
			d.result.Skip("%d of %d distinct writes to %s; --write aims at one", len(writes)-appverdict.MaxAimed,
				len(writes), appverdict.Product(database))
		}
		if len(d.usersOf(database)) > 0 {
			list = append(list, d.plan.Cases(database, slices.Sorted(maps.Keys(writes)))...)
		}
	}
	if _, reset := d.plan.Outages[appverdict.Reset]; d.plan.Shortened && reset {
		d.result.Skip("outages as long as in production, which also make liveness probes fail; --like has them")
	}
	if c := d.apps.compose; c != nil && len(c.services()) > 1 {
		d.result.Skip("%s one by one: their connections come from one address", strings.Join(c.services(), " and "))
	}
	return slices.DeleteFunc(list, func(c appverdict.Case) bool {
		return d.options.Brief && c.Write != "" || c.Idle && d.command != nil // a command is never idle
	})
}

// concerns reports whether a case is meant for an app. Otherwise there is nothing to say about it.
func (d *drill) concerns(c appverdict.Case, app string) bool {
	h := d.habits[user{app, c.Database}]
	switch {
	case c.Write != "":
		return slices.Contains(h.Distinct, c.Write)
	case c.Kind == appverdict.Lag:
		return h.Replicas
	case c.Kind == appverdict.MovedName:
		return !h.Direct // it knows the members, or asks Sentinel
	case c.Kind == appverdict.ReadOnly:
		return c.Database == naming.Postgres || !h.Direct // Sentinel closes the connections of a demoted master
	}
	return true
}

// obstacle returns why a case cannot test an app, or nothing.
func (d *drill) obstacle(c appverdict.Case, app string) string {
	h, result := d.habits[user{app, c.Database}], d.result.App(app)
	switch {
	case result.Reason != "":
		return result.Reason
	case c.Kind != appverdict.Lag && slices.ContainsFunc(result.Findings, func(f appverdict.Finding) bool {
		return f.Fault.Database == c.Database && f.Fault.Kind == appverdict.Reset && f.Fault.Write == "" &&
			slices.Contains([]appverdict.FindingKind{appverdict.Exited, appverdict.Hung, appverdict.NotRecovered}, f.Kind)
	}) && (c.Kind != appverdict.Reset || c.Write != ""):
		return "it has to survive a reset first"
	case c.Kind == appverdict.Silence && c.Database == naming.Redis && h.Direct:
		return "it follows Sentinel, which announces no new master here; pawskind drill redis-freeze has a real one"
	case c.Kind == appverdict.MovedName && !d.apps.inCluster(app):
		return "names move only for apps in the cluster"
	case c.Kind == appverdict.ReadOnly && len(d.agents.replicas[c.Database]) == 0:
		return "the database has no replica"
	case c.Kind == appverdict.ReadOnly && !h.Writes && len(h.Duties) == 0:
		return "it does not write all the time"
	}
	return ""
}

// tryAll tries each case, and adds the trials and findings to the result.
func (d *drill) tryAll(ctx context.Context) error {
	cases, began := d.cases(), time.Now()
	for i, c := range cases {
		var apps []string
		for _, app := range d.usersOf(c.Database) {
			if !d.concerns(c, app) {
				continue
			}
			if reason := d.obstacle(c, app); reason != "" {
				d.addTrial(app, appverdict.Trial{Case: c, Verdict: appverdict.Void, Reason: reason})
			} else {
				apps = append(apps, app)
			}
		}
		if len(apps) == 0 {
			continue
		}
		each := time.Since(began) / time.Duration(max(i, 1))
		d.Show(15+70*i/len(cases), "%s (%d/%d); about %s left", c.Title(), i+1, len(cases), left(cases[i:], each))
		groups := [][]string{apps}
		if c.Write != "" { // each app's own commit is cut
			groups = slices.Collect(slices.Chunk(apps, 1))
		}
		for _, group := range groups {
			if err := d.tryAndRecord(ctx, c, group); err != nil {
				return fmt.Errorf("%s: %w", c.Title(), err)
			}
		}
	}
	return nil
}

// left estimates the time for some cases, if each takes as long as those before, and at least its outage.
func left(cases []appverdict.Case, each time.Duration) time.Duration {
	var total time.Duration
	for _, c := range cases {
		total += max(each, c.Outage+3*time.Second)
	}
	return total.Round(5 * time.Second)
}

func (d *drill) addTrial(app string, t appverdict.Trial) {
	d.result.App(app).Trials = append(d.result.App(app).Trials, t)
}

func (d *drill) tryAndRecord(ctx context.Context, c appverdict.Case, apps []string) error {
	t, err := d.try(ctx, c, apps)
	if err != nil {
		return err
	}
	for app, trial := range t.trials {
		d.addTrial(app, *trial)
	}
	for app, findings := range t.findings {
		for _, f := range findings {
			f.Fault, f.Repeat = c, d.repeat(c)
			f.Advice = appverdict.Advise(f.Cause, c.Database, d.evidence(ctx, user{app, c.Database}))
			d.result.App(app).Add(f)
		}
	}
	for app, counts := range t.counts {
		d.result.App(app).Stored += counts.stored
		d.result.App(app).Unknown += counts.unknown
	}
	for i := range d.pages {
		d.pages[i].count(t.rounds, t.ended)
	}
	return nil
}

var plainWord = regexp.MustCompile(`^[\w./:=@+-]+$`)

// repeat returns the command that runs one case again.
func (d *drill) repeat(c appverdict.Case) string {
	words := []string{"pawskind", "drill", "app"}
	for _, flag := range [][2]string{{"--requests", d.options.Requests}, {"--like", d.options.Like}} {
		if flag[1] != "" {
			words = append(words, flag[:]...)
		}
	}
	if d.options.Limit != DefaultLimit {
		words = append(words, "--limit", d.options.Limit.String())
	}
	if words = append(words, c.Flags()...); d.command != nil {
		words = append(append(words, "--"), d.options.Command...)
	}
	for i, word := range words {
		if !plainWord.MatchString(word) {
			words[i] = "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
		}
	}
	return strings.Join(words, " ")
}

// inject gives the orders for a case. Other apps that use the database are spared, where the fault allows that.
func (d *drill) inject(c appverdict.Case, apps []string, v view) error {
	leader := d.agents.leaders[c.Database]
	order := tap.Order{Database: c.Database, For: c.Outage}
	var own []string
	for app, addresses := range v.addresses {
		if !d.apps.inCluster(app) {
			order.Proxied = append(order.Proxied, addresses...)
		}
		if slices.Contains(apps, app) {
			own = append(own, addresses...)
		} else {
			order.Except = append(order.Except, addresses...)
		}
	}
	on := []corev1.Pod{leader}
	switch {
	case c.Write != "":
		order.Action, order.Aim = tap.AimAt, &tap.Aim{Write: c.Write, Moment: c.Moment, Clients: own}
	case c.Kind == appverdict.Reset:
		order.Action = tap.Reset
	case c.Kind == appverdict.Silence:
		order.Action = tap.Silence
	case c.Kind == appverdict.ReadOnly:
		order.Action, order.Address = tap.Demote, d.agents.replicas[c.Database][0].Status.PodIP
	case c.Kind == appverdict.MovedName:
		order.Action, order.Address, on = tap.MoveName, leader.Status.PodIP, d.apps.podsOf(apps...)
		order.Services = fault.MovedNames(d.env, c.Database)
	case c.Kind == appverdict.Lag:
		order.Action, on = tap.Lag, d.agents.replicas[c.Database]
	}
	for _, pod := range on {
		if err := d.agents.order(pod, order); err != nil {
			return fmt.Errorf("inject the fault into %s: %w", pod.Name, err)
		}
	}
	return nil
}
