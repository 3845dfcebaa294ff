package workflow_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/ci"
	"github.com/paws360/pawskind/internal/command/ci/workflow"
)

const file = ".github/workflows/ci.yml"

// repository creates a folder with the workflow and other files.
func repository(t *testing.T, yaml string, others map[string]string) string {
	t.Helper()
	repo := filepath.Join(t.TempDir(), "[my] project")
	all := map[string]string{file: yaml}
	for name, content := range others {
		all[name] = content
	}
	for name, content := range all {
		path := filepath.Join(repo, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
		require.NoError(t, os.WriteFile(path, []byte(content), 0o644))
	}
	return repo
}

func read(t *testing.T, yaml string, others map[string]string) *ci.Plan {
	t.Helper()
	plan, err := workflow.Read(repository(t, yaml, others), file, workflow.Options{})
	require.NoError(t, err)
	return plan
}

func keys(plan *ci.Plan) []string {
	var list []string
	for _, job := range plan.Jobs {
		list = append(list, job.Key)
	}
	return list
}

const step = "runs-on: ubuntu-latest, steps: [{run: 'true'}]"

func TestFindListsTheWorkflows(t *testing.T) {
	repo := repository(
		t,
		"",
		map[string]string{
			".github/workflows/b.yaml":     "",
			".github/workflows/notes.md":   "",
			".github/workflows/deep/c.yml": "",
		},
	)
	files := workflow.Find(repo)
	require.Equal(t, []string{".github/workflows/b.yaml", file}, files)
}

func TestRead(t *testing.T) {
	plan := read(t, `name: My checks
on: [pull_request, push]
jobs:
  late:
    needs: [early]
    name: Late ${{ github.event_name }}
    runs-on: [self-hosted, linux]
    timeout-minutes: 1.5
    continue-on-error: true
    concurrency: {group: "g-${{ github.event_name }}"}
    container: {image: "debian:${{ 13 }}"}
    env: {PAWSKIND_CI_PATHS: "a/** b"}
    services:
      db: {image: postgres:17, env: {A: b}, ports: [5432, "1:2"], options: --x}
    steps:
      - uses: actions/checkout@v4
      - {uses: actions/setup-go@v5, with: {go-version: "1.26"}}
      - run: |
          echo ${{ secrets.ONE }} ${{ secrets['TWO'] }}
          more
      - {name: "Named ${{ github.event_name }}", run: x}
  early: {`+step+`}
`, nil)
	require.Equal(t, "My checks", plan.Name)
	require.Equal(t, "push", plan.Event)
	require.Equal(t, []string{"late", "early"}, keys(plan), "in the file's order")
	late := plan.Jobs[0]
	require.NotEmpty(t, late.Definition)
	require.NotNil(t, late.Work)
	late.Definition, late.Work = "", nil
	require.Equal(t, ci.Job{
		Key:             "late",
		ID:              "late",
		Group:           "late",
		Name:            "Late push",
		Line:            4,
		Needs:           []string{"early"},
		RunsOn:          []string{"self-hosted", "linux"},
		Container:       "debian:13",
		Timeout:         90 * time.Second,
		ContinueOnError: true,
		Concurrency:     "g-push",
		FailFast:        true,
		Services: []ci.Service{
			{Name: "db", Image: "postgres:17", Env: map[string]string{"A": "b"}, Ports: []string{"5432", "1:2"}, Options: "--x"},
		},
		Steps: []string{
			"Run actions/checkout@v4",
			"Run actions/setup-go@v5",
			"Run echo ${{ secrets.ONE }} ${{ secrets['TWO'] }}",
			"Named push",
		},
		Paths: []string{"a/**", "b"}, Secrets: []string{"ONE", "TWO"}, Tools: map[string]string{"go": "1.26"},
	}, late)
}

func TestRead_ResolvesAliases(t *testing.T) {
	plan := read(t, `on: push
jobs:
  a: &job {runs-on: &label ubuntu-latest, name: *label, steps: [&step {run: x}, *step]} # a remark
  b: *job
`, nil)
	require.Equal(t, "ubuntu-latest", plan.Jobs[1].Name)
	require.Equal(t, []string{"Run x", "Run x"}, plan.Jobs[1].Steps)
	require.Equal(t, plan.Jobs[0].Definition, plan.Jobs[1].Definition)
	require.NotRegexp(t, "[&*#]", plan.Jobs[1].Definition)
}

func TestRead_NeedsAllLegsOfAJob(t *testing.T) {
	plan := read(t, "on: push\njobs:\n  a: {strategy: {matrix: {v: [1, 2]}}, "+step+"}\n  b: {needs: a, "+step+"}\n", nil)
	require.Equal(t, []string{"a (1)", "a (2)"}, plan.Jobs[2].Needs)
}

const reusable = `on: {workflow_call: {inputs: {who: {required: true, type: string}}}}
jobs:
  build: {name: "Build ${{ inputs.who }}", ` + step + `}
  test: {needs: build, ` + step + `}
`

func TestRead_IncludesCalledWorkflows(t *testing.T) {
	plan := read(t, `on: push
jobs:
  first: {`+step+`}
  release: {needs: first, uses: ./.github/workflows/r.yml, with: {who: me}}
  last: {needs: release, `+step+`}
`, map[string]string{".github/workflows/r.yml": reusable})
	require.Equal(t, []string{"first", "release / build", "release / test", "last"}, keys(plan))
	require.Equal(t, "release / Build me", plan.Jobs[1].Name)
	require.Equal(t, []string{"first"}, plan.Jobs[1].Needs)
	require.Equal(t, []string{"first", "release / build"}, plan.Jobs[2].Needs)
	require.Equal(t, []string{"release / build", "release / test"}, plan.Jobs[3].Needs)
	require.Equal(t, "build", plan.Jobs[1].ID)
	require.Equal(t, 4, plan.Jobs[1].Line)
}

func TestRead_ValidatesInputs(t *testing.T) {
	repo := repository(t, `on:
  workflow_dispatch:
    inputs:
      level: {type: choice, options: [low, high], default: low}
      sure: {type: boolean, required: true}
jobs:
  j: {name: "${{ inputs.level }} ${{ inputs.sure }}", `+step+`}
`, nil)
	plan, err := workflow.Read(repo, file, workflow.Options{
		Event: "workflow_dispatch", Inputs: map[string]string{"sure": "true", "level": "high"},
	})
	require.NoError(t, err)
	require.Equal(t, "high true", plan.Jobs[0].Name)
	for _, given := range []map[string]string{{}, {"sure": "true", "level": "other"}, {"sure": "true", "more": "x"}} {
		_, err := workflow.Read(repo, file, workflow.Options{Event: "workflow_dispatch", Inputs: given})
		require.ErrorContains(t, err, "ERR_CI_001")
	}
}

func TestRead_ReportsErrorsWithTheirLine(t *testing.T) {
	const rest = "    runs-on: ubuntu-latest\n    steps: [{run: x}]\n"
	for name, test := range map[string]struct {
		yaml, want string
	}{
		"no YAML": {
			"on: push\njobs: [\n",
			"ci.yml:2: ",
		},
		"an anchor that contains itself": {
			"on: push\njobs:\n  a:\n    strategy: {matrix: {v: &v [*v]}}\n" + rest,
			"ci.yml:4: line 4: an anchor contains itself",
		},
		"no mapping": {
			"just text",
			"ci.yml:1: it is not a workflow",
		},
		"no jobs": {
			"on: push\njobs: {}\n",
			"ci.yml:2: there are no jobs",
		},
		"a misplaced key": {
			"on: push\njobs:\n  a:\n    branches: [x]\n" + rest,
			"ci.yml:4: unexpected key 'branches'",
		},
		"several errors": {
			"on: pushed\nname: [x]\njobs:\n  a:\n" + rest,
			"ci.yml:1: unexpected value 'pushed'",
		},
		"an unknown need": {
			"on: push\njobs:\n  a:\n    needs: [b]\n" + rest,
			"ci.yml:4: the job a needs b, which does not exist",
		},
		"a cycle": {
			"on: push\njobs:\n  a: {needs: b, " + step + "}\n  b: {needs: c, " + step + "}\n  c: {needs: b, " + step + "}\n",
			"dependency cycle in `needs`: b → c → b",
		},
		"no runs-on": {
			"on: push\njobs:\n  a:\n    steps: [{run: x}]\n",
			"ci.yml:",
		},
		"a missing workflow": {
			"on: push\njobs:\n  a: {uses: ./.github/workflows/none.yml}\n",
			"cannot read .github/workflows/none.yml",
		},
		"an empty matrix": {
			"on: push\njobs:\n  a:\n    strategy: {matrix: {v: []}}\n" + rest,
			"ci.yml:",
		},
		"only workflow_call": {
			"on: {workflow_call: {}}\njobs:\n  a: {" + step + "}\n",
			"ERR_CI_002: .github/workflows/ci.yml:1: only other workflows can call it",
		},
		"an invalid expression": {
			"on: push\njobs:\n  a:\n    timeout-minutes: ${{ fromJSON('[') }}\n" + rest,
			"ci.yml:4: ",
		},
		"an empty step": {
			"on: push\njobs:\n  a:\n    runs-on: ubuntu-latest\n    steps:\n      - name: nothing\n",
			"ci.yml:",
		},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := workflow.Read(repository(t, test.yaml, nil), file, workflow.Options{})
			require.ErrorContains(t, err, test.want)
		})
	}
	_, err := workflow.Read(
		repository(t, "on: [push]\njobs:\n  a: {"+step+"}\n", nil), file, workflow.Options{Event: "release"},
	)
	require.EqualError(
		t, err, "[CI] ERR_CI_002: .github/workflows/ci.yml:1: the workflow does not run on release | It runs on: push",
	)
}

// GitHub refuses each of these workflows. The last line of the file says where and why.
func TestRead_RefusesWhatGitHubRefuses(t *testing.T) {
	files, err := filepath.Glob("testdata/refused/*.yml")
	require.NoError(t, err)
	called, err := os.ReadFile("testdata/refused/called.yml")
	require.NoError(t, err)
	for _, name := range files {
		content, err := os.ReadFile(name)
		require.NoError(t, err)
		_, want, found := strings.Cut(string(content), "\n# ")
		if !found {
			continue // called.yml
		}
		t.Run(filepath.Base(name), func(t *testing.T) {
			repo := repository(t, string(content), map[string]string{".github/workflows/called.yml": string(called)})
			_, err := workflow.Read(repo, file, workflow.Options{})
			require.ErrorContains(t, err, "ci.yml:"+strings.TrimSpace(want))
		})
	}
}

// One job that needs another machine does not prevent the others from being listed and run.
func TestRead_MarksJobsOfOtherMachines(t *testing.T) {
	for name, c := range map[string]struct{ job, want string }{
		"this machine": {"runs-on: ubuntu-latest", ""},
		"Windows":      {"runs-on: windows-latest", `.github/workflows/ci.yml:4: a runs on "windows-latest"`},
		"a label":      {"runs-on: [self-hosted, gpu]", `a runs on "gpu"`},
		"a known one":  {"runs-on: [self-hosted, fast]", ""},
		"a group":      {"runs-on: {group: large}", "a runs on a runner group of GitHub"},
		"a volume": {
			"runs-on: ubuntu-latest\n    services: {db: {image: x, volumes: ['/none/such:/data']}}",
			"a mounts /none/such, which is not on this machine",
		},
		"a folder of the workspace": {
			"runs-on: ubuntu-latest\n    container: {image: x, volumes: ['${{ github.workspace }}/a:/a']}", "",
		},
		"a container in a variable": {
			"runs-on: ubuntu-latest\n    container: ${{ vars.IMAGE }}", "container of a is in the variable IMAGE",
		},
		"a new key": {"runs-on: ubuntu-latest\n    colour: red", "ci.yml:5: unexpected key 'colour'; GitHub refuses it"},
		"another repository": {
			"uses: other/repo/.github/workflows/x.yml@v1",
			"a calls other/repo/.github/workflows/x.yml@v1, a workflow of another repository",
		},
	} {
		t.Run(name, func(t *testing.T) {
			steps := "    steps: [{run: x}]\n"
			if strings.HasPrefix(c.job, "uses") {
				steps = ""
			}
			repo := repository(t, "on: push\njobs:\n  a:\n    "+c.job+"\n"+steps+
				"  b:\n    needs: a\n    runs-on: ubuntu-latest\n    steps: [{run: x}]\n", nil)
			plan, err := workflow.Read(repo, file, workflow.Options{Labels: map[string]string{"fast": workflow.Here}})
			require.NoError(t, err)
			require.Len(t, plan.Jobs, 2)
			require.Contains(t, plan.Jobs[0].NotHere, c.want)
			require.Equal(t, c.want == "", plan.Jobs[0].NotHere == "", plan.Jobs[0].NotHere)
			require.Equal(t, []string{"a"}, plan.Jobs[1].Needs)
		})
	}
}

func TestRead_ReportsUnsupportedKeysWithTheirLine(t *testing.T) {
	plan := read(t, `on:
  push: {branches: [main]}
  schedule: [{cron: "0 0 * * *"}]
permissions: {contents: read, id-token: write}
concurrency: {group: x}
jobs:
  a:
    runs-on: ubuntu-latest
    environment: {name: staging}
    steps:
      - {uses: actions/checkout@v4, with: {submodules: true}}
      - run: echo ${{ secrets.GITHUB_TOKEN }} ${{ vars.X }}
`, nil)
	var notices []string
	for _, n := range plan.NotReproduced {
		require.Equal(t, file, n.File)
		require.NotEmpty(t, n.Why)
		notices = append(notices, fmt.Sprintf("%s:%d", n.What, n.Line))
	}
	require.ElementsMatch(
		t,
		[]string{
			"schedule:3",
			"branches:2",
			"id-token:4",
			"permissions:4",
			"environment:9",
			"submodules:11",
			"token:12",
			"vars:12",
		},
		notices,
	)
	require.Equal(t, "x", plan.Concurrency)
	require.Equal(t, "it deploys to staging", plan.Jobs[0].NoCache)
	require.Empty(t, plan.Jobs[0].Secrets)
}

func TestRead_NamesStepsAsGitHub(t *testing.T) {
	plan := read(t, `
on: push
jobs:
  a:
    runs-on: ubuntu-latest
    steps: [{run: a}, {run: b}, {id: x, run: c}, {uses: a/b/c@v4}, {uses: "docker://alpine:3"}, {uses: ./act}]
`, map[string]string{"act/action.yml": "runs: {using: composite, steps: []}"})
	var names []string
	for _, step := range plan.Jobs[0].Work.(*workflow.Leg).Steps {
		names = append(names, step.Action)
	}
	require.Equal(t, []string{"__run", "__run_2", "x", "__a_b", "__alpine_3", "__self"}, names)
}

func TestDefinition_CoversEverythingThatAffectsTheJob(t *testing.T) {
	definition := func(yaml, action string) string {
		return read(t, yaml, map[string]string{"act/action.yml": action}).Jobs[0].Definition
	}
	const base = "on: push\nenv: {A: 1}\njobs:\n" +
		"  a:\n    runs-on: ubuntu-latest\n    steps: [{uses: ./act}]\n  b: {" + step + "}\n"
	const action = "runs: {using: composite, steps: [{shell: bash, run: x}]}"
	same := definition(base, action)
	require.Equal(t, same, definition("# a remark\n"+base, action))
	require.Equal(
		t, same, definition(strings.Replace(base, "run: 'true'", "run: 'false'", 1), action), "another job's step",
	)
	require.NotEqual(t, same, definition(strings.Replace(base, "A: 1", "A: 2", 1), action))
	require.NotEqual(t, same, definition(strings.Replace(base, "./act}", "./act, with: {x: y}}", 1), action))
	require.NotEqual(t, same, definition(base, strings.Replace(action, "run: x", "run: y", 1)))
}
