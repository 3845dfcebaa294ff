package platform

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"strconv"
	"time"

	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/images/nodeimage"
)

func (l lab) containerChecks() []check {
	return []check{
		{"CPU", l.checkCPU}, {"nodes", l.checkNodes}, {"frozen processes", l.checkFreezer},
		{"paused containers", l.checkPause}, {"builder", l.checkBuilder}, {"clocks", l.checkClock},
	}
}

func (l lab) checkCPU(ctx context.Context) (string, error) {
	out, err := l.run(ctx, "uname -m")
	return "containers run natively on " + runtime.GOARCH,
		expect(runtime.GOARCH, engine.GoArchitecture(out), err, "containers have another CPU than this binary")
}

// checkNodes tests what containerd needs in a node.
func (l lab) checkNodes(ctx context.Context) (string, error) {
	if !nodeimage.CanUnpack(l.Engine) {
		return "", note("nodes do not use overlayfs on " + l.Storage + ", so clusters start more slowly")
	}
	out, err := l.run(ctx, `cd /var && mkdir lower upper work all && touch lower/file &&
		mount -t overlay overlay -o lowerdir=lower,upperdir=upper,workdir=work all && ls all`,
		"--privileged", "--volume=/var", "--tmpfs=/run")
	return "privileged containers run, with an overlay file system", expect("file", out, err, "a node would not work")
}

// freezerScript freezes a process that writes all the time, and continues it.
const freezerScript = `
if [ -e /sys/fs/cgroup/cgroup.controllers ]; then
  group=/sys/fs/cgroup/check switch=cgroup.freeze on=1 off=0
else
  group=/sys/fs/cgroup/freezer/check switch=freezer.state on=FROZEN off=THAWED
fi
size() { stat -c %s /tmp/ticks; }
mkdir $group || exit
(while :; do printf . >> /tmp/ticks; sleep 0.05; done) &
echo $! > $group/cgroup.procs && sleep 0.5 && echo $on > $group/$switch && sleep 0.5
before=$(size); sleep 0.5; frozen=$(size)
echo $off > $group/$switch
for _ in {1..100}; do [ "$(size)" = "$frozen" ] && sleep 0.1; done
[ "$before" = "$frozen" ] && [ "$frozen" -lt "$(size)" ] && echo works || echo "$before $frozen $(size)"`

func (l lab) checkFreezer(ctx context.Context) (string, error) {
	out, err := l.run(ctx, freezerScript, "--privileged", "--cgroupns=private")
	return "faults can freeze a pod, and continue it", expect("works", out, err, "a pod cannot be frozen")
}

// checkPause tests what 'pawskind pause' and snapshots do with nodes.
func (l lab) checkPause(ctx context.Context) (string, error) {
	container, err := l.start(ctx, "echo ready; exec sleep 120")
	if err != nil {
		return "", err
	}
	c := cluster.New(l.Engine, l.name, cluster.Logger{})
	err = c.Pause(ctx, []cluster.Node{{Name: container, State: cluster.Running}})
	if err == nil {
		err = c.Start(ctx, []cluster.Node{{Name: container, State: cluster.Paused}})
	}
	return "containers can be paused and continued", err
}

func (l lab) checkBuilder(ctx context.Context) (string, error) {
	if l.Kind == "podman" {
		return "Podman builds Dockerfiles itself", nil
	}
	builder := l.Buildx(ctx)
	if builder == "" {
		return "", note("buildx is not installed: apps whose Dockerfiles need BuildKit are left out")
	}
	return "BuildKit, in the context " + builder, l.Run(ctx, "buildx", "inspect", "--builder="+builder)
}

func (l lab) checkClock(ctx context.Context) (string, error) {
	const tolerance = 5 * time.Second
	began := time.Now()
	out, err := l.run(ctx, "date +%s")
	seconds, invalid := strconv.ParseInt(out, 10, 64)
	if err := errors.Join(err, invalid); err != nil {
		return "", err
	}
	if there := time.Unix(seconds, 0); there.Before(began.Add(-tolerance)) || time.Until(there) > tolerance {
		return "", fmt.Errorf("the engine's clock differs by %s", time.Until(there).Abs().Round(time.Second))
	}
	return "the engine has the time of this machine", nil
}
