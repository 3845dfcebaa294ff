package release

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/go/packages"

	"github.com/paws360/pawskind/test/slice"
)

// The types of all own code are checked for the other system and the other CPU of a release. That finds what does
// not compile, and needs less time than to compile it.
func TestPrograms_CompileForOtherPlatforms(t *testing.T) {
	slice.Of(t, "arm64")
	inCluster := []string{"./cmd/manager", "./cmd/agent", "./cmd/member", "./cmd/toolbox", "./cmd/pause"}
	for platform, programs := range map[string][]string{
		"linux/arm64":  append(inCluster, "./cmd/pawskind"),
		"darwin/arm64": {"./cmd/pawskind"},
	} {
		t.Run(platform, func(t *testing.T) {
			system, processor, _ := strings.Cut(platform, "/")
			environment := append(os.Environ(), "GOOS="+system, "GOARCH="+processor, "CGO_ENABLED=0")
			config := packages.Config{Dir: "../..", Env: environment}
			config.Mode = packages.NeedName | packages.NeedImports | packages.NeedDeps
			found, err := packages.Load(&config, programs...)
			require.NoError(t, err)
			var own []string
			packages.Visit(found, nil, func(p *packages.Package) {
				if strings.HasPrefix(p.PkgPath, "github.com/paws360/pawskind/") {
					own = append(own, p.PkgPath)
				}
			})
			config.Mode |= packages.NeedFiles | packages.NeedCompiledGoFiles | packages.NeedSyntax | packages.NeedTypes |
				packages.NeedTypesInfo | packages.NeedTypesSizes
			found, err = packages.Load(&config, own...)
			require.NoError(t, err)
			require.NotEmpty(t, found)
			require.Zero(t, packages.PrintErrors(found))
		})
	}
}
