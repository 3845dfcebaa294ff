package e2e

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// openBrowser starts a real browser, and returns the context of a tab.
func openBrowser(t *testing.T) context.Context {
	t.Helper()
	options := append(chromedp.DefaultExecAllocatorOptions[:],
		chromedp.NoSandbox, chromedp.DisableGPU, chromedp.WSURLReadTimeout(longTimeout),
		chromedp.Flag("disable-background-networking", true), chromedp.Flag("disable-quic", true),
		chromedp.Flag("disable-component-update", true), chromedp.Flag("disable-sync", true))
	allocator, stop := chromedp.NewExecAllocator(t.Context(), options...)
	t.Cleanup(stop)
	tab, closeTab := chromedp.NewContext(allocator)
	t.Cleanup(closeTab)
	// The browser ends with the context of its first action. Started here, it can still be read after a timeout.
	require.NoError(t, chromedp.Do(tab))
	return tab
}

// A real browser loads the list of courses and enrols a student. This involves the frontend, the
// backend, Redis and PostgreSQL.
func TestBrowserEnrols(t *testing.T) {
	in(t, adds)
	browser := openBrowser(t)
	ctx, cancel := context.WithTimeout(browser, longTimeout)
	defer cancel()

	student := fmt.Sprintf("Student %d", time.Now().UnixNano())
	err := chromedp.Do(ctx,
		chromedp.Navigate(fmt.Sprintf("http://127.0.0.1:%d/", frontendPort)),
		chromedp.WaitVisible(chromedp.CSS("main form")),
		chromedp.SendKeys(chromedp.CSS(`main form input[name="student"]`), student),
		chromedp.Click(chromedp.CSS(`main form button[type="submit"]`)),
	)
	if err != nil {
		shown, cancel := context.WithTimeout(browser, 10*time.Second)
		defer cancel()
		text, readErr := chromedp.Run(shown, chromedp.Evaluate[string]("document.body.innerText"))
		require.NoError(t, err, "the page shows %q (%v)", text, readErr)
	}
	// If the page's script is not ready yet, the form loads a new page, which would end a chromedp.Poll.
	eventually(t, longTimeout, "the page shows the enrolment", func() bool {
		text, err := chromedp.Run(ctx, chromedp.Evaluate[string]("document.body.innerText"))
		return err == nil && strings.Contains(text, student)
	})
	picture, err := chromedp.Run(ctx, chromedp.FullScreenshot(100))
	require.NoError(t, err)
	keep(t, "frontend.png", picture)
	var rows int
	require.NoError(t,
		database(t).QueryRow(t.Context(), "SELECT count(*) FROM enrolments WHERE student = $1", student).Scan(&rows))
	require.Equal(t, 1, rows, "the enrolment is in the database")
}
