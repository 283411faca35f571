package attention

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/review/hold"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/result"
)

// A rule is one sentence of the specification, with an example.
type rule struct {
	text  string
	given []change
	// want has one element for each entry of the list, in order, in the form "TITLE | TEXT". Each side
	// is a part of what the list shows. The entries that no decision can settle end with " | stays".
	want []string
}

// A change modifies the example class, whose only student, Ada, has 80 of 100 points and needs no attention.
type change func(class *Index, ada *summary.Summary)

func given(changes ...change) []change { return changes }
func want(entries ...string) []string  { return entries }

const point result.Points = 100

var (
	personAda = []students.Person{{ID: "ada", Name: "Ada"}}
	personBen = []students.Person{{ID: "ben", Name: "Ben"}}
)

func classWith(changes ...change) Index {
	class := Index{
		Summaries: []summary.Summary{
			{
				ID:       "ada",
				Name:     "Ada",
				Program:  "ada.py",
				Verdict:  result.WrongAnswer,
				Score:    80 * point,
				MaxScore: 100 * point,
			},
		},
		Roster:  &students.RosterGaps{},
		Notices: hold.Notices{Decisions: map[string]decision.Decision{}},
	}
	for _, apply := range changes {
		apply(&class, &class.Summaries[0])
	}
	return class
}

func check(t *testing.T, rules []rule) {
	t.Helper()
	for _, r := range rules {
		if got := lines(NeedsAttention(classWith(r.given...))); !slices.EqualFunc(got, r.want, matches) {
			t.Errorf("%s\ngot  %q\nwant %q", r.text, got, r.want)
		}
	}
}

func lines(list Attention) []string {
	var all []string
	for _, concern := range list {
		for _, entry := range concern.Entries {
			line := concern.Title + " | " + entry.Text
			if entry.NotDismissible {
				line += " | stays"
			}
			all = append(all, line)
		}
	}
	return all
}

func matches(got, want string) bool {
	return slices.EqualFunc(strings.Split(got, " | "), strings.Split(want, " | "), strings.Contains)
}

func crashes(_ *Index, ada *summary.Summary)      { ada.Score, ada.Cause = 0, "it crashes" }
func lateBy2Days(_ *Index, ada *summary.Summary)  { ada.Late = late.FromCell("2 days late") }
func flaky(_ *Index, ada *summary.Summary)        { ada.Flaky = true }
func starter(_ *Index, ada *summary.Summary)      { ada.Starter = true }
func draft(class *Index, _ *summary.Summary)      { class.Roster.Drafts = personAda }
func benMissing(class *Index, _ *summary.Summary) { class.Roster.Missing = personBen }
func ungraded(class *Index, _ *summary.Summary)   { class.Notices.Ungraded = personBen }

func graderFails(_ *Index, ada *summary.Summary) {
	ada.Verdict, ada.Score, ada.Cause = result.JudgeError, 0, "no compiler"
}

func benTypedText(class *Index, _ *summary.Summary) {
	class.Roster.Missing = []students.Person{{ID: "ben", Name: "Ben", Note: "handed in text, no file"}}
}

func doubt(kind, text, program string) change {
	return func(_ *Index, ada *summary.Summary) {
		ada.Doubts = append(ada.Doubts, result.Doubt{Kind: kind, Text: text, Program: program})
	}
}

func scores(points result.Points) change {
	return func(_ *Index, ada *summary.Summary) { ada.Score, ada.FirstFinding = points*point, "it is slow" }
}

// pointsSet gives Ada the result that a decision with points produces.
func pointsSet(points result.Points) change {
	return func(_ *Index, ada *summary.Summary) {
		ada.GradedScore, ada.Score, ada.PointsSet = new(ada.Score), points*point, true
	}
}

func TestWhatIsListedAboutAProgram(t *testing.T) {
	check(t, []rule{
		{"Lost points alone need no attention.", nil, nil},
		{"A zero is listed with its cause.", given(crashes), want("under 30% | Ada (ada): it crashes")},
		{"A compile error is a zero even without a known cause.",
			given(func(_ *Index, ada *summary.Summary) {
				ada.Verdict, ada.Score = result.CompileFailed,
					0
			}), want("under 30% | Ada (ada)")},
		{"A score under 30% is listed with its first finding.", given(scores(29)), want("under 30% | 29 points: it is slow")},
		{"A score of 30 is not.", given(scores(30)), nil},
		{"A late student's low score is listed too.", given(scores(2), lateBy2Days),
			want("under 30% | 2 points", "late work | Ada")},
		{"So is one that a deduction has taken.",
			given(scores(2), func(_ *Index, ada *summary.Summary) { ada.GradedScore, ada.Score = new(ada.Score), 0 }),
			want("under 30% | measured 2; it is slow")},
		{"A failure of the grader is not a zero, and cannot be accepted.", given(graderFails), want("the grader failed | Ada (ada): no compiler | stays")},
		{"Setting points ends a failure of the grader.", given(graderFails, pointsSet(85)), nil},
		{"The starter is listed with its points.", given(starter), want("no work | has 80 points")},
		{
			"A starter without points is not listed again as a zero.",
			given(crashes, starter),
			want("no work | has 0 points"),
		},
		{
			"A doubt about the file says how to grade the other one.",
			given(
				doubt(result.DoubtChoice, "b.py has 90", "b.py"),
			),
			want("which file counts | b.py has 90; to grade that one instead, decide with --program b.py"),
		},
		{
			"Each doubt has its own entry.",
			given(
				doubt(result.DoubtUnused, "b.txt", ""),
				doubt(result.DoubtUnused, "c.txt", ""),
			),
			want("which file counts | b.txt", "which file counts | c.txt"),
		},
		{
			"A program that seems to use another dialect is listed.",
			given(
				func(_ *Index, ada *summary.Summary) { ada.OtherDialect = "course" },
			),
			want("another dialect | Ada (ada): course"),
		},
		{
			"A result from other cases is listed.",
			given(func(class *Index, _ *summary.Summary) { class.OtherCases = []string{"ada"} }),
			want("other cases | Ada"),
		},
		{
			"A failure on an unscored trace is listed with its fault.",
			given(
				func(_ *Index, ada *summary.Summary) { ada.FailsUnscored, ada.FirstFinding = true, "it rejoins early" },
			),
			want("a trace that gives none | Ada (ada): it rejoins early"),
		},
		{"A score that depends on chance is listed.", given(flaky), want("depends on chance | Ada")},
		{"A student is listed once for each reason.", given(lateBy2Days, crashes),
			want("under 30% | Ada", "late work | Ada (ada): 2 days late")},
		{
			"Control characters in a name are made visible.",
			given(
				crashes,
				func(_ *Index, ada *summary.Summary) { ada.Name = "A\x1b\nB" },
			),
			want("under 30% | A␛␊B (ada)"),
		},
	})
}

func TestWhatIsListedAboutTheClass(t *testing.T) {
	twice := []students.PersonSubmissions{{Person: personBen[0], Submissions: []string{"fri/501", "tue/501"}}}
	inRoster := func(class *Index, _ *summary.Summary) { class.Roster.Several = twice }
	inSections := func(class *Index, ada *summary.Summary) {
		class.Notices.InSeveralSections = twice
		for _, id := range twice[0].Submissions {
			ben := *ada
			ben.ID, ben.Name = id, "Ben"
			class.Summaries = append(class.Summaries, ben)
		}
	}
	both := want("who have several | Ben (fri/501): several", "who have several | Ben (tue/501): several")
	check(t, []rule{
		{"A class needs no roster.", given(func(class *Index, _ *summary.Summary) { class.Roster = nil }), nil},
		{"A draft is listed.", given(draft), want("drafts | Ada")},
		{
			"A submission that the roster lacks is listed.",
			given(func(class *Index, _ *summary.Summary) { class.Roster.Unknown = personAda }),
			want("not in the roster | Ada"),
		},
		{"A student who is missing is listed.", given(benMissing), want("students without a submission | Ben (ben)")},
		{"Typed text is not a submission, but is mentioned.", given(benTypedText), want("without a submission | Ben (ben): handed in text, no file")},
		{"Different files in two sections are listed.", given(inSections), both},
		{"They are listed once if the roster shows them too.", given(inSections, inRoster), both},
		{
			"A submission without a result cannot be accepted.",
			given(ungraded),
			want("without a current result | Ben | stays"),
		},
		{
			"Problems of the whole class come first, and cannot be accepted.",
			given(crashes, func(class *Index, _ *summary.Summary) {
				class.Notices.Settings, class.Notices.Warnings = []string{"no seed"}, []string{"no hidden cases"}
			}), want("settings | no seed | stays", "cases | no hidden cases | stays", "under 30% | Ada")},
	})
}

func TestScoresThatChangedWithTheSettingsAreOnlyARemark(t *testing.T) {
	var class Index
	class.Notices.Rescored = slices.Concat(personAda, personBen)
	if got := class.Remarks(); len(got) != 1 || !strings.HasSuffix(got[0], "2 submissions: Ada (ada); Ben (ben)") {
		t.Errorf("got %q", got)
	}
}

func TestAnEntryOffersTheCommandThatSettlesIt(t *testing.T) {
	for _, test := range []struct {
		rule  string
		entry AttentionEntry
		want  string
	}{
		{"The command keeps the score as it is.", AttentionEntry{ID: "ada"}, "isrgrade decide graded ada --accept"},
		{"An entry that stays has no command.", AttentionEntry{ID: "ada", NotDismissible: true}, ""},
		{"A doubtful decision can be accepted.",
			AttentionEntry{ID: "ada", CanUndo: true}, "isrgrade decide graded ada --accept"},
		{"An id is quoted for the shell.", AttentionEntry{ID: "a; b"}, "isrgrade decide graded 'a; b' --accept"},
		{"An id that looks like a flag comes after --.",
			AttentionEntry{ID: "-x"}, "isrgrade decide --accept -- graded -x"},
	} {
		if got := acceptCommand("graded", test.entry); got != test.want {
			t.Errorf("%s\ngot %q; want %q", test.rule, got, test.want)
		}
	}
}
