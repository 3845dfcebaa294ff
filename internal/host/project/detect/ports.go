package detect

import (
	"regexp"

	"github.com/paws360/pawskind/internal/host/project/dockerfile"
)

// commandPort matches the port in the command of a container, such as --port 8000, -b :8000 or 0.0.0.0:8000.
var commandPort = regexp.MustCompile(`(?:--port|-p|--bind|-b|\bPORT)["',=\s]+(?:[\w.\[\]]*:)?(\d{2,5})\b|` +
	`0\.0\.0\.0:(\d{2,5})\b`)

// usualPorts are the default ports of servers, by their commands.
var usualPorts = []struct {
	command *regexp.Regexp
	port    int
}{
	{regexp.MustCompile(`uvicorn|fastapi|gunicorn|hypercorn|daphne|runserver|artisan`), 8000},
	{regexp.MustCompile(`flask`), 5000},
	{regexp.MustCompile(`streamlit`), 8501},
	{regexp.MustCompile(`rails|puma`), 3000},
}

// stagePort returns the port of the server in a Dockerfile's stage, with its line: that of EXPOSE, of the variable PORT
// or of the command, or the default of the server. It is 0 if nothing says it.
func stagePort(s dockerfile.Stage) (port, line int) {
	if len(s.Ports) > 0 {
		return s.Ports[0].Number, s.Ports[0].Line
	}
	if port := number(s.Env["PORT"]); port > 0 {
		return port, s.Line
	}
	if match := commandPort.FindStringSubmatch(s.Command); match != nil {
		return number(match[1] + match[2]), s.CommandLine
	}
	for _, usual := range usualPorts {
		if usual.command.MatchString(s.Command) {
			return usual.port, s.CommandLine
		}
	}
	if webServer.MatchString(s.Base) {
		return 80, s.Line
	}
	return 0, 0
}
