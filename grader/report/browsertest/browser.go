// Package browsertest drives Chromium for tests of the generated pages.
package browsertest

import (
	"context"
	"flag"
	"fmt"
	"iter"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
)

var screenshots = flag.String("screenshots", "", "write pictures of the pages to this folder")

// Tab is a browser tab with its console messages.
type Tab struct {
	context.Context
	console iter.Seq2[chromedp.ConsoleMessage, error]
}

// Start starts Chromium. It skips the test if Chromium is not installed.
func Start(t *testing.T) context.Context {
	t.Helper()
	path := chromium()
	if path == "" {
		t.Skip("no Chromium on PATH: skipping the browser test")
	}
	options := append(chromedp.DefaultExecAllocatorOptions[:],
		chromedp.ExecPath(path), chromedp.NoSandbox, chromedp.DisableGPU, chromedp.UserDataDir(t.TempDir()),
		chromedp.Flag("disable-quic", true), chromedp.Flag("disable-component-update", true),
		chromedp.Flag("disable-smooth-scrolling", true), // Keys that scroll then act at once, even on a busy machine.
		chromedp.WindowSize(1280, 900), chromedp.StartTimeout(maxVisit))
	allocator, stop := chromedp.NewExecAllocator(t.Context(), options...)
	t.Cleanup(stop)
	browser, closeBrowser := chromedp.NewContext(allocator)
	t.Cleanup(closeBrowser)
	if err := chromedp.Do(browser); err != nil {
		t.Fatalf("start Chromium: %v", err)
	}
	return browser
}

// maxVisit is the timeout for everything that a test does in a tab.
const maxVisit = 5 * time.Minute

// NewTab opens a tab in the browser that Start returned.
func NewTab(t *testing.T, browser context.Context) Tab {
	t.Helper()
	tab, closeTab := chromedp.NewContext(browser)
	t.Cleanup(closeTab)
	if err := chromedp.Do(tab); err != nil {
		t.Fatalf("open a tab: %v", err)
	}
	limited, cancel := context.WithTimeout(tab, maxVisit)
	t.Cleanup(cancel)
	return Tab{limited, chromedp.Console(limited)}
}

func chromium() string {
	for _, name := range []string{"chromium", "chromium-browser", "google-chrome", "chrome"} {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	return ""
}

// CheckQuiet fails the test if any page in the tab has written to the browser's console. A script error, a violation of the
// Content-Security-Policy and a script that a test tried to inject would all show up there.
func (b Tab) CheckQuiet(t *testing.T) {
	t.Helper()
	const end = "the test ends here"
	b.Open(t, "about:blank")
	Value[bool](t, b, `console.log("`+end+`"), true`)
	for message, err := range b.console {
		if err != nil {
			t.Fatal(err)
		}
		if message.Text == end {
			return
		}
		t.Errorf("the console says: %s %s", message.Type, message.Text)
	}
}

// Do runs actions in the tab.
func (b Tab) Do(t *testing.T, actions ...chromedp.Action[chromedp.Void]) {
	t.Helper()
	if err := chromedp.Do(b, actions...); err != nil {
		t.Fatal(err)
	}
}

// Open loads a page and waits until it is complete. It polls the page because chromedp.Navigate can
// return too early, when it receives a late event from the previous page.
func (b Tab) Open(t *testing.T, address string) {
	t.Helper()
	b.Do(t, chromedp.Navigate(address))
	isLoaded := fmt.Sprintf(`document.readyState === "complete" && location.href.split("#")[0] === new URL(%q).href.split("#")[0]`, address)
	b.Await(t, isLoaded)
}

// Await polls until a condition holds. The tab may load another page meanwhile.
func (b Tab) Await(t *testing.T, condition string) {
	t.Helper()
	for {
		holds, err := chromedp.Run(b, chromedp.Evaluate[bool](condition))
		if holds {
			return
		}
		if b.Err() != nil {
			t.Fatalf("wait for %s: %v", condition, err)
		}
		time.Sleep(10 * time.Millisecond)
	}
}

// Value evaluates an expression in the page, awaiting it if it is a promise.
func Value[T any](t *testing.T, b Tab, expression string) T {
	t.Helper()
	got, err := chromedp.Run(b, chromedp.Evaluate[T](expression, chromedp.EvalAwaitPromise))
	if err != nil {
		t.Fatal(err)
	}
	return got
}

// Capture saves a screenshot of the whole page if -screenshots is set.
func (b Tab) Capture(t *testing.T, name string) {
	if *screenshots == "" {
		return
	}
	picture, err := chromedp.Run(b, chromedp.FullScreenshot(100))
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(*screenshots, name+".png"), picture, 0o644); err != nil {
		t.Fatal(err)
	}
}

// Prefer sets the preferred color scheme, "light" or "dark".
func (b Tab) Prefer(t *testing.T, scheme string) {
	t.Helper()
	b.Emulate(t, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: scheme}}})
}

// Print switches to the print style, as for a user who has a dark theme.
func (b Tab) Print(t *testing.T) {
	t.Helper()
	dark := []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: "dark"}}
	b.Emulate(t, emulation.SetEmulatedMediaParams{Media: "print", Features: dark})
}

// Emulate sets the emulated CSS media.
func (b Tab) Emulate(t *testing.T, media emulation.SetEmulatedMediaParams) {
	t.Helper()
	if _, err := chromedp.Call(b, emulation.SetEmulatedMedia, media); err != nil {
		t.Fatal(err)
	}
}
