package controllers

import (
	"context"
	"crypto/rand"
	"fmt"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/pki"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// The operator writes only the Secrets of the certificates. Creation can be limited to names, because
// server-side apply sends the name in the URL.
//
// +kubebuilder:rbac:groups="",resources=secrets,verbs=get
// +kubebuilder:rbac:groups="",resources=secrets,resourceNames=pki-ca;etcd-tls;etcd-peer-tls;postgres-tls;postgres-client-tls;patroni-tls;redis-tls,verbs=create;patch

// certificatesInterval is how often the Secrets are read if no renewal is due. They are not watched,
// because that needs the right to read every Secret.
const certificatesInterval = 20 * time.Second

// certificateFacts are the environment's certificates at the last check.
type certificateFacts struct {
	// trust are the CA certificates in PEM.
	trust    string
	problems []certificateProblem
	reports  []pki.Report
	rotating bool

	// For which state of the environment the facts hold, and until when.
	uid        types.UID
	generation int64
	renewal    string
	due        time.Time
}

type certificateProblem struct{ reason, message string }

// certificateMemory keeps the facts until the next check is due.
type certificateMemory struct {
	mu    sync.Mutex
	known map[types.NamespacedName]*certificateFacts
}

func (m *certificateMemory) get(env *v1alpha1.PawsEnvironment) *certificateFacts {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.known[client.ObjectKeyFromObject(env)]
}

func (m *certificateMemory) set(env *v1alpha1.PawsEnvironment, facts *certificateFacts) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.known == nil {
		m.known = map[types.NamespacedName]*certificateFacts{}
	}
	m.known[client.ObjectKeyFromObject(env)] = facts
}

func (m *certificateMemory) forget(key types.NamespacedName) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.known, key)
}

// reconcileCertificates issues and renews the environment's certificates. If the first check fails, the
// reconcile ends: without the CA certificates, every pod would be replaced.
func (r *Reconciler) reconcileCertificates(ctx context.Context, s *scope) (result, error) {
	facts := r.certificates.get(s.env)
	if !facts.current(s.env, r.now()) {
		checked, err := r.checkCertificates(ctx, s.env)
		if err != nil && facts == nil {
			return result{}, block(fmt.Errorf("the certificates are unknown: %w", err))
		}
		if err != nil {
			return result{certificates: facts}, err
		}
		facts = checked
		r.certificates.set(s.env, facts)
	}
	found := result{certificates: facts, requeue: max(facts.due.Sub(r.now()), time.Second)}
	if facts.rotating {
		found.add(progressing(0, "a CA rotation is in progress"))
	}
	return found, r.applyOne(ctx, s, pods.TrustMap(s.env, facts.trust))
}

// current reports whether the facts still hold for the environment.
func (f *certificateFacts) current(env *v1alpha1.PawsEnvironment, now time.Time) bool {
	return f != nil && f.uid == env.UID && f.generation == env.Generation &&
		f.renewal == env.Annotations[v1alpha1.AnnotationRenew] && now.Before(f.due)
}

func (r *Reconciler) checkCertificates(ctx context.Context, env *v1alpha1.PawsEnvironment) (*certificateFacts, error) {
	have := &certificateSecrets{}
	if err := r.readCertificates(ctx, env, have); err != nil {
		return nil, err
	}
	renewal := env.Annotations[v1alpha1.AnnotationRenew]
	in := have.input
	in.Now, in.Environment, in.Renew = r.now(), env.Namespace+"/"+env.Name, pki.Renewals(renewal)
	var err error
	if in.Settled, err = r.trustedByAll(ctx, env, string(in.Authority.Roots)); err != nil {
		return nil, err
	}
	sentinels, err := r.statefulSet(ctx, env.Namespace, naming.StatefulSet(naming.Sentinel))
	if err != nil {
		return nil, err
	}
	if env.Spec.Redis.TLS && sentinels != nil {
		in.RestartPending = sentinels.Status.UpdatedReplicas < sentinels.Status.Replicas
	}
	out, err := pki.Maker{Random: rand.Reader}.Plan(in)
	if err != nil {
		return nil, err
	}
	if err := r.writeCertificates(ctx, env, have, out); err != nil {
		return nil, err
	}
	r.recordCertificates(env, out.Steps)
	facts := &certificateFacts{
		trust: string(out.Authority.Roots), reports: out.Reports, rotating: out.Rotating, problems: have.problems,
		uid: env.UID, generation: env.Generation, renewal: renewal, due: in.Now.Add(certificatesInterval),
	}
	for _, p := range out.Problems {
		reason := v1alpha1.ReasonCertificateUnfit
		if p.Kind == pki.ProblemCA {
			reason = v1alpha1.ReasonCAUnfit
		}
		facts.problems = append(facts.problems, certificateProblem{reason, p.Message})
	}
	if !out.Next.IsZero() && out.Next.Before(facts.due) {
		facts.due = out.Next
	}
	return facts, nil
}

// trustedByAll reports whether every pod that reads the CA certificates at its start has these.
func (r *Reconciler) trustedByAll(ctx context.Context, env *v1alpha1.PawsEnvironment, roots string) (bool, error) {
	list := &corev1.PodList{}
	ours := client.MatchingLabels{naming.LabelEnvironment: env.Name}
	if err := r.List(ctx, list, client.InNamespace(env.Namespace), ours); err != nil {
		return false, fmt.Errorf("list the pods: %w", err)
	}
	want := pods.TrustDigest(roots)
	for i := range list.Items {
		if has, reads := list.Items[i].Annotations[pods.AnnotationTrust]; reads && has != want {
			return false, nil
		}
	}
	return true, nil
}

// recordCertificates records what was done as events. Certificates that were issued for the same reason
// share one event.
func (r *Reconciler) recordCertificates(env *v1alpha1.PawsEnvironment, steps []pki.Step) {
	var order []pki.Reason
	names := map[pki.Reason][]string{}
	for _, step := range steps {
		if step.Name == pki.CA {
			r.Recorder.Eventf(env, nil, corev1.EventTypeNormal, "CA"+string(step.Reason), "Certify", "%s", step.Message)
			continue
		}
		if len(names[step.Reason]) == 0 {
			order = append(order, step.Reason)
		}
		names[step.Reason] = append(names[step.Reason], step.Name)
	}
	for _, reason := range order {
		r.Recorder.Eventf(env, nil, corev1.EventTypeNormal, "Certificate"+string(reason), "Certify",
			"renewed: %s", strings.Join(names[reason], ", "))
	}
}
