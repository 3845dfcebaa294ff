// Package logs turns the log lines of databases and apps into records with the same fields.
package logs

import (
	"strings"
	"time"
)

// Level is the severity of a record. It is empty if the line does not name one.
type Level string

// Levels, from the least to the most severe.
const (
	Debug Level = "debug"
	Info  Level = "info"
	Warn  Level = "warn"
	Error Level = "error"
	Fatal Level = "fatal"
)

// Levels lists all levels, from the least to the most severe.
var Levels = []Level{Debug, Info, Warn, Error, Fatal}

// levels maps the words of all servers and common libraries, in lower case.
var levels = map[string]Level{
	"trace": Debug, "debug": Debug, "debug1": Debug, "debug2": Debug, "debug3": Debug, "debug4": Debug, "debug5": Debug,
	"fine": Debug, "verbose": Debug,
	"info": Info, "log": Info, "notice": Info, "information": Info,
	"warn": Warn, "warning": Warn,
	"error": Error, "err": Error, "severe": Error,
	"fatal": Fatal, "panic": Fatal, "critical": Fatal, "dpanic": Fatal, "emerg": Fatal, "alert": Fatal, "crit": Fatal,
}

// ParseLevel returns the level of a word such as WARNING. It reports false for other words.
func ParseLevel(word string) (Level, bool) {
	level, found := levels[strings.ToLower(word)]
	return level, found
}

// AtLeast returns the levels from this one to the most severe.
func (l Level) AtLeast() []Level {
	for i, level := range Levels {
		if level == l {
			return Levels[i:]
		}
	}
	return Levels
}

// Record is one message of a container.
type Record struct {
	// Time is when the container runtime received the first line.
	Time  time.Time
	Level Level
	// Message is the text without time and level. Attributes of a structured line follow it as key=value.
	Message string
	// Trace identifies the request that caused the message.
	Trace string
	// Logger is the part of the program that wrote the message.
	Logger string
	// Event is the reason of an event of the operator, such as LeaderElected.
	Event string
	// Attributes are the other fields of a structured line.
	Attributes []Attribute
	// headed is set if the line begins with a time or is an object, so that lines without either belong to it.
	headed bool
}

// Attribute is a named value of a structured line.
type Attribute struct{ Key, Value string }
