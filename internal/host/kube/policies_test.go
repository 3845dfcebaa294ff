package kube

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOperator_PassesOnThatPoliciesAreOff(t *testing.T) {
	objects, err := Operator(nil, Features{})
	require.NoError(t, err)
	var text string
	for _, object := range objects {
		text += fmt.Sprint(object.Object)
	}
	require.Contains(t, text, "--local --network-policies=false]")
}
