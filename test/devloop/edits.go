package devloop

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/chromedp/chromedp"
)

// Editor edits the sample apps of a project and sees the results in a browser.
type Editor struct {
	// Project is the folder with the copies.
	Project string
	// Page is the address of the frontend, and Visitor requests the backend.
	Page    string
	Visitor *Visitor

	edits int
	// last are the texts that the last edits have put in place of the original ones.
	last map[string]string
}

// typed is what the browser's user has typed. A page that reloads loses it.
const typed = "a name that is not sent yet"

const field = `main form input[name="student"]`

// Browser opens the frontend in a headless browser.
func (e *Editor) Browser(ctx context.Context) (context.Context, context.CancelFunc, error) {
	options := append(chromedp.DefaultExecAllocatorOptions[:],
		chromedp.NoSandbox, chromedp.DisableGPU,
		chromedp.Flag("disable-background-networking", true), chromedp.Flag("disable-quic", true),
		chromedp.Flag("disable-component-update", true), chromedp.Flag("disable-sync", true))
	allocator, stop := chromedp.NewExecAllocator(ctx, options...)
	browser, closeBrowser := chromedp.NewContext(allocator)
	end := func() { closeBrowser(); stop() }
	err := chromedp.Do(browser, chromedp.Navigate(e.Page), chromedp.WaitVisible(chromedp.CSS(field)))
	if err == nil {
		// React has taken the form over. Before, the page would miss an edit.
		err = e.await(browser, "Object.keys(document.querySelector('main form') ?? {}).some((k) => k.startsWith('__react'))")
	}
	if err == nil {
		err = chromedp.Do(browser, chromedp.SendKeys(chromedp.CSS(field), typed))
	}
	if err != nil {
		end()
		return nil, nil, fmt.Errorf("open %s: %w", e.Page, err)
	}
	return browser, end, nil
}

func (e *Editor) await(browser context.Context, expression string) error {
	ctx, cancel := context.WithTimeout(browser, 30*time.Second)
	defer cancel()
	if _, err := chromedp.Run(ctx, chromedp.Poll[bool](expression)); err != nil {
		return fmt.Errorf("wait for %s: %w", expression, err)
	}
	return nil
}

// edit replaces texts of a file. They are pairs: the original text and the new one, with a number for each edit.
func (e *Editor) edit(file string, texts ...string) error {
	if e.last == nil {
		e.last = map[string]string{}
	}
	e.edits++
	var now []string
	for i := 0; i < len(texts); i += 2 {
		original := texts[i]
		fresh := fmt.Sprintf(texts[i+1], e.edits)
		now = append(now, cmp.Or(e.last[original], original), fresh)
		e.last[original] = fresh
	}
	return Replace(filepath.Join(e.Project, "apps", file), now...)
}

// ClientComponent edits a component that runs in the browser. It returns the time until the open page shows the edit,
// with what its user has typed.
func (e *Editor) ClientComponent(browser context.Context) (time.Duration, error) {
	return e.component(browser, "frontend/src/app/enrol-form.tsx", "Enrol a student", "Enrol a student (%d)")
}

// ServerComponent edits a component that runs on the server.
func (e *Editor) ServerComponent(browser context.Context) (time.Duration, error) {
	return e.component(browser, "frontend/src/app/page.tsx", "<span>Courses</span>", "<span>Courses (%d)</span>")
}

func (e *Editor) component(browser context.Context, file, original, text string) (time.Duration, error) {
	began := time.Now()
	if err := e.edit(file, original, text); err != nil {
		return 0, err
	}
	shown := fmt.Sprintf(`document.body.innerText.includes("(%d)")`, e.edits)
	if err := e.await(browser, shown); err != nil {
		return 0, err
	}
	took := time.Since(began)
	return took, e.await(browser, fmt.Sprintf("document.querySelector(%q).value === %q", field, typed))
}

// JavaMethod edits a method of the backend that answers requests. It returns the time until an answer has the edit.
func (e *Editor) JavaMethod() (time.Duration, error) { return e.javaClass(header...) }

// JavaField edits a field, too, for which the backend has to restart.
func (e *Editor) JavaField() (time.Duration, error) {
	const field = `private static final String CACHE = "courses";`
	return e.javaClass(append([]string{field, field + ` private static final int EDIT = %d;`}, header...)...)
}

func (e *Editor) javaClass(texts ...string) (time.Duration, error) {
	began := time.Now()
	if err := e.edit(controller, texts...); err != nil {
		return 0, err
	}
	err := e.AwaitJavaClass(time.Minute)
	return time.Since(began), err
}

// AwaitJavaClass waits until an answer has the last edit of the controller.
func (e *Editor) AwaitJavaClass(timeout time.Duration) error {
	return e.Visitor.AwaitHeader("X-Edit", fmt.Sprint(e.edits), timeout)
}

// SaveJavaClass edits the controller.
func (e *Editor) SaveJavaClass() error { return e.edit(controller, header...) }

const controller = "backend/src/main/java/io/paws360/backend/courses/CourseController.java"

// header adds a header with the number of the edit to the controller's answers.
var header = []string{
	`.header("X-Cache", answer.source().name())`,
	`.header("X-Cache", answer.source().name()).header("X-Edit", "%d")`,
}

// AddMigration saves a third migration of the backend.
func (e *Editor) AddMigration() error {
	file := filepath.Join(e.Project, "apps/backend/db/migrations/V3__add_rooms.sql")
	return os.WriteFile(file, []byte("CREATE TABLE rooms (id int);\nALTER TABLE courses ADD room int;\n"), 0o644)
}
