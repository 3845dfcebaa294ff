package build

import (
	"regexp"
	"runtime"
	"slices"
	"strings"
)

// onlyBuildKit matches what the classic builder cannot do, in the flags of an instruction.
var onlyBuildKit = regexp.MustCompile(`^--(mount|network|security|link|parents|exclude|checksum|keep-git-dir|chmod)\b`)

// needsBuildKit reports whether the classic builder refuses the Dockerfile.
func (d buildFile) needsBuildKit() bool {
	return slices.ContainsFunc(d.instructions, func(i instruction) bool {
		return slices.ContainsFunc(i.flags, onlyBuildKit.MatchString) ||
			strings.HasPrefix(i.flag("platform"), "$") || d.hasHeredoc(i)
	})
}

func (d buildFile) hasHeredoc(i instruction) bool {
	text, _ := d.statement(i.first)
	match := heredoc.FindStringSubmatch(text)
	return match != nil && strings.TrimSpace(d.lines[i.end-1]) == match[1]
}

// classic rewrites the Dockerfile for the classic builder: it omits caches and other optimizations, and copies files
// that would be mounted. It returns what cannot be rewritten.
func (d buildFile) classic() (rewritten buildFile, impossible []string) {
	rewritten = d.rewrite(func(i instruction, source string) string {
		if d.hasHeredoc(i) {
			impossible = append(impossible, "a heredoc")
		}
		before := ""
		for _, flag := range i.flags {
			name, value, _ := strings.Cut(strings.TrimPrefix(flag, "--"), "=")
			switch {
			case name == "link", name == "platform" && strings.HasPrefix(value, "$"):
			case name == "mount":
				copies, ok := mounted(value)
				if !ok {
					impossible = append(impossible, i.keyword+" "+flag)
					continue
				}
				before += copies
			case onlyBuildKit.MatchString(flag):
				impossible = append(impossible, i.keyword+" "+flag)
				continue
			default:
				continue
			}
			source = strings.Replace(source, flag, "", 1)
		}
		return before + source
	})
	slices.Sort(impossible)
	return rewritten, slices.Compact(impossible)
}

// mounted returns the COPY instruction that replaces a bind mount, and nothing for a cache.
func mounted(options string) (copies string, ok bool) {
	values := map[string]string{"type": "bind"}
	for option := range strings.SplitSeq(options, ",") {
		key, value, _ := strings.Cut(option, "=")
		values[key] = value
	}
	target := values["target"] + values["dst"] + values["destination"]
	source := values["source"] + values["src"]
	switch values["type"] {
	case "cache", "tmpfs":
		return "", true
	case "bind":
		if source == "" {
			source = "."
		}
		from := ""
		if values["from"] != "" {
			from = "--from=" + values["from"] + " "
		}
		return "COPY " + from + source + " " + target + "\n", target != ""
	}
	return "", false
}

// platformArgs returns the arguments that BuildKit sets by itself, if the Dockerfile uses them.
func (d buildFile) platformArgs() map[string]string {
	args := map[string]string{}
	for _, side := range []string{"BUILD", "TARGET"} {
		for name, value := range map[string]string{
			"PLATFORM": "linux/" + runtime.GOARCH, "OS": "linux", "ARCH": runtime.GOARCH,
		} {
			if strings.Contains(string(d.text()), side+name) {
				args[side+name] = value
			}
		}
	}
	return args
}
