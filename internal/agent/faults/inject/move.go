package inject

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"slices"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// mover gives the names of a database another address in the pod of an app. The old address no longer answers.
type mover struct{}

// movedComment ends the lines that a moved name adds to /etc/hosts, and hiddenPrefix begins those that it replaces.
const (
	movedComment = " # moved by pawskind"
	hiddenPrefix = "# pawskind: "
)

func (mover) apply(n *Node, m *marker, p pod) (string, string, error) {
	if m.State == StateActive {
		return StateActive, m.Message, nil
	}
	if len(m.Fault.Peers) == 0 {
		return "", "", errors.New("the database has no leader")
	}
	old, err := resolve4(slices.DeleteFunc(slices.Clone(m.Fault.Services), isAlias))
	if err == nil {
		err = n.save(m)
	}
	if err == nil {
		err = n.editHosts(p, func(text string) string { return moveNames(text, m.Fault.Services, old, m.Fault.Peers[0]) })
	}
	if err != nil {
		return "", "", err
	}
	w, err := n.podNetwork(p)
	if err != nil {
		return "", "", err
	}
	defer w.close()
	var rules []rule
	for _, ip := range old {
		rules = append(rules, rule{chain: chainOut, to: host(ip)})
	}
	// The connections are reset first, so that the server ends their sessions.
	if err := n.resetTo(p, old); err != nil {
		return "", "", err
	}
	if err := applyTable(w, tableName(m.Fault.ID), rules); err != nil {
		return "", "", fmt.Errorf("drop the packets to the old address: %w", err)
	}
	return StateActive, "the database's names lead to " + m.Fault.Peers[0], n.resetTo(p, old)
}

func (n *Node) resetTo(p pod, old []netip.Addr) error {
	list, err := n.sockets(p)
	if err != nil {
		return err
	}
	return n.disconnect(p, slices.DeleteFunc(list, func(s socket) bool { return !slices.Contains(old, s.remote.Addr()) }))
}

func (mover) undo(n *Node, m *marker, pods map[string]pod) error {
	err := partitioner{}.undo(n, m, pods)
	if p, running := pods[m.Fault.PodUID]; running {
		if restoring := n.editHosts(p, restoreNames); !isGone(restoring) { // a new container gets a new file
			err = errors.Join(err, restoring)
		}
	}
	return err
}

// isAlias reports whether a name is no Service. Only the pods of the environment can resolve it.
func isAlias(name string) bool { return strings.Contains(name, "_") }

func resolve4(names []string) (list []netip.Addr, err error) {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	for _, name := range names {
		found, err := net.DefaultResolver.LookupNetIP(ctx, "ip4", name)
		if err != nil {
			return nil, fmt.Errorf("find the address of %s: %w", name, err)
		}
		list = append(list, found[0].Unmap())
	}
	return list, nil
}

// moveNames returns a hosts file in which the Services, and all names of the old addresses, have a new address.
func moveNames(hosts string, services []string, old []netip.Addr, address string) string {
	var names []string
	for _, service := range services { // such as patroni-leader.shop.svc
		if isAlias(service) {
			names = append(names, service)
			continue
		}
		labels := strings.Split(service+".cluster.local", ".")
		names = append(names, labels[0], strings.Join(labels[:2], "."), service, strings.Join(labels, "."))
	}
	var text strings.Builder
	for line := range strings.Lines(restoreNames(hosts)) {
		fields := strings.Fields(line)
		if len(fields) > 1 && slices.ContainsFunc(old, func(ip netip.Addr) bool { return ip.String() == fields[0] }) {
			names = append(names, fields[1:]...)
			text.WriteString(hiddenPrefix)
		}
		text.WriteString(line)
	}
	return address + "\t" + strings.Join(names, " ") + movedComment + "\n" + text.String()
}

func restoreNames(hosts string) string {
	var text strings.Builder
	for line := range strings.Lines(hosts) {
		if !strings.HasSuffix(line, movedComment+"\n") {
			text.WriteString(strings.TrimPrefix(line, hiddenPrefix))
		}
	}
	return text.String()
}

// editHosts changes the hosts file that kubelet keeps for a pod. It does not use the path in the container, where the
// app could have put a link.
func (n *Node) editHosts(p pod, edit func(string) string) error {
	name := n.procFile(1, "root/var/lib/kubelet/pods/"+p.uid+"/etc-hosts")
	file, err := os.OpenFile(name, os.O_RDWR|unix.O_NOFOLLOW, 0)
	if err != nil {
		return fmt.Errorf("open the pod's hosts file: %w", err)
	}
	defer func() { _ = file.Close() }()
	data := make([]byte, 1<<20)
	size, _ := file.Read(data) // an empty file is edited, too
	text := edit(string(data[:size]))
	// The file is mounted, so it cannot be replaced by another one.
	if _, err := file.WriteAt([]byte(text), 0); err != nil {
		return fmt.Errorf("write the pod's hosts file: %w", err)
	}
	return file.Truncate(int64(len(text)))
}
