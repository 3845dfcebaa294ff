package project

import "slices"

// hostFolders belong to the developer's system. A service that mounts them watches the machine, not the application.
var hostFolders = []string{
	"/proc", "/sys", "/dev", "/run", "/var/run", "/private/var/run", "/var/lib/docker", "/var/lib/containers",
}

// IsHostFolder reports whether a path is one of hostFolders, is in one or contains one. Disks and memory that are
// mounted there hold ordinary files.
func IsHostFolder(path string) bool {
	ordinary := slices.ContainsFunc([]string{"/run/media", "/run/desktop/mnt", "/dev/shm"}, func(folder string) bool {
		return Within(folder, path)
	})
	return !ordinary && slices.ContainsFunc(hostFolders, func(folder string) bool {
		return Within(folder, path) || Within(path, folder)
	})
}
