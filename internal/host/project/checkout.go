package project

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"syscall"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/problem"
)

// checkoutFile is in the local folder.
const checkoutFile = "checkout.json"

// checkoutState is the content of checkoutFile.
type checkoutState struct {
	// ID is random. The cluster, the containers, the volumes, the data and the consent of the checkout carry it.
	ID string `json:"id"`
	// Folder is where the file was written. It differs after the project was moved or copied.
	Folder string `json:"folder"`
	// Copied is set if the local folder began as a copy, and Earlier if an earlier release has put passwords there.
	Copied  bool `json:"copied,omitempty"`
	Earlier bool `json:"earlier,omitempty"`
	// Worktree is the name of a linked worktree's cluster, if another environment had the usual one.
	Worktree string `json:"worktree,omitempty"`
	// Data is the data folder with its disk, if it is outside of the project.
	Data Holder `json:"data,omitzero"`
	// Former are its other data folders. One in the project is relative to that.
	Former []Holder `json:"former,omitempty"`
}

// CheckoutLabel has the ID of the checkout on its containers and volumes.
const CheckoutLabel = "pawskind.checkout"

var checkoutID = regexp.MustCompile(`^[a-z2-7]{26}$`)

// CheckoutToken returns the token of the checkout with an ID.
func CheckoutToken(id string) Token {
	return Token{Name: id, File: filepath.Join(LocalFolder, checkoutFile), Key: "id"}
}

// ID returns the ID of the checkout. It is empty until the first Prepare, also in a copy of another checkout.
func (c *Config) ID() string { return c.checkout().ID }

// checkout reads the file of the checkout.
func (c *Config) checkout() (own checkoutState) {
	if readJSON(filepath.Join(c.Local(), checkoutFile), &own) != nil || !checkoutID.MatchString(own.ID) {
		return checkoutState{Copied: c.hasSecretsOfFirst(), Earlier: c.hasOwnSecrets()}
	}
	if _, isCopy := CheckoutToken(own.ID).Original(c.localOwner(), own.Folder); isCopy {
		return checkoutState{Copied: true}
	}
	return own
}

// localOwner returns the project's folder, or that of the main worktree if the user has linked .local to that one's.
// Such worktrees are one checkout with several names.
func (c *Config) localOwner() string {
	if _, err := os.Readlink(c.Local()); err == nil {
		if w := findWorktree(c.Root); w != nil && w.First != "" && SameFolder(At(w.First).Local(), c.Local()) {
			return w.First
		}
	}
	return c.Root
}

// keepID gives the checkout an ID if it has none, and notes where it is.
func (c *Config) keepID() error {
	folder, err := confined.OpenOwn(c.Local())
	if err != nil {
		return problem.New(problem.FileFailed, "cannot open %s", c.Local()).Because(err)
	}
	defer func() { _ = folder.Close() }()
	_ = syscall.Flock(int(folder.Fd()), syscall.LOCK_EX) // some network file systems cannot lock a folder
	file := filepath.Join(c.Local(), checkoutFile)
	var written checkoutState
	_ = readJSON(file, &written) // there is none at first
	own, root := c.checkout(), c.localOwner()
	if own.ID == "" {
		h, found := CheckoutToken(written.ID).Holder(written.Folder)
		if found && !SameFolder(h.Folder, root) && SameFolder(filepath.Join(h.Folder, LocalFolder), c.Local()) {
			return problem.New(problem.OtherProject, "%s is also the local folder of %s", c.Local(), h.Folder).
				Do("Remove the one that is a link, so that each checkout has its own")
		}
		own.ID = strings.ToLower(rand.Text())
	}
	own.Folder = Resolve(root)
	if c.Worktree != nil && c.Name != c.Worktree.clusterName(c.Project) {
		own.Worktree = c.Name
	}
	former := c.formerDataDirs(own.ID)
	if confined.Exists(c.ClusterData()) && !Within(own.Folder, Resolve(c.DataDir)) && !c.lacksDisk(own) {
		former = slices.Insert(former, 0, own.Data)
		own.Data = Holder{Folder: c.DataDir, Disk: holderAt(c.DataDir).Disk}
	}
	for _, h := range former {
		isNoted := func(other Holder) bool { return other.Folder == h.Folder }
		if h.Folder != "" && !isNoted(own.Data) && !slices.ContainsFunc(own.Former, isNoted) {
			own.Former = append(own.Former, h)
		}
	}
	if !reflect.DeepEqual(own, written) {
		if err := writeJSON(file, own); err != nil {
			return problem.New(problem.FileFailed, "cannot write %s", file).Because(err)
		}
	}
	_ = CheckoutToken(own.ID).Hold(root) // without the register, the file tells a copy from its original
	return nil
}
