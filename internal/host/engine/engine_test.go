package engine

import (
	"context"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// recorded returns the shortened output of "info --format '{{json .}}'".
func recorded(t *testing.T, name string) []byte {
	t.Helper()
	data, err := os.ReadFile(filepath.Join("testdata", name))
	require.NoError(t, err)
	return data
}

func TestReadDocker(t *testing.T) {
	e := &Engine{Kind: "docker"}
	require.NoError(t, e.readDocker(recorded(t, "docker.json")))
	require.Equal(t, &Engine{
		Kind: "docker", Version: "20.10.24+dfsg1", Root: "/var/lib/docker",
		CPUs: 2, MemoryBytes: 25276502016, CgroupVersion: "1", Architecture: "amd64", Storage: "overlay2",
	}, e)
}

func TestReadPodman(t *testing.T) {
	e := &Engine{Kind: "podman"}
	require.NoError(t, e.readPodman(recorded(t, "podman.json")))
	require.Equal(t, &Engine{
		Kind: "podman", Version: "4.3.1", Root: "/var/lib/containers/storage",
		CPUs: 2, MemoryBytes: 25276502016, CgroupVersion: "1", Architecture: "amd64", Storage: "overlay",
	}, e)
}

// Without a daemon, docker prints information about the client and a list of errors.
func TestReadDocker_WithoutDaemon(t *testing.T) {
	e := &Engine{Kind: "docker"}
	err := e.readDocker(
		[]byte(`{"ID":"","ServerErrors":["Cannot connect to the Docker daemon"],"ClientInfo":{"Version":"28.2.2"}}`),
	)
	require.EqualError(t, err, "docker: Cannot connect to the Docker daemon")
}

func TestRead_InvalidJSON(t *testing.T) {
	require.ErrorContains(t, (&Engine{}).readDocker([]byte("permission denied")), "read docker info")
	require.ErrorContains(t, (&Engine{}).readPodman([]byte("permission denied")), "read podman info")
}

func TestDetect_UnknownProvider(t *testing.T) {
	_, err := Detect(t.Context(), "no-such-engine")
	require.ErrorIs(t, err, ErrNone)
}

func TestRun_ReturnsErrorLine(t *testing.T) {
	e := &Engine{Kind: "sh"}
	err := e.Run(t.Context(), "-c", "echo warning >&2; echo no such image >&2; exit 3")
	require.EqualError(t, err, "sh -c: exit status 3: no such image")
	err = e.Run(
		t.Context(),
		"-c",
		"echo Error response from daemon: network kind not found >&2; "+
			"echo Error: failed to start containers: node >&2; exit 1",
	)
	require.EqualError(t, err, "sh -c: exit status 1: network kind not found")
	out, err := e.Output(t.Context(), "-c", "echo hello")
	require.NoError(t, err)
	require.Equal(t, "hello\n", string(out))
}

// Podman once saved the first image under all names.
func TestSaveArguments(t *testing.T) {
	for kind, want := range map[string][]string{
		"docker": {"save", "a:1", "b:2"},
		"podman": {"save", "--multi-image-archive", "a:1", "b:2"},
	} {
		e := &Engine{Kind: kind}
		require.Equal(t, want, e.saveArguments([]string{"a:1", "b:2"}), kind)
	}
}

func TestRemoveArguments_DoNotWait(t *testing.T) {
	for kind, want := range map[string][]string{
		"docker": {"rm", "--force", "--volumes", "one"},
		"podman": {"rm", "--force", "--volumes", "--time", "0", "one"},
	} {
		require.Equal(t, want, (&Engine{Kind: kind}).removeArguments("one"), kind)
	}
}

func TestStream_ProtectsCommandsThatMustEndFromCtrlC(t *testing.T) {
	group := func(ctx context.Context) string {
		out, err := (&Engine{Kind: "sh"}).Output(ctx, "-c", "cut -d ' ' -f 5 /proc/self/stat")
		if err != nil {
			t.Skip("needs Linux: it reads /proc")
		}
		return strings.TrimSpace(string(out))
	}
	ours := strconv.Itoa(syscall.Getpgrp())
	require.Equal(t, ours, group(t.Context()))
	require.NotEqual(t, ours, group(context.WithoutCancel(t.Context())))
}
