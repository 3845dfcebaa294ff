package main

import (
	"fmt"
	"os"
	"strconv"
)

// cpuTimes are the ticks of all CPUs since the boot. They are 0 on a system without /proc.
type cpuTimes struct{ busy, stolen, idle int }

func readCPU() cpuTimes {
	content, _ := os.ReadFile("/proc/stat")
	var user, nice, system, idle, iowait, irq, softirq, stolen int
	_, _ = fmt.Sscanf(string(content), "cpu %d %d %d %d %d %d %d %d",
		&user, &nice, &system, &idle, &iowait, &irq, &softirq, &stolen)
	return cpuTimes{busy: user + nice + system + irq + softirq, stolen: stolen, idle: idle + iowait}
}

// load has the shares of the CPUs during a test, and the load average of its last minute. A dash means unknown.
type load struct{ busy, stolen, average string }

func loadSince(before cpuTimes) load {
	l, now := load{"-", "-", "-"}, readCPU()
	busy, stolen := now.busy-before.busy, now.stolen-before.stolen
	if all := busy + stolen + now.idle - before.idle; all > 0 {
		l.busy, l.stolen = strconv.Itoa(100*busy/all), strconv.Itoa(100*stolen/all)
	}
	content, _ := os.ReadFile("/proc/loadavg")
	_, _ = fmt.Sscan(string(content), &l.average)
	return l
}
