package platform

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/paws360/pawskind/internal/host/datadir"
)

// fileChecks tests the project's folder, and the place that its data would have.
func (l lab) fileChecks(inVolume bool) []check {
	var checks []check
	place, data := "the project's folder", "--volume="+l.folder+":/data"
	if inVolume {
		place, data = "a volume", "--volume="+l.name+":/data"
		checks = append(checks, check{"volumes", l.checkVolume})
	}
	return append(checks,
		check{"owners of data", func(ctx context.Context) (string, error) {
			out, err := l.run(ctx, ownerScript, data)
			return "a database's user owns its files in " + place,
				expect("10001:10001 700", out, err, "PostgreSQL would refuse its files in "+place)
		}},
		check{"locks of data", func(ctx context.Context) (string, error) {
			return "a lock in " + place + " keeps a second container out", l.checkLock(ctx, data)
		}},
		check{"speed of data", func(ctx context.Context) (string, error) {
			out, err := l.run(ctx, syncScript, data)
			return fmt.Sprintf("200 synced writes take %s ms in %s", out, place), err
		}},
		check{"saved files", l.checkEvents}, check{"temporary folders", l.checkTemporary},
		check{"names of files", l.checkCase},
	)
}

const (
	ownerScript = `chmod 0755 /data && mkdir /data/volume && chown 10001:10001 /data/volume &&
		setpriv --reuid 10001 --regid 10001 --clear-groups mkdir -m 0700 /data/volume/db &&
		stat -c "%u:%g %a" /data/volume/db`
	syncScript = `start=$(date +%s%N)
		dd if=/dev/zero of=/data/synced bs=8k count=200 oflag=dsync status=none &&
		echo $((($(date +%s%N) - start) / 1000000))`
	// eventScript waits for an event of inotify, as apps that reload saved files do.
	eventScript = `exec perl -e '$| = 1; $_ = qx(uname -m); ($init, $add) = /x86_64/ ? (294, 254) : (26, 27);
		$path = "/sources"; $fd = syscall $init, 0; syscall($add, $fd, $path, 0x102) > 0 or die "inotify fails: $!\n";
		print "ready\n"; open F, "<&=", $fd; alarm 120; sysread F, $_, 999; print "event\n"; sleep'`
)

func (l lab) checkVolume(ctx context.Context) (string, error) {
	err := l.Run(ctx, "volume", "create", l.name)
	if err == nil {
		_, err = datadir.Mountable(ctx, l.Engine, l.image, l.name)
	}
	return "nodes can mount the engine's volumes", err
}

// checkLock tests the lock that keeps a deleted pod and its successor off the same files.
func (l lab) checkLock(ctx context.Context, data string) error {
	if _, err := l.start(ctx, "exec flock /data/lock -c 'echo ready; sleep 120'", data); err != nil {
		return err
	}
	out, err := l.run(ctx, "flock --nonblock /data/lock true && echo free || echo locked", data)
	return expect("locked", out, err, "two servers could write to the same files")
}

func (l lab) checkEvents(ctx context.Context) (string, error) {
	sources := filepath.Join(l.folder, "sources")
	if err := os.Mkdir(sources, 0o755); err != nil {
		return "", err
	}
	container, err := l.start(ctx, eventScript, "--volume="+sources+":/sources")
	if err == nil {
		err = os.WriteFile(filepath.Join(sources, "saved"), []byte("text"), 0o644)
	}
	if err == nil && !l.prints(ctx, container, "event") {
		err = errors.New("containers do not notice saved files: apps with mounted sources do not reload")
	}
	return "containers notice them", err
}

func (l lab) checkTemporary(ctx context.Context) (string, error) {
	folder, err := os.MkdirTemp("", "pawskind-check-")
	if err != nil {
		return "", err
	}
	defer func() { _ = os.RemoveAll(folder) }()
	if err := os.WriteFile(filepath.Join(folder, "file"), []byte("here"), 0o644); err != nil {
		return "", err
	}
	out, err := l.run(ctx, "cat /data/file", "--volume="+folder+":/data")
	return "containers see them", expect("here", out, err, "jobs of pawskind ci in containers would not work")
}

func (l lab) checkCase(context.Context) (string, error) {
	if err := os.WriteFile(filepath.Join(l.folder, "case"), nil, 0o644); err != nil {
		return "", err
	}
	if _, err := os.Stat(filepath.Join(l.folder, "CASE")); err == nil {
		return "", note("upper and lower case are the same here, but differ in containers and on servers")
	}
	return "upper and lower case differ, as in containers", nil
}
