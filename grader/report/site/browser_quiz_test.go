package site_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"isrgrade/grader/report/browsertest"
	"isrgrade/reference"
)

// takeQuiz answers the quiz as a program with the given mistakes would, and returns the final
// heading and the named mistakes.
const takeQuiz = `(async (ids) => {
	await begin(quiz.seed);
	while (quiz.question) {
		const trace = quiz.question.trace.join("\n") + "\n";
		const last = (await engine.ask({ op: "play", track: quiz.track, trace, mistakes: ids })).steps.at(-1);
		byID("answer").value = (last.other || last).replies.join("\n") || "-";
		byID("form").requestSubmit();
		while (!byID("next")) await new Promise((rest) => setTimeout(rest, 1));
		const asked = quiz.question;
		byID("next").click();
		while (quiz.question === asked) await new Promise((rest) => setTimeout(rest, 1));
	}
	const named = [...byID("end").querySelectorAll("[data-id]")].map((one) => one.dataset.id);
	return [byID("end").querySelector("h2").textContent, ...named];
})`

// quizWorks takes a track's quiz as a correct program and as one with a mistake. Ten questions
// miss up to a tenth of the mistakes (cases/play tests that rate), so it tries up to three.
func quizWorks(t *testing.T, b browsertest.Tab, dir string) {
	visit(t, b, address(dir, "quiz.html", ""))
	for _, track := range sampledTracks() {
		navigate(t, b, "track="+track.ID)
		b.Capture(t, "quiz-"+track.ID)
		if end := browsertest.Value[[]string](t, b, takeQuiz+"([])"); len(end) != 1 || end[0] != "10 of 10 right" {
			t.Errorf("%s: after ten right answers the page says %q", track.ID, end)
		}
		if browsertest.Value[bool](t, b, `byID("end").textContent.includes("null")`) {
			t.Errorf("%s: the summary prints null for an empty list of rules", track.ID)
		}
		named := slices.ContainsFunc(track.Catalogue[:3], func(metadata reference.Metadata) bool {
			end := browsertest.Value[[]string](t, b, takeQuiz+"(["+quoted(metadata.ID)+"])")
			return slices.Contains(end[1:], metadata.ID)
		})
		if !named {
			t.Errorf("%s: the quiz names none of the first three mistakes", track.ID)
		}
		b.Capture(t, "quiz-end-"+track.ID)
	}
	const tryMore = `byID("end").querySelector(".primary").click(), true`
	browsertest.Value[bool](t, b, tryMore)
	waitFor(t, b, `document.activeElement.id === "answer"`)
	b.Do(t, chromedp.KeyEvent("x"))
	browsertest.Value[bool](t, b, `history.back(), true`)
	waitFor(t, b, `!byID("end").hidden`)
	browsertest.Value[bool](t, b, tryMore)
	waitFor(t, b, `byID("end").hidden`)
	expectQuiz(t, b, "the next quiz, a second time", "Question 1 of 10|x|")
	b.CheckQuiet(t)
}

// quizState describes the page: its heading, the text of the answer, and the verdict or the remark.
const quizState = `[byID("progress"), { textContent: byID("answer").value },
	document.querySelector("#verdict strong") ?? byID("remark")].map((one) => one.textContent).join("|")`

func expectQuiz(t *testing.T, b browsertest.Tab, situation, want string) {
	t.Helper()
	if got := browsertest.Value[string](t, b, quizState); got != want {
		t.Errorf("%s: the quiz shows %q, want %q", situation, got, want)
	}
}

// answerByKeyboard types an answer and submits it. The focus must be in the field already.
func answerByKeyboard(t *testing.T, b browsertest.Tab, text string) {
	t.Helper()
	b.Do(t, chromedp.KeyEvent(text+kb.Tab+kb.Enter))
	waitFor(t, b, `document.activeElement.id === "verdict"`)
}

func continueByKeyboard(t *testing.T, b browsertest.Tab) {
	t.Helper()
	b.Do(t, chromedp.KeyEvent(kb.Tab+kb.Enter))
	waitFor(t, b, `["answer", "end"].includes(document.activeElement.id)`)
}

func quizKeepsItsState(t *testing.T, b browsertest.Tab, dir string) {
	visit(t, b, address(dir, "quiz.html", "track=failover&seed=2"))
	answerByKeyboard(t, b, "x")
	continueByKeyboard(t, b)
	b.Do(t, chromedp.KeyEvent("HW"))
	visit(t, b, browsertest.Value[string](t, b, `location.href`))
	expectQuiz(t, b, "loaded again while typing", "Question 2 of 10|HW|")
	answerByKeyboard(t, b, "")
	b.Open(t, address(dir, "failover-mistakes.html", ""))
	visit(t, b, address(dir, "quiz.html", "track=failover"))
	expectQuiz(t, b, "back from another page", "Question 2 of 10|HW|✗ Not quite.")
	b.CheckQuiet(t)
}

func quizSurvivesHaste(t *testing.T, b browsertest.Tab, dir string) {
	visit(t, b, address(dir, "quiz.html", ""))
	b.Do(t, chromedp.KeyEvent(" "+kb.Tab+kb.Enter))
	expectQuiz(t, b, "an empty answer", "Question 1 of 10| |Type your answer first.")
	answerByKeyboard(t, b, "x")
	b.Do(t, chromedp.KeyEvent(kb.Enter))
	expectQuiz(t, b, "a second Enter", "Question 1 of 10| x|✗ Not quite.")
	browsertest.Value[bool](t, b, `byID("next").dispatchEvent(new MouseEvent("click", { detail: 2, bubbles: true }))`)
	expectQuiz(t, b, "the second click of a double click", "Question 1 of 10| x|✗ Not quite.")
	continueByKeyboard(t, b)
	const press = `byID("input").dispatchEvent(
		new MouseEvent("mousedown", { detail: 2, bubbles: true, cancelable: true }))`
	if browsertest.Value[bool](t, b, press) {
		t.Error("a double click on Continue may take the focus from the answer")
	}
	b.CheckQuiet(t)
}

// outOfView is a function that returns those of the given ids whose elements are not wholly in the window.
const outOfView = `((...ids) => ids.filter((id) => {
	const box = byID(id).getBoundingClientRect();
	return box.top < -1 || box.bottom > innerHeight + 1;
}))`

func quizStaysInViewOnAPhone(t *testing.T, b browsertest.Tab, dir string) {
	b.Do(t, chromedp.EmulateViewport(390, 660))
	visit(t, b, address(dir, "quiz.html", "track=kafka"))
	for question := 1; question <= 10; question++ {
		if out := browsertest.Value[[]string](t, b, outOfView+`("progress", "last-command")`); len(out) > 0 {
			t.Errorf("question %d opens with %q out of view", question, out)
		}
		answerByKeyboard(t, b, "x")
		if out := browsertest.Value[[]string](t, b, outOfView+`("answer", "verdict")`); len(out) > 0 {
			t.Errorf("after answer %d, %q is out of view", question, out)
		}
		continueByKeyboard(t, b)
	}
	b.CheckQuiet(t)
}

// rightAnswer is the lines that a right program prints for the current question.
const rightAnswer = `engine.ask({ op: "play", track: quiz.track, trace: quiz.question.trace.join("\n") + "\n" })
	.then((session) => session.steps.at(-1).replies)`

// submitAnswer fills in an answer at once, and submits it.
func submitAnswer(t *testing.T, b browsertest.Tab, lines []string) {
	t.Helper()
	browsertest.Value[string](t, b, `byID("answer").value = `+quoted(strings.Join(lines, "\n")))
	answerByKeyboard(t, b, "")
}

func quizMarksTheWrongField(t *testing.T, b browsertest.Tab, dir string) {
	p := openPlayground(t, b, address(dir, "quiz.html", "track=failover"))
	b.Do(t, chromedp.EmulateViewport(390, 300)) // what a phone's keyboard leaves of the screen
	lines := browsertest.Value[[]string](t, b, rightAnswer)
	for len(lines) < 4 {
		submitAnswer(t, b, lines)
		continueByKeyboard(t, b)
		lines = browsertest.Value[[]string](t, b, rightAnswer)
	}
	last := len(lines) - 1
	rightField := strings.Fields(lines[last])[3] // the HW of the last broker
	lines[0] = strings.Replace(lines[0], "ISR=", "ISR= ", 1)
	lines[last] = strings.Replace(lines[last], rightField, "HW=99", 1)
	submitAnswer(t, b, lines)
	p.expectText("verdict", "The quiz ignores the space in ISR= ")
	marks := browsertest.Value[[]string](t, b, `[...document.querySelectorAll("#verdict mark")].filter((mark) => {
		const box = mark.getBoundingClientRect();
		return mark.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
	}).map((mark) => mark.textContent)`)
	if want := []string{rightField, "HW=99"}; !slices.Equal(marks, want) {
		t.Errorf("the marked fields in view are %q, want %q", marks, want)
	}
	b.CheckQuiet(t)
}
