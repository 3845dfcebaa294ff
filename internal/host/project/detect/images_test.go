package detect

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFind_TellsDockerfilesApartByWhatTheyCompile(t *testing.T) {
	image := func(run string) string {
		return "FROM golang\nCOPY go.mod main.go ./\nRUN " + run + "\nEXPOSE 9000\nCMD /a\n"
	}
	files := map[string]string{
		"go.mod": "module shop", "main.go": goMain, "docker/one/Dockerfile": image("go build -o /a ."),
		"docker/two/Dockerfile": image("apk add build-base && \\\n  go build -o /a ."),
	}
	found, _ := find(t, files)
	require.Len(t, found.Services, 1, "installing a package is no other program")

	files["docker/two/Dockerfile"] = image("go build -tags admin -o /a .")
	found, root := find(t, files)
	name := found.nameOf(found.Services[0])
	require.Equal(t, []string{name, "two-" + name}, names(found), "no name comes from the folder above %s", root)
}

func TestFind_KnowsTheProgramOfAGoDockerfile(t *testing.T) {
	found, _ := find(t, map[string]string{
		"go.mod": "module shop", "cmd/api/main.go": goMain,
		"Dockerfile": "FROM golang\nCOPY . .\nRUN go build -o /a cmd/api/*.go\nCMD /a\n",
	})
	require.Len(t, found.Services, 1)
}
