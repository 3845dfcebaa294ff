package redispod

import (
	"os"
	"path/filepath"
	"time"
)

// syncInterval is how often written commands are forced to the disk, as with the setting "appendfsync everysec".
const syncInterval = time.Second

// syncFiles forces the append-only files to the disk for Redis. If Redis does that itself, it keeps new commands in its
// memory meanwhile, for up to two seconds. A master that is killed on a busy disk would return without them, and its
// replicas, which have them, would copy it. It returns if the disk fails: then the file can lack what Redis has
// confirmed.
func (m *member) syncFiles() error {
	synced := map[string]int64{}
	for range time.Tick(syncInterval) {
		files, _ := filepath.Glob(m.data + "/appendonlydir/*.aof")
		for _, path := range files {
			if err := syncGrown(path, synced); err != nil && !os.IsNotExist(err) { // a rewrite deletes old files
				return err
			}
		}
	}
	return nil
}

// syncGrown forces a file to the disk if it has another size than at the last time.
func syncGrown(path string, synced map[string]int64) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }()
	info, err := file.Stat()
	if err != nil || info.Size() == synced[path] {
		return err
	}
	if err := file.Sync(); err != nil {
		return err
	}
	synced[path] = info.Size()
	return nil
}
