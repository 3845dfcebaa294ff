// Package containers builds the engine's arguments for the containers of a workflow, and decides what they get of this
// machine. A container gets the folder of its job, and what the user has agreed to. No text of a workflow reaches the
// engine as an option of its own.
package containers

import (
	"crypto/rand"
	"maps"
	"slices"
	"sync"

	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/problem"
)

// Access is what the containers of one run may use. The zero value gives each only the folder of its job.
type Access struct {
	// Checkout is the ID of the checkout. Containers and named volumes carry it.
	Checkout string
	// Private are the paths of pawskind's data and passwords, without links. No consent gives them.
	Private []string
	// Ask returns an error unless the user agrees to all wants.
	Ask func(wants []consent.Want) error

	mu     sync.Mutex
	jobs   map[string]*Job
	missed []consent.Want
	// standIns replace the passwords of the stack.
	standIns map[string]string
	swept    sync.Once
}

// Job is the access of one job. It is not safe for concurrent use.
type Job struct {
	access *Access
	key    string
	// Folder has all files of the job, and Workspace is in it. Both are empty until the job starts.
	Folder, Workspace string
	// mounted are the parts of Folder that its containers can change.
	mounted []string
}

// Job returns the access of the job with a key.
func (a *Access) Job(key string) *Job {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.jobs == nil {
		a.jobs = map[string]*Job{}
	}
	if a.jobs[key] == nil {
		a.jobs[key] = &Job{access: a, key: key}
	}
	return a.jobs[key]
}

// Missed returns what jobs wanted during the run and did not get.
func (a *Access) Missed() []consent.Want {
	a.mu.Lock()
	defer a.mu.Unlock()
	return slices.Clone(a.missed)
}

// Require returns an error unless the user has agreed to all wants.
func (j *Job) Require(wants ...consent.Want) (err error) {
	a := j.access
	a.mu.Lock()
	defer a.mu.Unlock()
	switch {
	case len(wants) == 0:
		return nil
	case a.Ask == nil:
		err = problem.New(problem.NotConfirmed, "you have not agreed to this: %s", wants[0])
	default:
		err = a.Ask(wants)
	}
	if err != nil {
		a.missed = append(a.missed, consent.Open(wants, a.missed)...)
	}
	return err
}

// Secrets returns the secrets for a job in a container. The user's own need consent. The passwords of the stack are
// replaced by random values, which all jobs of the run share; hide is called for each.
func (j *Job) Secrets(named map[string]string, hide func(value string)) (map[string]string, error) {
	if err := j.Require(SecretWants(j.key, named)...); err != nil {
		return nil, err
	}
	a := j.access
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.standIns == nil {
		a.standIns = map[string]string{}
		for _, key := range naming.RequiredKeys() {
			a.standIns[key] = rand.Text() + rand.Text()
		}
	}
	given := maps.Clone(named)
	for key, value := range a.standIns {
		if _, has := given[key]; has {
			given[key] = value
			hide(value)
		}
	}
	return given, nil
}

// SecretWants returns the secrets of the user among those that a job names.
func SecretWants(job string, named map[string]string) (wants []consent.Want) {
	for _, name := range slices.Sorted(maps.Keys(named)) {
		if !slices.Contains(naming.RequiredKeys(), name) {
			wants = append(wants, consent.Want{Kind: consent.Secret, What: name, Service: job})
		}
	}
	return wants
}
