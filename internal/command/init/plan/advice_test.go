package plan

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/workspace"
	"github.com/paws360/pawskind/internal/problem"
)

// user works in a repository, and does what init says.
type user struct {
	*testing.T
	root string
	plan Plan
}

func (u *user) write(name, content string) {
	require.NoError(u, os.MkdirAll(filepath.Dir(filepath.Join(u.root, name)), 0o755))
	require.NoError(u, os.WriteFile(filepath.Join(u.root, name), []byte(content), 0o644))
}

func (u *user) read(name string) string {
	content, _ := os.ReadFile(filepath.Join(u.root, name))
	return string(content)
}

// replace changes the first match of a pattern in a file.
func (u *user) replace(name, pattern, text string) {
	content := u.read(name)
	at := regexp.MustCompile(pattern).FindStringIndex(content)
	require.NotNil(u, at, "%s has no %s", name, pattern)
	u.write(name, content[:at[0]]+text+content[at[1]:])
}

// init runs init --force. It returns the notes, or the refusal with its remedy.
func (u *user) init(add ...string) string {
	var err error
	u.plan, err = Find(u.Context(), u.root, "shop", add...)
	if refusal, found := errors.AsType[*problem.Problem](err); found {
		return "refused: " + refusal.Remedy
	}
	require.NoError(u, err)
	u.write(project.File, u.plan.Draft.Render())
	var lines []string
	for _, note := range u.plan.Stack.Notes {
		lines = append(lines, fmt.Sprintf("%s:%d: %s", note.File, note.Line, note.Text))
	}
	return strings.Join(lines, "\n")
}

// stack returns what up would run.
func (u *user) stack() project.Stack {
	config, err := project.Load(u.root, nil, nil)
	require.NoError(u, err)
	config = workspace.Read(u.Context(), config, u.TempDir())
	require.NoError(u, config.Unread)
	return config.Stack
}

// setVariables follows the advice to set variables. Its parts are the variables and the apps.
func setVariables(u *user, advice []string) {
	for _, app := range strings.Split(advice[2], " and ") {
		values := strings.ReplaceAll(advice[1], ", ", ": mine, ") + ": mine"
		u.replace(project.File, `(?m)^  `+app+`:\n`, "  "+app+":\n    env: {"+values+"}\n")
	}
}

// setCompose follows the advice to set compose.
func setCompose(u *user, advice []string) { u.replace(project.File, `(?m)^compose: .*`, advice[1]) }

// add follows the advice to run init with --add.
func add(u *user, advice []string) { u.init(strings.Split(advice[1], ",")...) }

const (
	databases = "services:\n  db: {image: 'postgres:17', environment: {POSTGRES_PASSWORD: a}, ports: ['5544:5432']}\n"
	node      = `{"scripts": {"start": "node server.js"}}`
	image     = "FROM elixir\nCOPY . .\nEXPOSE 4000\nCMD mix run\n"
	goServer  = "package main\nfunc main() { net.Listen() }\n"
	loadsEnv  = "if err := godotenv.Load(); err != nil {\nlog.Fatal(err)\n}\n"
	goImage   = "FROM golang AS build\nCOPY . .\nRUN go build\nFROM alpine\nCOPY --from=build /shop /\nCMD /shop\n"
	underEnv  = ` under env of (.+) in pawskind.yaml`
)

type files = map[string]string

// advices has a project for each advice of init. The note has to match, and to be gone once the user has followed it.
var advices = map[string]struct {
	files  files
	note   string
	follow func(u *user, advice []string)
	// apps run afterwards.
	apps string
}{
	"required variables": {
		files{"package.json": node, "server.js": "f(process.env.A_KEY, process.env.B_KEY)", "Procfile": "jobs: node j\n"},
		`nothing sets: (.+)\. Set them` + underEnv, setVariables, "shop jobs",
	},
	"variables of the example": {
		files{"package.json": node, "server.js": "f(env.MAP_KEY)", ".env.dist": "COLOR=red\nMAP_KEY=your-key\n"},
		`of the example: (COLOR, MAP_KEY)\. If it needs them, set them` + underEnv, setVariables, "shop",
	},
	"an address without a service": {
		files{"package.json": node, "server.js": "dotenv; f(env.BROKER)", ".env": "BROKER=amqp://localhost\n"},
		`has localhost in (\w+), .* Set the address of the service` + underEnv, setVariables, "shop",
	},
	"listening on localhost": {
		files{"package.json": node, "server.js": "app.listen(3000, 'localhost')"}, `server.js:1: .* Listen on (\S+)`,
		func(u *user, advice []string) { u.replace("server.js", "localhost", advice[1]) }, "shop",
	},
	"connecting to localhost": {
		files{"package.json": node, "server.js": "new Pool('postgres://localhost:5544')"},
		`server.js:1: .* from a variable, such as (\w+)`,
		func(u *user, advice []string) { u.replace("server.js", `'.*'`, "process.env."+advice[1]) }, "shop",
	},
	"a worker without a command": {
		files{"requirements.txt": "flask\nrq\n", "app.py": "app = Flask(__name__)"}, `Add the line '(.+)' to (\w+), and run`,
		func(u *user, advice []string) {
			u.write(advice[2], strings.Replace(advice[1], "COMMAND", "rq worker", 1))
		},
		"shop worker",
	},
	"a process that is no program in Go": {
		files{
			"go.mod": "module shop", "main.go": "func main() { net.Listen() }", "cmd/mailer/main.go": "func main() {}",
			"Procfile": "mails: bin/send\n",
		},
		`Begin the command with the name of its folder`,
		func(u *user, _ []string) { u.replace("Procfile", "bin/send", "mailer") }, "shop mails",
	},
	"a process that the recipe's image lacks": {
		files{
			"Shop.csproj": `<Project Sdk="Microsoft.NET.Sdk.Web">`, "Procfile": "worker: dotnet Shop.dll work\n",
		},
		`has only the server. Add a Dockerfile`,
		func(u *user, _ []string) { u.write("Dockerfile", "FROM a\nCOPY . .\nCMD dotnet Shop.dll\n") }, "shop worker",
	},
	"a language without a recipe": {
		files{"package.json": node, "api/mix.exs": ":postgrex"}, `(api)/mix.exs:0: .* add a Dockerfile beside this file`,
		func(u *user, advice []string) { u.write(advice[1]+"/Dockerfile", image) }, "api backend",
	},
	"a Dockerfile that needs a build": {
		files{"Dockerfile": "FROM debian\nCOPY target/a /a\nCMD /a\n", "src/main.rs": ""}, `Let it build the sources itself`,
		func(u *user, _ []string) { u.replace("Dockerfile", "COPY .*", "COPY . .\nRUN cargo build") }, "shop",
	},
	"an image that can be the app": {
		files{"compose.yaml": databases + "  a: {image: a, depends_on: [db]}\n", "package.json": node},
		`image of a may have it. To run it anyway: pawskind init --force --add (\S+)`, add, "a shop",
	},
	"apps beside those of the Compose file": {
		files{
			"compose.yaml": databases + "  a: {build: a}\n", "a/Dockerfile": image, "a/mix.exs": "",
			"b/package.json": node, "c/package.json": node,
		},
		`To run it: pawskind init --force --add (\S+)`, add, "a b c",
	},
	"a file with !reset": {
		files{
			"compose.yaml": databases + "  a: {image: a}\n", "compose.override.yaml": "services: {b: {image: b}}",
			"compose.dev.yaml": "services:\n  a: !reset null\n",
		},
		`To add one, set in pawskind.yaml: (.*)`, setCompose, "b",
	},
	"a whole stack in another folder": {
		files{"compose.yaml": databases, "dev/compose.yaml": databases + "  live: {build: ..}\n", "Dockerfile": image},
		`To use one instead, set in pawskind.yaml: (.*)`, setCompose, "live",
	},
	"profiles in the example": {
		files{
			"compose.yaml": "services: {a: {image: a, env_file: .env, profiles: [x]}, b: {image: b, profiles: [y]}}",
			".env.example": "COMPOSE_PROFILES=x,y\n",
		},
		`refused: Copy (\S+) to (\S+),`, func(u *user, advice []string) { u.write(advice[2], u.read(advice[1])) }, "a b",
	},
	"profiles that .env lacks": {
		files{
			"compose.yaml": "services: {a: {image: a, profiles: [x]}, b: {image: b, profiles: [y]}}",
			".env.example": "COMPOSE_PROFILES=y\n", ".env": "",
		},
		`refused: Add (\S+) to (\S+),`, func(u *user, advice []string) { u.write(advice[2], advice[1]) }, "b",
	},
	"profiles and a missing file": {
		files{
			"compose.yaml": "services: {a: {image: a, env_file: .env, profiles: [x]}, b: {image: b, profiles: [y]}}",
			".env.example": "A=1\n",
		},
		`refused: Write pawskind.yaml with (compose: \S+) and (composeProfiles: \[.*\]).* Copy (\S+) to (\S+) `,
		func(u *user, advice []string) {
			u.write(project.File, advice[1]+"\n"+advice[2]+"\n")
			u.write(advice[4], u.read(advice[3]))
		}, "a b",
	},
	"a loopback host in the example": {
		files{"package.json": node, "server.js": "f(env.SHOP_NIC)", ".env.example": "SHOP_NIC=127.0.0.1\n"},
		`does not get (\w+), because localhost .*` + underEnv, setVariables, "shop",
	},
	"a server for Bun": {
		files{"package.json": `{"scripts": {"start": "bun main.ts"}, "dependencies": {"pg": "8"}}`},
		`^package.json:0: shop does not run: its start script needs bun, .* Add a (Dockerfile) beside this file.*$`,
		func(u *user, advice []string) { u.write(advice[1], "FROM oven/bun\nCOPY . .\nCMD bun main.ts\n") }, "shop",
	},
	"a required .env that does not exist": {
		files{"go.mod": "module shop", "main.go": goServer + loadsEnv}, `main.go:3: shop stops without .* Create (\S+),`,
		func(u *user, advice []string) { u.write(advice[1], "") }, "shop",
	},
	"a required .env that the Dockerfile does not copy": {
		files{"go.mod": "module shop", "main.go": goServer + loadsEnv, "Dockerfile": goImage, ".env": ""},
		`stops without .* Let it continue`,
		func(u *user, _ []string) { u.replace("main.go", "log.Fatal", "log.Print") }, "shop",
	},
	"a .env that is required outside production": {
		files{
			"go.mod": "module shop", "main.go": goServer + `if os.Getenv("STAGE") != "live" {` + loadsEnv + "}",
			"Dockerfile": goImage, ".env.example": "STAGE=dev\n",
		},
		`stops without .* set (STAGE: live)` + underEnv,
		func(u *user, advice []string) { u.replace(project.File, "STAGE: dev", advice[1]) }, "shop",
	},
	"whole stacks with and without the app": {
		files{
			"compose.yaml": databases + "  web: {build: .}\n", "Dockerfile": image, "sql/Dockerfile": image,
			"compose.a.yaml": databases + "  tables: {build: sql}\n", "compose.b.yaml": databases + "  live: {build: .}\n",
		},
		`To use one instead, set in pawskind.yaml: (.*)`, setCompose, "live",
	},
	"a whole stack without the app": {
		files{"compose.yaml": databases + "  web: {build: .}\n", "Dockerfile": image, "compose.a.yaml": databases},
		`not used: (\S+)\. To use one instead, set compose in`,
		func(u *user, advice []string) { setCompose(u, []string{"", "compose: " + advice[1]}) }, "shop",
	},
	"whole stacks with different databases": {
		files{
			"compose.yaml": databases + "  web: {build: .}\n", "Dockerfile": image,
			"compose.mariadb.yaml":  databases + "  other: {build: .}\n",
			"compose.postgres.yaml": databases + "  live: {build: .}\n",
		},
		`To use one instead, set in pawskind.yaml: (.*)`, setCompose, "live",
	},
	"a Dockerfile that copies what Next.js does not build": {
		files{
			"package.json": `{"scripts": {"build": "next build", "start": "next start"}, "dependencies": {"next": "15"}}`,
			"Dockerfile":   "FROM node\nCOPY . .\nFROM node\nCOPY --from=0 /.next/standalone .\nCMD node server.js\n",
		},
		`It is not used, .* set (output: '\w+') in (next.config)`,
		func(u *user, advice []string) { u.write(advice[2]+".js", "module.exports = {"+advice[1]+"}") }, "shop",
	},
	"a secret of the build": {
		files{"package.json": node, "Dockerfile": image + "RUN --mount=type=secret,id=token true\n"},
		`is built without the secrets (\w+)\. .* with build.secrets`,
		func(u *user, advice []string) {
			u.write("compose.yaml", databases+"  shop: {build: {context: ., secrets: ["+advice[1]+"]}}\n"+
				"secrets: {"+advice[1]+": {environment: HOME}}\n")
		}, "shop",
	},
	"an image of Rails that expects HTTPS": {
		files{
			"Gemfile": "gem 'rails'", "config/application.rb": "",
			"config/environments/production.rb": "config.force_ssl = true",

			"Dockerfile": "FROM ruby\nENV RAILS_ENV=production\nCOPY . .\nCMD rails s\n",
		},
		`^(\S+):1: shop expects HTTPS`, func(u *user, advice []string) { u.replace(advice[1], "true", "false") }, "shop",
	},
	"a worker that connects to localhost": {
		files{"package.json": node, "queue.js": "connect('redis://localhost')", "Procfile": "jobs: node j\n"},
		`shop and jobs use localhost, .* such as (\w+)`,
		func(u *user, advice []string) { u.replace("queue.js", `'.*'`, "process.env."+advice[1]) }, "shop jobs",
	},
}

func TestFind_EndsEachNoteWithItsAdvice(t *testing.T) {
	for name, test := range advices {
		t.Run(name, func(t *testing.T) {
			u := &user{T: t, root: filepath.Join(t.TempDir(), "shop")}
			require.NoError(t, exec.CommandContext(t.Context(), "git", "init", "--quiet", u.root).Run())
			u.write("compose.yaml", databases)
			for file, content := range test.files {
				u.write(file, content)
			}
			notes := u.init()
			advice := regexp.MustCompile(test.note).FindStringSubmatch(notes)
			require.NotNil(t, advice, notes)
			test.follow(u, advice)
			for range 2 { // the file that init writes keeps the choice
				notes = u.init()
				require.NotRegexp(t, test.note+"|^refused|Other Compose|nothing sets", notes)
			}
			var apps []string
			for _, app := range u.stack().Apps {
				apps = append(apps, app.Name)
			}
			require.Equal(t, test.apps, strings.Join(apps, " "))
		})
	}
}

func TestFind_RefusesToAddAnUnknownApp(t *testing.T) {
	u := &user{T: t, root: filepath.Join(t.TempDir(), "shop")}
	u.write("package.json", node)
	require.Equal(t, "refused: The sources have: shop", u.init("other"))
}

func TestFind_GivesNoAdviceThatMisleads(t *testing.T) {
	const web = "  web: {build: app}\n"
	u := &user{T: t, root: t.TempDir()}
	u.write("app/Dockerfile", image)
	u.write("nginx/Dockerfile", "FROM nginx\nEXPOSE 80\n")
	u.write("docker/compose.yaml", "services:\n  web: {build: ../app, command: '${TAG}'}\n"+
		"  db: {image: 'postgres:17', environment: {POSTGRES_PASSWORD: a, POSTGRES_SSL_MODE: disable}}\n")
	notes := u.init()
	require.Contains(t, notes, "Set it in docker/.env")
	require.NotContains(t, notes, "POSTGRES_SSL_MODE", "the official image does not read it, either")
	require.Contains(t, notes, "--add nginx")

	require.NoError(t, errors.Join(os.RemoveAll(u.root+"/docker"), os.Remove(filepath.Join(u.root, project.File))))
	u.write("compose.yaml", databases+web)
	u.write("compose.test.yaml", databases+web+"  nginx: {build: nginx}\n")
	notes = u.init()
	require.Contains(t, notes, "compose.test.yaml. To use one instead, set compose in")
	require.NotContains(t, notes, "--add", "it needs the settings of the other file")
}
