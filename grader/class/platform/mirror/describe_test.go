package mirror

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	"isrgrade/grader/class/platform/gradesheet"
	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
)

var due = time.Date(2026, 12, 29, 22, 0, 0, 0, time.UTC)

// work returns a submission with one file of the given size, or with only text if that is negative.
func work(status string, afterDue time.Duration, size int) moodle.SubmissionRecord {
	plugins := fmt.Sprintf(`[{"type":"file","fileareas":[{"files":[{"filename":"a.c","filesize":%d}]}]}]`, size)
	if size < 0 {
		plugins = `[{"type":"onlinetext","editorfields":[{"text":"hello"}]}]`
	}
	s := moodle.SubmissionRecord{Status: status, TimeModified: due.Add(afterDue)}
	if err := json.Unmarshal([]byte(plugins), &s.Plugins); err != nil {
		panic(err)
	}
	return s
}

func TestWhatIsSaidOfAStudent(t *testing.T) {
	type facts struct {
		late, note                 string
		isDraft, isMissing, noZero bool
	}
	lateWork := work("submitted", 2*time.Hour, 1)
	graded := func(s moodle.SubmissionRecord) []students.Student {
		version := students.Version{Moodle: s.Version()}
		return []students.Student{{ID: "9", Late: late.FromCell("1 hour late"), Version: version}}
	}
	type dates = map[int64]moodle.Dates
	own := func(afterDue time.Duration) dates { return dates{5: {Due: due.Add(afterDue)}} }
	cutOff := func(afterDue time.Duration) dates { return dates{5: {CutOff: due.Add(afterDue)}} }
	for name, c := range map[string]struct {
		work    moodle.SubmissionRecord
		due     dates
		earlier []students.Student
		want    facts
	}{
		"at the last second": {work("submitted", 0, 1), own(0), nil, facts{}},
		"late":               {lateWork, own(0), nil, facts{late: "2 hours late"}},
		"has more time":      {lateWork, own(3 * time.Hour), graded(lateWork), facts{}},
		"has less time":      {work("submitted", 0, 1), own(-time.Minute), nil, facts{late: "1 min late"}},
		"has no due date":    {lateWork, dates{5: {}}, nil, facts{}},
		"a draft":            {work("draft", 0, 1), own(0), nil, facts{isDraft: true}},
		"nothing":            {moodle.SubmissionRecord{}, own(0), nil, facts{isMissing: true}},
		"nothing, has time": {moodle.SubmissionRecord{}, own(48 * time.Hour), nil,
			facts{isMissing: true, noZero: true}},
		"nothing, date unknown": {moodle.SubmissionRecord{}, nil, nil, facts{isMissing: true, noZero: true}},
		"nothing, cut-off ahead": {moodle.SubmissionRecord{}, cutOff(48 * time.Hour), nil,
			facts{isMissing: true, noZero: true}},
		"nothing, cut-off passed": {moodle.SubmissionRecord{}, cutOff(0), nil, facts{isMissing: true}},
		"only text": {work("submitted", 0, -1), own(0), nil,
			facts{isMissing: true, note: students.TextAlone}},
		"a huge file": {work("submitted", 0, 1<<30), own(0), nil,
			facts{isMissing: true, note: "handed in more than 128 MiB, which is not downloaded"}},
	} {
		t.Run(name, func(t *testing.T) {
			class := &moodle.ClassState{
				DueDate: c.due[5].Due, Students: []moodle.Participant{{UserID: 5, Number: 9, Work: c.work}},
			}
			class.Students[0].Submitted, class.Students[0].IsSuspended = moodle.No, moodle.No
			r := reading{class: class, dates: c.due, now: due.Add(24 * time.Hour)}
			d := r.describe(Earlier{Submissions: c.earlier})
			got := facts{isDraft: d.Gaps.Drafts != nil, noZero: d.Gaps.WithoutZero != nil}
			if got.isMissing = d.Submissions == nil; got.isMissing {
				got.note = d.Gaps.Missing[0].Note
			} else {
				got.late = d.Submissions[0].Late.Range()
			}
			if got != c.want {
				t.Errorf("got %+v; want %+v", got, c.want)
			}
		})
	}
}

func TestIDsAndFolders(t *testing.T) {
	ada := moodle.Participant{UserID: 5, FullName: "Ada_L", Number: 9, GroupID: 2, GroupName: "Red"}
	blindTeams := moodle.Assignment{TeamSubmission: true, BlindMarking: true}
	plain, teams := moodle.Assignment{}, moodle.Assignment{TeamSubmission: true}
	for name, c := range map[string]struct {
		assignment moodle.Assignment
		student    moodle.Participant
		earlier    students.Student
		id, folder string
	}{
		"a participant": {plain, ada, students.Student{}, "9", "Ada L_9"},
		"without a number": {plain, moodle.Participant{UserID: 5, FullName: "Ada"}, students.Student{}, "u5",
			"Ada_u5"},
		"got a number since":     {plain, ada, students.Student{ID: "u5", Program: "x"}, "u5", "Ada L_9"},
		"had only points before": {plain, ada, students.Student{ID: "u5"}, "9", "Ada L_9"},
		"blind": {moodle.Assignment{BlindMarking: true}, ada, students.Student{}, "9",
			"Participant_9"},
		"a group":       {teams, ada, students.Student{ID: "u5", Program: "x"}, "2", "Red_2"},
		"a blind group": {blindTeams, ada, students.Student{}, "2", "Red_2"},
		"the default group": {teams, moodle.Participant{UserID: 5}, students.Student{}, "Default group",
			"Default group"},
		"in German": {teams, moodle.Participant{UserID: 5},
			students.Student{ID: "Standard", Program: "Standard_assignsubmission_file"}, "Standard", "Standard"},
	} {
		earlier := Earlier{Gone: []students.Student{c.earlier}}
		id, folder := earlier.place(&moodle.ClassState{Assignment: c.assignment}, c.student)
		if id != c.id || folder != c.folder+"_assignsubmission_file" {
			t.Errorf("%s: got %q in %q; want %q in %q", name, id, folder, c.id, c.folder)
		}
	}
}

func TestTheRosterHasEachPersonsKeys(t *testing.T) {
	class := &moodle.ClassState{Students: []moodle.Participant{
		{UserID: 5, Number: 9, Email: "ada@example.com"}, {UserID: 6, Number: 10, Email: "family@example.com"},
		{UserID: 7, Email: "Family@example.com", FullName: "a,\"b\n"}, {UserID: 8, Number: 11},
	}}
	earlier := Earlier{Rows: uploaded.Rows{
		{Keys: []string{"s501", "9"}, Snapshot: uploaded.Snapshot{Participant: "9"}},
		{Keys: []string{"11"}, Snapshot: uploaded.Snapshot{Participant: "11"}}, {Keys: []string{"other"}},
	}}
	want := [][]string{{"s501", "9", "u5", "ada@example.com"}, {"10", "u6"}, {"u7"}, {"11", "u8"}}
	people := earlier.People(class)
	roster, err := gradesheet.ParseRoster("roster", rosterOf(class, people))
	if err != nil {
		t.Fatal(err)
	}
	for i, s := range class.Students {
		own, read := people[s.UserID].Student().Keys, roster.List().Students[i].Keys
		if !slices.Equal(own, want[i]) || !slices.Equal(read, want[i]) {
			t.Errorf("got %q, and %q in the roster; want %q", own, read, want[i])
		}
	}
}

func TestFilesAreLinkedByNumberOrNotAtAll(t *testing.T) {
	const file = "_assignsubmission_file"
	type setting struct{ isTeam, isPartial bool }
	plain, teams, section := setting{}, setting{isTeam: true}, setting{isPartial: true}
	mirrored := students.Student{ID: "u8", Program: "x", Version: students.Version{Moodle: "v"}}
	for name, c := range map[string]struct {
		setting
		graded      students.Student
		participant string // in a worksheet
		isLinked    bool
	}{
		"a participant":           {plain, students.Student{ID: "9", Program: "Other Name_9" + file}, "9", true},
		"a suspended one":         {plain, students.Student{ID: "10", Program: "Ben_10" + file}, "", true},
		"has a user's id":         {plain, students.Student{ID: "u5", Program: "Ada_9" + file}, "", true},
		"only the name fits":      {plain, students.Student{ID: "77", Program: "Ada_77" + file}, "", false},
		"the same, in a section":  {section, students.Student{ID: "77", Program: "Ada_77" + file}, "", false},
		"a plain file":            {plain, students.Student{ID: "9", Program: "9.c"}, "", false},
		"in two downloads":        {plain, students.Student{ID: "tue/9", Program: "tue/Ada_9" + file}, "", false},
		"points without work":     {plain, students.Student{ID: "9"}, "", true},
		"from the web service":    {plain, mirrored, "", true},
		"a group":                 {teams, students.Student{ID: "2", Program: "Red_2" + file}, "9", true},
		"another's worksheet":     {teams, students.Student{ID: "2", Program: "Red_2" + file}, "77", false},
		"an unknown group":        {teams, students.Student{ID: "9", Program: "Red_9" + file}, "", false},
		"another section's group": {setting{true, true}, students.Student{ID: "3", Program: "Blue_3" + file}, "", true},
		"the default group in German": {
			teams, students.Student{ID: "Default group", Program: "Standard" + file}, "", true,
		},
		"a plain file in a section": {setting{true, true}, students.Student{ID: "u5", Program: "u5.c"}, "", false},
		"the default group": {teams, students.Student{ID: "Default group", Program: "Default group" + file}, "",
			true},
	} {
		class := &moodle.ClassState{TeamSubmission: c.isTeam, IsPartial: c.isPartial, Numbers: []int64{9, 10}}
		class.Students = []moodle.Participant{{UserID: 5, FullName: "Ada", Number: 9, GroupID: 2, GroupName: "Red"}}
		earlier := Earlier{Submissions: []students.Student{c.graded}}
		earlier.Rows = uploaded.Rows{{Snapshot: uploaded.Snapshot{Participant: c.participant}}}
		if err := earlier.checkLinks(class); (err == nil) != c.isLinked {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
