// Package operatorapi has what the operator's query API and its clients agree on.
package operatorapi

// Port is the port on which the manager serves this API.
const Port = 8082

// The token that every request needs. All pods of the cluster can reach the port, so access depends on the right to
// read this Secret.
const (
	TokenSecret = "pawskind-api"
	TokenKey    = "token"
	TokenHeader = "X-Pawskind-Token"
)

// ActionAnswer is the result of an action.
type ActionAnswer struct {
	Error string `json:"error,omitempty"`
	// Forcible is set if the action would lose acknowledged writes. It is done if the parameter force is
	// patroni.ForcePhrase.
	Forcible bool   `json:"forcible,omitempty"`
	Leader   string `json:"leader,omitempty"`
}
