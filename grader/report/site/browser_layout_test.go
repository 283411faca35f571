package site_test

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"isrgrade/cases/play"
	"isrgrade/cases/tracks"
	"isrgrade/grader/report/browsertest"
)

// brokenWords lists the words that are spread over two lines, apart from those too long for a line. A name
// with dots is one word.
const brokenWords = `(() => {
  const broken = [], range = new Range(), texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) for (const word of texts.currentNode.data.matchAll(/\w+(\.\w+)*/g)) {
    if (word[0].length > 26) continue;
    range.setStart(texts.currentNode, word.index);
    range.setEnd(texts.currentNode, word.index + word[0].length);
    if (range.getClientRects().length > 1) broken.push(word[0]);
  }
  return broken;
})()`

// cutOffCards lists the cards whose content is wider than they are. A card hides the rest, and does not scroll. The
// points of the stages must be in view too.
const cutOffCards = `[...document.querySelectorAll(".card")].filter((card) => card.scrollWidth > card.clientWidth ||
		card.querySelector("td.number")?.getBoundingClientRect().right > card.getBoundingClientRect().right)
	.map((card) => card.textContent.slice(0, 30))`

func fitsAPhone(t *testing.T, b browsertest.Tab, dir string) {
	b.Do(t, chromedp.EmulateViewport(390, 844))
	entries, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, entry := range entries {
		if filepath.Ext(entry.Name()) != ".html" {
			continue
		}
		b.Open(t, address(dir, entry.Name(), ""))
		if entry.Name() == "play.html" || entry.Name() == "quiz.html" {
			waitFor(t, b, `document.body.classList.contains("ready")`)
		}
		b.Capture(t, "telephone-"+entry.Name())
		if wide := browsertest.Value[int](t, b, `document.documentElement.scrollWidth`); wide > 390 {
			t.Errorf("%s is %d pixels wide on a phone of 390", entry.Name(), wide)
		}
		if cut := browsertest.Value[[]string](t, b, cutOffCards); len(cut) > 0 {
			t.Errorf("%s cuts off the cards that begin with %q", entry.Name(), cut)
		}
		if broken := browsertest.Value[[]string](t, b, brokenWords); len(broken) > 0 {
			t.Errorf("%s breaks these words on a phone: %q", entry.Name(), broken)
		}
	}
	b.CheckQuiet(t)
}

// topLinks returns the addresses of the links at the top of a page, apart from that of the overview.
const topLinks = `[...document.querySelectorAll("nav[aria-label=Site] a[href]")]
	.slice(1).map((a) => a.getAttribute("href"))`

func linksKeepTheTrack(t *testing.T, b browsertest.Tab, dir string) {
	check := func(situation, track string) {
		t.Helper()
		links := browsertest.Value[[]string](t, b, topLinks)
		leadsElsewhere := func(link string) bool { return !strings.Contains(link, track) }
		if len(links) != 3 || slices.ContainsFunc(links, leadsElsewhere) {
			t.Errorf("%s: the links are %q, want three to pages of %s", situation, links, track)
		}
	}
	for _, page := range []string{"failover-handout.html", "failover-mistakes.html"} {
		b.Open(t, address(dir, page, ""))
		check(page, "failover")
	}
	for _, page := range []string{"play.html", "quiz.html"} {
		visit(t, b, address(dir, page, "track=failover"))
		check(page, "failover")
		b.Do(t, chromedp.Focus(chromedp.CSS(".skip")), chromedp.KeyEvent(kb.Enter))
		check(page+" after the skip link", "failover")
		if focused := browsertest.Value[string](t, b, `document.activeElement.id`); focused != "main" {
			t.Errorf("%s: the skip link moves the focus to %q", page, focused)
		}
		b.Do(t, chromedp.Focus(chromedp.CSS("#track")), chromedp.KeyEvent(kb.Home), chromedp.KeyEvent(kb.ArrowDown))
		check(page+" after choosing the second track by keyboard", tracks.IDs()[1])
	}
	b.CheckQuiet(t)
}

func handoutLeadsToTheScenes(t *testing.T, b browsertest.Tab, dir string) {
	b.Open(t, address(dir, "failover-handout.html", ""))
	const target = `[...document.links].find((link) => link.textContent === "five scenes")?.click(),
		document.querySelector(":target")?.textContent ?? ""`
	if got := browsertest.Value[string](t, b, target); got != "Five ways to lose a record" {
		t.Errorf("the link to the five scenes leads to %q", got)
	}
}

func fitsALaptop(t *testing.T, b browsertest.Tab, dir string) {
	b.Do(t, chromedp.EmulateViewport(1280, 800))
	visit(t, b, address(dir, "play.html", ""))
	for _, track := range tracks.IDs() {
		navigate(t, b, "track="+track)
		playTab{t, b}.do("")
		b.Capture(t, "laptop-"+track)
		if bottom := browsertest.Value[float64](t, b, `byID("buttons").getBoundingClientRect().bottom`); bottom > 800 {
			t.Errorf("in %s, the buttons end %.0f pixels down", track, bottom)
		}
		const reply = `press("t=100 STATUS").then(() => byID("reply").getBoundingClientRect().bottom)`
		if bottom := browsertest.Value[float64](t, b, reply); bottom == 0 || bottom > 800 {
			t.Errorf("in %s, the reply ends %.0f pixels down", track, bottom)
		}
	}
}

func isLightAndDark(t *testing.T, b browsertest.Tab, dir string) {
	colours := map[string]bool{}
	visit(t, b, play.Address(address(dir, "play.html", ""), "isr", exactlyLagMax, "shrink-at-limit"))
	for _, scheme := range []string{"light", "dark"} {
		b.Prefer(t, scheme)
		colours[browsertest.Value[string](t, b, `getComputedStyle(document.body).backgroundColor + getComputedStyle(document.querySelector(".broker")).backgroundColor`)] = true
		b.Capture(t, "play-"+scheme)
	}
	if len(colours) != 2 {
		t.Errorf("light and dark look the same: %v", colours)
	}
	b.Emulate(t, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{{Name: "prefers-reduced-motion", Value: "reduce"}}})
	if got := browsertest.Value[string](t, b, `getComputedStyle(document.querySelector(".record")).transitionDuration`); got != "0s" {
		t.Errorf("with reduced motion a record still takes %s to change", got)
	}
	b.CheckQuiet(t)
}

func worksFromAServer(t *testing.T, b browsertest.Tab, dir string) {
	server := httptest.NewServer(http.FileServer(http.Dir(dir)))
	defer server.Close()
	visit(t, b, server.URL+"/play.html")
	elsewhere := browsertest.Value[[]string](t, b, `performance.getEntriesByType("resource").map((one) => one.name).filter((name) => !name.startsWith(location.origin) && !name.startsWith("data:"))`)
	if len(elsewhere) > 0 {
		t.Errorf("the page fetched %q", elsewhere)
	}
	b.CheckQuiet(t)
}

func missingFileIsNamed(t *testing.T, b browsertest.Tab, dir string) {
	files := http.FileServer(http.Dir(dir))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/program.js" {
			http.NotFound(w, r)
			return
		}
		files.ServeHTTP(w, r)
	}))
	defer server.Close()
	for _, page := range []string{"/play.html", "/quiz.html"} {
		b.Open(t, server.URL+page)
		const status = `document.querySelector(".loading").innerText`
		if got := browsertest.Value[string](t, b, status); !strings.Contains(got, "program.js did not load") {
			t.Errorf("%s says %q", page, got)
		}
	}
}
