package decision

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// unchangedDecision returns the acceptance of a flaky program, after which nothing has changed.
func unchangedDecision() Decision {
	facts := Facts{Files: "1", Score: "80", Members: "Ada", Entries: []string{"flaky"}}
	return Decision{Seen: facts, Now: facts, Does: "accepted"}
}

func TestWhatMakesADecisionOutdated(t *testing.T) {
	for _, test := range []struct {
		name   string
		change func(d *Decision)
		want   string
	}{
		{"nothing has changed", func(d *Decision) {}, ""},
		{"there never was a submission", func(d *Decision) { d.Seen.Files, d.Now.Files = "", "" }, ""},
		{
			"the group has changed",
			func(d *Decision) { d.Now.Members = "Ben" }, "the members are now Ben instead of Ada",
		},
		{"the first roster", func(d *Decision) { d.Seen.Members = "" }, ""},
		{"the roster is gone", func(d *Decision) { d.Now.Members = "" }, ""},
		{"the first score", func(d *Decision) { d.Seen.Score = "" }, "the program now earns 80"},
		{"the grader no longer fails", func(d *Decision) { d.Seen.Score = "judge_error" }, "the program now earns 80"},
		{"only a sheet had shown a draft", func(d *Decision) { d.Seen.Entries = []string{KeyDraft} }, ""},
		{
			"the decision has ended a doubt",
			func(d *Decision) { d.Seen.Entries = []string{"doubt" + KeyDetail + "b.c"} }, "",
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			d := unchangedDecision()
			test.change(&d)
			if got := d.Differences(); got != test.want {
				t.Errorf("advice: got %q, want %q", got, test.want)
			}
		})
	}
}

func TestADecisionSettlesAnEntryOnlyForItsFiles(t *testing.T) {
	for _, test := range []struct {
		name      string
		seen, now string
		want      bool
	}{
		{"the same files", "1", "1", true},
		{"other files with the same score", "1", "2", false},
	} {
		t.Run(test.name, func(t *testing.T) {
			d := unchangedDecision()
			d.Seen.Files, d.Now.Files = test.seen, test.now
			if got := slices.Contains(d.Evaluate().Settled, "flaky"); got != test.want {
				t.Errorf("settles the entry: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestAStatusThatTheInstructorSawInASheetIsNoNews(t *testing.T) {
	for _, test := range []struct {
		name string
		seen Facts
		now  Status
		want string
	}{
		{"the sheet showed the draft", Facts{InSheet: &Status{Draft: true}}, Status{Draft: true}, KeyDraft},
		{
			"an earlier run has recorded the draft",
			Facts{InSheet: &Status{Draft: true}, Entries: []string{KeyDraft}}, Status{Draft: true}, KeyDraft,
		},
		{"no sheet was read", Facts{}, Status{Draft: true}, ""},
		{"the sheet showed no draft", Facts{InSheet: &Status{}}, Status{Draft: true}, ""},
		{"the work is only late", Facts{InSheet: &Status{Late: late.FromCell("late")}},
			Status{Late: late.FromCell("late")}, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := strings.Join(test.seen.WithKnownStatus(test.now).Entries, ","); got != test.want {
				t.Errorf("entries: got %q, want %q", got, test.want)
			}
		})
	}
}

func TestNewSettingsNeedNoSecondDecisionOnLateWork(t *testing.T) {
	for _, test := range []struct {
		name    string
		decided Adjustment
		change  func(seen, now *Facts)
		want    bool
	}{
		{"a deduction for late work", deduct10, func(seen, now *Facts) {}, true},
		{"the work was on time", deduct10, func(seen, now *Facts) { seen.Late = late.By(0) }, false},
		{"the roster and a sheet showed no lateness", deduct10, func(seen, now *Facts) {
			seen.Late = late.By(0)
			seen.InSheet = &Status{}
		}, false},
		{"only a sheet showed the lateness", deduct10, func(seen, now *Facts) {
			seen.Late = late.By(0)
			seen.InSheet = &Status{Late: late.FromCell("late")}
		}, true},
		{"the files have changed with the settings", deduct10, func(seen, now *Facts) { now.Files = "2" }, false},
		{"the decision was outdated already", deduct10, func(seen, now *Facts) { seen.Score = "90" }, false},
		{"the score is unchanged", deduct10, func(seen, now *Facts) { now.Score = "80" }, false},
		{"the grader fails", deduct10, func(seen, now *Facts) { now.Score = "judge_error" }, false},
		{"fixed points", give85, func(seen, now *Facts) {}, false},
		{"a chosen program", Adjustment{Deduct: points("10"), Program: "b.c"}, func(seen, now *Facts) {}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			seen := Facts{Files: "1", Score: "80", Late: late.FromCell("late"), Entries: []string{"flaky"}}
			now := Facts{Files: "1", Score: "70"}
			test.change(&seen, &now)
			got := !reflect.DeepEqual(seen.withNewSettings(test.decided, "80", now), seen)
			if got != test.want {
				t.Errorf("the decision follows the new score: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestWhatADecisionDoesToAResult(t *testing.T) {
	const resubmitted = "the files have changed"
	earns80, failed := assessment.Assessment{
		Grade: result.Grade{Score: 8000},
	}, assessment.Assessment{Verdict: result.JudgeError}
	for _, test := range []struct {
		name     string
		decided  Adjustment
		graded   assessment.Assessment
		outdated string
		want     string
	}{
		{"no decision", Adjustment{}, earns80, "", "80"},
		{"a note", Adjustment{Note: "well done"}, earns80, "", "80, well done"},
		{"a deduction", deduct10, earns80, "", "70, 10 deducted"},
		{"a deduction after a judge error", deduct10, failed, "", "0"},
		{"points after a judge error", give85, failed, "", "85, score set to 85"},
		{"an accepted score", accept, earns80, "", "80, reviewed"},
		{"a score was accepted for other files", accept, earns80, resubmitted, "80, " + assessment.DoubtReview},
		{
			"a deduction was accepted for other files",
			Adjustment{Deduct: points("10"), Reviewed: true}, earns80, resubmitted,
			"70, 10 deducted, " + assessment.DoubtOverride,
		},
		{
			"the grader fails on new files after a deduction",
			deduct10, failed, resubmitted, "0, " + assessment.DoubtOverride,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := test.decided.ApplyAndReview(test.graded, Terms{}, test.outdated)
			parts := []string{r.Score().String(), r.DecisionNote}
			if r.Reviewed {
				parts = append(parts, "reviewed")
			}
			for _, doubt := range r.Doubts {
				parts = append(parts, doubt.Kind)
			}
			if got := wording.JoinWith(", ", parts...); got != test.want {
				t.Errorf("result: got %q, want %q", got, test.want)
			}
		})
	}
}

func TestAChosenProgramExplainsANewScoreButNotNewLateness(t *testing.T) {
	seen := Facts{Files: "a", Score: "40"}
	for _, lateness := range []string{"", "2 days late"} {
		now := Facts{Files: "a", Score: "100", Late: late.FromCell(lateness)}
		d := Decision{Seen: seen.WithProgram(now), Now: now, Does: "graded b.py", ChoosesProgram: true}
		if got := d.Outdated(); (got != "") != (lateness != "") {
			t.Errorf("with the lateness %q, the warning is %q", lateness, got)
		}
	}
}
