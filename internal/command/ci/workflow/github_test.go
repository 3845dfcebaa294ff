package workflow_test

import (
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/ci/expression"
	"github.com/paws360/pawskind/internal/command/ci/workflow"
)

// commits makes the folder a repository with a remote and two commits on the branch topic.
func commits(t *testing.T, folder string) {
	t.Helper()
	for _, args := range [][]string{
		{"init", "-q", "-b", "main"}, {"remote", "add", "origin", "git@github.com:team/app.git"},
		{"add", "-A"}, {"commit", "-q", "-m", "First"}, {"switch", "-q", "-c", "topic"},
		{"commit", "-q", "--allow-empty", "-m", "Add a page\n\nIt is blue."},
	} {
		author := []string{"-c", "user.name=Ann", "-c", "user.email=ann@example.org"}
		command := exec.Command("git", append(author, args...)...)
		command.Dir = folder
		out, err := command.CombinedOutput()
		require.NoError(t, err, string(out))
	}
}

// The payloads have what workflows read most: the commit, the branch, the repository and the pull request.
func TestEvents_HaveTheirPayload(t *testing.T) {
	repo := repository(t, `on:
  push: {}
  pull_request: {types: [labeled]}
  release: {types: [published]}
  workflow_dispatch: {inputs: {sure: {type: boolean, default: true}, count: {type: number}}}
jobs:
  a: {`+step+`}
`, nil)
	commits(t, repo)
	for event, values := range map[string]map[string]any{
		"push": {
			"github.event.head_commit.message": "Add a page\n\nIt is blue.", "github.event.head_commit.author.name": "Ann",
			"github.event.after == github.sha": true, "github.event.commits[0].message": "First", "github.event.created": true,
			"github.event.before": "0000000000000000000000000000000000000000", "github.ref": "refs/heads/topic",
			"github.event.repository.fork": false, "github.event.repository.default_branch": "main",
			"github.event.repository.owner.login": "team", "github.repository": "team/app", "github.event.pull_request": nil,
			"github.workflow_ref": "team/app/.github/workflows/ci.yml@refs/heads/topic",
		},
		"pull_request": {
			"github.event.pull_request.head.repo.full_name == github.repository": true, "github.event.action": "labeled",
			"github.event.pull_request.title": "Add a page", "github.event.pull_request.body": "It is blue.",
			"github.event.pull_request.head.sha == github.sha": true, "github.event.pull_request.draft": false,
			"github.head_ref": "topic", "github.base_ref": "main", "github.ref": "refs/pull/1/merge",
			"github.ref_name":                          "1/merge",
			"github.event.pull_request.base.sha != ''": true, "github.event.pull_request.labels.*.name": nil,
		},
		"workflow_dispatch": {
			"github.event.inputs.sure": "true", "inputs.sure": true, "inputs.count": 0.0,
		},
	} {
		plan, err := workflow.Read(repo, file, workflow.Options{Event: event})
		require.NoError(t, err)
		leg := plan.Jobs[0].Work.(*workflow.Leg)
		env := &expression.Env{Contexts: map[string]any{"github": leg.Github, "inputs": leg.Inputs}}
		for text, want := range values {
			got, err := env.Value(text)
			require.NoError(t, err)
			if want == nil {
				require.Empty(t, got, text)
				continue
			}
			require.Equal(t, want, got, "%s: %s", event, text)
		}
	}

	plan, err := workflow.Read(repo, file, workflow.Options{Event: "release", Payload: map[string]any{
		"release": map[string]any{"tag_name": "v1.2"}, "repository": map[string]any{"private": true},
	}})
	require.NoError(t, err)
	github := plan.Jobs[0].Work.(*workflow.Leg).Github
	require.Equal(t, []any{"refs/tags/v1.2", "tag", "v1.2"}, []any{github["ref"], github["ref_type"], github["ref_name"]})
	repository := github["event"].(map[string]any)["repository"].(map[string]any)
	require.Equal(t, []any{true, "app"}, []any{repository["private"], repository["name"]}, "the rest is completed")
}
