package inject

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"slices"
	"time"

	"github.com/paws360/pawskind/internal/agent/faults/tap"
)

// abandonedAfter is how long a drill may send no order before its faults end.
const abandonedAfter = 30 * time.Second

// ServeOrders carries out the orders of drills until the context ends, for one drill at a time. The faults of a drill
// end with its connection. After a crash of the agent, they are undone like all faults that are no longer wanted.
func (n *Node) ServeOrders(ctx context.Context, listener net.Listener) error {
	context.AfterFunc(ctx, func() { _ = listener.Close() })
	for {
		c, err := listener.Accept()
		if err != nil {
			if ctx.Err() != nil {
				return nil
			}
			return fmt.Errorf("accept a drill: %w", err)
		}
		stop := context.AfterFunc(ctx, func() { _ = c.Close() })
		n.serveDrill(context.WithoutCancel(ctx), c)
		stop()
	}
}

func (n *Node) serveDrill(ctx context.Context, c net.Conn) {
	defer func() { _ = c.Close() }()
	defer func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		n.ordered = nil
		_, _ = n.reconcile(ctx, n.declared) // the controller tries again
	}()
	in, out := json.NewDecoder(c), json.NewEncoder(c)
	for {
		var order tap.Order
		if c.SetDeadline(time.Now().Add(abandonedAfter)) != nil || in.Decode(&order) != nil {
			return
		}
		answer, err := n.answer(ctx, order)
		if err != nil {
			answer.Error = err.Error()
		}
		if out.Encode(answer) != nil {
			return
		}
	}
}

func (n *Node) answer(ctx context.Context, order tap.Order) (a tap.Answer, err error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	var pods map[string]pod
	if order.Action != "" || len(order.Sockets) > 0 {
		if pods, err = n.pods(); err != nil {
			return a, err
		}
	}
	if err := n.carryOut(ctx, order, pods); err != nil {
		return a, err
	}
	a = tap.Answer{Facts: map[string]tap.Facts{}, Sockets: map[string][]tap.Socket{}}
	for _, f := range n.ordered {
		i, open := n.open[f.ID].(*interception)
		if open {
			a.Facts[f.Database] = i.Facts()
		} else if f.Kind == KindIntercept {
			return a, fmt.Errorf("the pod of %s has ended", f.Database)
		}
	}
	for _, uid := range order.Sockets {
		list, err := n.sockets(pods[uid])
		if err != nil {
			continue // the pod has ended
		}
		a.Sockets[uid] = []tap.Socket{}
		for _, s := range list {
			a.Sockets[uid] = append(a.Sockets[uid],
				tap.Socket{Port: s.local.Port(), Remote: s.remote.Addr().String(), RemotePort: s.remote.Port()})
		}
	}
	return a, nil
}

func (n *Node) carryOut(ctx context.Context, o tap.Order, pods map[string]pod) error {
	f := Fault{
		ID: "drill/" + string(o.Action) + "/" + o.Pod, Kind: KindIntercept, PodUID: o.Pod, Database: o.Database,
		Spared: o.Spared, Services: o.Services, Peers: []string{o.Address}, DelayMillis: int(o.For.Milliseconds()),
	}
	switch o.Action {
	case "":
		return nil
	case tap.Intercept:
		return n.order(ctx, f)
	case tap.MoveName:
		f.Kind = KindMovedName
		return n.order(ctx, f)
	case tap.Lag:
		f.Kind = KindLag
		return n.order(ctx, f)
	case tap.Heal:
		return n.heal(ctx)
	case tap.Finish:
		n.ordered = nil
		_, err := n.reconcile(ctx, n.declared)
		return err
	}
	at := slices.IndexFunc(n.ordered, func(f Fault) bool { return f.Kind == KindIntercept && f.Database == o.Database })
	if at < 0 {
		return fmt.Errorf("%s is not intercepted on this node", o.Database)
	}
	f = n.ordered[at]
	i, open := n.open[f.ID].(*interception)
	switch {
	case !open:
		return fmt.Errorf("the pod of %s has ended", o.Database)
	case o.Action == tap.TakeOver:
		_, err := n.resetClients(pods[f.PodUID], f)
		return err
	case o.Action == tap.Silence:
		return n.silence(i, pods[f.PodUID], f, o)
	case o.Action == tap.Reset:
		i.Reset(o.For)
	case o.Action == tap.Demote:
		i.demote(o)
	case o.Action == tap.AimAt && o.Aim != nil:
		i.Aim(*o.Aim)
	default:
		return fmt.Errorf("this agent has no action %q", o.Action)
	}
	return nil
}

// order adds a fault to those of the drill, and injects it.
func (n *Node) order(ctx context.Context, f Fault) error {
	n.ordered = append(n.ordered, f)
	statuses, err := n.reconcile(ctx, n.declared)
	for _, s := range statuses {
		if s.ID == f.ID && s.State != StateActive {
			err = errors.Join(err, errors.New(s.Message))
		}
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
