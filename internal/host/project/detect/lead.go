package detect

import (
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/naming"
)

var (
	// forBrowser matches variables with an address that a browser opens.
	forBrowser = regexp.MustCompile(`(?i)^(NEXT_PUBLIC|VITE|REACT_APP|NUXT_PUBLIC|PUBLIC)_|origin|cors|redirect|` +
		`callback|public|frontend`)
	// issuer matches the address of a server for logins. The application requests it, and tokens have to name the same.
	issuer = regexp.MustCompile(`(?i)issuer|authority`)
	// ofPeer matches variables with the address of another application of the project.
	ofPeer          = regexp.MustCompile(`(?i)api|backend|service|graphql`)
	hostVariable    = regexp.MustCompile(`(?i)^(.*_)(host|hostname|server|domain|addr|address|ip|endpoint|url)$`)
	ofPostgres      = regexp.MustCompile(`(?i)(^|_)(db|database|pg|postgres|postgresql)_+$`)
	serviceVariable = regexp.MustCompile(`^([a-z]{5,})_(url|uri|host|endpoint|addr|address|servers?)$`)
	bareAddress     = regexp.MustCompile(`^` + loopback + `:(\d+)($|,)`)
	localURL        = regexp.MustCompile(`^https?://` + loopback + `:(\d+)`)
	// ofSite matches variables with the address of the project's own pages, from which an application makes links.
	ofSite = regexp.MustCompile(`(?i)^(base_)?ur[il]$|domain|(^|_|next)(app|application|site|web|client|auth|server|` +
		`host|backend|root|home|ui)_(base_)?ur[il]$`)
)

// leadAddress overrides a setting that has an address of this machine, and adds the database that it leads to.
func (c *connector) leadAddress(name string) {
	v := c.valueOf(name)
	_, set := c.Env[name]
	if set || v.text == "" || provided.MatchString(strings.ToUpper(name)) || listenVariable.MatchString(name) ||
		forBrowser.MatchString(name) || !c.isRead(name) && !v.loaded && !connectsLocally.MatchString(v.text) {
		return
	}
	if isOwnSite(name, v.text, c.Port) {
		return
	}
	if match := hostVariable.FindStringSubmatch(name); match != nil && localHost.MatchString(v.text) {
		c.leadHost(name, match[1])
		return
	}
	l, found := c.network.lead(name, v.text, c.DependsOn)
	if !found && ofPeer.MatchString(name) {
		l, found = c.peers.lead(name, v.text, nil)
	}
	switch {
	case found && (issuer.MatchString(name) || l.copied && v.private), !found && c.isStranded(name, v):
		c.stranded = append(c.stranded, use{name: name, place: v.place})
	case found:
		c.dependOn(l.database)
		if !c.isUsual(name, l) {
			c.Env[name] = l.text
		}
	}
}

// isOwnSite reports whether a variable has the address at which a browser opens the application with this port.
func isOwnSite(name, text string, port int) bool {
	match := localURL.FindStringSubmatch(text)
	return match != nil && number(match[1]) == port && ofSite.MatchString(name)
}

// isStranded reports whether a file leads a client to a port of this machine that no service publishes. A default in
// the code can belong to a feature that is off.
func (c *connector) isStranded(name string, v value) bool {
	address := bareAddress.FindStringSubmatch(v.text)
	if address == nil && !ofSite.MatchString(name) {
		address = localURL.FindStringSubmatch(v.text)
	}
	return c.values[name].text != "" && c.isRead(name) &&
		(connectsLocally.MatchString(v.text) || address != nil && number(address[1]) != c.Port)
}

// isUsual reports whether a variable has this value without a setting, or one that is as good.
func (c *connector) isUsual(name string, l lead) bool {
	if !c.isGiven(name) {
		return false
	}
	if c.kind == project.KindSpringBoot && strings.HasPrefix(l.text, "jdbc:") { // the usual one has all members
		return strings.Contains(l.text, "$(PGDATABASE)")
	}
	return strings.Replace(l.text, "postgres:", "postgresql:", 1) == usualURLs[name]
}

// leadHost overrides a variable with only the name of this machine, and the one with its port.
func (c *connector) leadHost(name, prefix string) {
	portName := prefix + "PORT"
	if _, found := c.values[prefix+"Port"]; found {
		portName = prefix + "Port"
	}
	port := c.valueOf(portName).text
	switch {
	case port != "":
	case strings.Contains(strings.ToUpper(name), "REDIS"):
		port = "6379"
	case ofPostgres.MatchString(prefix) && c.needs(naming.Postgres):
		port = "5432"
	}
	to, found := c.network.at(port)
	// Laravel's example has the settings of all databases that it can use.
	if !found || to.database != "" && !c.needs(to.database) && !c.network.has(to.database) {
		return
	}
	c.dependOn(to.database)
	if to.database == "" || !c.isGiven(name) {
		c.Env[name] = to.host
	}
	if c.valueOf(portName).text != "" && (to.database == "" || !c.isGiven(portName)) {
		c.Env[portName] = to.port
	}
	if to == postgresTarget && ofPostgres.MatchString(prefix) {
		c.leadLogin(prefix)
	}
}

// leadLogin overrides the login beside a host of PostgreSQL, such as SHOP_DB_USER beside SHOP_DB_HOST.
func (c *connector) leadLogin(prefix string) {
	for _, name := range c.names() {
		part, beside := strings.CutPrefix(name, prefix)
		usual := "DB_" + strings.ToUpper(part)
		if beside && postgresVariable.MatchString(usual) && !c.isGiven(name) && c.valueOf(name).text != "" {
			c.Env[name] = c.loginPart(usual, c.valueOf(name).text)
		}
	}
}

// isForService reports whether the name of a variable says that it has the address of a service, as MEMCACHED_URL does.
func (c *connector) isForService(name string) bool {
	match := serviceVariable.FindStringSubmatch(strings.ToLower(name))
	return match != nil && slices.ContainsFunc(c.network.Apps, func(app project.App) bool {
		return strings.Contains(strings.Replace(app.Image, "/opensearch", "/elasticsearch", 1), match[1])
	})
}

func (c *connector) dependOn(database string) {
	if database != "" && !slices.Contains(c.DependsOn, database) {
		c.DependsOn = append(c.DependsOn, database)
	}
}
