package compose

import (
	"os"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/consts"
	"github.com/compose-spec/compose-go/v2/types"
)

// noteProfiles notes each profile whose services are not active, and returns these profiles.
func (r *reader) noteProfiles() (inactive []string) {
	services := map[string][]string{}
	for _, name := range r.project.DisabledServiceNames() {
		for _, profile := range r.project.DisabledServices[name].Profiles {
			inactive, services[profile] = appendNew(inactive, profile), append(services[profile], name)
		}
	}
	for _, profile := range inactive {
		all := r.withNeededProfiles(profile)
		advice := "composeProfiles: [" + strings.Join(all, ", ") + "] in pawskind.yaml"
		if os.Getenv(consts.ComposeProfiles) != "" { // it overrides composeProfiles
			advice = consts.ComposeProfiles + "=" + strings.Join(all, ",") + " in the shell"
		}
		r.note(r.lines.find(services[profile][0], "profiles", ""), "The profile %s (%s) is not active. To run it: %s",
			profile, shorten(services[profile]), advice)
		r.notes[len(r.notes)-1].LeftOut = services[profile][0]
	}
	r.noteUnknownProfiles()
	return inactive
}

// withNeededProfiles returns the active profiles with another one, and with those of the services that it depends on.
func (r *reader) withNeededProfiles(profile string) []string {
	all := appendNew(slices.DeleteFunc(slices.Clone(r.project.Profiles), func(active string) bool {
		return r.isUnknownProfile(active) || r.areAlternatives(active, profile)
	}), profile)
	disabled := r.project.DisabledServices
	for i := 0; i < len(all); i++ {
		for _, name := range sortedKeys(disabled) {
			r.budget.Steps(1)
			if !slices.Contains(disabled[name].Profiles, all[i]) {
				continue
			}
			for _, other := range sortedKeys(disabled[name].DependsOn) {
				if needed := disabled[other]; disabled[name].DependsOn[other].Required && !needed.HasProfile(all) {
					all = append(all, needed.Profiles[0])
				}
			}
		}
	}
	return all
}

// areAlternatives reports whether services of an active and an inactive profile have the same host name.
func (r *reader) areAlternatives(active, inactive string) bool {
	hostsOf := func(services types.Services, profile string) (hosts []string) {
		for _, s := range services {
			r.budget.Steps(1)
			if !slices.Contains(s.Profiles, profile) {
				continue
			}
			hosts = append(hosts, s.ContainerName)
			for _, network := range s.Networks {
				if network != nil {
					hosts = append(hosts, network.Aliases...)
				}
			}
		}
		return hosts
	}
	taken := hostsOf(r.project.Services, active)
	return slices.ContainsFunc(hostsOf(r.project.DisabledServices, inactive), func(host string) bool {
		return host != "" && slices.Contains(taken, host)
	})
}

// isUnknownProfile reports whether no service has a profile. A star stands for all.
func (r *reader) isUnknownProfile(name string) bool {
	for _, s := range r.project.AllServices() {
		if slices.Contains(s.Profiles, name) {
			return false
		}
	}
	return name != "*"
}

// noteUnknownProfiles notes the names in composeProfiles that select nothing. Docker Compose accepts them, too.
func (r *reader) noteUnknownProfiles() {
	for _, name := range r.settings.ComposeOptions.Profiles {
		switch own := r.project.AllServices()[name].Profiles; {
		case !r.isUnknownProfile(name):
		case len(own) > 0:
			r.note(place{}, "composeProfiles names the service %s, not a profile. Replace it by %s", name, own[0])
		default:
			r.note(place{}, "composeProfiles names %s, but no service has that profile. Remove it", name)
		}
	}
}
