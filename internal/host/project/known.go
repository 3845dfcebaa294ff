package project

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/paws360/pawskind/internal/host/confined"
)

// Known is an environment that this user has started on this machine.
type Known struct {
	Name   string `json:"name"`
	Folder string `json:"folder"`
	// Data is the folder of its data.
	Data string `json:"data"`
	// Ports are those of its last start.
	Ports []HostPort `json:"ports"`
	// Checkout is the ID of the folder. Earlier releases noted none.
	Checkout string `json:"checkout,omitempty"`
}

// UserFolder returns pawskind's folder in the user's configuration, and creates it.
func UserFolder(below ...string) (string, error) {
	folder, err := os.UserConfigDir()
	if err != nil {
		return "", err
	}
	folder = filepath.Join(folder, "pawskind", filepath.Join(below...))
	return folder, confined.MkdirAll(folder, 0o700)
}

func (k Known) file() (string, error) {
	folder, err := UserFolder("environments")
	return filepath.Join(folder, fmt.Sprintf("%s-%.6x.json", k.Name, sha256.Sum256([]byte(Resolve(k.Folder))))), err
}

// Known returns the project's environment.
func (c *Config) Known() Known {
	return Known{Name: c.Name, Folder: c.Root, Data: c.ClusterData(), Ports: c.HostPorts(), Checkout: c.ID()}
}

// Remember adds the environment to those of AllKnown, in the place of that from before a move.
func (k Known) Remember() error {
	for _, other := range AllKnown() {
		if k.Checkout != "" && other.Checkout == k.Checkout && other.Name == k.Name && other.Folder != k.Folder {
			other.Forget()
		}
	}
	file, err := k.file()
	if err != nil {
		return err
	}
	content, err := json.Marshal(k)
	if err != nil {
		return err
	}
	return ReplaceFile(file, string(content))
}

// Forget removes the environment from those of AllKnown.
func (k Known) Forget() {
	if file, err := k.file(); err == nil {
		_ = confined.Remove(file) // it need not be known
	}
}

// IsGone reports whether the project's folder was deleted or moved. The data can be left, because it belongs to the
// users of containers. A folder on a disk that is not mounted is not gone.
func (k Known) IsGone() bool {
	if h, _ := CheckoutToken(k.Checkout).Holder(""); h.Unreachable {
		return false
	}
	entries, err := os.ReadDir(k.Folder)
	if errors.Is(err, fs.ErrNotExist) {
		return true
	}
	// A project that has only databases needs no files, but it has its secrets.
	return err == nil && !confined.Exists(k.Folder, LocalFolder, "secrets.env") &&
		!slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return e.Name() != LocalFolder })
}

// AllKnown returns the environments that were started and not reset.
func AllKnown() (list []Known) {
	folder, err := os.UserConfigDir()
	if err != nil {
		return nil
	}
	files, _ := confined.Glob(filepath.Join(folder, "pawskind", "environments"), "*.json")
	for _, file := range files {
		var k Known
		if content, err := confined.ReadOwn(file); err == nil && json.Unmarshal(content, &k) == nil {
			list = append(list, k)
		}
	}
	return list
}
