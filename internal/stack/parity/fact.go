// Package parity compares an environment with its target, such as staging. Both are described by facts: typed values
// with the place where they were found. rules.yaml says what each fact means, which default it has and how much a
// difference matters.
package parity

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

// Fact is one value of an environment.
type Fact struct {
	// Key names the fact, such as postgres.setting.max_connections.
	Key string `json:"fact" mask:"-"`
	// Value is the text of the source. The rule's type says what it means.
	Value string `json:"value" mask:"known"`
	// Source is a file with its line, or a member and what it was asked.
	Source string `json:"source"`
	// Others are members or servers with another value, such as "patroni-2: 200".
	Others []string `json:"others,omitempty"`
	// Default is set if no source names the value: the version, the operator or the image decides.
	Default bool `json:"default,omitempty"`
	// Unread is why the value cannot be read. Such a fact is unknown, and has no default.
	Unread string `json:"unread,omitempty"`
}

// PoolMode is the fact with the mode of a connection pooler in front of PostgreSQL.
const PoolMode = "pooler.mode"

// Unread is a part of a source that could not be read. Facts from it are unknown, never equal.
type Unread struct {
	Source string `json:"source"`
	Reason string `json:"reason"`
}

// Facts describe one environment. The zero value is empty and ready to use.
type Facts struct {
	// Name is staging, production, or what the source is called.
	Name string `json:"name"`
	// Facts are sorted by key.
	Facts []Fact `json:"facts"`
	// Complete are the components whose settings were all read: a setting that is missing has its default.
	Complete []string `json:"complete,omitempty"`
	// Absent are the components and facts that the environment does not have, such as etcd beside a managed database.
	Absent []string `json:"absent,omitempty"`
	Unread []Unread `json:"unread,omitempty"`
	// Behaviour are measured values by scenario and measure, such as leader-kill/writeGapSeconds.
	Behaviour map[string][]float64 `json:"behaviour,omitempty"`
	// Secrets are the names of secrets.
	Secrets []string `json:"secrets,omitempty"`

	// values are the values of secrets by their names. They never leave the process.
	values map[string]string
	// Hidden are further secret values, which are only masked.
	Hidden []string `json:"-" mask:"-"`
}

// Add adds a fact. The first value of a key wins, so sources are read from the most to the least specific.
func (f *Facts) Add(key, value, source string) {
	if _, found := f.index(key); !found {
		f.Set(Fact{Key: key, Value: value, Source: source})
	}
}

// AddDefault adds a value that the version, the operator or the image decides, unless a source names one.
func (f *Facts) AddDefault(key, value, source string) {
	if _, found := f.index(key); !found {
		f.Set(Fact{Key: key, Value: value, Source: source, Default: true})
	}
}

// AddUnread adds a fact that a source sets, but whose value cannot be read.
func (f *Facts) AddUnread(key, source, reason string) {
	if _, found := f.index(key); !found {
		f.Set(Fact{Key: key, Source: source, Unread: reason})
	}
}

// Set adds a fact or replaces it. Secrets in its value are hidden.
func (f *Facts) Set(fact Fact) {
	fact, isFact := f.withoutSecrets(fact)
	if !isFact {
		return
	}
	i, found := f.index(fact.Key)
	if !found {
		f.Facts = slices.Insert(f.Facts, i, fact)
		return
	}
	f.Facts[i] = fact
}

// Get returns the fact with this key.
func (f *Facts) Get(key string) (Fact, bool) {
	i, found := f.index(key)
	if !found {
		return Fact{}, false
	}
	return f.Facts[i], true
}

func (f *Facts) index(key string) (int, bool) {
	return slices.BinarySearchFunc(f.Facts, key, func(a Fact, key string) int { return cmp.Compare(a.Key, key) })
}

// AddSecret adds a secret. Only the name is ever shown or stored.
func (f *Facts) AddSecret(name, value string) {
	if !slices.Contains(f.Secrets, name) {
		f.Secrets = append(f.Secrets, name)
	}
	if f.values == nil {
		f.values = map[string]string{}
	}
	if f.values[name] == "" { // the declaration of a variable has no value yet
		f.values[name] = value
	}
}

// Miss records a part that could not be read.
func (f *Facts) Miss(source, reason string) {
	u := Unread{source, reason}
	if !slices.Contains(f.Unread, u) {
		f.Unread = append(f.Unread, u)
	}
}

// SetComplete records that all settings of a component were read.
func (f *Facts) SetComplete(component string) {
	if !slices.Contains(f.Complete, component) {
		f.Complete = append(f.Complete, component)
	}
}

// SetAbsent records that the environment does not have a component or a fact.
func (f *Facts) SetAbsent(name string) {
	if !slices.Contains(f.Absent, name) {
		f.Absent = append(f.Absent, name)
	}
}

// DoubtRedis makes Redis unknown if it was recorded as absent.
func (f *Facts) DoubtRedis() {
	isRedis := func(component string) bool { return component == "redis" || component == "sentinel" }
	f.Absent = slices.DeleteFunc(slices.Clone(f.Absent), isRedis)
}

// Hides reports whether the environment sets a variable to a value that is not known, not even its URL scheme.
func (f *Facts) Hides(variable string) bool {
	isUnknown := func(value string) bool {
		scheme, _, _ := strings.Cut(value, "://")
		return placeholder.MatchString(scheme)
	}
	if value := f.values[variable]; slices.Contains(f.Secrets, variable) && (value == "" || isUnknown(value)) {
		return true
	}
	return slices.ContainsFunc(f.Facts, func(fact Fact) bool {
		return strings.HasSuffix("."+fact.Key, ".env."+variable) && (fact.Unread != "" || isUnknown(fact.Value))
	})
}

// Merge adds what another source says. Values of f win.
func (f *Facts) Merge(other Facts) {
	for _, fact := range other.Facts {
		if _, found := f.Get(fact.Key); !found {
			f.Set(fact)
		}
	}
	for _, c := range other.Complete {
		f.SetComplete(c)
	}
	for _, name := range other.Absent {
		f.SetAbsent(name)
	}
	for _, u := range other.Unread {
		f.Miss(u.Source, u.Reason)
	}
	for _, name := range other.Secrets {
		f.AddSecret(name, other.values[name])
	}
	f.Hidden = append(f.Hidden, other.Hidden...)
	if len(other.Behaviour) > 0 && f.Behaviour == nil {
		f.Behaviour = map[string][]float64{}
	}
	maps.Copy(f.Behaviour, other.Behaviour)
}

// Describes reports whether there is any fact about a component.
func (f *Facts) Describes(component string) bool {
	i, _ := f.index(component + ".")
	return i < len(f.Facts) && strings.HasPrefix(f.Facts[i].Key, component+".")
}

// Component returns the part of a key that names the component: postgres, or app.backend.
func Component(key string) string {
	parts := strings.SplitN(key, ".", 3)
	if parts[0] == "app" && len(parts) > 1 {
		return parts[0] + "." + parts[1]
	}
	return parts[0]
}
