package e2e

import (
	"html"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/play"
	"isrgrade/cases/tracks"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/faults"
)

// playgroundLinks returns the parameters of each link to the playground on a result's page.
func playgroundLinks(t *testing.T, r result.Result) []url.Values {
	t.Helper()
	var page strings.Builder
	write := report.NewPageWriter(func(id string) (cases.Track, bool) {
		exercise, found := tracks.Find(id)
		return exercise.Track, found
	})
	if err := write(&page, r, report.PageOptions{Site: "file:///public"}); err != nil {
		t.Fatal(err)
	}
	var links []url.Values
	for _, found := range regexp.MustCompile(`/play\.html#([^"]*)`).FindAllStringSubmatch(page.String(), -1) {
		link, err := url.ParseQuery(html.UnescapeString(found[1]))
		if err != nil {
			t.Fatal(err)
		}
		links = append(links, link)
	}
	return links
}

// checkPlaygroundLinks checks the examples on the page of a wrong program. Each must show its mistake, and each link is
// played as the playground does.
func checkPlaygroundLinks(t *testing.T, r result.Result) {
	t.Helper()
	links := playgroundLinks(t, r)
	exercise, _ := tracks.Find(r.Track)
	if err := faults.CheckExamples(&exercise.Track, r, nil); err != nil {
		t.Error(err)
	}
	isAnyOn := false
	for _, link := range links {
		names := strings.FieldsFunc(link.Get("mistakes"), func(r rune) bool { return r == ',' })
		isAnyOn = isAnyOn || len(names) > 0
		session := play.Play(&exercise.Track, link.Get("trace"), names)
		step, _ := strconv.Atoi(link.Get("step"))
		if len(session.Problems) > 0 || session.Refusal != "" || step > len(session.Steps) {
			t.Fatalf("%v cannot be played: %v %s", link, session.Problems, session.Refusal)
		}
		var right, simulated []string
		for _, one := range session.Steps {
			right = append(right, one.Replies...)
			if one.Other != nil {
				simulated = append(simulated, one.Other.Replies...)
			}
		}
		if len(names) > 0 && !slices.Equal(simulated, link["printed"]) {
			t.Errorf("the mistakes of %v print %q", link, simulated)
		}
		if slices.Equal(right, link["printed"]) && link.Get("verdict") == "" {
			t.Errorf("%v shows nothing wrong", link)
		}
		expected := link.Get("expected")
		if step > 0 && expected != "" && !slices.Contains(session.Steps[step-1].Replies, expected) {
			t.Errorf("%v opens at a command that prints %q", link, session.Steps[step-1].Replies)
		}
	}
	if len(r.Mistakes) == 1 && r.Mistakes[0].Certain && len(r.Leniencies) == 0 && len(links) > 0 && !isAnyOn {
		t.Errorf("no link turns on %s, which is certain: %v", r.Mistakes[0].ID, links)
	}
}

func TestALinkHasTheReportsRunUnlessThatIsConcealedOrInADialect(t *testing.T) {
	const input = "LAG_MAX 500\nMIN_ISR 1\nREPLICAS 5 6\nt=900 STATUS\n"
	const right, wrong = "t=900 LEO=0 HW=0 ISR=5 WRITES=OK", "t=900 LEO=0 HW=0 ISR=5,6 WRITES=OK"
	var r result.Result
	r.Track, r.Verdict, r.HiddenCases = "isr", result.WrongAnswer, 1
	r.Cases = []result.CaseResult{{Name: "secret", Hidden: true, Verdict: result.WrongAnswer}}
	r.Counterexample = &result.Counterexample{
		Trace: input + "> " + right + "\n", Commands: 1, Minimal: result.OneMinimal, Line: 1,
		Expected: []string{right}, Actual: []string{wrong}, Verdict: result.WrongAnswer,
	}
	links := playgroundLinks(t, r)
	if len(links) != 1 || links[0].Get("trace") != input || links[0].Get("printed") != wrong ||
		links[0].Get("step") != "1" {
		t.Errorf("got the links %v", links)
	}
	for _, show := range []result.Show{result.ShowActual, result.ShowHint, result.ShowNone} {
		if links := playgroundLinks(t, result.Conceal(r, show)); len(links) > 0 {
			t.Errorf("with show: %s, the links are %v", show, links)
		}
	}
	r.Dialect = "course"
	if links := playgroundLinks(t, r); len(links) > 0 {
		t.Errorf("in a dialect, the links are %v", links)
	}
}
