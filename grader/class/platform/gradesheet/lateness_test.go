package gradesheet

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
)

func TestWhichColumnIsReadForLatenessAndWhichIsNamed(t *testing.T) {
	const lab, quiz = "Lab - Lateness (H:M:S)", "Quiz - Lateness (H:M:S)"
	type list = []string
	for _, test := range []struct {
		titles, cells string
		want          late.Lateness
		isOwn         bool
		unread        list
	}{
		{"late", "2 days late", late.By(2 * late.Day), true, nil},
		{"late", "", late.By(0), true, nil},
		{"Days late", "2", late.By(2 * late.Day), true, nil},
		{"hours_late", "1.5", late.By(90 * late.Minute), true, nil},
		{"Lateness (minutes)", "20", late.By(20 * late.Minute), true, nil},
		{"Late in hours", "3", late.By(3 * late.Hour), true, nil},
		{"Late?", "1", late.Marked(), true, nil},
		{"Late?", "2", late.Lateness{SourceText: "2"}, true, nil},
		{"Late submission", "", late.By(0), true, nil},
		{"late,commit", ",", late.By(0), true, nil},
		{"Submission date,Late submission", ",", late.Lateness{}, false, nil},
		{"submitted_at,late,commit", ",,", late.Lateness{}, false, nil},
		{"Lateness (H:M:S)", "", late.Lateness{}, false, nil},
		{"Submission ID,Submission Time,Lateness (H:M:S)", "7,,1:00:00", late.By(late.Hour), false, nil},
		{lab + ",Total Lateness (H:M:S)", "48:00:00,50:00:00", late.By(2 * late.Day), false, nil},
		{"Lab - Submission Time," + lab, ",00:00:00", late.Lateness{}, false, nil},
		{quiz + ",late", "1:00:00,2:00:00", late.By(2 * late.Hour), true, nil},
		{quiz + "," + lab, "1:00:00,2:00:00", late.Lateness{}, false, list{quiz, lab}},
		{"Days late,Hours late", "1,2", late.Lateness{}, false, list{"Days late", "Hours late"}},
		{"Late days,On time?", "1,no", late.Lateness{}, false, list{"Late days", "On time?"}},
		{"Latest commit,Template,Submission time", "a,b,c", late.Lateness{}, false, nil},
	} {
		l := read(t, "id,"+test.titles+"\nada,"+test.cells+"\n")
		got := l.Students[0].Status.Late
		if got != test.want || l.HasOwnLateColumn != test.isOwn || !slices.Equal(l.UnreadLateColumns, test.unread) {
			t.Errorf("%s: got %#v, own %t, unread %q", test.titles, got, l.HasOwnLateColumn, l.UnreadLateColumns)
		}
	}
}

func TestAZeroUnderAQuestionIsNoTime(t *testing.T) {
	for title, want := range map[string]bool{"Late?": false, "late": true, "Days late?": true} {
		if cell := read(t, "id,"+title+"\nada,0\n").Students[0].LateCell; late.HasTime(cell) != want {
			t.Errorf("%s: the cell is %q", title, cell)
		}
	}
}

func TestWhatClassroom50SaysOfACommit(t *testing.T) {
	// The dates are days of January, and the commit that is graded is aaaaaaa123.
	row := func(user string, committed, pushed int, commit, isLate, team string) string {
		const format = "%s,2027-01-0%dT10:00:00Z,submit/2027-01-0%dT10-00-05Z-%s,%s,%s\n"
		return fmt.Sprintf(format, user, committed, pushed, commit, isLate, team)
	}
	const graded, other = "aaaaaaa", "bbbbbbb"
	punctual, lateOfBen := row("ada", 3, 3, graded, "false", ""), row("ben", 5, 7, other, "true", "")
	for name, test := range map[string]struct{ id, rows, want string }{
		"on time":             {"ada", punctual + lateOfBen, "on time"},
		"late":                {"Ada", row("ada", 5, 5, graded, "true", ""), "late"},
		"before a late one":   {"ada", row("ada", 6, 6, other, "true", "") + punctual, "on time"},
		"after one on time":   {"ada", row("ada", 3, 3, other, "false", ""), ""},
		"no due date":         {"ada", row("ada", 3, 3, graded, "", ""), ""},
		"a tag of any commit": {"ada", row("ada", 3, 3, "a", "false", ""), ""},
		"an older row is late": {"ada", row("ada", 6, 6, other, "true", "") + row("ada", 7, 7, "ccccccc", "", ""),
			"another version may be late"},
		"backdated": {"ada", row("ada", 3, 6, graded, "false", "") + lateOfBen,
			"on time, but pushed after work that is late"},
		"pushed again": {"ada", row("ada", 2, 6, graded, "false", "") + punctual + lateOfBen, "on time"},
		"two answers":  {"ada", punctual + row("ada", 5, 5, graded, "true", ""), "both late and on time"},
		"a team":       {"group-2", row("ada", 5, 5, graded, "true", "group-2"), "late"},
		"another team": {"group-12", row("ada", 5, 5, graded, "true", "group-2"), ""},
	} {
		l := read(t, "username,datetime,submission_tag,late,group\n"+test.rows)
		submission := students.Student{ID: test.id, Program: "cs-isr-" + test.id}
		submission.Version.Commit = graded + "123"
		joined := []students.Student{submission}
		(&Roster{list: l}).Join(joined)
		want := map[string]late.Lateness{"on time": late.By(0), "late": late.Marked()}[test.want]
		if !want.IsKnown {
			want.SourceText = test.want
		}
		if got := l.LatenessOf(submission); got != want || joined[0].Late != want {
			t.Errorf("%s: got %#v from the download, and %#v from the roster", name, got, joined[0].Late)
		}
	}
}

func TestATeamsCloneBelongsToItsMembers(t *testing.T) {
	const scores = "username,submission_tag,group\nada,a,group-1\nben,a,group-1\ncy,b,cy\ndee,b,cy\neve,,\n"
	clones := []students.Student{{ID: "1", Program: "cs-isr-group-1"}, {ID: "cy", Program: "cs-isr-cy"}}
	gaps := (&Roster{list: read(t, scores)}).Join(clones)
	got := fmt.Sprint(clones[0].MemberIDs(), clones[1].MemberIDs(), len(gaps.Missing))
	if got != "[ada ben] [cy dee] 1" {
		t.Errorf("the members and the number of missing students are %s", got)
	}
}

func TestATimeInAWorkbookIsReadAsOne(t *testing.T) {
	for _, test := range []struct{ id, code, value, want string }{
		{"46", "", "1.0854166666666667", "26:03:00"},
		{"20", "", "6.9444444444444447E-4", "0:01:00"},
		{"164", `[$-409][hh]:mm;@`, "-0.5", "-12:00:00"},
		{"164", `[mm]`, "2", "48:00:00"},
		{"18", "", "0.75", "6:00:00 PM"},
		{"164", `0.0 &quot;days&quot;`, "1.5", "1.5"},
		{"164", `[White]0\h`, "2", "2"},
		{"164", `yyyy-mm-dd hh:mm`, "46391.5", "46391.5"},
		{"0", "", "2", "2"},
	} {
		styles := fmt.Sprintf(`<s><numFmts><numFmt numFmtId="164" formatCode="%s"/></numFmts>`+
			`<cellXfs><xf/><xf numFmtId="%s"/></cellXfs></s>`, test.code, test.id)
		formats, err := numberFormats(fstest.MapFS{"xl/styles.xml": {Data: []byte(styles)}})
		if got := (xlsxCell{Value: test.value}).formatted(formats[1]); err != nil || got != test.want {
			t.Errorf("%+v: got %q (%v)", test, got, err)
		}
	}
}

func TestAFirstColumnOfSectionsOrScoresHasNoIDs(t *testing.T) {
	for _, text := range []string{
		"Section,ID,Name,Score,Max Points\nSection 1,101,Ada,,100\nSection 2,102,Ben,,100",
		"Class,ID,Name,Score,Max Points\nTuesday 1,101,Ada,,100\nTuesday 1,102,Ben,,100",
		"Class,NetID,Name,Score,Max Points\nTuesday 1,101,Ada,,100\nTuesday 1,102,Ben,,100",
		"Autograder,SID,Name,Total Score,Max Points\n100.0,101,Ada,100.0,100.0\n100.5,102,Ben,100.5,100.0",
	} {
		l := read(t, text+"\n")
		if got := strings.Join(l.Students[1].Keys, " "); got != "102" || l.IsWorksheet() {
			t.Errorf("%q: got the ids %s", text, got)
		}
	}
}
