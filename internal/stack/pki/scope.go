package pki

import (
	"crypto/x509"
	"slices"
	"strings"
	"time"
)

// verifiedBy lists the certificates that a member verifies with the ca.crt of each of its own certificates. That
// ca.crt has the environment's CAs and the roots that were supplied with these certificates, but no others: a
// company's CA that signed the certificate of PostgreSQL must not be able to add a member to etcd.
var verifiedBy = map[string][]string{
	Etcd:           {Etcd},
	EtcdPeer:       {EtcdPeer},
	Postgres:       {PostgresClient},
	PostgresClient: {Postgres},
	Patroni:        {Patroni, Etcd},
	Redis:          {Redis},
}

// scope returns the key in State.Published of a root that is trusted for one leaf only.
func scope(root *x509.Certificate, leaf string) string { return fingerprint(root) + "@" + leaf }

// keys returns the keys in State.Published of a root that is neither the current nor the next CA. A root that was
// supplied with certificates has one key for each of them. A former CA of the environment is trusted for everything
// until no other certificate is signed by it.
func (p *planner) keys(root *x509.Certificate, supplied map[string][]*x509.Certificate, gone bool) []string {
	published := p.in.Authority.State.Published
	var scopes []string
	outside := false // it signed a certificate with which it was not supplied
	for _, leaf := range p.in.Leaves {
		key := scope(root, leaf.Name)
		inUse := verifies(p.in.Now, p.out.Secrets[leaf.Name].Certificate, leaf, pool([]*x509.Certificate{root}))
		_, before := published[key]
		switch {
		case slices.ContainsFunc(supplied[leaf.Name], root.Equal), before && (inUse || !gone):
			scopes = append(scopes, key)
		case inUse:
			outside = true
		}
	}
	_, everywhere := published[fingerprint(root)]
	if len(scopes) == 0 || everywhere && (outside || !gone) {
		return []string{fingerprint(root)}
	}
	return scopes
}

// published returns the time since when a root is published under the key. A root that was trusted for everything
// counts as published for each leaf.
func (s State) published(key string, now time.Time) time.Time {
	id, _, _ := strings.Cut(key, "@")
	for _, k := range []string{key, id} {
		if since, ok := s.Published[k]; ok && !since.After(now) {
			return since
		}
	}
	return now
}

// scopes returns the leaves that the root is trusted for; none means all.
func (s State) scopes(root *x509.Certificate) []string {
	id := fingerprint(root)
	if _, everywhere := s.Published[id]; everywhere {
		return nil
	}
	var list []string
	for key := range s.Published {
		if leaf, ok := strings.CutPrefix(key, id+"@"); ok {
			list = append(list, leaf)
		}
	}
	slices.Sort(list)
	return list
}

// encode returns the roots as PEM, with a comment before each one that is not trusted for everything. Members restart
// when this text changes, so they also restart when only a scope changes.
func (s State) encode(roots []*x509.Certificate) []byte {
	var text []byte
	for _, root := range roots {
		if scopes := s.scopes(root); len(scopes) > 0 {
			text = append(text, "# trusted only for "+strings.Join(scopes, ", ")+"\n"...)
		}
		text = append(text, encode(root)...)
	}
	return text
}

// trustedFor returns the roots that are trusted for these leaves, as PEM.
func (a Authority) trustedFor(leaves ...string) []byte {
	return encode(slices.DeleteFunc(certificates(a.Roots), func(root *x509.Certificate) bool {
		scopes := a.State.scopes(root)
		return len(scopes) > 0 &&
			!slices.ContainsFunc(leaves, func(leaf string) bool { return slices.Contains(scopes, leaf) })
	})...)
}
