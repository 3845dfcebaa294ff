// Package ci holds the types that the packages of the local CI share. `pawskind ci` runs the
// repository's GitHub workflows on this machine:
//
//   - package workflow reads a workflow file into a Plan;
//   - package schedule starts its jobs as soon as their needs have ended;
//   - package cache returns the results of unchanged jobs;
//   - package runner runs the others.
//
// Progress is reported as Events.
//
// A leg is one instance of a job. A job with a matrix has one leg for each combination of its
// values, every other job has one leg.
package ci

import (
	"fmt"
	"time"
)

// Conclusion is the result of a job or a step, in GitHub's terms.
type Conclusion string

// Conclusions. The empty Conclusion means that the job or step has not ended.
const (
	Success   Conclusion = "success"
	Failure   Conclusion = "failure"
	Cancelled Conclusion = "cancelled"
	Skipped   Conclusion = "skipped"
	// Incomplete is the conclusion of a run in which some jobs could not run on this machine and no other failed.
	Incomplete Conclusion = "incomplete"
)

// Failed reports whether the conclusion makes the run fail.
func (c Conclusion) Failed() bool { return c == Failure || c == Cancelled }

// Plan lists what a run of one workflow does.
type Plan struct {
	// File is the path of the workflow, relative to the root of the repository.
	File string `json:"file"`
	Name string `json:"name"`
	// Event is the event that triggers the workflow: push, pull_request, workflow_dispatch and so
	// on.
	Event string `json:"event" mask:"-"`
	// Jobs are the legs of all jobs, in the order of the file.
	Jobs []Job `json:"jobs"`
	// Concurrency is the workflow's concurrency group: only one of its runs is active at a time.
	// With CancelInProgress, a new run cancels the active one.
	Concurrency      string `json:"concurrency,omitempty"`
	CancelInProgress bool   `json:"cancelInProgress,omitempty"`
	// NotReproduced lists what GitHub does for this workflow and pawskind does not.
	NotReproduced []Notice `json:"notReproduced,omitempty"`
}

// Job is one leg of a job.
type Job struct {
	// Key is unique in the plan, for example "test", "test (1.26, linux)" or "release / build".
	Key string `json:"key" mask:"-"`
	// ID is the job's id in its file, Name the name that GitHub shows.
	ID   string `json:"id" mask:"-"`
	Name string `json:"name"`
	// Group identifies the job that the leg belongs to. The default is ID. Jobs of a called
	// workflow set it, for example to "release / build".
	Group string `json:"group,omitempty" mask:"-"`
	// Line is the line of the file on which the job begins.
	Line   int            `json:"line,omitempty"`
	Matrix map[string]any `json:"matrix,omitempty"`
	// Needs are the keys of all legs that must end before this one starts.
	Needs  []string `json:"needs,omitempty" mask:"-"`
	RunsOn []string `json:"runsOn,omitempty"`
	// NotHere says why this machine cannot run the job. It is empty if it can. Elsewhere means that the project's
	// settings say so: the run counts as complete without the job.
	NotHere   string `json:"notHere,omitempty"`
	Elsewhere bool   `json:"elsewhere,omitempty"`
	// Later says why the job's legs are not known yet. They replace it when its needs have ended.
	Later string `json:"later,omitempty"`
	// Container is the image that the job runs in. It is empty for jobs on the host.
	Container string    `json:"container,omitempty"`
	Services  []Service `json:"services,omitempty"`
	// Timeout fails the job when it is exceeded. 0 means GitHub's default of 360 minutes.
	Timeout         time.Duration `json:"timeout,omitempty"`
	ContinueOnError bool          `json:"continueOnError,omitempty"`
	// Concurrency is the group in which only one leg runs at a time.
	Concurrency string `json:"concurrency,omitempty"`
	// MaxParallel limits how many legs of this job run at a time. 0 means no limit.
	MaxParallel int `json:"maxParallel,omitempty"`
	// FailFast cancels the other legs of the job when this one fails.
	FailFast bool `json:"failFast,omitempty"`
	// Steps are the names of the steps as GitHub shows them, in order.
	Steps []string `json:"steps"`
	// Paths are globs of the files that the job declares to read. If it is empty, the job reads the
	// whole repository.
	Paths []string `json:"paths,omitempty"`
	// Secrets are the names of the secrets that the job mentions.
	Secrets []string `json:"secrets,omitempty"`
	// Tools maps the tools that the workflow sets up (go, java, node, python) to their versions.
	Tools map[string]string `json:"tools,omitempty"`
	// NoCache says why the job always runs, for example "it deploys to staging": its effect is not
	// in its files.
	NoCache string `json:"noCache,omitempty"`
	// Definition is the canonical text of everything in the workflow that can change what the job
	// does. It is part of the cache key.
	Definition string `json:"-" mask:"-"`
	// Work is the *workflow.Leg that package runner runs. Edits of the file during the run do not
	// affect it.
	Work any `json:"-" mask:"-"`
}

// Service is an entry of a job's services.
type Service struct {
	Name  string            `json:"name"`
	Image string            `json:"image"`
	Env   map[string]string `json:"env,omitempty" mask:"variables"`
	// Ports are "host:container" or "container", as in the workflow.
	Ports   []string `json:"ports,omitempty"`
	Options string   `json:"options,omitempty"`
	// Volumes, Entrypoint and Command need a container of its own.
	Volumes    []string `json:"volumes,omitempty"`
	Entrypoint string   `json:"entrypoint,omitempty"`
	Command    string   `json:"command,omitempty"`
}

// Notice points at a line of a workflow that pawskind does not reproduce.
type Notice struct {
	File string `json:"file"`
	Line int    `json:"line"`
	// What is the key in the workflow, such as "permissions". Why says what GitHub does with it and
	// what happens locally.
	What string `json:"what"`
	Why  string `json:"why"`
}

// Result is the result of a run. It is saved with the run's artifacts as run.json.
type Result struct {
	ID         string      `json:"id" mask:"-"`
	File       string      `json:"file"`
	Workflow   string      `json:"workflow"`
	Event      string      `json:"event" mask:"-"`
	Commit     string      `json:"commit,omitempty"`
	Dirty      bool        `json:"dirty"`
	Started    time.Time   `json:"started"`
	Ended      time.Time   `json:"ended"`
	Conclusion Conclusion  `json:"conclusion"`
	Jobs       []JobResult `json:"jobs"`
	// NotReproduced has the notices of the plan and those that were found during the run.
	NotReproduced []Notice `json:"notReproduced,omitempty"`
	// Folder contains the logs and artifacts.
	Folder string `json:"folder" mask:"-"`
}

// JobResult is the result of one leg.
type JobResult struct {
	Key        string     `json:"key" mask:"-"`
	ID         string     `json:"id" mask:"-"`
	Name       string     `json:"name"`
	Needs      []string   `json:"needs,omitempty" mask:"-"`
	Conclusion Conclusion `json:"conclusion"`
	// NotHere means that this machine could not run the job.
	NotHere bool `json:"notHere,omitempty"`
	// Reason says why the job was skipped, cancelled or failed as a whole.
	Reason string `json:"reason,omitempty"`
	// Cached is the id of the run that this result comes from. It is empty if the job ran.
	Cached          string            `json:"cached,omitempty" mask:"-"`
	ContinueOnError bool              `json:"continueOnError,omitempty"`
	Started         time.Time         `json:"started"`
	Ended           time.Time         `json:"ended"`
	Steps           []StepResult      `json:"steps,omitempty"`
	Outputs         map[string]string `json:"outputs,omitempty"`
	// Artifacts are the names of the artifacts that the job uploaded.
	Artifacts   []string     `json:"artifacts,omitempty"`
	Annotations []Annotation `json:"annotations,omitempty"`
	// NoCache says why a successful result is not cached, if that was found out only during the
	// run.
	NoCache string `json:"-"`
	// Log is the path of the job's log, relative to the run's folder.
	Log string `json:"log,omitempty" mask:"-"`
}

// StepResult is the result of one step. Outcome ignores continue-on-error, Conclusion respects it.
type StepResult struct {
	Name       string     `json:"name"`
	Outcome    Conclusion `json:"outcome"`
	Conclusion Conclusion `json:"conclusion"`
	Started    time.Time  `json:"started"`
	Ended      time.Time  `json:"ended"`
}

// Annotation is a message of a step, optionally about a line of a file.
type Annotation struct {
	// Level is error, warning or notice.
	Level   string `json:"level" mask:"-"`
	File    string `json:"file,omitempty"`
	Line    int    `json:"line,omitempty"`
	Column  int    `json:"column,omitempty"`
	Title   string `json:"title,omitempty"`
	Message string `json:"message"`
	Step    string `json:"step,omitempty"`
}

// Position returns file:line:column as far as they are known, in the format that editors can open.
func (a Annotation) Position() string {
	position := a.File
	for _, number := range []int{a.Line, a.Column} {
		if position == "" || number <= 0 {
			break
		}
		position += fmt.Sprintf(":%d", number)
	}
	return position
}

// EventKind is the type of an Event.
type EventKind string

// Event kinds, in the order in which they occur for one job. PlanChanged follows when the legs of a job become known.
const (
	RunStarted  EventKind = "run-started"
	PlanChanged EventKind = "plan-changed"
	JobStarted  EventKind = "job-started"
	StepStarted EventKind = "step-started"
	Line        EventKind = "line"
	Annotated   EventKind = "annotation"
	StepEnded   EventKind = "step-ended"
	JobEnded    EventKind = "job-ended"
	RunEnded    EventKind = "run-ended"
)

// Event is one step of a run's progress. It is masked already.
type Event struct {
	Time time.Time `json:"time"`
	Kind EventKind `json:"kind"`
	Job  string    `json:"job,omitempty" mask:"-"`
	// Step keeps the name with which the step has started, also if the step then masks a part of it.
	Step string `json:"step,omitempty" mask:"-"`
	Text string `json:"text,omitempty"`
	// Conclusion is set for StepEnded, JobEnded and RunEnded.
	Conclusion Conclusion  `json:"conclusion,omitempty"`
	Cached     string      `json:"cached,omitempty" mask:"-"`
	Annotation *Annotation `json:"annotation,omitempty"`
	// Plan is set for RunStarted and PlanChanged, Result for RunEnded.
	Plan   *Plan   `json:"plan,omitempty"`
	Result *Result `json:"result,omitempty"`
}

// EventHandler receives the events of a run. The scheduler never calls it concurrently.
type EventHandler func(Event)
