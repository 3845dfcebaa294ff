package v1alpha1

// ParitySpec names the environment that this one is compared with.
type ParitySpec struct {
	// Target is its name, such as staging.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Target string `json:"target"`

	// ConfigMap has the facts of the target in its key target.yaml, as pawskind
	// diff lock writes them. The keys accept.yaml and rules.yaml are optional.
	// +kubebuilder:default="parity-target"
	// +kubebuilder:validation:MaxLength=253
	// +optional
	ConfigMap string `json:"configMap,omitempty"`
}

// ParityStatus is the result of the last comparison with the target.
type ParityStatus struct {
	// Target is what the environment was compared with.
	Target string `json:"target"`

	// Score is 100 if nothing differs. It counts as production-like from 85 on.
	Score int32 `json:"score"`

	// Low and High bound the score while facts of the target are unknown.
	Low  int32 `json:"low"`
	High int32 `json:"high"`

	// Critical and Warnings count the differences.
	Critical int32 `json:"critical"`
	Warnings int32 `json:"warnings"`

	// Facts are the differences that count, the worst first, at most 10.
	// +listType=atomic
	// +optional
	Facts []string `json:"facts,omitempty"`

	// Revision identifies the target's facts.
	// +optional
	Revision string `json:"revision,omitempty"`
}

// ConditionDrifted is True while the environment differs from its target, and
// Unknown until spec.parity names one. It does not affect Ready.
const ConditionDrifted = "Drifted"

// Reasons of the Drifted condition.
const (
	// ReasonCriticalDrift surfaces when a difference affects durability,
	// availability or correctness.
	ReasonCriticalDrift = "CriticalDrift"
	// ReasonDrift surfaces when only less important facts differ.
	ReasonDrift = "Drift"
	// ReasonNoDrift surfaces when nothing differs.
	ReasonNoDrift = "NoDrift"
	// ReasonTargetUnknown surfaces when the target's facts are missing or cannot be read.
	ReasonTargetUnknown = "TargetUnknown"
	// ReasonNoTarget surfaces when spec.parity names no target.
	ReasonNoTarget = "NoTarget"
)
