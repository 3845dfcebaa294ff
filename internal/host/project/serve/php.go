package serve

import (
	"path"
	"regexp"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
)

// documentRoots are the usual folders of the pages, the most likely one first.
var documentRoots = []string{"public", "web", "htdocs", "html", "www", "."}

// herokuPHP matches the servers of Heroku in a Procfile, with the folder of the pages.
var herokuPHP = regexp.MustCompile(`heroku-php-(?:apache2|nginx)\b.*?(?:\s([\w./-]+))?$`)

// findPHP finds a PHP application by its index.php. Apache serves it.
func findPHP(s Sources) (Server, bool) {
	server := Server{Kind: project.KindPHP, Marker: s.first("composer.json"), Folder: ".", Port: 8080}
	root := ""
	for _, folder := range documentRoots {
		if root == "" && s.Has(path.Join(folder, "index.php")) {
			root = folder
		}
	}
	if command, at := s.process("web"); server.Marker != "" && command != "" {
		match := herokuPHP.FindStringSubmatch(command)
		if match == nil {
			return server.commanded(command, at), true
		}
		root = path.Clean(match[1])
	}
	if root == "" {
		return server, false
	}
	if server.Marker == "" {
		server.Marker = path.Join(root, "index.php")
	}
	server.Start = "DOCUMENT_ROOT=$PWD/" + root + " apache2 -D FOREGROUND -f /usr/local/lib/pawskind/apache.conf"
	packages := s.read("composer.json")
	switch {
	case s.Has("artisan"):
		server.Prepare = []string{
			"[ -f .env ] || { cp .env.example .env && php artisan key:generate --force; }",
			"mkdir -p database && touch database/database.sqlite && php artisan migrate --force",
		}
	case strings.Contains(packages, "doctrine-migrations-bundle"):
		server.Prepare = []string{"php bin/console doctrine:migrations:migrate --no-interaction --allow-no-migration"}
	}
	if s.Has("artisan") || strings.Contains(packages, "symfony/") || strings.Contains(packages, "slim/slim") {
		server.Start += " -D FRONT"
	}
	return server, true
}
