package decision

import (
	"slices"
	"testing"

	"isrgrade/grader/class/record/students"
)

func answersOf(f Facts) []string {
	return slices.DeleteFunc(f.keys(), func(key string) bool { return !f.HasAnswer(key) })
}

func TestWhichEntriesACommandAnswers(t *testing.T) {
	several, rollback := Entry{Kind: KindSeveral}.Key(), Entry{Kind: KindRollback}.Key()
	shown := Facts{Files: "1", Score: "0", Entries: []string{
		several, rollback, "doubt: a.c", string(KindUngraded), string(KindNotDownloaded),
		KeyNotInRoster, KeyNotInSheet + ": twice",
	}}
	all := shown.keys()
	newFiles, newScore := shown, shown
	newFiles.Files, newScore.Score = "2", "50"
	accept, deduct, fix := Adjustment{Reviewed: true}, Adjustment{Deduct: points("5")}, Adjustment{Points: points("5")}
	for _, test := range []struct {
		name        string
		before, set Adjustment
		now         Facts
		undoes      bool
		want        []string
	}{
		{name: "an acceptance", set: accept, now: shown, want: all},
		{name: "points", set: fix, now: shown, want: []string{keyFiles, several, rollback, "doubt: a.c"}},
		{name: "a program", set: Adjustment{Program: "a.c"}, now: shown, want: []string{keyFiles, "doubt: a.c"}},
		{name: "a deduction", set: deduct, now: shown},
		{"a second one", deduct, deduct, shown, true, nil},
		{"one after an acceptance", accept, deduct, shown, false, all},
		{"one after an acceptance of other files", accept, deduct, newFiles, false, nil},
		{"one after an acceptance of another score", accept, deduct, newScore, false, []string{keyFiles}},
		{"one in place of points", fix, deduct, shown, true, []string{several}},
		{"an acceptance after a deduction", deduct, accept, shown, false, all},
	} {
		store := Store{}.Clone()
		if test.before != (Adjustment{}) {
			facts := store.CommandFacts("ada", shown, test.before, false /* undoes */)
			store.Add(Record{Kind: Commanded, Student: students.Student{ID: "ada"}, Adjustment: test.before, Facts: facts})
		}
		got := answersOf(store.CommandFacts("ada", test.now, test.set, test.undoes))
		if !slices.Equal(got, test.want) {
			t.Errorf("%s: answers %q, want %q", test.name, got, test.want)
		}
	}
}

func TestAcceptingAnswersNoEntryOfASheetThatIsNotListed(t *testing.T) {
	store := Store{}.Clone()
	seen := Facts{SheetEntries: []string{"gone"}, Unanswered: []string{"gone"}}
	store.Add(Record{Kind: Commanded, Student: students.Student{ID: "ada"}, Facts: seen})
	if store.CommandFacts("ada", Facts{}, Adjustment{Reviewed: true}, false /* undoes */).HasAnswer("gone") {
		t.Error("the entry is answered")
	}
}

func TestAMergedDecisionAnswersWhatEitherFolderDid(t *testing.T) {
	ours := Facts{Entries: []string{"a", "b", "c"}, Unanswered: []string{keyFiles, "a", "b"}}
	theirs := Facts{Entries: []string{"a", "b", "c", "d"}, Unanswered: []string{keyFiles, "a", "c", "d"}}
	if got := answersOf(ours.joinedWith(theirs)); !slices.Equal(got, []string{"b", "c"}) {
		t.Errorf("it answers %q", got)
	}
}
