// Package rotation replaces an environment's secrets in steps, while clients and servers keep working. It only
// computes the states; the operator does what a step requires and stores the result in a Secret.
package rotation

import (
	"bytes"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/etcd"
)

// Phase is the phase of a rotation. Each phase begins with one write of the Secret. Its actions can be repeated, so an
// operator that restarts continues with the current phase.
type Phase string

const (
	// InForce: there is one set of secrets and no rotation.
	InForce Phase = "InForce"
	// Announced: servers that support it also accept the next secrets.
	Announced Phase = "Announced"
	// Switched: the next secrets have become the current ones. Clients start to use them, and servers that support only
	// one password get it. The previous secrets are still valid.
	Switched Phase = "Switched"
	// Retiring: no client uses the previous secrets any more, and servers stop accepting them.
	Retiring Phase = "Retiring"
)

const (
	keyPhase      = "rotation.phase"
	suffixVersion = ".version"
)

// Pair is two users of a server that alternate, because a user can have only one password there.
type Pair struct {
	// Key is the key of the password, and UserKey that of the active user's name.
	Key, UserKey string
	// Base is the user that people log in as. Outside of a rotation the current password is valid for it, too.
	Base, Other string
}

// Pairs returns all pairs of users.
func Pairs() []Pair {
	return []Pair{
		{naming.KeyDatabasePassword, naming.KeyDatabaseUser, naming.DatabaseUser, naming.DatabaseUser + "_b"},
		{naming.KeyEtcdPatroniPassword, naming.KeyEtcdPatroniUser, etcd.PatroniUser, etcd.PatroniUser + "-b"},
		{naming.KeyEtcdAppPassword, naming.KeyEtcdAppUser, etcd.AppUser, etcd.AppUser + "-b"},
	}
}

// State is the state of an environment's secrets.
type State struct {
	Phase Phase
	// Serial is the number of changes.
	Serial int
	// Values are the current secrets. During a rotation, Next are those to come and Previous those before.
	Values, Next, Previous map[string][]byte
	// Versions are how often each secret was replaced.
	Versions map[string]int
	// Users are the active users, by Pair.UserKey.
	Users map[string]string
}

// NewState returns the first state of an environment, with the wanted secrets as the current ones. wanted also has
// previous secrets if the data comes from an environment that was deleted during a rotation. Then that rotation
// continues.
func NewState(wanted map[string][]byte) State {
	s := State{
		Phase: InForce, Serial: 1, Values: values(wanted), Next: map[string][]byte{}, Previous: map[string][]byte{},
		Versions: map[string]int{}, Users: map[string]string{},
	}
	for _, p := range Pairs() {
		s.Users[p.UserKey] = p.Base
	}
	for key, value := range wanted {
		name, found := strings.CutSuffix(key, naming.SuffixPrevious)
		if found && len(value) > 0 && !bytes.Equal(s.Values[name], value) {
			s.Phase, s.Previous[name] = Switched, value
		}
	}
	return s
}

var plainKey = regexp.MustCompile(`^[A-Za-z_][A-Za-z0-9_]*$`)

// values returns the secrets in data. It leaves out the user names, which only the operator sets.
func values(data map[string][]byte) map[string][]byte {
	out := map[string][]byte{}
	for key, value := range data {
		if plainKey.MatchString(key) && !slices.ContainsFunc(Pairs(), func(p Pair) bool { return p.UserKey == key }) {
			out[key] = value
		}
	}
	return out
}

// Read decodes the state from the Secret.
func Read(data map[string][]byte) State {
	s := State{
		Phase: Phase(data[keyPhase]), Values: values(data), Next: map[string][]byte{}, Previous: map[string][]byte{},
		Versions: map[string]int{}, Users: map[string]string{},
	}
	s.Serial, _ = strconv.Atoi(string(data[naming.KeySerial]))
	for key, value := range data {
		if name, found := strings.CutSuffix(key, naming.SuffixNext); found {
			s.Next[name] = value
		} else if name, found := strings.CutSuffix(key, naming.SuffixPrevious); found {
			s.Previous[name] = value
		} else if name, found := strings.CutSuffix(key, suffixVersion); found {
			s.Versions[name], _ = strconv.Atoi(string(value))
		}
	}
	for _, p := range Pairs() {
		s.Users[p.UserKey] = string(data[p.UserKey])
	}
	return s
}

// Data encodes the state for the Secret.
func (s State) Data() map[string][]byte {
	data := maps.Clone(s.Values)
	data[keyPhase], data[naming.KeySerial] = []byte(s.Phase), []byte(strconv.Itoa(s.Serial))
	for key, value := range s.Next {
		data[key+naming.SuffixNext] = value
	}
	for key, value := range s.Previous {
		data[key+naming.SuffixPrevious] = value
	}
	for key, version := range s.Versions {
		data[key+suffixVersion] = []byte(strconv.Itoa(version))
	}
	for key, user := range s.Users {
		data[key] = []byte(user)
	}
	return data
}

// Announce starts a rotation if the wanted secrets differ from the current ones. During a rotation it changes
// nothing: the new secrets have to wait for its end.
func (s State) Announce(wanted map[string][]byte) (State, bool) {
	next := s.differing(wanted)
	if s.Phase != InForce || len(next) == 0 {
		return s, false
	}
	s.Phase, s.Next = Announced, next
	return s.changed(), true
}

// Differs reports whether the wanted secrets differ from the current ones.
func (s State) Differs(wanted map[string][]byte) bool { return len(s.differing(wanted)) > 0 }

func (s State) differing(wanted map[string][]byte) map[string][]byte {
	next := map[string][]byte{}
	for key, value := range values(wanted) {
		if len(value) > 0 && !bytes.Equal(s.Values[key], value) {
			next[key] = value
		}
	}
	return next
}

// Switch makes the next secrets the current ones.
func (s State) Switch() State {
	s.Phase, s.Previous = Switched, map[string][]byte{}
	s.Values, s.Versions, s.Users = maps.Clone(s.Values), maps.Clone(s.Versions), maps.Clone(s.Users)
	for key, value := range s.Next {
		if len(s.Values[key]) > 0 {
			s.Previous[key] = s.Values[key]
		}
		s.Values[key] = value
		s.Versions[key]++
	}
	for _, p := range Pairs() {
		if s.rotates(p.Key) {
			s.Users[p.UserKey] = s.InactiveUser(p)
		}
	}
	s.Next = map[string][]byte{}
	return s.changed()
}

// Retire drops the previous secrets.
func (s State) Retire() State {
	s.Phase, s.Previous = Retiring, map[string][]byte{}
	return s.changed()
}

// Finish ends the rotation.
func (s State) Finish() State {
	s.Phase = InForce
	return s.changed()
}

func (s State) changed() State {
	s.Serial++
	return s
}

// rotates reports whether the rotation replaces this secret.
func (s State) rotates(key string) bool { return len(s.Next[key]) > 0 }

// InactiveUser returns the user of the pair that is not in use.
func (s State) InactiveUser(p Pair) string {
	if s.Users[p.UserKey] == p.Base {
		return p.Other
	}
	return p.Base
}

// Names returns the keys of the secrets that the rotation replaces.
func (s State) Names() []string {
	names := slices.Collect(maps.Keys(s.Next))
	return slices.Sorted(slices.Values(slices.AppendSeq(names, maps.Keys(s.Previous))))
}

// Password returns the current value of a secret.
func (s State) Password(key string) string { return string(s.Values[key]) }

// CurrentAndPrevious returns the passwords to try at a server that accepts only one: the current one and, during a
// rotation, the previous one.
func (s State) CurrentAndPrevious(key string) []string {
	list := []string{s.Password(key)}
	if previous := string(s.Previous[key]); previous != "" {
		list = append(list, previous)
	}
	return list
}

// AcceptedPasswords returns all passwords that servers must accept now.
func (s State) AcceptedPasswords(key string) []string {
	list := s.CurrentAndPrevious(key)
	if next := string(s.Next[key]); next != "" {
		list = append(list, next)
	}
	return list
}
