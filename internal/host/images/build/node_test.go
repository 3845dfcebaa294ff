package build

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestReadNode(t *testing.T) {
	const workspaces = `{"name": "root", "workspaces": ["apps/*"]}`
	for name, test := range map[string]struct {
		files  map[string]string
		folder string
		want   nodeProject
	}{
		"npm with a lock file": {
			files: map[string]string{
				"package.json": `{"scripts": {"build": "next build", "start": "next start"}, ` +
					`"dependencies": {"next": "15.1.0"}}`,
				"package-lock.json": "{}",
			},
			want: nodeProject{
				Folder: ".", Install: "npm ci || npm --legacy-peer-deps install", Build: "npm run build",
				Prune: "npm prune --omit=dev --ignore-scripts", Standalone: true,
				Cache: "/app/.next/cache",
			},
		},
		"pnpm and Node.js 22": {
			files: map[string]string{
				"package.json": `{"scripts": {"start": "tsx a.ts"}, "devDependencies": {"tsx": "4"}, ` +
					`"engines": {"node": ">=22"}}`,
				"pnpm-lock.yaml": "lockfileVersion: '9.0'\n",
			},
			want: nodeProject{
				Folder: ".", Cache: "/tmp", Node: "22.23.3", Manager: "pnpm@9.15.9",
				Install: "pnpm install --frozen-lockfile || pnpm install --no-frozen-lockfile",
			},
		},
		"a workspace with Turborepo": {
			files: map[string]string{
				"package.json": workspaces, "package-lock.json": "{}", "turbo.json": "{}",
				"apps/web/package.json": `{"name": "@acme/web", "scripts": {"build": "next build"}, ` +
					`"dependencies": {"next": "15"}}`,
			},
			folder: "apps/web",
			want: nodeProject{
				Folder: "apps/web", Cache: "/app/apps/web/.next/cache", Install: "npm ci || npm --legacy-peer-deps install",
				Build: "turbo run build --env-mode=loose --filter='@acme/web'", Standalone: true,
			},
		},
		"a workspace with yarn 4": {
			files: map[string]string{
				"package.json": `{"workspaces": ["api"], "packageManager": "yarn@4.5.0+sha512.1", ` +
					`"scripts": {"postinstall": "node x.js"}}`,
				"yarn.lock": "__metadata:", "api/package.json": `{"name": "api", "scripts": {"build": "tsc"}}`,
			},
			folder: "api",
			want: nodeProject{
				Folder: "api", Cache: "/tmp", Manager: "@yarnpkg/cli-dist@4.5.0", Scripts: true,
				Install: "yarn install --immutable || yarn install --no-immutable",
				Build:   "yarn workspaces foreach --recursive --topological-dev --from='api' run build",
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			root := folder(t, test.files)
			got, err := readNode(filepath.Join(root, test.folder))
			require.NoError(t, err)
			require.Equal(t, root, got.Root)
			got.Root = ""
			require.Equal(t, test.want, got)
		})
	}
}

func TestNodeVersion(t *testing.T) {
	for wish, want := range map[string]string{
		"": "", ">=18": "", "20.x": "", "^18.18.0 || >=20": "", "18": "", "22.x": "22.23.3",
		">=22.12": "22.23.3", "^24": "24.21.0",
		"not a version": "",
	} {
		require.Equal(t, want, nodeVersion(wish), wish)
	}
	require.Equal(t, "24.21.0", nodeVersion(">=22", "^24"))
}

func TestStartsWithoutTools(t *testing.T) {
	for text, want := range map[string]bool{
		`{"scripts": {"start": "NODE_ENV=production node -r dotenv/config ./dist/main.js"}}`:                           true,
		`{"scripts": {"start": "next start -p 3000"}, "dependencies": {"next": "15"}}`:                                 true,
		`{"scripts": {"start": "npm run serve", "serve": "node a.js"}}`:                                                true,
		`{"scripts": {"start": "nest start"}, "devDependencies": {"@nestjs/cli": "10"}}`:                               false,
		`{"scripts": {"start": "node --import tsx a.ts"}, "devDependencies": {"tsx": "4"}}`:                            false,
		`{"scripts": {"start": "npm run build && node a.js", "build": "tsc"}, "devDependencies": {"typescript": "5"}}`: false,
		`{"scripts": {"start": "node a.js"}, "dependencies": {"@prisma/client": "6"}}`:                                 false,
	} {
		root := folder(t, map[string]string{"package.json": text})
		p, err := readPackage(root)
		require.NoError(t, err)
		require.Equal(t, want, p.startsWithoutTools(root), text)
	}
}

func TestManagerOf_ReadsLockFiles(t *testing.T) {
	for name, test := range map[string]struct {
		files map[string]string
		field string
		want  string
	}{
		"npm":        {nil, "npm@11.0.0", ""},
		"field wins": {map[string]string{"yarn.lock": "# yarn lockfile v1"}, "pnpm@8.0.0", "pnpm@8.0.0"},
		"yarn 1":     {map[string]string{"yarn.lock": "# yarn lockfile v1"}, "", "yarn@1.22.22"},
		"yarn 4":     {map[string]string{"yarn.lock": "__metadata:"}, "", "@yarnpkg/cli-dist@4.18.1"},
		"pnpm 7":     {map[string]string{"pnpm-lock.yaml": "lockfileVersion: 5.4"}, "", "pnpm@7.33.7"},
		"pnpm with setting": {
			map[string]string{"pnpm-lock.yaml": "lockfileVersion: '9.0'", "pnpm-workspace.yaml": "overrides:\n"},
			"", "pnpm@10.34.9",
		},
	} {
		require.Equal(t, test.want, managerOf(folder(t, test.files), test.field).Package, name)
	}
	require.Equal(t, ">=22", managerOf("", "pnpm@11.1.0").Node)
}
