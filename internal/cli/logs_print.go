package cli

import (
	"encoding/json"
	"fmt"
	"strings"
	"sync"
	"time"

	"sigs.k8s.io/yaml"

	"github.com/paws360/pawskind/internal/stack/logs"
)

// LogMessage is a message in the output of logs. Lines that continue a message have the same time or a later one.
type LogMessage struct {
	Time time.Time `json:"time"`
	// Level is debug, info, warn, error or fatal; empty if the line names none.
	Level     string `json:"level,omitempty"`
	Service   string `json:"service"`
	Pod       string `json:"pod"`
	Container string `json:"container"`
	// Role is the pod's role when the message was collected, such as primary.
	Role string `json:"role,omitempty"`
	// Trace identifies the request that caused the message.
	Trace  string `json:"trace,omitempty"`
	Logger string `json:"logger,omitempty"`
	// Event is set on marks, such as LeaderElected.
	Event      string            `json:"event,omitempty"`
	Message    string            `json:"message"`
	Attributes map[string]string `json:"attributes,omitempty"`
}

func newLogMessage(e logs.Entry) LogMessage {
	m := LogMessage{
		e.Time.UTC(), string(e.Level), e.Service, e.Pod, e.Container, e.Role, e.Trace, e.Logger, e.Event, e.Message, nil,
	}
	for _, a := range e.Attributes {
		if m.Attributes == nil {
			m.Attributes = map[string]string{}
		}
		m.Attributes[a.Key] = a.Value
	}
	return m
}

// printer prints messages of several pods. It is safe for concurrent use.
type printer struct {
	mu     sync.Mutex
	ui     *UI
	width  int
	colour map[string]string
	// day is the date of the last message.
	day string
}

func (ui *UI) newPrinter(known []logs.Entry) *printer {
	p := &printer{ui: ui, colour: map[string]string{}, day: time.Now().Format(time.DateOnly)}
	for _, entry := range known {
		if entry.Event == "" {
			p.width = max(p.width, len(entry.Pod))
		}
	}
	return p
}

// palette contains colours that are readable on dark and light backgrounds.
var palette = []string{"36", "35", "34", "32", "96", "95", "94", "92"}

var levelColours = map[logs.Level]string{logs.Debug: faint, logs.Warn: yellow, logs.Error: red, logs.Fatal: red}

// print prints a message. With continued, it is another line of the message before it.
func (p *printer) print(entry logs.Entry, continued bool) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch p.ui.Format {
	case JSON:
		return json.NewEncoder(p.ui.Out).Encode(newLogMessage(entry))
	case YAML:
		text, err := yaml.Marshal(newLogMessage(entry))
		if err == nil {
			_, err = fmt.Fprintf(p.ui.Out, "---\n%s", text)
		}
		return err
	}
	text := p.text(entry, continued)
	if day := entry.Time.Local().Format(time.DateOnly); day != p.day && !entry.Time.IsZero() {
		text, p.day = p.ui.paint(faint, day)+"\n"+text, day
	}
	_, err := fmt.Fprint(p.ui.Out, text)
	return err
}

func (p *printer) text(entry logs.Entry, continued bool) string {
	if entry.Time.IsZero() { // a row that a query has made
		return logs.Plain(entry.Message) + "\n"
	}
	stamp := p.ui.paint(faint, entry.Time.Local().Format("15:04:05.000"))
	if entry.Event != "" {
		mark := p.ui.Symbol("━━", "==")
		return fmt.Sprintf("%s %s %s\n", p.ui.paint(yellow, fmt.Sprintf("%-*s", p.width+2, mark+" "+entry.Event)), stamp,
			p.ui.paint(yellow, logs.Plain(entry.Message)))
	}
	colour, ok := p.colour[entry.Pod]
	if !ok {
		colour = palette[len(p.colour)%len(palette)]
		p.colour[entry.Pod] = colour
	}
	pod := p.ui.paint(colour, fmt.Sprintf("[%-*s]", p.width, entry.Pod))
	level := fmt.Sprintf("%-5s", strings.ToUpper(string(entry.Level)))
	var text strings.Builder
	for i, line := range strings.Split(entry.Message, "\n") {
		if i > 0 || continued {
			level = "     "
		}
		_, _ = fmt.Fprintf(&text, "%s %s %s %s\n", pod, stamp, p.ui.paint(levelColours[entry.Level], level), logs.Plain(line))
	}
	return text.String()
}
