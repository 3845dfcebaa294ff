package render

import (
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/app"
)

// checkClaims returns an error if spec or an environment file mounts more than volumes of apps. The name of a claim
// becomes that of a folder. A folder of this machine is mounted only as a service of the Compose file mounts it: with
// the mode that the user is asked for, and with the data and the passwords covered.
func checkClaims(env *v1alpha1.PawsEnvironment, stack project.Stack, root string) error {
	for _, a := range env.Spec.Apps {
		mounts := app.Container(a).Mounts
		asInCompose := func(service project.App) bool { return reflect.DeepEqual(mounts, allMounts(service, stack, root)) }
		for _, m := range mounts {
			isOwn := func(c Claim) bool { return !c.shared && c.Name == m.Claim }
			switch {
			case m.Claim == "":
			case len(validation.IsDNS1123Subdomain(m.Claim)) > 0:
				return problem.New(problem.EnvironmentInvalid, "app %s mounts %q, which cannot be the name of a claim",
					a.Name, m.Claim).Do("Use lower-case letters, digits and hyphens")
			case slices.ContainsFunc(Claims(env), isOwn):
				return problem.New(problem.NotGiven, "app %s mounts %s, the data of a database", a.Name, m.Claim)
			case strings.HasPrefix(m.Claim, mountClaim) && !slices.ContainsFunc(stack.Apps, asInCompose):
				return problem.New(problem.EnvironmentInvalid, "app %s mounts %s, a folder of this machine", a.Name, m.Claim).
					Do("Mount the folder in the Compose file")
			}
		}
	}
	return nil
}
