package controllers

import (
	"context"
	"fmt"
	"maps"
	"sync"

	"go.yaml.in/yaml/v3"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/paws360/pawskind/internal/stack/parity"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// Keys of the ConfigMap with the target's facts.
const (
	keyParityTarget = "target.yaml"
	keyParityAccept = "accept.yaml"
	keyParityRules  = "rules.yaml"
)

// parityTarget is what an environment is compared with.
type parityTarget struct {
	facts    parity.Facts
	options  parity.Options
	revision string
	// err is why the ConfigMap cannot be used.
	err error
}

// parityMemory keeps the parsed ConfigMaps by their resource version.
type parityMemory struct {
	mu      sync.Mutex
	targets map[types.NamespacedName]parityMemoryEntry
}

type parityMemoryEntry struct {
	version string
	target  parityTarget
}

func (m *parityMemory) forget(namespace string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	maps.DeleteFunc(m.targets, func(key types.NamespacedName, _ parityMemoryEntry) bool {
		return key.Namespace == namespace
	})
}

// driftVerdict is the result of a comparison, or why there is none.
type driftVerdict struct {
	report   parity.Report
	revision string
	err      error
}

// reconcileParity compares the environment with the target of its spec. It changes nothing.
func (r *Reconciler) reconcileParity(ctx context.Context, s *scope) (result, error) {
	if s.env.Spec.Parity == nil || s.snapshot == nil || s.snapshot.Parity == nil {
		return result{}, nil
	}
	target, err := r.parityTarget(ctx, types.NamespacedName{
		Namespace: s.env.Namespace, Name: s.env.Spec.Parity.ConfigMap,
	})
	if err != nil {
		return result{}, err
	}
	verdict := &driftVerdict{revision: target.revision, err: target.err}
	if target.err == nil {
		target.options.Now = r.now()
		target.facts.Name = s.env.Spec.Parity.Target
		verdict.report = parity.Compare(s.snapshot.Parity, &target.facts, target.options)
	}
	return result{drift: verdict}, nil
}

// parityTarget reads the target's facts, and parses them only after a change.
func (r *Reconciler) parityTarget(ctx context.Context, key types.NamespacedName) (parityTarget, error) {
	metadata := &metav1.PartialObjectMetadata{}
	metadata.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("ConfigMap"))
	err := r.Get(ctx, key, metadata)
	if apierrors.IsNotFound(err) {
		return parityTarget{err: fmt.Errorf("there is no ConfigMap %s: run pawskind diff", key.Name)}, nil
	}
	if err != nil {
		return parityTarget{}, fmt.Errorf("read the ConfigMap %s: %w", key, err)
	}
	r.parity.mu.Lock()
	defer r.parity.mu.Unlock()
	if entry, known := r.parity.targets[key]; known && entry.version == metadata.ResourceVersion {
		return entry.target, nil
	}
	config := &corev1.ConfigMap{}
	if err := r.Direct.Get(ctx, key, config); err != nil {
		return parityTarget{}, fmt.Errorf("read the ConfigMap %s: %w", key, err)
	}
	target := parseParityTarget(config.Data)
	if r.parity.targets == nil {
		r.parity.targets = map[types.NamespacedName]parityMemoryEntry{}
	}
	r.parity.targets[key] = parityMemoryEntry{config.ResourceVersion, target}
	return target, nil
}

func parseParityTarget(data map[string]string) parityTarget {
	t := parityTarget{revision: pods.Digest(data[keyParityTarget]), options: parity.Options{Rules: parity.BuiltIn()}}
	if t.facts, t.err = parity.ReadLock(keyParityTarget, []byte(data[keyParityTarget])); t.err != nil {
		return t
	}
	if rules := data[keyParityRules]; rules != "" {
		if t.options.Rules, t.err = t.options.Rules.With([]byte(rules)); t.err != nil {
			return t
		}
	}
	t.err = yaml.Unmarshal([]byte(data[keyParityAccept]), &t.options.Accept)
	return t
}
