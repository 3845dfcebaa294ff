package parity

import (
	"slices"
	"strings"
)

// SharedVariable is the prefix of variables in a file that names no app.
const SharedVariable = "env."

// Align gives the apps of the target the names that they have here: backend for shop-backend-staging. Variables without
// an app go to the apps that have them here, or to the only app.
func (f *Facts) Align(here *Facts) {
	ours := here.apps()
	names := counterparts(f.apps(), ours)
	aligned := Facts{
		Name: f.Name, Absent: f.Absent, Unread: f.Unread, Behaviour: f.Behaviour, Secrets: f.Secrets, values: f.values,
	}
	add := func(fact Fact, key string) {
		if _, found := aligned.Get(key); !found {
			fact.Key = key
			aligned.Set(fact)
		}
	}
	for _, fact := range f.Facts { // those of apps come first, and win over variables without an app
		if app, found := appOf(fact.Key); found {
			add(fact, "app."+names[app]+strings.TrimPrefix(fact.Key, "app."+app))
		} else if name, shared := strings.CutPrefix(fact.Key, SharedVariable); !shared {
			add(fact, fact.Key)
		} else if !f.hasVariable(name) { // else its apps have it, maybe from this file
			for _, key := range users(here, ours, name) {
				add(fact, key)
			}
		}
	}
	for _, component := range f.Complete {
		if app, found := strings.CutPrefix(component, "app."); found {
			component = "app." + names[app]
		}
		aligned.SetComplete(component)
	}
	*f = aligned
}

// hasVariable reports whether an app has a variable.
func (f *Facts) hasVariable(name string) bool {
	return slices.ContainsFunc(f.Facts, func(fact Fact) bool {
		return strings.HasPrefix(fact.Key, "app.") && strings.HasSuffix(fact.Key, ".env."+name)
	})
}

// users returns the facts of a variable that no app is named for.
func users(here *Facts, apps []string, variable string) []string {
	var keys []string
	for _, app := range apps {
		key := "app." + app + ".env." + variable
		if _, found := here.Get(key); found {
			keys = append(keys, key)
		}
	}
	switch {
	case len(keys) > 0:
		return keys
	case len(apps) == 1:
		return []string{"app." + apps[0] + ".env." + variable}
	}
	return []string{SharedVariable + variable}
}

func appOf(key string) (string, bool) {
	app, found := strings.CutPrefix(Component(key), "app.")
	return app, found
}

func (f *Facts) apps() []string {
	var names []string
	for _, fact := range f.Facts {
		if app, found := appOf(fact.Key); found && !slices.Contains(names, app) {
			names = append(names, app)
		}
	}
	return names
}

// counterparts returns the name here of each app of the target. An app here belongs to one of the target at most: to
// the one of the same name, or to the only one whose name contains it.
func counterparts(theirs, ours []string) map[string]string {
	names := map[string]string{}
	for _, name := range theirs {
		names[name] = name
	}
	for _, name := range ours {
		if slices.Contains(theirs, name) {
			continue
		}
		var matches []string
		for _, other := range theirs {
			if !slices.Contains(ours, other) && hasWords(other, name) && !slices.ContainsFunc(ours, func(rival string) bool {
				return hasWords(other, rival) && !hasWords(name, rival) && !slices.Contains(theirs, rival)
			}) {
				matches = append(matches, other)
			}
		}
		if len(matches) == 1 {
			names[matches[0]] = name
		}
	}
	return names
}

// hasWords reports whether a name has another one between its hyphens.
func hasWords(name, part string) bool { return strings.Contains("-"+name+"-", "-"+part+"-") }
