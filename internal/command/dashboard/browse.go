package dashboard

import (
	"errors"
	"html/template"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"

	"github.com/paws360/pawskind/internal/host/confined"
)

// redirect is a page that opens a link.
var redirect = template.Must(template.New("redirect").Parse(`<!doctype html>
<meta charset="utf-8">
<meta http-equiv="refresh" content="0; url={{.}}">
<title>pawskind</title>
`))

// Browse opens a link in the user's browser. The browser gets it in a file of the folder, because all users of the
// machine can read the arguments of a process. The returned function deletes the file.
func Browse(link, folder string) (forget func(), err error) {
	forget = func() {}
	program := browser()
	if program == "" {
		return forget, errors.New("there is no desktop")
	}
	if err := confined.MkdirAll(folder, 0o755); err != nil {
		return forget, err
	}
	name := filepath.Join(folder, "dashboard.html")
	_ = confined.Remove(name) // it can have other permissions
	file, err := confined.OpenFile(name, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return forget, err
	}
	forget = func() { _ = confined.Remove(name) }
	if err := errors.Join(redirect.Execute(file, link), file.Close()); err != nil {
		return forget, err
	}
	command := exec.Command(program, name)
	if err := command.Start(); err != nil {
		return forget, err
	}
	go func() { _ = command.Wait() }()
	return forget, nil
}

// browser returns the program that opens files, or nothing without a desktop.
func browser() string {
	switch {
	case runtime.GOOS == "darwin":
		return "open"
	case os.Getenv("DISPLAY")+os.Getenv("WAYLAND_DISPLAY") == "":
		return ""
	}
	program, _ := exec.LookPath("xdg-open")
	return program
}
