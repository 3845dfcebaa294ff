package inject

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// throttler limits the containers of a pod to very little CPU time.
type throttler struct{}

const (
	cpuPeriod = 100_000 // microseconds
	minQuota  = 1_000   // the kernel's minimum
)

func cpuQuota(percent int) int { return max(percent*cpuPeriod/100, minQuota) }

func (throttler) apply(n *Node, m *marker, p pod) (string, string, error) {
	g, err := n.podGroup(p, "cpu")
	if err != nil {
		return "", "", err
	}
	quota := cpuQuota(m.Fault.CPUPercent)
	if g.v2 {
		err = n.set(m, g.file("cpu.max"), fmt.Sprintf("%d %d", quota, cpuPeriod))
	} else {
		err = throttleContainers(n, m, g, quota)
	}
	if isGone(err) {
		return "", "", unsupported("this kernel has no CPU quota: %w", err)
	}
	if err != nil {
		return "", "", err
	}
	return StateActive, fmt.Sprintf("%d%% of one core remains", m.Fault.CPUPercent), nil
}

// throttleContainers limits the containers and not the pod. In cgroup version 1, a container cannot
// have a larger quota than its pod, so restarted containers would fail.
func throttleContainers(n *Node, m *marker, pod group, quota int) error {
	entries, err := os.ReadDir(pod.dir)
	if err != nil {
		return fmt.Errorf("list containers: %w", err)
	}
	for _, e := range entries {
		if !e.IsDir() {
			continue
		}
		dir := filepath.Join(pod.dir, e.Name())
		period, err := read(filepath.Join(dir, "cpu.cfs_period_us"))
		if err != nil {
			return err
		}
		micros, err := strconv.Atoi(period)
		if err != nil {
			return fmt.Errorf("read the CPU period: %w", err)
		}
		value := strconv.Itoa(max(quota*micros/cpuPeriod, minQuota))
		if err := n.set(m, filepath.Join(dir, "cpu.cfs_quota_us"), value); err != nil {
			return err
		}
	}
	return nil
}

// set changes a setting after saving its original value.
func (n *Node) set(m *marker, file, value string) error {
	return n.change(m, setting{File: file}, value)
}

// change writes a value to the file of s after saving its original content.
func (n *Node) change(m *marker, s setting, value string) error {
	file := s.File
	old, err := read(file)
	if err != nil || old == value {
		return err
	}
	if !m.remembers(file) {
		s.Old = strings.TrimSpace(old)
		m.Undo = append(m.Undo, s)
		if err := n.save(m); err != nil {
			return err
		}
	}
	return write(file, value)
}

func (m *marker) remembers(file string) bool {
	for _, s := range m.Undo {
		if s.File == file {
			return true
		}
	}
	return false
}

func (throttler) undo(n *Node, m *marker, _ map[string]pod) error { return n.restore(m.Undo) }
