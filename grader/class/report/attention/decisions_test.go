package attention

import (
	"slices"
	"testing"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/result"
)

// accept records "decide --accept" for the entries that the student has after the changes so far.
func accept(id string) change {
	return func(class *Index, _ *summary.Summary) {
		facts := decision.Facts{Entries: EntryKeys(*class)[id]}
		for _, s := range class.Summaries {
			if s.ID == id {
				facts.Files, facts.Score, facts.Late = "first upload", s.Score.String(), s.Late
			}
		}
		for _, entry := range class.Notices.Sheets.SheetEntries {
			if entry.ID == id {
				facts.SheetEntries = append(facts.SheetEntries, entry.Key())
			}
		}
		for _, row := range class.Notices.Sheets.Rows {
			if row.ID == id && row.Submission.IsNewer {
				facts.SheetEntries = append(facts.SheetEntries, decision.ResubmissionKey(row))
			}
		}
		class.Notices.Decisions[id] = decision.Decision{Seen: facts, Now: facts, Does: "accepted"}
	}
}

// amend modifies the decision about Ada.
func amend(edit func(*decision.Decision)) change {
	return func(class *Index, _ *summary.Summary) {
		d := class.Notices.Decisions["ada"]
		edit(&d)
		class.Notices.Decisions["ada"] = d
	}
}

func notice(kind decision.EntryKind) change {
	return func(class *Index, _ *summary.Summary) {
		entry := decision.Entry{Kind: kind, ID: "ada", Student: "Ada"}
		class.Notices.Entries = append(class.Notices.Entries, entry)
	}
}

var newFiles = amend(func(d *decision.Decision) { d.Now.Files = "second upload" })

func TestADecisionSettlesOnlyWhatTheInstructorSaw(t *testing.T) {
	newScore := amend(func(d *decision.Decision) { d.Now.Score = "60" })
	nowLate := amend(func(d *decision.Decision) { d.Now.Late = late.FromCell("2 days late") })
	check(t, []rule{
		{"Accepting settles all of a student's entries.",
			given(crashes, lateBy2Days, flaky, draft, accept("ada")), nil},
		{"It settles nothing for other students.", given(crashes, benMissing, accept("ada")), want("without a submission | Ben")},
		{"A student without a submission can be accepted.", given(benMissing, accept("ben")), nil},
		{"That student is listed again after handing in text.", given(benMissing, accept("ben"), benTypedText), want("without a submission | handed in text")},
		{"An entry that appears later is listed.", given(crashes, accept("ada"), flaky), want("depends on chance | Ada")},
		{"A later doubt is listed although another was accepted.",
			given(doubt(result.DoubtUnused, "b.txt", ""), accept("ada"), doubt(result.DoubtUnused, "c.txt", "")), want("which file counts | c.txt")},
		{"New files bring back the settled entries.",
			given(crashes, accept("ada"), newFiles), want("under 30% | Ada")},
		{"A new measured score does the same.", given(flaky, accept("ada"), newScore), want("depends on chance | Ada")},
		{"So does work that turns out to be late.",
			given(crashes, accept("ada"), lateBy2Days, nowLate), want("under 30% | Ada", "late work | Ada")},
		{"Accepting does not settle a failure of the grader.", given(graderFails, accept("ada")), want("the grader failed | Ada | stays")},
		{"Accepting does not settle a missing result.", given(ungraded, accept("ben")), want("without a current result | Ben | stays")},
	})
}

func TestWhatIsListedAboutADecision(t *testing.T) {
	unused := func(class *Index, _ *summary.Summary) { class.Notices.UnusedDecisions = personBen }
	check(t, []rule{
		{"A bonus is not listed.", given(pointsSet(105)), nil},
		{"A decision without a submission is listed.", given(unused),
			want("decisions for students without a submission | Ben")},
		{"A chosen program that is not graded yet is listed.", given(notice(decision.KindPendingProgram)), want("the next batch | Ada")},
		{"A chosen program that does not exist is listed.", given(notice(decision.KindMissingProgram)), want("not in the submission | Ada")},
		{"A disagreement with a shard is listed.", given(notice(decision.KindConflict)), want("a shard | Ada")},
	})
}

func TestUndoIsOfferedOnlyForADoubtfulCommand(t *testing.T) {
	byCommand := amend(func(d *decision.Decision) { d.CanUndo = true })
	for _, test := range []struct {
		rule  string
		given []change
		want  bool
	}{
		{"An outdated command can be undone.", given(accept("ada"), byCommand, newFiles), true},
		{"The choice of a program that does not exist can be undone.", given(byCommand, notice(decision.KindMissingProgram)), true},
		{"Undoing does not help with a decision that changes no grade.", given(flaky, accept("ada"), newFiles), false},
		{"Undoing does not help with an entry about the program.", given(accept("ada"), byCommand, flaky), false},
	} {
		list := NeedsAttention(classWith(test.given...))
		if len(lines(list)) != 1 || list[0].Entries[0].CanUndo != test.want {
			t.Errorf("%s\ngot %+v; want one entry with CanUndo = %t", test.rule, list, test.want)
		}
	}
}

// Output folders store these keys. If one changed, entries that an instructor has settled would be listed again.
func TestTheKeysOfEntriesAreStable(t *testing.T) {
	class := classWith(crashes, doubt(result.DoubtUnused, "b.txt", ""), draft, flaky, lateBy2Days, benTypedText)
	for id, want := range map[string][]string{
		"ada": {"zero", "doubt: b.txt", "draft", "flaky"},
		"ben": {"no submission: handed in text, no file"},
	} {
		if got := EntryKeys(class)[id]; !slices.Equal(got, want) {
			t.Errorf("the keys of %s are %q; want %q", id, got, want)
		}
	}
}
