package allports

import (
	"fmt"
	"net/netip"
	"os"
	"slices"

	"github.com/google/nftables"
	"github.com/google/nftables/expr"
	"github.com/vishvananda/netlink"
	"github.com/vishvananda/netns"
	"golang.org/x/sys/unix"
)

const tableName = "pawskind_all_ports"

// afterProxy is a later priority than that of kube-proxy's rules, in both of its modes. The kernel uses the first
// translation that it finds for a connection, so that kube-proxy keeps the declared ports.
const afterProxy = -90

// Offsets of the addresses in an IPv4 header.
const (
	sourceAddress      = 12
	destinationAddress = 16
)

// Apply replaces the rules in the network namespace of a file such as /proc/1/ns/net. Open connections keep their pod.
func Apply(network string, routes []Route) error {
	file, err := os.Open(network)
	if err != nil {
		return fmt.Errorf("enter the node's network: %w", err)
	}
	defer func() { _ = file.Close() }()
	if err := replaceTable(int(file.Fd()), routes); err != nil {
		return fmt.Errorf("set the rules for undeclared ports: %w", err)
	}
	if err := forgetFlows(int(file.Fd()), routes); err != nil {
		return fmt.Errorf("end UDP flows to deleted pods: %w", err)
	}
	return nil
}

// replaceTable replaces the table atomically. Without routes there is no table.
func replaceTable(network int, routes []Route) error {
	c, err := nftables.New(nftables.WithNetNSFd(network))
	if err != nil {
		return err
	}
	table := &nftables.Table{Family: nftables.TableFamilyIPv4, Name: tableName}
	c.AddTable(table) // DelTable fails if it does not exist
	c.DelTable(table)
	if len(routes) > 0 {
		c.AddTable(table)
		if err := addRules(c, table, routes); err != nil {
			return err
		}
	}
	return c.Flush()
}

func addRules(c *nftables.Conn, table *nftables.Table, routes []Route) error {
	pods := &nftables.Set{
		Table: table, Name: "pods", IsMap: true, KeyType: nftables.TypeIPAddr, DataType: nftables.TypeIPAddr,
	}
	// A pod that connects to itself through its Service would get answers from an unexpected address. Its packets
	// therefore get the node's address.
	self := &nftables.Set{
		Table: table, Name: "self", Concatenation: true,
		KeyType: nftables.MustConcatSetType(nftables.TypeIPAddr, nftables.TypeIPAddr),
	}
	var toPods, toSelf []nftables.SetElement
	known := map[netip.Addr]bool{}
	for _, r := range routes {
		if len(r.Pods) == 0 {
			continue
		}
		pod := r.Pods[0]
		toPods = append(toPods, nftables.SetElement{Key: r.Service.AsSlice(), Val: pod.AsSlice()})
		if !known[pod] { // a pod can belong to several Services
			known[pod] = true
			toSelf = append(toSelf, nftables.SetElement{Key: append(pod.AsSlice(), pod.AsSlice()...)})
		}
	}
	if err := c.AddSet(pods, toPods); err != nil {
		return err
	}
	if err := c.AddSet(self, toSelf); err != nil {
		return err
	}
	add := func(name string, hook *nftables.ChainHook, priority nftables.ChainPriority, rule ...expr.Any) {
		chain := c.AddChain(&nftables.Chain{
			Name: name, Table: table, Type: nftables.ChainTypeNAT, Hooknum: hook, Priority: &priority,
		})
		c.AddRule(&nftables.Rule{Table: table, Chain: chain, Exprs: rule})
	}
	translate := []expr.Any{
		&expr.Payload{DestRegister: 1, Base: expr.PayloadBaseNetworkHeader, Offset: destinationAddress, Len: 4},
		&expr.Lookup{SourceRegister: 1, DestRegister: 1, IsDestRegSet: true, SetName: pods.Name, SetID: pods.ID},
		&expr.NAT{Type: expr.NATTypeDestNAT, Family: unix.NFPROTO_IPV4, RegAddrMin: 1},
	}
	add("from_pods", nftables.ChainHookPrerouting, afterProxy, translate...)
	add("from_node", nftables.ChainHookOutput, afterProxy, translate...)
	add("to_self", nftables.ChainHookPostrouting, *nftables.ChainPriorityNATSource,
		&expr.Payload{DestRegister: 1, Base: expr.PayloadBaseNetworkHeader, Offset: sourceAddress, Len: 8},
		&expr.Lookup{SourceRegister: 1, SetName: self.Name, SetID: self.ID},
		&expr.Masq{})
	return nil
}

// forgetFlows deletes the UDP flows that lead to other pods than the current ones. Otherwise a client that keeps
// sending from the same port would never reach a new pod.
func forgetFlows(network int, routes []Route) error {
	if len(routes) == 0 {
		return nil
	}
	h, err := netlink.NewHandleAt(netns.NsHandle(network), unix.NETLINK_NETFILTER)
	if err != nil {
		return err
	}
	defer h.Close()
	_, err = h.ConntrackDeleteFilters(netlink.ConntrackTable, unix.AF_INET, staleFlows(routes))
	return err
}

// staleFlows matches UDP flows to the Services of the routes that lead to none of their pods.
type staleFlows []Route

// MatchConntrackFlow implements netlink.CustomConntrackFilter.
func (s staleFlows) MatchConntrackFlow(flow *netlink.ConntrackFlow) bool {
	service, _ := netip.AddrFromSlice(flow.Forward.DstIP)
	pod, _ := netip.AddrFromSlice(flow.Reverse.SrcIP)
	return flow.Forward.Protocol == unix.IPPROTO_UDP && slices.ContainsFunc(s, func(r Route) bool {
		return r.Service == service.Unmap() && !slices.Contains(r.Pods, pod.Unmap())
	})
}
