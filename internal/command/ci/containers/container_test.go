package containers

import (
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/project"
)

// newJob returns a job that has no consent, and a folder of the user with pawskind's data in repo/.local.
func newJob(t *testing.T) (*Job, string) {
	t.Helper()
	top := project.Resolve(t.TempDir())
	j := (&Access{Checkout: "id", Private: []string{top + "/repo/.local"}}).Job("job")
	j.Folder, j.Workspace = top+"/job", top+"/job/work"
	require.NoError(t, os.MkdirAll(j.Workspace, 0o700))
	return j, top
}

// passed returns the arguments that a service gets for options.
func passed(j *Job, options string) (string, error) {
	start, _, err := j.Arguments(&engine.Engine{}, Container{Service: true, Image: "a", Options: options})
	if err != nil {
		return "", err
	}
	return strings.Join(start[7:], " "), nil
}

func TestArguments_PassOrdinaryOptions(t *testing.T) {
	for options, want := range map[string]string{
		`--health-cmd "a -b" --health-retries=5`: "--health-cmd=a -b --health-retries=5",
		"-itu0 --entrypoint --privileged":        "--interactive=true --tty=true --user=0 --entrypoint=--privileged",
		"--shm-size 8g --ipc=host":               "--shm-size=2g --shm-size=8g",
		"-v /dev/shm:/dev/shm -v /anonymous":     "--shm-size=2g --volume=/anonymous",
		"-p 81:80 -p 80 -p [::1]:81:80":          "--publish=127.0.0.1:81:80 --publish=127.0.0.1::80 --publish=[::1]:81:80",
		"-e A=1 -e TOKEN -e A*":                  "--env=A=1",
		"--name db --restart always -l a.b=c":    "",
		"-v data:/d --mount src=data,dst=/e,ro":  "--volume=pawskind-ci-id-data:/d --volume=pawskind-ci-id-data:/e:ro",
		"--mount type=tmpfs,destination=/d":      "--mount=type=tmpfs,destination=/d",
		"--cap-add CHOWN --cap-drop ALL":         "--cap-add=CHOWN --cap-drop=ALL",
	} {
		j, _ := newJob(t)
		got, err := passed(j, options)
		require.NoError(t, err, options)
		require.Equal(t, want, got)
	}
}

func TestArguments_NeedConsent(t *testing.T) {
	j, top := newJob(t)
	require.NoError(t, os.Symlink(top+"/outside", j.Workspace+"/link"))
	for options, want := range map[string]consent.Want{
		"--privileged":                     {Kind: consent.Privilege, What: "privileged"},
		"--net host":                       {Kind: consent.Privilege, What: "network=host"},
		"--cap-add cap_sys_admin":          {Kind: consent.Privilege, What: "SYS_ADMIN"},
		"-p :81:80":                        {Kind: consent.Port, What: ":81:80"},
		"-v ./../../outside:/o":            {Kind: consent.Folder, What: top + "/outside"},
		"-v ./link/sub:/o:ro":              {Kind: consent.ReadOnlyFolder, What: top + "/outside/sub"},
		"-v " + top + "/repo/.git:/o":      {Kind: consent.Folder, What: top + "/repo/.git"},
		"--mount src=./link/other,dst=/o":  {Kind: consent.Folder, What: top + "/outside/other"},
		"--security-opt label=disable -u0": {Kind: consent.Privilege, What: "security-opt=label=disable"},
	} {
		_, err := passed(j, options)
		want.Service = "job"
		require.ErrorContains(t, err, want.String())
		require.Contains(t, j.access.Missed(), want)
	}
}

func TestArguments_RefuseWhatNoConsentGives(t *testing.T) {
	j, top := newJob(t)
	require.NoError(t, syscall.Mkfifo(top+"/pipe", 0o600))
	require.NoError(t, os.MkdirAll(top+"/other/.local/data", 0o700))
	require.NoError(t, os.WriteFile(top+"/other/.local/secrets.env", nil, 0o600))
	for _, options := range []string{
		"-v " + top + "/other/.local:/o", "-v " + top + "/other/.local/data:/o:ro",
		"-v " + top + "/engine.sock:/s", "-v " + top + "/pipe:/s", "-v /:/host", "-v /proc:/p",
		"-v " + top + "/repo:/r", "-v " + top + "/repo/.local/data:/r:ro", "-v ./a:/a:rshared", "-v ~/a:/a",
		"--volumes-from node", "--pid container:node", "--network kind", "--device /dev/null", "--env-file a", "-P",
		"--security-opt seccomp=file", "--cidfile a", "--mount dst=/a,volume-opt=device=/", "--privileged=1", "image",
		"--mount type=tmpfs,src=a,dst=/a,bind-propagation=shared", "-- --privileged", `"`,
	} {
		_, err := passed(j, options)
		require.Error(t, err, options)
		require.Empty(t, j.access.Missed(), options)
	}
}

// The first service could replace the folder of the second by a link, after the check.
func TestArguments_RefuseAFolderThatAnotherContainerCanReplace(t *testing.T) {
	j, _ := newJob(t)
	for _, options := range []string{"-v .:/w", "-v .:/again"} {
		_, err := passed(j, options)
		require.NoError(t, err)
	}
	_, err := passed(j, "-v ./sub:/s")
	require.ErrorContains(t, err, "an earlier one")
}

func TestCheckImage(t *testing.T) {
	for _, image := range []string{"alpine", "host:5000/a/b:1.2", "a@sha256:" + strings.Repeat("0", 64)} {
		require.NoError(t, CheckImage(image))
	}
	for _, text := range []string{"", "--privileged", "a b", "dir:/a", "oci-archive:link"} {
		require.Error(t, CheckImage(text), text)
	}
}

func TestEnvFile_RefusesNamesThatReadTheUsersVariables(t *testing.T) {
	for _, name := range []string{"", "A\nB", "A\rB", "A=B", "A*"} {
		_, _, err := EnvFile(map[string]string{name: "a\nb"})
		require.Error(t, err, name)
	}
}

func TestSweep_RemovesOnlyContainersOfEndedRuns(t *testing.T) {
	ended := exec.Command("true")
	require.NoError(t, ended.Run())
	program := filepath.Join(t.TempDir(), "engine")
	script := `#!/bin/sh
case "$*" in
ps*label=pawskind.checkout=id) echo killed running;;
inspect*killed) echo ` + strconv.Itoa(ended.Process.Pid) + `;;
inspect*running) echo ` + strconv.Itoa(os.Getpid()) + `;;
*) echo "$*" >>"$0.calls";;
esac`
	require.NoError(t, os.WriteFile(program, []byte(script), 0o700))
	(&Access{Checkout: "id"}).Sweep(t.Context(), &engine.Engine{Kind: program})
	calls, err := os.ReadFile(program + ".calls")
	require.NoError(t, err)
	require.Equal(t, "rm --force --volumes killed\n", string(calls))
}
