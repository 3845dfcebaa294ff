package inject

import (
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// Constants of fanotify(7) that golang.org/x/sys does not have yet.
const (
	fanPreAccess      = 0x0010_0000
	fanInfoRange      = 6
	fanMetadataLength = 24
	fanRangeLength    = 24
	fanDenyNoSpace    = unix.FAN_DENY | uint32(unix.ENOSPC)<<24
	blockSize         = 4096
)

// refuser denies accesses that would make files of a mount grow. The kernel stops asking when the
// refuser is closed or its process ends.
type refuser struct {
	proc string
	// file is non-blocking, so that closing it ends a pending read. Calling its Fd method would
	// make it blocking, so fd has the number.
	file *os.File
	fd   int
	// over is closed when the refuser has stopped answering.
	over chan struct{}
}

// maxFailures is how often in a row reading from fanotify may fail; failurePause is the time
// between two attempts.
const (
	maxFailures  = 100
	failurePause = 10 * time.Millisecond
)

func newRefuser(proc string) (*refuser, error) {
	fd, err := unix.FanotifyInit(
		unix.FAN_CLASS_PRE_CONTENT|unix.FAN_CLOEXEC|unix.FAN_NONBLOCK|unix.FAN_REPORT_TID|unix.FAN_UNLIMITED_QUEUE,
		unix.O_RDONLY|unix.O_LARGEFILE|unix.O_CLOEXEC,
	)
	if err != nil {
		return nil, fmt.Errorf("initialize fanotify: %w", err)
	}
	r := &refuser{proc: proc, file: os.NewFile(uintptr(fd), "fanotify"), fd: fd, over: make(chan struct{})}
	go r.serve()
	return r, nil
}

func (r *refuser) mark(path string) error {
	err := unix.FanotifyMark(r.fd, unix.FAN_MARK_ADD|unix.FAN_MARK_MOUNT, fanPreAccess, unix.AT_FDCWD, path)
	if err != nil {
		return fmt.Errorf("initialize fanotify: %w", err)
	}
	return nil
}

// ended reports whether the refuser has stopped answering.
func (r *refuser) ended() bool {
	select {
	case <-r.over:
		return true
	default:
		return false
	}
}

// Close allows files to grow again.
func (r *refuser) Close() error { return r.file.Close() }

// serve answers the kernel until the file is closed. If reading keeps failing, it closes the file
// itself, because processes would wait forever for an answer.
func (r *refuser) serve() {
	defer close(r.over)
	defer func() { _ = r.Close() }()
	buffer := make([]byte, 64<<10)
	for failures := 0; failures < maxFailures; {
		n, err := r.file.Read(buffer)
		if errors.Is(err, os.ErrClosed) {
			return
		}
		if err != nil {
			failures++
			time.Sleep(failurePause)
			continue
		}
		failures = 0
		for rest := buffer[:n]; len(rest) >= fanMetadataLength; {
			length := binary.NativeEndian.Uint32(rest)
			if length < fanMetadataLength || int(length) > len(rest) {
				break
			}
			r.answer(rest[:length])
			rest = rest[length:]
		}
	}
}

// answer allows one access, or denies it with "no space left on device".
func (r *refuser) answer(event []byte) {
	fd := int32(binary.NativeEndian.Uint32(event[16:]))
	tid := int32(binary.NativeEndian.Uint32(event[20:]))
	if fd < 0 {
		return
	}
	verdict := uint32(unix.FAN_ALLOW)
	var stat unix.Stat_t
	if err := unix.Fstat(int(fd), &stat); err == nil && r.grows(int(tid), event[fanMetadataLength:], stat.Size) {
		verdict = fanDenyNoSpace
	}
	response := binary.NativeEndian.AppendUint32(nil, uint32(fd))
	response = binary.NativeEndian.AppendUint32(response, verdict)
	_, _ = r.file.Write(response) // fails only if the process no longer waits
	_ = unix.Close(int(fd))
}

// grows reports whether an access needs more space: a write beyond the allocated blocks of the
// file.
func (r *refuser) grows(tid int, info []byte, size int64) bool {
	if len(info) < fanRangeLength || info[0] != fanInfoRange {
		return false
	}
	end := binary.NativeEndian.Uint64(info[8:]) + binary.NativeEndian.Uint64(info[16:])
	call, arguments := r.call(tid)
	blocks := uint64(size+blockSize-1) / blockSize * blockSize
	switch {
	case !slices.Contains(writes, call):
		return false
	case slices.Contains(resizes, call): // end is the new size or the end of the range
		return end > blocks
	case end > blocks:
		return true
	}
	return len(arguments) > 0 && r.appends(tid, arguments[0])
}

// writes are the system calls that may make a file grow.
var writes = append([]int64{
	unix.SYS_WRITE, unix.SYS_PWRITE64, unix.SYS_WRITEV, unix.SYS_PWRITEV, unix.SYS_PWRITEV2,
}, resizes...)

var resizes = []int64{unix.SYS_FALLOCATE, unix.SYS_TRUNCATE, unix.SYS_FTRUNCATE}

// call returns the system call in which a thread waits, with its arguments.
func (r *refuser) call(tid int) (int64, []string) {
	text, err := read(filepath.Join(r.proc, strconv.Itoa(tid), "syscall"))
	if err != nil {
		return -1, nil
	}
	fields := strings.Fields(text)
	number, err := strconv.ParseInt(fields[0], 10, 64)
	if err != nil {
		return -1, nil
	}
	return number, fields[1:]
}

// appends reports whether a file was opened with O_APPEND: then the kernel does not report the
// position of the write.
func (r *refuser) appends(tid int, argument string) bool {
	fd, err := strconv.ParseUint(argument, 0, 64)
	if err != nil {
		return false
	}
	text, err := read(filepath.Join(r.proc, strconv.Itoa(tid), "fdinfo", strconv.FormatUint(fd&0xffff_ffff, 10)))
	if err != nil {
		return false
	}
	for line := range strings.Lines(text) {
		if flags, found := strings.CutPrefix(line, "flags:"); found {
			bits, err := strconv.ParseUint(strings.TrimSpace(flags), 8, 64)
			return err == nil && bits&unix.O_APPEND != 0
		}
	}
	return false
}
