package rig

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"
)

// App is a test app. It listens on port 3000, and reads DATABASE_URL or REDIS_URL.
type App struct {
	// Name is unique among all test apps.
	Name string `json:"-"`
	// Files has its sources with a Dockerfile, by path.
	Files map[string]string `json:"-"`

	// The rest is from its case.yaml, which is optional.

	// Worker is the command of a second service with the same image.
	Worker []string `json:"worker"`
	// Environment replaces variables. SPACE and NUMBER stand for its databases of PostgreSQL and Redis.
	Environment map[string]string `json:"environment"`
	// Limit is for an app that needs more time to recover than a test gives by default.
	Limit metav1.Duration `json:"limit"`
	// Source is the report that it rebuilds, with its Library, what it says, and what sets it off.
	Source  string `json:"source"`
	Library string `json:"library"`
	Report  string `json:"report"`
	Trigger string `json:"trigger"`
	// Finds matches the kind and the cause of the finding that is right, such as "hung no-timeout".
	Finds string `json:"finds"`
	// Note is the cause of a note that it has to get.
	Note string `json:"note"`
}

// ReadApp reads an app from folders. The files of a later one replace those of an earlier one.
func ReadApp(name string, folders ...string) (App, error) {
	app := App{Name: name, Files: map[string]string{}}
	for _, folder := range folders {
		entries, err := os.ReadDir(folder)
		if err != nil {
			return app, err
		}
		// Of the folders, only src belongs to an app. The others are variants.
		entries = slices.DeleteFunc(entries, func(e fs.DirEntry) bool { return e.IsDir() && e.Name() != "src" })
		for _, entry := range entries {
			err = errors.Join(err, fs.WalkDir(os.DirFS(folder), entry.Name(), func(path string, e fs.DirEntry, err error) error {
				if err != nil || e.IsDir() {
					return err
				}
				content, err := os.ReadFile(filepath.Join(folder, path))
				app.Files[path] = string(content)
				return err
			}))
		}
		if err != nil {
			return app, err
		}
	}
	err := yaml.UnmarshalStrict([]byte(app.Files["case.yaml"]), &app)
	delete(app.Files, "case.yaml")
	return app, err
}

// Write writes its sources into a folder.
func (a App) Write(folder string) (err error) {
	for path, content := range a.Files {
		file := filepath.Join(folder, path)
		err = errors.Join(err, os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, []byte(content), 0o644))
	}
	return err
}

// Reads reports whether its sources name a variable.
func (a App) Reads(variable string) bool {
	return a.Environment[variable] != "" || slices.ContainsFunc(slices.Collect(maps.Values(a.Files)),
		func(content string) bool { return strings.Contains(content, variable) })
}

// Variables returns its variables for a database of PostgreSQL, and one of Redis.
func (a App) Variables(space string, number int) map[string]string {
	variables := map[string]string{
		"DATABASE_URL": "postgresql://shop:shop-secret@db:5432/SPACE", "REDIS_URL": "redis://cache:6379/NUMBER",
	}
	maps.DeleteFunc(variables, func(name, _ string) bool { return !a.Reads(name) })
	maps.Copy(variables, a.Environment)
	for name, value := range variables {
		variables[name] = strings.NewReplacer("SPACE", space, "NUMBER", fmt.Sprint(number)).Replace(value)
	}
	return variables
}

// Requests returns the text of its .http file for an address: its own orders.http, or one order with a mark.
func (a App) Requests(address string) string {
	return strings.ReplaceAll(cmp.Or(a.Files["orders.http"],
		"POST http://app/orders\nContent-Type: application/json\n\n{\"id\": \"{{$uuid}}\"}\n"),
		"http://app/", "http://"+address+"/")
}
