package report_test

import (
	"html"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

var playgroundLink = regexp.MustCompile(`href="[^"]*/play\.html#([^"]*)"`)

// linkOfCase returns the values in the link to the playground, on the page of a program that fails only the case c.
// It returns nil if there is no link.
func linkOfCase(t *testing.T, c result.CaseResult) url.Values {
	t.Helper()
	r := wrongAnswer()
	r.Mistakes, r.Counterexample = nil, nil
	r.Verdict, r.Cases = c.Verdict, []result.CaseResult{c}
	options := report.PageOptions{Site: "https://example.edu/replication"}
	page := render(t, func(w *strings.Builder) error { return report.NewPageWriter(lessonTrack)(w, r, options) })
	if len(c.Evidence.Trace) > 0 && !strings.Contains(page, "t=100 FETCH 7 offset 4") {
		t.Fatal("the page does not show the case")
	}
	found := playgroundLink.FindStringSubmatch(page)
	if found == nil {
		return nil
	}
	values, err := url.ParseQuery(html.UnescapeString(found[1]))
	if err != nil {
		t.Fatal(err)
	}
	return values
}

func TestAVisibleCaseLeadsIntoThePlayground(t *testing.T) {
	for _, test := range []struct {
		name    string
		verdict result.Verdict
		line    int
		diff    []string
		printed []string
		isKnown bool // whether the link may say what the program printed
	}{
		{"a debug print", result.WrongAnswer, 1, []string{"+debug", " " + rightReply, "+more"},
			[]string{"debug", rightReply}, true},
		{"no output", result.WrongAnswer, 1, []string{"-" + rightReply}, nil, true},
		{"a wrong exit status", result.RunTimeError, 0, nil, []string{rightReply}, true},
		{"a run that was stopped", result.TimeLimitExceeded, 1, nil, nil, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			c := wrongShrinkCase()
			c.Verdict, c.Line, c.Evidence.Diff = test.verdict, test.line, test.diff
			link := linkOfCase(t, c)
			if want := strings.Join(c.Evidence.Trace, "\n") + "\n"; link.Get("trace") != want {
				t.Errorf("the link has the trace %q", link.Get("trace"))
			}
			if !slices.Equal(link["printed"], test.printed) || link.Has("verdict") != test.isKnown {
				t.Errorf("the link has %q", link)
			}
		})
	}
}

func TestAHiddenOrLongCaseHasNoLinkToThePlayground(t *testing.T) {
	hidden, long := wrongShrinkCase(), wrongShrinkCase()
	hidden.Hidden = true // and not concealed, as with --show full
	long.Evidence.Trace = nil
	for name, c := range map[string]result.CaseResult{"hidden": hidden, "long": long} {
		if link := linkOfCase(t, c); link != nil {
			t.Errorf("the %s case has the link %q", name, link)
		}
	}
}
