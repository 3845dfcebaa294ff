package workspace

import (
	"context"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/git"
	"github.com/paws360/pawskind/internal/host/kube"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/internal/problem"
)

// AskConsent asks once for all that the project wants beyond its own folder. existing is its cluster, or nil.
func (w *Workspace) AskConsent(ctx context.Context, confirm func(string) error, existing *consent.Cluster) error {
	env, err := w.Desired()
	if err != nil {
		return err
	}
	if err := w.checkLinks(ctx); err != nil {
		return err
	}
	answer := consent.Read(w.Config.Root)
	wants := consent.Open(consent.Of(w.Config, env), answer.Agreed)
	open := wants
	if existing != nil {
		// Another project can name this cluster and its data. The nodes of a Compose project mount its own folder.
		existing.Unasked = !answer.Exists && (slices.Contains(existing.Folders, render.RealRoot(w.Config)) ||
			!slices.ContainsFunc(wants, func(want consent.Want) bool { return want.Kind == consent.Data }))
		open = consent.Open(wants, existing.Has(wants))
	}
	if len(open) > 0 {
		question := "This project wants more than its own folder:\n"
		for _, want := range open {
			question += "  - " + want.String() + ".\n" // an error has it all in one line
		}
		if err := confirm(question + "Agree only if you trust its files. Continue?"); err != nil {
			return err
		}
	}
	if err := answer.Add(wants); err != nil && len(wants) > 0 {
		w.Notify("Your answer cannot be stored, so the next start asks again: %s", err)
	}
	return nil
}

// checkLinks refuses a repository with a link among the data. A node would follow it as root.
func (w *Workspace) checkLinks(ctx context.Context) error {
	paths := []string{project.LocalFolder}
	for _, folder := range []string{w.Config.ClusterData(), w.Config.Snapshots()} {
		if project.Within(w.Config.Root, folder) {
			paths = append(paths, folder)
		}
	}
	args := append([]string{"--literal-pathspecs", "ls-files", "--stage", "-z", "--"}, paths...)
	out, _ := git.Command(ctx, w.Config.Root, args...).Output() // it need not be a repository
	for entry := range strings.SplitSeq(string(out), "\x00") {
		if _, name, _ := strings.Cut(entry, "\t"); strings.HasPrefix(entry, "120000 ") {
			return problem.New(problem.DataForeign, "the repository has the link %s among pawskind's own files", name).
				Do("Remove it: git rm %s", name)
		}
	}
	return nil
}

// Existing returns what the project's cluster has, or nil if there is none that answers.
func (w *Workspace) Existing(ctx context.Context, client *kube.Client) *consent.Cluster {
	if client == nil {
		return nil
	}
	record, err := cluster.ReadRecord(ctx, client.Kube)
	if err != nil || record == nil {
		return nil
	}
	c := &consent.Cluster{Bind: record.Bind}
	for _, m := range record.Mounts {
		c.Folders = append(c.Folders, m.Host)
	}
	name, _ := w.EnvironmentName() // Desired reports the error
	if live, err := client.Environment(ctx, w.Config.Namespace, name); err == nil {
		c.Apps = live.Spec.Apps
	}
	return c
}
