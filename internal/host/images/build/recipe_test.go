package build

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
)

// checkout is the folder of this repository.
const checkout = "../../../.."

func TestRecipe_CopiesManifests(t *testing.T) {
	root := folder(t, map[string]string{
		"package.json": `{"scripts": {"start": "node a.js"}}`, "package-lock.json": "{}", "a.js": "", "README.md": "",
	})
	b := &Builder{Root: checkout, Project: "shop", Grant: consent.Typed("/")}
	w, err := b.recipe(
		project.App{Name: "web", Path: root, Port: 4000, Env: map[string]string{"A": "it's"}},
		project.KindNode,
	)
	require.NoError(t, err)
	require.Equal(t, "shop/web-build", w.image.Name)
	require.Equal(t, []string{"a.js", "package-lock.json", "package.json"}, w.image.Only)
	require.Equal(t, "{}", string(w.image.Files[".pawskind-build/manifests/package-lock.json"]))
	require.Equal(t, `export A='it'\''s'`+"\n", string(w.image.Files[".pawskind-build/environment"]))
	require.Contains(t, w.image.Files, ".pawskind-build/run")
	require.Equal(t, "4000", w.image.Args["PORT"])
}

func TestEnvironment_HidesSecrets(t *testing.T) {
	require.Equal(t, `export API_TOKEN='only-known-when-the-application-runs'
export CMS_TOKEN='given'
export DATABASE_URL='postgresql://shop:password@postgres:5432/shop'
export MIRROR='postgresql://pguser:password@pghost:1234/pgdatabase'
export NEXT_PUBLIC_MAPS_KEY='public'
export SITE='https://example.org/@user'
`, string(environment(map[string]string{
		"API_TOKEN": "x", "CMS_TOKEN": "x",
		"DATABASE_URL": "postgresql://shop:x@postgres:5432/shop", "NODE_ENV": "development",
		"MIRROR":               "postgresql://$(PGUSER):$(PGPASSWORD)@$(PGHOST):$(PGPORT)/$(PGDATABASE)",
		"NEXT_PUBLIC_MAPS_KEY": "public", "SITE": "https://example.org/@user", "spring.name": "x",
	}, map[string]string{"CMS_TOKEN": "given"})))
}

func TestShownBy_FollowsCopiedFiles(t *testing.T) {
	root := folder(t, map[string]string{
		"package.json":     `{"scripts": {"start": "node a.js"}}`,
		"backend/pom.xml":  "<project>spring-boot</project>",
		"backend/src/a":    "",
		"web/package.json": `{"dependencies": {"next": "15"}}`,
		"nginx.conf":       "",
	})
	for copied, want := range map[string][2]string{
		".": {"", project.KindNode}, "web/package*.json": {"web", project.KindNextJS},
		"backend/src": {"backend", project.KindSpringBoot},
		"missing":     {},
	} {
		where, kind := shownBy(root, []string{"nothing", copied}, func(string) bool { return true })
		require.Equal(t, want[1], kind, copied)
		if kind != "" {
			require.Equal(t, filepath.Join(root, want[0]), where, copied)
		}
	}
}

func TestStandIn_ChoosesTheVersionOfNode(t *testing.T) {
	node, _ := standIn("node:22-alpine", images.Image{})
	require.Equal(t, "22.23.3", node.Args["NODE"])
	node, _ = standIn("node:lts", images.Image{})
	require.Empty(t, node.Args["NODE"])
	require.Empty(t, node.Args["COMPILERS"])
}

func TestStandIn_CompilesNativeModules(t *testing.T) {
	for lock, want := range map[string]bool{
		`"node_modules/prebuild-install": {}`: true, "node-gyp@^9.0.0:": true, `"node-gyp-build": "4"`: false, "{}": false,
		`  "node_modules/pg-native": {"version": "3.5.2"`: true, "  bcrypt@6.0.0:": true, "canvas@^3.0.0:": true,
		`  "peerDependencies": {"pg-native": ">=3.0.1"}`: false, `"pg-native": {"optional": true}`: false,
		"  pg@8.16.3(pg-native@3.5.2):": false,
	} {
		const name = "web/package-lock.json"
		sources := images.Image{Context: folder(t, map[string]string{name: lock}), Only: []string{name}}
		node, _ := standIn("node:22", sources)
		require.Equal(t, want, node.Args["COMPILERS"] != "", lock)
	}
}

func TestExplain_NamesTheMissingDatabase(t *testing.T) {
	b := &Builder{Progress: progress.New(io.Discard, progress.Style{Quiet: true})}
	for log, remedy := range map[string]string{
		"Error: getaddrinfo ENOTFOUND pghost":  "force-dynamic",
		"Error: connect ECONNREFUSED ::1:5432": "force-dynamic",
		"Type error: missing semicolon":        "",
	} {
		err := b.explain(project.App{Name: "web"}, &images.BuildError{Log: log, Err: errors.New("exit status 1")})
		require.ErrorContains(t, err, log)
		require.Contains(t, problem.Of(err)[0].Remedy, remedy)
	}
	failed := &images.BuildError{Log: "Error in a page that is skipped\nError: connect ECONNREFUSED ::1:5432"}
	require.ErrorContains(t, b.explain(project.App{}, failed), "built: Error: connect ECONNREFUSED")
}

// A link in a cloned repository must not bring a file of the developer into a build with internet access.
func TestRecipe_FollowsNoLinks(t *testing.T) {
	root := folder(t, map[string]string{"package.json": `{"scripts": {"start": "node a.js"}}`, "a.js": ""})
	private := filepath.Join(t.TempDir(), ".npmrc")
	require.NoError(t, os.WriteFile(private, []byte("_authToken=secret"), 0o600))
	require.NoError(t, os.Symlink(private, filepath.Join(root, ".npmrc")))
	b := &Builder{Root: checkout, Project: "shop", Grant: consent.Typed("/")}
	w, err := b.recipe(project.App{Name: "web", Path: root}, project.KindNode)
	require.NoError(t, err)
	require.Contains(t, w.image.Files, ".pawskind-build/manifests/package.json")
	require.NotContains(t, w.image.Files, ".pawskind-build/manifests/.npmrc")
}
