package controllers

import (
	"fmt"
	"strings"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/parity"
)

// maxDriftFacts is how many differences the status names.
const maxDriftFacts = 10

var (
	parityScore = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "pawskind_parity_score", Help: "How close an environment is to its target, from 0 to 100.",
	}, []string{"namespace", "name", "target"})
	parityFindings = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "pawskind_parity_differences", Help: "Differences between an environment and its target.",
	}, []string{"namespace", "name", "target", "severity"})
)

func init() { metrics.Registry.MustRegister(parityScore, parityFindings) }

// setDrift sets the condition Drifted and status.parity.
func setDrift(s *scope) {
	status := &s.env.Status
	if s.env.Spec.Parity == nil {
		status.Parity = nil
		s.set(v1alpha1.ConditionDrifted, metav1.ConditionUnknown, v1alpha1.ReasonNoTarget,
			"spec.parity names no target: run pawskind diff --follow")
		return
	}
	if s.drift == nil { // the facts have not been read yet
		before := meta.FindStatusCondition(status.Conditions, v1alpha1.ConditionDrifted)
		if before == nil || before.Reason == v1alpha1.ReasonNoTarget {
			s.set(v1alpha1.ConditionDrifted, metav1.ConditionUnknown, v1alpha1.ReasonTargetUnknown, "not compared yet")
		}
		return
	}
	if s.drift.err != nil {
		status.Parity = nil
		s.set(v1alpha1.ConditionDrifted, metav1.ConditionUnknown, v1alpha1.ReasonTargetUnknown, s.drift.err.Error())
		return
	}
	report := s.drift.report
	status.Parity = parityStatus(report, s.drift.revision)
	condition, reason := driftOf(report)
	message := driftMessage(*status.Parity)
	if reason == v1alpha1.ReasonTargetUnknown {
		message = fmt.Sprintf("too little is known about %s: %s", report.Target, report.Score)
	}
	s.set(v1alpha1.ConditionDrifted, condition, reason, message)
	labels := prometheus.Labels{"namespace": s.env.Namespace, "name": s.env.Name, "target": report.Target}
	parityScore.With(labels).Set(float64(report.Score.Points))
	for _, severity := range []parity.Severity{parity.Critical, parity.Warning, parity.Info} {
		labels["severity"] = string(severity)
		parityFindings.With(labels).Set(float64(report.Count(severity)))
	}
}

// driftOf returns the condition for a comparison. Differences that can be in what was not read are unknown.
func driftOf(r parity.Report) (status metav1.ConditionStatus, reason string) {
	switch {
	case r.Count(parity.Critical) > 0:
		return metav1.ConditionTrue, v1alpha1.ReasonCriticalDrift
	case r.Count(parity.Warning) > 0:
		return metav1.ConditionTrue, v1alpha1.ReasonDrift
	case r.CanHide(parity.Critical):
		return metav1.ConditionUnknown, v1alpha1.ReasonTargetUnknown
	}
	return metav1.ConditionFalse, v1alpha1.ReasonNoDrift
}

func parityStatus(r parity.Report, revision string) *v1alpha1.ParityStatus {
	status := &v1alpha1.ParityStatus{
		Target: r.Target, Revision: revision,
		Score: int32(r.Score.Points), Low: int32(r.Score.Low), High: int32(r.Score.High),
		Critical: int32(r.Count(parity.Critical)), Warnings: int32(r.Count(parity.Warning)),
	}
	for _, f := range r.Findings {
		if f.Accepted == "" && f.Severity != parity.Info && len(status.Facts) < maxDriftFacts {
			status.Facts = append(status.Facts, f.Fact)
		}
	}
	return status
}

func driftMessage(p v1alpha1.ParityStatus) string {
	if len(p.Facts) == 0 {
		return fmt.Sprintf("no difference to %s matters", p.Target)
	}
	return fmt.Sprintf("%d critical and %d other differences to %s: %s",
		p.Critical, p.Warnings, p.Target, strings.Join(p.Facts, ", "))
}
