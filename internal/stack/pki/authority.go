package pki

import (
	"bytes"
	"crypto/x509"
	"slices"
	"time"
)

// SecretPropagation is how long it can take until every pod has a changed Secret. kubelet checks once a minute, or a
// little later.
const SecretPropagation = 2 * time.Minute

// Authority is the state of an environment's CAs.
type Authority struct {
	// Current signs certificates. Next is published to the members and will sign when all of them trust it.
	Current, Next Pair
	// Roots are all trusted roots, as PEM: the current and the next CA, former CAs that signed certificates in use, and
	// the roots of supplied certificates.
	Roots []byte
	State State
}

// State is what cannot be read from the certificates themselves.
type State struct {
	// Published is the time since when each root is published. The key is the root's fingerprint if it is trusted for
	// every certificate, else its scopes.
	Published map[string]time.Time `json:"published,omitempty"`
	// Changed is when a certificate was last replaced.
	Changed time.Time `json:"changed,omitzero"`
	// Supplied and NextSupplied are set if the current or the next CA was supplied by the user.
	Supplied     bool `json:"supplied,omitempty"`
	NextSupplied bool `json:"nextSupplied,omitempty"`
}

// planner creates one plan.
type planner struct {
	Maker
	in  Input
	out *Output
	// ca is the certificate in Current.
	ca *x509.Certificate
	// fresh is set if there are no members yet that could refuse a certificate.
	fresh bool
}

// ensureCA makes sure that there is a CA that can sign, and starts or continues a rotation.
func (p *planner) ensureCA() error {
	supplied := p.suppliedCA()
	a := &p.out.Authority
	var reason Reason
	reason, p.ca = usable(p.in.Now, a.Current)
	if p.ca == nil {
		return p.replace(reason, supplied)
	}
	if len(a.Next.Certificate) == 0 {
		why, message := p.rotation(reason, supplied)
		if why == "" {
			return nil
		}
		if err := p.prepareNext(supplied); err != nil {
			return err
		}
		p.step(CA, why, "CA rotation started: "+message)
	}
	return p.activateNext(supplied)
}

// suppliedCA returns the CA that the user supplied, if it can be used.
func (p *planner) suppliedCA() *Pair {
	if p.in.CA == nil {
		return nil
	}
	if reason, message := UnfitCA(p.in.Now, *p.in.CA); reason != "" {
		p.problem(ProblemCA, "the CA of spec.tls.caSecretRef is not used: "+message)
		return nil
	}
	return p.in.CA
}

// usable returns the certificate of a CA, or nil if the CA must be replaced at once. The reason is also set if only
// the key is unusable.
func usable(now time.Time, pair Pair) (Reason, *x509.Certificate) {
	switch cert, _, err := pair.open(); {
	case len(pair.Certificate) == 0:
		return Missing, nil
	case cert == nil:
		return Unparsable, nil
	case now.After(cert.NotAfter):
		return Expired, nil
	case err != nil:
		return KeyMismatch, cert
	default:
		return "", cert
	}
}

// replace replaces a CA that is lost. Members do not trust the new one yet, but the old one can no longer verify
// anything.
func (p *planner) replace(why Reason, supplied *Pair) error {
	a := &p.out.Authority
	if reason, next := usable(p.in.Now, a.Next); next == nil || reason != "" {
		if err := p.prepareNext(supplied); err != nil {
			return err
		}
	}
	a.Current, a.Next = a.Next, Pair{}
	a.State.Supplied, a.State.NextSupplied = a.State.NextSupplied, false
	_, p.ca = usable(p.in.Now, a.Current)
	p.step(CA, why, "the environment has a new CA")
	return nil
}

// prepareNext sets the next CA: the supplied one, or else a new one.
func (p *planner) prepareNext(supplied *Pair) error {
	a := &p.out.Authority
	if supplied != nil {
		a.Next, a.State.NextSupplied = *supplied, true
		return nil
	}
	var err error
	a.Next, err = p.authority(p.in.Now, p.in.Environment)
	a.State.NextSupplied = false
	return err
}

// rotation returns why a CA rotation must start, or an empty reason. A rotation does not start before the former CA
// of the previous one is no longer trusted.
func (p *planner) rotation(broken Reason, supplied *Pair) (Reason, string) {
	a := p.out.Authority
	switch {
	case broken != "":
		return broken, "the current CA's key does not match its certificate"
	case p.in.trustsFormerCA(a):
		return "", ""
	case supplied != nil && !supplied.equal(a.Current):
		return Supplied, "spec.tls.caSecretRef names another CA"
	case p.in.CA == nil && a.State.Supplied:
		return Supplied, "spec.tls.caSecretRef no longer names the current CA"
	case p.in.CA == nil && isRequested(p.in.Now, p.in.Renew[CA], p.ca):
		return Asked, "requested"
	case p.in.CA == nil && !p.in.Now.Before(renewal(p.ca)):
		return Due, "the current CA is in the last third of its life"
	}
	return "", ""
}

// activateNext makes the next CA the current one when every member trusts it. If another next CA is wanted in the
// meantime, it replaces that one, which has signed nothing yet.
func (p *planner) activateNext(supplied *Pair) error {
	a := &p.out.Authority
	reason, next := usable(p.in.Now, a.Next)
	if next == nil || reason != "" || (supplied != nil && !supplied.equal(a.Next)) ||
		(p.in.CA == nil && a.State.NextSupplied) {
		if err := p.prepareNext(supplied); err != nil {
			return err
		}
		p.step(CA, Supplied, "CA rotation restarted with another CA")
		_, next = usable(p.in.Now, a.Next)
	}
	if !p.known(fingerprint(next)) {
		return nil
	}
	a.Current, a.Next = a.Next, Pair{}
	a.State.Supplied, a.State.NextSupplied = a.State.NextSupplied, false
	p.ca = next
	p.step(CA, Asked, "CA rotation: every member trusts the new CA, which signs from now on")
	return nil
}

// known reports whether every member has read the root with this key in State.Published.
func (p *planner) known(key string) bool {
	if p.fresh {
		return true
	}
	since, published := p.in.Authority.State.Published[key]
	return published && p.in.Settled && p.in.Now.Sub(since) >= SecretPropagation
}

// unread reports whether members still have to restart to read the roots. At the first start there are no members yet.
func (p *planner) unread() bool {
	before := p.in.Authority.Roots
	return len(before) > 0 && (!p.in.Settled || !bytes.Equal(before, p.out.Authority.Roots))
}

// roots updates the trusted roots. These are the current and the next CA, the supplied roots (by the name of the
// leaf), and every other root that signed a certificate in use, until each member has a newer certificate.
func (p *planner) roots(supplied map[string][]*x509.Certificate) {
	a := &p.out.Authority
	var list []*x509.Certificate
	add := func(c *x509.Certificate) {
		if c != nil && !p.in.Now.After(c.NotAfter) && !slices.ContainsFunc(list, c.Equal) {
			list = append(list, c)
		}
	}
	_, next := usable(p.in.Now, a.Next)
	add(p.ca)
	add(next)
	signing := len(list)
	for _, leaf := range p.in.Leaves {
		for _, c := range supplied[leaf.Name] {
			add(c)
		}
	}
	inForce := len(list)
	gone := p.in.Settled && !p.in.RestartPending && p.in.Now.Sub(a.State.Changed) >= SecretPropagation
	for _, c := range certificates(a.Roots) {
		if !gone || p.signed(c) {
			add(c)
		} else if !slices.ContainsFunc(list[:inForce], c.Equal) {
			p.step(
				CA,
				OtherCA,
				"CA rotation finished: no certificate of the old CA "+fingerprint(c)+
					" is left, and it is no longer trusted",
			)
		}
	}
	since := map[string]time.Time{}
	for i, c := range list {
		keys := []string{fingerprint(c)}
		if i >= signing {
			keys = p.keys(c, supplied, gone)
		}
		for _, key := range keys {
			since[key] = a.State.published(key, p.in.Now)
		}
	}
	a.State.Published = since
	before := certificates(a.Roots)
	isNew := func(c *x509.Certificate) bool { return !slices.ContainsFunc(before, c.Equal) }
	if len(list) == len(before) && !slices.ContainsFunc(list, isNew) {
		list = before // another order would restart the members
	}
	a.Roots = a.State.encode(list)
}

// signed reports whether the root is needed to verify a certificate in use.
func (p *planner) signed(root *x509.Certificate) bool {
	for _, leaf := range p.in.Leaves {
		if verifies(p.in.Now, p.out.Secrets[leaf.Name].Certificate, leaf, pool([]*x509.Certificate{root})) {
			return true
		}
	}
	return false
}

// trustsFormerCA reports whether a former CA is still trusted.
func (in Input) trustsFormerCA(a Authority) bool {
	for _, c := range certificates(a.Roots) {
		former := !slices.ContainsFunc(certificates(a.Current.Certificate), c.Equal) &&
			!slices.ContainsFunc(certificates(a.Next.Certificate), c.Equal)
		supplied := false
		for _, s := range in.Supplied {
			supplied = supplied || slices.ContainsFunc(certificates(s.Roots), c.Equal)
		}
		if former && !supplied {
			return true
		}
	}
	return false
}
