// Package consent lists what a project wants beyond its own folder, and remembers what the user has agreed to.
package consent

import (
	"cmp"
	"maps"
	"net"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/project"
)

// Kind is a kind of access.
type Kind string

// Kinds of access. Sockets, devices and the folders of the system are never given.
const (
	Folder         Kind = "folder"
	ReadOnlyFolder Kind = "read-only-folder"
	File           Kind = "file"
	Build          Kind = "build"
	Data           Kind = "data"
	Privilege      Kind = "privilege"
	Address        Kind = "address"
)

// Want is an access beyond the project's folder.
type Want struct {
	Kind Kind `json:"kind"`
	// What is a path without links, a right or an address.
	What string `json:"what"`
	// Service is empty if the project as a whole wants it.
	Service string `json:"service,omitempty"`
}

func (w Want) String() string {
	who := cmp.Or(w.Service, "the project")
	if quoted := strconv.Quote(w.What); quoted != `"`+w.What+`"` { // a line end could fake another entry
		w.What = quoted
	}
	switch w.Kind {
	case Folder:
		return who + " reads and writes " + w.What
	case ReadOnlyFolder, File:
		return who + " reads " + w.What
	case Build:
		return who + " is built from " + w.What
	case Data:
		return "the data is kept in " + w.What
	case Privilege:
		return who + " gets special rights (" + w.What + "), with which it can become root on this machine"
	}
	return "the databases and apps listen at " + w.What + ", where other machines reach them"
}

// Facts are what a project declares.
type Facts struct {
	// Own is the folder of its repository, without links.
	Own   string
	Stack project.Stack
	// Apps are those of the resource, which pawskind.yaml can change in any way.
	Apps []v1alpha1.AppSpec
	// Bind and DataDir are empty unless a file sets them.
	Bind, DataDir string
	// Files are further ones that it reads.
	Files []string
	// Resolve returns a path without links.
	Resolve func(string) string
}

// List returns all that a project wants beyond its own folder, sorted.
func List(f Facts) (list []Want) {
	add := func(kind Kind, service, path string) {
		if path != "" && !project.Within(f.Own, f.Resolve(path)) {
			list = append(list, Want{kind, f.Resolve(path), service})
		}
	}
	for apps := slices.Clone(f.Stack.Apps); len(apps) > 0; apps = apps[1:] {
		app := apps[0]
		apps = slices.AppendSeq(apps, maps.Values(app.Uses))
		add(Build, app.Name, app.Path)
		if file := filepath.Join(app.Path, cmp.Or(app.Dockerfile, "Dockerfile")); app.Path != "" &&
			!project.Within(f.Resolve(app.Path), f.Resolve(file)) {
			add(File, app.Name, file)
		}
		for _, v := range cmp.Or(app.Container, &project.Container{}).Volumes {
			add(map[bool]Kind{false: Folder, true: ReadOnlyFolder}[v.ReadOnly], app.Name, v.Source)
		}
	}
	for _, read := range f.Stack.Reads {
		add(File, read.Service, read.Path)
	}
	for _, file := range f.Files {
		if !slices.ContainsFunc(list, func(w Want) bool { return project.Within(w.What, f.Resolve(file)) }) {
			add(File, "", file)
		}
	}
	add(Data, "", f.DataDir)
	if ip := net.ParseIP(f.Bind); ip != nil && !ip.IsLoopback() {
		list = append(list, Want{Kind: Address, What: f.Bind})
	}
	list = append(list, privileges(f.Apps)...)
	slices.SortFunc(list, func(a, b Want) int { return strings.Compare(a.String(), b.String()) })
	return slices.Compact(list)
}

func privileges(apps []v1alpha1.AppSpec) (list []Want) {
	for _, app := range apps {
		c := cmp.Or(app.Container, &v1alpha1.AppContainerSpec{})
		if c.Privileged {
			list = append(list, Want{Privilege, "privileged", app.Name})
		}
		for _, name := range c.AddCapabilities {
			if !project.UsualCapability(name) {
				list = append(list, Want{Privilege, strings.TrimPrefix(strings.ToUpper(name), "CAP_"), app.Name})
			}
		}
	}
	return list
}

// Open returns the wants that are not agreed to. Which service has one does not matter: the repository chooses that.
func Open(wants, agreed []Want) []Want {
	return slices.DeleteFunc(slices.Clone(wants), func(w Want) bool {
		return slices.ContainsFunc(agreed, func(a Want) bool {
			return a.What == w.What && (a.Kind == w.Kind || a.Kind == Folder && w.Kind == ReadOnlyFolder)
		})
	})
}

// Cluster is what an existing cluster of the project has.
type Cluster struct {
	// Folders are those that its nodes mount.
	Folders []string
	Bind    string
	Apps    []v1alpha1.AppSpec
	// Unasked is set if a version made it that did not ask. Its services have got all files that they named.
	Unasked bool
}

// Has returns those of the wants that a cluster has already.
func (c Cluster) Has(wants []Want) []Want {
	return slices.DeleteFunc(slices.Clone(wants), func(w Want) bool {
		switch w.Kind {
		case Folder, ReadOnlyFolder:
			return !c.Unasked || !slices.Contains(c.Folders, w.What)
		case Privilege:
			return !slices.Contains(privileges(c.Apps), w)
		case Address:
			return c.Bind != w.What
		}
		return !c.Unasked
	})
}
