package report_test

import (
	"io"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/report/classpage"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/report/browsertest"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

// TestIntegrationBrowser checks the pages in a real browser, with one tab per subtest.
func TestIntegrationBrowser(t *testing.T) {
	tier.Integration(t)
	started := browsertest.Start(t)
	for name, check := range map[string]func(*testing.T, browsertest.Tab){
		"pages are light and dark":                  pagesAreLightAndDark,
		"a print has the findings, and the filter":  printHasTheFindings,
		"each printed sheet has the headings":       headingsAreOnTheSecondSheet,
		"the search finds whom a heading lists":     searchFindsByHeading,
		"the search finds the missing, and stays":   searchFindsTheMissingAndStays,
		"the picture is accessible by keyboard":     pictureIsKeyboardAccessible,
		"the table sorts by click and by key":       tableSortsByClickAndByKey,
		"the search narrows the table":              searchNarrowsTheTable,
		"links lead to the students":                linksLeadToTheStudents,
		"ten thousand rows load on scroll":          rowsLoadOnScroll,
		"submissions cannot inject scripts":         submissionsCannotInjectScripts,
		"compile and judge errors name their cause": alarmsNameTheCause,
		"pages fit a phone, a tablet and a laptop":  pagesFit,
		"each student has one line":                 studentsHaveOneLine,
		"the first grades need no scrolling":        gradesNeedNoScrolling,
		"the search finds an id":                    searchFindsAnID,
		"the picture opens at the wrong reply":      pictureOpensAtTheWrongReply,
		"a narrow table has labels":                 narrowTableHasLabels,
	} {
		t.Run(name, func(t *testing.T) { check(t, browsertest.NewTab(t, started)) })
	}
}

func pagesAreLightAndDark(t *testing.T, b browsertest.Tab) {
	for name, address := range map[string]string{
		"student": studentPage(t, resultWithMistake(t, "hw-over-all-replicas", workedTrace)),
		"compile": studentPage(t, compileError()),
		"index":   indexPage(t, syntheticClass(160)),
	} {
		colours := map[string]string{}
		for _, scheme := range []string{"light", "dark"} {
			b.Prefer(t, scheme)
			b.Open(t, address)
			colours[scheme] = browsertest.Value[string](t, b, `getComputedStyle(document.body).backgroundColor + getComputedStyle(document.body).color`)
			b.Capture(t, name+"-"+scheme)
		}
		if colours["light"] == colours["dark"] {
			t.Errorf("%s looks the same in light and dark: %s", name, colours["light"])
		}
	}
	b.CheckQuiet(t)
}

func printHasTheFindings(t *testing.T, b browsertest.Tab) {
	b.Print(t)
	b.Open(t, studentPage(t, wideStudent(t)))
	const bareHeadings = `[...document.querySelectorAll("summary")].filter((heading) => heading.checkVisibility() &&
		!heading.nextElementSibling.checkVisibility()).map((heading) => heading.textContent).join()`
	if got := browsertest.Value[string](t, b, bareHeadings); got != "" {
		t.Errorf("these headings are printed without their text: %s", got)
	}
	if !browsertest.Value[bool](t, b, `document.querySelector("details.failure p").checkVisibility()`) {
		t.Error("the second finding is not printed")
	}
	if browsertest.Value[bool](t, b, `document.querySelector("table.cases").checkVisibility()`) {
		t.Error("the closed table of all cases is printed")
	}
	if got := browsertest.Value[string](t, b, `getComputedStyle(document.body).color`); got != "rgb(28, 33, 39)" {
		t.Errorf("with a dark theme, the text is printed in %s", got)
	}
	b.Capture(t, "student-print")
	const paperWidth = 718 // A4 without its margins
	openAtWidth(t, b, indexPage(t, syntheticClass(3)), paperWidth)
	const isTable = `[...document.querySelectorAll("#submissions tbody tr")].every((row) => [...row.cells].every(
		(cell, i) => cell.offsetLeft === document.querySelector("#submissions thead tr").cells[i].offsetLeft))`
	if !browsertest.Value[bool](t, b, isTable) {
		t.Error("on paper, the cells are not below their headings")
	}
	const showsFilter = `document.getElementById("found").checkVisibility()`
	if browsertest.Value[bool](t, b, showsFilter) {
		t.Error("an empty search is printed")
	}
	if !browsertest.Value[bool](t, b, `document.getElementById("search").value = "ann", `+showsFilter) {
		t.Error("a filter is not printed")
	}
	b.CheckQuiet(t)
}

func pictureIsKeyboardAccessible(t *testing.T, b browsertest.Tab) {
	b.Open(t, studentPage(t, resultWithMistake(t, "hw-over-all-replicas", workedTrace)))
	const shown = `[...document.querySelectorAll(".step")].filter((g) => getComputedStyle(g.querySelector(".panel")).visibility === "visible").map((g) => g.querySelector("title").textContent.split("\n")[0]).join()`
	if got := browsertest.Value[string](t, b, shown); got != "t=550 STATUS" {
		t.Errorf("initially the states after %q are visible; want the one with the wrong output", got)
	}
	b.Do(t, chromedp.Focus(chromedp.CSS(".step")), chromedp.KeyEvent(kb.Tab))
	focused := browsertest.Value[string](t, b, `document.activeElement.querySelector("title").textContent`)
	if !strings.HasPrefix(focused, "t=100 FETCH 6 offset 4\nHW 0. ISR 5,6,7.\nbroker 5: leader, LEO 4, in the ISR.") {
		t.Errorf("the Tab key leads to %q", focused)
	}
	if got := browsertest.Value[string](t, b, `getComputedStyle(document.activeElement.querySelector(".panel")).visibility`); got != "visible" {
		t.Errorf("the state of the focused command is %s", got)
	}
	b.Capture(t, "student-focus")
	b.CheckQuiet(t)
}

// firstRows reads one column of the visible rows.
const firstRows = `[...document.querySelectorAll("#submissions tbody tr")].filter((r) => r.offsetParent).map((r) => r.cells[COLUMN].textContent)`

const pointsColumn = 2

func column(t *testing.T, b browsertest.Tab, number int) []string {
	return browsertest.Value[[]string](t, b, strings.Replace(firstRows, "COLUMN", strconv.Itoa(number), 1))
}

func tableSortsByClickAndByKey(t *testing.T, b browsertest.Tab) {
	class := syntheticClass(60)
	b.Open(t, indexPage(t, class))
	const points = `#submissions th.points`
	b.Do(t, chromedp.Click(chromedp.CSS(points+" button")))
	checkSorted(t, column(t, b, pointsColumn), -1)
	if got := browsertest.Value[string](t, b, `document.querySelector("`+points+`").getAttribute("aria-sort")`); got != "descending" {
		t.Errorf("aria-sort is %q after the first click", got)
	}
	b.Do(t, chromedp.KeyEvent(kb.Enter))
	checkSorted(t, column(t, b, pointsColumn), 1)
	if got := browsertest.Value[string](t, b, `document.querySelector("`+points+`").getAttribute("aria-sort")`); got != "ascending" {
		t.Errorf("aria-sort is %q after the key", got)
	}
	if got := len(column(t, b, 0)); got != len(class) {
		t.Errorf("%d rows of %d are left", got, len(class))
	}
	b.CheckQuiet(t)
}

// checkSorted checks that the numbers ascend (sign 1) or descend (sign -1) and are not all equal.
func checkSorted(t *testing.T, texts []string, sign float64) {
	t.Helper()
	numbers := make([]float64, len(texts))
	for i, text := range texts {
		text, _, _ = strings.Cut(text, " ") // Remarks may follow the points.
		number, err := strconv.ParseFloat(text, 64)
		if err != nil {
			t.Fatal(err)
		}
		numbers[i] = number
		if i > 0 && sign*(number-numbers[i-1]) < 0 {
			t.Fatalf("%v comes before %v", numbers[i-1], number)
		}
	}
	if len(numbers) < 2 || numbers[0] == numbers[len(numbers)-1] {
		t.Fatalf("nothing to sort: %v", texts)
	}
}

func searchNarrowsTheTable(t *testing.T, b browsertest.Tab) {
	class := syntheticClass(60)
	class[41].Name = "Zoë Zimmermann"
	class[7] = summary.Summary{ID: "mia", Name: "Mia", PointsSet: true, Override: "examined orally by Zoë Zimmermann"}
	b.Open(t, indexPage(t, class))
	const found = `document.getElementById("found").textContent`
	if got := browsertest.Value[string](t, b, found); got != "59 submissions, and 1 score without a submission" {
		t.Errorf("at first the page says %q", got)
	}
	b.Do(t, chromedp.SendKeys(chromedp.CSS("#search"), "zimmer ZOË"))
	if got := column(t, b, 0); len(got) != 1 || got[0] != "Zoë Zimmermann" {
		t.Errorf("found %v", got)
	}
	if got := browsertest.Value[string](t, b, found); got != "1 of 59 submissions" {
		t.Errorf("the page says %q", got)
	}
	b.Do(t, chromedp.SendKeys(chromedp.CSS("#search"), " orally"))
	if got := column(t, b, 0); len(got) != 1 || got[0] != "Mia" {
		t.Errorf("the words of a note find %v", got)
	}
	b.CheckQuiet(t)
}

func searchFindsAnID(t *testing.T, b browsertest.Tab) {
	class := syntheticClass(300) // enough that the last rows are loaded lazily
	class[7].Name, class[250].Name, class[260].Name = "Li Wei", "Li Wei", "Zoë Zimmermann"
	class[3].Name, class[4].Name = "José Núñez", "Søren Weiß"
	address := indexPage(t, class)
	for query, want := range map[string]string{
		"jose nunez": "José Núñez", "soren weiss": "Søren Weiß",
		"s00261": "Zoë Zimmermann", "S00251": "Li Wei (s00251)", "wei s00008": "Li Wei (s00008)",
	} {
		b.Open(t, "about:blank") // a reload would keep the text of the search
		b.Open(t, address)
		b.Do(t, chromedp.SendKeys(chromedp.CSS("#search"), query))
		if got := column(t, b, 0); len(got) != 1 || got[0] != want {
			t.Errorf("%q finds %q, want %q", query, got, want)
		}
	}
	b.CheckQuiet(t)
}

func searchFindsTheMissingAndStays(t *testing.T, b browsertest.Tab) {
	index := attention.Index{Summaries: syntheticClass(3), Roster: &students.RosterGaps{
		Missing: []students.Person{{ID: "m1", Name: "Pat O'Neil"}, {ID: "m2", Name: "Mia Wong"}},
	}}
	index.Summaries[1].Name = "Kim O’Neil"
	b.Open(t, page(t, func(w io.Writer) error { return classpage.Write(w, index) }))
	b.Do(t, chromedp.SendKeys(chromedp.CSS("#search"), "o'neil"))
	const state = `document.getElementById("found").textContent + "; " +
		[...document.querySelectorAll("#missing p:not([hidden]) bdi")].map((name) => name.textContent)`
	const want = "1 of 3 submissions, and 1 missing; Pat O'Neil (m1)"
	if got := browsertest.Value[string](t, b, state); got != want {
		t.Errorf("the search gives %q, want %q", got, want)
	}
	// A return from another page also loads the page anew, with the same entry of the history.
	browsertest.Value[bool](t, b, `window.isOld = true`)
	b.Do(t, chromedp.Reload())
	b.Await(t, `!window.isOld && document.readyState === "complete"`)
	if got := browsertest.Value[string](t, b, state); got != want {
		t.Errorf("after a reload the search gives %q, want %q", got, want)
	}
	b.CheckQuiet(t)
}

func linksLeadToTheStudents(t *testing.T, b browsertest.Tab) {
	class := syntheticClass(3)
	class[0].ID, class[1].ID = "a#b?c d%41", "javascript:alert(1)"
	class[0].Name, class[1].Name, class[2].Name = "ann", "Zoë", "Émile" // the rows are ordered by name
	b.Open(t, indexPage(t, class))
	links := browsertest.Value[[]string](t, b, `[...document.querySelectorAll("#submissions a")].map((a) => new URL(a.href).protocol + decodeURIComponent(new URL(a.href).pathname.split("/students/")[1]))`)
	for i, want := range []string{"file:a#b?c d%41.html", "file:s00003.html", "file:javascript:alert(1).html"} {
		if links[i] != want {
			t.Errorf("link %d leads to %q, want %q", i, links[i], want)
		}
	}
	b.CheckQuiet(t)
}

func rowsLoadOnScroll(t *testing.T, b browsertest.Tab) {
	address := indexPage(t, syntheticClass(10_000))
	started := time.Now()
	b.Open(t, address)
	loaded := time.Since(started)
	timing := browsertest.Value[map[string]float64](t, b, `(({domInteractive, domContentLoadedEventEnd, loadEventEnd}) => ({domInteractive, domContentLoadedEventEnd, loadEventEnd, firstPaint: performance.getEntriesByType("paint")[0]?.startTime ?? 0}))(performance.getEntriesByType("navigation")[0])`)
	t.Logf("opened in %v; ms in the page: %v", loaded, timing)
	if got := len(column(t, b, 0)); got == 0 || got > 1000 {
		t.Errorf("%d rows are laid out at once", got)
	}
	sorting := browsertest.Value[float64](t, b, `(() => { const start = performance.now(); document.querySelector("#submissions th.points button").click(); document.body.offsetHeight; return performance.now() - start; })()`)
	t.Logf("sorted in %.0f ms", sorting)
	checkSorted(t, append(column(t, b, pointsColumn), "0"), -1)
	before := len(column(t, b, 0))
	browsertest.Value[bool](t, b, `document.querySelector("#more").scrollIntoView(), true`)
	if _, err := chromedp.Run(b, chromedp.Poll[bool](`[...document.querySelectorAll("#submissions tbody tr")].filter((row) => row.offsetParent).length > `+strconv.Itoa(before))); err != nil {
		t.Errorf("scrolling to the end of the table loads no more rows: %v", err)
	}
	b.CheckQuiet(t)
}

func submissionsCannotInjectScripts(t *testing.T, b browsertest.Tab) {
	scripts := []string{
		`"><img src=x onerror="document.title='owned'">`, `<script>document.title='owned'</script>`,
		`</style><script>document.title='owned'</script>`, `</title><svg onload="document.title='owned'">`, `</textarea>]]>--><iframe src="javascript:top.document.title='owned'">`,
	}
	class := syntheticClass(300) // enough that the hostile rows are loaded lazily
	for _, text := range append(hostileTexts(), scripts...) {
		if len(text) < 1000 {
			class = append(class, summary.Of(assessed(hostile(text))))
		}
	}
	addresses := []string{indexPage(t, class)}
	for _, text := range scripts {
		result := hostile(text)
		result.Counterexample.Trace = shrinkTrace
		addresses = append(addresses, studentPage(t, result))
	}
	for _, address := range addresses {
		b.Open(t, address)
		browsertest.Value[bool](t, b, `document.querySelector("#submissions button")?.click(), window.dispatchEvent(new Event("beforeprint"))`)
		if got := browsertest.Value[int](t, b, `document.querySelectorAll("img, iframe, object, embed, textarea, base, link, [onerror], [onload], body script").length`); got != 0 {
			t.Errorf("%s has %d injected elements", address, got)
		}
		if got := browsertest.Value[string](t, b, `document.title`); got == "owned" {
			t.Errorf("%s ran an injected script", address)
		}
	}
	b.Open(t, addresses[0])
	browsertest.Value[bool](t, b, `window.dispatchEvent(new Event("beforeprint"))`)
	if got := len(column(t, b, 0)); got != len(class) {
		t.Errorf("%d of %d rows are in the table", got, len(class))
	}
	b.CheckQuiet(t)
}

func alarmsNameTheCause(t *testing.T, b browsertest.Tab) {
	b.Open(t, studentPage(t, compileError()))
	if got := browsertest.Value[string](t, b, `document.querySelector(".alarm pre:last-child").textContent`); strings.TrimSpace(got) != strings.TrimSpace(compileError().Build.Output) {
		t.Errorf("the page says %q", got)
	}
	r := accepted()
	r.Verdict, r.Error = result.JudgeError, "the disk is full"
	b.Open(t, studentPage(t, r))
	if got := browsertest.Value[string](t, b, `document.querySelector(".alarm").textContent`); !strings.Contains(got,
		"failed, not the program") || !strings.Contains(got, "The disk is full") {
		t.Errorf("the page says %q", got)
	}
	b.CheckQuiet(t)
}
