package names

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/dev/jvm"
	"github.com/paws360/pawskind/test/need"
)

func hosts() []Host {
	hosts := []Host{
		{Names: []string{"db", "patroni-leader"}, Target: "patroni-leader", Ports: []int32{5432}},
		{Names: []string{"patroni-1.patroni.shop.svc"}, Target: "patroni-1.patroni.shop.svc", Ports: []int32{5432}},
		{Names: []string{"redis-master", "cache"}, Target: "redis-master", Ports: []int32{6379}},
	}
	return Number(hosts, 0)
}

func TestNodeHook_ResolvesNames(t *testing.T) {
	if _, err := exec.LookPath("node"); err != nil {
		need.Missing(t, "node is not installed")
	}
	hooks, err := Install(t.TempDir(), hosts())
	require.NoError(t, err)
	command := exec.Command("node", "-e", `
		const dns = require("node:dns");
		dns.lookup("cache", (e, a) => dns.promises.lookup("db").then((r) => console.log(a, r.address)));`)
	command.Env = append(command.Environ(), "NODE_OPTIONS="+hooks.NodeOptions)
	out, err := command.CombinedOutput()
	require.NoError(t, err, string(out))
	require.Equal(t, "127.77.0.3 127.77.0.2\n", string(out))
}

// Unfinished code with the databases behind it must not be open to the local network.
func TestNodeHook_ListensOnlyForThisMachine(t *testing.T) {
	if _, err := exec.LookPath("node"); err != nil {
		need.Missing(t, "node is not installed")
	}
	hooks, err := Install(t.TempDir(), hosts())
	require.NoError(t, err)
	command := exec.Command("node", "-e", `
		const http = require("node:http");
		const ways = [[0], ["0"], [0, "0.0.0.0"], [0, undefined], [{ port: 0 }], [{ port: 0, host: "::" }], [0, "127.0.0.2"]];
		for (const way of ways) {
			const server = http.createServer();
			server.listen(...way, () => { console.log(server.address().address); server.close(); });
		}`)
	command.Env = append(command.Environ(), "NODE_OPTIONS="+hooks.NodeOptions)
	out, err := command.CombinedOutput()
	require.NoError(t, err, string(out))
	require.Equal(t, strings.Repeat("127.0.0.1\n", 6)+"127.0.0.2\n", string(out))
}

func TestJavaHook_ResolvesNames(t *testing.T) {
	java := jvm.Home()
	if java == "" {
		need.Missing(t, "there is no JDK 18 or newer")
	}
	hooks, err := Install(t.TempDir(), hosts())
	require.NoError(t, err)
	require.NotEmpty(t, hooks.JavaOptions)
	program := t.TempDir() + "/Lookup.java"
	require.NoError(t, os.WriteFile(program, []byte(`class Lookup { public static void main(String[] a) throws Exception {
		System.out.println(java.net.InetAddress.getByName("cache").getHostAddress()
			+ " " + java.net.InetAddress.getByName("localhost").isLoopbackAddress()); } }`), 0o600))
	command := exec.Command(java+"/bin/java", program)
	command.Env = append(command.Environ(), "JDK_JAVA_OPTIONS="+hooks.JavaOptions)
	out, err := command.Output()
	require.NoError(t, err)
	require.Equal(t, "127.77.0.3 true\n", string(out))
}
