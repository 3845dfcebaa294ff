package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/cli"
)

// The dashboard shows the running stack, moves the leadership, and goes back to the moment before.
func TestDashboard_OfTheRunningStack(t *testing.T) {
	in(t, alone)
	before, _ := report(t)
	program := filepath.Join(checkout, "bin/pawskind")
	c := exec.CommandContext(t.Context(), program, "dashboard", "--browser=false", "-o", "json")
	c.Dir = home
	out, err := c.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, c.Start())
	t.Cleanup(func() {
		_ = c.Process.Kill()
		_ = c.Wait()
	})
	var opened cli.DashboardResult
	require.NoError(t, json.NewDecoder(out).Decode(&opened))

	ctx, cancel := context.WithTimeout(openBrowser(t), 3*time.Minute)
	defer cancel()
	await := func(what, expression string) {
		t.Helper()
		eventually(t, time.Minute, what, func() bool {
			found, err := chromedp.Run(ctx, chromedp.Evaluate[bool]("Boolean("+expression+")"))
			return err == nil && found
		})
	}
	leads := func(member string) string {
		return "document.querySelector('[aria-label=PostgreSQL] .leads')?.closest('.member').innerText.includes('" +
			member + "')"
	}
	click := func(button string) {
		t.Helper()
		expression := fmt.Sprintf("[...document.querySelectorAll('button')].find((b) => b.innerText.includes(%q))", button)
		await(button, expression)
		_, err := chromedp.Run(ctx, chromedp.Evaluate[bool](expression+".click() || true"))
		require.NoError(t, err)
	}
	require.NoError(t, chromedp.Do(ctx, chromedp.EmulateViewport(1400, 900), chromedp.Navigate(opened.URL)))
	await("the leader", leads(before.Leader))
	await("the past", "document.querySelector('.band')")

	next := "patroni-1"
	if before.Leader == next {
		next = "patroni-2"
	}
	click(next)
	click("Make leader")
	await("the command", "document.querySelector('dialog code').innerText == 'pawskind postgres switchover --to "+next+"'")
	_, err = chromedp.Run(ctx, chromedp.Evaluate[bool]("document.querySelector('dialog button.main').click() || true"))
	require.NoError(t, err)
	await("the new leader", leads(next))
	await("the end of the command", "document.querySelector('dialog').innerText.includes('Done.')")
	click("Close")
	await("the election on the time axis", "document.querySelectorAll('.band.leading').length > 2")
	click("Earlier event")
	click("Earlier event")
	await("a moment of the past", "document.querySelector('.past')")
	picture, err := chromedp.Run(ctx, chromedp.FullScreenshot(100))
	require.NoError(t, err)
	keep(t, "dashboard.png", picture)

	address, _, _ := strings.Cut(opened.URL, "/open")
	for path, complete := range map[string]string{
		"/logs":      "document.querySelectorAll('[role=option]').length > 10 && document.querySelector('.bars .all')",
		"/resources": "document.querySelectorAll('tbody tr').length > 12",
		"/data":      "document.querySelectorAll('section').length == 2",
	} {
		require.NoError(t, chromedp.Do(ctx, chromedp.Navigate(address+path)))
		await(path, complete)
	}
}
