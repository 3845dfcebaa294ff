package pki

import (
	"crypto/x509"
	"time"
)

// Input is the current state, from which a plan is made.
type Input struct {
	Now time.Time
	// Environment is namespace/name.
	Environment string
	Leaves      []Leaf
	// Authority and Issued are the content of the Secrets now.
	Authority Authority
	Issued    map[string]Issued
	// CA is the CA that the user supplied, and Supplied are supplied certificates, by the name of the leaf. They are
	// empty if the spec names them but they cannot be read.
	CA       *Pair
	Supplied map[string]Issued
	// Renew has the times of renewal requests, by name. They apply to certificates that were created before.
	Renew map[string]time.Time
	// Settled is set if every member has read the current roots.
	Settled bool
	// RestartPending is set while a member that reads its certificate only at its start may have an earlier one.
	RestartPending bool
}

// Issued is the content of a certificate's Secret.
type Issued struct {
	Pair
	Roots []byte
}

// Output is the wanted content of the Secrets, with messages and reports.
type Output struct {
	Authority Authority
	Secrets   map[string]Issued
	Steps     []Step
	Problems  []Problem
	Reports   []Report
	// Rotating is set while a CA is added or removed, and until all members have read the changed roots.
	Rotating bool
	// Next is when the next plan is due.
	Next time.Time
}

// Step is a change that the plan makes.
type Step struct {
	Name    string
	Reason  Reason
	Message string
}

// ProblemKind is the subject of a problem.
type ProblemKind string

// Kinds of problems.
const (
	ProblemCA   ProblemKind = "CA"
	ProblemLeaf ProblemKind = "Leaf"
)

// Problem is a problem that the user has to fix.
type Problem struct {
	Kind    ProblemKind
	Message string
}

// Report describes a certificate in use.
type Report struct {
	Name, For, Issuer, Fingerprint string
	IssuedAt, NotAfter             time.Time
	// Renewal is zero for supplied certificates.
	Renewal  time.Time
	Supplied string
}

// Plan creates the missing certificates and renews those that need it. The plan takes effect when the caller writes its
// output: the authority first, then the certificates.
//
// A certificate is used only when every member trusts its root, and a root is removed only when no member uses a
// certificate of it. So no member refuses another at any time, in whatever order they read their files.
func (m Maker) Plan(in Input) (Output, error) {
	out := Output{Authority: in.Authority, Secrets: map[string]Issued{}}
	p := &planner{Maker: m, in: in, out: &out, fresh: len(in.Issued) == 0 && len(in.Authority.State.Published) == 0}
	if err := p.ensureCA(); err != nil {
		return Output{}, err
	}
	supplied := map[string][]*x509.Certificate{}
	for _, leaf := range in.Leaves {
		roots, err := p.leaf(leaf)
		if err != nil {
			return Output{}, err
		}
		supplied[leaf.Name] = roots
	}
	p.roots(supplied)
	for _, leaf := range in.Leaves {
		issued := out.Secrets[leaf.Name]
		issued.Roots = out.Authority.trustedFor(verifiedBy[leaf.Name]...)
		out.Secrets[leaf.Name] = issued
	}
	p.report()
	return out, nil
}

// leaf decides on one certificate. If that is a supplied one, it returns its roots.
func (p *planner) leaf(leaf Leaf) ([]*x509.Certificate, error) {
	have := p.in.Issued[leaf.Name]
	p.out.Secrets[leaf.Name] = have
	var roots []*x509.Certificate
	if leaf.Supplied != "" {
		supplied := p.in.Supplied[leaf.Name]
		reason, message := Unfit(p.in.Now, leaf, supplied.Pair, supplied.Roots)
		if reason == "" {
			roots = certificates(supplied.Roots)
			if supplied.equal(have.Pair) {
				return roots, nil
			}
			if p.allKnown(roots, leaf.Name) {
				p.use(leaf, supplied.Pair, Supplied, "the Secret "+leaf.Supplied+" has another one")
				return roots, nil
			}
		} else {
			p.problem(ProblemLeaf, "the Secret "+leaf.Supplied+" is not used for "+leaf.For+": "+message)
		}
		// The current certificate stays as long as it is valid.
		if kept, _ := Unfit(p.in.Now, leaf, have.Pair, p.in.Authority.trustedFor(leaf.Name)); kept == "" {
			return roots, nil
		}
	}
	c := candidate{now: p.in.Now, leaf: leaf, pair: have.Pair, ca: p.ca, requested: p.in.Renew[leaf.Name]}
	reason, message := c.failure(ownChecks)
	if reason == "" {
		return roots, nil
	}
	_, key, err := p.out.Authority.Current.open()
	if err != nil {
		p.problem(ProblemCA, "the CA cannot sign "+leaf.Name+" ("+message+"): "+err.Error())
		return roots, nil
	}
	made, err := p.Maker.leaf(p.in.Now, leaf, p.ca, key)
	if err != nil {
		return nil, err
	}
	p.use(leaf, made, reason, message)
	return roots, nil
}

// allKnown reports whether every member that verifies the leaf trusts the roots for it.
func (p *planner) allKnown(roots []*x509.Certificate, leaf string) bool {
	for _, c := range roots {
		if !p.known(fingerprint(c)) && !p.known(scope(c, leaf)) {
			return false
		}
	}
	return true
}

func (p *planner) use(leaf Leaf, pair Pair, reason Reason, message string) {
	p.out.Secrets[leaf.Name] = Issued{Pair: pair}
	p.out.Authority.State.Changed = p.in.Now
	p.step(leaf.Name, reason, "a new certificate for "+leaf.For+": "+message)
}

func (p *planner) step(name string, reason Reason, message string) {
	p.out.Steps = append(p.out.Steps, Step{name, reason, message})
}

func (p *planner) problem(kind ProblemKind, message string) {
	p.out.Problems = append(p.out.Problems, Problem{kind, message})
}

// report describes the certificates in use, and sets when the next plan is due.
func (p *planner) report() {
	out, a := p.out, p.out.Authority
	ca := Report{
		Name:        CA,
		For:         "signing",
		Issuer:      fingerprint(p.ca),
		Fingerprint: fingerprint(p.ca),
		IssuedAt:    issuedAt(p.ca),
		NotAfter:    p.ca.NotAfter,
	}
	if !a.State.Supplied {
		ca.Renewal = renewal(p.ca)
	}
	out.Reports = append(out.Reports, ca)
	for _, leaf := range p.in.Leaves {
		list := certificates(out.Secrets[leaf.Name].Certificate)
		if len(list) == 0 {
			continue
		}
		cert := list[0]
		r := Report{
			Name: leaf.Name, For: leaf.For, Issuer: p.issuer(cert), Fingerprint: fingerprint(cert),
			IssuedAt: issuedAt(cert), NotAfter: cert.NotAfter,
		}
		switch {
		case cert.CheckSignatureFrom(p.ca) != nil:
			r.Supplied = leaf.Supplied
		case endOf(renewal(cert), p.ca).After(cert.NotAfter):
			r.Renewal = renewal(cert)
		}
		out.Reports = append(out.Reports, r)
	}
	out.Rotating = len(a.Next.Certificate) > 0 || p.in.trustsFormerCA(a) || p.unread()
	p.schedule()
}

// issuer returns the fingerprint of the root that signed a certificate.
func (p *planner) issuer(cert *x509.Certificate) string {
	for _, root := range certificates(p.out.Authority.Roots) {
		if cert.CheckSignatureFrom(root) == nil {
			return fingerprint(root)
		}
	}
	return ""
}

// schedule sets when the next plan is due.
func (p *planner) schedule() {
	later := func(at time.Time) {
		if at.After(p.in.Now) && (p.out.Next.IsZero() || at.Before(p.out.Next)) {
			p.out.Next = at
		}
	}
	for _, r := range p.out.Reports {
		later(r.Renewal)
		later(r.NotAfter)
	}
	for _, requested := range p.in.Renew {
		later(requested)
	}
	for _, since := range p.out.Authority.State.Published {
		later(since.Add(SecretPropagation))
	}
	later(p.out.Authority.State.Changed.Add(SecretPropagation))
}
