package class

import (
	"encoding/csv"
	"errors"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/result"
	"isrgrade/internal/inputfile"
)

func TestARosterIsReadAsPlatformsAndSpreadsheetsWriteIt(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		why, text, id, email, want string
	}{
		{"plain", "id,name\n42,Ada Lovelace\n", "42", "", "Ada Lovelace"},
		{"Canvas' gradebook: its ID is in the file's name", "Student,ID,SIS User ID,SIS Login ID,Section\n    Points Possible,,,,\n\"Lovelace, Ada\",123,s9,ada,1\n", "123", "", "Lovelace, Ada"},
		{"Canvas' gradebook: the login may be the id too", "Student,ID,SIS User ID,SIS Login ID,Section\n\"Lovelace, Ada\",123,s9,ada,1\n", "ada", "", "Lovelace, Ada"},
		{"Moodle's grading worksheet", "Identifier,Full name,Email address\nParticipant 501,Ada Lovelace,ada@example.org\n", "501", "", "Ada Lovelace"},
		{"Gradescope's roster: two names", "First Name,Last Name,SID,Email\nAda,Lovelace,0042,ada@example.org\n", "0042", "", "Ada Lovelace"},
		{"GitHub Classroom's roster", "identifier,github_username,github_id,name\nada@example.org,ada-l,99,Ada Lovelace\n", "ada-l", "", "Ada Lovelace"},
		{"by the email address from the platform", "email,name\nada@example.org,Ada Lovelace\n", "submission_1", "Ada@Example.org", "Ada Lovelace"},
		{"a byte order mark and semicolons, as Excel writes", "\ufeffid;name\r\n42;Ada Lovelace\r\n", "42", "", "Ada Lovelace"},
		{"tabs", "id\tname\n42\tAda Lovelace\n", "42", "", "Ada Lovelace"},
		{"upper and lower case in ids do not matter", "username,name\nAda-L,Ada Lovelace\n", "ada-l", "", "Ada Lovelace"},
		{"a title and an empty row above the header", "Replication, week 3;;\n;;\nid;name;group\n42;Ada Lovelace;1\n", "42", "", "Ada Lovelace"},
		{"a course's own id above the header", "ID,7\nNumber,CS 101\nid,name\n42,Ada Lovelace\n", "42", "", "Ada Lovelace"},
		{"a first line that tells a spreadsheet the separator", "sep=;\nid;name\n42;Ada Lovelace\n", "42", "", "Ada Lovelace"},
		{"titles with the other separators in them", "id,\"a;b;c;d\",name\n42,,Ada Lovelace\n", "42", "", "Ada Lovelace"},
		{"lines that end as on an old Mac", "id,name\r\"42\",Ada Lovelace\r", "42", "", "Ada Lovelace"},
		{"spaces after the commas", "id, name\n42, \"Lovelace, Ada\"\n", "42", "", "Lovelace, Ada"},
		{"an id with leading zeros", "id,name\n=\"0042\",Ada Lovelace\n", "0042", "", "Ada Lovelace"},
		{"an id that a script took for a number", "id,name\n42.0,Ada Lovelace\n", "42", "", "Ada Lovelace"},
		{"a roster without names leaves the platform's", "id\n42\n", "42", "", "from the platform"},
	} {
		t.Run(test.why, func(t *testing.T) {
			roster, err := collect.ParseRoster("roster.csv", []byte(test.text))
			if err != nil {
				t.Fatal(err)
			}
			submissions := collect.FromStored([]students.Student{
				{ID: test.id, Email: test.email, Name: "from the platform"},
			})
			gaps := roster.Join(submissions)
			if submissions[0].Name != test.want {
				t.Errorf("the name is %q; want %q", submissions[0].Name, test.want)
			}
			if len(gaps.Unknown)+len(gaps.Missing) > 0 {
				t.Errorf("unmatched: %v and %v; want none", gaps.Unknown, gaps.Missing)
			}
		})
	}
}

func labels(people []students.Person) []string {
	var all []string
	for _, one := range people {
		all = append(all, one.Label())
	}
	return all
}

// hasSeveral reports whether exactly one student has several submissions, with this label and these ids.
func hasSeveral(gaps *students.RosterGaps, label string, submissions ...string) bool {
	return len(gaps.Several) == 1 && gaps.Several[0].Label() == label && slices.Equal(gaps.Several[0].Submissions, submissions)
}

// Lists identify a student by the platform's id, whichever column holds it.
func TestTheOrderOfTheColumnsDoesNotMatter(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"Student,ID,SIS Login ID\nAda,123,ada\n", "SIS Login ID,ID,Student\nada,123,Ada\n"} {
		roster, err := collect.ParseRoster("roster.csv", []byte(text))
		if err != nil {
			t.Fatal(err)
		}
		if missing := labels(roster.Join(nil).Missing); !slices.Equal(missing, []string{"Ada (123)"}) {
			t.Errorf("roster %q: missing %q; want Ada (123)", text, missing)
		}
	}
}

func TestUnmatchedStudentsAndSubmissionsAreListed(t *testing.T) {
	t.Parallel()
	roster, err := collect.ParseRoster("roster.csv", []byte("id,name\n1,Ada\n2,Alan\n3,\n"))
	if err != nil {
		t.Fatal(err)
	}
	gaps := roster.Join(collect.FromStored([]students.Student{{ID: "1"}, {ID: "4"}}))
	if !slices.Equal(labels(gaps.Unknown), []string{"4"}) {
		t.Errorf("unknown submissions are %q; want 4", labels(gaps.Unknown))
	}
	if !slices.Equal(labels(gaps.Missing), []string{"Alan (2)", "3"}) {
		t.Errorf("students without a submission are %q; want Alan (2) and 3", labels(gaps.Missing))
	}
}

func TestEveryMemberOfAGroupCountsAsHavingSubmitted(t *testing.T) {
	t.Parallel()
	const text = "SID,Email,Name\n7,alan@example.org,\"Turing, Alan\"\n" +
		"8,grace@example.org,\"Hopper, Grace\"\n9,kurt@example.org,\"Gödel, Kurt\"\n"
	roster, err := collect.ParseRoster("roster.csv", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		why     string
		members []students.Member
		name    string
		unknown []string
	}{
		{
			"by their SIDs",
			[]students.Member{{ID: "7", Name: "Alan Turing", Email: ""}, {ID: "8", Name: "Grace Hopper", Email: ""}},
			"Turing, Alan; Hopper, Grace",
			nil,
		},
		{
			"by their addresses",
			[]students.Member{
				{ID: "", Name: "Alan Turing", Email: "Alan@example.org"},
				{ID: "", Name: "Grace Hopper", Email: "grace@example.org"},
			},
			"Turing, Alan; Hopper, Grace",
			nil,
		},
		{
			"one is in no roster",
			[]students.Member{
				{ID: "7", Name: "Alan Turing", Email: ""},
				{ID: "8", Name: "Grace Hopper", Email: ""},
				{ID: "66", Name: "Mal Lory", Email: ""},
			},
			"Turing, Alan; Hopper, Grace; Mal Lory",
			[]string{"Mal Lory (submission_12)"},
		},
	} {
		submissions := collect.FromStored([]students.Student{
			{ID: "submission_12", Name: "from the platform", Members: test.members},
		})
		gaps := roster.Join(submissions)
		if submissions[0].Name != test.name || !slices.Equal(labels(gaps.Unknown), test.unknown) {
			t.Errorf("%s: the name is %q, unknown %q; want %q and %q",
				test.why, submissions[0].Name, labels(gaps.Unknown), test.name, test.unknown)
		}
		if want := []string{"Gödel, Kurt (9)"}; !slices.Equal(labels(gaps.Missing), want) {
			t.Errorf("%s: missing %q; want %q", test.why, labels(gaps.Missing), want)
		}
	}
}

func TestAGroupThatTheRosterDoesNotKnowKeepsItsNames(t *testing.T) {
	t.Parallel()
	roster, err := collect.ParseRoster("roster.csv", []byte("id,name\n1,Ada\n"))
	if err != nil {
		t.Fatal(err)
	}
	submissions := collect.FromStored([]students.Student{{ID: "submission_12", Name: "Alan, Grace",
		Members: []students.Member{
			{ID: "7", Name: "Alan", Email: ""},
			{ID: "8", Name: "Grace", Email: ""},
		}}})
	gaps := roster.Join(submissions)
	if submissions[0].Name != "Alan, Grace" ||
		!slices.Equal(labels(gaps.Unknown), []string{"Alan, Grace (submission_12)"}) {
		t.Errorf("the name is %q, unknown %q", submissions[0].Name, labels(gaps.Unknown))
	}
}

func TestAnIndividualAndAGroupSubmissionAreReportedAsSeveral(t *testing.T) {
	t.Parallel()
	roster, err := collect.ParseRoster("roster.csv", []byte("id,name\n7,Alan\n8,Grace\n"))
	if err != nil {
		t.Fatal(err)
	}
	gaps := roster.Join(collect.FromStored([]students.Student{
		{ID: "7"},
		{ID: "submission_12", Members: []students.Member{
			{ID: "7", Name: "Alan", Email: ""},
			{ID: "8", Name: "Grace", Email: ""},
		}},
	}))
	if !hasSeveral(gaps, "Alan (7)", "7", "submission_12") || len(gaps.Missing) > 0 {
		t.Errorf("Several = %v, Missing = %v; want Alan, and nobody", gaps.Several, gaps.Missing)
	}
}

func TestSeveralSubmissionsOfOneStudentAreReported(t *testing.T) {
	t.Parallel()
	roster, err := collect.ParseRoster("roster.csv", []byte("id,login,name\n1,ada,Ada\n2,alan,Alan\n"))
	if err != nil {
		t.Fatal(err)
	}
	gaps := roster.Join(collect.FromStored([]students.Student{{ID: "1"}, {ID: "2"}, {ID: "ADA"}}))
	if !hasSeveral(gaps, "Ada (1)", "1", "ADA") {
		t.Errorf("Several = %v; want only Ada", gaps.Several)
	}
}

func TestAnErrorInARosterNamesItsLine(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		why, text string
		line      int
	}{
		{"no id", "name,group\nAda,1\n", 1},
		{"empty", "", 1},
		{"one id, two students", "id,name\n1,Ada\n2,Alan\n1,Grace\n", 4},
		{"a quote that is not closed", "id,name\n1,\"Ada\n", 2},
		{"an id that a spreadsheet shortened", "id,name\n1,Ada\n1.23457E+11,Alan\n", 3},
		{"the same with a comma", "id;name\n1;Ada\n1,23457E+11;Alan\n", 3},
	} {
		_, err := collect.ParseRoster("roster.csv", []byte(test.text))
		var wrong *inputfile.Error
		if !errors.As(err, &wrong) || wrong.Line != test.line {
			t.Errorf("%s: the error is %v; want one in line %d", test.why, err, test.line)
		}
	}
}

func FuzzARosterNeverPanics(f *testing.F) {
	f.Add("id,name\n1,Ada\n")
	f.Add("\xff\xfei\x00d\x00")
	f.Add("\ufeffid;name\n\"1\n")
	f.Fuzz(func(t *testing.T, text string) {
		roster, err := collect.ParseRoster("roster.csv", []byte(text))
		if err == nil {
			roster.Join(collect.FromStored([]students.Student{{ID: "1"}}))
		}
	})
}

// GitHub Classroom's roster has the name in its identifier, and an empty name.
func TestAStudentWithoutANameIsCalledByTheIdentifier(t *testing.T) {
	t.Parallel()
	const text = "\"identifier\",\"github_username\",\"github_id\",\"name\"\n" +
		"\"Lovelace, Ada\",\"ada-l\",\"42\",\"\"\n\"s7\",\"alan\",\"43\",\"Alan Turing\"\n"
	roster, err := collect.ParseRoster("classroom_roster.csv", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	submissions := collect.FromStored([]students.Student{{ID: "ada-l"}, {ID: "alan"}})
	roster.Join(submissions)
	if submissions[0].Name != "Lovelace, Ada" || submissions[1].Name != "Alan Turing" {
		t.Errorf("the names are %q and %q; want the identifier, and the name where there is one",
			submissions[0].Name, submissions[1].Name)
	}
}

func TestLatenessComesFromThePlatformAndChangesNoPoints(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada_LATE_1_11_leader.sh": scriptWith("hw-decreases"), "alan_2_12_leader.sh": scriptWith("hw-decreases")})
	s.run()
	results := s.results()
	if results["1"].Late != late.Marked() || !results["2"].Late.IsOnTime() ||
		results["1"].Score() != results["2"].Score() {
		t.Errorf("ada is %q with %s, alan %q with %s; want ada late, and the same points",
			results["1"].Late, results["1"].Score(), results["2"].Late, results["2"].Score())
	}
	rows, err := csv.NewReader(strings.NewReader(s.file(folder.CSVFile))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	if at := slices.Index(rows[0], "late"); at < 0 || rows[1][at] != "late" || rows[2][at] != "" {
		t.Errorf("the gradebook does not say who is late:\n%s", s.file(folder.CSVFile))
	}
	listed := regexp.MustCompile(`(?s)Late work[^<]*: 1</h3>.*<td><bdi>late; a late policy`)
	if !listed.MatchString(s.file(folder.IndexFile)) {
		t.Error("the page of the class does not say who is late")
	}
}

func TestARosterMayHaveALatenessColumn(t *testing.T) {
	t.Parallel()
	for cell, want := range map[string]string{"00:00:00": "", "26:03:00": "1 day 2 hours 3 mins late", "": ""} {
		roster, err := collect.ParseRoster("grades.csv", []byte("SID,Name,Lateness (H:M:S)\n7,Ada,"+cell+"\n"))
		if err != nil {
			t.Fatal(err)
		}
		submissions := collect.FromStored([]students.Student{{ID: "7"}})
		if roster.Join(submissions); submissions[0].Late.String() != want {
			t.Errorf("cell %q: Late = %q; want %q", cell, submissions[0].Late, want)
		}
	}
}

func TestOlderVersionsThatWereLeftOutAreNamedInTheGradebook(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada_1_11_leader.sh": scriptWith("hw-decreases"), "ada_1_12_leader-1.sh": scriptWith(), "alan_2_13_leader.sh": scriptWith()})
	s.run()
	if r := s.results()["1"]; r.Verdict != result.Accepted || !slices.Equal(r.LeftOut, []string{"leader.sh"}) {
		t.Errorf("ada has %s, left out %q; want the later file graded, and the older named", r.Verdict, r.LeftOut)
	}
	if !strings.Contains(s.file(folder.CSVFile), "older versions were left out: leader.sh") {
		t.Error("the gradebook does not name the older version")
	}
}

func TestTheClassPageHasTitleDateAndIdenticalSubmissions(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith("hw-decreases") + "exit\n", "alan.sh": scriptWith("hw-decreases") + "\n# my own work\n  exit\n", "emmy.sh": scriptWith() + "exit 0\n"})
	s.plan.Title, s.plan.Date = "Week 3", "2026-01-31"
	s.run()
	page := s.file(folder.IndexFile)
	for _, want := range []string{"<bdi>Week 3</bdi>", "Graded on 2026-01-31", "<strong>2 submissions</strong> are identical except for comments and whitespace"} {
		if !strings.Contains(page, want) {
			t.Errorf("the page of the class lacks %q", want)
		}
	}
	s.plan.Date = "2026-02-01"
	if s.run(); s.file(folder.IndexFile) != page {
		t.Error("a change of date alone rewrote the page")
	}
}
