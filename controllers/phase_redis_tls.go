package controllers

import (
	"context"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/pki"
	"github.com/paws360/pawskind/internal/stack/redis"
)

// redisCertificates returns what Redis pods depend on: a new certificate or CA restarts them.
func redisCertificates(s *scope) redis.Certificates {
	c := redis.Certificates{Roots: s.trust()}
	if s.certificates == nil {
		return c
	}
	for _, report := range s.certificates.reports {
		if report.Name == pki.Redis {
			c.Fingerprint = report.Fingerprint
		}
	}
	return c
}

// switchTLS replaces all servers and Sentinels together if TLS is turned on or off, because members with
// TLS and members without cannot talk to each other. Before that the master stops accepting writes and
// its replicas catch up, so that no acknowledged write is lost. It reports whether a switch is in progress.
func (r *Reconciler) switchTLS(ctx context.Context, s *scope, sets ...*appsv1.StatefulSet) (bool, result, error) {
	old, err := r.podsOfOtherProtocol(ctx, s)
	if err != nil || len(old) == 0 {
		return false, result{}, err
	}
	tls := s.env.Spec.Redis.TLS
	what := "to turn TLS off"
	if tls {
		what = "to turn TLS on"
	}
	found := progressing(time.Second, "Redis: replacing all servers and Sentinels %s", what)
	for _, set := range sets {
		if set == nil || set.Status.ObservedGeneration != set.Generation || redis.SpeaksTLS(set.Spec.Template.Spec) != tls {
			return true, found, nil // a pod that is deleted now would be created from the old template
		}
	}
	before := redisConfig(s)
	before.TLS, before.Roots = !tls, s.trust()
	master, err := r.Observer.Redis.PauseWrites(ctx, before)
	if err != nil {
		return true, found, err
	}
	r.Recorder.Eventf(s.env, nil, corev1.EventTypeNormal, "Replacing", "Replace",
		"Redis: replacing all servers and Sentinels %s", what)
	for _, name := range masterLast(old, master) {
		if err := r.deletePod(ctx, s.env.Namespace, name); err != nil {
			return true, found, err
		}
	}
	return true, found, nil
}

// podsOfOtherProtocol returns the Sentinels and servers that do not speak the protocol of the spec yet.
func (r *Reconciler) podsOfOtherProtocol(ctx context.Context, s *scope) ([]corev1.Pod, error) {
	var old []corev1.Pod
	for _, component := range []string{naming.Sentinel, naming.Redis} {
		list, err := r.members(ctx, s.env, component)
		if err != nil {
			return nil, err
		}
		old = append(old, slices.DeleteFunc(list, func(p corev1.Pod) bool {
			return !p.DeletionTimestamp.IsZero() || redis.SpeaksTLS(p.Spec) == s.env.Spec.Redis.TLS
		})...)
	}
	return old, nil
}

// masterLast returns the names of the pods with the master at the end: by then no replica is left to which
// it would hand over.
func masterLast(list []corev1.Pod, master string) []string {
	var names []string
	for i := range list {
		if list[i].Name != master {
			names = append(names, list[i].Name)
		}
	}
	if len(names) < len(list) {
		names = append(names, master)
	}
	return names
}
