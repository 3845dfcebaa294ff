package controllers

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/internal/stack/rotation"
)

// setSecrets shows the progress of a secret rotation. Before the secrets were read it changes nothing.
func setSecrets(s *scope, now metav1.Time) {
	status := &s.env.Status.Secrets
	if s.secrets.Phase == "" {
		return
	}
	ended := s.secrets.Phase == rotation.InForce && status.Phase != "" && status.Phase != string(rotation.InForce)
	status.Phase, status.Message = string(s.secrets.Phase), s.waiting
	if s.secrets.Phase == rotation.InForce && !s.secrets.Differs(s.wanted.data) {
		status.Wanted = s.wanted.version
	}
	if ended {
		at := now.Rfc3339Copy()
		status.RotatedAt = &at
	}
	// While old secrets are revoked, State has no names any more: the status keeps them until the end.
	if names := s.secrets.Names(); len(names) > 0 || s.secrets.Phase == rotation.InForce {
		status.Names = names
	}
}
