package cgroup2

import (
	"crypto/tls"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/agent/faults/inject"
	"github.com/paws360/pawskind/internal/agent/network/podnet"
	"github.com/paws360/pawskind/internal/stack/usage"
)

const (
	roleVariable = "PAWSKIND_GUEST_ROLE"
	// stateDir is a folder of the guest that both pods mount. The target writes its UID and address to targetFile.
	stateDir   = "/var/lib/pawskind-agent"
	targetFile = stateDir + "/target"
	// kubelet is at the gateway of the guest's pods.
	kubelet = "https://10.244.0.1:10250"
	// loopback is where the agent listens inside of the target, as for DNS and traces.
	loopback = "127.0.0.11:4318"
)

func TestMain(m *testing.M) {
	if inject.Hog(os.Args) {
		return
	}
	switch os.Getenv(roleVariable) {
	case "target":
		log.Fatal(serveTarget())
	case "agent":
		path, _ := os.ReadFile("/proc/1/cgroup")
		fmt.Printf("the agent reads the cgroup of process 1 as %s", path)
		if err := inject.JoinCgroupNamespace("/proc/1/ns/cgroup"); err != nil {
			panic(err)
		}
	}
	os.Exit(m.Run())
}

// serveTarget answers what the target experiences.
func serveTarget() error {
	started := time.Now()
	for path, answer := range map[string]func() any{
		"/started": func() any { return started.UnixNano() },
		"/write":   func() any { return os.WriteFile(fmt.Sprint("/data/", time.Now().UnixNano()), []byte("new"), 0o600) },
		"/starved": func() any { return starved() },
		"/dial":    func() any { _, err := net.Dial("tcp", loopback); return err },
	} {
		http.HandleFunc(path, func(w http.ResponseWriter, _ *http.Request) { _, _ = fmt.Fprint(w, answer()) })
	}
	if err := os.WriteFile(targetFile, []byte(os.Getenv("POD_UID")+" "+os.Getenv("POD_IP")), 0o600); err != nil {
		return err
	}
	return http.ListenAndServe(":80", nil)
}

// starved reports whether a busy loop gets less than a tenth of a core.
func starved() bool {
	used := func() time.Duration {
		var use syscall.Rusage
		_ = syscall.Getrusage(syscall.RUSAGE_SELF, &use)
		return time.Duration(use.Utime.Nano() + use.Stime.Nano())
	}
	began, before := time.Now(), used()
	var gained time.Duration
	for time.Since(began) < 3*time.Second {
		gained = used() - before
	}
	return gained < time.Since(began)/10
}

// fetch returns the answer over a new connection, or an empty string.
func fetch(url string) string {
	client := &http.Client{Timeout: 15 * time.Second, Transport: &http.Transport{
		DisableKeepAlives: true, TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, //nolint:gosec // as the agent
	}}
	response, err := client.Get(url)
	if err != nil {
		return ""
	}
	defer func() { _ = response.Body.Close() }()
	body, _ := io.ReadAll(response.Body)
	return string(body)
}

func await(t *testing.T, what string, holds func() bool) {
	t.Helper()
	require.Eventually(t, holds, 5*time.Minute, time.Second, what)
}

func TestFaults(t *testing.T) {
	if os.Getenv(roleVariable) != "agent" {
		t.Skip("runs in the guest of TestGuest")
	}
	var uid, address string
	ask := func(path string) string { return fetch("http://" + address + path) }
	await(t, "the target answers", func() bool {
		text, _ := os.ReadFile(targetFile)
		uid, address, _ = strings.Cut(string(text), " ")
		return address != "" && ask("/started") != ""
	})
	node := &inject.Node{Proc: "/proc", Cgroup: "/sys/fs/cgroup", StateDir: stateDir + "/faults"}
	reach := func(t *testing.T, kind, state string) {
		t.Helper()
		want := []inject.Fault{{
			ID: kind, Kind: kind, PodUID: uid, Container: "server", CPUPercent: 5, Path: "/data", DelayMillis: 2000,
		}}
		var status inject.Status
		await(t, "the fault is "+state, func() bool {
			status = node.Reconcile(t.Context(), want)[0]
			return status.State != inject.StateActive || state == inject.StateActive
		})
		require.Equal(t, state, status.State, status.Message)
		t.Log(status.Message)
	}

	silent := func() bool { return ask("/started") == "" }
	for kind, felt := range map[string]func() bool{
		inject.KindFreeze:    silent,
		inject.KindPartition: silent,
		inject.KindThrottle:  func() bool { return ask("/starved") == "true" },
		inject.KindFillDisk:  func() bool { return strings.Contains(ask("/write"), "no space left") },
		inject.KindDelay: func() bool {
			began := time.Now()
			return !silent() && time.Since(began) > 2*time.Second
		},
	} {
		t.Run(kind, func(t *testing.T) {
			unharmed := func() bool { return !felt() && !silent() }
			await(t, "the target works before", unharmed)
			reach(t, kind, inject.StateActive)
			await(t, "the fault takes hold", felt)
			require.Empty(t, node.Reconcile(t.Context(), nil))
			await(t, "the fault is undone", unharmed)
		})
	}
	for _, kind := range []string{inject.KindCrash, inject.KindMemory} {
		t.Run(kind, func(t *testing.T) {
			before := ask("/started")
			require.NotEmpty(t, before)
			reach(t, kind, inject.StateDone)
			require.Empty(t, node.Reconcile(t.Context(), nil))
			await(t, "the target has restarted", func() bool {
				now := ask("/started")
				return now != "" && now != before
			})
		})
	}
	t.Run("sockets in the pod", func(t *testing.T) {
		network, err := node.OpenNetwork(uid)
		require.NoError(t, err)
		defer func() { _ = network.Close() }()
		var listener net.Listener
		require.NoError(t, podnet.Inside(network, func() (err error) {
			listener, err = net.Listen("tcp", loopback)
			return err
		}))
		defer func() { _ = listener.Close() }()
		require.Equal(t, "<nil>", ask("/dial"))
	})
	t.Run("usage", func(t *testing.T) {
		await(t, "the kubelet reports the target's memory and limit", func() bool {
			use, _ := usage.Read([]byte(fetch(kubelet + "/stats/summary")))
			return slices.ContainsFunc(use.Pods, func(p usage.Pod) bool {
				return strings.HasPrefix(p.Name, "target") && p.Memory.Used > 0 && p.Memory.Limit == 96<<20
			})
		})
	})
}
