package cli

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"sigs.k8s.io/yaml"
)

// offers lists what users can write against this version, one thing a line: commands, flags with their defaults, keys,
// variables, make targets, error codes, fields of JSON output, of the resource and of Helm's values, and exported
// names.
func offers(t *testing.T, repository string) []string {
	t.Helper()
	o := &offerList{}
	o.command((&root{ui: NewUI(false)}).command())
	read := func(name string) string {
		text, err := os.ReadFile(filepath.Join(repository, name))
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	for _, match := range regexp.MustCompile(`(?m)^([a-z][\w-]*):.*##`).FindAllStringSubmatch(read("Makefile"), -1) {
		o.add("target %s", match[1])
	}
	row := regexp.MustCompile("(?m)^\\| `([^`]+)` \\| `?([^`|]+?)`? \\| ([^|]*?) \\|")
	for _, match := range row.FindAllStringSubmatch(read("docs/reference/pawskind-yaml.md"), -1) {
		o.add("key %s, variable %s, default %s", match[1], match[2], match[3])
	}
	for _, match := range row.FindAllStringSubmatch(read("docs/contracts/error-codes.md"), -1) {
		o.add("code %s of %s, exit status %s", match[1], match[2], match[3])
	}
	schemas, err := filepath.Glob(filepath.Join(repository, "docs/contracts/*.schema.json"))
	if err != nil || len(schemas) == 0 {
		t.Fatal("no schemas", err)
	}
	for _, file := range schemas {
		name := strings.TrimSuffix(filepath.Base(file), ".schema.json")
		o.schema("output of "+name, "", parse(t, read("docs/contracts/"+filepath.Base(file))), true)
	}
	definition := parse(t, read("config/crd/bases/paws360.io_pawsenvironments.yaml"))
	version := definition["spec"].(map[string]any)["versions"].([]any)[0].(map[string]any)
	o.schema("resource", "", version["schema"].(map[string]any)["openAPIV3Schema"].(map[string]any), false)
	o.values("", parse(t, read("charts/pawskind/values.yaml")))
	o.exported(t, filepath.Join(repository, "api/v1alpha1"))
	slices.Sort(o.lines)
	return slices.Compact(o.lines)
}

func parse(t *testing.T, text string) map[string]any {
	t.Helper()
	var parsed map[string]any
	if err := yaml.Unmarshal([]byte(text), &parsed); err != nil {
		t.Fatal(err)
	}
	return parsed
}

type offerList struct{ lines []string }

func (o *offerList) add(format string, args ...any) {
	o.lines = append(o.lines, strings.TrimSpace(strings.ReplaceAll(fmt.Sprintf(format, args...), "\n", " ")))
}

func (o *offerList) command(c *cobra.Command) {
	name := c.CommandPath()
	o.add("command %s", name)
	for _, alias := range c.Aliases {
		o.add("alias %s of %s", alias, name)
	}
	c.LocalFlags().VisitAll(func(f *pflag.Flag) {
		o.add("flag %s --%s %s=%s", name, f.Name, f.Value.Type(), f.DefValue)
		if f.Shorthand != "" {
			o.add("flag %s -%s is --%s", name, f.Shorthand, f.Name)
		}
	})
	for _, sub := range c.Commands() {
		o.command(sub)
	}
}

// schema lists the fields of a JSON schema. Users read outputs, and write the resource: there, an optional field has to
// stay optional.
func (o *offerList) schema(kind, at string, s map[string]any, output bool) {
	required, _ := s["required"].([]any)
	properties, _ := s["properties"].(map[string]any)
	for name, value := range properties {
		field, ok := value.(map[string]any)
		if !ok {
			continue
		}
		path := strings.TrimPrefix(at+"."+name, ".")
		o.add("%s: %s is %v", kind, path, field["type"])
		if !output {
			if !slices.Contains(required, any(name)) {
				o.add("%s: %s is optional", kind, path)
			}
			if field["default"] != nil {
				text, _ := json.Marshal(field["default"])
				o.add("%s: %s has the default %s", kind, path, text)
			}
			values, _ := field["enum"].([]any)
			for _, one := range values {
				o.add("%s: %s can be %v", kind, path, one)
			}
		}
		o.schema(kind, path, field, output)
	}
	for key, suffix := range map[string]string{"items": "[]", "additionalProperties": ".*"} {
		if inner, ok := s[key].(map[string]any); ok {
			o.schema(kind, at+suffix, inner, output)
		}
	}
}

func (o *offerList) values(at string, value any) {
	if fields, ok := value.(map[string]any); ok && len(fields) > 0 {
		for name, field := range fields {
			o.values(strings.TrimPrefix(at+"."+name, "."), field)
		}
		return
	}
	text, _ := json.Marshal(value)
	o.add("value %s: %s", at, text)
}

// exported lists the exported names of a Go package, with the fields of its types.
func (o *offerList) exported(t *testing.T, folder string) {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(folder, "*.go"))
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for _, declaration := range parsed.Decls {
			switch d := declaration.(type) {
			case *ast.FuncDecl:
				if d.Name.IsExported() && d.Recv == nil {
					o.add("go func %s.%s", parsed.Name, d.Name)
				}
			case *ast.GenDecl:
				for _, spec := range d.Specs {
					o.spec(parsed.Name.Name, spec)
				}
			}
		}
	}
}

func (o *offerList) spec(pkg string, spec ast.Spec) {
	switch s := spec.(type) {
	case *ast.ValueSpec:
		for _, name := range s.Names {
			if name.IsExported() {
				o.add("go value %s.%s", pkg, name)
			}
		}
	case *ast.TypeSpec:
		if !s.Name.IsExported() {
			return
		}
		o.add("go type %s.%s", pkg, s.Name)
		if fields, ok := s.Type.(*ast.StructType); ok {
			for _, field := range fields.Fields.List {
				for _, name := range field.Names {
					o.add("go field %s.%s.%s", pkg, s.Name, name)
				}
			}
		}
	}
}
