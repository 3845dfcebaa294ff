package result

import (
	"maps"
	"slices"
	"strings"
)

// JoinFixes sets Join for each fix that adds parameters to a URL which an earlier fix changes, too. Appended as they
// are printed, both would begin with "?", and the second would become a part of the first one's value.
func (a *App) JoinFixes() {
	queries := map[string]string{}
	for i := range a.Findings {
		f := &a.Findings[i]
		variables := map[string][]string{}
		for _, name := range slices.Sorted(maps.Keys(f.Suffixes)) {
			queries[name] = joinQueries(queries[name], f.Suffixes[name])
			if query := queries[name]; query != f.Suffixes[name] {
				variables[query] = append(variables[query], name)
			}
		}
		var parts []string
		for _, query := range slices.Sorted(maps.Keys(variables)) {
			parts = append(parts, query+" to "+List(variables[query]))
		}
		if len(parts) > 0 {
			f.Join = "for this fix and those above, add " + strings.Join(parts, "; ") + ". They were not tried together"
		}
	}
}

// joinQueries appends those parameters of second that first lacks. Each begins with "?" or "&", unless first is empty.
func joinQueries(first, second string) string {
	if first == "" {
		return second
	}
	return strings.Join(append([]string{first}, MissingParameters(first[1:], second[1:])...), "&")
}

// MissingParameters returns the parameters whose names a URL's query lacks. Neither argument begins with "?".
func MissingParameters(query, parameters string) []string {
	return slices.DeleteFunc(strings.Split(parameters, "&"), func(parameter string) bool {
		name, _, _ := strings.Cut(parameter, "=")
		return strings.Contains("&"+query, "&"+name+"=")
	})
}
