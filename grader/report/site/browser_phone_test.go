package site_test

import (
	"testing"

	"github.com/chromedp/chromedp"

	"isrgrade/cases/tracks"
	"isrgrade/grader/report/browsertest"
)

// pressEach presses each button of the card once. After each press it lays the card out as a phone of every width from
// 320 to 440 pixels would, and returns the first button that has moved, or "". The card has the same styles at all
// these widths, so resizing the page does the same as resizing the window, and takes far less time.
const pressEach = `(async () => {
	const card = byID("buttons").closest(".card"), buttons = () => [...card.querySelectorAll("button")];
	const layouts = () => {
		const all = {};
		for (let width = 320; width <= 440; width++) {
			document.documentElement.style.width = width + "px";
			const origin = card.getBoundingClientRect();
			all[width] = buttons().map((one) => one.getBoundingClientRect())
				.map((box) => [box.x - origin.x, box.y - origin.y, box.width].map((n) => n.toFixed(1))).join(" ");
		}
		return all;
	};
	for (const other of document.querySelectorAll(".card")) other.hidden = other !== card;
	const first = layouts();
	for (const pressed of buttons()) {
		pressed.click();
		await new Promise((done) => setTimeout(done));
		await drawButtons();
		const now = layouts(), width = Object.keys(first).find((width) => first[width] !== now[width]);
		if (width) return pressed.textContent + " at " + width + " pixels";
	}
	return "";
})()`

func noPressMovesAButton(t *testing.T, b browsertest.Tab, dir string) {
	b.Do(t, chromedp.EmulateViewport(440, 800))
	p := openPlayground(t, b, address(dir, "play.html", ""))
	p.do(`setInterval = () => 1e6`) // the cluster never ticks
	for _, track := range tracks.IDs() {
		navigate(t, b, "track="+track)
		p.do("")
		if moved := browsertest.Value[string](t, b, pressEach); moved != "" {
			t.Errorf("in %s, a button moves after a press of %s", track, moved)
		}
	}
	b.CheckQuiet(t)
}

func replyIsBesideTheButtons(t *testing.T, b browsertest.Tab, dir string) {
	b.Do(t, chromedp.EmulateViewport(320, 568))
	p := openPlayground(t, b, address(dir, "play.html", "track=produce"))
	const isInView = `(({ top, bottom }) => top >= 0 && bottom <= innerHeight)(byID("latest").getBoundingClientRect())`
	p.click(p.pointAt(button("partition", "produce 1, acks 1")), 1, "")
	p.expect(isInView, "true")
	p.expectText("latest", "acks 1 records 1")
	p.expectText("latest", "ERROR=NONE")
	p.click(p.pointAt(`[...byID("buttons").querySelectorAll("button:not(.mode)")].at(-1)`), 1, "")
	p.expect(isInView, "true")
	p.expectText("latest", "FETCH")
	b.CheckQuiet(t)
}

func clusterLeavesTheReaderInPlace(t *testing.T, b browsertest.Tab, dir string) {
	p := openPlayground(t, b, address(dir, "play.html", "track=produce"))
	p.do(`setInterval = (callback) => (window.fireTimer = callback, 1e6)`) // the test steps the clock
	const top = `byID("wrongs").getBoundingClientRect().top`
	for _, window := range [][2]int64{{390, 844}, {1280, 500}} {
		b.Do(t, chromedp.EmulateViewport(window[0], window[1]))
		p.do(`load(` + quoted(twoFollowers) + `)`)
		p.click(p.pointAt(`byID("run")`), 1, "")
		p.do(`byID("mistakes").closest("details").open = true`)
		p.pointAt(`byID("wrongs")`)
		before := browsertest.Value[float64](t, b, top)
		for range 3 {
			p.do("fireTimer()")
		}
		if moved := browsertest.Value[float64](t, b, top) - before; moved < -2 || moved > 2 {
			t.Errorf("in a window of %v, the mistakes move by %.0f pixels", window, moved)
		}
		p.expect(`byID("run").ariaPressed`, "true")
		p.click(p.pointAt(`byID("back")`), 1, "")
		p.expect(`byID("run").ariaPressed`, "false")
	}
	b.CheckQuiet(t)
}
