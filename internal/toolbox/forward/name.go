package forward

import (
	"context"
	"fmt"
	"net"
	"time"
)

// interval is the time between two questions for a name.
const interval = time.Second

// watch returns an error once another container has this one's name.
func watch(ctx context.Context, name string) error {
	ticks := time.NewTicker(interval)
	defer ticks.Stop()
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-ticks.C:
			if err := alone(ctx, name); err != nil {
				return err
			}
		}
	}
}

// alone returns an error if a name also belongs to another container. A server of names that does not answer proves
// nothing.
func alone(ctx context.Context, name string) error {
	found, err := net.DefaultResolver.LookupIPAddr(ctx, name)
	if err != nil {
		return nil //nolint:nilerr // see above
	}
	own, err := net.InterfaceAddrs()
	if err != nil {
		return err
	}
	return checkOwn(name, found, own)
}

func checkOwn(name string, found []net.IPAddr, own []net.Addr) error {
	for _, address := range found {
		mine := false
		for _, one := range own {
			network, isNetwork := one.(*net.IPNet)
			mine = mine || isNetwork && network.IP.Equal(address.IP)
		}
		if !mine {
			return fmt.Errorf("%s is also the name of %s: remove that container", name, address.IP)
		}
	}
	return nil
}
