package app

import (
	"fmt"
	"regexp"
	"strings"
)

// fileRules recognize files that an app cannot write.
var fileRules = []logRule{
	{
		patterns(
			`sh: (?:(?:line )?\d+: )?(?P<path>\./[^\s:]+|[^\s:]+\.sh): Permission denied`,
			`exec:? "?(?P<path>[^\s":]+)"?: (?i:permission denied)`, // the container engine
		),
		func(s subject, facts map[string]string) advice {
			return advice{
				cause:  facts["path"] + " is not executable",
				remedy: fmt.Sprintf("run chmod +x for it, and start %s again: pawskind up", s.app.Name),
			}
		},
	},
	{
		patterns(
			// Node.js: EROFS: read-only file system, mkdir '/app/x'. Python: Read-only file system: '/app/x'.
			`(?i)(?:EROFS|EACCES|read-only file system|permission denied)[^\n]*?['"](?P<path>/[^'"\n]+)['"]`,
			// Java: /app/x.log (Read-only file system). Shells: cannot create directory '/x': Read-only file system. Go.
			`(?i)['"]?(?P<path>/[^\s'":()]+)['"]?:?\s*\(?(?:read-only file system|permission denied)`,
			// nginx: mkdir() "/var/cache/nginx" failed (30: Read-only file system).
			`"(?P<path>/[^"\n]+)" failed \((?:30: Read-only file system|13: Permission denied)\)`,
			// Ruby: Permission denied @ dir_s_mkdir - /app/tmp.
			`(?:Permission denied|Read-only file system) @ \w+ - (?P<path>/[^\s()]+)`,
			// PHP: Monolog, and functions such as file_put_contents.
			`stream or file \\?"(?P<path>/[^"\\]+)\\?" could not be opened`,
			`\((?P<path>/[^\s()]+)\): [Ff]ailed to open stream: (?:Permission denied|Read-only file system)`,
			// .NET and Java.
			`Access to the path '(?P<path>/[^'\n]+)' is denied`,
			`AccessDeniedException: (?P<path>/\S+)`,
		),
		func(s subject, facts map[string]string) advice { return s.unwritable(facts["path"]) },
	},
	{
		patterns(`attempt to write a readonly database`, `unable to open database file`),
		func(s subject, _ map[string]string) advice {
			a := advice{
				cause:  "it cannot write its SQLite database",
				remedy: fmt.Sprintf("add the folder of the database to writable of %s in pawskind.yaml", s.app.Name),
			}
			if s.WritableRoot {
				a.remedy = fmt.Sprintf("make user %d the owner of its folder", s.app.User)
			}
			return a
		},
	},
}

// systemFolders have files of the kernel. No setting makes them writable.
var systemFolders = regexp.MustCompile(`^/(?:proc|sys|dev)/`)

// unwritable explains a write that failed. A file needs its folder.
func (s subject) unwritable(path string) advice {
	if systemFolders.MatchString(path) {
		return advice{}
	}
	folder := path
	if i := strings.LastIndex(path, "/"); i > 0 && strings.Contains(path[i:], ".") {
		folder = path[:i]
	}
	if s.WritableRoot {
		return advice{
			cause: fmt.Sprintf("it runs as user %d, which cannot write to %s", s.app.User, path),
			remedy: fmt.Sprintf("make user %d the owner of the folder that is mounted at %s (%s): sudo chown -R %[1]d FOLDER",
				s.app.User, folder, s.place("volumes", folder, "volumes of "+s.app.Name)),
		}
	}
	return advice{
		cause:  fmt.Sprintf("it writes to %s, which is read-only", path),
		remedy: fmt.Sprintf("add %s to writable of %s in pawskind.yaml", folder, s.app.Name),
	}
}
