// Package consent lists what a project wants beyond its own folder, remembers what the user has agreed to, and hands
// out the paths that may be used.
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
	NoPolicies     Kind = "no-network-policies"
	Cluster        Kind = "cluster"
	Port           Kind = "port"
	TakenPort      Kind = "taken-port"
	Secret         Kind = "secret"
	Repository     Kind = "repository"
)

// MountKind returns the kind of access to a mounted folder.
func MountKind(readOnly bool) Kind {
	if readOnly {
		return ReadOnlyFolder
	}
	return Folder
}

// Want is an access beyond the project's folder.
type Want struct {
	Kind Kind `json:"kind"`
	// What is a path without links, a right or an address.
	What string `json:"what"`
	// Service is empty if the project as a whole wants it.
	Service string `json:"service,omitempty"`
}

// WithoutPolicies is the want of networkPolicies: false.
var WithoutPolicies = Want{Kind: NoPolicies, What: "networkPolicies"}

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
	case NoPolicies:
		return "no network policy keeps the apps from Kubernetes and from the databases' own ports"
	case Cluster:
		return who + " reads the settings and Secrets of your cluster " + w.What
	case Data:
		return "the data is kept in " + w.What
	case Port:
		return who + " publishes the port " + w.What + ", where other machines reach it"
	case TakenPort:
		return who + " runs although another server has the port " + w.What + " of its service. A step that takes " +
			"that port from a file or a default reaches that server, and can delete its data"
	case Secret:
		return who + " reads your secret " + w.What
	case Repository:
		return who + " fetches " + w.What + " with your logins and settings of git"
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
	// NoPolicies is set if a file turns the network policies off.
	NoPolicies bool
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
	for apps := f.Stack.Built(); len(apps) > 0; apps = apps[1:] {
		app := apps[0]
		apps = slices.AppendSeq(apps, maps.Values(app.Uses))
		add(Build, app.Name, app.Path)
		if file := dockerfileOf(app); app.Path != "" && !project.Within(f.Resolve(app.Path), f.Resolve(file)) {
			add(File, app.Name, file)
		}
		for _, v := range cmp.Or(app.Container, &project.Container{}).Volumes {
			add(MountKind(v.ReadOnly), app.Name, v.Source)
		}
	}
	for _, read := range f.Stack.Reads {
		add(File, read.Service, read.Path)
	}
	for _, file := range f.Files {
		if !slices.ContainsFunc(list, Want{Kind: File, What: f.Resolve(file)}.isIn) {
			add(File, "", file)
		}
	}
	add(Data, "", f.DataDir)
	if ip := net.ParseIP(f.Bind); ip != nil && !ip.IsLoopback() {
		list = append(list, Want{Kind: Address, What: f.Bind})
	}
	if f.NoPolicies {
		list = append(list, WithoutPolicies)
	}
	list = append(list, Privileges(f.Apps)...)
	slices.SortFunc(list, func(a, b Want) int { return strings.Compare(a.String(), b.String()) })
	return slices.Compact(list)
}

func dockerfileOf(app project.App) string {
	if filepath.IsAbs(app.Dockerfile) {
		return app.Dockerfile
	}
	return filepath.Join(app.Path, cmp.Or(app.Dockerfile, "Dockerfile"))
}

// Privileges returns the special rights of apps.
func Privileges(apps []v1alpha1.AppSpec) (list []Want) {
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

// Open returns the wants that are not agreed to.
func Open(wants, agreed []Want) []Want {
	return slices.DeleteFunc(slices.Clone(wants), func(w Want) bool { return slices.ContainsFunc(agreed, w.isIn) })
}

// isIn reports whether another want includes this one. Which service has it does not matter: the repository chooses
// that.
func (w Want) isIn(other Want) bool {
	if w.Kind == File && slices.Contains([]Kind{Folder, ReadOnlyFolder, Build, File}, other.Kind) {
		return project.Within(other.What, w.What)
	}
	return other.What == w.What && (other.Kind == w.Kind || other.Kind == Folder && w.Kind == ReadOnlyFolder)
}
