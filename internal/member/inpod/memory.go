package inpod

import (
	"os"
	"runtime/debug"
	"strconv"
	"strings"
	"syscall"
)

// TrimMemory returns memory to the kernel that was needed only for a moment: garbage, and the parts of the program that
// are in its file. The kernel reads those again when they are used. A process that stays for as long as its pod calls
// this after rare work, such as a request with TLS.
func TrimMemory() {
	debug.FreeOSMemory()
	program, _ := os.Readlink("/proc/self/exe")
	maps, _ := os.ReadFile("/proc/self/maps")
	for line := range strings.Lines(string(maps)) {
		// START-END PERMISSIONS OFFSET DEVICE INODE FILE
		words := strings.Fields(line)
		if len(words) != 6 || words[5] != program || strings.Contains(words[1], "w") {
			continue
		}
		from, to, _ := strings.Cut(words[0], "-")
		start, err := strconv.ParseUint(from, 16, 64)
		if err != nil {
			continue
		}
		end, err := strconv.ParseUint(to, 16, 64)
		if err != nil {
			continue
		}
		_, _, _ = syscall.Syscall(syscall.SYS_MADVISE, uintptr(start), uintptr(end-start), syscall.MADV_DONTNEED)
	}
}
