package detect

import (
	"cmp"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
)

const (
	springPOM = `<project><parent><artifactId>spring-boot-starter-parent</artifactId><version>3.5.8</version></parent>
<artifactId>shop-api</artifactId><dependencies>
<dependency><artifactId>spring-boot-starter-actuator</artifactId></dependency></dependencies></project>`
	springMainClass = "@SpringBootApplication class Main {}"
)

func find(t *testing.T, files map[string]string) (Found, string) {
	t.Helper()
	root := write(t, files)
	found, err := Find(root)
	require.NoError(t, err)
	return found, root
}

func TestCompare_BuildsAJarThatDoesNotExist(t *testing.T) {
	files := map[string]string{
		"pom.xml": springPOM, "src/main/java/Main.java": springMainClass,
		"Dockerfile": "FROM eclipse-temurin:21-jre\nENV SPRING_PROFILES_ACTIVE=docker\n" +
			"COPY target/a.jar a.jar\nCMD java -jar a.jar\n",
	}
	found, root := find(t, files)
	stack := project.Stack{Apps: []project.App{
		{Name: "api", Kind: project.KindDockerfile, Path: root, Dockerfile: "Dockerfile"},
	}}
	c := found.Compare("compose.yaml", stack)
	require.Len(t, c.Fixes, 1)
	require.Equal(t, project.App{
		Name: "api", Kind: project.KindSpringBoot, Env: map[string]string{"SPRING_PROFILES_ACTIVE": "docker"},
	}, c.Fixes[0].App)

	files["target/a.jar"] = "built"
	found, root = find(t, files)
	stack.Apps[0].Path = root
	require.Empty(t, found.Compare("compose.yaml", stack).Fixes, "the Dockerfile can be built")
}

func TestCompare_ReturnsAppsIfTheComposeFileHasOnlyTheirTools(t *testing.T) {
	found, root := find(t, map[string]string{
		"api/package.json": server, "seed/Dockerfile": "FROM node\nCMD node .\n",
		"compose.yaml": "services: {db: {image: postgres}, seeder: {build: seed, profiles: [seed]}}",
	})
	mail := project.App{Name: "mail", Kind: project.KindImage, Image: "mailpit", HostPort: 3000}
	c := found.Compare("compose.yaml", project.Stack{Apps: []project.App{mail}})
	require.Len(t, c.Missing, 1)
	require.Equal(t, filepath.Join(root, "api"), c.Missing[0].Path)
	require.Equal(t, 3001, c.Missing[0].HostPort, "mail has 3000")

	web := project.App{Name: "web", Kind: project.KindDockerfile, Path: filepath.Join(root, "seed")}
	c = found.Compare("compose.yaml", project.Stack{Apps: []project.App{web}})
	require.Empty(t, c.Missing)
	require.Contains(t, c.Notes[0].Text, "Not in compose.yaml, so it does not run: api.")
}

func TestCompare_AddsOrNamesEachServer(t *testing.T) {
	found, root := find(t, map[string]string{
		"api/package.json": server, "compose.yaml": "services: {db: {image: postgres, environment: {POSTGRES_DB: api}}}",
		"login/Dockerfile": "FROM quay.io/keycloak/keycloak\nCOPY . /themes\n", "proxy.Dockerfile": "FROM a\nCOPY a.conf /\n",
	})
	image := func(app project.App) project.App {
		app.Name, app.Kind, app.Image = cmp.Or(app.Name, "other"), project.KindImage, cmp.Or(app.Image, "unknown/image")
		return app
	}
	mount := &project.Container{Volumes: []project.Volume{{Source: root}}}
	for name, test := range map[string]struct {
		service project.App
		note    string
	}{
		"an unknown tool":                {service: image(project.App{})},
		"a tool behind another one":      {service: image(project.App{DependsOn: []string{"search"}})},
		"a tool that mounts the project": {service: image(project.App{Image: "adminer", Container: mount})},
		"a tool for the database": {
			service: image(project.App{Image: "shyim/adminerevo", DependsOn: []string{"postgres"}}),
		},
		"a tool that is built": {
			service: project.App{Name: "login", Kind: project.KindDockerfile, Path: filepath.Join(root, "login")},
		},
		"an image that depends on the database": {image(project.App{DependsOn: []string{"postgres"}}), "image of other"},
		"an image that names the database": {
			image(project.App{Env: map[string]string{"URL": "postgres://a:b@db/c"}}), "image of other",
		},
		"an image with the same port": {image(project.App{Port: 3000}), "image of other"},
		"a build without the sources": {
			project.App{Name: "proxy", Kind: project.KindDockerfile, Path: root, Dockerfile: "proxy.Dockerfile"}, "Not in",
		},
	} {
		c := found.Compare("compose.yaml", project.Stack{
			Apps: []project.App{test.service}, Postgres: &project.Database{Aliases: []string{"db"}},
		})
		require.False(t, c.NoApp, name)
		if test.note == "" {
			require.Len(t, c.Missing, 1, name)
			require.Empty(t, c.Notes, name)
			continue
		}
		require.Empty(t, c.Missing, name)
		require.Len(t, c.Notes, 1, name)
		require.Contains(t, c.Notes[0].Text, test.note, name)
	}
}

func TestCompare_AddsNoLastStageOfADockerfileWithSeveralPrograms(t *testing.T) {
	found, _ := find(t, files{
		"Dockerfile": "FROM a AS web\nCOPY . .\nCMD web\nFROM a AS admin\nCMD admin\n", "src/a": "",
		"compose.yaml": `services: {web: {build: {context: ., target: web}, profiles: [web]},
  cli: {build: {context: ., target: admin}, profiles: [manual]}}`,
	})
	c := found.Compare("compose.yaml", project.Stack{})
	require.Empty(t, c.Missing)
	require.True(t, c.NoApp)
}

func TestCompare_KnowsTheSourcesOfAnImageFromAnotherComposeFile(t *testing.T) {
	found, root := find(t, files{
		"api/package.json": server, "tiles/Dockerfile": "FROM nginx\nEXPOSE 80\n",
		"compose.yaml":     "services: {api: {build: api}, maps: {image: shop/cache}}",
		"compose.dev.yaml": "services: {maps: {build: tiles}}",
	})
	require.Empty(t, found.Compare("compose.yaml", project.Stack{Apps: []project.App{
		{Name: "api", Kind: project.KindDockerfile, Path: filepath.Join(root, "api")},
		{Name: "maps", Kind: project.KindImage, Image: "shop/cache"},
	}, Postgres: &project.Database{}}).Notes)
}

func TestCompare_FindsDockerfilesThatHaveMoved(t *testing.T) {
	found, root := find(t, map[string]string{
		"pom.xml": springPOM, "src/main/java/Main.java": springMainClass,
		"package.json":          `{"dependencies": {"next": "15"}, "scripts": {"build": "next", "start": "next start"}}`,
		"docker/Dockerfile":     "FROM maven:3\nCOPY pom.xml .\nCOPY src src\nRUN mvn package\nCMD java -jar target/a.jar\n",
		"docker/web.Dockerfile": "FROM node:22\nCOPY package.json .\nRUN npm install\nCMD npm start\n",
	})
	app := func(name, variable string) project.App {
		return project.App{
			Name: name, Kind: project.KindDockerfile, Path: root, Dockerfile: "Dockerfile." + name,
			Env: map[string]string{variable: "x"},
		}
	}
	fixes := found.Compare("compose.yaml", project.Stack{Apps: []project.App{
		app("server", "SPRING_PROFILES_ACTIVE"), app("site", "NEXT_PUBLIC_URL"), app("unclear", "OTHER"),
	}}).Fixes
	require.Len(t, fixes, 2)
	require.Equal(t, []string{"docker/Dockerfile", "docker/web.Dockerfile"},
		[]string{fixes[0].Dockerfile, fixes[1].Dockerfile})
	require.Equal(t, map[string]string{"dockerfile": "Dockerfile.server does not exist"}, fixes[0].Origins)
}
