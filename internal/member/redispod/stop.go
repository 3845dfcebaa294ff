package redispod

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"sync"
	"time"

	"github.com/paws360/pawskind/internal/member/inpod"
	"github.com/paws360/pawskind/internal/member/redispod/replication"
	"github.com/paws360/pawskind/internal/naming"
)

// StopServer hands over before a master ends, also after a forced deletion, when it has three seconds. A replica ends
// at once, and so does a master without replicas: it returns with its append-only file.
func StopServer(ctx context.Context) error {
	// To the container's log, because the output of preStop is not stored.
	if log, err := os.OpenFile("/proc/1/fd/1", os.O_WRONLY, 0); err == nil {
		os.Stdout, os.Stderr = log, log
	}
	m, err := newMember()
	if err != nil {
		return err
	}
	lock, err := inpod.Lock(handingOver, inpod.Forever)
	if err != nil {
		return err
	}
	defer func() { _ = lock.Close() }()
	m.handOver(ctx)
	return nil
}

// handoverTimeout limits the time until a replica is promoted, because the master accepts no writes meanwhile.
const handoverTimeout = 12 * time.Second

func (m *member) handOver(ctx context.Context) {
	promoting, cancel := context.WithTimeout(ctx, handoverTimeout)
	defer cancel()
	handover := &replication.Handover{
		Master: m.server(loopback), Host: m.pod.Host(), Server: m.server, Sentinels: m.sentinels, PauseTime: 30 * time.Second,
	}
	// Without an answer this is no master that could hand over.
	if isMaster, _ := handover.Pause(ctx); !isMaster {
		return
	}
	counted := make(chan inpod.Counts, 1)
	go func() {
		ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
		defer cancel()
		counts, err := m.labels.Count(ctx, naming.Redis)
		if err != nil {
			counts = inpod.Counts{}
		}
		counted <- counts
	}()
	caughtUp, err := handover.CaughtUp(promoting)
	if err != nil {
		m.logf("%v: ending without a handover", err)
		return
	}
	pods := <-counted
	switch judgePods(pods) {
	case allEnd:
		m.logf("all members are being deleted: no replica to hand over to")
		return
	case othersEnd:
		time.Sleep(time.Second)
		caughtUp = false
	}
	if !caughtUp {
		if err := handover.AwaitCatchUp(promoting); err != nil {
			m.logf("%v", err)
		}
	}
	successor, err := handover.Promote(promoting)
	if err != nil {
		m.logf("%v", err)
		return
	}
	name, _, _ := strings.Cut(successor, ".")
	m.logf("handed over to %s", name)
	var labelled sync.WaitGroup
	// Sentinel sets the label, too. After a forced deletion this pod cannot, since its token is no longer valid.
	if pods.All > 0 {
		ctx, cancel := context.WithTimeout(ctx, 3*time.Second)
		defer cancel()
		labelled.Go(func() { m.label(ctx, successor, naming.RoleMaster) })
	}
	handover.AwaitSentinels(ctx, successor, m.Sentinels)
	labelled.Wait()
}

// deletions is which members of Redis are being deleted.
type deletions int

const (
	onlyThisEnds deletions = iota
	othersEnd              // wait until they have ended, so that none of them is promoted
	allEnd
)

// judgePods judges the number of pods. It is zero after a forced deletion: then the others are assumed to stay.
func judgePods(pods inpod.Counts) deletions {
	switch {
	case pods.All == 0:
		return onlyThisEnds
	case pods.Deleting >= pods.All:
		return allEnd
	case pods.Deleting > 1:
		return othersEnd
	}
	return onlyThisEnds
}

// Ping fails unless this pod's server answers. It does not while it loads its data.
func Ping(ctx context.Context) error {
	m, err := newMember()
	if err != nil {
		return err
	}
	_, err = m.server(loopback).Do(ctx, "ping")
	return err
}

// CLI runs redis-cli as the operator, for people in the container. It takes redis-cli's arguments.
func CLI(arguments []string) error {
	options := []string{"--no-auth-warning", "--user", "operator"}
	if os.Getenv("TLS_DIR") != "" {
		options = append(options, "--tls", "--insecure") // local, so there is no certificate to verify
	}
	err := fmt.Errorf("there is no secret %s", naming.KeyRedisOperator)
	for _, password := range inpod.Secrets(inpod.SecretsDir).Logins(naming.KeyRedisOperator) {
		client := exec.Command("redis-cli", append(options, arguments...)...)
		client.Stdin, client.Stdout, client.Stderr = os.Stdin, os.Stdout, os.Stderr
		client.Env = append(os.Environ(), "REDISCLI_AUTH="+password) // every process can read arguments
		if err = client.Run(); err == nil {
			return nil
		}
	}
	return err
}
