package project

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/git"
	"github.com/paws360/pawskind/internal/problem"
)

// dataOwner says which checkout has the data and the snapshots of a cluster. Its file is beside them, because a restore
// exchanges their folders.
type dataOwner struct {
	Checkout string `json:"checkout"`
	Folder   string `json:"folder"`
	// Data is the data folder in which the file was written. It differs after that was moved or copied.
	Data string `json:"data"`
}

func (c *Config) dataOwnerFile() string { return filepath.Join(c.DataDir, ".owner-"+c.Name+".json") }

// HasStored reports whether there is data or a snapshot under the name of the cluster.
func (c *Config) HasStored() bool {
	return slices.ContainsFunc([]string{c.ClusterData(), filepath.Join(c.Snapshots(), c.Name)}, func(folder string) bool {
		entries, err := os.ReadDir(folder)
		return len(entries) > 0 || errors.Is(err, fs.ErrPermission)
	})
}

// CheckDataOwner returns an error unless the data and the snapshots under the cluster's name are those of this
// checkout, or there are none.
func (c *Config) CheckDataOwner() error {
	own, data := c.checkout(), Resolve(c.DataDir)
	if c.lacksDisk(own) {
		return problem.New(problem.DataUnmounted, "the data is on the disk at %s, which is not mounted", own.Data.Disk).
			Do("Mount it. If it is gone for good, set another dataDir")
	}
	if !c.HasStored() {
		return nil
	}
	var owner dataOwner
	_ = readJSON(c.dataOwnerFile(), &owner) // earlier releases wrote none
	inside := Within(Resolve(c.Root), data)
	if owner.Checkout == "" {
		return c.checkEarlierData(own, inside)
	}
	h, found := CheckoutToken(owner.Checkout).Holder(owner.Folder)
	switch {
	case owner.Checkout == own.ID, inside && (!found || !SameFolder(owner.Data, data)):
		return nil
	case found:
		return c.foreignData("the checkout in " + h.Folder)
	}
	return c.Unclaimed(owner.Folder)
}

// lacksDisk reports whether the disk with the data is not mounted. The folder proves nothing: the engine creates it
// when it restarts a node.
func (c *Config) lacksDisk(own checkoutState) bool {
	return own.Data.Folder == c.DataDir && own.Data.isUnmounted() && !confined.Exists(c.ClusterData(), DataMark)
}

// checkEarlierData returns an error unless this checkout has made data that names no owner. Outside of its folder, the
// proof is that an earlier release has started it there, or has at least given it passwords of its own.
func (c *Config) checkEarlierData(own checkoutState, inside bool) error {
	var others []string
	if above, usual := strings.CutSuffix(Resolve(c.DataDir), "/"+LocalFolder+"/data"); usual &&
		!SameFolder(At(above).Local(), c.Local()) && confined.Exists(At(above).SecretsFile()) {
		others = append(others, above)
	}
	known := false
	for _, k := range AllKnown() {
		switch {
		case !SameFolder(k.Data, c.ClusterData()):
		case SameFolder(k.Folder, c.Root):
			known = true
		case !k.IsGone():
			others = append(others, k.Folder)
		}
	}
	switch {
	case !known && len(others) > 0:
		return c.foreignData("the checkout in " + slices.Min(others))
	case inside, own.Earlier && (known || !own.Copied || c.Worktree != nil):
		return nil
	}
	return c.Unclaimed("")
}

// Unclaimed returns the problem of data that no existing checkout is known to own. last is the folder that did, or "".
// Only the user knows whether it is this one's.
func (c *Config) Unclaimed(last string) *problem.Problem {
	whose := "is not known to be this checkout's"
	if last != "" {
		whose = "was that of " + last + ", which was moved or deleted"
	}
	return problem.New(problem.DataUnclaimed, "the data of %s in %s %s", c.Name, c.DataDir, whose)
}

// hasOwnSecrets reports whether the project has a file of passwords that did not come with its repository.
func (c *Config) hasOwnSecrets() bool {
	return confined.Exists(c.SecretsFile()) && len(git.Tracked(c.Root, LocalFolder+"/secrets.env")) == 0
}

func (c *Config) foreignData(owner string) error {
	return problem.New(problem.OtherProject, "the data of %s in %s belongs to another project: %s",
		c.Name, c.DataDir, owner).Do("Choose another name with --name, or another dataDir")
}

// KeepDataOwner notes that the data under the cluster's name is that of this checkout. The caller has checked that, and
// the data folder exists.
func (c *Config) KeepDataOwner() error {
	if err := c.Prepare(); err != nil {
		return err
	}
	var written dataOwner
	_ = readJSON(c.dataOwnerFile(), &written) // there is none at first
	owner := dataOwner{Checkout: c.ID(), Folder: Resolve(c.Root), Data: Resolve(c.DataDir)}
	if owner == written {
		return nil
	}
	if err := writeJSON(c.dataOwnerFile(), owner); err != nil {
		return problem.New(problem.FileFailed, "cannot write %s", c.dataOwnerFile()).Because(err)
	}
	return nil
}

// ForgetDataOwner deletes that note once there is neither data nor a snapshot.
func (c *Config) ForgetDataOwner() {
	if !c.HasStored() {
		_ = confined.Remove(c.dataOwnerFile()) // there need be none
	}
}

// OtherData returns each folder in which the checkout can have the data of another name or dataDir. Those on a disk
// that is not mounted are apart.
func (c *Config) OtherData() (folders, unmounted []string) {
	own := c.checkout()
	for _, h := range append(own.Former, own.Data, Holder{Folder: c.DataDir}, Holder{Folder: c.Local() + "/data"}) {
		if h.Folder == "" {
			continue
		}
		if !filepath.IsAbs(h.Folder) {
			h.Folder = filepath.Join(c.localOwner(), h.Folder)
		}
		if h.isUnmounted() {
			unmounted = append(unmounted, h.Folder)
		}
		entries, _ := os.ReadDir(h.Folder) // there need be none
		for _, entry := range entries {
			other := *c
			other.DataDir, other.Name = h.Folder, entry.Name()
			if other.Name[0] != '.' && !other.hasForeignData() {
				folders = append(folders, other.ClusterData())
			}
		}
	}
	for _, k := range AllKnown() {
		if SameFolder(At(k.Folder).Local(), c.Local()) {
			folders = append(folders, k.Data)
		}
	}
	return slices.DeleteFunc(folders, func(folder string) bool { return SameFolder(folder, c.ClusterData()) }), unmounted
}

// formerDataDirs returns the other data folders in which the checkout with an ID has last started.
func (c *Config) formerDataDirs(id string) (former []Holder) {
	for _, k := range AllKnown() {
		here := SameFolder(k.Folder, c.localOwner())
		if k.Checkout != id && (k.Checkout != "" || !here) || SameFolder(k.Data, c.ClusterData()) {
			continue
		}
		h := Holder{Folder: filepath.Dir(k.Data)}
		if relative, _ := filepath.Rel(k.Folder, h.Folder); filepath.IsLocal(relative) && (here || k.IsGone()) {
			h.Folder = relative // it moves with the project
		} else {
			h.Disk = holderAt(h.Folder).Disk
		}
		if h.Folder != LocalFolder+"/data" {
			former = append(former, h)
		}
	}
	return former
}

func (c *Config) hasForeignData() bool {
	p, isProblem := errors.AsType[*problem.Problem](c.CheckDataOwner())
	return isProblem && p.Code == problem.OtherProject
}
