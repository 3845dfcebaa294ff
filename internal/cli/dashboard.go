package cli

import (
	"bufio"
	"context"
	"fmt"
	"io"

	"github.com/paws360/pawskind/internal/command/dashboard"
)

// DashboardResult is the output of dashboard.
type DashboardResult struct {
	// URL is a link that opens the dashboard once.
	URL string `json:"url"`
}

// Dashboard serves the dashboard until the context ends. With browse, it opens a browser.
func (a *App) Dashboard(ctx context.Context, o dashboard.Options, port int, browse bool) error {
	server, err := dashboard.New(o, port)
	if err != nil {
		return err
	}
	link := server.Link()
	if err := a.showLink(link); err != nil {
		return err
	}
	if browse {
		forget, err := dashboard.Browse(link, a.Config.Local())
		if err != nil {
			a.Note("No browser was opened: %s", err)
		}
		defer forget()
	}
	if a.Asks {
		a.Note("The link works once. Press Enter for another one, or Ctrl-C to end the dashboard.")
		go func() {
			for lines := bufio.NewScanner(a.In); lines.Scan(); {
				_ = a.showLink(server.Link())
			}
		}()
	}
	return server.Serve(ctx)
}

func (ui *UI) showLink(link string) error {
	return ui.Show(DashboardResult{link}, func(out io.Writer) { _, _ = fmt.Fprintln(out, link) })
}
