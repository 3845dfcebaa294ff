package cluster

import (
	"cmp"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/engine"
)

func TestGateway_IsThisMachineAndNotThatOfTheEngine(t *testing.T) {
	folder := t.TempDir()
	t.Setenv("PATH", folder+":"+os.Getenv("PATH"))
	const route = `cat) printf 'Iface\tDestination\tGateway\neth0\t000012AC\t00000000\t1\n` +
		`eth0\t00000000\t010012AC\t3\n' ;; `
	const podman = `getent) [ $5 = host.containers.internal ] && echo "169.254.1.2 STREAM" ;; `
	desktop, rootless := engine.Engine{InMachine: true}, engine.Engine{Rootless: true}
	for name, test := range map[string]struct {
		engine        engine.Engine
		answers, want string
	}{
		"Linux":               {engine.Engine{}, `getent) echo "203.0.113.9 STREAM" ;; ` + route, "172.18.0.1"},
		"Docker Desktop":      {desktop, `getent) echo "192.168.65.254  STREAM host" ;; ` + route, "192.168.65.254"},
		"an unknown name":     {desktop, `getent) exit 2 ;; ` + route, "172.18.0.1"},
		"Podman without root": {rootless, podman + route, "169.254.1.2"},
		"Docker without root": {rootless, `getent) exit 2 ;; ` + route, cmp.Or(ownAddress(), "172.18.0.1")},
	} {
		t.Run(name, func(t *testing.T) {
			script := "#!/bin/sh\n[ \"$1 $2\" = \"exec shop-control-plane\" ] || exit 1\ncase $3 in " + test.answers + "esac\n"
			require.NoError(t, os.WriteFile(filepath.Join(folder, "docker"), []byte(script), 0o755))
			test.engine.Kind = "docker"
			c := &Cluster{Name: "shop", engine: &test.engine}
			address, err := c.Gateway(t.Context())
			require.NoError(t, err)
			require.Equal(t, test.want, address)
		})
	}
}
