package serve

import (
	"regexp"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
)

var (
	gemPuma  = regexp.MustCompile(`(?m)^\s*gem\s+["']puma["']`)
	sinatra  = regexp.MustCompile(`(?m)^\s*require\s+["']sinatra["']`)
	pumaPort = regexp.MustCompile(`(?m)^\s*port\b.*?(\d{4,5})`)
)

// findRuby finds Rails, other applications with a config.ru, and programs that use Sinatra.
func findRuby(s Sources) (Server, bool) {
	server := Server{Kind: project.KindRuby, Marker: s.first("Gemfile", "config.ru"), Folder: ".", Port: 3000}
	if server.Marker == "" {
		return server, false
	}
	isRails := s.Has("config/application.rb")
	if isRails {
		// In production, Rails does not start without a key.
		server.Prepare = []string{
			`export SECRET_KEY_BASE="${SECRET_KEY_BASE:-$(hostname)}"`, "bundle exec rails db:prepare",
		}
	}
	if command, at := s.process("web"); command != "" {
		return server.commanded(command, at), true
	}
	prefix := ""
	if s.Has("Gemfile") {
		prefix = "bundle exec "
	}
	switch {
	case isRails:
		server.Start = "bundle exec rails server --binding 0.0.0.0 --port $PORT"
		if match := pumaPort.FindStringSubmatchIndex(s.read("config/puma.rb")); match != nil {
			content := s.read("config/puma.rb")
			server.Port, server.At = number(group(content, match, 1)), Place{"config/puma.rb", lineAt(content, match[0])}
		}
		return server, true
	case s.Has("config.ru"):
		if !gemPuma.MatchString(s.read("Gemfile")) {
			prefix = "" // the image has Puma
		}
		server.Start = prefix + "puma --bind tcp://0.0.0.0:$PORT config.ru"
		return server, true
	}
	for _, file := range s.With(".rb") {
		if sinatra.MatchString(s.read(file)) && !strings.Contains(file, "/") {
			server.Start = prefix + "ruby " + file + " -o 0.0.0.0 -p $PORT"
			return server, true
		}
	}
	return server, false
}
