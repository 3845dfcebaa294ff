package cluster

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"strings"

	"golang.org/x/sync/errgroup"

	"github.com/paws360/pawskind/internal/host/engine"
)

//go:embed exchange.sh
var exchangeScript string

// Exchange kills all containers that use the volumes of a namespace, calls swap, and lets them start on the folders
// that are there then. All others run on. If swap fails, they continue on the old ones. An interruption does not stop
// it.
func (o *Owned) Exchange(ctx context.Context, namespace string, swap func() error) error {
	ctx = context.WithoutCancel(ctx)
	nodes, err := o.Nodes(ctx)
	if err != nil {
		return err
	}
	everywhere := func(step string) error {
		var group errgroup.Group
		for _, n := range nodes {
			group.Go(func() error {
				// A file, because the script also runs by a timer.
				return o.engine.Exec(ctx, engine.Process{Target: engine.Container(n.Name), In: strings.NewReader(exchangeScript)},
					"bash", "-c", `cat >"$0" && exec bash "$0" "$@"`, "/run/pawskind-exchange.sh", step, DataPath, namespace)
			})
		}
		return group.Wait()
	}
	err = everywhere("stop")
	if err == nil {
		err = swap()
	}
	if err = errors.Join(err, everywhere("continue")); err != nil {
		return fmt.Errorf("exchange the data of the running databases: %w", err)
	}
	return nil
}
