package site_test

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"isrgrade/cases/play"
	"isrgrade/cases/tracks"
	"isrgrade/grader/report/browsertest"
)

// takeQuiz answers the quiz as a program with the given mistakes would, and returns the final
// heading and the named mistakes.
const takeQuiz = `(async (ids) => {
	await begin(quiz.seed);
	while (quiz.question) {
		const session = await engine.ask({ op: "play", track: quiz.track, trace: quiz.question.trace.join("\n") + "\n", mistakes: ids });
		const last = session.steps[session.steps.length - 1];
		byID("answer").value = (last.other || last).replies.join("\n") || "-";
		byID("form").requestSubmit();
		while (!document.getElementById("next")) await new Promise((rest) => setTimeout(rest, 1));
		const before = quiz.answers.length;
		byID("next").click();
		while (document.getElementById("next") && quiz.answers.length === before) await new Promise((rest) => setTimeout(rest, 1));
	}
	while (byID("end").hidden) await new Promise((rest) => setTimeout(rest, 1));
	return [byID("end").querySelector("h2").textContent, ...[...byID("named").children].map((one) => one.dataset.id)];
})`

// brokenWords lists the words that are spread over two lines, apart from those too long for a line.
const brokenWords = `(() => {
  const broken = [], range = new Range(), texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) for (const word of texts.currentNode.data.matchAll(/\b\w{2,26}\b/g)) {
    range.setStart(texts.currentNode, word.index);
    range.setEnd(texts.currentNode, word.index + word[0].length);
    if (range.getClientRects().length > 1) broken.push(word[0]);
  }
  return broken;
})()`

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
		if broken := browsertest.Value[[]string](t, b, brokenWords); len(broken) > 0 {
			t.Errorf("%s breaks these words on a phone: %q", entry.Name(), broken)
		}
	}
	b.CheckQuiet(t)
}

func fitsALaptop(t *testing.T, b browsertest.Tab, dir string) {
	b.Do(t, chromedp.EmulateViewport(1280, 800))
	for _, track := range tracks.IDs() {
		visit(t, b, address(dir, "play.html", "track="+track))
		waitFor(t, b, `document.querySelector("#buttons button")`)
		b.Capture(t, "laptop-"+track)
		if bottom := browsertest.Value[float64](t, b, `byID("buttons").getBoundingClientRect().bottom`); bottom > 800 {
			t.Errorf("in %s, the buttons end %.0f pixels down", track, bottom)
		}
	}
}

func isLightAndDark(t *testing.T, b browsertest.Tab, dir string) {
	colours := map[string]bool{}
	for _, scheme := range []string{"light", "dark"} {
		b.Prefer(t, scheme)
		visit(t, b, play.Address(address(dir, "play.html", ""), "isr", exactlyLagMax, "shrink-at-limit"))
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
