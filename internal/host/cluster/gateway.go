package cluster

import (
	"context"
	"encoding/hex"
	"fmt"
	"net"
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/engine"
)

// Gateway returns the address of this machine in the nodes' network.
func (c *Cluster) Gateway(ctx context.Context) (string, error) {
	return Gateway(ctx, c.engine, ControlPlane(c.Name))
}

// defaultRoute matches the gateway of the default route in /proc/net/route.
var defaultRoute = regexp.MustCompile(`(?m)^\S+\s+00000000\s+([0-9A-F]{8})\s`)

// Gateway returns the address of this machine in a container's network. If the engine is in a virtual machine or has no
// root, the default route ends in the engine's own network. The engine then knows a name for this machine, except for
// Docker without root, whose containers reach this machine at its own address.
func Gateway(ctx context.Context, e *engine.Engine, container string) (string, error) {
	if e.InMachine || e.Rootless {
		for _, name := range []string{"host.docker.internal", "host.containers.internal"} {
			out, err := e.Output(ctx, "exec", container, "getent", "ahostsv4", name)
			if address := strings.Fields(string(out)); err == nil && len(address) > 0 {
				return address[0], nil
			}
		}
	}
	if address := ownAddress(); e.Rootless && !e.InMachine && address != "" {
		return address, nil
	}
	out, err := e.Output(ctx, "exec", container, "cat", "/proc/net/route")
	if err != nil {
		return "", fmt.Errorf("find the address of this machine in %s: %w", container, err)
	}
	match := defaultRoute.FindSubmatch(out)
	if match == nil {
		return "", fmt.Errorf("find the address of this machine in %s: it has no default route", container)
	}
	address, err := hex.DecodeString(string(match[1]))
	slices.Reverse(address) // amd64 and arm64 are little-endian
	return net.IP(address).String(), err
}

// ownAddress returns the first IPv4 address of this machine that is not a loopback or link-local one, or "".
func ownAddress() string {
	addresses, _ := net.InterfaceAddrs()
	for _, address := range addresses {
		if network, ok := address.(*net.IPNet); ok && network.IP.To4() != nil && network.IP.IsGlobalUnicast() {
			return network.IP.String()
		}
	}
	return ""
}
