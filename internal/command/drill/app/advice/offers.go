package advice

import (
	"regexp"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"

	"github.com/paws360/pawskind/internal/command/drill/app/result"
)

// Offer is an entry that may cure a finding.
type Offer struct {
	Entry
	// Library is the name of the one that the entry belongs to.
	Library string
	// Untested is set if no test has it beneath the library that the app uses. It counts only once it is confirmed.
	Untested bool
}

// Offers returns the entries for a cause, the most specific first.
func Offers(libraries []Library, database string, c Client, cause result.Cause) (offers []Offer) {
	add := func(u Used, untested bool) {
		for _, e := range u.Advice {
			if e.Cause == cause && (e.Driver == "" || e.Driver == c.Driver.Name) && e.holdsFor(u.Version) &&
				(!untested || e.Parameters != "") &&
				!slices.ContainsFunc(offers, func(o Offer) bool { return o.Parameters == e.Parameters && o.Code == e.Code }) {
				offers = append(offers, Offer{Entry: e, Library: u.Name, Untested: untested})
			}
		}
	}
	for _, owner := range c.Owners {
		add(owner, len(c.Owners) > 1)
	}
	add(c.Driver, len(c.Owners) > 0)
	for _, l := range libraries {
		if l.Database == database && len(l.Packages) == 0 && (!l.OwnCommands || len(c.Owners) == 0) {
			add(Used{Library: l}, false)
		}
	}
	return offers
}

var release = regexp.MustCompile(`^\d+(\.\d+){0,2}`)

// holdsFor reports whether the entry is for a version. An unknown one is taken for the newest.
func (e Entry) holdsFor(version string) bool {
	constraint, err := semver.NewConstraint(e.Versions)
	if err != nil { // the entry is for the database itself
		return true
	}
	used, err := semver.NewVersion(release.FindString(version))
	if err != nil {
		return !strings.Contains(e.Versions, "<")
	}
	return constraint.Check(used)
}

// TestedOn describes the entry's test app. If the fix is an upgrade, it names the version before that upgrade.
func (o Offer) TestedOn() string {
	uses := o.Library + " " + o.Tested
	if o.Versions == allVersions {
		uses = "Python and " + uses
	}
	return "tested on another app that had " + uses
}

// Likely returns the advice for an app on which the offer was not tried.
func (o Offer) Likely() result.Advice {
	a := result.Advice{
		Fix: o.Fix, Code: strings.TrimRight(o.Code, "\n"), Price: o.Price, Source: o.Source, Confidence: result.Likely,
		Proof: o.TestedOn(),
	}
	if o.Parameters != "" {
		a.Fix = "add " + o.Parameters + " to the URL of its connection, or set these as its options"
	}
	return a
}
