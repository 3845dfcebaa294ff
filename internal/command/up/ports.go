package up

import (
	"context"
	"regexp"
	"slices"
	"strconv"
	"time"

	"github.com/paws360/pawskind/internal/host/images/appimages"
	"github.com/paws360/pawskind/internal/host/kube"
	"github.com/paws360/pawskind/internal/host/workspace"
)

const reachTimeout = 10 * time.Second

// checkPorts checks that the healthy services also respond on the host. If they do not, the cluster itself is not the
// cause, so it is kept.
func (s *Start) checkPorts(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, reachTimeout)
	defer cancel()
	services := slices.DeleteFunc(kube.PublishedServices(s.env, s.Config), func(service kube.Published) bool {
		return s.isUnpublished(service.Address)
	})
	if err := kube.Reach(ctx, services); err != nil {
		return err
	}
	if len(appimages.NotRunning(s.leftOut)) == 0 {
		s.Show(100, "All services healthy %s", s.user.Symbol("✓", ""))
	}
	return nil
}

// published returns the addresses that the cluster has.
func (s *Start) published() workspace.Addresses {
	return slices.DeleteFunc(s.Addresses(s.env), func(a workspace.Address) bool { return s.isUnpublished(a.Address) })
}

// lastPort matches the port of an address.
var lastPort = regexp.MustCompile(`:(\d+)(/|$)`)

func (s *Start) isUnpublished(address string) bool {
	match := lastPort.FindAllStringSubmatch(address, -1)
	return len(match) > 0 && slices.ContainsFunc(s.unpublished, func(port int32) bool {
		return strconv.Itoa(int(port)) == match[len(match)-1][1]
	})
}

// keepPorts makes later commands use the ports of this start.
func (s *Start) keepPorts(context.Context) error { return s.Config.KeepPorts() }
