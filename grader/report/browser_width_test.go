package report_test

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"isrgrade/cases"
	lesson "isrgrade/cases/isr"
	"isrgrade/cases/tracks"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/report"
	"isrgrade/grader/report/browsertest"
	"isrgrade/grader/result"
	"isrgrade/reference/isr/mistakes"
)

// wideNames are names that can make a page too wide: a long word, many words, right-to-left text,
// mixed directions, and text without spaces.
var wideNames = []string{
	"Wolfeschlegelsteinhausenbergerdorffvoralternwarengewissenhaftschaferswessenschafe",
	"Pablo Diego José Francisco de Paula Juan Nepomuceno María de los Remedios Cipriano de la Santísima Trinidad Ruiz y Picasso",
	"محمد بن أحمد بن عبد الرحمن بن إبراهيم الأنصاري القرطبي",
	"דוד בן־גוריון (Ben-Gurion) leader_final_FINAL_v2",
	"寿限無寿限無五劫の擦り切れ海砂利水魚の水行末雲来末風来末食う寝る処に住む処",
}

// wideClass returns a class with wideNames, long ids, hidden cases, late submissions, and one
// student with twelve mistakes.
func wideClass() []summary.Summary {
	class := syntheticClass(60)
	for i := range class {
		class[i].Late = late.FromCell("2 h 15 min")
		if i < len(wideNames) {
			class[i].Name, class[i].ID = wideNames[i], strings.Repeat("participant-", i)+class[i].ID
		}
	}
	class[0].Faults, class[0].Verdict = nil, result.WrongAnswer
	for _, mistake := range mistakes.All()[:12] {
		class[0].Faults = append(class[0].Faults, summary.ClaimedMistake{ID: mistake.ID, Title: mistake.Title})
	}
	class[1].Verdict, class[1].Score, class[1].CPUMS = result.MemoryLimitExceeded, 9999, 1_234_567
	class[2].Name, class[2].ID = "", strings.Repeat("אב", 40)
	class[3].CPUMS, class[3].PeakRSSKB = 900_000, 5_000_000
	return class
}

// wideStudent returns a result with long text in every part of the page.
func wideStudent(t *testing.T) result.Result {
	t.Helper()
	r := resultWithMistake(t, "hw-over-all-replicas", workedTrace)
	r.Program = wideNames[0] + " " + wideNames[2]
	r.Stages[0].ID, r.Stages[0].Title = "6-high-watermark", "the HW jumps, stays, never goes back"
	r.Stages[0].Cases, r.Stages[0].NotRun = 11, 4
	for _, mistake := range mistakes.All()[:6] {
		r.Mistakes = append(r.Mistakes, result.Claim{ID: mistake.ID, Title: mistake.Title, Explains: 1, Of: 2, Does: mistake.Does, Hint: mistake.Hint})
	}
	return r
}

// tooWide lists the elements that overflow their container. The picture is exempt, because its
// width grows with the trace.
const tooWide = `[...document.querySelectorAll("html, body, header, header *, .card, .card *")]
	.filter((e) => e.checkVisibility() && !(e instanceof SVGElement) && !e.closest(".wide:has(.picture), .unseen, pre, .trace, .lines")
		&& getComputedStyle(e).display !== "inline" && !e.matches("input, colgroup, col")
		&& (e.scrollWidth > e.clientWidth + 1 || e.getBoundingClientRect().right > document.documentElement.clientWidth))
	.slice(0, 5).map((e) => e.tagName + "." + e.className + ": " + e.scrollWidth + " in " + e.clientWidth + " px: " + e.textContent.slice(0, 60)).join("\n")`

// brokenFigures lists the numbers that wrap onto a second line.
const brokenFigures = `[...document.querySelectorAll("td, th, strong")].filter((e) => /^[0-9.]+$/.test(e.textContent) && e.checkVisibility()).filter((e) => {
	const text = document.createRange();
	text.selectNodeContents(e);
	return text.getClientRects().length > 1;
}).map((e) => e.textContent).join()`

// overlapping lists adjacent cells, headings and list items whose text overlaps.
const overlapping = `[...document.querySelectorAll("tr, dl > div, .top, .mistake > summary")].flatMap((row) => {
	const cells = [...row.children].filter((cell) => cell.checkVisibility() && !cell.querySelector(".unseen")).map((cell) => {
		const text = document.createRange();
		text.selectNodeContents(cell);
		return {cell, box: text.getBoundingClientRect()};
	});
	const meet = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
	return cells.flatMap((a, i) => cells.slice(i + 1).filter((b) => meet(a.box, b.box)).map((b) => a.cell.textContent + " and " + b.cell.textContent));
}).slice(0, 5).join("; ")`

// brokenWords lists the words of ordinary length, outside listings, that wrap onto a second line.
const brokenWords = `(() => {
	const broken = [], texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), word = document.createRange();
	for (let text; text = texts.nextNode();) {
		if (!text.parentElement.checkVisibility() || text.parentElement.closest("pre, svg, .trace, .lines, .facts")) continue;
		for (const found of text.data.matchAll(/\p{Script=Latin}+/gu)) {
			word.setStart(text, found.index);
			word.setEnd(text, found.index + found[0].length);
			if (found[0].length <= 20 && word.getClientRects().length > 1) broken.push(found[0]);
		}
	}
	return broken.slice(0, 5).join();
})()`

// brokenIDs lists the ids of mistakes that wrap onto a second line.
const brokenIDs = `[...document.querySelectorAll("td.mistakes span, .mistake > summary code")].filter((e) => {
	const text = document.createRange();
	text.selectNodeContents(e);
	return text.getClientRects().length > 1;
}).map((e) => e.textContent).join()`

// crowded lists the neighboring mistakes, and the neighboring points of stages, that have no gap between them.
const crowded = `[...document.querySelectorAll("td.mistakes span + span, td[data-label] + td[data-label]")].filter((e) => {
	const before = e.previousElementSibling.getBoundingClientRect(), box = e.getBoundingClientRect();
	return box.left - before.right < 4 && box.top - before.bottom < 2;
}).slice(0, 5).map((e) => e.textContent).join()`

// withStagesOf returns a class with the stages of a track, hidden cases, and long but realistic
// names. One student has every mistake of the track.
func withStagesOf(track cases.Track) []summary.Summary {
	class := wideClass()[:20]
	class[6].Name, class[7].Name = "Venkatanarasimha Subramanian", "Maximiliane Schwarzenberger-Oppenheimer"
	class[8].Faults = nil
	for _, mistake := range track.Catalogue {
		class[8].Faults = append(class[8].Faults, summary.ClaimedMistake{ID: mistake.ID, Title: mistake.Title})
	}
	for i := range class {
		first := class[i].Stages[0]
		class[i].Stages = nil
		for _, stage := range append(slices.Clone(track.Stages), cases.Stage{ID: "hidden"}) {
			first.ID, first.Title, first.Score, first.MaxScore = stage.ID, stage.Title, 1364, 1500
			class[i].Stages = append(class[i].Stages, first)
		}
	}
	return class
}

func pagesFit(t *testing.T, b browsertest.Tab) {
	right := accepted()
	right.Program = wideNames[1]
	pages := map[string]string{
		"class": indexPage(t, wideClass()), "student": studentPage(t, wideStudent(t)),
		"right": studentPage(t, right), "compile": studentPage(t, compileError()),
	}
	for _, track := range tracks.All() {
		pages["class-"+track.ID] = indexPage(t, withStagesOf(track))
	}
	checks := map[string]string{
		"too wide for their place": tooWide, "broken figures": brokenFigures, "overlapping": overlapping, "broken words": brokenWords,
		"broken ids": brokenIDs, "crowded": crowded,
	}
	for _, width := range []int64{390, 768, 1024, 1200, 1920} {
		for name, address := range pages {
			openAtWidth(t, b, address, width)
			for fault, check := range checks {
				if got := browsertest.Value[string](t, b, check); got != "" {
					t.Errorf("%s at %d px: these are %s:\n%s", name, width, fault, got)
				}
			}
			b.Capture(t, fmt.Sprintf("%s-%d", name, width))
		}
	}
	for _, name := range []string{"class", "student"} { // on the smallest phones, a long id has to wrap
		openAtWidth(t, b, pages[name], 320)
		if got := browsertest.Value[string](t, b, tooWide); got != "" {
			t.Errorf("%s at 320 px: these are too wide for their place:\n%s", name, got)
		}
	}
	b.CheckQuiet(t)
}

// tallRows lists the students whose row is higher than one line of text with its padding.
const tallRows = `[...document.querySelectorAll("#submissions tbody tr")]
	.filter((row) => row.offsetHeight >= 2 * parseFloat(getComputedStyle(row).lineHeight)).slice(0, 5).map((row) => row.textContent).join("\n")`

// A row has one line even with the longest verdict, the most stages and the longest id of a mistake.
func studentsHaveOneLine(t *testing.T, b browsertest.Tab) {
	for _, track := range tracks.All() {
		model := withStagesOf(track)[0]
		model.Name, model.Verdict, model.GradedFile = "Katherine Lindqvist", result.MemoryLimitExceeded, "src/leader.py"
		model.Late = late.By(2 * late.Day)
		var class []summary.Summary
		for i, mistake := range track.Catalogue {
			model.ID, model.Faults = fmt.Sprint(i), []summary.ClaimedMistake{{ID: mistake.ID, Title: mistake.Title}}
			class = append(class, model)
		}
		openAtWidth(t, b, indexPage(t, class), 1200)
		if got := len(column(t, b, 0)); got != len(class) {
			t.Fatalf("%s: %d rows for %d students", track.ID, got, len(class))
		}
		if got := browsertest.Value[string](t, b, tallRows); got != "" {
			t.Errorf("%s: these rows have several lines:\n%s", track.ID, got)
		}
	}
	b.CheckQuiet(t)
}

func gradesNeedNoScrolling(t *testing.T, b browsertest.Tab) {
	const bottom = `document.querySelector("#submissions tbody tr").getBoundingClientRect().bottom`
	cause := strings.Repeat("a long cause ", 8)
	for _, size := range []int{8, 200} {
		class := slices.Repeat([]summary.Summary{summary.Of(assessed(accepted()))}, size)
		for i := range class {
			class[i].ID, class[i].Stages = fmt.Sprint(i), withStagesOf(lesson.Track())[0].Stages
			s := &class[i]
			entries := []*string{&s.Cause, &s.Crashes, &s.Hangs, &s.Late.SourceText, &s.HiddenGap, &s.OtherTrack}
			if i%8 < 6 {
				*entries[i%8] = cause
			}
			if s.Late.SourceText != "" {
				s.Late = late.FromWorksheet(s.Late.SourceText)
			}
		}
		openAtWidth(t, b, indexPage(t, class), 1280)
		if got := browsertest.Value[float64](t, b, bottom); got > 800 {
			t.Errorf("with %d students, the first grade ends at %.0f px", size, got)
		}
	}
	b.CheckQuiet(t)
}

func openAtWidth(t *testing.T, b browsertest.Tab, address string, width int64) {
	t.Helper()
	screen := emulation.SetDeviceMetricsOverrideParams{Width: width, Height: 900, DeviceScaleFactor: 1}
	if _, err := chromedp.Call(b, emulation.SetDeviceMetricsOverride, screen); err != nil {
		t.Fatal(err)
	}
	b.Open(t, address)
}

// When the cells of a row are stacked, each number has a label and the mistakes take the full
// width.
func narrowTableHasLabels(t *testing.T, b browsertest.Tab) {
	openAtWidth(t, b, indexPage(t, wideClass()), 390)
	const labels = `[...document.querySelector("#submissions tbody tr").cells].map((c) => getComputedStyle(c, "::before").content).filter((l) => l !== "none").join()`
	want := `"1-log ","2-fetch ","3-shrink ","4-caught-up ","5-rejoin ","6-high-watermark ","7-min-isr "`
	if got := browsertest.Value[string](t, b, labels); got != want {
		t.Errorf("the labels are %s", got)
	}
	const share = `(() => { const c = document.querySelector("#submissions td.mistakes:not(:empty)"); return c.offsetWidth / c.closest("tr").offsetWidth; })()`
	if got := browsertest.Value[float64](t, b, share); got < 0.95 {
		t.Errorf("the mistakes have %.0f percent of the width", 100*got)
	}
	b.Do(t, chromedp.Click(chromedp.CSS("#submissions th.points button")))
	checkSorted(t, column(t, b, pointsColumn), -1)
	b.CheckQuiet(t)
}

// outOfView lists what a reader needs of a picture and cannot see without scrolling sideways: the mark of the
// wrong reply, the labels of the wrong values, the names of the lanes, and the two differing lines.
const outOfView = `(() => {
	const frame = document.querySelector(".timeline"), view = frame.getBoundingClientRect();
	const names = frame.querySelector(".names").getBoundingClientRect();
	const outside = (elements, left) => [...elements].filter((e) => {
		const box = e.getBoundingClientRect();
		return box.left < left || box.right > view.right;
	});
	return [
		...outside([frame.querySelector("circle.differs"), ...frame.querySelectorAll(".wrong")], names.right),
		...outside([...frame.querySelectorAll(".names text"), ...frame.nextElementSibling.querySelectorAll("dd")], view.left),
	].map((e) => e.outerHTML).join("\n");
})()`

// foldedPicture returns a page with a picture in a closed details element, as in the site's list of mistakes.
func foldedPicture(t *testing.T) string {
	track := lesson.Track()
	trace, err := track.Parse("test", []byte(workedTrace))
	if err != nil {
		t.Fatal(err)
	}
	style := report.Style()
	return page(t, func(w io.Writer) error {
		fmt.Fprintf(w, `<!DOCTYPE html><meta charset="utf-8"><style>%s</style><details><summary>The picture</summary>`, style)
		return report.WritePicture(w, trace, 2, outputOf(t, trace)[1], outputOf(t, trace, "hw-over-all-replicas")[1])
	})
}

func pictureOpensAtTheWrongReply(t *testing.T, b browsertest.Tab) {
	const header = "LAG_MAX 500\nMIN_ISR 1\nREPLICAS 5 6\n"
	appends := strings.Repeat("t=500 APPEND 1\n", 30)
	pages := map[string]string{
		"offset": studentPage(t, resultWithMistake(t, "hw-over-all-replicas", workedTrace)),
		"short":  studentPage(t, resultWithMistake(t, "shrink-at-limit", header+"t=0 STATUS\nt=500 STATUS\n")),
		"long":   studentPage(t, resultWithMistake(t, "shrink-at-limit", header+appends+"t=500 STATUS\n")),
		"middle": studentPage(t, resultWithMistake(t, "shrink-at-limit", header+appends+"t=500 STATUS\n"+appends)),
		"folded": foldedPicture(t),
	}
	const settled = `(async () => {
		const rest = () => Promise.all(document.getAnimations().map((a) => a.finished));
		await rest();
		document.querySelector("details:has(.timeline)")?.setAttribute("open", "");
		await new Promise(requestAnimationFrame);
		await rest();
		return true;
	})()`
	const traceScrolls = `[...document.querySelectorAll(".trace")].some((box) => box.scrollHeight > box.clientHeight)`
	const scrollBack = `(document.querySelector(".timeline").scrollLeft = 0, document.querySelector(".timeline").scrollLeft)`
	for _, width := range []int64{400, 1200} {
		for name, address := range pages {
			openAtWidth(t, b, address, width)
			browsertest.Value[bool](t, b, settled)
			if got := browsertest.Value[string](t, b, outOfView); got != "" {
				t.Errorf("%s at %d px: these are out of view:\n%s", name, width, got)
			}
			if browsertest.Value[bool](t, b, traceScrolls) {
				t.Errorf("%s at %d px: the box of the input hides some commands", name, width)
			}
			b.Capture(t, fmt.Sprintf("picture-%s-%d", name, width))
			if got := browsertest.Value[float64](t, b, scrollBack); got != 0 {
				t.Errorf("%s at %d px: scrolling to the start ends at %v", name, width, got)
			}
		}
	}
	b.CheckQuiet(t)
}
