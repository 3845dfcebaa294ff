package detect

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFind_StartsNodeServersWithoutAStartScript(t *testing.T) {
	for scripts, want := range map[string]string{
		`"dev": "nodemon --inspect=0.0.0.0:9229 -L src/start.js"`: "node src/start.js",
		`"dev": "node --watch src/start.js"`:                      "node src/start.js",
		`"dev": "tsx watch --clear-screen=false src/a.ts"`:        "npx tsx src/a.ts",
		`"dev": "npm run api", "api": "nodemon src/start.js"`:     "node src/start.js",
		`"dev": "nodemon -r dotenv/config src/start.js"`:          "npm run dev",
		`"dev": "nodemon src/a.ts"`:                               "npm run dev",
		`"start:dev": "cross-env A=b ts-node-dev src/a.ts"`:       "npm run start:dev",
		`"test": "jest"`: "node src/start.js",
	} {
		found, _ := find(t, map[string]string{
			"package.json": `{"main": "src/start.js", "dependencies": {"express": "5"}, "scripts": {` + scripts + `}}`,
			"src/start.js": "app.listen(3000)",
		})
		require.Len(t, found.Services, 1, scripts)
		require.Equal(t, want, strings.Join(found.Services[0].Command, " "), scripts)
	}
	for _, scripts := range []string{`"dev": "node build.js"`, `"dev": "tsc --watch"`, `"dev": "vite"`} {
		found, _ := find(t, map[string]string{"package.json": `{"scripts": {` + scripts + `}}`})
		require.Empty(t, found.Services, scripts)
	}
}
