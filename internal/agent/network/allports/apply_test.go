package allports

import (
	"fmt"
	"net"
	"net/netip"
	"os"
	"runtime"
	"testing"
	"time"

	"github.com/google/nftables"
	"github.com/google/nftables/binaryutil"
	"github.com/google/nftables/expr"
	"github.com/stretchr/testify/require"
	"github.com/vishvananda/netlink"
	"github.com/vishvananda/netns"
	"golang.org/x/sys/unix"
)

const (
	serviceIP    = "10.96.0.9"
	firstIP      = "10.99.1.2"
	secondIP     = "10.99.2.2"
	serverPort   = "4000"
	answerWithin = time.Second
)

// newNetwork creates a network namespace.
func newNetwork(t *testing.T) netns.NsHandle {
	t.Helper()
	made := make(chan netns.NsHandle)
	go func() {
		runtime.LockOSThread() // never unlocked, so that the thread ends with the goroutine
		ns, err := netns.New()
		if err != nil {
			t.Errorf("create a network: %v", err)
		}
		made <- ns
	}()
	ns := <-made
	require.True(t, ns.IsOpen())
	t.Cleanup(func() { _ = ns.Close() })
	return ns
}

// within runs a function on a separate thread in a network.
func within(t *testing.T, ns netns.NsHandle, do func() error) {
	t.Helper()
	done := make(chan error)
	go func() {
		runtime.LockOSThread()
		if err := netns.Set(ns); err != nil {
			done <- err
			return
		}
		done <- do()
	}()
	require.NoError(t, <-done)
}

func setUp(t *testing.T, ns netns.NsHandle, link, ip string) {
	t.Helper()
	within(t, ns, func() error {
		l, err := netlink.LinkByName(link)
		if err != nil {
			return err
		}
		address, err := netlink.ParseAddr(ip)
		if err != nil {
			return err
		}
		if err := netlink.AddrAdd(l, address); err != nil {
			return err
		}
		return netlink.LinkSetUp(l)
	})
}

// newPod creates a pod in a /24 of its own. Its TCP and UDP servers answer with its address.
func newPod(t *testing.T, node netns.NsHandle, number int) netns.NsHandle {
	t.Helper()
	pod, link := newNetwork(t), fmt.Sprintf("pod%d", number)
	within(t, node, func() error {
		return netlink.LinkAdd(&netlink.Veth{
			LinkAttrs: netlink.LinkAttrs{Name: link}, PeerName: "eth0", PeerNamespace: netlink.NsFd(pod),
		})
	})
	gateway, ip := fmt.Sprintf("10.99.%d.1", number), fmt.Sprintf("10.99.%d.2", number)
	setUp(t, node, link, gateway+"/24")
	setUp(t, pod, "eth0", ip+"/24")
	within(t, pod, func() error {
		if err := netlink.RouteAdd(&netlink.Route{Gw: net.ParseIP(gateway)}); err != nil {
			return err
		}
		tcp, err := net.Listen("tcp4", ":"+serverPort)
		if err != nil {
			return err
		}
		t.Cleanup(func() { _ = tcp.Close() })
		go func() {
			for c, err := tcp.Accept(); err == nil; c, err = tcp.Accept() {
				go answer(c, ip)
			}
		}()
		udp, err := net.ListenPacket("udp4", ":"+serverPort)
		if err != nil {
			return err
		}
		t.Cleanup(func() { _ = udp.Close() })
		go func() {
			word := make([]byte, 16)
			for _, from, err := udp.ReadFrom(word); err == nil; _, from, err = udp.ReadFrom(word) {
				_, _ = udp.WriteTo([]byte(ip), from)
			}
		}()
		return nil
	})
	return pod
}

// declare sends connections to a port of the Service to the first pod, like kube-proxy.
func declare(t *testing.T, node netns.NsHandle, port uint16) {
	t.Helper()
	c, err := nftables.New(nftables.WithNetNSFd(int(node)))
	require.NoError(t, err)
	table := c.AddTable(&nftables.Table{Family: nftables.TableFamilyIPv4, Name: "nat"})
	chain := c.AddChain(&nftables.Chain{
		Name: "services", Table: table, Type: nftables.ChainTypeNAT,
		Hooknum: nftables.ChainHookPrerouting, Priority: nftables.ChainPriorityNATDest,
	})
	target := netip.MustParseAddrPort(firstIP + ":" + serverPort)
	c.AddRule(&nftables.Rule{Table: table, Chain: chain, Exprs: []expr.Any{
		&expr.Payload{DestRegister: 1, Base: expr.PayloadBaseTransportHeader, Offset: 2, Len: 2},
		&expr.Cmp{Op: expr.CmpOpEq, Register: 1, Data: binaryutil.BigEndian.PutUint16(port)},
		&expr.Immediate{Register: 1, Data: target.Addr().AsSlice()},
		&expr.Immediate{Register: 2, Data: binaryutil.BigEndian.PutUint16(target.Port())},
		&expr.NAT{Type: expr.NATTypeDestNAT, Family: unix.NFPROTO_IPV4, RegAddrMin: 1, RegProtoMin: 2},
	}})
	require.NoError(t, c.Flush())
}

func answer(c net.Conn, text string) {
	defer func() { _ = c.Close() }()
	for word := make([]byte, 16); ; {
		if _, err := c.Read(word); err != nil {
			return
		}
		_, _ = c.Write([]byte(text))
	}
}

func connect(t *testing.T, from netns.NsHandle, network, port string) net.Conn {
	t.Helper()
	var c net.Conn
	within(t, from, func() (err error) {
		c, err = net.DialTimeout(network, serviceIP+":"+port, answerWithin)
		return err
	})
	t.Cleanup(func() { _ = c.Close() })
	return c
}

// ask returns the address of the pod that answers.
func ask(t *testing.T, c net.Conn) string {
	t.Helper()
	require.NoError(t, c.SetDeadline(time.Now().Add(answerWithin)))
	_, err := c.Write([]byte("who"))
	require.NoError(t, err)
	word := make([]byte, 16)
	n, err := c.Read(word)
	require.NoError(t, err)
	return string(word[:n])
}

func TestApply(t *testing.T) {
	if os.Geteuid() != 0 {
		t.Skip("this test creates network namespaces, which needs root")
	}
	node := newNetwork(t)
	within(t, node, func() error { return os.WriteFile("/proc/sys/net/ipv4/ip_forward", []byte("1"), 0) })
	setUp(t, node, "lo", serviceIP+"/32") // so that the node refuses what no rule translates
	first, second := newPod(t, node, 1), newPod(t, node, 2)
	apply := func(routes ...Route) {
		t.Helper()
		require.NoError(t, Apply(fmt.Sprintf("/proc/self/fd/%d", int(node)), routes))
	}

	apply(route(serviceIP, firstIP), route("10.96.0.10", firstIP))
	var open []net.Conn
	for name, from := range map[string]netns.NsHandle{"the pod itself": first, "another pod": second, "the node": node} {
		for _, network := range []string{"tcp", "udp"} {
			c := connect(t, from, network, serverPort)
			require.Equal(t, firstIP, ask(t, c), "%s by %s", name, network)
			open = append(open, c)
		}
	}

	apply(route(serviceIP, secondIP))
	for _, c := range open {
		want := firstIP
		if c.LocalAddr().Network() == "udp" {
			want = secondIP
		}
		require.Equal(t, want, ask(t, c), "only UDP flows move to the new pod")
	}
	require.Equal(t, secondIP, ask(t, connect(t, first, "tcp", serverPort)))
	declare(t, node, 80)
	require.Equal(t, firstIP, ask(t, connect(t, second, "tcp", "80")), "kube-proxy keeps the declared port")

	for name, routes := range map[string][]Route{"no pods": {route(serviceIP)}, "no Service": nil} {
		apply(routes...)
		within(t, first, func() error {
			_, err := net.DialTimeout("tcp", serviceIP+":"+serverPort, answerWithin)
			require.ErrorContains(t, err, "refused", name)
			return nil
		})
	}
}
