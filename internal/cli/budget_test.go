package cli

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/budget"
	"github.com/paws360/pawskind/internal/problem"
)

// chain repeats a text n times. THIS in it stands for 1 to n, and PREVIOUS for the number before.
func chain(n int, text string) string {
	var all strings.Builder
	for i := range n {
		all.WriteString(strings.NewReplacer("THIS", strconv.Itoa(i+1), "PREVIOUS", strconv.Itoa(i)).Replace(text))
	}
	return all.String()
}

// nested puts a text n times into a format.
func nested(n int, format, text string) string {
	for range n {
		text = fmt.Sprintf(format, text)
	}
	return text
}

type fileSet = map[string]string

// withNumbered returns files with n more, whose names and contents are as for chain.
func withNumbered(all fileSet, n int, name, content string) fileSet {
	for i := range n {
		numbers := strings.NewReplacer("THIS", strconv.Itoa(i+1), "PREVIOUS", strconv.Itoa(i))
		all[numbers.Replace(name)] = numbers.Replace(content)
	}
	return all
}

// recipe is a project that would keep a reader busy for minutes, or fill the memory.
type recipe struct {
	files fileSet
	// file is what the error names. Its top folder chooses the reader, unless read is set.
	file, read string
	limit      budget.Limit
}

var (
	megabyte    = strings.Repeat("x", 1<<20)
	doubledEnv  = "A0=xx\n" + chain(40, "ATHIS=${APREVIOUS}${APREVIOUS}\n")
	thousand    = "[" + chain(1000, "THIS,") + "]"
	webService  = "services:\n  web: {image: a"
	workflowTop = "on: [push, workflow_call]\njobs:\n"
	plainJob    = "  a:\n    runs-on: ubuntu-latest\n    steps: [{run: x}]\n"
)

const (
	workflowFile = ".github/workflows/ci.yml"
	variableFile = "ansible/group_vars/all.yml"
	templateFile = "ansible/templates/postgresql.conf.j2"
	springFile   = "src/main/resources/application.yml"
)

// oneFile returns a recipe with one file.
func oneFile(file string, limit budget.Limit, content string) recipe {
	return recipe{files: fileSet{file: content}, file: file, limit: limit}
}

func requestRecipes() map[string]recipe {
	const get = "GET http://web/{{v40}}\n"
	return map[string]recipe{
		"doubled variables": oneFile("a.http", budget.Steps,
			"@v0 = x\n"+chain(40, "@vTHIS = {{vPREVIOUS}}{{vPREVIOUS}}\n")+get),
		"long variable": oneFile("a.http", budget.Bytes, "@v40 = "+megabyte+"\n"+get+"\n"+chain(20000, "{{v40}}")),
		"includes": {
			files: fileSet{"a.http": "POST http://web/\n\n" + chain(20000, "< big\n"), "big": megabyte},
			file:  "a.http", limit: budget.Bytes,
		},
	}
}

func composeRecipes() map[string]recipe {
	env := func(file, compose string) recipe {
		return recipe{
			files: fileSet{file: doubledEnv, "compose.yaml": compose, "other/c.yaml": webService + "}"},
			file:  file, limit: budget.Bytes,
		}
	}
	everyOther := "[" + chain(14, `"container:sTHIS",`) + "]"
	return map[string]recipe{
		".env":                env(".env", webService+"}"),
		"env_file":            env("web.env", webService+", env_file: web.env}"),
		"label_file":          env("web.env", webService+", label_file: web.env}"),
		".env of an include":  env("other/.env", "include: [other/c.yaml]"),
		"env_file of include": env("web.env", "include: [{path: other/c.yaml, env_file: web.env}]"),
		"interpolation": {
			files: fileSet{".env": "A=" + megabyte, "compose.yaml": webService + ", command: " + chain(20000, "$A") + "}"},
			file:  "compose.yaml", limit: budget.Bytes,
		},
		"defaults": oneFile("compose.yaml", budget.Steps, webService+", command: '"+chain(30000, "${A:-x}")+"'}"),
		"aliases":  oneFile("compose.yaml", "", "x-a: &a "+megabyte+"\n"+webService+", command: ["+chain(20000, "*a,")+"]}"),
		"volumes_from": oneFile("compose.yaml", budget.Steps,
			"services:\n"+chain(14, "  sTHIS: {image: a, volumes_from: "+everyOther+"}\n")),
		"depends_on": oneFile("compose.yaml", budget.Steps, "services:\n  a0: {image: a}\n  b0: {image: a}\n"+
			chain(40, "  aTHIS: &sTHIS {image: a, depends_on: [aPREVIOUS, bPREVIOUS]}\n  bTHIS: *sTHIS\n")),
		"base images": oneFile("compose.yaml", budget.Steps, "services:\n  s0: {build: .}\n"+chain(30,
			"  sTHIS: {build: {additional_contexts: {a: 'service:sPREVIOUS', b: 'service:sPREVIOUS'}}}\n")),
		"Dockerfile": oneFile("Dockerfile", budget.Bytes,
			"FROM a\nENV A0=xx\n"+chain(40, "ENV ATHIS=$APREVIOUS$APREVIOUS\n")),
	}
}

func workflowRecipes() map[string]recipe {
	named := func(expression string) string {
		return workflowTop + plainJob + "    name: ${{ " + expression + " }}\n"
	}
	const call = "  jN: {uses: ./.github/workflows/wPREVIOUS.yml}\n"
	calls := workflowTop
	for _, id := range "abcdefgh" {
		calls += strings.Replace(call, "N", string(id), 1)
	}
	return map[string]recipe{
		"matrix": oneFile(workflowFile, budget.Steps,
			workflowTop+plainJob+"    strategy:\n      matrix:\n"+chain(40, "        kTHIS: [1, 2]\n")),
		"legs": oneFile(workflowFile, budget.Steps, workflowTop+chain(20,
			"  jTHIS: {runs-on: ubuntu-latest, steps: [{run: x}], strategy: {matrix: {n: "+thousand+"}}}\n")),
		"format": oneFile(workflowFile, budget.Bytes, named(nested(12, "format('{0}{0}{0}{0}{0}{0}{0}{0}', %s)", "'x'"))),
		"join":   oneFile(workflowFile, budget.Bytes, named(nested(12, "join(fromJSON('[1,1,1,1,1,1,1,1,1]'), %s)", "'x'"))),
		"toJSON": oneFile(workflowFile, budget.Bytes, named(nested(40, "toJSON(%s)", "'x'"))),
		"calls": {
			files: withNumbered(fileSet{
				workflowFile: strings.ReplaceAll(calls, "PREVIOUS", "7"), ".github/workflows/w0.yml": workflowTop + plainJob,
			}, 7, ".github/workflows/wTHIS.yml", calls),
			file: workflowFile, limit: budget.Steps,
		},
	}
}

func ansibleRecipes() map[string]recipe {
	template := func(limit budget.Limit, content string) recipe {
		r := oneFile(templateFile, limit, content)
		r.files[variableFile] = "list: " + thousand
		return r
	}
	return map[string]recipe{
		"host ranges":         oneFile("ansible/hosts", budget.Steps, "[postgres]\ndb[1:999]-[1:999]-[1:999]\n"),
		"recursive variables": oneFile(variableFile, budget.Steps, `b: "{{ b }}{{ b }}{{ b }}{{ b }}"`),
		"recursive lists":     oneFile(variableFile, budget.Steps, `b: ["{{ b }}", "{{ b }}", "{{ b }}", "{{ b }}"]`),
		"loops":               template(budget.Steps, nested(4, "{%% for a in list %%}%s{%% endfor %%}", "")),
		"output":              template(budget.Bytes, nested(2, "{%% for a in list %%}%s{%% endfor %%}", megabyte[:50_000])),
		"set":                 template(budget.Bytes, "{% set a = 'xx' %}"+chain(40, "{% set a = a ~ a %}")),
		"replace":             template(budget.Bytes, "{{ 'x'"+chain(12, " | replace('x', 'xxxxxxxxxx')")+" }}"),
		"join":                template(budget.Bytes, "{{ "+nested(4, "list | join(%s)", "'xx'")+" }}"),
	}
}

func terraformRecipes() map[string]recipe {
	local := func(limit budget.Limit, expression string) recipe {
		return oneFile("tf/main.tf", limit, "locals {\n  a = "+expression+"\n}\n")
	}
	grown := func(limit budget.Limit, first, next string) recipe {
		return oneFile("tf/main.tf", limit, "locals {\n  a0 = "+first+"\n"+chain(8, "  aTHIS = "+next+"\n")+"}\n")
	}
	return map[string]recipe{
		"texts":  grown(budget.Bytes, `"xx"`, `"`+strings.Repeat("${local.aPREVIOUS}", 30)+`"`),
		"lists":  grown(budget.Steps, "1", "["+strings.Repeat("local.aPREVIOUS,", 30)+"]"),
		"for":    local(budget.Steps, nested(4, "[for a in "+thousand+" : %s]", "1")),
		"format": local(budget.Bytes, `format("%9000000000d", 1)`),
		"join":   local(budget.Bytes, `join("`+megabyte+`", split("", "`+megabyte[:20000]+`"))`),
		"number": local(budget.Steps, `"a${1e600000000}"`),
		"sum":    local(budget.Depth, "1"+strings.Repeat("+1", 6000)),
		"modules": {
			files: fileSet{"tf/main.tf": chain(10, "module \"mTHIS\" {\n  source = \"./\"\n}\n")},
			file:  "tf", limit: budget.Steps,
		},
	}
}

func otherRecipes() map[string]recipe {
	const kustomization = "resources: [../aPREVIOUS, ../bPREVIOUS]\n"
	return map[string]recipe{
		"Spring": {
			files: fileSet{
				springFile: "a: " + chain(50, "${a}"), "src/main/java/A.java": "@SpringBootApplication",
				"pom.xml": "<project><parent><artifactId>spring-boot-starter-parent</artifactId><version>3</version>" +
					"</parent></project>",
			},
			file: springFile, limit: budget.Bytes,
		},
		".env.example": {
			files: fileSet{".env.example": doubledEnv, "package.json": `{"dependencies": {"express": "4"}}`},
			file:  ".env.example", limit: budget.Bytes,
		},
		".env of staging": oneFile("k8s/staging.env", budget.Bytes, doubledEnv),
		"include of staging": {
			files: fileSet{
				"k8s/compose.yaml": "include: [../o/c.yaml]\nservices:\n  a: {image: a}", "o/c.yaml": webService + "}",
				"o/.env": doubledEnv,
			},
			file: "o/.env", read: "k8s", limit: budget.Bytes,
		},
		"variables of a pod": oneFile("k8s/db.yaml", budget.Bytes, strings.Replace(validFiles["k8s/db.yaml"], "args:",
			"env: [{name: A0, value: xx}"+chain(40, ", {name: ATHIS, value: $(APREVIOUS)$(APREVIOUS)}")+"], args:", 1)),
		"kustomize": {
			files: withNumbered(withNumbered(fileSet{
				"k8s/kustomization.yaml": "resources: [../a30]", "a0/kustomization.yaml": "resources: []\nnamePrefix: a",
				"b0/kustomization.yaml": "resources: []\nnamePrefix: b",
			}, 30, "aTHIS/kustomization.yaml", kustomization), 30, "bTHIS/kustomization.yaml", kustomization),
			file: "k8s", limit: budget.Steps,
		},
	}
}

// projectWith returns the folder of the valid project with other or further files.
func projectWith(t testing.TB, changed fileSet) string {
	root, all := t.TempDir(), maps.Clone(validFiles)
	maps.Copy(all, changed)
	for name, content := range all {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(root, name)), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(root, name), []byte(content), 0o600))
	}
	return root
}

func TestReaders_EndAtTheirBudget(t *testing.T) {
	for reader, recipes := range map[string]map[string]recipe{
		"requests": requestRecipes(), "compose": composeRecipes(), "workflow": workflowRecipes(),
		"ansible": ansibleRecipes(), "terraform": terraformRecipes(), "other": otherRecipes(),
	} {
		for name, r := range recipes {
			t.Run(reader+"/"+name, func(t *testing.T) {
				want := r.file + `(:\d+)? exceeds the limit of ` + string(r.limit)
				if r.limit == "" {
					want = r.file + ".*aliases stand for more than 16 MiB"
				}
				require.Regexp(t, want, fmt.Sprint(readProject(t, projectWith(t, r.files), cmp.Or(r.read, r.file))))
			})
		}
	}
}

// These took exponential time without being beyond a limit.
func TestReaders_DoNotRepeatWork(t *testing.T) {
	for name, changed := range map[string]fileSet{
		"Dockerfile": {"Dockerfile": chain(100, "FROM a AS a\n") + "CMD x\n"},
		templateFile: {templateFile: "{{ " + nested(50, "(1 if %s else 2)", "ansible_fact") + " }}"},
	} {
		require.NotContains(t, fmt.Sprint(readProject(t, projectWith(t, changed), name)), "exceeds")
	}
	root := projectWith(t, nil)
	for _, link := range []string{"k8s/a", "k8s/b", "k8s/c"} {
		require.NoError(t, os.Symlink(".", filepath.Join(root, link)))
	}
	require.NotContains(t, fmt.Sprint(readProject(t, root, "k8s")), "exceeds")
}

// No budget ends a reader that waits for a pipe.
func TestRun_LeavesAReaderAfterAnInterrupt(t *testing.T) {
	root := projectWith(t, fileSet{"compose.yaml": webService + ", env_file: pipe}"})
	require.NoError(t, syscall.Mkfifo(filepath.Join(root, "pipe"), 0o600))
	program := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestRun_InterruptedChild$")
	program.Dir, program.Env = root, append(os.Environ(), "INTERRUPTED_CHILD=1")
	out, err := program.CombinedOutput()
	require.NoError(t, err, "%s", out)
}

// TestRun_InterruptedChild has a process of its own, because its reader stays.
func TestRun_InterruptedChild(t *testing.T) {
	if os.Getenv("INTERRUPTED_CHILD") == "" {
		return
	}
	ctx, interrupt := context.WithCancel(t.Context())
	writer := make(chan *os.File, 1)
	go func() {
		pipe, _ := os.OpenFile("pipe", os.O_WRONLY, 0) // it waits for the reader
		writer <- pipe
		interrupt()
	}()
	require.Equal(t, problem.ExitInterrupted, problem.Exit(Run(ctx, "dev", []string{"up", "--dry-run"})))
	require.NoError(t, (<-writer).Close())
}
