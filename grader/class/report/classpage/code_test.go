package classpage

import (
	"strings"
	"testing"

	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/result"
)

func TestTheListShowsQuotedOutputAsEscapedCode(t *testing.T) {
	silent := summary.Summary{
		ID: "ada", Verdict: result.WrongAnswer, MaxScore: 10000, Cause: "it must print `<b>t=0`",
	}
	var page strings.Builder
	if err := Write(&page, attention.Index{Summaries: []summary.Summary{silent}}); err != nil {
		t.Fatal(err)
	}
	if want := "it must print <code>&lt;b&gt;t=0</code>"; !strings.Contains(page.String(), want) {
		t.Errorf("the page lacks %q", want)
	}
}
