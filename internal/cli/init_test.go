package cli

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/workspace"
	"github.com/paws360/pawskind/internal/problem"
)

// shopFolder creates a project with a Compose file.
func shopFolder(t *testing.T) string {
	t.Helper()
	folder := filepath.Join(t.TempDir(), "My Shop")
	for name, content := range map[string]string{
		"compose.yaml": `services:
  backend:
    build: {context: backend, args: {TOKEN: "${DB_PASSWORD}"}}
    command: npm start -- --key ${DB_PASSWORD}
    ports: ["8080:8080"]
    environment: {DB_PASSWORD: "${DB_PASSWORD}", MAIL_KEY: "${MAIL_KEY}"}
  db:
    image: postgres:17
    ports: ["5433:5432"]
`,
		".env":                 "DB_PASSWORD=hunter2\n",
		"backend/package.json": `{"scripts": {"start": "node server.js -p 4000"}}`,
		"backend/Dockerfile":   "FROM node:24\nCOPY . .\nCMD npm start\n",
	} {
		file := filepath.Join(folder, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
		require.NoError(t, os.WriteFile(file, []byte(content), 0o644))
	}
	return folder
}

const shopConfig = `# Settings of pawskind for this project. 'pawskind config view' shows all keys.
name: my-shop
# Services, variables and passwords are read from this file at each start.
compose: compose.yaml
`

func TestInit_WritesConfiguration(t *testing.T) {
	folder := shopFolder(t)
	var out, notes bytes.Buffer
	ui := &UI{Out: &out, Err: &notes, Format: Text}
	require.NoError(t, ui.Init(t.Context(), folder, InitOptions{}))
	content, err := os.ReadFile(filepath.Join(folder, project.File))
	require.NoError(t, err)
	require.Equal(t, shopConfig, string(content))
	require.Equal(t, "OK Wrote pawskind.yaml. Start it: pawskind up\n", out.String())
	require.Contains(t, notes.String(), "backend/Dockerfile  port 8080 on localhost:8080\n")
	require.Contains(t, notes.String(), "  compose.yaml:6: MAIL_KEY has no value. Set it in .env or in the shell\n")
	require.NotContains(t, notes.String(), "hunter2")

	config, err := project.Load(folder, nil, nil)
	require.NoError(t, err, "the other commands can read the file")
	config = workspace.Read(t.Context(), config, t.TempDir())
	require.NoError(t, config.Unread)
	require.Equal(t, 5433, config.Ports.Postgres, "the Compose file publishes it")

	out.Reset()
	require.NoError(t, ui.Init(t.Context(), folder, InitOptions{}))
	require.Contains(t, out.String(), "pawskind.yaml is up to date")
}

func TestInit_KeepsEditedFile(t *testing.T) {
	folder := shopFolder(t)
	file := filepath.Join(folder, project.File)
	edited := strings.Replace(shopConfig, "my-shop", "mine", 1)
	require.NoError(t, os.WriteFile(file, []byte(edited), 0o600))
	var out, notes bytes.Buffer
	ui := &UI{Out: &out, Err: &notes, Format: Text, Yes: true}
	require.NoError(t, ui.Init(t.Context(), folder, InitOptions{}), "init && up continues with the edited file")
	content, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, edited, string(content))
	require.Contains(t, notes.String(), "  -name: mine\n  +name: my-shop\n")
	require.Contains(t, out.String(), "pawskind.yaml was not changed")

	require.NoError(t, ui.Init(t.Context(), folder, InitOptions{Force: true}))
	content, err = os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, shopConfig, string(content))
}

func TestInit_AsksOnTerminal(t *testing.T) {
	folder := shopFolder(t)
	var notes bytes.Buffer
	ui := &UI{In: strings.NewReader("n\n"), Out: &bytes.Buffer{}, Err: &notes, Format: Text, Asks: true}
	require.Equal(t, problem.ExitInterrupted, problem.Exit(ui.Init(t.Context(), folder, InitOptions{})))
	require.Contains(t, notes.String(), "  compose: compose.yaml\nWrite pawskind.yaml? [y/N]")
	require.NoFileExists(t, filepath.Join(folder, project.File))
}

func TestInit_PrintsWithoutWriting(t *testing.T) {
	folder := shopFolder(t)
	var out bytes.Buffer
	ui := &UI{Out: &out, Err: &bytes.Buffer{}, Format: Text}
	require.NoError(t, ui.Init(t.Context(), folder, InitOptions{Print: true, Name: "other"}))
	require.Equal(t, strings.Replace(shopConfig, "my-shop", "other", 1), out.String())

	out.Reset()
	ui.Format = JSON
	require.NoError(t, ui.Init(t.Context(), folder, InitOptions{Print: true}))
	var result InitResult
	require.NoError(t, json.Unmarshal(out.Bytes(), &result))
	require.Equal(t, "backend", result.Stack.Apps[0].Name)
	require.Equal(t, 8080, result.Stack.Apps[0].Port)
	require.NotContains(t, out.String(), "hunter2")
	require.NoFileExists(t, filepath.Join(folder, project.File))
}

func TestInit_DoesNotFollowSymlinks(t *testing.T) {
	folder := shopFolder(t)
	other := filepath.Join(t.TempDir(), "profile")
	require.NoError(t, os.WriteFile(other, []byte("mine"), 0o600))
	require.NoError(t, os.Symlink(other, filepath.Join(folder, project.File)))
	ui := &UI{Out: &bytes.Buffer{}, Err: &bytes.Buffer{}, Format: Text}
	require.NoError(t, ui.Init(t.Context(), folder, InitOptions{Force: true}))
	content, err := os.ReadFile(other)
	require.NoError(t, err)
	require.Equal(t, "mine", string(content))
}

func TestInit_FailsWithoutApplication(t *testing.T) {
	ui := &UI{Out: &bytes.Buffer{}, Err: &bytes.Buffer{}, Format: Text}
	require.ErrorContains(t, ui.Init(t.Context(), t.TempDir(), InitOptions{}), "ERR_CONFIG_011")
}

func TestInit_StopsAtAComposeFileThatCannotBeRead(t *testing.T) {
	folder := shopFolder(t)
	require.NoError(t, os.WriteFile(filepath.Join(folder, "compose.yaml"), []byte("services:\n  a:\n\timage: a\n"), 0o644))
	ui := &UI{Out: &bytes.Buffer{}, Err: &bytes.Buffer{}, Format: Text}
	err := ui.Init(t.Context(), folder, InitOptions{})
	require.ErrorContains(t, err, "line 3: found character that cannot start any token; indent with spaces")
	require.NoFileExists(t, filepath.Join(folder, project.File))
}

func TestInit_BuildsAServiceWithoutItsDockerfileFromItsSources(t *testing.T) {
	folder := shopFolder(t)
	require.NoError(t, os.Remove(filepath.Join(folder, "backend/Dockerfile")))
	var notes bytes.Buffer
	ui := &UI{Out: &bytes.Buffer{}, Err: &notes, Format: Text}
	require.NoError(t, ui.Init(t.Context(), folder, InitOptions{}))
	require.Contains(t, notes.String(), "Found in compose.yaml")
	require.Contains(t, notes.String(), "kind: node  # backend/Dockerfile does not exist")
}

func TestInit_SaysWhyItSetsAComposeFileAside(t *testing.T) {
	folder := shopFolder(t)
	require.NoError(t, os.Remove(filepath.Join(folder, "backend/Dockerfile")))
	require.NoError(t, os.Rename(filepath.Join(folder, "backend"), filepath.Join(folder, "server")))
	var notes bytes.Buffer
	ui := &UI{Out: &bytes.Buffer{}, Err: &notes, Format: Text}
	require.NoError(t, ui.Init(t.Context(), folder, InitOptions{}))
	require.Contains(t, notes.String(),
		"compose.yaml: It is not used, because it builds with files that do not exist: backend/Dockerfile")
}

func TestUp_DryRunNeedsNoCluster(t *testing.T) {
	folder := shopFolder(t)
	require.NoError(t, os.WriteFile(filepath.Join(folder, project.File), []byte(shopConfig), 0o644))
	config, err := project.Load(folder, nil, map[string]string{"provider": "docker"})
	require.NoError(t, err)
	var out, notes bytes.Buffer
	app := New(&UI{Out: &out, Err: &notes, Format: Text}, config, "")
	require.NoError(t, app.Up(t.Context(), UpOptions{DryRun: true}))
	require.Contains(t, out.String(), "kind: PawsEnvironment")
	require.Regexp(t, `(?m)^# Server of \w+: PostgreSQL 1\d from .+\n# Server of \w+: Redis`, out.String())
	require.Contains(t, out.String(), "# Variables of backend: DB_PASSWORD")
	require.Contains(t, notes.String(), "MAIL_KEY has no value")
	require.Regexp(t,
		`(?m)^backend\n +build +.*backend/Dockerfile\n +command +npm start -- --key \*{3}\n +ports +8080:8080$`,
		notes.String())
	require.NotContains(t, out.String()+notes.String(), "hunter2", "the value of a variable")
	entries, err := os.ReadDir(folder)
	require.NoError(t, err)
	require.Len(t, entries, 4, "nothing was written")
}

func TestInit_SaysHowToGoOnWithoutAnApp(t *testing.T) {
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "compose.yaml"), []byte(`services:
  db: {image: "postgres:17", environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD: hunter2}, ports: ["5544:5432"]}
  faults: {image: unknown/proxy}
`), 0o644))
	var out bytes.Buffer
	ui := &UI{Out: &out, Err: &bytes.Buffer{}, Format: Text}
	require.NoError(t, ui.Init(t.Context(), folder, InitOptions{}))
	require.Equal(t, `OK Wrote pawskind.yaml.
No app was found that can run in the cluster. Your server can stay on this machine:
  1. Start the databases: pawskind up
  2. Start your server as usual, with these addresses and the passwords of the Compose file:
       PostgreSQL  postgresql://shop@localhost:5544/shop
  3. Record how you save something in it: pawskind drill record --server PORT
  4. Test whether it survives a failover: pawskind drill app --server PORT
`, out.String())
}
