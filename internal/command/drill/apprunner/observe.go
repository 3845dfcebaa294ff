package apprunner

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/paws360/pawskind/internal/agent/faults/tap"
	"github.com/paws360/pawskind/internal/command/drill/appverdict"
	"github.com/paws360/pawskind/internal/naming"
)

const pollInterval = 250 * time.Millisecond

// view is what the agents see at one moment.
type view struct {
	at   time.Time
	uses map[user]appverdict.Use
	// addresses are those from which each app has connected.
	addresses map[string][]string
	// cuts counts the aims that were hit.
	cuts int
}

// observe asks the agents what the apps do.
func (d *drill) observe(ctx context.Context) (view, error) {
	if err := d.apps.refresh(ctx); err != nil {
		return view{}, err
	}
	clients := d.apps.podsOf(d.apps.names...)
	order := tap.Order{}
	for _, pod := range slices.Concat(clients, d.agents.replicas[naming.Postgres]) {
		order.Sockets = append(order.Sockets, string(pod.UID))
	}
	answer, err := d.agents.all(order)
	if err != nil {
		return view{}, err
	}
	holders, err := d.lockHolders(ctx)
	if err != nil {
		return view{}, fmt.Errorf("read the advisory locks: %w", err)
	}
	v := view{at: time.Now(), uses: map[user]appverdict.Use{}, addresses: map[string][]string{}}
	for database, facts := range answer.Facts {
		v.cuts += len(facts.Cuts)
		for ip, totals := range facts.Clients {
			v.change(d.apps.owner(ip), database, func(u *appverdict.Use) { addTotals(u, totals) })
			v.addresses[d.apps.owner(ip)] = append(v.addresses[d.apps.owner(ip)], ip)
		}
		for _, c := range facts.Connections {
			own, open := ownSocket(c, clients, answer.Sockets)
			if !open {
				continue
			}
			if slices.Contains(holders, c.Backend) && c.State == tap.Live {
				c.Duties = append(c.Duties, appverdict.AdvisoryLock)
			}
			v.change(d.apps.owner(c.Client), database, func(u *appverdict.Use) {
				addConnection(u, c)
				u.Direct = u.Direct || own.Remote == d.agents.leaders[database].Status.PodIP
			})
		}
	}
	for _, pod := range d.agents.replicas[naming.Postgres] {
		for _, s := range answer.Sockets[string(pod.UID)] {
			if s.Port == naming.PortPostgres && s.Remote != "127.0.0.1" && d.apps.owner(s.Remote) != d.apps.outside {
				v.change(d.apps.owner(s.Remote), naming.Postgres, func(u *appverdict.Use) { u.Replicas++ })
			}
		}
	}
	return v, nil
}

func (v view) change(app, database string, edit func(*appverdict.Use)) {
	if app != "" {
		use := v.uses[user{app, database}]
		edit(&use)
		v.uses[user{app, database}] = use
	}
}

// ownSocket returns the client's end of a connection, if a pod has it. A kernel that gives a silent connection up
// sends nothing, so only the client's pod knows that it is no longer open.
func ownSocket(c tap.Connection, pods []corev1.Pod, sockets map[string][]tap.Socket) (own tap.Socket, open bool) {
	for _, pod := range pods {
		if list, read := sockets[string(pod.UID)]; read && pod.Status.PodIP == c.Client {
			if i := slices.IndexFunc(list, func(s tap.Socket) bool { return s.Port == c.Port }); i >= 0 {
				return list[i], true
			}
			return own, false
		}
	}
	return own, true
}

func addTotals(u *appverdict.Use, t tap.Totals) {
	u.Opened, u.Answered, u.ReadOnly = u.Opened+t.Opened, u.Answered+t.Answered, u.ReadOnly+t.ReadOnly
	u.Library = cmp.Or(u.Library, t.Library)
	if u.Writes == nil {
		u.Writes = map[string]tap.Write{}
	}
	for name, w := range t.Writes {
		w.Count += u.Writes[name].Count
		u.Writes[name] = w
	}
}

func addConnection(u *appverdict.Use, c tap.Connection) {
	if c.State == tap.Silent {
		if u.Parked = append(u.Parked, c.Duties...); c.Waiting {
			u.Waiting++
		}
		return
	}
	u.Connections++
	u.Duties = append(u.Duties, c.Duties...)
	slices.Sort(u.Duties)
	u.Duties = slices.Compact(u.Duties)
}
