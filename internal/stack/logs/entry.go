package logs

// Entry is a record with its container.
type Entry struct {
	Record
	Namespace, Service, Pod, Container string
	// Role is the pod's role when the agent read the record, such as primary.
	Role string
}
