package project

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"github.com/paws360/pawskind/internal/host/confined"
)

// Token is a random name that belongs to one folder, such as the ID of a checkout. It is in a file of that folder, so
// it is copied and moved with it. The user's configuration has a register that says which of the folders holds it.
type Token struct {
	Name string
	// File is relative to the folder. It is a JSON object that has the name under Key.
	File, Key string
}

// Holder is the folder that holds a token.
type Holder struct {
	Folder string `json:"folder"`
	// Disk is the mount point of the folder's file system.
	Disk string `json:"disk,omitempty"`
	// Inode stays when the folder is renamed, or its disk is mounted elsewhere.
	Inode uint64 `json:"inode,omitempty"`
	// Unreachable is set if the folder cannot be read now, so it can still have the token.
	Unreachable bool `json:"-"`
	// Gone is set if the folder does not have it any more.
	Gone bool `json:"-"`
}

// Register returns the path of the token's entry in the register.
func (t Token) Register() string {
	folder, err := os.UserConfigDir()
	if err != nil || filepath.Base(t.Name) != t.Name {
		return ""
	}
	return filepath.Join(folder, "pawskind", "holders", t.Name+".json")
}

// Registered returns the folder that had the token when it was last used. It is empty for that of another user.
func (t Token) Registered() (h Holder) {
	_ = readJSON(t.Register(), &h)
	return h
}

// Holder returns the folder that has the token now, if it is not gone. last is the one to try besides the register.
func (t Token) Holder(last string) (Holder, bool) {
	for _, h := range []Holder{t.Registered(), {Folder: last}} {
		if h.Folder == "" {
			continue
		}
		var fields map[string]any
		err := readJSON(filepath.Join(h.Folder, t.File), &fields)
		h.Unreachable = errors.Is(err, fs.ErrPermission) || errors.Is(err, fs.ErrNotExist) && h.isUnmounted()
		if h.Unreachable || fields[t.Key] == t.Name {
			return h, true
		}
	}
	return Holder{}, false
}

// Original returns the holder if the token's file in a folder is only a copy. written is where the file was written.
// The holder can be Gone: it was renamed, or the copy is all that is left of it, as after a move to another disk.
func (t Token) Original(folder, written string) (h Holder, isCopy bool) {
	h, found := t.Holder(written)
	if !found {
		h = t.Registered()
		h.Gone = true
	}
	if h.Gone || h.Unreachable {
		return h, h.Folder != "" && h.Inode != holderAt(folder).Inode
	}
	return h, !SameFolder(h.Folder, folder)
}

// Hold notes in the register that a folder holds the token.
func (t Token) Hold(folder string) error {
	h := holderAt(folder)
	if h == t.Registered() {
		return nil
	}
	if _, err := UserFolder("holders"); err != nil {
		return err
	}
	return writeJSON(t.Register(), h)
}

// holderAt describes a folder that exists.
func holderAt(folder string) Holder {
	h := Holder{Folder: Resolve(folder)}
	var stat syscall.Stat_t
	if syscall.Stat(h.Folder, &stat) != nil {
		return h
	}
	h.Inode = stat.Ino
	for h.Disk = h.Folder; !isMountPoint(h.Disk); {
		h.Disk = filepath.Dir(h.Disk)
	}
	return h
}

func (h Holder) isUnmounted() bool { return h.Disk != "" && !isMountPoint(h.Disk) }

// isMountPoint reports whether a folder is the root of a file system.
func isMountPoint(folder string) bool {
	var own, above syscall.Stat_t
	parent := filepath.Dir(folder)
	return parent == folder ||
		syscall.Stat(folder, &own) == nil && syscall.Stat(parent, &above) == nil && own.Dev != above.Dev
}

// SameFolder reports whether two paths lead to one folder.
func SameFolder(a, b string) bool {
	one, errA := os.Stat(a)
	other, errB := os.Stat(b)
	return a == b || errors.Join(errA, errB) == nil && os.SameFile(one, other)
}

func readJSON(file string, value any) error {
	content, err := confined.ReadOwn(file)
	if err != nil {
		return err
	}
	return json.Unmarshal(content, value)
}

// writeJSON writes a file that is never seen incomplete.
func writeJSON(file string, value any) error {
	content, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return ReplaceFile(file, string(content)+"\n")
}
