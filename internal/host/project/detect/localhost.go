package detect

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
)

// localLine is a line with which an application listens on this machine only, or connects to it.
type localLine struct {
	place   place
	listens bool
	// port is set for an address that a browser can open, too. It is a connection only if a service publishes the port.
	port string
}

const loopback = `(?:localhost|127\.0\.0\.1)\b`

var (
	// listensLocally matches calls that open a port on the loopback address.
	listensLocally = regexp.MustCompile(`(?:(?i:\b(?:listen\w*|bind|serve|run|start|UseUrls)\()[^)]*|\bAddr:\s*)` +
		`["'](?:http://)?` + loopback)
	// onlyPort matches a call without a host. Fastify then takes the loopback address.
	onlyPort = regexp.MustCompile(`\.listen\(\s*\{\s*port\b[^,}]*\}`)
	// connectsLocally matches the URL of a database or a broker, a connection string, and clients without an address.
	connectsLocally = regexp.MustCompile(`(?i)\b(?:postgres[\w+]*|pgsql|rediss?|amqp|mongodb|mysql[\w+]*|nats|smtp)` +
		`://(?:[^\s"'@]*@)?` + loopback + `|\b(?:host|server)=` + loopback +
		`|new (?:IO)?Redis\(\s*\)|createClient\(\s*\)|redis\.(?:Strict)?Redis\(\s*\)`)
	// hostKey matches a key or a constant whose value is this machine, and clientWord the other settings of a client.
	hostKey = regexp.MustCompile(`(?i)(?:host|hostname|server)["']?\s*(?::=|=>|:|=)\s*["']?` + loopback +
		`["']?\s*($|[,;)}])`)
	clientWord = regexp.MustCompile(`(?i)postgres|psycopg|redis|\b(?:db|database|dbname|password|pool)\b|db_`)
	// notConnecting matches messages, addresses for a browser, comparisons, and defaults of variables.
	notConnecting = regexp.MustCompile(`(?i)console\.|\blog(ger|ging)?\.|print|origin|cors|allowed|redirect|callback|` +
		`swagger|-src\b|csp_|auth\w*url|token_?url|url_options|example|[=!]==?\s*["']|process\.env|getenv|environ|` +
		`env\w*(\.\w+)?[.(\[:]|\bconfig\w*(\.\w+)?(<\w+>)?\(|default|\.(replace|contains|includes|startswith|equals)\(`)
	// settingsFile matches files with settings that no variable overrides, relative to the application's folder.
	settingsFile = regexp.MustCompile(`^(?:\w+/)?(?:(?:orm|app\.)?config|settings|application)\.\w+$|` +
		`^(?:configs?|configuration)/(?:default|base|local|dev|development|app)\.\w+$`)
)

// localLinesIn returns the lines of a file that listen on this machine only, or that connect to it.
func localLinesIn(file, content string) (found []localLine) {
	if !slices.ContainsFunc([]string{"localhost", "127.0.0.1", "Redis(", "createClient(", ".listen("},
		func(text string) bool { return strings.Contains(content, text) }) {
		return nil
	}
	lines, isFastify := strings.Split(content, "\n"), strings.Contains(strings.ToLower(content), "fastify")
	for i, line := range lines {
		l := localLine{place: place{file, i + 1}, listens: listensLocally.MatchString(line)}
		address, isKey := onHost.FindStringSubmatch(line), hostKey.MatchString(line)
		connects := connectsLocally.MatchString(line)
		l.listens = l.listens || isFastify && onlyPort.MatchString(line)
		// A default can stand on a line of its own, behind the name of the variable.
		continued := i > 0 && continuedRead.MatchString(lines[i-1])
		switch {
		case !l.listens && !connects && !isKey && address == nil, continued, hasDefault.MatchString(line):
		case l.listens:
			found = append(found, l)
		case notConnecting.MatchString(line):
		case connects || isKey && clientWord.MatchString(strings.Join(lines[max(i-3, 0):min(i+4, len(lines))], "\n")):
			found = append(found, l)
		case address != nil:
			l.port = address[2]
			found = append(found, l)
		}
	}
	return found
}

var (
	continuedRead = regexp.MustCompile(`[A-Z_]{3}["')\]]*\s*(,|\|\||\?\?)\s*$|(?i:env|config)[\w.]*\(\s*$`)
	hasDefault    = regexp.MustCompile(`(\|\||\?\?|\bor)\s*["'][^"']*` + loopback)
)

// localLines returns the lines of a service's sources and settings that do not work in a pod.
func (f *Found) localLines(c *connector) (listening, connecting []place) {
	lines, folder := slices.Clone(c.Service.code.local), f.folderOf(*c.Service)
	if c.kind == project.KindGo {
		folder = c.sources.root()
	}
	for _, file := range f.tree.below(folder, ".json", ".yml", ".yaml", ".toml", ".ini") {
		if c.kind != project.KindSpringBoot && settingsFile.MatchString(strings.TrimPrefix(file, folder+"/")) &&
			!slices.ContainsFunc(lines, func(l localLine) bool { return l.place.File == file }) {
			lines = append(lines, localLinesIn(file, served("", f.tree.read(file)))...)
		}
	}
	// A server such as Gunicorn, which the recipe starts, does not run the application's own call.
	ownServer := c.sources == nil || c.recipe != nil || c.kind != project.KindPython ||
		strings.HasPrefix(c.sources.server.Start, "python ")
	for _, l := range lines {
		_, isService := c.network.at(l.port)
		switch {
		case l.listens && ownServer && c.Port > 0:
			listening = append(listening, l.place)
		case l.listens, l.port != "" && !isService:
		case path.Base(l.place.File) == "database.yml" && c.needs("postgres"): // DATABASE_URL overrides it
		case slices.ContainsFunc(c.Service.code.uses, func(u use) bool { return u.place == l.place }):
		default:
			connecting = append(connecting, l.place)
		}
	}
	return listening, connecting
}

// localNotes names the lines with which an application does not work in a pod. group has the application and its
// workers, which connect with the same lines.
func (f *Found) localNotes(c *connector, group []Service) (notes []project.Note) {
	listening, connecting := f.localLines(c)
	for _, finding := range []struct {
		places []place
		apps   []Service
		advice string
	}{
		{listening, group[:1], "Listen on 0.0.0.0"},
		{connecting, group, "Take the address from a variable, such as DATABASE_URL or REDIS_URL"},
	} {
		if len(finding.places) == 0 {
			continue
		}
		var more []string
		for _, p := range finding.places[1:] {
			more = append(more, p.String())
		}
		text := fmt.Sprintf("%s uses localhost, which is its own pod here. %s", c.Name, finding.advice)
		if len(finding.apps) > 1 {
			text = fmt.Sprintf("%s use localhost, which is their own pod here. %s", namesOf(finding.apps), finding.advice)
		}
		if len(more) > 0 {
			text += ". See also " + strings.Join(more, ", ")
		}
		notes = append(notes, project.Note{File: finding.places[0].File, Line: finding.places[0].Line, Text: text})
	}
	return notes
}
