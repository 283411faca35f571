package uploaded

import (
	"testing"

	"isrgrade/grader/internal/admin/students"
	"isrgrade/grader/result"
	"isrgrade/internal/tabletest"
)

func grade(points result.Points) Grade { return Grade{Points: &points} }

func TestACellIsComparedWithItsBase(t *testing.T) {
	for _, test := range []struct {
		situation                   string
		base                        Base
		cell                        Grade
		has, isChanged, hasSurvived bool
	}{
		{"the first sheet", nil, grade(5), false, false, false},
		{"the upload arrived", Base{grade(5), grade(4)}, grade(5), true, false, false},
		{"the correction did not", Base{grade(5), grade(4)}, grade(4), true, false, true},
		{"the first upload did not", Base{grade(5), {}}, Grade{}, true, false, false},
		{"a grade was typed", Base{{}}, grade(5), false, true, false},
		{"a grade was deleted", Base{grade(5)}, Grade{}, false, false, false},
		{"only this sheet has a maximum", Base{grade(5)}, Grade{Points: grade(5).Points, Max: 10}, true, false, false},
	} {
		got := [...]bool{test.base.Has(test.cell), test.base.IsChanged(test.cell), test.base.HasSurvived(test.cell)}
		if got != [...]bool{test.has, test.isChanged, test.hasSurvived} {
			t.Errorf("%s: got %v", test.situation, got)
		}
	}
}

func TestHowLongAnAcceptanceLasts(t *testing.T) {
	var accepted *Acceptance
	var now Acceptance
	lasts := tabletest.New(t, func() {
		now = Acceptance{Cell: grade(5), Ungraded: "a"}
		accepted = new(now)
	}, func() bool { return accepted.Covers(now) })
	lasts("nothing changes", true)
	lasts("there is none", false, func() { accepted = nil })
	lasts("another grade is typed", false, func() { now.Cell = grade(6) })
	lasts("another score", false, func() { now.Scores = []result.Points{1} })
	lasts("another status", false, func() { now.Status = "locked" })
	lasts("another commit is fetched", false, func() { now.Ungraded = "b" })
	lasts("the graded commit is checked out", true, func() { now.Ungraded = "" })
}

func TestWhoseGradeNeedsAnUpload(t *testing.T) {
	var ada Row
	var scores []Score
	count := tabletest.New(t, func() {
		ada = Row{Student: students.Student{ID: "a", Keys: []string{"7", "ada@x", "8"}}, Grade: new(grade(5))}
		scores = []Score{{ID: "a", Points: 5}}
	}, func() int {
		different, without := Rows{ada}.Compare(scores)
		return len(different) + len(without)
	})
	zero := func() { scores[0].Points = 0 }
	absent := func() { scores = nil }
	notFilled := func() { ada.Grade = nil }
	accepted := func(all ...result.Points) func() { return func() { ada.Accepted = &Acceptance{Scores: all} } }
	group := func(ada students.Member) func() {
		return func() { scores[0].Members = []students.Member{ada, {ID: "9"}} }
	}
	count("the sheet was only read", 1, notFilled)
	count("and there is no submission", 0, notFilled, absent)
	count("excused", 0, absent, func() { ada.Grade = &Grade{Text: "EX"} })
	count("another word", 1, absent, func() { ada.Grade = &Grade{Text: "ill"} })
	count("accepted for this score", 0, zero, accepted(0))
	count("for another one", 1, zero, accepted(1))
	count("for no submission", 0, absent, accepted())
	count("which has arrived since", 1, zero, accepted())
	count("for a zero that is gone", 1, absent, accepted(0))
	count("one member has a row, by id", 1, group(students.Member{ID: "7"}))
	count("or by address", 1, group(students.Member{Email: "ada@x"}))
	count("a number of another column is equal", 2, group(students.Member{ID: "8"}))
	count("no member has a row", 2, group(students.Member{ID: "6"}), notFilled, func() { ada.ID = "b" })
}

func TestWhatIsRememberedOfARow(t *testing.T) {
	var old, now Row
	reset := func() {
		now = Row{Student: students.Student{ID: "a", Keys: []string{"7"}}, Column: "1"}
		old = now
		old.Grade = new(grade(5))
		old.Base = Base{grade(5), {}}
	}
	base := tabletest.New(t, reset, func() int { return len(Rows{old}.With(Rows{now})[0].Base) })
	base("the same column", 2)
	base("another column", 0, func() { now.Column = "2" })
	base("the new sheet has no column ids", 2, func() { now.Column = "" })
	base("the old one had none", 2, func() { old.Column = "" })

	noKeys := func() { old.Keys = nil }
	rows := tabletest.New(t, reset, func() int { return len(Rows{old}.With(Rows{now})) })
	rows("an old release stored only the id", 1, noKeys)
	rows("of somebody else", 2, noKeys, func() { old.ID = "b" })

	merged := tabletest.New(t, reset, func() bool {
		all := Rows{old}.Joined(Rows{now})
		return len(all) == 1 && all[0].Grade.IsZero()
	})
	filled := func(r *Row) func() { return func() { r.Grade = new(grade(0)) } }
	merged("only the copy has filled", true, filled(&now), func() { old.Grade = nil })
	merged("both have", false, filled(&now))
	merged("neither has", false, func() { old.Grade = nil })
	merged("the copy has only read another section", true, filled(&old), func() { now.Keys = []string{"8"} })

	scaled := tabletest.New(t, reset, func() bool { return Rows{old}.DescribeScaled(5, 100) != "" })
	scaled("another maximum", true, func() { old.Grade.Max = 10 })
	scaled("the same", false, func() { old.Grade.Max = 100 })
	scaled("none", false)
	scaled("not filled", false, func() { old.Grade = nil })
}

func TestARowFollowsItsPersonsGroup(t *testing.T) {
	group := func(member string) []students.Student {
		return []students.Student{{ID: "red", Members: []students.Member{{ID: member}}}}
	}
	for _, test := range []struct {
		situation, id string
		present       []students.Student
		stays         bool
	}{
		{"nothing changes", "red", group("7"), true},
		{"she has left", "red", group("8"), false},
		{"a sheet has moved her already", "blue", append(group("8"), students.Student{ID: "blue"}), true},
		{"the group is gone", "red", nil, true},
	} {
		rows := Rows{{Student: students.Student{ID: test.id, Keys: []string{"7"}}}}
		if got := rows.Follow(group("7"), test.present)[0].ID; (got == test.id) != test.stays {
			t.Errorf("%s: got %s", test.situation, got)
		}
	}
}
