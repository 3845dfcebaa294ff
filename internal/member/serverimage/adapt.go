package serverimage

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/member/redispod/conf"
)

// Adapt gives the image what a member needs beside its server: the user, and the programs under their usual names.
func Adapt(factsFile string) error {
	var facts Facts
	if err := readJSON(factsFile, &facts); err != nil {
		return err
	}
	if err := os.MkdirAll(folder+"/bin", 0o755); err != nil {
		return err
	}
	if facts.Product == PostgreSQL {
		return adaptPostgres(facts)
	}
	// Sentinel is the server under another name. The agent finds processes by these names.
	client := strings.TrimSuffix(facts.Program, "server") + "cli"
	return errors.Join(link("redis-server", facts.Program), link("redis-sentinel", facts.Program),
		link("redis-cli", client), os.WriteFile(SettingsFile, []byte(conf.LoadModules(facts.Modules)), 0o644))
}

func link(name, target string) error { return os.Symlink(target, folder+"/bin/"+name) }

// gnuTools are the programs in the folder tools of images/patroni.
var gnuTools = []string{
	"chown", "cp", "cut", "find", "grep", "head", "paste", "sed", "setpriv", "sort", "sync", "tail", "tar", "tr",
}

func adaptPostgres(facts Facts) error {
	// PostgreSQL needs a name for the pod's user, and Patroni logs in by it.
	err := errors.Join(
		replaceEntry("/etc/passwd", "postgres:x:10001:10001::/tmp:/bin/sh"), replaceEntry("/etc/group", "postgres:x:10001:"),
		os.Symlink(filepath.Dir(facts.Program), folder+"/server"), includeSettings(facts))
	for _, tool := range gnuTools {
		found, _ := exec.LookPath(tool)
		if program, _ := filepath.EvalSymlinks(found); found == "" || filepath.Base(program) == "busybox" {
			err = errors.Join(err, link(tool, folder+"/tools/"+tool))
		}
	}
	if len(facts.Scripts) > 0 {
		err = errors.Join(err, os.CopyFS(ScriptsFolder, os.DirFS(initFolder)))
	}
	return err
}

// replaceEntry puts a line in place of those with its name or its number in a file such as /etc/passwd.
func replaceEntry(file, entry string) error {
	content, err := os.ReadFile(file)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	return os.WriteFile(file, []byte(withEntry(string(content), entry)), 0o644)
}

func withEntry(text, entry string) string {
	wanted := strings.Split(entry, ":")
	lines := slices.DeleteFunc(strings.Split(text, "\n"), func(line string) bool {
		fields := strings.Split(line, ":")
		return len(fields) < 3 || fields[0] == wanted[0] || fields[2] == wanted[2]
	})
	return strings.Join(append(lines, entry, ""), "\n")
}

// includeSettings makes new data read the settings of whichever image runs it. Those of Patroni override them.
func includeSettings(facts Facts) error {
	if err := os.WriteFile(SettingsFile, []byte(PostgresSettings(memberSettings(facts))), 0o644); err != nil {
		return err
	}
	share, _ := postgresFolders(facts.Program)
	sample, err := os.OpenFile(share+"/postgresql.conf.sample", os.O_APPEND|os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(sample, "\ninclude_if_exists = '%s'\n", SettingsFile)
	return errors.Join(err, sample.Close())
}

// memberSettings returns the image's settings for a member. By default, pg_cron connects to localhost without a
// password, which the official image allows and a member does not.
func memberSettings(facts Facts) map[string]string {
	settings := map[string]string{}
	maps.Copy(settings, facts.Settings)
	if slices.Contains(facts.Libraries, "pg_cron") {
		settings["cron.use_background_workers"] = "on"
	}
	return settings
}

// PostgresSettings returns settings as lines of postgresql.conf.
func PostgresSettings(settings map[string]string) string {
	var text strings.Builder
	quote := strings.NewReplacer("'", "''", `\`, `\\`, "\n", `\n`)
	for _, name := range slices.Sorted(maps.Keys(settings)) {
		fmt.Fprintf(&text, "%s = '%s'\n", name, quote.Replace(settings[name]))
	}
	return text.String()
}
