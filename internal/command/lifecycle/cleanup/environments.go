package cleanup

import (
	"context"
	"fmt"
	"slices"

	"github.com/paws360/pawskind/internal/command/lifecycle/remove"
	"github.com/paws360/pawskind/internal/command/list"
	"github.com/paws360/pawskind/internal/host/cluster"
)

// environments finds those whose folder is gone, such as that of a removed git worktree. Their data is not deleted: a
// moved folder still needs it.
func (f Finder) environments(ctx context.Context) ([]Item, error) {
	all, err := list.Find(ctx, f.engine)
	var items []Item
	for _, one := range all {
		if !one.Gone || one.Folder == f.Config.Root {
			continue
		}
		// Its name can be that of another project by now.
		isShared := slices.ContainsFunc(
			all,
			func(other list.Environment) bool { return other.Name == one.Name && !other.Gone },
		)
		items = append(items, Item{
			Owner: "clusters", What: fmt.Sprintf("%s, whose folder %s is gone", one.Name, one.Folder), Removable: true,
			remove: func(ctx context.Context) error {
				if one.State != cluster.Absent {
					if err := cluster.New(f.engine, one.Name, f.KindLogger(nil)).Delete(ctx); err != nil {
						return err
					}
				}
				if one.State != cluster.Absent || !isShared {
					remove.Leftovers(ctx, f.engine, one.Name)
				}
				one.Forget()
				return nil
			},
		})
	}
	return items, err
}
