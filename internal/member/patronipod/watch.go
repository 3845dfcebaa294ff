package patronipod

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/paws360/pawskind/internal/member/inpod"
	"github.com/paws360/pawskind/internal/naming"
)

const (
	watchInterval = 300 * time.Millisecond
	// wakeInterval is how often Patroni's HA loop is woken while PostgreSQL does not run, since its start can fail.
	wakeInterval = 3 * time.Second
)

// facts are what Watch sees in the pod.
type facts struct {
	now time.Time
	// certificates is the time of the newest certificate, serial that of the secrets.
	certificates time.Time
	serial       string
	// postmaster is the process ID of the running PostgreSQL, or 0.
	postmaster int
}

// actions are what Watch does about a change.
type actions struct {
	// certificates makes Patroni and PostgreSQL read new certificates, secrets makes Patroni read new secrets.
	certificates, secrets bool
	// wake wakes Patroni's HA loop. By itself, Patroni would react only in its next one, up to loop_wait later. That loop
	// can begin with an election, and a member that is reading a certificate has its API closed and would not be counted.
	wake bool
}

// next returns what to do when the facts have changed. woken is when the HA loop was woken last.
func next(before, now facts, woken time.Time) actions {
	a := actions{
		certificates: now.certificates.After(before.certificates),
		secrets:      now.serial != "" && now.serial != before.serial,
	}
	ended := before.postmaster != 0 && now.postmaster != before.postmaster
	failing := before.postmaster == 0 && now.postmaster == 0 && now.now.Sub(woken) >= wakeInterval
	a.wake = a.certificates || a.secrets || ended || failing
	return a
}

// Watch runs beside Patroni, which is its parent process. It makes Patroni and PostgreSQL read new certificates and
// secrets, and wakes Patroni's HA loop when PostgreSQL has ended. serial is that of the secrets with which Patroni
// started.
func Watch(ctx context.Context, serial string) error {
	m, patroni := newMember(), os.Getppid()
	inpod.TrimMemory()
	before := m.look(0)
	before.serial = serial
	for woken := time.Now(); ; time.Sleep(watchInterval) {
		if os.Getppid() != patroni {
			return nil
		}
		now := m.look(before.postmaster)
		do := next(before, now, woken)
		if now.serial == "" {
			now.serial = before.serial
		}
		if do.secrets {
			written, err := m.writeSecrets()
			if err != nil {
				fmt.Println(err)
				continue // tries again
			}
			now.serial = written
			fmt.Printf("secrets of serial %s: Patroni reads them\n", written)
		}
		if do.certificates {
			fmt.Println("new certificates: Patroni and PostgreSQL read them")
			if now.postmaster != 0 {
				_ = syscall.Kill(now.postmaster, syscall.SIGHUP)
			}
		}
		if do.certificates || do.secrets {
			_ = syscall.Kill(patroni, syscall.SIGHUP)
		}
		if do.wake {
			m.wake(ctx, "localhost", "")
			inpod.TrimMemory()
			woken = time.Now()
		}
		before = now
	}
}

// look collects the facts. postmaster is the last known process ID: PostgreSQL deletes the file with it before it ends.
func (m *member) look(postmaster int) facts {
	found := facts{now: time.Now(), serial: m.secrets.Get(naming.KeySerial)}
	certificates, _ := filepath.Glob(m.tlsRoot + "/*/tls.crt")
	for _, file := range certificates {
		if info, err := os.Stat(file); err == nil && info.ModTime().After(found.certificates) {
			found.certificates = info.ModTime()
		}
	}
	if postmaster == 0 {
		content, _ := os.ReadFile(m.data + "/postmaster.pid")
		line, _, _ := strings.Cut(string(content), "\n")
		postmaster, _ = strconv.Atoi(line)
	}
	if _, err := os.Stat("/proc/" + strconv.Itoa(postmaster)); err == nil && postmaster > 0 {
		found.postmaster = postmaster
	}
	return found
}
