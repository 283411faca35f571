package attention

import (
	"fmt"
	"strings"
	"testing"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/review/summary"
)

func TestTheChoicesSuitTheDecisionAndTheSettings(t *testing.T) {
	pointsFor := func(files string) change {
		return func(class *Index, ada *summary.Summary) {
			ada.PointsSet = true
			class.Notices.Decisions["ada"] = decision.Decision{
				Points: &ada.Score, CanUndo: true, Seen: *withFiles(files), Now: *withFiles("new"),
			}
		}
	}
	lowWithDeduction := func(class *Index, ada *summary.Summary) {
		ada.Score = 5 * point
		class.Notices.Decisions["ada"] = decision.Decision{Deduct: new(point), CanUndo: true}
	}
	memorized := func(hidden int, configFile string) change {
		return func(class *Index, ada *summary.Summary) {
			ada.FailsUnscored, ada.Track, ada.HiddenCases = true, "produce", hidden
			class.Notices.ConfigFile = configFile
		}
	}
	lowAndUnmatched := func(class *Index, ada *summary.Summary) {
		ada.Score = 5 * point
		class.Roster.Unknown = []students.Person{{ID: "ada", Note: "it may be from Ben"}}
	}
	for _, test := range []struct {
		name                       string
		given                      change
		beforeAccept, after, never string
	}{
		{"work arrives after points", pointsFor(""), "decide out ada --undo", "", "whole decision"},
		{"a resubmission after points", pointsFor("old"), "", "decide out ada --undo", "has arrived"},
		{"a low score with a deduction", lowWithDeduction, "", "--points N", "--undo"},
		{"memorized, without settings", memorized(0, ""), "", "isrgrade init --track produce", "SEED"},
		{"memorized, with settings", memorized(0, "a.yaml"), "", "hidden: {seed: SEED, vary: true}", "init"},
		{"a low score that may be another's", lowAndUnmatched, "leave it unmatched", "", "--points"},
		{"wrong despite hidden cases", memorized(9, "a.yaml"), "", "", "hidden"},
	} {
		t.Run(test.name, func(t *testing.T) {
			text := fmt.Sprint(NeedsAttention(classWith(test.given)).ByStudent()[0].Choices("out"))
			before, after, _ := strings.Cut(text, "--accept")
			hasWanted := strings.Contains(before, test.beforeAccept) && strings.Contains(after, test.after)
			if !hasWanted || strings.Contains(text, test.never) {
				t.Errorf("got %s\nwant %q, --accept, %q, and no %q", text, test.beforeAccept, test.after, test.never)
			}
		})
	}
}

func TestPointsForOnlySomeOfTheStudentsOfAConcernHaveThePlaceholder(t *testing.T) {
	low := AttentionEntry{ID: "ada", Score: "1", Offer: PointsOffer{Note: byHandNote}}
	for _, row := range []struct {
		name  string
		other AttentionEntry
		want  string
	}{
		{"only Ada is offered points", AttentionEntry{ID: "ben", Score: "9"}, "out ID --points"},
		{"Ben is offered a deduction", AttentionEntry{ID: "ben", Score: "9", CanDeduct: true}, "out ada --points"},
		{"both are offered points", AttentionEntry{ID: "ben", Score: "1", Offer: low.Offer}, "out ada ben --points"},
		{"the other entry is about the class", AttentionEntry{NotDismissible: true}, "out ada --points"},
	} {
		concern := Concern{Entries: []AttentionEntry{low, row.other}}
		if got := fmt.Sprint(concern.Choices("out")); !strings.Contains(got, row.want) {
			t.Errorf("%s: got %s, want %q in it", row.name, got, row.want)
		}
	}
}

func TestWithoutARosterANumberedCopyIsListed(t *testing.T) {
	copyOf := func(id string) change {
		return func(class *Index, ada *summary.Summary) {
			second := *ada
			second.ID = id + " (1)"
			class.Summaries = append(class.Summaries, second)
		}
	}
	noRoster := func(class *Index, _ *summary.Summary) { class.Roster = nil }
	const note = "it may be from ada; to make it count, save it in place of that submission, and run batch"
	check(t, []rule{
		{"It may replace Ada's file.", given(noRoster, copyOf("ada")),
			want("a student's | ada (1): "+note,
				"authors | Ada (ada): the unmatched submission ada (1) may be theirs")},
		{"It may be Ben's only file.", given(noRoster, copyOf("ben")), nil},
		{"A roster knows better.", given(copyOf("ada")), nil},
	})
}
