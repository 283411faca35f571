package class

import (
	"fmt"
	"strings"
	"testing"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/session"
)

// joinFiles matches a roster with plain files, and also returns the notes or the error.
func joinFiles(t *testing.T, text string, files ...string) (*students.RosterGaps, string) {
	t.Helper()
	roster, err := collect.ParseRoster("class.csv", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	var submissions []collect.Submission
	for _, file := range files {
		student := students.Student{ID: strings.TrimSuffix(file, ".c"), Program: file}
		submissions = append(submissions, collect.Submission{Student: student})
	}
	state := new(session.StoredState)
	gaps, err := state.JoinRoster(roster, submissions)
	if err != nil {
		return gaps, err.Error()
	}
	return gaps, strings.Join(state.Notes, "\n")
}

func TestTheColumnsOfARosterAreFoundAndNamed(t *testing.T) {
	for _, test := range []struct{ name, text, file, unmatched, says string }{
		{"known headings", "id,name,room\nae12,Ada,b1\n", "ae12.c", "[] []", ""},
		{"only ids", "id\nae12\n", "ae12.c", "[] []", ""},
		{"German names", "Matrikelnummer;Vorname;Nachname;Fach\n4001;Ada;Beispiel;X\n", "4001.c", "[] []", ""},
		{"beside addresses", "NetID,Name,Email\nae12,Ada,ada@x.edu\n", "ae12.c", "[] []", `columns "NetID", "Email"`},
		{"a row without an address", "NetID,Email\nae12,\nbs34,b@x.edu\n", "ae12.c", "[] [b@x.edu]", `"NetID"`},
		{"after row numbers", "No;NetID;Name\n1;ae12;Ada\n2;bs34;Ben\n", "ae12.c", "[] [Ben (bs34)]", `column "NetID"`},
		{"below a title", "Week 3\nUni,Name\nae12,Ada\n", "ae12.c", "[] []", `column "Uni"`},
		{
			"above a footer", "Uni,Name\nae12,\nb1,\nc2,\n3 students\n", "ae12.c", "[] [b1 c2 3 students]",
			`column "Uni"`,
		},
		{"after another code", "Room,Uni,Name\nb101,ae12,Ada\n", "ae12.c", "[] []", `"Uni"`},
		{"names under an unknown heading", "id,Nimi\nae12,Ada\n", "ae12.c", "[] []", "names from no column"},
		{"a student without an id", "id,name\nae12,Ada\n,Ben\n", "ae12.c", "[] []", "skipped, in line 3"},
		{"other ids", "id,name\n7,Ben\n", "ae12.c", "[ae12] [Ben (7)]", `ids are read from the column "id"`},
		{"no ids", "Room,Name\nb101,Ben\n", "ae12.c", "[ae12] [Ben (b101)]", "class.csv:1: no column"},
		{"no header row", "cy,Cy\nae12,Ada\n", "cy.c", "[cy] [ae12]", "no header row"},
		{"a grade in Canvas", "Student,ID,HW\nBen,7,85\n", "85.c", "[85] [Ben (7)]", `column "ID"`},
		{"staff", "id,Role\n1,Student\n2,TA\n3,\"TA, Student\"\n4,\n,Instructor\n", "1.c", "[] [3 4]", ""},
		{"staff who hand in", "id,Role\n2,TA\n", "2.c", "[] []", ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			gaps, says := joinFiles(t, test.text, test.file)
			if got := fmt.Sprint(labels(gaps.Unknown), labels(gaps.Missing)); got != test.unmatched {
				t.Errorf("unknown and missing are %s, want %s", got, test.unmatched)
			}
			if !strings.Contains(says, test.says) || test.says == "" && says != "" {
				t.Errorf("the message is %q, want %q", says, test.says)
			}
		})
	}
}

func TestAStoredRosterOpensWithoutAHeaderRow(t *testing.T) {
	roster, err := collect.ParseRoster("class.csv", []byte("40017\n40018\n40019\n"))
	if err != nil {
		t.Fatal(err)
	}
	submissions := collect.FromStored([]students.Student{{ID: "40018", Program: "40018.c"}})
	if _, err := new(session.StoredState).JoinRoster(roster, submissions); err == nil {
		t.Error("the roster is accepted as a new one")
	}
	state := &session.StoredState{RosterCopy: *roster.Source}
	_, err = state.JoinRoster(roster, submissions)
	if notes := strings.Join(state.Notes, "\n"); err != nil || !strings.Contains(notes, "no header row") {
		t.Errorf("got the error %v and the notes %q; want only a note on the header", err, notes)
	}
}

func TestAnUnmatchedFileNamesItsLikelyAuthor(t *testing.T) {
	const roster = "id,username,name\n1,ab12,Ada Abbot\n2,ac34,Ada Cole\n3,ee56,Eve Example\n"
	for file, want := range map[string]string{
		"ee56 (1).c":     "from Eve Example (ee56); to make it count, move the submission ee56 out",
		"Copy of ee56.c": "rename this one to ee56.c",
		"Ada Abbot.c":    "from Ada Abbot (ab12); to make it count, rename it to ab12.c",
		"coleada":        "rename it to ac34,",
		"ada.c":          "from Ada Abbot (ab12) or Ada Cole (ac34); to make it count, rename it to that student's id",
		"ee567.c":        "",
	} {
		t.Run(file, func(t *testing.T) {
			gaps, _ := joinFiles(t, roster, "ee56.c", file)
			if got := gaps.Unknown[0].Note; !strings.Contains(got, want) || want == "" && got != "" {
				t.Errorf("got %q, want %q", got, want)
			}
		})
	}
}

func TestAPlatformsSubmissionMayOnlyBeThatOfANamesake(t *testing.T) {
	roster, err := collect.ParseRoster("class.csv", []byte("username,name\nab12,Ada Abbot\n"))
	if err != nil {
		t.Fatal(err)
	}
	gaps := roster.Join(collect.FromStored([]students.Student{
		{ID: "501", Name: "Ada Abbot", Program: "Ada Abbot_501_assignsubmission_file"},
		{ID: "502", Name: "Ada Cole", Program: "Ada Cole_502_assignsubmission_file"},
	}))
	if !strings.Contains(gaps.Unknown[0].Note, "that student has its id, 501") || gaps.Unknown[1].Note != "" {
		t.Errorf("got %q; want advice for 501 only", labels(gaps.Unknown))
	}
}

func TestBrightspaceMayPutTheStudentsIDBeforeTheName(t *testing.T) {
	t.Parallel()
	class := newClassroom(t, map[string]string{
		"4101-6203 - N012 - Ada Ash- 1 March, 2027 930 AM - leader.sh": scriptWith(),
		"4102-6203 - aash - Ada Ash - Mar 1, 2027 930 AM - leader.sh":  scriptWith(),
		"4103-6203 - Birch - Ben - Mar 1, 2027 930 AM - leader.sh":     scriptWith(),
	})
	found, err := collect.Find(class.dir, nil)
	if err != nil {
		t.Fatal(err)
	}
	const text = "OrgDefinedId,Username,Name\n#N012,#ada,Ada Ash\n#N034,#aash,Ada Ash\n#N056,#ben,Ben Birch\n"
	roster, err := collect.ParseRoster("grades.csv", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	roster.Join(found.Submissions)
	var got []string
	for _, submission := range found.Submissions {
		got = append(got, fmt.Sprint(submission.ID, submission.Keys))
	}
	if want := "4101[N012 ada] 4102[N034 aash] 4103[N056 ben]"; strings.Join(got, " ") != want {
		t.Errorf("got %q, want %s", got, want)
	}
}

func TestAColumnThatHasOneIDByChanceIsNotRead(t *testing.T) {
	gaps, _ := joinFiles(t, "id,Points\nada,85\n", "85.c", "x.c", "y.c")
	if len(gaps.Unknown) != 3 {
		t.Errorf("unmatched are %q; want all three", labels(gaps.Unknown))
	}
}
