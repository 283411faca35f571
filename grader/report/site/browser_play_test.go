package site_test

import (
	"net/url"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"isrgrade/cases/isr"
	"isrgrade/cases/play"
	"isrgrade/grader/report/browsertest"
)

const twoFollowers = "LAG_MAX 500\nMIN_ISR 1\nREPLICAS 5 6 7\n"

// A playTab is a tab that shows play.html on a phone.
type playTab struct {
	*testing.T
	tab browsertest.Tab
}

func openPlayground(t *testing.T, b browsertest.Tab, address string) playTab {
	b.Do(t, chromedp.EmulateViewport(390, 844))
	visit(t, b, address)
	return playTab{t, b}
}

// do runs a script, and waits until the page has drawn its buttons.
func (p playTab) do(script string) {
	p.Helper()
	const drawn = `; new Promise((done) => setTimeout(done)).then(drawButtons).then(() => true)`
	browsertest.Value[bool](p.T, p.tab, script+drawn)
}

func (p playTab) keys(keys string) {
	p.Helper()
	p.tab.Do(p.T, chromedp.KeyEvent(keys))
	p.do("")
}

// press presses, by keyboard, the button with a label in the group with a name.
func (p playTab) press(group, label string) {
	p.Helper()
	p.do("")
	p.do(button(group, label) + `.focus()`)
	p.keys(kb.Enter)
}

// button returns an expression for the button with a label in the group with a name.
func button(group, label string) string {
	return `[...document.querySelectorAll('[aria-label="` + group + `"] button')]
		.find((one) => one.textContent === ` + quoted(label) + `)`
}

func (p playTab) expect(expression, want string) {
	p.Helper()
	if got := browsertest.Value[string](p.T, p.tab, "String("+expression+")"); !strings.Contains(got, want) {
		p.Errorf("%s is %q, want %q in it", expression, got, want)
	}
}

// expectText checks the text of the element with an id, which must be visible.
func (p playTab) expectText(id, want string) {
	p.Helper()
	p.expect(`byID("`+id+`").checkVisibility() && byID("`+id+`").innerText`, want)
}

func showsTheReport(t *testing.T, b browsertest.Tab, dir string) {
	const printed = "t=900 LEO=0 HW=0 ISR=5,6,7 WRITES=OK"
	run := play.Link{
		Input: twoFollowers + "t=900 STATUS\n", Printed: []string{printed}, Mistakes: []string{"lenient-shrink"},
		Step: 1, Expected: []string{"t=900 LEO=0 HW=0 ISR=5 WRITES=OK"}, Actual: []string{printed},
		OmitsExtraLines: true,
	}
	p := openPlayground(t, b, run.Address(address(dir, "play.html", ""), new(isr.Track())))
	p.expectText("report", "yours: "+printed)
	p.expectText("report", "They are left out here.")
	p.expect(`byID("parts").hidden`, "true")
	p.press("The classic mistakes", "lenient shrink")
	p.expectText("parts", "a margin of 1 ms")
	p.expectText("report", "lenient-shrink prints something else")
	visit(t, b, browsertest.Value[string](t, b, `location.href`))
	p.expectText("report", printed)
	b.Capture(t, "play-report")
	p.press("partition", "append 1")
	p.expect(`byID("report").hidden`, "true")
	p.do(`byID("trace").value += "t=2000 FETCH 9 offset 0"; replay()`)
	p.expect(`[byID("problems"), byID("parts"), document.querySelector(".differ")].map((one) => one.hidden)`,
		"false,true,true")
	b.CheckQuiet(t)
}

func shortcutsExplain(t *testing.T, b browsertest.Tab, dir string) {
	p := openPlayground(t, b, address(dir, "play.html", "track=isr"))
	for _, mistake := range isr.Track().Classic() {
		p.press("The classic mistakes", mistake.CommonName)
		p.expectText("causes", mistake.ID+": "+mistake.Does)
		p.expect(`byID("story").innerText + byID("notes").innerText === ""`, "true")
	}
	b.Capture(t, "play-classic")
	visit(t, b, browsertest.Value[string](t, b, `location.href`))
	for _, label := range []string{"strict shrink", "early rejoin"} {
		p.press("The classic mistakes", label)
		p.expect(`play.session.parts >= 0`, "true")
	}
	p.do(`for (const id of ["shrink-at-limit", "lenient-shrink"])
		setTimeout(() => document.querySelector("[value=" + id + "]").click())`)
	p.expect(`play.mistakes + "."`, "early-rejoin,lenient-shrink.")
	p.expect(`byID("replaced").textContent`, "turns off shrink-at-limit, because")

	p = openPlayground(t, b, address(dir, "play.html", "track=failover"))
	for _, story := range []struct{ group, withEpochs, without string }{
		{"KIP-101, a restart", "LOST=-", "LOST=m2"},
		{"KIP-101, a power cut", "BROKER=5 STATE=UP HW=2 LOG=0:m1;1:m3", "BROKER=5 STATE=UP HW=2 LOG=0:m1,m2"},
	} {
		p.press(story.group, "without: truncate-to-hw")
		p.expectText("causes", "truncate-to-hw: ")
		p.expectText("story", "Leader epochs decide whether") // true with and without them
		p.expect(`play.session.steps.at(-1).other.replies`, story.without)
		b.Capture(t, "play-story")
		p.press(story.group, "with leader epochs")
		p.expect(`byID("parts").hidden + play.session.steps.at(-1).replies.join()`, story.withEpochs)
	}
	p.expect(`document.querySelector(".broker .state-facts").textContent`, "HW0")
	p.press("KIP-101, a restart", "without: truncate-to-hw")
	p.do("go(9)")
	p.expectText("notes", "In a right program: 6 keeps m2")
	b.CheckQuiet(t)
}

func keepsTypedText(t *testing.T, b browsertest.Tab, dir string) {
	p := openPlayground(t, b, play.Address(address(dir, "play.html", ""), "isr", twoFollowers+"t=0 APPEND 1\n"))
	p.do(`byID("run").click(); byID("trace").focus(); byID("trace").setSelectionRange(999, 999)`)
	b.Do(t, chromedp.KeyEvent("t=5 STATU"))
	p.expect(`play.ticking`, "null")
	p.do(`press("t=100 STATUS")`)
	p.expect(`byID("trace").value`, "t=0 APPEND 1\nt=5 STATU")
	p.expectText("buttons", "the trace has an error")
	p.keys("S")
	p.do(`replay(1)`)
	p.press("partition", "append 3")
	const typed = twoFollowers + "t=0 APPEND 1\nt=100 APPEND 3\n# t=5 STATUS"
	p.expect(`byID("trace").value`, typed)
	for _, replace := range []string{`showScene(play.track.scenes[1])`, `chooseTrack("kafka")`} {
		p.do(replace)
		browsertest.Value[bool](t, b, `history.back(), true`) // p.do would rewrite the address, and so cancel this
		waitFor(t, b, `byID("trace").value === `+quoted(typed))
	}
	navigate(t, b, "track=isr") // the link at the top of the handout
	p.expect(`byID("trace").value`, typed)
	p.expect(`byID("own").checkVisibility()`, "false")

	// The user opens an example from the page of mistakes, changes it, and returns by way of another page.
	navigate(t, b, "track=isr&mistakes=shrink-at-limit&trace="+url.QueryEscape(exactlyLagMax))
	p.press("partition", "append 3")
	visit(t, b, address(dir, "play.html", "track=isr"))
	p.expectText("own", "back to your trace that ends with # t=5 STATUS")
	p.do(`byID("own").querySelector("button").click()`)
	p.expect(`byID("trace").value`, typed)
	p.expect(`byID("own").children.length + byID("own").innerText`, "1back to your trace that ends with t=600 APPEND 3")
	b.CheckQuiet(t)
}

func keyboardKeepsTheState(t *testing.T, b browsertest.Tab, dir string) {
	p := openPlayground(t, b, address(dir, "play.html", "track=failover&mistakes=truncate-to-hw&step=1&trace="+
		"MIN_ISR+1%0AREPLICAS+5+6%0AELR+off%0At=0+STATUS%0At=1+STATUS%0A"))
	const state = `[play.track.id, play.mistakes, byID("where").textContent]`
	for _, keys := range []string{kb.Tab + kb.Enter, kb.Home, kb.End} {
		p.keys(keys)
		p.expect(state, "failover,truncate-to-hw,1 of 2")
	}
	waitFor(t, b, `scrollY > 0`)
	p.press("broker 6", "crash")
	p.expect(`document.activeElement.title`, "START 6")
	// Neither a button that is out of date nor the second click of a double click adds a command.
	p.do(`press("t=200 CRASH 6 lost 0")`)
	p.do(`document.activeElement.dispatchEvent(new MouseEvent("click", { detail: 2 }))`)
	p.expect(`[play.session.problems.length, play.session.steps.at(-1).command]`, "0,t=100 CRASH 6")
	b.CheckQuiet(t)
}

func anotherTrackStopsTheCluster(t *testing.T, b browsertest.Tab, dir string) {
	p := openPlayground(t, b, address(dir, "play.html", "track=isr"))
	p.press("broker 7", "stop")
	p.do(`byID("run").click(); byID("track").value = "produce"; byID("track").dispatchEvent(new Event("change"))`)
	p.expect(`[play.track.id, play.ticking === null, JSON.stringify(play.modes)]`, "produce,true,{}")
	b.CheckQuiet(t)
}

func buttonsTakeANumber(t *testing.T, b browsertest.Tab, dir string) {
	p := openPlayground(t, b, play.Address(address(dir, "play.html", ""), "isr", twoFollowers))
	p.do(`byID("number").value = 4`)
	p.press("partition", "append 4")
	p.do(`byID("number").value = 2`)
	p.press("broker 7", "fetch from 2")
	p.expect(`byID("trace").value`, "t=100 APPEND 4\nt=200 FETCH 7 offset 2\n")
	p.do(`byID("number").value = 0`)
	p.press("partition", "append 0")
	p.expect(`play.session.steps.length`, "2")
	p.expectText("refused", `"append 0" needs another number: `)
	b.CheckQuiet(t)
}
