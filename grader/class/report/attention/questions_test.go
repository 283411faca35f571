package attention

import (
	"strings"
	"testing"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/class/review/hold"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/result"
)

func TestAQuestionGivesWayToAMoreSpecificOne(t *testing.T) {
	for _, test := range []struct {
		name     string
		ask      func(StudentRecord) []Question
		replaces func(*summary.Summary)
	}{
		{"crashes, and a low score", askCrashes, func(s *summary.Summary) { s.Score = 1000 }},
		{
			"a further trace, and edited cases", askUnscoredTrace,
			func(s *summary.Summary) { s.EditedCases = "fails them" },
		},
		{
			"a gap, and the output penalty", askHiddenGap,
			func(s *summary.Summary) { s.ScoreIfFixed = new(result.Hundred) },
		},
	} {
		s := summary.Summary{
			Program: "a.c", Score: 6000, MaxScore: 10000,
			Crashes: "it crashes", FailsUnscored: true, HiddenGap: "a gap", HasOutputPenalty: true,
		}
		alone := test.ask(StudentRecord{Result: &s})
		test.replaces(&s)
		if got := test.ask(StudentRecord{Result: &s}); len(alone) != 1 || got != nil {
			t.Errorf("%s: asks %d questions, and then %d", test.name, len(alone), len(got))
		}
	}
}

func TestWhenAStudentOfTheRosterIsListedAsMissing(t *testing.T) {
	handedIn := uploaded.Rows{{Snapshot: uploaded.Snapshot{IsHandedIn: true}}}
	accepted := uploaded.Rows{{Accepted: new(uploaded.Acceptance)}}
	entry := func(kind decision.EntryKind, stays bool) []decision.Entry {
		return []decision.Entry{{Kind: kind, NotDismissible: stays}}
	}
	const plain, inWorksheet, unlisted = "", "the worksheet shows a submission", "unlisted"
	for _, test := range []struct {
		name, note string
		record     StudentRecord
		want       string
	}{
		{"nothing else is known", "", StudentRecord{}, plain},
		{"the row is accepted", "", StudentRecord{Rows: accepted}, unlisted},
		{"and there is a result", "", StudentRecord{Rows: accepted, Result: new(summary.Summary)}, plain},
		{"the worksheet has work", "", StudentRecord{Rows: handedIn}, inWorksheet},
		{"it is typed text", "typed text", StudentRecord{Rows: handedIn}, "typed text"},
		{
			"fill has said so", "", StudentRecord{Rows: handedIn, Entries: entry(decision.KindNoSubmission, true)},
			unlisted,
		},
		{
			"fill ran before that", "", StudentRecord{Rows: handedIn,
				Entries: entry(decision.KindNoSubmission, false)}, inWorksheet,
		},
		{
			"it said something else", "", StudentRecord{Rows: handedIn, Entries: entry(decision.KindMatch, true)},
			inWorksheet,
		},
	} {
		test.record.Missing = &students.Person{ID: "ada", Note: test.note}
		got := unlisted
		if asked := askMissing(test.record); asked != nil {
			got = asked[0].Problem
		}
		if got != test.want {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
	}
}

func TestAnotherProgramIsSuggestedOnlyIfItCanEarnPoints(t *testing.T) {
	for doubt, want := range map[result.Doubt]bool{
		{Program: "b.c"}: true, {}: false, {Kind: result.DoubtUnused, Program: "b.c"}: false,
	} {
		got := Questions(adasRecord{doubts: []result.Doubt{doubt}}.build().Record)
		if strings.Contains(got[0].Advice, "--program") != want {
			t.Errorf("%+v: the advice is %q", doubt, got[0].Advice)
		}
	}
}

func TestOnlyAStudentWithPointsAndNoProgramIsAbsent(t *testing.T) {
	for _, s := range []summary.Summary{{Program: "a.c", PointsSet: true}, {}} {
		if s.IsAbsent() {
			t.Errorf("%+v is absent", s)
		}
	}
}

func TestMoodlesDoubtfulLatenessIsAskedAboutOnlyIfNothingSettlesIt(t *testing.T) {
	for _, test := range []struct {
		name string
		late late.Lateness
		ada  adasRecord
		want int
	}{
		{"an override may apply", late.By(late.Day).AtMost(), adasRecord{}, 1},
		{"the work is in time", late.By(0), adasRecord{}, 0},
		{"it is late in any case", late.By(late.Day), adasRecord{}, 0},
		{"there is no program", late.By(late.Day).AtMost(), adasRecord{noResult: true}, 0},
	} {
		r := test.ada.build()
		r.Status.Late = test.late
		if got := askMayBeLate(r); len(got) != test.want {
			t.Errorf("%s: asks %+v", test.name, got)
		}
	}
}

func TestWhichQuestionOffersADeductionOrAZero(t *testing.T) {
	if (adasRecord{flaky: true}).hasQuestion(func(q Question) bool { return q.CanDeduct }) {
		t.Error("a deduction is offered for work that is in time")
	}
	for withoutZero, want := range map[*students.Person]bool{nil: true, {Note: "has an extension"}: false} {
		r := StudentRecord{
			ID:          "ada",
			Missing:     new(students.Person),
			WithoutZero: withoutZero,
			Notices:     new(hold.Notices),
		}
		if got := Questions(r.Record); len(got) != 1 || got[0].CanZero != want {
			t.Errorf("with %v: asks %+v", withoutZero, got)
		}
	}
}

func TestOnlyAKnownCauseIsNamedForANewProgram(t *testing.T) {
	for _, test := range []struct {
		summary summary.Summary
		want    string
	}{
		{summary.Summary{MaxScore: 10000, Cause: "it crashes"}, "the cause: it crashes"},
		{summary.Summary{MaxScore: 10000, FirstFinding: "it shrinks early"}, "its first finding: it shrinks early"},
		{summary.Summary{MaxScore: 10000}, ""},
		{summary.Summary{MaxScore: 10000, Cause: "the disk is full", Verdict: result.JudgeError}, ""},
	} {
		if got := newFaults(test.summary); got != test.want {
			t.Errorf("got %q, want %q", got, test.want)
		}
	}
}
