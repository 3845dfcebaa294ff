package cache

import "syscall"

// changed returns the time of the last inode change in nanoseconds.
func changed(s *syscall.Stat_t) int64 { return s.Ctim.Nano() }
