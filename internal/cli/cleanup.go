package cli

import (
	"context"
	"fmt"
	"io"

	"github.com/paws360/pawskind/internal/local/cleanup"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/progress"
	"github.com/paws360/pawskind/internal/usage"
)

// CleanupResult is the output of cleanup.
type CleanupResult struct {
	Items []cleanup.Item `json:"items"`
	// Unknown says what could not be read, so that it is missing in the list.
	Unknown string `json:"unknown,omitempty"`
	// Removed is set once the removable items are deleted.
	Removed bool `json:"removed"`
	// FreeBytes is the room on the disk afterwards, and FreedBytes how much more that is than before.
	FreeBytes  int64 `json:"freeBytes"`
	FreedBytes int64 `json:"freedBytes"`
}

// Cleanup lists what takes room. Unless only the list is wanted, it asks, and then deletes what can be made again.
func (a *App) Cleanup(ctx context.Context, list bool) error {
	unlock, err := a.Config.Lock()
	if err != nil {
		return err
	}
	defer unlock()
	items, _, err := progress.During(a, func(p *progress.Progress) ([]cleanup.Item, error) {
		p.Show(10, "Looking for what takes room")
		return cleanup.Find(ctx, a.Workspace)
	})
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if err != nil && len(items) == 0 {
		return err
	}
	removable, size := cleanup.Removable(items)
	result := CleanupResult{Items: items, FreeBytes: cleanup.Free(ctx, a.Workspace)}
	if err != nil {
		result.Unknown = err.Error()
		a.Note("Some of it is unknown: %s", err)
	}
	if list || len(removable) == 0 {
		return a.Show(result, func(out io.Writer) { a.printCleanup(out, result) })
	}
	a.printCleanup(a.Err, result)
	question := "What is marked will be deleted, up to %s. It is made again when it is needed. Continue?"
	if err := a.ConfirmLoss(fmt.Sprintf(question, usage.Bytes(size))); err != nil {
		return err
	}
	if _, _, err := progress.During(a, func(p *progress.Progress) (any, error) {
		p.Show(50, "Deleting")
		return nil, cleanup.Remove(ctx, removable)
	}); err != nil {
		return problem.OrInterrupted(ctx, problem.New(problem.General, "not everything was deleted").Because(err))
	}
	before := result.FreeBytes
	result.FreeBytes = cleanup.Free(ctx, a.Workspace)
	result.FreedBytes, result.Removed = max(0, result.FreeBytes-before), true
	return a.Show(result, func(out io.Writer) {
		_, _ = fmt.Fprintf(out, "%s Freed %s. %s are free now.\n", a.Symbol("✓", "OK"), usage.Bytes(result.FreedBytes),
			usage.Bytes(result.FreeBytes))
	})
}

func (ui *UI) printCleanup(out io.Writer, r CleanupResult) {
	table := [][]string{{"", "", "Size", "To delete it"}}
	for _, item := range r.Items {
		size, command := "", item.Command
		if item.Bytes > 0 {
			size = usage.Bytes(item.Bytes)
		}
		if item.Removable {
			command = ui.Symbol("✓", "*") + " now"
		}
		table = append(table, []string{item.Owner, item.What, size, command})
	}
	rows(out, "", table)
	_, _ = fmt.Fprintf(out, "%s are free.\n", usage.Bytes(r.FreeBytes))
}
