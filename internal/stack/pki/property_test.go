package pki

import (
	"crypto/rand"
	"fmt"
	mathrand "math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
)

// member simulates a member. It reads its files some time after they were written. A fixed one reads the roots only
// when it restarts.
type member struct {
	fixed         bool
	issued        map[string]Issued
	roots         []byte
	mounted       []byte
	reads, starts time.Time
	// trusting are the Secrets with whose ca.crt it verifies others.
	trusting map[string]Issued
}

// accepts reports whether the member can verify a certificate of the leaf with each ca.crt that is for it.
func (m *member) accepts(now time.Time, certificate []byte, leaf Leaf) bool {
	for file, leaves := range verifiedBy {
		if slices.Contains(leaves, leaf.Name) &&
			!verifies(now, certificate, leaf, pool(certificates(m.trusting[file].Roots))) {
			return false
		}
	}
	return true
}

// fleet is a world with members that read changes late.
type fleet struct {
	*world
	random  *mathrand.Rand
	members []*member
	other   *world
}

func newFleet(t *testing.T, seed uint64) *fleet {
	f := &fleet{world: newWorld(t), other: newWorld(t), random: mathrand.New(mathrand.NewPCG(seed, 0))}
	f.plan()
	f.other.plan()
	for i := range 4 {
		f.members = append(f.members, &member{
			fixed: i%2 == 0, issued: f.issued, trusting: f.issued, roots: f.authority.Roots, mounted: f.authority.Roots,
		})
	}
	return f
}

// step makes a plan, and chooses when each member reads the result.
func (f *fleet) step() {
	f.unsettled = false
	for _, m := range f.members {
		f.unsettled = f.unsettled || (m.fixed && string(m.roots) != string(f.authority.Roots))
	}
	roots := string(f.authority.Roots)
	out := f.plan()
	changed := len(out.Steps) > 0 || string(f.authority.Roots) != roots
	for _, m := range f.members {
		if changed && m.reads.IsZero() {
			m.reads = f.now.Add(time.Duration(f.random.Int64N(int64(SecretPropagation))))
		}
		if m.fixed && string(m.roots) != string(f.authority.Roots) && m.starts.IsZero() {
			m.starts = f.now.Add(time.Duration(f.random.Int64N(int64(3 * SecretPropagation))))
		}
	}
}

// advance advances the clock and lets the members read what is due.
func (f *fleet) advance(d time.Duration) {
	f.now = f.now.Add(d)
	for _, m := range f.members {
		if !m.reads.IsZero() && !f.now.Before(m.reads) {
			m.issued, m.mounted, m.reads = f.issued, f.authority.Roots, time.Time{}
			if !m.fixed {
				m.roots, m.trusting = m.mounted, m.issued
			}
		}
		if !m.starts.IsZero() && !f.now.Before(m.starts) {
			// A pod that starts gets the current files.
			m.issued, m.mounted, m.roots, m.starts = f.issued, f.authority.Roots, f.authority.Roots, time.Time{}
			m.trusting = f.issued
		}
	}
}

// event is a random change by a user, or a failure.
func (f *fleet) event() string {
	leaves := Leaves(f.env)
	leaf := leaves[f.random.IntN(len(leaves))]
	switch f.random.IntN(8) {
	case 0:
		f.renew[leaf.Name] = f.now
		return "renew " + leaf.Name
	case 1, 2:
		f.renew[CA] = f.now
		return "rotate the CA"
	case 3:
		pair, err := Maker{rand.Reader}.authority(f.now, "company")
		require.NoError(f.t, err)
		f.ca = &pair
		return "supply a CA"
	case 4:
		f.ca = nil
		return "withdraw the CA"
	case 5:
		f.other.now = f.now
		f.other.renew[leaf.Name] = f.now
		if f.random.IntN(2) == 0 { // else the same CA, which may be trusted for another certificate
			f.other.authority = Authority{}
		}
		f.other.plan()
		f.supply(leaf.Name)
		return "supply a certificate for " + leaf.Name
	case 6:
		f.env.Spec.TLS.Certificates = v1alpha1.SuppliedCertificates{}
		clear(f.supplied)
		return "withdraw the certificates"
	default:
		f.authority.Current.Key = []byte("lost")
		return "lose the CA's key"
	}
}

func (f *fleet) supply(name string) {
	all := &f.env.Spec.TLS.Certificates
	*map[string]**v1alpha1.SuppliedCertificate{
		Etcd: &all.Etcd, EtcdPeer: &all.EtcdPeer, Postgres: &all.Postgres,
		PostgresClient: &all.PostgresClient, Patroni: &all.Patroni, Redis: &all.Redis,
	}[name] = supplied("theirs")
	f.supplied[name] = f.other.issued[name]
}

func TestPlan_NoMemberRefusesAnother(t *testing.T) {
	for seed := range uint64(6) {
		f := newFleet(t, seed)
		var story []string
		checked := map[string]bool{}
		promotions := 0
		for range 120 {
			if f.random.IntN(12) == 0 {
				story = append(story, f.now.Sub(start).String()+": "+f.event())
			}
			ca := string(f.authority.Current.Certificate)
			f.step()
			if string(f.authority.Current.Certificate) != ca {
				promotions++
				story = append(story, f.now.Sub(start).String()+": another CA signs")
			}
			f.advance(time.Duration(f.random.Int64N(int64(SecretPropagation))))
			for m, client := range f.members {
				for n, server := range f.members {
					for _, leaf := range Leaves(f.env) {
						key := leaf.Name + string(server.issued[leaf.Name].Certificate) + string(client.roots)
						if checked[key] {
							continue
						}
						checked[key] = true
						require.True(
							t,
							client.accepts(f.now, server.issued[leaf.Name].Certificate, leaf),
							fmt.Sprintf(
								"seed %d at %s: member %d refuses %s of member %d; %q",
								seed,
								f.now.Sub(start),
								m,
								leaf.Name,
								n,
								story,
							),
						)
					}
				}
			}
		}
		require.Positive(t, promotions+len(story))
		requireSettled(t, f, seed, story)
	}
}

// requireSettled requires that one CA is left after a time without events.
func requireSettled(t *testing.T, f *fleet, seed uint64, story []string) {
	t.Helper()
	for range 60 {
		f.step()
		f.advance(SecretPropagation)
	}
	out := f.plan()
	require.Empty(t, out.Problems, "seed %d", seed)
	require.False(t, out.Rotating, "seed %d: %d roots, %q", seed, len(certificates(f.authority.Roots)), story)
	require.Empty(t, out.Steps)
}
