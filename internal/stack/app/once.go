package app

import (
	"encoding/json"
	"math"

	corev1 "k8s.io/api/core/v1"
	batchac "k8s.io/client-go/applyconfigurations/batch/v1"
	coreac "k8s.io/client-go/applyconfigurations/core/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// AnnotationSpec has the digest of the spec for which a pod of a job was started.
const AnnotationSpec = "paws360.io/spec"

// Job renders an app that does its work once. Kubernetes restarts it until it succeeds.
func Job(env *v1alpha1.PawsEnvironment, app v1alpha1.AppSpec, start StartConfig) *batchac.JobApplyConfiguration {
	digest := map[string]string{AnnotationSpec: specDigest(app)}
	app.Health = v1alpha1.AppHealthSpec{ReadinessPath: HealthProcess, LivenessPath: HealthProcess}
	return batchac.Job(app.Name, env.Namespace).
		WithLabels(naming.Labels(env, app.Name)).
		WithAnnotations(digest).
		WithOwnerReferences(pods.Owner(env)).
		WithSpec(batchac.JobSpec().
			// At the limit, Kubernetes would delete the pod and its log.
			WithBackoffLimit(math.MaxInt32).
			WithTemplate(coreac.PodTemplateSpec().
				WithLabels(naming.PodLabels(env, app.Name)).
				WithAnnotations(digest).
				WithSpec(podSpec(env, app, start).WithRestartPolicy(corev1.RestartPolicyOnFailure))))
}

// Finished reports whether this pod has done the work of a one-time app, as the spec describes it now.
func Finished(app v1alpha1.AppSpec, pod *corev1.Pod) bool {
	return app.Once && pod.Status.Phase == corev1.PodSucceeded && IsCurrent(app, pod.Annotations)
}

// IsCurrent reports whether a job or its pod, which has these annotations, was made for the current spec.
func IsCurrent(app v1alpha1.AppSpec, annotations map[string]string) bool {
	return annotations[AnnotationSpec] == specDigest(app)
}

func specDigest(app v1alpha1.AppSpec) string {
	content, _ := json.Marshal(app) //nolint:errchkjson // it came from JSON
	return pods.Digest(string(content))
}
