package site_test

import (
	"encoding/json"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/play"
	"isrgrade/cases/tracks"
	"isrgrade/grader/report"
	"isrgrade/grader/report/browsertest"
	"isrgrade/grader/report/site"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
)

// TestIntegrationSite checks the site in a real browser. `make eval` repeats some checks for more tracks and traces.
func TestIntegrationSite(t *testing.T) {
	tier.IntegrationAndEval(t)
	started := browsertest.Start(t)
	dir := writeSite(t)
	for name, check := range map[string]func(*testing.T, browsertest.Tab, string){
		"a page opened as a file plays the whole trace":          playsEveryTrace,
		"a report's link shows what the program printed":         showsTheReport,
		"a shortcut shows and explains its mistake":              shortcutsExplain,
		"typed text is never lost":                               keepsTypedText,
		"the keyboard keeps the state and the focus":             keyboardKeepsTheState,
		"another track stops the cluster":                        anotherTrackStopsTheCluster,
		"buttons take a number":                                  buttonsTakeANumber,
		"scenes can be typed and chosen":                         typesEveryScene,
		"an invalid line is reported with its number":            reportsAWrongLine,
		"two programs are compared at their first divergence":    showsFirstDivergence,
		"one click shows where the classic mistakes differ":      offersADifference,
		"a laptop shows the next commands without scrolling":     fitsALaptop,
		"buttons add commands":                                   buttonsAddCommands,
		"the page works by keyboard":                             worksByKeyboard,
		"the URL restores the trace, the step and the mistakes":  urlRestoresState,
		"the cluster runs by itself":                             clusterRuns,
		"a press counts while the cluster runs":                  pressCountsWhileTheClusterRuns,
		"the buttons stay in place while the cluster runs":       buttonsStayWhileTheClusterRuns,
		"a file that does not load is named":                     missingFileIsNamed,
		"quick clicks count":                                     quickClicksCount,
		"no press moves a button on a phone":                     noPressMovesAButton,
		"a phone shows the reply beside the buttons":             replyIsBesideTheButtons,
		"the running cluster leaves the reader in place":         clusterLeavesTheReaderInPlace,
		"the quiz marks the wrong field, and remarks on a space": quizMarksTheWrongField,
		"the quiz praises answers or names their mistake":        quizWorks,
		"times are exact, or refused with a reason":              timesAreExactOrRefused,
		"a damaged address opens the defaults":                   damagedAddressOpensDefaults,
		"the output scrolls to the current step":                 outputFollowsTheStep,
		"the quiz keeps its answers and the typed text":          quizKeepsItsState,
		"the quiz survives a double click and an empty answer":   quizSurvivesHaste,
		"a phone shows the question and the verdict":             quizStaysInViewOnAPhone,
		"the links at the top keep the track":                    linksKeepTheTrack,
		"the handout of failover leads to the scenes":            handoutLeadsToTheScenes,
		"pages fit a phone":                                      fitsAPhone,
		"pages are light and dark":                               isLightAndDark,
		"the site works from a web server":                       worksFromAServer,
	} {
		t.Run(name, func(t *testing.T) { check(t, browsertest.NewTab(t, started), dir) })
	}
}

// writeSite writes the whole site, with generated traces for the quiz, and returns its folder.
func writeSite(t *testing.T) string {
	t.Helper()
	all := contents(t)
	for i, exercise := range tracks.Exercises() {
		traces, err := play.QuizTraces(t.Context(), &exercise, 1)
		if err != nil {
			t.Fatal(err)
		}
		all[i].Suites = [][]*cases.Trace{traces}
	}
	style := report.Style()
	files, err := site.Files(all, style, playgroundProgram(t))
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	for _, file := range files {
		if err := os.WriteFile(filepath.Join(dir, file.Name), file.Text, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func generated(t *testing.T, exercise *gen.Exercise, options gen.Options) []*cases.Trace {
	t.Helper()
	suite, err := gen.Suite(t.Context(), exercise, options)
	if err != nil {
		t.Fatal(err)
	}
	var traces []*cases.Trace
	for _, c := range suite.Cases {
		traces = append(traces, c.Trace)
	}
	return traces
}

func address(dir, page, fragment string) string {
	file := (&url.URL{Scheme: "file", Path: filepath.Join(dir, page)}).String()
	if fragment == "" {
		return file
	}
	return file + "#" + fragment
}

// visit opens a page and waits until its script is ready.
func visit(t *testing.T, b browsertest.Tab, address string) {
	t.Helper()
	b.Open(t, "about:blank") // changing only the fragment would not reload the page
	b.Open(t, address)
	waitFor(t, b, `document.body.classList.contains("ready")`)
}

// navigate opens another fragment in the playground or the quiz that the tab shows. Unlike visit, it does not compile
// the WebAssembly again, which takes most of the time of these tests.
func navigate(t *testing.T, b browsertest.Tab, fragment string) {
	t.Helper()
	browsertest.Value[bool](t, b, `history.pushState(null, "", `+quoted("#"+fragment)+`);
		openAddress().then(() => true)`)
}

// sampledTracks returns the tracks for a check of page code that is the same for all of them.
func sampledTracks() []cases.Track { return tier.Size(tracks.All()[:1], tracks.All()) }

// waitFor waits until a condition holds in the page.
func waitFor(t *testing.T, b browsertest.Tab, condition string) {
	t.Helper()
	browsertest.Value[bool](t, b, `new Promise((done) => {
		const look = () => (`+condition+`) ? done(true) : setTimeout(look, 10);
		look();
	})`)
}

func quoted(value any) string {
	text, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return string(text)
}

// playedStep is what the page shows at one step.
type playedStep struct {
	Command string
	Because []string
	Replies []string
}

// playAll steps through a trace in the page and reads what it shows.
const playAll = `(async (track, text) => {
	if (play.track.id !== track) await chooseTrack(track);
	byID("trace").value = text;
	await replay(0);
	const steps = [];
	while (play.at < play.session.steps.length) {
		byID("forward").click();
		steps.push({
			Command: byID("line" + play.at).querySelector(".command").textContent,
			Because: [...byID("because").children].map((item) => item.textContent),
			Replies: [...byID("line" + play.at).querySelectorAll(".reply")].map((line) => line.textContent.slice(2)),
		});
	}
	return steps;
})`

// playsEveryTrace compares the page with explain on generated traces of each track.
func playsEveryTrace(t *testing.T, b browsertest.Tab, dir string) {
	tracesPlayed := tier.Size(1, 5)
	visit(t, b, address(dir, "play.html", ""))
	for _, exercise := range tracks.Exercises() {
		traces := generated(t, &exercise, gen.Options{Seed: 5, Count: tracesPlayed, Commands: 24})
		if len(traces) != tracesPlayed {
			t.Errorf("%s: %d traces were generated, want %d", exercise.ID, len(traces), tracesPlayed)
		}
		for _, trace := range traces {
			got := browsertest.Value[[]playedStep](t, b, playAll+"("+quoted(exercise.ID)+", "+quoted(string(trace.Input()))+")")
			if !slices.EqualFunc(got, expectedSteps(trace), equalSteps) {
				t.Fatalf("%s: the page shows\n%+v\nwant\n%+v\nof\n%s", exercise.ID, got, expectedSteps(trace), trace)
			}
		}
	}
	b.CheckQuiet(t)
}

// expectedSteps returns the explanation and the replies for each command of a trace.
func expectedSteps(trace *cases.Trace) []playedStep {
	simulator := trace.Model.NewSimulator()
	simulator.Begin(&trace.Config)
	replies := trace.Expected()
	var reply reference.Reply
	var all []playedStep
	for i := range trace.Steps {
		command := trace.Steps[i].Command
		all = append(all, playedStep{trace.Text(i), simulator.Explain(&command), replies[i]})
		simulator.Step(&command, &reply)
	}
	return all
}

func equalSteps(a, b playedStep) bool {
	return a.Command == b.Command && slices.Equal(a.Because, b.Because) && slices.Equal(a.Replies, b.Replies)
}

func typesEveryScene(t *testing.T, b browsertest.Tab, dir string) {
	visit(t, b, address(dir, "play.html", ""))
	for _, track := range sampledTracks() {
		navigate(t, b, "track="+track.ID)
		titles := browsertest.Value[[]string](t, b, `[...byID("scene").options].slice(1).map((o) => o.textContent)`)
		if len(titles) != len(track.Scenes) {
			t.Errorf("%s: the scenes are %q", track.ID, titles)
		}
		for i, title := range titles {
			text := browsertest.Value[string](t, b, fmt.Sprintf("showScene(play.track.scenes[%d]).then(() => byID('trace').value)", i))
			steps := browsertest.Value[[]playedStep](t, b, playAll+"("+quoted(track.ID)+", "+quoted(text)+")")
			if len(steps) == 0 || browsertest.Value[int](t, b, `play.session.problems.length`) != 0 {
				t.Errorf("%s: the scene %q typed in shows %d steps", track.ID, title, len(steps))
			}
		}
		b.Capture(t, "play-"+track.ID)
	}
	b.CheckQuiet(t)
}

func reportsAWrongLine(t *testing.T, b browsertest.Tab, dir string) {
	visit(t, b, address(dir, "play.html", "track=isr&trace="+url.QueryEscape("LAG_MAX 500\nMIN_ISR 1\nREPLICAS 5 6\nt=0 APPEND 1\nt=5 FETCH 6 offset 9\n")))
	got := browsertest.Value[string](t, b, `byID("problems").hidden ? "" : byID("problems").textContent`)
	if !strings.Contains(got, "line 5") {
		t.Errorf("the page says %q, want line 5 in it", got)
	}
	selected := browsertest.Value[string](t, b, `(byID("problems").querySelector("button").click(), byID("trace").value.slice(byID("trace").selectionStart, byID("trace").selectionEnd))`)
	if selected != "t=5 FETCH 6 offset 9" {
		t.Errorf("the button selects %q", selected)
	}
	b.CheckQuiet(t)
}

// exactlyLagMax shows shrink-at-limit at its last command: 500 is not more than 500.
const exactlyLagMax = "LAG_MAX 500\nMIN_ISR 1\nREPLICAS 5 6\nt=0 APPEND 1\nt=100 STATUS\nt=500 STATUS\n"

func showsFirstDivergence(t *testing.T, b browsertest.Tab, dir string) {
	visit(t, b, play.Address(address(dir, "play.html", ""), "isr", exactlyLagMax, "shrink-at-limit"))
	if got := browsertest.Value[string](t, b, `byID("parts").textContent`); !strings.Contains(got, "t=500 STATUS") {
		t.Errorf("the page says %q", got)
	}
	lanes := browsertest.Value[[]string](t, b, `[...document.querySelectorAll("#right .broker:nth-of-type(2) .badge, #wrong .broker:nth-of-type(2) .badge")].map((badge) => badge.textContent)`)
	if !slices.Equal(lanes, []string{"✓ in the ISR", "× out of the ISR"}) {
		t.Errorf("broker 6 is shown as %q", lanes)
	}
	b.Capture(t, "play-divergence")
	b.CheckQuiet(t)
}

func offersADifference(t *testing.T, b browsertest.Tab, dir string) {
	b.Do(t, chromedp.EmulateViewport(1280, 800))
	visit(t, b, address(dir, "play.html", "mistakes=shrink-at-limit,no-second-branch,early-rejoin"))
	browsertest.Value[bool](t, b, `document.querySelector(".differ:not([hidden]) button").click(), true`)
	waitFor(t, b, `play.at > 0 && play.at === play.session.parts + 1 && document.querySelector(".differ").hidden`)
	b.Capture(t, "play-offer")
	b.CheckQuiet(t)
}

func buttonsAddCommands(t *testing.T, b browsertest.Tab, dir string) {
	visit(t, b, address(dir, "play.html", "track=isr&trace="+url.QueryEscape("LAG_MAX 500\nMIN_ISR 1\nREPLICAS 5 6\n")))
	for _, press := range []struct{ label, want string }{
		{"append 3", "t=100 APPEND 3"},
		{"fetch from the end", "t=200 FETCH 6 offset 3"},
	} {
		waitFor(t, b, `[...document.querySelectorAll("#buttons button")].some((one) => one.textContent === `+quoted(press.label)+`)`)
		browsertest.Value[bool](t, b, `([...document.querySelectorAll("#buttons button")].find((one) => one.textContent === `+quoted(press.label)+`).click(), true)`)
		waitFor(t, b, `byID("trace").value.trim().endsWith(`+quoted(press.want)+`) && byID("where").textContent.endsWith(`+quoted(press.want)+`)`)
	}
	b.CheckQuiet(t)
}

func worksByKeyboard(t *testing.T, b browsertest.Tab, dir string) {
	visit(t, b, play.Address(address(dir, "play.html", ""), "isr", exactlyLagMax))
	b.Do(t, chromedp.KeyEvent(kb.ArrowLeft+kb.ArrowLeft+kb.ArrowRight+kb.ArrowLeft))
	if got := browsertest.Value[string](t, b, `byID("where").textContent`); got != "1 of 3: t=0 APPEND 1" {
		t.Errorf("after left, left, right, left the page shows %q", got)
	}
	unnamed := browsertest.Value[[]string](t, b, `[...document.querySelectorAll("button, select, input, textarea")].filter((one) =>
		!(one.getAttribute("aria-label") || one.textContent.trim() || (one.labels && one.labels.length))).map((one) => one.outerHTML)`)
	if len(unnamed) > 0 {
		t.Errorf("a screen reader has no name for %q", unnamed)
	}
	b.CheckQuiet(t)
}

func urlRestoresState(t *testing.T, b browsertest.Tab, dir string) {
	visit(t, b, play.Address(address(dir, "play.html", ""), "isr", exactlyLagMax, "shrink-at-limit"))
	browsertest.Value[bool](t, b, `(go(2), true)`)
	waitFor(t, b, `location.hash.includes("step=2")`)
	shared := browsertest.Value[string](t, b, `location.href`)
	visit(t, b, shared)
	got := browsertest.Value[string](t, b, `[play.at, play.mistakes.join(), byID("trace").value].join("|")`)
	if want := "2|shrink-at-limit|" + exactlyLagMax; got != want {
		t.Errorf("the shared URL restores %q, want %q", got, want)
	}
	b.CheckQuiet(t)
}

func clusterRuns(t *testing.T, b browsertest.Tab, dir string) {
	visit(t, b, address(dir, "play.html", "track=isr&trace="+url.QueryEscape("LAG_MAX 500\nMIN_ISR 1\nREPLICAS 5 6 7\nt=0 APPEND 2\n")))
	browsertest.Value[bool](t, b, `(play.modes["broker 7"] = "stopped", tick().then(tick).then(() => true))`)
	lines := browsertest.Value[[]string](t, b, `play.session.steps.map((step) => step.command)`)
	want := []string{
		"t=0 APPEND 2", "t=100 FETCH 6 offset 0", "t=100 STATUS",
		"t=200 FETCH 6 offset 2", "t=200 STATUS",
	}
	if !slices.Equal(lines, want) {
		t.Errorf("the cluster did %q, want %q: broker 6 runs, broker 7 is stopped", lines, want)
	}
	b.CheckQuiet(t)
}

func timesAreExactOrRefused(t *testing.T, b browsertest.Tab, dir string) {
	const header = "LAG_MAX 500\nMIN_ISR 1\nREPLICAS 5 6\n"
	visit(t, b, address(dir, "play.html", ""))
	for _, row := range []struct{ last, wait, wantButton, wantText string }{
		{"0", "99999999999999999999", "", "the time 99999999999999999999 is not"},
		{"0", "1e30", "", "No command can follow"},
		{"9007199254740993", "2", "t=9007199254740995 ", ""},
		{"0", "9007199254740993", "t=9007199254740993 ", ""},
		{"5", "1.6", "t=7 ", ""},
		{"5", "-3", "t=5 ", ""},
		{"5", "", "t=5 ", ""},
		{"99999999999999999999", "1", "", "the trace has an error"},
	} {
		navigate(t, b, "track=isr&trace="+url.QueryEscape(header+"t="+row.last+" STATUS\n"))
		got := browsertest.Value[[]string](t, b, `(byID("wait").value = `+quoted(row.wait)+`,
			drawButtons().then(() => [byID("buttons").querySelector("button")?.title ?? "", byID("buttons").textContent]))`)
		if !strings.HasPrefix(got[0], row.wantButton) || !strings.Contains(got[1], row.wantText) {
			t.Errorf("%q ms after t=%s: the first button is %q, and the page says %q", row.wait, row.last, got[0], got[1])
		}
		if browsertest.Value[bool](t, b, `tick().then(() => Boolean(play.busy))`) {
			t.Errorf("%q ms after t=%s: the cluster is stuck", row.wait, row.last)
		}
	}
	b.CheckQuiet(t)
}

func damagedAddressOpensDefaults(t *testing.T, b browsertest.Tab, dir string) {
	numbers := []string{"x", "-1", "1.5", "99999999999999999999"}
	visit(t, b, address(dir, "play.html", "track=none"))
	for _, number := range numbers {
		navigate(t, b, "track=none&step="+number+"&trace="+url.QueryEscape(exactlyLagMax))
		if got := browsertest.Value[string](t, b, `byID("where").textContent`); got != "3 of 3: t=500 STATUS" {
			t.Errorf("step %s: the playground shows %q", number, got)
		}
	}
	visit(t, b, address(dir, "quiz.html", "track=none"))
	for _, number := range numbers {
		browsertest.Value[string](t, b, `byID("progress").textContent = ""`)
		navigate(t, b, "track=none&seed="+number)
		if got := browsertest.Value[string](t, b, `byID("progress").textContent`); !strings.HasPrefix(got, "Question 1 ") {
			t.Errorf("seed %s: the quiz shows %q", number, got)
		}
	}
	b.CheckQuiet(t)
}

// stepsOutOfView goes to some steps and lists those that the list of the output does not show. Before the first
// command, the list should show that command.
const stepsOutOfView = `[play.at, 30, 1, 45, 0, 60].filter((at, i) => {
	if (i > 0) go(at);
	const list = byID("lines").getBoundingClientRect(), line = byID("line" + Math.max(1, at)).getBoundingClientRect();
	return line.top < list.top - 1 || line.bottom > list.bottom + 1;
})`

func outputFollowsTheStep(t *testing.T, b browsertest.Tab, dir string) {
	trace := "LAG_MAX 500\nMIN_ISR 1\nREPLICAS 5 6\n" + strings.Repeat("t=500 STATUS\n", 60)
	for _, width := range []int64{400, 1200} {
		b.Do(t, chromedp.EmulateViewport(width, 844))
		visit(t, b, play.Address(address(dir, "play.html", ""), "isr", trace, "shrink-at-limit"))
		if got := browsertest.Value[[]int](t, b, stepsOutOfView); len(got) > 0 {
			t.Errorf("at %d px the steps %v are out of view", width, got)
		}
		if got := browsertest.Value[float64](t, b, `scrollY`); got != 0 {
			t.Errorf("at %d px the page itself has scrolled by %v", width, got)
		}
	}
	b.CheckQuiet(t)
}
