package app

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/logs"
)

// Symptoms are facts about an app's pod that help to explain why it does not work.
type Symptoms struct {
	// Ready is set if the pod serves requests.
	Ready bool
	// Log are the last messages of the app, oldest first. If the pod is not ready, they include those of the container
	// before a restart.
	Log []logs.Record
	// Now is when the facts were read.
	Now time.Time
	// Listening are the TCP ports on which the pod accepts connections; nil if unknown.
	Listening []int
	// Loopback are ports that only accept connections from inside the pod.
	Loopback []int
	// Check says that the health check fails, and what it printed; empty if unknown.
	Check string
	// Killed is set if the app exceeded its memory limit, the last time that it ended.
	Killed bool
	// WritableRoot is set if the app's file system is not read-only, as in Docker Compose. A folder that the app cannot
	// write to is then a mounted one that belongs to another user.
	WritableRoot bool
	// Healthy are the databases that pawskind health finds healthy, by their products' names.
	Healthy []string
	// Hosts are the names of the environment's databases and apps; nil if unknown.
	Hosts []Host
	Project
}

// httpError matches what curl and wget print for an error status.
var httpError = regexp.MustCompile(`(?i)\b(error:?|HTTP/[\d.]+) [45]\d\d\b`)

// Answers reports whether the app answers its health check, with an error status.
func (s Symptoms) Answers() bool { return httpError.MatchString(s.Check) }

// SilentCheck stands for the output of a health check that has none, such as curl -sf.
const SilentCheck = "it prints nothing"

// MayAnswer reports whether an error status can be why the app's health check fails.
func (s Symptoms) MayAnswer() bool {
	return s.Answers() || len(s.Listening) > 0 && strings.HasSuffix(s.Check, SilentCheck)
}

// noProgram matches what shells and the container runtime print for a program that does not exist.
var noProgram = regexp.MustCompile(`: (command )?not found$|executable file not found`)

// CannotCheck reports whether an app listens, and lacks the program of its health check. Before it listens, its command
// may still install that.
func (s Symptoms) CannotCheck() bool { return len(s.Listening) > 0 && noProgram.MatchString(s.Check) }

// Host is a name that apps can connect to.
type Host struct {
	Name string
	// Port is 0 if there are several.
	Port int
}

// Project are facts from the project's files. Zero values mean that a fact is unknown.
type Project struct {
	// Place returns the line of the Compose file where a key of the app's service contains the text, such as
	// compose.yml:12. Without that text it is the line of the key, and "" if there is neither.
	Place func(key, text string) string
	// Services are the names of all apps and services in the files, also of those that were left out.
	Services []string
	// Migration is the command of the app's framework that creates its tables.
	Migration string
	// SQL is set if the app has migrations for pawskind db migrate.
	SQL bool
	// Exec is the command that runs another one in the app's container; empty if the container does not run.
	Exec string
}

// Finding is a likely cause, and what to do about it.
type Finding struct {
	App    string `json:"app"`
	Cause  string `json:"cause"`
	Remedy string `json:"remedy"`
	// Evidence is the newest message of the app that shows the cause, shortened and without passwords.
	Evidence string `json:"evidence,omitempty"`
	// Count is the number of such messages, and Last is the time of the newest one.
	Count int       `json:"count,omitempty"`
	Last  time.Time `json:"last,omitzero"`
	// Fix has the settings of the app in pawskind.yaml that carry out the remedy, if they are known.
	Fix []Setting `json:"fix,omitempty"`
	// Topic is set for causes that settings can cure. Subject is their port or table.
	Topic   Topic  `json:"-"`
	Subject string `json:"-"`
}

// Setting is a key of an app in pawskind.yaml, with a value or a list.
type Setting struct {
	Path  []string `json:"path"`
	Value string   `json:"value,omitempty"`
	List  []string `json:"list,omitempty"`
}

// Topic is a kind of cause.
type Topic string

// Topics of findings.
const (
	// TopicPort is an app that listens on another port, and TopicLocalhost one that expects another app in its own pod.
	TopicPort      Topic = "port"
	TopicLocalhost Topic = "localhost"
	// TopicCheck is a health check that fails, and TopicTable a table that no known migration creates.
	TopicCheck Topic = "check"
	TopicTable Topic = "table"
)

func (f Finding) String() string { return f.Cause + ": " + f.Remedy }

// debugPorts are those of debuggers for Java and Node.js. They open before the app listens.
var debugPorts = []int{5005, 9229, 9230}

// Diagnose explains why an app does not work. The most likely cause comes first.
func Diagnose(app v1alpha1.AppSpec, s Symptoms) []Finding {
	var found []Finding
	if s.Killed {
		found = append(found, Finding{
			App: app.Name, Cause: "it needs more memory than its limit",
			Remedy: fmt.Sprintf("raise memory of %s in pawskind.yaml", app.Name),
		})
	}
	if !s.Ready {
		found = append(found, diagnosePort(app, s)...)
		wrongPort := slices.ContainsFunc(found, func(f Finding) bool { return f.Topic == TopicPort }) // so it cannot connect
		if Container(app).HealthCheck != nil && s.Check != "" && !wrongPort {
			found = append(found, Finding{
				App: app.Name, Cause: logs.Plain(s.Check), Topic: TopicCheck,
				Remedy: "end the other causes first, if there are any. Or correct healthcheck, or install what it calls",
			})
		}
	}
	return append(found, subject{app, s}.readLog()...)
}

// Silent reports whether an app is ready for Kubernetes, but does not listen on the port that it publishes. Services of
// a Compose file are ready once they run.
func Silent(app v1alpha1.AppSpec, listening []int) bool {
	return app.Container != nil && app.Health.Path == HealthTCP && listening != nil &&
		!slices.Contains(listening, int(app.Port))
}

// Serves reports whether a ready app is known to accept requests. A service of a Compose file is ready once it runs.
func Serves(app v1alpha1.AppSpec, listening []int) bool {
	if app.Container == nil {
		return app.Health.Path != HealthProcess
	}
	return slices.ContainsFunc(listening, func(port int) bool {
		return port == int(app.Port) || app.Port == 0 && !slices.Contains(debugPorts, port)
	})
}

// diagnosePort explains why the app does not accept connections on its port.
func diagnosePort(app v1alpha1.AppSpec, s Symptoms) []Finding {
	var found []Finding
	add := func(cause, remedy string) {
		found = append(found, Finding{App: app.Name, Cause: cause, Remedy: remedy})
	}
	if port := int(app.Port); s.Listening != nil && port != 0 && !slices.Contains(s.Listening, port) {
		switch {
		case slices.Contains(s.Loopback, port):
			add(fmt.Sprintf("it listens on port %d of 127.0.0.1 only", port), "let it listen on 0.0.0.0")
		default:
			other := slices.IndexFunc(s.Listening, func(p int) bool { return !slices.Contains(debugPorts, p) })
			if other < 0 {
				break
			}
			add(fmt.Sprintf("it listens on port %d, but port is %d", s.Listening[other], port),
				fmt.Sprintf("set port: %d for %s in pawskind.yaml", s.Listening[other], app.Name))
			found[0].Topic, found[0].Subject = TopicPort, strconv.Itoa(s.Listening[other])
		}
	}
	return found
}

// Merge adds the findings about another pod of the same app. Findings with the same cause become one.
func Merge(found, more []Finding) []Finding {
	for _, f := range more {
		i := slices.IndexFunc(found, func(known Finding) bool { return known.Cause == f.Cause })
		if i < 0 {
			found = append(found, f)
			continue
		}
		f.Count += found[i].Count
		if f.Last.Before(found[i].Last) {
			f.Last, f.Evidence = found[i].Last, found[i].Evidence
		}
		found[i] = f
	}
	return found
}
