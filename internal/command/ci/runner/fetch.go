package runner

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"time"

	"github.com/paws360/pawskind/internal/command/ci/tree"
	"github.com/paws360/pawskind/internal/problem"
)

// actions downloads actions from GitHub and keeps them.
type actions struct {
	folder string

	mu sync.Mutex
	// away is the error of the first download if the network was not reachable. Later downloads in
	// the same run return it at once.
	away error
}

// fetchTimeout limits the download of an action.
const fetchTimeout = 60 * time.Second

// server is the address that actions are downloaded from.
const server = "https://github.com"

// fetch returns the folder of an action and downloads it if necessary. name is OWNER/NAME or
// OWNER/NAME/PATH.
func (a *actions) fetch(ctx context.Context, name, ref string) (string, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	parts := strings.SplitN(name, "/", 3)
	valid := func(part string) bool { return filepath.IsLocal(part) && !strings.HasPrefix(part, "-") }
	if len(parts) < 2 || !valid(name) || !valid(ref) {
		return "", fmt.Errorf("the action %q is not of the form OWNER/NAME@VERSION", name+"@"+ref)
	}
	repository := parts[0] + "/" + parts[1]
	folder := filepath.Join(a.folder, parts[0], parts[1]+"@"+strings.ReplaceAll(ref, "/", "_"))
	action := filepath.Join(folder, strings.TrimPrefix(name, repository))
	if (tree.Disk{}).IsFolder(folder) {
		return action, nil
	}
	err := a.away
	if err == nil {
		err = clone(ctx, server+"/"+repository, ref, folder)
		if unreachable(err) {
			a.away = err
		}
	}
	if err != nil {
		const message = "the action %s@%s is not built in and cannot be fetched"
		return "", problem.New(problem.ActionUnreachable, message, name, ref).Because(err)
	}
	return action, nil
}

func unreachable(err error) bool {
	return errors.Is(err, context.DeadlineExceeded) || err != nil && noNetwork.MatchString(err.Error())
}

var noNetwork = regexp.MustCompile(`resolve host|connect to|unable to access`)

// clone downloads one version of a repository. The folder appears atomically.
func clone(ctx context.Context, address, ref, folder string) error {
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	return tree.Publish(folder, filepath.Dir(folder), func(part string) error {
		for _, args := range [][]string{
			{"init", "--quiet"}, {"fetch", "--quiet", "--depth", "1", address, ref}, {"checkout", "--quiet", "FETCH_HEAD"},
		} {
			if _, err := tree.Git(ctx, part, args...); err != nil {
				return errors.Join(err, ctx.Err())
			}
		}
		return nil
	})
}
