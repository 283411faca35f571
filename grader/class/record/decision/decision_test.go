package decision

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/result"
)

// A team is several folders that share a clock.
type team struct {
	folders map[string]*Store
	now     time.Time
}

func newTeam() *team { return &team{folders: map[string]*Store{}, now: time.Unix(1e9, 0).UTC()} }

func (t *team) folder(name string) *Store {
	if t.folders[name] == nil {
		t.folders[name] = new(Store{}.Clone())
	}
	return t.folders[name]
}

func (t *team) stamp() Stamp {
	t.now = t.now.Add(time.Second)
	return Stamp{Time: t.now}
}

func points(text string) *result.Points {
	n, _ := strconv.Atoi(text)
	return new(result.Points(100 * n))
}

// do takes steps about the student ada, separated by semicolons. A step is a folder, and then a flag of "isrgrade decide"
// or "merge FOLDER".
func (t *team) do(steps string) *team {
	for step := range strings.SplitSeq(steps, ";") {
		words := append(strings.Fields(step), "")
		s, r := t.folder(words[0]), Record{Kind: Commanded, Student: students.Student{ID: "ada"}, Stamp: t.stamp()}
		switch value := words[2]; words[1] {
		case "merge":
			s.MergeCommands(Source{Name: value, Store: *t.folder(value)}, nil, r.Stamp)
			continue
		case "points":
			r.Adjustment.Points = points(value)
		case "deduct":
			r.Adjustment.Deduct = points(value)
		case "program":
			r.Adjustment.Program = value
		case "note":
			r.Adjustment.Note, r.Adjustment.Reviewed, r.ClearsNote = value, true, value == ""
		case "accept":
			r.Adjustment.Reviewed = true
		case "undo":
			r.Kind = Undone
		}
		s.Add(r)
	}
	return t
}

func TestACommandHasThreeParts(t *testing.T) {
	for steps, want := range map[string]string{
		"a accept":                            "accepted",
		"a points 85; a accept":               "score set to 85",
		"a points 85; a deduct 10":            "10 points deducted",
		"a deduct 10; a points 85":            "score set to 85",
		"a deduct 10; a program b.py":         "program b.py, 10 points deducted",
		"a note late; a deduct 1":             `1 point deducted ("late")`,
		"a note late; a note sick":            `accepted ("sick")`,
		"a deduct 10; a note late; a note":    "10 points deducted",
		"a note late; a program b.py; a undo": "no decision",
		"a note late; a undo; a points 0":     "score set to 0",
	} {
		if got := Fold(newTeam().do(steps).folder("a").Log).Commands["ada"].inWords(0); got != want {
			t.Errorf("after %s, the decision is %s; want %s", steps, got, want)
		}
	}
}

func TestADecisionAppliesAndIsListedIfItsFactsChange(t *testing.T) {
	seen := Facts{Files: "v1", Score: "80", Late: late.FromCell("late"), Entries: []string{"flaky"}}
	with := func(change func(*Facts)) Facts {
		facts := seen
		change(&facts)
		return facts
	}
	resubmitted := with(func(f *Facts) { f.Files, f.Score = "v2", "100" })
	for _, test := range []struct {
		rule            string
		decision        Decision
		settled, listed string
	}{
		{"it settles the entries that it was made for", Decision{Deduct: points("10"), Now: seen}, "flaky late", ""},
		{"and no later one", Decision{Now: with(func(f *Facts) { f.Entries = []string{"flaky", "zero"} })},
			"flaky late", ""},
		{"a deduction applies to new files", Decision{Deduct: points("10"), Now: resubmitted},
			"", "the files have changed; the program now earns 100 instead of 80"},
		{"so do points", Decision{Points: points("0"), Now: resubmitted}, "", "the files have changed"},
		{"points need no submission", Decision{Points: points("5")}, "", "the submission has left the folder"},
		{"a deduction needs a score",
			Decision{Deduct: points("5"), Now: with(func(f *Facts) { f.Score = "judge_error" })},
			"", "the grader now fails on it"},
		{"an extension is news", Decision{Now: with(func(f *Facts) { f.Late = late.By(0) })},
			"", "the work is no longer late"},
		{"so is an entry that has ended", Decision{Now: with(func(f *Facts) { f.Entries = nil })},
			"flaky late", `the entry "flaky" no longer applies`},
		{"the choice of a program expects a change", Decision{Pending: true, Now: resubmitted}, "flaky late", ""},
	} {
		test.decision.Seen = seen
		outcome, listed := test.decision.Evaluate(), test.decision.Outdated()
		if strings.Join(outcome.Settled, " ") != test.settled || !strings.Contains(listed, test.listed) ||
			(listed == "") != (test.listed == "") {
			t.Errorf("%s: it settles %q, and it lists %q", test.rule, outcome.Settled, listed)
		}
	}
}

func TestOnlyAcceptingSettlesWhatMayCostAGrade(t *testing.T) {
	lacking := []Entry{{Kind: KindNotInSheet, ID: "ada"}, {Kind: KindNotInSheet, ID: "ben"}}
	for _, test := range []struct {
		rule          string
		withoutRow    int
		shown         Facts
		accepts, want bool
	}{
		{"accepting settles it", 2, Facts{Files: "a"}, true, true},
		{"points do not", 1, Facts{Files: "a"}, false, false},
		{"nor does accepting late work of another section", 2,
			Facts{Files: "a", Late: late.FromCell("late")}, true, false},
		{"or a zero", 2, Facts{Files: "a", Entries: []string{"zero"}}, true, false},
		{"one student is no section", 1, Facts{Files: "a", Entries: []string{"zero"}}, true, true},
		{"a student without files loses nothing", 2, Facts{Entries: []string{"no submission"}}, true, true},
	} {
		store := Store{SheetEntries: lacking[:test.withoutRow]}.Clone()
		facts := store.CommandFacts("ada", test.shown, Adjustment{Reviewed: test.accepts}, false /* undoes */)
		if got := slices.Contains(facts.SheetEntries, KeyNotInSheet); got != test.want {
			t.Errorf("%s: that the student is not in the sheet is settled: %t", test.rule, got)
		}
	}
}
