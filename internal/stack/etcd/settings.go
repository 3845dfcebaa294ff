package etcd

import "github.com/paws360/pawskind/internal/member/etcdpod"

// Settings returns the settings with which members start.
func Settings() map[string]string { return etcdpod.Settings() }
