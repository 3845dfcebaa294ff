package runner

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path/filepath"
	"strings"
)

// commandFiles are the files with which a command changes the job, by their names in the github context.
var commandFiles = []string{"env", "output", "state", "path", "step_summary"}

// maxCommandFile is the maximum size of each of these files in bytes.
const maxCommandFile = 16 << 20

// withFiles creates empty command files, runs a command, and applies what it wrote.
func (t *task) withFiles(o *output, run func() (int, error)) (int, error) {
	disk := t.machine.disk
	err := disk.RemoveAll(t.files)
	for _, name := range commandFiles {
		err = cmp.Or(err, disk.Write(filepath.Join(t.files, name), strings.NewReader(""), 0o666))
	}
	if err != nil {
		return 1, fmt.Errorf("create the step's files: %w", err)
	}
	status, err := run()
	o.flush()
	for _, name := range commandFiles {
		content, reading := disk.Read(filepath.Join(t.files, name), maxCommandFile)
		if errors.Is(reading, fs.ErrNotExist) { // the command removed it
			continue
		}
		text := strings.TrimPrefix(strings.ReplaceAll(string(content), "\r\n", "\n"), "\ufeff")
		if reading == nil {
			reading = t.applyFile(name, text, o)
		}
		if reading != nil {
			if err == nil {
				err = fmt.Errorf("GITHUB_%s: %w", strings.ToUpper(name), reading)
			}
			break
		}
	}
	return status, err
}

// applyFile applies the content of one command file to the job and the step.
func (l *leg) applyFile(name, text string, o *output) error {
	switch name {
	case "path":
		for _, folder := range lines(text) {
			l.variables.addPath(folder)
		}
		return nil
	case "step_summary":
		if text = strings.TrimRight(text, "\n"); text != "" {
			o.print("##[group]Summary\n%s\n##[endgroup]", text)
		}
		return nil
	}
	all, err := assignments(text)
	if err != nil {
		return err
	}
	for one := range all {
		if name == "env" && strings.EqualFold(one, "NODE_OPTIONS") {
			o.report("error", "GITHUB_ENV cannot set "+one)
			delete(all, one)
		}
	}
	maps.Copy(map[string]map[string]string{"env": l.variables.set, "output": o.outputs, "state": o.state}[name], all)
	return nil
}

// assignments parses NAME=VALUE lines and NAME<<END ... END blocks.
func assignments(text string) (map[string]string, error) {
	all := map[string]string{}
	lines := strings.Split(text, "\n")
	for i := 0; i < len(lines); i++ {
		line := lines[i]
		if line == "" {
			continue
		}
		equals, heredoc := strings.Index(line, "="), strings.Index(line, "<<")
		if equals >= 0 && (heredoc < 0 || equals < heredoc) {
			all[line[:equals]] = line[equals+1:]
			continue
		}
		if heredoc <= 0 {
			return nil, fmt.Errorf("the line %q is neither NAME=VALUE nor NAME<<END", line)
		}
		end, value := line[heredoc+2:], []string{}
		for i++; i < len(lines) && lines[i] != end; i++ {
			value = append(value, lines[i])
		}
		if i >= len(lines) {
			return nil, fmt.Errorf("the value of %s has no end: the line %q is missing", line[:heredoc], end)
		}
		all[line[:heredoc]] = strings.Join(value, "\n")
	}
	return all, nil
}

// lines splits a text with several values. It leaves out empty lines.
func lines(text string) []string {
	var list []string
	for line := range strings.SplitSeq(text, "\n") {
		if line = strings.TrimSpace(line); line != "" {
			list = append(list, line)
		}
	}
	return list
}
