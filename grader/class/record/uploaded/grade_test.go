package uploaded

import (
	"testing"

	"isrgrade/grader/class/record/students"
	"isrgrade/grader/result"
)

func grade(points result.Points) Grade { return Grade{Points: &points} }

func TestACellIsComparedWithItsBase(t *testing.T) {
	for _, test := range []struct {
		name                        string
		base                        Base
		cell                        Grade
		has, isChanged, hasSurvived bool
	}{
		{"the first sheet", nil, grade(5), false, false, false},
		{"the upload arrived", Base{grade(5), grade(4)}, grade(5), true, false, false},
		{"the correction did not arrive", Base{grade(5), grade(4)}, grade(4), true, false, true},
		{"the first upload did not arrive", Base{grade(5), {}}, Grade{}, true, false, false},
		{"a grade was typed", Base{{}}, grade(5), false, true, false},
		{"a grade was deleted", Base{grade(5)}, Grade{}, false, false, false},
		{"only this sheet has a maximum", Base{grade(5)}, Grade{Points: grade(5).Points, Max: 10}, true, false, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			got := [...]bool{test.base.Has(test.cell), test.base.IsChanged(test.cell), test.base.HasSurvived(test.cell)}
			if want := [...]bool{test.has, test.isChanged, test.hasSurvived}; got != want {
				t.Errorf("Has, IsChanged and HasSurvived: got %v, want %v", got, want)
			}
		})
	}
}

func TestHowLongAnAcceptanceLasts(t *testing.T) {
	accepted := &Acceptance{Cell: grade(5), Ungraded: "a"}
	for _, test := range []struct {
		name     string
		accepted *Acceptance
		now      Acceptance
		want     bool
	}{
		{"nothing changes", accepted, Acceptance{Cell: grade(5), Ungraded: "a"}, true},
		{"nothing was accepted", nil, Acceptance{Cell: grade(5), Ungraded: "a"}, false},
		{"another grade is typed", accepted, Acceptance{Cell: grade(6), Ungraded: "a"}, false},
		{"the score changes", accepted, Acceptance{Cell: grade(5), Ungraded: "a", Scores: []result.Points{1}}, false},
		{"the status changes", accepted, Acceptance{Cell: grade(5), Ungraded: "a", Status: "locked"}, false},
		{"another commit is fetched", accepted, Acceptance{Cell: grade(5), Ungraded: "b"}, false},
		{"the graded commit is checked out", accepted, Acceptance{Cell: grade(5)}, true},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := test.accepted.Covers(test.now); got != test.want {
				t.Errorf("is covered: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestWhoseGradeNeedsAnUpload(t *testing.T) {
	acceptedFor := func(scores ...result.Points) *Acceptance { return &Acceptance{Scores: scores} }
	score := func(points result.Points) []Score { return []Score{{ID: "a", Points: points}} }
	pairWith := func(member students.Member) []Score {
		return []Score{{ID: "a", Points: 5, Members: []students.Member{member, {ID: "9"}}}}
	}
	for _, test := range []struct {
		name     string
		rowID    string
		cell     *Grade
		accepted *Acceptance
		scores   []Score
		want     int
	}{
		{"the sheet was only read", "a", nil, nil, score(5), 1},
		{"the sheet was only read and there is no submission", "a", nil, nil, nil, 0},
		{"an excused student", "a", &Grade{Text: "EX"}, nil, nil, 0},
		{"a word that does not excuse", "a", &Grade{Text: "ill"}, nil, nil, 1},
		{"a grade was accepted for the current score", "a", new(grade(5)), acceptedFor(0), score(0), 0},
		{"a grade was accepted for another score", "a", new(grade(5)), acceptedFor(1), score(0), 1},
		{"a grade was accepted without a submission", "a", new(grade(5)), acceptedFor(), nil, 0},
		{"a submission arrives after a grade was accepted", "a", new(grade(5)), acceptedFor(), score(0), 1},
		{"a grade was accepted for a zero that is gone", "a", new(grade(5)), acceptedFor(0), nil, 1},
		{"one member has a row by id", "a", new(grade(5)), nil, pairWith(students.Member{ID: "7"}), 1},
		{"one member has a row by address", "a", new(grade(5)), nil, pairWith(students.Member{Email: "ada@x"}), 1},
		{"a member's id is in another column", "a", new(grade(5)), nil, pairWith(students.Member{ID: "8"}), 2},
		{"no member has a row", "b", nil, nil, pairWith(students.Member{ID: "6"}), 2},
	} {
		t.Run(test.name, func(t *testing.T) {
			ada := students.Student{ID: test.rowID, Keys: []string{"7", "ada@x", "8"}}
			rows := Rows{{Student: ada, Grade: test.cell, Accepted: test.accepted}}
			different, without := rows.Compare(test.scores)
			if got := len(different) + len(without); got != test.want {
				t.Errorf("grades to upload: got %d, want %d", got, test.want)
			}
		})
	}
}

// filledAndRead returns a stored row into which 5 was written, and the same row as it is read from the next sheet.
func filledAndRead() (old, now Row) {
	now = Row{ID: "a", Keys: []string{"7"}, Column: "1"}
	old = now
	old.Grade = new(grade(5))
	old.Base = Base{grade(5), {}}
	return old, now
}

func TestABaseIsRememberedForItsColumn(t *testing.T) {
	for _, test := range []struct {
		name                 string
		oldColumn, newColumn string
		want                 int
	}{
		{"the same column", "1", "1", 2},
		{"a different column", "1", "2", 0},
		{"the new sheet has no column ids", "1", "", 2},
		{"the old sheet had no column ids", "", "1", 2},
	} {
		t.Run(test.name, func(t *testing.T) {
			old, now := filledAndRead()
			old.Column, now.Column = test.oldColumn, test.newColumn
			if got := len(Rows{old}.With(Rows{now})[0].Base); got != test.want {
				t.Errorf("grades in the base: got %d, want %d", got, test.want)
			}
		})
	}
}

func TestARowOfAnOldReleaseIsFoundByItsID(t *testing.T) {
	for _, test := range []struct {
		name            string
		storedID, newID string
		want            int
	}{
		{"the same student", "a", "a", 1},
		{"a different student", "b", "a", 2},
	} {
		t.Run(test.name, func(t *testing.T) {
			old, now := filledAndRead()
			old.Student = students.Student{ID: test.storedID}
			now.ID = test.newID
			if got := len(Rows{old}.With(Rows{now})); got != test.want {
				t.Errorf("rows: got %d, want %d", got, test.want)
			}
		})
	}
}

func TestWhichFilledGradeAMergeKeeps(t *testing.T) {
	for _, test := range []struct {
		name         string
		ours, theirs *Grade
		theirKey     string
		want         bool
	}{
		{"only the copy has filled", nil, new(grade(0)), "7", true},
		{"both folders have filled", new(grade(5)), new(grade(0)), "7", false},
		{"neither folder has filled", nil, nil, "7", false},
		{"the copy has only read another section", new(grade(0)), nil, "8", true},
	} {
		t.Run(test.name, func(t *testing.T) {
			ours, theirs := filledAndRead()
			ours.Grade, theirs.Grade = test.ours, test.theirs
			theirs.Keys = []string{test.theirKey}
			all := Rows{ours}.Joined(Rows{theirs})
			if got := len(all) == 1 && all[0].Grade.IsZero(); got != test.want {
				t.Errorf("one row with the grade 0 remains: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestWhenAScoreIsDescribedAsScaled(t *testing.T) {
	for _, test := range []struct {
		name string
		cell *Grade
		want bool
	}{
		{"the sheet has another maximum", &Grade{Points: grade(5).Points, Max: 10}, true},
		{"the sheet has the same maximum", &Grade{Points: grade(5).Points, Max: 100}, false},
		{"the sheet has no maximum", new(grade(5)), false},
		{"the sheet was not filled", nil, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			stored, _ := filledAndRead()
			stored.Grade = test.cell
			if got := (Rows{stored}).Maximum() == 10; got != test.want {
				t.Errorf("is scaled: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestARowFollowsItsPersonsGroup(t *testing.T) {
	group := func(member string) []students.Student {
		return []students.Student{{ID: "red", Members: []students.Member{{ID: member}}}}
	}
	for _, test := range []struct {
		name, id string
		present  []students.Student
		stays    bool
	}{
		{"nothing changes", "red", group("7"), true},
		{"the student has left the group", "red", group("8"), false},
		{"a sheet has already moved the student", "blue", append(group("8"), students.Student{ID: "blue"}), true},
		{"the group is gone", "red", nil, true},
	} {
		t.Run(test.name, func(t *testing.T) {
			rows := Rows{{ID: test.id, Keys: []string{"7"}}}
			if got := rows.Follow(group("7"), test.present)[0].ID; (got == test.id) != test.stays {
				t.Errorf("the row is with %q; want it to stay with %q: %t", got, test.id, test.stays)
			}
		})
	}
}
