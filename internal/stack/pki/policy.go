package pki

import (
	"crypto/x509"
	"fmt"
	"net"
	"slices"
	"strings"
	"time"
)

// Reason is why a certificate is replaced.
type Reason string

// Reasons. They are also used as reasons of events.
const (
	// Missing: there is no certificate.
	Missing Reason = "Missing"
	// Unparsable: the content is not a certificate.
	Unparsable Reason = "Unparsable"
	// KeyMismatch: the key does not belong to the certificate.
	KeyMismatch Reason = "KeyMismatch"
	// OtherCA: it was not signed by the current CA.
	OtherCA Reason = "OtherCA"
	// Expired: it is not valid any more, or not yet.
	Expired Reason = "Expired"
	// WrongNames: it is for other names.
	WrongNames Reason = "WrongNames"
	// WrongUsage: it is for another use.
	WrongUsage Reason = "WrongUsage"
	// Asked: the user requested a renewal.
	Asked Reason = "Asked"
	// Due: it is in the last third of its lifetime.
	Due Reason = "Due"
	// Supplied: the user supplied another one.
	Supplied Reason = "Supplied"
)

// candidate is an existing certificate with what is needed to check it.
type candidate struct {
	now  time.Time
	pair Pair
	leaf Leaf
	ca   *x509.Certificate
	// requested is the time of the last renewal request.
	requested time.Time

	cert *x509.Certificate
	err  error
}

// check returns a reason, a message, and whether the check has failed.
type check func(candidate) (Reason, string, bool)

// ownChecks are the checks of a certificate that the operator created.
var ownChecks = []check{
	missing, unparsable, keyMismatch, otherCA, expired, wrongNames, wrongUsage, requested, due,
}

// failure returns the reason and the message of the first failed check, or an empty reason.
func (c candidate) failure(checks []check) (Reason, string) {
	if len(c.pair.Certificate) > 0 {
		c.cert, _, c.err = c.pair.open()
	}
	for _, check := range checks {
		if reason, message, failed := check(c); failed {
			return reason, message
		}
	}
	return "", ""
}

func missing(c candidate) (Reason, string, bool) {
	return Missing, "it does not exist", len(c.pair.Certificate) == 0 || len(c.pair.Key) == 0
}

func unparsable(c candidate) (Reason, string, bool) {
	return Unparsable, fmt.Sprint(c.err), c.cert == nil
}

func keyMismatch(c candidate) (Reason, string, bool) {
	return KeyMismatch, fmt.Sprint(c.err), c.err != nil
}

func otherCA(c candidate) (Reason, string, bool) {
	return OtherCA, "it was signed by another CA", c.cert.CheckSignatureFrom(c.ca) != nil
}

func expired(c candidate) (Reason, string, bool) {
	if c.now.Before(c.cert.NotBefore) {
		return Expired, "it is not valid before " + c.cert.NotBefore.UTC().Format(time.RFC3339), true
	}
	return Expired, "it expired on " + c.cert.NotAfter.UTC().Format(time.RFC3339), c.now.After(c.cert.NotAfter)
}

func wrongNames(c candidate) (Reason, string, bool) {
	same := c.cert.Subject.CommonName == c.leaf.CommonName &&
		slices.Equal(c.cert.DNSNames, c.leaf.DNSNames) &&
		slices.EqualFunc(c.cert.IPAddresses, c.leaf.IPs, net.IP.Equal)
	return WrongNames, "its names are not those of the environment", !same
}

func wrongUsage(c candidate) (Reason, string, bool) {
	return WrongUsage, "it is for another use", !slices.Equal(c.cert.ExtKeyUsage, c.leaf.usages())
}

func requested(c candidate) (Reason, string, bool) {
	return Asked, "its renewal was requested", isRequested(c.now, c.requested, c.cert)
}

// isRequested reports whether a renewal request applies to this certificate. A request with a time in the future waits
// until then. Otherwise it would apply to every new certificate, too.
func isRequested(now, request time.Time, cert *x509.Certificate) bool {
	return issuedAt(cert).Before(request) && !request.After(now)
}

// due also checks whether a new certificate would be valid for longer. Otherwise one that expires together with its CA
// would be renewed again and again.
func due(c candidate) (Reason, string, bool) {
	return Due, "it is in the last third of its life", !c.now.Before(renewal(c.cert)) &&
		endOf(c.now, c.ca).After(c.cert.NotAfter)
}

// Unfit returns why a supplied certificate cannot be used for the leaf, or an empty reason. roots is the ca.crt of its
// Secret.
func Unfit(now time.Time, leaf Leaf, pair Pair, roots []byte) (Reason, string) {
	c := candidate{now: now, leaf: leaf, pair: pair}
	if reason, message := c.failure([]check{missing, unparsable, keyMismatch, expired}); reason != "" {
		return reason, message
	}
	cert := certificates(pair.Certificate)[0]
	if leaf.CommonName != "" && cert.Subject.CommonName != leaf.CommonName {
		return WrongNames, fmt.Sprintf("its common name must be %s", leaf.CommonName)
	}
	var lacks []string
	for _, host := range leaf.Hosts {
		if cert.VerifyHostname(host) != nil {
			lacks = append(lacks, host)
		}
	}
	if len(lacks) > 0 {
		return WrongNames, "it is not valid for " + strings.Join(lacks, ", ")
	}
	if !verifies(now, pair.Certificate, leaf, pool(certificates(roots))) {
		return OtherCA, "it cannot be verified with its own ca.crt for server and client use as needed"
	}
	return "", ""
}

// verifies reports whether a client that trusts the roots accepts the chain for every use that the leaf needs.
func verifies(now time.Time, chain []byte, leaf Leaf, roots *x509.CertPool) bool {
	list := certificates(chain)
	if len(list) == 0 {
		return false
	}
	for _, usage := range leaf.needs() {
		options := x509.VerifyOptions{
			Roots:         roots,
			Intermediates: pool(list[1:]),
			CurrentTime:   now,
			KeyUsages:     []x509.ExtKeyUsage{usage},
		}
		if _, err := list[0].Verify(options); err != nil {
			return false
		}
	}
	return true
}

// needs returns the uses for which a certificate must be valid.
func (l Leaf) needs() []x509.ExtKeyUsage {
	var list []x509.ExtKeyUsage
	if l.Server {
		list = append(list, x509.ExtKeyUsageServerAuth)
	}
	if l.CommonName != "" {
		list = append(list, x509.ExtKeyUsageClientAuth)
	}
	return list
}

func pool(list []*x509.Certificate) *x509.CertPool {
	p := x509.NewCertPool()
	for _, c := range list {
		p.AddCert(c)
	}
	return p
}

// UnfitCA returns why a supplied CA cannot be used, or an empty reason.
func UnfitCA(now time.Time, pair Pair) (Reason, string) {
	c := candidate{now: now, pair: pair}
	if reason, message := c.failure([]check{missing, unparsable, keyMismatch, expired}); reason != "" {
		return reason, message
	}
	cert := certificates(pair.Certificate)[0]
	switch {
	case !cert.IsCA || !cert.BasicConstraintsValid || cert.KeyUsage&x509.KeyUsageCertSign == 0:
		return WrongUsage, "it is not a CA certificate"
	case cert.CheckSignatureFrom(cert) != nil:
		return OtherCA, "it is not self-signed"
	}
	return "", ""
}
