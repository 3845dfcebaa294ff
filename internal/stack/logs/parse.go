package logs

import (
	"regexp"
	"strings"
)

// formats are the text formats of the servers and of common libraries. The named groups are fields of Record.
var formats = []*regexp.Regexp{
	// PostgreSQL with log_line_prefix '%m [%p] %q%u@%d %a '. Apps put the trace into the application name (%a).
	regexp.MustCompile(`^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d+ [A-Z]{3,5} \[\d+\] (?:\S*@\S* (?P<trace>.*?) )?` +
		`(?P<level>[A-Z]+\d?):  (?P<message>.*)`),
	// Patroni, and Python's logging with a comma before the milliseconds.
	regexp.MustCompile(`^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}:? (?P<level>[A-Z]+):? (?P<message>.*)`),
	// Redis and Sentinel.
	regexp.MustCompile(`^\d+:[XCSM] \d\d \w{3} \d{4} \d\d:\d\d:\d\d\.\d{3} (?P<sign>[.\-*#]) (?P<message>.*)`),
	// Kubernetes.
	regexp.MustCompile(`^(?P<letter>[IWEF])\d{4} \d\d:\d\d:\d\d\.\d+ +\d+ (?P<logger>[\w.\-]+:\d+)\] (?P<message>.*)`),
	// Spring Boot.
	regexp.MustCompile(`^\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d[.,]\d{3}\S* +(?P<level>[A-Z]+) \d+ --- ` +
		`(?:\[[^\]]*\] )*(?P<logger>\S+) +: (?P<message>.*)`),
	// Anything else that begins with a time and a level, such as Go's slog, Logback and nginx.
	regexp.MustCompile(
		`^\[?\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d[^ ]* +\W{0,2}(?P<level>[A-Za-z]+)\W{0,2}[: ] *(?P<message>.*)`,
	),
}

// signs are the levels of Redis and of Kubernetes.
var signs = map[string]Level{
	".": Debug, "-": Debug, "*": Info, "#": Warn, "I": Info, "W": Warn, "E": Error, "F": Fatal,
}

// levelWords are the levels that count in a line of an unknown format. They must be in capitals.
var levelWords = map[string]bool{
	"TRACE": true, "DEBUG": true, "INFO": true, "NOTICE": true, "WARN": true, "WARNING": true, "ERROR": true,
	"SEVERE": true, "CRITICAL": true, "FATAL": true, "PANIC": true,
}

// levelNearStart returns the first level among the first words of a line.
func levelNearStart(line string) Level {
	start := -1
	for i := 0; i <= len(line) && i < 70; i++ {
		inWord := i < len(line) && (line[i] >= 'A' && line[i] <= 'Z' || line[i] >= 'a' && line[i] <= 'z' ||
			line[i] >= '0' && line[i] <= '9' || line[i] == '_')
		switch {
		case inWord && start < 0:
			start = i
		case !inWord && start >= 0:
			if word := line[start:i]; levelWords[word] {
				level, _ := ParseLevel(word)
				return level
			}
			start = -1
		}
	}
	return ""
}

// startsWithTime matches lines that begin a message in an unknown format.
var startsWithTime = regexp.MustCompile(`^\W?\d{2,4}[-/.:]\d\d[-/.:]\d\d`)

// Parse returns the fields of one line. It removes terminal control sequences.
func Parse(line string) Record {
	line = strings.TrimRight(Plain(line), " \t")
	if strings.HasPrefix(line, "{") {
		if record, ok := parseObject(line); ok {
			return record
		}
	}
	if line != "" && strings.IndexByte("0123456789[IWEF", line[0]) >= 0 { // all formats begin so
		for _, format := range formats {
			if record, ok := parseText(format, line); ok {
				return record
			}
		}
	}
	return Record{Message: line, Level: levelNearStart(line), headed: startsWithTime.MatchString(line)}
}

func parseText(format *regexp.Regexp, line string) (Record, bool) {
	found := format.FindStringSubmatch(line)
	if found == nil {
		return Record{}, false
	}
	record := Record{headed: true}
	for i, name := range format.SubexpNames() {
		switch name {
		case "level":
			level, known := ParseLevel(found[i])
			if !known && !details[found[i]] {
				return Record{}, false
			}
			record.Level = level
			if details[found[i]] {
				record.headed = false
				record.Message = found[i] + ": "
			}
		case "sign", "letter":
			record.Level = signs[found[i]]
		case "logger":
			record.Logger = found[i]
		case "trace":
			if isTrace(found[i]) {
				record.Trace = found[i]
			}
		case "message":
			record.Message += found[i]
		}
	}
	return record, true
}

// details are the levels with which PostgreSQL continues a message.
var details = map[string]bool{
	"DETAIL": true, "HINT": true, "STATEMENT": true, "CONTEXT": true, "QUERY": true, "LOCATION": true,
}

// trace matches the identifiers of requests: UUIDs, and those of W3C Trace Context.
var trace = regexp.MustCompile(`^(?:[0-9a-fA-F]{8}(?:-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}|[0-9a-f]{32})$`)

func isTrace(text string) bool { return trace.MatchString(text) }
