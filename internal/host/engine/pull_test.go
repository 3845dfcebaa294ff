package engine_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/engine/enginetest"
)

func TestPull_TellsARefusalFromNoAnswer(t *testing.T) {
	const daemon = "Error response from daemon: "
	for output, noAnswer := range map[string]bool{
		daemon + `Get "https://hub.example/v2/": dial tcp: lookup hub.example: no such host`:          true,
		daemon + `Get "https://hub.example/v2/": request canceled (Client.Timeout exceeded)`:          true,
		daemon + `failed to resolve reference: dial tcp 127.0.0.1:443: connect: connection refused`:   true,
		`Error: pinging container registry hub.example: dial tcp: connect: network is unreachable`:    true,
		daemon + "toomanyrequests: You have reached your unauthenticated pull rate limit":             false,
		daemon + "pull access denied for shop, repository does not exist or may require docker login": false,
		daemon + "tls: failed to verify certificate: x509: certificate signed by unknown authority":   false,
		"Error: short-name resolution enforced but cannot prompt without a TTY":                       false,
		"no matching manifest for linux/arm64/v8 in the manifest list entries":                        false,
		"1: Pulling from library/shop\nerror pulling image configuration: dial tcp: i/o timeout":      false,
	} {
		e := enginetest.New(t, "docker", "pull*) echo '"+output+"' >&2; exit 1 ;;")
		err := e.Pull(t.Context(), "shop:1", time.Minute)
		require.Equal(t, noAnswer, errors.Is(err, engine.ErrNoAnswer), output)
		require.ErrorContains(t, err, output[strings.LastIndex(output, " "):], "the cause is kept")
	}
}

func TestPull_EndsAfterSilence(t *testing.T) {
	e := enginetest.New(t, "docker", "pull*) exec sleep 600 ;;")
	require.ErrorIs(t, e.Pull(t.Context(), "shop:1", time.Millisecond), engine.ErrNoAnswer)
}

func TestPull_GivesPodmanFullNames(t *testing.T) {
	digest := "@sha256:" + strings.Repeat("0", 64)
	for ref, want := range map[string]string{
		"kindest/node:v1.37.0" + digest: "docker.io/kindest/node" + digest,
		"rabbitmq":                      "docker.io/library/rabbitmq:latest",
		"localhost/shop:1":              "localhost/shop:1",
	} {
		e := enginetest.New(t, "podman", "")
		require.NoError(t, e.Pull(t.Context(), ref, time.Minute))
		require.Equal(t, "pull "+want+"\n", e.Calls())
	}
}

func TestDetect_ReadsTheEnginesOfUsers(t *testing.T) {
	enginetest.New(t, "docker", `info*) echo '{"ServerVersion": "29.1.3", "OperatingSystem": "Docker Desktop",
		"Architecture": "aarch64", "Driver": "overlayfs", "CPUShares": true, "MemoryLimit": true, "PidsLimit": true}' ;;`)
	desktop, err := engine.Detect(t.Context(), "docker")
	require.NoError(t, err)
	require.True(t, desktop.InMachine)
	require.Equal(t, "linux/arm64", desktop.Platform())
	require.Empty(t, desktop.Undelegated)

	enginetest.New(t, "podman", `info*) echo '{"host": {"arch": "amd64", "cgroupVersion": "v2",
		"cgroupControllers": ["memory", "pids"], "security": {"rootless": true}}, "version": {"Version": "5.4.2"},
		"store": {"graphDriverName": "overlay", "graphOptions": {"overlay.mount_program": {}}}}' ;;`)
	fedora, err := engine.Detect(t.Context(), "podman")
	require.NoError(t, err)
	require.True(t, fedora.Rootless)
	require.Equal(t, []string{"cpu"}, fedora.Undelegated)
	require.Equal(t, "fuse-overlayfs", fedora.Storage)
}
