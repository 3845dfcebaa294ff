package rotation

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/naming"
)

// all returns secrets whose values end with the given text.
func all(version string) map[string][]byte {
	data := map[string][]byte{}
	for _, key := range naming.RequiredKeys() {
		data[key] = []byte(key + " " + version)
	}
	return data
}

func TestRotation(t *testing.T) {
	s := NewState(all("1"))
	require.Equal(t, InForce, s.Phase)
	_, begun := s.Announce(all("1"))
	require.False(t, begun, "the wanted secrets are the current ones")

	s, begun = s.Announce(all("2"))
	require.True(t, begun)
	require.Equal(t, Announced, s.Phase)
	require.Equal(t, "REDIS_PASSWORD 1", s.Password(naming.KeyRedisPassword), "clients use the old ones")
	require.Equal(
		t,
		[]string{"REDIS_PASSWORD 1", "REDIS_PASSWORD 2"},
		s.AcceptedPasswords(naming.KeyRedisPassword),
		"servers accept both",
	)

	s = s.Switch()
	require.Equal(t, Switched, s.Phase)
	require.Equal(t, []string{"REDIS_PASSWORD 2", "REDIS_PASSWORD 1"}, s.AcceptedPasswords(naming.KeyRedisPassword))
	require.Equal(
		t,
		[]string{"POSTGRES_PASSWORD 2", "POSTGRES_PASSWORD 1"},
		s.CurrentAndPrevious(naming.KeyPostgresPassword),
		"the server may still have the old one",
	)

	s = s.Retire()
	require.Equal(t, []string{"REDIS_PASSWORD 2"}, s.AcceptedPasswords(naming.KeyRedisPassword))
	s = s.Finish()
	require.Equal(t, InForce, s.Phase)
	require.False(t, s.Differs(all("2")))
	require.Empty(t, s.Names())
}

func TestAnnounce_RotatesOnlyChangedSecrets(t *testing.T) {
	wanted := all("1")
	wanted[naming.KeyJWTSecret] = []byte("other")
	s, begun := NewState(all("1")).Announce(wanted)
	require.True(t, begun)
	require.Equal(t, []string{naming.KeyJWTSecret}, s.Names())
	s = s.Switch()
	require.Equal(t, map[string]int{naming.KeyJWTSecret: 1}, s.Versions)
	require.Equal(t, "paws360", s.Users[naming.KeyDatabaseUser], "its password does not change")
}

func TestSwitch_AlternatesUsers(t *testing.T) {
	s := NewState(all("0"))
	for round, want := range []string{"paws360_b", "paws360", "paws360_b"} {
		next, _ := s.Announce(all(fmt.Sprint(round + 1)))
		require.Equal(t, want, next.InactiveUser(Pairs()[0]))
		s = next.Switch().Retire().Finish()
		require.Equal(t, want, s.Users[naming.KeyDatabaseUser])
	}
}

// The wanted secrets can change at any time.
func TestAnnounce_WaitsForTheEndOfARotation(t *testing.T) {
	s, _ := NewState(all("1")).Announce(all("2"))
	_, begun := s.Announce(all("3"))
	require.False(t, begun)
	s = s.Switch()
	_, begun = s.Announce(all("1"))
	require.False(t, begun, "also if the old ones are wanted again")
	s, begun = s.Retire().Finish().Announce(all("1"))
	require.True(t, begun)
	require.Equal(t, "POSTGRES_PASSWORD 1", s.Switch().Password(naming.KeyPostgresPassword))
}

// The data of a cluster that was deleted during a rotation has the old secrets or the new ones.
func TestNewState_ContinuesAnUnfinishedRotation(t *testing.T) {
	wanted := all("2")
	wanted[naming.KeyPostgresPassword+naming.SuffixPrevious] = []byte("POSTGRES_PASSWORD 1")
	wanted[naming.KeyRedisPassword+naming.SuffixPrevious] = wanted[naming.KeyRedisPassword]
	s := NewState(wanted)
	require.Equal(t, Switched, s.Phase)
	require.Equal(t, []string{naming.KeyPostgresPassword}, s.Names(), "the other one has not changed")
	require.Equal(
		t,
		[]string{"POSTGRES_PASSWORD 2", "POSTGRES_PASSWORD 1"},
		s.CurrentAndPrevious(naming.KeyPostgresPassword),
	)
}

func TestRead_RestoresTheState(t *testing.T) {
	s, _ := NewState(all("1")).Announce(all("2"))
	for _, state := range []State{
		NewState(all("1")), s, s.Switch(), s.Switch().Retire(), s.Switch().Retire().Finish(),
	} {
		require.Equal(t, state, Read(state.Data()))
	}
	require.NotContains(
		t,
		NewState(map[string][]byte{"POSTGRES_APP_USER": []byte("postgres")}).Values,
		"POSTGRES_APP_USER",
		"only the operator sets user names",
	)
}

// server simulates servers with the passwords that they accept.
type server struct {
	accepted []string
	logins   map[string]string // of a pair's two users
}

// Every client can log in at any time, even if the operator restarts between two steps. Clients read the Secret at
// any later time, and servers get their passwords at any time in a phase, but before the next phase.
func TestRotation_NoClientIsRefused(t *testing.T) {
	pair, other := Pairs()[0], naming.KeyRedisPassword
	for seed := range uint64(200) {
		random := rand.New(rand.NewPCG(seed, 1))
		s := NewState(all("0"))
		redis := server{accepted: s.AcceptedPasswords(other)}
		postgres := server{logins: map[string]string{pair.Base: s.Password(pair.Key)}}
		type client struct{ redis, user, password string }
		current := func() client {
			return client{s.Password(other), s.Users[pair.UserKey], s.Password(pair.Key)}
		}
		clients := []client{current(), current()}
		updateServers := func() {
			redis.accepted = s.AcceptedPasswords(other)
			switch s.Phase {
			case Announced:
				postgres.logins[s.InactiveUser(pair)] = string(s.Next[pair.Key])
			case Retiring:
				postgres.logins[pair.Base] = s.Password(pair.Key)
				if s.Users[pair.UserKey] == pair.Base {
					delete(postgres.logins, pair.Other)
				}
			}
		}
		check := func() {
			for _, c := range clients {
				require.Contains(t, redis.accepted, c.redis, "seed %d, %s", seed, s.Phase)
				require.Equal(t, c.password, postgres.logins[c.user], "seed %d, %s", seed, s.Phase)
			}
		}
		for step := range 40 {
			// The operator may update the servers repeatedly, and some clients read the Secret.
			for range random.IntN(3) {
				updateServers()
				check()
			}
			if random.IntN(2) == 0 {
				clients[random.IntN(2)] = current()
			}
			check()
			s = Read(s.Data()) // as after a restart of the operator
			updateServers()
			switch s.Phase {
			case InForce:
				s, _ = s.Announce(all(fmt.Sprint(step)))
			case Announced:
				s = s.Switch()
			case Switched:
				clients = []client{current(), current()}
				s = s.Retire()
			default:
				s = s.Finish()
			}
			check()
		}
	}
}
