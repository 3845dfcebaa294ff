package runner

import (
	"bytes"
	"os"
	"path/filepath"
	"strconv"
)

// marked returns the processes that have the entry in their environment, and their descendants,
// which may have cleared theirs.
func marked(entry string) []int {
	folders, _ := filepath.Glob("/proc/[0-9]*")
	parents, found := map[int]int{}, map[int]bool{}
	for _, folder := range folders {
		pid, _ := strconv.Atoi(filepath.Base(folder))
		state, parent := stat(folder)
		if state == 'Z' || pid == os.Getpid() {
			continue // a zombie, or this process
		}
		parents[pid] = parent
		environ, err := os.ReadFile(filepath.Join(folder, "environ"))
		if err == nil && bytes.Contains(append([]byte{0}, environ...), []byte("\x00"+entry+"\x00")) {
			found[pid] = true
		}
	}
	var pids []int
	for pid := range parents {
		for p := pid; p > 1; p = parents[p] {
			if found[p] {
				pids = append(pids, pid)
				break
			}
		}
	}
	return pids
}

// stat returns the state and the parent of a process.
func stat(folder string) (state byte, parent int) {
	content, err := os.ReadFile(filepath.Join(folder, "stat"))
	if err != nil {
		return 'Z', 0
	}
	fields := bytes.Fields(content[bytes.LastIndexByte(content, ')')+1:])
	if len(fields) < 2 {
		return 'Z', 0
	}
	parent, _ = strconv.Atoi(string(fields[1]))
	return fields[0][0], parent
}
