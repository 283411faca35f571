package uploaded

import (
	"fmt"
	"path"
	"strings"
	"testing"

	"isrgrade/grader/class/record/students"
	"isrgrade/grader/result"
)

// row returns a person's row under the id of a submission. A negative number of points is an empty cell.
func row(name, id string, points result.Points) Row {
	r := Row{
		ID: id, Name: name, Keys: []string{name + "@example.edu"},
		Grade: &Grade{},
	}
	if points >= 0 {
		r.Grade.Points = &points
	}
	return r
}

func TestWhoseGradeIsNotTheFinalScore(t *testing.T) {
	text := func(cell string) Row {
		r := row("ada", "1", -1)
		r.Grade.Text = cell
		return r
	}
	scaled := row("ada", "1", 790)
	scaled.Grade.Max = 1000
	ada, team := Score{ID: "1", Points: 7896, Max: 10000}, Score{ID: "7", Points: 50}
	withMembers := team
	withMembers.Members = []students.Member{{Name: "ada"}, {Name: "ben"}}
	for _, test := range []struct {
		why                string
		sheets             []Rows
		scores             []Score
		different, without string
	}{
		{"an equal grade agrees", []Rows{{row("ada", "1", 7896)}}, []Score{ada}, "", ""},
		{"an empty cell differs", []Rows{{row("ada", "1", -1)}}, []Score{ada}, "ada", ""},
		{"a scaled grade is rounded", []Rows{{scaled}}, []Score{ada}, "", ""},
		{"a word agrees with any score", []Rows{{text("EX")}}, []Score{ada}, "", ""},
		{"an unreadable number does not", []Rows{{text("-5")}}, []Score{ada}, "ada", ""},
		{"without a score, nothing and 0 agree", []Rows{{row("ada", "1", -1), row("ben", "2", 0), row("cy", "3", 1)}}, nil, "cy", ""},
		{"an unknown score is not compared", []Rows{{row("ada", "1", 5)}}, []Score{{ID: "1", IsUnknown: true}, {ID: "2", IsUnknown: true}}, "", ""},
		{"the latest sheet counts", []Rows{{row("ada", "1", 7896)}, {row("ada", "1", 5)}}, []Score{ada}, "ada", ""},
		{"another section changes nothing", []Rows{{row("ada", "1", 5)}, {row("ben", "7", 50)}}, []Score{ada, team}, "ada", ""},
		{"a student in no sheet has no grade", []Rows{{row("ben", "7", 50)}}, []Score{{ID: "1", Name: "ada"}, team}, "", "ada"},
		{"nor has a new member", []Rows{{row("ada", "7", 50)}}, []Score{withMembers}, "", "ben"},
		{"a member may miss the group's new grade", []Rows{{row("ada", "7", 5), row("ben", "7", 5)}, {row("ada", "7", 50)}}, []Score{team}, "ben", ""},
		{"a group may span sections", []Rows{{row("ada", "7", 50)}, {row("ben", "7", 50)}}, []Score{withMembers}, "", ""},
		{"of two submissions, both count", []Rows{{row("ada", "1", 50), row("ada", "7", 50)}}, []Score{ada, team}, "ada", ""},
		{"unless one has set points", []Rows{{row("ada", "1", 50), row("ada", "7", 50)}}, []Score{ada, {ID: "7", Points: 50, IsSet: true}}, "", ""},
	} {
		var rows Rows
		for _, sheet := range test.sheets {
			rows = rows.With(sheet)
		}
		if different, without := rows.Compare(test.scores); namesOf(different) != test.different || namesOf(without) != test.without {
			t.Errorf("%s: %v differ and %v have no grade; want %q and %q", test.why, different, without, test.different, test.without)
		}
	}
}

func namesOf(people []students.Person) string {
	var names []string
	for _, person := range people {
		names = append(names, person.Name)
	}
	return strings.Join(names, " ")
}

// An event is a sheet with a date, to which + adds the status of a follow-up, or a run that grades new files,
// the first ones again, or none.
func TestWhenASubmissionIsNewerThanItsFiles(t *testing.T) {
	for events, want := range map[string]bool{
		"mon mon":                   false,
		"mon tue":                   true,
		"mon mon+":                  true,
		"mon+":                      true,
		"mon tue+ tue":              true, // an upload has reset the status
		"mon tue+ files tue+":       false,
		"mon files tue+ tue+":       false,
		"mon files tue+ wed+":       true,
		"mon files mon tue":         true,
		"mon tue files wed":         true,  // the files may be those of Tuesday
		"mon tue files tue mon":     false, // an old download
		"mon tue files first":       true,
		"mon tue none first":        true,
		"mon tue files first files": false,
		"mon de:mon de:tue":         true,
		"mon de:Montag":             false,
		"- files mon":               false,
		"+ files + + files +":       false, // the sheet has no dates
	} {
		var rows Rows
		last := "1"
		for event := range strings.FieldsSeq(events) {
			if now, isRun := map[string]string{"files": last + "'", "first": "1", "none": ""}[event]; isRun {
				rows = rows.WithNewFiles(func(string) (string, string) { return last, now })
				last = now
				continue
			}
			seen := row("ada", "1", 0)
			date, isFollowUp := strings.CutSuffix(event, "+")
			language, date := path.Split(strings.Replace(date, ":", "/", 1))
			seen.Submission = SubmissionState{Dates: strings.Fields(date), Language: language, FollowUp: isFollowUp}
			rows = rows.With(Rows{seen})
		}
		if got := rows[0].Submission.IsNewer; got != want {
			t.Errorf("after %q, the submission is newer: %t", events, got)
		}
	}
}

func TestARowFollowsItsPerson(t *testing.T) {
	group := func(id string, names ...string) students.Student {
		g := students.Student{ID: id, Program: id}
		for _, name := range names {
			g.Members = append(g.Members, students.Member{Email: name + "@example.edu"})
		}
		return g
	}
	before := []students.Student{group("7", "ada", "ben"), group("8", "cy")}
	for _, test := range []struct {
		why, id string
		now     []students.Student
		want    string
	}{
		{"the roster moves her", "7", []students.Student{group("7", "ben"), group("8", "ada", "cy")}, "8"},
		{"only the sheet has moved her", "8", before, "8"},
		{"she has left the group", "7", []students.Student{group("7", "ben")}, "student-ada@example.edu"},
		{"she has handed in alone", "7", []students.Student{group("7", "ben"), {ID: "a", Email: "ada@example.edu"}}, "a"},
		{"the roster is gone", "7", []students.Student{group("7")}, "7"},
	} {
		if got := (Rows{row("ada", test.id, 0)}).Follow(before, test.now); got[0].ID != test.want {
			t.Errorf("%s: the rows are %s; want the id %s", test.why, fmt.Sprint(got), test.want)
		}
	}
}
