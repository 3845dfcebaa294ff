package render

import (
	"context"
	"fmt"
	"strings"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/listtype"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/json"
	celconfig "k8s.io/apiserver/pkg/apis/cel"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
)

// Validate returns an error for an environment that the API server would refuse. It runs the API server's own code.
func Validate(ctx context.Context, env *v1alpha1.PawsEnvironment) error {
	properties, structural, err := structuralSchema()
	if err != nil {
		return fmt.Errorf("read the schema of PawsEnvironment: %w", err)
	}
	validator, _, err := validation.NewSchemaValidator(properties)
	if err != nil {
		return fmt.Errorf("read the schema of PawsEnvironment: %w", err)
	}
	resource, err := untyped(env)
	if err != nil {
		return fmt.Errorf("write the environment: %w", err)
	}
	var object map[string]any // with whole numbers, as the API server reads them
	text, err := json.Marshal(resource.Object)
	if err == nil {
		err = json.Unmarshal(text, &object)
	}
	if err != nil {
		return fmt.Errorf("write the environment: %w", err)
	}
	defaulting.PruneNonNullableNullsWithoutDefaults(object, structural)
	defaulting.Default(object, structural)
	found := append(validation.ValidateCustomResource(nil, object, validator),
		listtype.ValidateListSetsAndMaps(nil, structural, object)...)
	if len(found) == 0 { // the rules rely on valid values
		found, _ = cel.NewValidator(structural, true, celconfig.PerCallLimit).
			Validate(ctx, nil, structural, object, nil, celconfig.RuntimeCELCostBudget)
	}
	if len(found) == 0 {
		return nil
	}
	var reasons []string
	for _, e := range found { // the value can be a secret
		reasons = append(reasons, e.Field+": "+strings.TrimPrefix(e.Detail, e.Field+" in body "))
		if e.Detail == "" {
			reasons[len(reasons)-1] = e.Field + ": " + e.Type.String()
		}
	}
	return problem.New(problem.EnvironmentInvalid, "the cluster would refuse the environment: %s",
		strings.Join(reasons, "; ")).Do("Correct that in %s or in the Compose file", project.File)
}

func structuralSchema() (*apiextensions.JSONSchemaProps, *schema.Structural, error) {
	plain, err := environmentSchema()
	if err != nil {
		return nil, nil, err
	}
	versioned, properties := &apiextensionsv1.JSONSchemaProps{}, &apiextensions.JSONSchemaProps{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(plain, versioned); err != nil {
		return nil, nil, err
	}
	err = apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(versioned, properties, nil)
	if err != nil {
		return nil, nil, err
	}
	structural, err := schema.NewStructural(properties)
	return properties, structural, err
}
