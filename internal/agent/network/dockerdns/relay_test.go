package dockerdns

import (
	"fmt"
	"net"
	"os"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/vishvananda/netlink"
	"github.com/vishvananda/netns"
	"golang.org/x/net/dns/dnsmessage"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
)

// inPod runs a function in a new network namespace, as in a pod, and returns the namespace's file.
func inPod(t *testing.T, do func(network *os.File)) {
	t.Helper()
	done := make(chan struct{})
	go func() {
		defer close(done)
		runtime.LockOSThread() // never unlocked, so that the thread ends with the goroutine
		if _, err := netns.New(); err != nil {
			t.Errorf("create a network: %v", err)
			return
		}
		loopback, err := netlink.LinkByName("lo")
		if err == nil {
			err = netlink.LinkSetUp(loopback)
		}
		if err != nil {
			t.Errorf("set up the network: %v", err)
			return
		}
		network, err := os.Open("/proc/thread-self/ns/net")
		if err != nil {
			t.Errorf("open the network: %v", err)
			return
		}
		defer func() { _ = network.Close() }()
		do(network)
	}()
	<-done
}

func TestRelay_AnswersWhereDockerDoes(t *testing.T) {
	if os.Getuid() != 0 {
		t.Skip("needs root, to create networks")
	}
	server, err := net.ListenPacket("udp4", "127.0.0.1:0")
	require.NoError(t, err)
	defer func() { _ = server.Close() }()
	go serveNames(server, map[string]byte{"web.shop.svc.cluster.local.": 1, "nas.": 2, "example.org.": 3})
	inPod(t, func(network *os.File) {
		relay, err := start(network, server.LocalAddr().String(), "shop.svc.cluster.local")
		if err != nil {
			t.Errorf("start the relay: %v", err)
			return
		}
		defer relay.close()
		own, err := net.ListenPacket("udp4", ":53")
		if err != nil {
			t.Errorf("the pod's own port 53 is taken: %v", err)
			return
		}
		_ = own.Close()
		for name, want := range map[string]string{"web.": "10.0.0.1", "nas.": "10.0.0.2", "example.org.": "10.0.0.3"} {
			if got := lookup(t, name); got != want {
				t.Errorf("%s is %s", name, got)
			}
		}
	})
}

// lookup asks for the IPv4 address of a name where Docker has its server. A net.Resolver would use another thread,
// which is in another network.
func lookup(t *testing.T, name string) string {
	t.Helper()
	query := dnsmessage.Message{Questions: []dnsmessage.Question{{
		Name: dnsmessage.MustNewName(name), Type: dnsmessage.TypeA, Class: dnsmessage.ClassINET,
	}}}
	text, err := query.Pack()
	if err != nil {
		return err.Error()
	}
	c, err := net.Dial("udp4", "127.0.0.11:53")
	if err != nil {
		return err.Error()
	}
	defer func() { _ = c.Close() }()
	_ = c.SetDeadline(time.Now().Add(5 * time.Second))
	answer := make([]byte, maxMessage)
	if _, err = c.Write(text); err != nil {
		return err.Error()
	}
	n, err := c.Read(answer)
	if err != nil {
		return err.Error()
	}
	err = query.Unpack(answer[:n])
	if err != nil || len(query.Answers) != 1 || query.Answers[0].Header.Name.String() != name {
		return fmt.Sprint(query, err)
	}
	return net.IP(query.Answers[0].Body.(*dnsmessage.AResource).A[:]).String()
}

// serveNames answers queries for IPv4 addresses: 10.0.0.N.
func serveNames(server net.PacketConn, names map[string]byte) {
	buffer := make([]byte, maxMessage)
	for n, from, err := server.ReadFrom(buffer); err == nil; n, from, err = server.ReadFrom(buffer) {
		var m dnsmessage.Message
		if m.Unpack(buffer[:n]) != nil {
			continue
		}
		name := m.Questions[0].Name
		m.Response, m.Additionals = true, nil
		if last := names[name.String()]; last == 0 {
			m.RCode = dnsmessage.RCodeNameError
		} else {
			m.Answers = []dnsmessage.Resource{{
				Header: dnsmessage.ResourceHeader{Name: name, Type: dnsmessage.TypeA, Class: dnsmessage.ClassINET, TTL: 1},
				Body:   &dnsmessage.AResource{A: [4]byte{10, 0, 0, last}},
			}}
		}
		if answer, err := m.Pack(); err == nil {
			_, _ = server.WriteTo(answer, from)
		}
	}
}

func TestPodsOn(t *testing.T) {
	endpoint := func(uid types.UID, node string, terminating bool) discoveryv1.Endpoint {
		return discoveryv1.Endpoint{
			TargetRef: &corev1.ObjectReference{UID: uid}, NodeName: &node,
			Conditions: discoveryv1.EndpointConditions{Terminating: ptr.To(terminating)},
		}
	}
	slices := []discoveryv1.EndpointSlice{{
		ObjectMeta: metav1.ObjectMeta{Namespace: "shop"},
		Endpoints: []discoveryv1.Endpoint{
			endpoint("a", "one", false), endpoint("b", "two", false), endpoint("c", "one", true), {},
		},
	}}
	require.Equal(t, map[types.UID]string{"a": "shop"}, podsOn("one", slices))
}

func TestClusterServer(t *testing.T) {
	file := t.TempDir() + "/resolv.conf"
	require.NoError(t, os.WriteFile(file, []byte("search a.b\nnameserver 10.96.0.10\n"), 0o600))
	server, err := ClusterServer(file)
	require.NoError(t, err)
	require.Equal(t, "10.96.0.10:53", server)
}

func TestServe_LimitsWhatIsOpen(t *testing.T) {
	r, answered := &relay{}, make(chan struct{})
	for range maxOpen {
		require.True(t, r.serve(func() { <-answered }))
	}
	require.False(t, r.serve(func() {}))
	close(answered)
	require.Eventually(t, func() bool { return r.serve(func() {}) }, time.Minute, time.Millisecond)
}
