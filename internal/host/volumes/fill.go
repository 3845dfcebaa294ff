// Package volumes fills the new volumes of apps with the files of their images, as Docker does.
package volumes

import (
	"context"
	"fmt"
	"io"
	"path"
	"regexp"
	"strings"

	"github.com/paws360/pawskind/internal/host/engine"
)

// Volume is a volume of an app that may be new.
type Volume struct {
	// Folder is the volume's folder in the node.
	Folder string
	// Image and Target are the image and the folder in it whose files a new volume gets.
	Image, Target string
	// Follows is set for a volume that only keeps the image's files visible below mounted sources. It is filled again
	// when the image changes.
	Follows bool
}

// Fill fills those of the volumes that are new. One that was filled or used before is left alone, also if it is empty,
// because running pods have it mounted. The node has access to them as root, so that files keep their owners.
func Fill(ctx context.Context, e *engine.Engine, node string, volumes []Volume) error {
	if len(volumes) == 0 {
		return nil
	}
	var list strings.Builder
	for _, v := range volumes {
		fmt.Fprintln(&list, v.Folder)
	}
	var out strings.Builder
	listing := engine.Process{Target: engine.Container(node), In: strings.NewReader(list.String()), Out: &out}
	if err := e.Exec(ctx, listing, "sh", "-c", stateScript); err != nil {
		return fmt.Errorf("list the volumes: %w", err)
	}
	states := strings.Split(strings.TrimSuffix(out.String(), "\n"), "\n")
	done := map[string]bool{}
	for i, v := range volumes {
		if i >= len(states) || done[v.Folder] || states[i] != "" && (!v.Follows || states[i] == v.Image) {
			continue
		}
		var err error
		// If an image has no such folder, the next one that uses the volume may have it.
		if done[v.Folder], err = fill(ctx, e, node, v); err != nil {
			return fmt.Errorf("fill the volume %s: %w", path.Base(v.Folder), err)
		}
	}
	return nil
}

// stateScript prints for each folder the image that filled it, "kept" if it has files from elsewhere, and an empty line
// if it is new.
const stateScript = `while read -r folder; do
  state=
  [ -z "$(ls -A "$folder" 2>/dev/null)" ] || state=kept
  [ ! -s "$folder.image" ] || state=$(cat "$folder.image")
  echo "$state"
done`

// fillScript extracts an archive with one folder, whose owner and mode the volume gets.
const fillScript = `set -e
new="$1.new" && rm -rf "$new" && mkdir -p "$new"
tar -xf - -C "$new" --numeric-owner
rm -rf "$1" && mv "$new/$(ls -A "$new")" "$1" && rmdir "$new"
rm -f "$1.image" && echo "$2" >"$1.image"`

// emptyScript creates an empty volume.
const emptyScript = `mkdir -p "$1" && rm -f "$1.image" && echo "$2" >"$1.image"`

// fill reports whether the image has files for the volume.
func fill(ctx context.Context, e *engine.Engine, node string, v Volume) (bool, error) {
	id, err := e.Output(ctx, "create", "--network=none", v.Image, "/none")
	if err != nil {
		return false, fmt.Errorf("open image %s: %w", v.Image, err)
	}
	container := strings.TrimSpace(string(id))
	defer func() { _ = e.Remove(context.WithoutCancel(ctx), container) }()
	reader, writer := io.Pipe()
	copied := make(chan error, 1)
	go func() {
		err := e.Stream(ctx, nil, writer, "cp", container+":"+v.Target, "-")
		copied <- err
		_ = writer.CloseWithError(err)
	}()
	unpacking := engine.Process{Target: engine.Container(node), In: reader}
	err = e.Exec(ctx, unpacking, "sh", "-c", fillScript, "sh", v.Folder, v.Image)
	_ = reader.Close()
	if failed := <-copied; failed != nil && missing.MatchString(failed.Error()) {
		return false, e.Run(ctx, "exec", node, "sh", "-c", emptyScript, "sh", v.Folder, v.Image) // as Docker does
	}
	return true, err
}

// missing matches how Docker and Podman say that an image has no such folder.
var missing = regexp.MustCompile(`(?i)could not (find|be found)|no such file|does not exist`)
