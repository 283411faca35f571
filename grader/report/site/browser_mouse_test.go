package site_test

import (
	"net/url"
	"testing"

	"github.com/chromedp/chromedp"

	"isrgrade/cases/play"
	"isrgrade/grader/report/browsertest"
)

// A point is a position in the window.
type point struct{ X, Y float64 }

// pointAt scrolls an element into view, and returns its center.
func (p playTab) pointAt(element string) point {
	p.Helper()
	p.do("")
	return browsertest.Value[point](p.T, p.tab, `((element) => {
		element.scrollIntoView({ block: "center" });
		const box = element.getBoundingClientRect();
		return { X: box.x + box.width / 2, Y: box.y + box.height / 2 };
	})(`+element+`)`)
}

// click presses the left mouse button, runs a script while the button is down, and releases it. The argument count is 2
// for the second click of a double click, and so on.
func (p playTab) click(at point, count int, meanwhile string) {
	p.Helper()
	options := []chromedp.MouseOption{chromedp.ButtonLeft, chromedp.ClickCount(count)}
	p.tab.Do(p.T, chromedp.MouseEvent(chromedp.MousePressed, at.X, at.Y, options...))
	p.do(meanwhile)
	p.tab.Do(p.T, chromedp.MouseEvent(chromedp.MouseReleased, at.X, at.Y, options...))
	p.do("")
}

const commands = `play.session.steps.map((step) => step.command).join("; ") + "."`

func pressCountsWhileTheClusterRuns(t *testing.T, b browsertest.Tab, dir string) {
	visit(t, b, play.Address(address(dir, "play.html", ""), "produce", twoFollowers))
	p := playTab{t, b}
	p.do(`setInterval = (callback) => (window.fireTimer = callback, 1e6)`) // the test steps the clock
	p.click(p.pointAt(`byID("run")`), 1, "")

	// The buttons outlast a tick, and add the command that is valid after it.
	p.click(p.pointAt(button("partition", "produce 1, acks 1")), 1, "tick()")
	p.expect(commands, "t=100 STATUS; t=200 PRODUCE 1 acks 1 records 1 timeout 1000.")
	p.click(p.pointAt(button("broker 7", "stop")), 1, "tick()")
	p.do("fireTimer()")
	p.expect(commands, "t=300 STATUS; t=400 FETCH 6 offset 1; t=400 STATUS.")
	p.do(`tick().then(() => ` + button("partition", "resign") + `.click())`) // before the buttons are redrawn
	p.expect(commands, "t=500 STATUS; t=600 RESIGN.")

	// A tick scrolls the list of the output, so the timer must wait for a button there.
	p.click(p.pointAt(`byID("line2").querySelector("button")`), 1, "fireTimer()")
	p.expectText("where", "2 of ")

	navigate(t, b, "track=isr&slow=broker+6&trace="+url.QueryEscape(twoFollowers))
	p.click(p.pointAt(button("broker 7", "stop")), 1, "")
	visit(t, b, browsertest.Value[string](t, b, `location.href`))
	p.do("tick()")
	p.expect(`"^" + `+commands, "^t=100 STATUS.")
	const pressedModes = `[...document.querySelectorAll(".mode[aria-pressed=true]")].map((one) => one.textContent)`
	p.expect(pressedModes, "slow down,stop")
	b.CheckQuiet(t)
}

// The state above the buttons changes its height with each tick: requests wait and are answered, and the reasons
// differ.
func buttonsStayWhileTheClusterRuns(t *testing.T, b browsertest.Tab, dir string) {
	p := openPlayground(t, b, address(dir, "play.html", "track=produce"))
	p.do(`setInterval = (callback) => (window.fireTimer = callback, 1e6)`) // the test steps the clock
	for _, window := range [][2]int64{{390, 844}, {940, 700}, {940, 2000}} {
		b.Do(t, chromedp.EmulateViewport(window[0], window[1]))
		p.do(`load(play.track.scenes[0].trace)`)
		p.click(p.pointAt(`byID("run")`), 1, "")
		spot := p.pointAt(button("partition", "produce 1, acks all"))
		const produced = `play.session.steps.filter((step) => step.command.includes("PRODUCE")).length`
		before := browsertest.Value[int](t, b, produced)
		const presses = 4
		for range presses {
			p.do("fireTimer()")
			p.click(spot, 1, "")
		}
		if hits := browsertest.Value[int](t, b, produced) - before; hits != presses {
			t.Errorf("in a window of %v, %d of %d presses hit their button", window, hits, presses)
		}
	}
	b.CheckQuiet(t)
}

// On a phone, each record makes the state above the buttons taller.
func quickClicksCount(t *testing.T, b browsertest.Tab, dir string) {
	const header = "MIN_ISR 1\nREPLICAS 5 6\nELR off\n"
	p := openPlayground(t, b, play.Address(address(dir, "play.html", ""), "failover", header))
	produce := p.pointAt(button("partition", "produce a record"))
	for count := 1; count <= 4; count++ {
		p.click(produce, count, "")
	}
	p.expect(commands, "t=100 PRODUCE m1; t=200 PRODUCE m2; t=300 PRODUCE m3; t=400 PRODUCE m4.")
	crash := p.pointAt(button("broker 6", "crash"))
	p.click(crash, 1, "")
	p.click(crash, 2, "")
	p.expect(commands, "t=500 CRASH 6 lost 0.")
	p.expectText("refused", `"crash" is not possible now`)
	p.click(p.pointAt(button("broker 6", "start")), 1, "")
	p.expect(commands, "t=600 START 6.")
	b.CheckQuiet(t)
}
