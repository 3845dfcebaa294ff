package cli

import (
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/command/secrets/generate"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/secrets"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/problem"
)

// SecretsResult is the output of the secrets commands. It contains names, never values.
type SecretsResult struct {
	File string `json:"file"`
	// Generated are the secrets that this command has generated.
	Generated []string `json:"generated,omitempty"`
	// Valid are the secrets in the file.
	Valid []string `json:"valid,omitempty"`
	// Rotated are the secrets with new values.
	Rotated []string `json:"rotated,omitempty"`
	Seconds float64  `json:"seconds,omitempty"`
}

// SecretsGen generates the missing secrets.
func (a *App) SecretsGen() error {
	missing, err := generate.Missing(a.Config, a.Note)
	if err != nil {
		return err
	}
	file := a.Config.SecretsFile()
	result := SecretsResult{File: file, Generated: missing, Valid: naming.RequiredKeys()}
	return a.Show(result, func(out io.Writer) {
		if len(missing) == 0 {
			_, _ = fmt.Fprintf(out, "%s %s has all %d secrets; nothing was changed.\n", a.Symbol("✓", "OK"),
				project.Relative(file), len(result.Valid))
			return
		}
		_, _ = fmt.Fprintf(out, "%s Generated %d secrets in %s: %s\n", a.Symbol("✓", "OK"), len(missing),
			project.Relative(file), strings.Join(missing, ", "))
	})
}

// SecretsValidate reports missing and weak secrets.
func (a *App) SecretsValidate() error {
	if err := generate.Protect(a.Config, a.Note); err != nil {
		return err
	}
	file := a.Config.SecretsFile()
	if err := secrets.Check(file); err != nil {
		return err
	}
	result := SecretsResult{File: file, Valid: naming.RequiredKeys()}
	return a.Show(result, func(out io.Writer) {
		_, _ = fmt.Fprintf(out, "%s %s has all %d secrets.\n", a.Symbol("✓", "OK"), project.Relative(file), len(result.Valid))
		if a.Verbose {
			for _, key := range result.Valid {
				_, _ = fmt.Fprintf(out, "  %s\n", key)
			}
		}
	})
}

// SecretsShow prints one secret. On a terminal it asks first.
func (a *App) SecretsShow(name string) error {
	if a.Format != Text {
		return problem.New(problem.Usage, "secrets show prints only the value and has no -o")
	}
	secret, err := generate.Value(a.Config, a.Note, name)
	if err != nil {
		return err
	}
	if out, ok := a.Out.(*os.File); ok && isTerminal(out) &&
		!a.Confirm("This will show "+name+" on the screen. Continue?") {
		return problem.New(problem.Interrupted, "nothing was shown")
	}
	_, err = fmt.Fprintln(a.Out, secret)
	return err
}

// SecretNames returns the names of secrets for shell completion. With own it includes the user's
// own.
func (a *App) SecretNames(own bool) []string {
	known := naming.RequiredKeys()
	if values, err := secrets.Read(a.Config.SecretsFile()); err == nil && own {
		for _, key := range secrets.Names(values) {
			if !slices.Contains(known, key) {
				known = append(known, key)
			}
		}
	}
	return known
}
