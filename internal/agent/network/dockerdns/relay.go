// Package dockerdns lets the pods of services ask for names at 127.0.0.11, where Docker has its DNS server. Many
// configurations of nginx name this address.
package dockerdns

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"sync/atomic"
	"time"

	"github.com/google/nftables"
	"github.com/google/nftables/binaryutil"
	"github.com/google/nftables/expr"
	"golang.org/x/sys/unix"

	"github.com/paws360/pawskind/internal/accept"
	"github.com/paws360/pawskind/internal/agent/network/podnet"
)

const (
	tableName = "pawskind_docker_dns"
	dnsPort   = 53
	// answerWithin is how long a server may take. Clients ask again earlier.
	answerWithin = 10 * time.Second
	// maxMessage is more than any server sends by UDP.
	maxMessage = 4096
	// maxOpen limits the queries and connections of a pod, which take the memory of the agent. Clients ask again.
	maxOpen = 64
)

var dockerServer = net.IPv4(127, 0, 0, 11).To4()

// relay listens in the network of one pod and passes queries on from the agent's own network.
type relay struct {
	udp net.PacketConn
	tcp net.Listener
	// server is the address of the cluster's DNS server.
	server string
	// domain is that of the pod's Services.
	domain string
	// open counts the queries and connections that are served.
	open atomic.Int32
}

// serve calls do in the background. It returns false if too many others run.
func (r *relay) serve(do func()) bool {
	if r.open.Add(1) > maxOpen {
		r.open.Add(-1)
		return false
	}
	go func() {
		defer r.open.Add(-1)
		do()
	}()
	return true
}

// start opens a relay in a network namespace. Like Docker's server, it listens on free ports, so that the pod can use
// port 53 itself.
func start(network *os.File, server, domain string) (*relay, error) {
	r := &relay{server: server, domain: domain}
	err := podnet.Inside(network, func() error {
		var udp, tcp error
		r.udp, udp = net.ListenPacket("udp4", "127.0.0.1:0")
		r.tcp, tcp = net.Listen("tcp4", "127.0.0.1:0")
		return errors.Join(udp, tcp)
	})
	if err == nil {
		err = redirect(network, r.udp.LocalAddr().(*net.UDPAddr).Port, r.tcp.Addr().(*net.TCPAddr).Port)
	}
	if err != nil {
		r.close()
		return nil, fmt.Errorf("open a DNS server for a pod: %w", err)
	}
	go r.serveUDP()
	go r.serveTCP()
	return r, nil
}

func (r *relay) close() {
	if r.udp != nil {
		_ = r.udp.Close()
	}
	if r.tcp != nil {
		_ = r.tcp.Close()
	}
}

func (r *relay) serveUDP() {
	buffer := make([]byte, maxMessage)
	for {
		n, client, err := r.udp.ReadFrom(buffer)
		if err != nil {
			return
		}
		query := append([]byte(nil), buffer[:n]...)
		r.serve(func() {
			if answer, err := r.resolve(query); err == nil {
				_, _ = r.udp.WriteTo(answer, client)
			}
		})
	}
}

// resolve looks for a name without a dot among the Services first. Other programs add the domain themselves, but nginx
// with a resolver does not.
func (r *relay) resolve(query []byte) ([]byte, error) {
	if inDomain, name := qualify(query, r.domain); inDomain != nil {
		if answer, err := r.ask(inDomain); err == nil {
			if renamed := rename(answer, name); renamed != nil {
				return renamed, nil
			}
		}
	}
	return r.ask(query)
}

func (r *relay) ask(query []byte) ([]byte, error) {
	c, err := net.DialTimeout("udp", r.server, answerWithin)
	if err != nil {
		return nil, err
	}
	defer func() { _ = c.Close() }()
	if err := c.SetDeadline(time.Now().Add(answerWithin)); err != nil {
		return nil, err
	}
	if _, err := c.Write(query); err != nil {
		return nil, err
	}
	answer := make([]byte, maxMessage)
	n, err := c.Read(answer)
	return answer[:n], err
}

func (r *relay) serveTCP() {
	for {
		client, err := accept.Next(r.tcp)
		if err != nil {
			return
		}
		if !r.serve(func() { r.pass(client) }) {
			_ = client.Close()
		}
	}
}

func (r *relay) pass(client net.Conn) {
	defer func() { _ = client.Close() }()
	server, err := net.DialTimeout("tcp", r.server, answerWithin)
	if err != nil {
		return
	}
	go func() {
		_, _ = io.Copy(server, client)
		_ = server.Close()
	}()
	_, _ = io.Copy(client, server)
}

// redirect leads connections to Docker's DNS server to the ports of a relay.
func redirect(network *os.File, udp, tcp int) error {
	c, err := nftables.New(nftables.WithNetNSFd(int(network.Fd())))
	if err != nil {
		return err
	}
	table := &nftables.Table{Family: nftables.TableFamilyIPv4, Name: tableName}
	c.AddTable(table) // DelTable fails if it does not exist
	c.DelTable(table)
	c.AddTable(table)
	chain := c.AddChain(&nftables.Chain{
		Name: "queries", Table: table, Type: nftables.ChainTypeNAT,
		Hooknum: nftables.ChainHookOutput, Priority: nftables.ChainPriorityNATDest,
	})
	for protocol, port := range map[byte]int{unix.IPPROTO_UDP: udp, unix.IPPROTO_TCP: tcp} {
		c.AddRule(&nftables.Rule{Table: table, Chain: chain, Exprs: []expr.Any{
			&expr.Payload{DestRegister: 1, Base: expr.PayloadBaseNetworkHeader, Offset: 16, Len: 4}, // the destination
			&expr.Cmp{Register: 1, Op: expr.CmpOpEq, Data: dockerServer},
			&expr.Meta{Key: expr.MetaKeyL4PROTO, Register: 1},
			&expr.Cmp{Register: 1, Op: expr.CmpOpEq, Data: []byte{protocol}},
			&expr.Payload{DestRegister: 1, Base: expr.PayloadBaseTransportHeader, Offset: 2, Len: 2}, // its port
			&expr.Cmp{Register: 1, Op: expr.CmpOpEq, Data: binaryutil.BigEndian.PutUint16(dnsPort)},
			&expr.Immediate{Register: 1, Data: binaryutil.BigEndian.PutUint16(uint16(port))},
			&expr.Redir{RegisterProtoMin: 1},
		}})
	}
	return c.Flush()
}
