// Package initdb fills a new PostgreSQL with the scripts of a Compose project.
package initdb

import (
	"archive/tar"
	"cmp"
	"context"
	"crypto/sha256"
	_ "embed"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/internal/member/serverimage"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/patroni"
)

// Scripts runs the SQL files and shell scripts with which a project fills a new PostgreSQL, as its official image
// does with /docker-entrypoint-initdb.d.
type Scripts struct {
	engine             *engine.Engine
	cluster, namespace string
	database           project.Database
	// inImage are the names of the image's own scripts.
	inImage []string
	// record is the file with the digests of the scripts that have run.
	record string
	// filled is set if the database can have data. The official image runs scripts with new data only.
	filled bool
}

// New returns the scripts of a project, or nil if it has none. inImage are the names of those in its server's image.
func New(config *project.Config, e *engine.Engine, inImage []string) *Scripts {
	db := config.Stack.Postgres
	if db == nil || db.User == "" { // the pods have no folder for scripts
		return nil
	}
	if db.CoversScripts {
		inImage = nil
	}
	if len(db.InitScripts)+len(inImage) == 0 {
		return nil
	}
	return &Scripts{
		inImage: inImage,
		engine:  e, cluster: config.Name, namespace: config.Namespace,
		database: *config.Stack.Postgres, record: filepath.Join(config.ClusterData(), "init-scripts.json"),
		filled: render.UsesPostgres(config.ClusterData(), config.Namespace),
	}
}

// Pending reports whether the scripts have to run, and names those that are newer than the data.
func (s *Scripts) Pending() (run bool, changed []string, err error) {
	content, err := confined.ReadOwn(s.record)
	switch {
	case errors.Is(err, fs.ErrNotExist) && !s.filled:
		return true, nil, nil
	case errors.Is(err, fs.ErrNotExist):
		content = []byte("{}")
	case err != nil:
		return false, nil, problem.New(problem.FileFailed, "cannot read %s", s.record).Because(err)
	}
	var done map[string]string
	if err := json.Unmarshal(content, &done); err != nil {
		return false, nil, problem.New(problem.FileFailed, "cannot read %s", s.record).Because(err)
	}
	for _, file := range s.database.InitScripts {
		digest, err := s.digest(file)
		if err != nil {
			return false, nil, err
		}
		if done[filepath.Base(file)] != digest {
			changed = append(changed, filepath.Base(file))
		}
	}
	return false, changed, nil
}

//go:embed initdb.sh
var runScript string

// Run executes all scripts on the leader as the project's user, in the folder and with the variables that the official
// image gives them. It returns the settings that they have changed by ALTER SYSTEM.
func (s *Scripts) Run(ctx context.Context, leader string, show func(script string)) (settings []string, err error) {
	if len(s.inImage) > 0 {
		own := []string{"cp", "-R", serverimage.ScriptsFolder + "/.", patroni.InitFolder}
		if err := s.exec(ctx, leader, nil, io.Discard, own...); err != nil {
			return nil, problem.New(problem.InitScriptFailed, "the init scripts of the image cannot be copied").Because(err)
		}
	}
	reader, writer := io.Pipe()
	go func() { writer.CloseWithError(s.archive(writer)) }()
	unpack := []string{"tar", "-xf", "-", "-C", "/", "--no-same-owner", "--no-overwrite-dir"}
	if err := s.exec(ctx, leader, reader, io.Discard, unpack...); err != nil {
		return nil, problem.New(problem.InitScriptFailed, "the init scripts cannot be copied to %s", leader).Because(err)
	}
	defer func() {
		_ = s.exec(context.WithoutCancel(ctx), leader, nil, io.Discard, "rm", "-rf", variablesFile, runFile)
	}()
	command := []string{"bash", runFile, cmp.Or(s.database.InitLocale, "C")}
	for _, file := range s.database.InitScripts {
		command = append(command, s.target(file))
	}
	for _, name := range s.inImage {
		if file := path.Join(patroni.InitFolder, name); !slices.Contains(command, file) {
			command = append(command, file)
		}
	}
	p := &steps{show: show}
	if err := p.failure(s.exec(ctx, leader, nil, p, command...)); err != nil {
		return nil, err
	}
	return p.settings, s.saveRecord()
}

// steps reads what initdb.sh prints.
type steps struct {
	show     func(script string)
	unread   string
	current  string
	done     bool
	settings []string
}

func (s *steps) Write(text []byte) (int, error) {
	lines := strings.Split(s.unread+string(text), "\n")
	s.unread = lines[len(lines)-1]
	for _, line := range lines[:len(lines)-1] {
		switch word, rest, _ := strings.Cut(line, " "); word {
		case "run":
			s.current = rest
			s.show(rest)
		case "done":
			s.done, s.settings = true, strings.Fields(rest)
		}
	}
	return len(text), nil
}

// failure returns the error of a run that has ended with err.
func (s *steps) failure(err error) error {
	switch {
	case err != nil:
		return problem.New(problem.InitScriptFailed, "the script %s failed", s.current).Because(err)
	case !s.done:
		return problem.New(problem.InitScriptFailed, "the script %s has ended the shell, so no later one ran", s.current).
			Do("Make it executable or remove its exit, then run pawskind reset")
	}
	return nil
}

func (s *Scripts) saveRecord() error {
	done := map[string]string{}
	for _, file := range s.database.InitScripts {
		digest, err := s.digest(file)
		if err != nil {
			return err
		}
		done[filepath.Base(file)] = digest
	}
	content, err := json.MarshalIndent(done, "", "  ")
	if err != nil {
		return err
	}
	if err := confined.WriteFile(s.record, content, 0o600); err != nil {
		return problem.New(problem.FileFailed, "cannot write %s", s.record).Because(err)
	}
	return nil
}

// Files in the leader's pod while the scripts run.
const (
	variablesFile = "/tmp/init-variables"
	runFile       = "/tmp/init-run"
)

// target returns the place of a script in the official image.
func (s *Scripts) target(file string) string {
	for _, v := range s.database.InitFiles {
		if inner, err := filepath.Rel(v.Source, file); err == nil && !strings.HasPrefix(inner, "..") {
			return path.Join(v.Target, filepath.ToSlash(inner))
		}
	}
	return path.Join(patroni.InitFolder, filepath.Base(file))
}

// archive writes the files of the scripts, with their neighbours, and the variables of the service. These are no
// arguments, because every process can read arguments.
func (s *Scripts) archive(out io.Writer) error {
	archive := tar.NewWriter(out)
	add := func(name string, mode int64, content []byte) error {
		header := tar.Header{Name: strings.TrimPrefix(name, "/"), Mode: mode, Size: int64(len(content))}
		if err := archive.WriteHeader(&header); err != nil {
			return err
		}
		_, err := archive.Write(content)
		return err
	}
	err := errors.Join(add(variablesFile, 0o600, s.variables()), add(runFile, 0o600, []byte(runScript)))
	for name, content := range s.database.InlineScripts {
		err = errors.Join(err, add(name, 0o444, content))
	}
	for _, v := range s.database.InitFiles {
		source, broken := filepath.EvalSymlinks(v.Source) // a walk does not follow a link
		if broken != nil {
			return errors.Join(err, broken)
		}
		err = errors.Join(err, filepath.WalkDir(source, func(file string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() {
				return err
			}
			file = v.Source + strings.TrimPrefix(file, source)
			info, err := os.Stat(file)
			if err != nil || !info.Mode().IsRegular() {
				return nil //nolint:nilerr // such as a broken link, which no script can read either
			}
			content, err := confined.ReadData(file)
			if err != nil {
				return err
			}
			if len(s.database.Moved) > 0 && file == s.database.InitScripts[0] {
				content = movePaths(content, s.database.Moved)
			}
			inner, _ := filepath.Rel(v.Source, file)
			return add(path.Join(v.Target, filepath.ToSlash(inner)), int64(info.Mode().Perm()|0o444), content)
		}))
	}
	return errors.Join(err, archive.Close())
}

var absolutePath = regexp.MustCompile(`[\w.-]*/[\w./-]+`)

// movePaths replaces the paths of files and folders in a script.
func movePaths(script []byte, moved map[string]string) []byte {
	return absolutePath.ReplaceAllFunc(script, func(word []byte) []byte {
		name := path.Clean(string(word))
		if moved[name] == "" {
			return word
		}
		return []byte(moved[name] + strings.TrimPrefix(string(word), name))
	})
}

var shellName = regexp.MustCompile(`^[A-Za-z_]\w*$`)

// variables returns a shell script that sets the variables of the service and those of the official image.
func (s *Scripts) variables() []byte {
	values := maps.Clone(s.database.Env)
	if values == nil {
		values = map[string]string{}
	}
	maps.Copy(values, map[string]string{
		"PGHOST": patroni.SocketDir, "PGUSER": s.database.User, "PGPASSWORD": s.database.Password,
		"POSTGRES_USER": s.database.User, "POSTGRES_DB": s.database.Name, "POSTGRES_PASSWORD": s.database.Password,
	})
	var script strings.Builder
	for _, name := range slices.Sorted(maps.Keys(values)) {
		if shellName.MatchString(name) && name != "PATH" && name != "PGDATA" {
			fmt.Fprintf(&script, "export %s='%s'\n", name, strings.ReplaceAll(values[name], "'", `'\''`))
		}
	}
	return []byte(script.String())
}

// exec runs a command in the leader's pod.
func (s *Scripts) exec(ctx context.Context, pod string, in io.Reader, out io.Writer, command ...string) error {
	target := cluster.Pod{Cluster: s.cluster, Namespace: s.namespace, Name: pod}
	return s.engine.Exec(ctx, engine.Process{Target: target, In: in, Out: out}, command...)
}

func (s *Scripts) digest(file string) (string, error) {
	content, inline := s.database.InlineScripts[file]
	if !inline {
		var err error
		if content, err = confined.ReadData(file); err != nil {
			return "", problem.New(problem.FileFailed, "cannot read %s", file).Because(err)
		}
	}
	sum := sha256.Sum256(content)
	return hex.EncodeToString(sum[:]), nil
}
