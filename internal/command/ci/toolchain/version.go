package toolchain

import (
	"regexp"
	"slices"

	"github.com/Masterminds/semver/v3"
)

// Choose selects an installed version if the PATH has none that satisfies the request. have is the
// version on the PATH, or "". Choose prefers the newest version that satisfies the request, then
// the oldest one that is newer than requested. It returns false if the version on the PATH is at
// least as suitable.
func Choose(all []Installed, requested, have string) (Installed, bool) {
	byVersion := func(a, b Installed) int { return order(a.Version, b.Version) }
	fitting := slices.DeleteFunc(slices.Clone(all), func(i Installed) bool { return !Satisfies(i.Version, requested) })
	if len(fitting) > 0 {
		return slices.MaxFunc(fitting, byVersion), true
	}
	newer := slices.DeleteFunc(slices.Clone(all), func(i Installed) bool {
		return order(i.Version, requested) <= 0 || order(have, requested) >= 0 && order(i.Version, have) >= 0
	})
	if len(newer) > 0 {
		return slices.MinFunc(newer, byVersion), true
	}
	return Installed{}, false
}

// Satisfies reports whether a version meets a request: a prefix (1.26, 21, 3.x), a range (^, ~,
// >=), or a word such as stable, which any version meets.
func Satisfies(have, requested string) bool {
	number := numbers.FindString(requested)
	if number == "" {
		return true
	}
	wanted, err := semver.NewConstraint(requested)
	if err != nil { // for example lts/20 or 1.8.0_292
		wanted, err = semver.NewConstraint(number)
	}
	return err == nil && wanted.Check(parse(have))
}

// Newer reports whether a version has the same minor version as requested and is not older. Files such
// as go.mod request a minimum version in this sense.
func Newer(have, requested string) bool {
	number := numbers.FindString(requested)
	return number != "" && Satisfies(have, "~"+number)
}

// order returns a negative number, 0 or a positive number if a is older than, equal to or newer
// than b.
func order(a, b string) int { return parse(a).Compare(parse(b)) }

// numbers matches the first three numbers of a version. Tools add others, such as 1.8.0_292.
var numbers = regexp.MustCompile(`[0-9]+(?:\.[0-9]+){0,2}`)

func parse(version string) *semver.Version {
	v, err := semver.NewVersion(numbers.FindString(version))
	if err != nil {
		return semver.New(0, 0, 0, "", "")
	}
	return v
}
