package inject

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/paws360/pawskind/internal/accept"
	"github.com/paws360/pawskind/internal/stack/fault/agentapi"
)

// abandonedAfter is how long a drill may send no order before its faults end.
const abandonedAfter = 30 * time.Second

// ServeOrders carries out the orders of drills until the context ends, for one drill at a time. The faults of a drill
// end with its connection. After a crash of the agent, they are undone like all faults that are no longer wanted.
// A block of the internet is served beside the drill, because it begins earlier and ends later.
func (n *Node) ServeOrders(ctx context.Context, listener net.Listener) error {
	var connections sync.WaitGroup
	defer connections.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	context.AfterFunc(ctx, func() { _ = listener.Close() })
	server := &orderServer{node: n, internet: newInternet(n.nodeNet())}
	for {
		c, err := accept.Next(listener)
		if err != nil {
			if ctx.Err() != nil {
				return nil
			}
			return fmt.Errorf("accept a drill: %w", err)
		}
		connections.Go(func() {
			defer context.AfterFunc(ctx, func() { _ = c.Close() })()
			server.serve(context.WithoutCancel(ctx), c)
		})
	}
}

type orderServer struct {
	node     *Node
	internet internet
	// drill is held by the connection that orders faults.
	drill sync.Mutex
}

// serve answers the orders of a connection. The first one shows what the connection is for.
func (s *orderServer) serve(ctx context.Context, c net.Conn) {
	defer func() { _ = c.Close() }()
	in, out := json.NewDecoder(c), json.NewEncoder(c)
	read := func() (order agentapi.Order, ok bool) {
		ok = c.SetReadDeadline(time.Now().Add(abandonedAfter)) == nil && in.Decode(&order) == nil
		return order, ok
	}
	order, ok := read()
	carryOut := s.internet.answer
	if ok && order.Action != agentapi.BlockInternet && order.Action != agentapi.AllowInternet {
		s.drill.Lock()
		defer s.drill.Unlock()
		defer s.node.abandon(ctx)
		carryOut = s.node.answer
	}
	for ; ok; order, ok = read() {
		answer, err := carryOut(ctx, order)
		if err != nil {
			answer.Error = err.Error()
		}
		if c.SetWriteDeadline(time.Now().Add(abandonedAfter)) != nil || out.Encode(answer) != nil {
			return
		}
	}
}

// abandon ends the faults of a drill whose connection has ended.
func (n *Node) abandon(ctx context.Context) {
	n.mu.Lock()
	defer n.mu.Unlock()
	_ = n.finish(ctx) // the controller tries again
}

func (n *Node) answer(ctx context.Context, order agentapi.Order) (a agentapi.Answer, err error) {
	a = agentapi.Answer{Version: agentapi.Version, Now: time.Now()}
	if order.Action == "" {
		return a, nil
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if order.Action == agentapi.Read {
		a.Facts = map[string]agentapi.Facts{}
		for uid, i := range n.taps {
			a.Facts[uid] = i.Read()
		}
		return a, nil
	}
	pods, err := n.pods()
	switch {
	case err != nil:
	case order.Action == agentapi.ListSockets:
		a.Sockets = n.socketsOf(order.Sockets, pods)
	case order.Action == agentapi.Inspect:
		a.Packages = n.packagesOf(ctx, pods[order.Pod], order.Packages)
	default:
		err = n.carryOut(ctx, order, pods)
	}
	return a, err
}

func (n *Node) carryOut(ctx context.Context, o agentapi.Order, pods map[string]pod) error {
	f := Fault{
		ID: "drill/" + string(o.Action) + "/" + o.Pod, Kind: KindIntercept, PodUID: o.Pod, Database: o.Database,
		Spared: o.Spared, Marks: o.Marks, Services: o.Services, Peers: []string{o.Address},
		DelayMillis: int(o.For.Milliseconds()),
	}
	switch o.Action {
	case agentapi.Intercept:
		return n.openTap(ctx, f)
	case agentapi.MoveName:
		f.Kind = KindMovedName
		return n.order(ctx, f)
	case agentapi.Lag:
		f.Kind = KindLag
		return n.order(ctx, f)
	case agentapi.Heal:
		return n.heal(ctx)
	case agentapi.Finish:
		return n.finish(ctx)
	}
	at := slices.IndexFunc(n.ordered, func(f Fault) bool { return f.Kind == KindIntercept && f.PodUID == o.Pod })
	if at < 0 {
		return fmt.Errorf("%s is not intercepted on this node", o.Database)
	}
	opened := n.ordered[at]
	i, open := n.open[opened.ID].(*interception)
	switch {
	case !open:
		return fmt.Errorf("the pod of %s has ended", o.Database)
	case o.Action == agentapi.TakeOver:
		_, err := n.resetClients(pods[o.Pod], opened)
		return err
	case o.Action == agentapi.Silence:
		return n.silence(i, pods[o.Pod], opened, o)
	case o.Action == agentapi.CutOff:
		i.CutOff()
		f.Kind, f.Peers = KindPartition, opened.Spared
		return n.order(ctx, f)
	case o.Action == agentapi.Kill:
		return n.kill(i, pods[o.Pod])
	case o.Action == agentapi.Reset:
		i.Reset(o.For, o.Except)
	case o.Action == agentapi.Stall:
		i.Stall(o.For, o.Except, o.PassChecks)
	case o.Action == agentapi.Demote:
		i.demote(o)
	case o.Action == agentapi.SetTrigger && o.Trigger != nil:
		i.SetTrigger(*o.Trigger)
	default:
		return fmt.Errorf("this agent has no action %q", o.Action)
	}
	return nil
}

// openTap opens a tap. A member that has started since then was taken for a client, so it has to connect again.
func (n *Node) openTap(ctx context.Context, f Fault) error {
	if err := n.order(ctx, f); err != nil {
		return err
	}
	i, _ := n.open[f.ID].(*interception) // the fault is active
	if n.taps == nil {
		n.taps = map[string]*interception{}
	}
	n.taps[f.PodUID] = i
	i.Release(f.Spared)
	return nil
}

// kill kills all processes of a server. It stays away for its clients, also if its pod starts it again.
func (n *Node) kill(i *interception, p pod) error {
	defer i.Reset(time.Hour, nil)
	return n.killAll(p, databases[i.Database].process)
}

// order adds a fault to those of the drill or replaces it, and injects it.
func (n *Node) order(ctx context.Context, f Fault) error {
	n.ordered = append(slices.DeleteFunc(n.ordered, func(other Fault) bool { return other.ID == f.ID }), f)
	statuses, err := n.reconcile(ctx, n.declared)
	if at := slices.IndexFunc(statuses, func(s Status) bool { return s.ID == f.ID }); at >= 0 &&
		statuses[at].State != StateActive {
		err = errors.Join(err, errors.New(statuses[at].Message))
	}
	return err
}

func (n *Node) heal(ctx context.Context) (err error) {
	n.ordered = slices.DeleteFunc(n.ordered, func(f Fault) bool { return f.Kind != KindIntercept })
	for _, f := range n.ordered {
		if i, open := n.open[f.ID].(*interception); open {
			err = errors.Join(err, i.heal())
		}
	}
	_, failed := n.reconcile(ctx, n.declared)
	return errors.Join(err, failed)
}

func (n *Node) finish(ctx context.Context) error {
	n.ordered, n.taps = nil, nil
	_, err := n.reconcile(ctx, n.declared)
	return err
}
