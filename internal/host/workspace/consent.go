package workspace

import (
	"context"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/git"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/internal/problem"
)

// AskConsent asks once for all that the project wants beyond its own folder, or only for some kinds of it.
func (w *Workspace) AskConsent(ctx context.Context, confirm func(string) error, only ...consent.Kind) (
	consent.Grant, error,
) {
	env, err := w.Desired()
	if err != nil {
		return consent.Grant{}, err
	}
	wants := slices.DeleteFunc(consent.Of(w.Config, env), func(want consent.Want) bool {
		return len(only) > 0 && !slices.Contains(only, want.Kind)
	})
	return w.AskFor(ctx, confirm, wants)
}

// AskFor asks once for some wants.
func (w *Workspace) AskFor(ctx context.Context, confirm func(string) error, wants []consent.Want) (
	consent.Grant, error,
) {
	if err := w.checkLinks(ctx); err != nil {
		return consent.Grant{}, err
	}
	held := func() []consent.Want { return w.held(ctx) }
	return consent.Question{Wants: wants, Held: held, Confirm: confirm, Notify: w.Notify}.Ask(w.Config)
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

// held returns what the running cluster of an earlier release has beyond the project's folder.
func (w *Workspace) held(ctx context.Context) []consent.Want {
	c, _, err := w.OwnCluster(ctx)
	if err != nil || !c.IsEarlier() {
		return nil
	}
	held := []consent.Want{{Kind: consent.Data, What: project.Resolve(w.Config.DataDir)}}
	client, err := w.Client(ctx)
	if err != nil {
		return held
	}
	record, err := cluster.ReadRecord(ctx, client.Kube)
	if err != nil || record == nil {
		return held
	}
	held = append(held, consent.Want{Kind: consent.Address, What: record.Bind})
	if live, err := w.environmentAt(ctx, client); err == nil {
		held = slices.Concat(held, consent.Privileges(live.Spec.Apps), render.InUse(live.Spec.Apps, record.Mounts))
	}
	return held
}
