package attention

import (
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/result"
)

func TestAFlakyProgramNeedsAttention(t *testing.T) {
	steady := assessment.Assessment{
		Program: "a.c",
		Grade:   result.Grade{Verdict: result.RunTimeError, Score: 50, MaxScore: 100},
	}
	flaky := steady
	flaky.Flaky = &result.Flaky{Case: "1-log/empty-log"}
	class := Index{Summaries: []summary.Summary{summary.Of(steady), summary.Of(flaky)}}
	class.Summaries[0].ID, class.Summaries[1].ID = "steady", "flaky"
	list := NeedsAttention(class)
	if len(list) != 1 || len(list[0].Entries) != 1 || list[0].Entries[0].ID != "flaky" {
		t.Errorf("got %+v, want the flaky program alone", list)
	}
}
