package consent

import (
	"os"
	"slices"

	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
)

// Unattended is a variable for commands that pawskind starts with --yes. They get no consent.
const Unattended = "PAWSKIND_UNATTENDED"

// Question asks the user for what a project wants.
type Question struct {
	Wants []Want
	// Held returns what the cluster of an earlier release has already. It can be nil.
	Held func() []Want
	// Confirm returns an error unless the user agrees.
	Confirm func(question string) error
	// Notify says that the answer cannot be stored.
	Notify func(format string, args ...any)
}

// Ask asks for those wants that the user has not agreed to yet, stores the answer, and returns all that is allowed.
func (q Question) Ask(c *project.Config) (Grant, error) {
	stored := readAnswer(c)
	added := Open(q.Wants, stored.Agreed)
	open := added
	if len(open) > 0 && q.Held != nil {
		open = Open(open, q.Held())
	}
	if len(open) > 0 {
		question := "This project wants more than its own folder:\n"
		for _, want := range open {
			question += "  - " + want.String() + ".\n" // an error has it all in one line
		}
		if os.Getenv(Unattended) != "" {
			return Grant{}, problem.New(problem.NotConfirmed, "%s", question).Do("Run pawskind up in a terminal")
		}
		if err := q.Confirm(question + "Agree only if you trust its files. Continue?"); err != nil {
			return Grant{}, err
		}
	}
	agreed := slices.Concat(stored.Agreed, added)
	if len(added) > 0 || stored.earlier != "" {
		if err := stored.replace(c, agreed); err != nil {
			unstored.Store(c.Root, agreed)
			q.Notify("Your answer cannot be stored, so the next start asks again: %s", err)
		}
	}
	return grantOf(c, agreed), nil
}

// Given returns what a project may use without a further question.
func Given(c *project.Config) Grant { return grantOf(c, readAnswer(c).Agreed) }

func grantOf(c *project.Config, agreed []Want) Grant {
	g := Grant{
		own: []string{repositoryOf(project.Resolve(c.Root))}, agreed: slices.Clone(agreed),
		private: c.Private(), config: c,
	}
	if c.ByUser("dataDir") || isUsual(c) {
		g.agreed = append(g.agreed, Want{Kind: Data, What: project.Resolve(c.DataDir)})
	}
	if c.ByUser("auditPolicy") {
		g.agreed = append(g.agreed, Want{Kind: File, What: project.Resolve(c.AuditPolicy)})
	}
	return g
}
