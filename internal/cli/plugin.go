package cli

import (
	"path/filepath"
	"regexp"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// asPlugin makes all texts name the commands as users of a kubectl plugin call them: 'kubectl pawskind up'. It does
// nothing for a program that is not called kubectl-NAME.
func (r *root) asPlugin(c *cobra.Command, program string) {
	plugin, found := strings.CutPrefix(filepath.Base(program), "kubectl-")
	if !found {
		return
	}
	name := "kubectl " + plugin
	c.Annotations = map[string]string{cobra.CommandDisplayNameAnnotation: name}
	c.CompletionOptions.HiddenDefaultCmd = true // shells complete a plugin by another program
	words := []string{"help", "--help"}
	for _, sub := range c.Commands() {
		words = append(words, sub.Name())
	}
	called := regexp.MustCompile(`\bpawskind (` + strings.Join(words, "|") + `)\b`)
	r.ui.Rename = func(text string) string { return called.ReplaceAllString(text, name+" $1") }
	renameTexts(c, r.ui.Rename)
}

func renameTexts(c *cobra.Command, rename func(string) string) {
	c.Short, c.Long, c.Example = rename(c.Short), rename(c.Long), rename(c.Example)
	c.LocalFlags().VisitAll(func(f *pflag.Flag) { f.Usage = rename(f.Usage) })
	for _, sub := range c.Commands() {
		renameTexts(sub, rename)
	}
}
