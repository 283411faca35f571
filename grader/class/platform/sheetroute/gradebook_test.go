package sheetroute

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/result"
	"isrgrade/internal/inputfile"
)

// These Canvas and Moodle downloads contain awkward input: a byte order mark, CRLF, quotes,
// newlines in cells, a formula, a right-to-left name, spaces that must be preserved, and rows
// that belong to no student.
const (
	canvasSheet = "\xef\xbb\xbfStudent,ID,SIS User ID,SIS Login ID,Section,Replication (123),Quiz (9),Final Score\r\n" +
		"    Points Possible,,,,,100.00,10,(read only)\r\n" +
		"\"Lovelace, Ada\",501,s501,ada,\"S \"\"1\"\"\n 2\",,3,=cmd()\r\n" +
		"הילדה,502,s502,hilda@example.org,S,12, 4 ,\r\n" +
		"Excused,503,s503,emmy,S,EX,,\r\n" +
		"\"Student, Test\",999,,test,S,,,"
	moodleSheet = "Identifier,\"Full name\",\"Email address\",Status,Grade,\"Maximum Grade\",\"Feedback comments\"\n" +
		"\"Participant 501\",\"Ada Lovelace\",ada@example.org,\"Submitted for grading\",,100.00,\n" +
		"\"Participant 502\",Hilda,HILDA@example.org,-,-,100.00,\n"
)

func resultOf(id string, score result.Points) assessment.Assessment {
	return assessment.Assessment{
		ID: id, Name: "name of " + id,
		Grade: result.Grade{Verdict: result.WrongAnswer, Score: score, MaxScore: 10000},
	}
}

func fill(t *testing.T, text, column string, scale bool, results ...assessment.Assessment) Result {
	t.Helper()
	sheet, err := Read("sheet.csv", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	filling, err := sheet.fillAlone(results, Options{Column: column, Scale: scale})
	if err != nil {
		t.Fatal(err)
	}
	return filling
}

func TestOnlyTheCellsOfTheColumnChange(t *testing.T) {
	filling := fill(t, canvasSheet, "Replication (123)", false, resultOf("501", 8750), resultOf("s502", 1200), resultOf("777", 1))
	want := strings.Replace(canvasSheet, "2\",,3", "2\",87.5,3", 1)
	if string(filling.Text) != want {
		t.Errorf("the sheet is\n%q\nwant\n%q", filling.Text, want)
	}
	if filling.Same != 1 || len(filling.Changes) != 1 ||
		filling.Changes[0] != (Change{3, "501", "name of 501", "", "87.5", false}) {
		t.Errorf("Changes = %+v, Same = %d; want one of each", filling.Changes, filling.Same)
	}
	if !slices.Equal(unknownIn(filling), []string{"name of 777 (777)"}) ||
		!slices.Equal(missingIn(filling), []string{"Excused (503)"}) {
		t.Errorf("unmatched: %q and %q; want 777, and those without a submission", unknownIn(filling),
			missingIn(filling))
	}
}

func TestStudentsAreFoundByIDThenLoginThenAddress(t *testing.T) {
	for _, test := range []struct {
		why, sheet string
		result     assessment.Assessment
		line       int // of the row that gets the points; 0 for none
	}{
		{"the platform's id", canvasSheet, resultOf("501", 100), 3},
		{"another id of the same student", canvasSheet, resultOf("s501", 100), 3},
		{"the login", canvasSheet, resultOf("ADA", 100), 3},
		{"an id before a login: the results of a class that GitHub named", canvasSheet, assessment.Assessment{
			ID: "emmy", Keys: []string{"emmy", "501"},
			Grade: result.Grade{MaxScore: 10000, Score: 1},
		}, 3},
		{"Moodle's participant", moodleSheet, resultOf("501", 100), 2},
		{"the address, in any case", moodleSheet, assessment.Assessment{
			ID: "x", Email: "hilda@EXAMPLE.org",
			Grade: result.Grade{MaxScore: 10000, Score: 1},
		}, 3},
		{"never a name", moodleSheet, assessment.Assessment{
			ID: "x", Name: "Ada Lovelace",
			MaxScore: 10000,
		}, 0},
		{"a prefix of an id does not match", canvasSheet, resultOf("50", 100), 0},
		{"an empty id does not match", canvasSheet, assessment.Assessment{MaxScore: 10000}, 0},
	} {
		filling := fill(t, test.sheet, map[bool]string{true: "Grade", false: "Replication (123)"}[test.sheet == moodleSheet], false, test.result)
		switch {
		case test.line == 0 && (len(filling.Changes) > 0 || len(unknownIn(filling)) != 1):
			t.Errorf("%s: changed %+v; want nothing", test.why, filling.Changes)
		case test.line > 0 && (len(filling.Changes) != 1 || filling.Changes[0].Line != test.line):
			t.Errorf("%s: changed %+v; want line %d", test.why, filling.Changes, test.line)
		}
	}
}

func TestEveryMemberOfAGroupGetsItsPoints(t *testing.T) {
	group := resultOf("submission_7", 5000)
	group.Members = []string{"501", "502", "gone"}
	filling := fill(t, moodleSheet, "", false, group)
	if len(filling.Changes) != 2 || len(unknownIn(filling)) != 1 {
		t.Errorf("Changes = %+v, Unknown = %q; want two rows, and the third member", filling.Changes,
			unknownIn(filling))
	}
}

// A judge error must not become a zero, text in a cell must not be overwritten, and Fill must
// not choose between two submissions.
func TestUncertainScoresAreReportedAndNotFilled(t *testing.T) {
	faulty := assessment.Assessment{
		ID:      "501",
		Verdict: result.JudgeError, MaxScore: 10000,
	}
	for _, test := range []struct {
		why, wantWhy string
		results      []assessment.Assessment
	}{
		{"a judge error", "grader failed", []assessment.Assessment{faulty}},
		{"two submissions", "s501", []assessment.Assessment{resultOf("501", 100), resultOf("s501", 200)}},
		{"a word in the cell", "EX", []assessment.Assessment{resultOf("503", 100)}},
	} {
		filling := fill(t, canvasSheet, "Replication (123)", false, test.results...)
		if string(filling.Text) != canvasSheet || len(unfilledIn(filling)) != 1 || !strings.Contains(unfilledIn(filling)[0].Why, test.wantWhy) {
			t.Errorf("%s: unsure %+v, changed %+v; want nothing filled in, and the reason", test.why, unfilledIn(filling), filling.Changes)
		}
	}
}

func TestASheetWithAnotherMaximumIsRefusedOrConverted(t *testing.T) {
	ten := strings.ReplaceAll(moodleSheet, "100.00", "\"10,00\"")
	for _, header := range []string{"Maximum Grade", "Maximum grade"} {
		isRefusedOrConverted(t, strings.Replace(ten, "Maximum Grade", header, 1))
	}
}

func isRefusedOrConverted(t *testing.T, ten string) {
	t.Helper()
	sheet, err := Read("sheet.csv", []byte(ten))
	if err != nil {
		t.Fatal(err)
	}
	var wrong *inputfile.Error
	_, err = sheet.fillAlone([]assessment.Assessment{resultOf("501", 8750)}, Options{})
	if !errors.As(err, &wrong) || !strings.Contains(err.Error(), "--scale") {
		t.Errorf("the error is %v; want one that names --scale", err)
	}
	// 87.5 of 100 are 8.75 of 10, written as the sheet writes numbers.
	if filling := fill(t, ten, "", true, resultOf("501", 8750)); len(filling.Changes) != 1 || filling.Changes[0].New != "8,75" || !bytes.Contains(filling.Text, []byte(`,"8,75","10,00",`)) {
		t.Errorf("changed %+v in %q; want 8,75 in quotes", filling.Changes, filling.Text)
	}
}

func TestASheetThatCannotBeFilledIsOneClearError(t *testing.T) {
	for _, test := range []struct{ why, text, column, want string }{
		{"no such column", canvasSheet, "Replica", `"Replication (123)"`},
		{"an ambiguous column", canvasSheet, "", "--column"},
		{"an id column", canvasSheet, "ID", `no column for points is called "ID"`},
		{"a read-only total", canvasSheet, "Final Score", "(read only)"},
		{"no id column", "Name,Grade\nAda,\n", "Grade", "SIS Login ID"},
		{"two rows of one student", "ID,Grade\n7,\n7,\n", "Grade", "also appears on line 2"},
		{"a quote that does not close", "ID,Grade\n\"7,\n", "Grade", "not closed"},
		{"text after a quote", "ID,Grade\n\"7\"x,\n", "Grade", "closing quote"},
		{"not a text", "ID,Grade\n\xff,\n", "Grade", "sheet.csv:2"},
		{"empty", "", "Grade", "empty"},
		{"the row is short", "ID,Grade\n7\n", "Grade", "sheet.csv:2"},
	} {
		sheet, err := Read("sheet.csv", []byte(test.text))
		if err == nil {
			_, err = sheet.fillAlone([]assessment.Assessment{resultOf("7", 100), resultOf("501", 100)},
				Options{Column: test.column})
		}
		var wrong *inputfile.Error
		if !errors.As(err, &wrong) || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: the error is %v; want one with %q", test.why, err, test.want)
		}
	}
}

// Python's csv reads the filled sheet, as platforms and teachers' scripts do.
func TestPythonsCSVReaderSeesOnlyTheColumnChanged(t *testing.T) {
	python, err := exec.LookPath("python3")
	if err != nil {
		t.Skip("no python3 to read the sheet")
	}
	read := func(text []byte) [][]string {
		command := exec.Command(python, "-c", "import csv,io,json,sys\nprint(json.dumps(list(csv.reader(io.StringIO(sys.stdin.buffer.read().decode('utf-8-sig'), newline='')))))")
		command.Stdin = bytes.NewReader(text)
		out, err := command.Output()
		if err != nil {
			t.Fatal(err)
		}
		var rows [][]string
		if err := json.Unmarshal(out, &rows); err != nil {
			t.Fatal(err)
		}
		return rows
	}
	before := read([]byte(canvasSheet))
	options := Options{Column: "Replication (123)", Replace: []string{"502"}}
	after := read(fillWith(t, canvasSheet, options, resultOf("501", 3333), resultOf("502", 0)).Text)
	before[2][5], before[3][5] = "33.33", "0"
	if fmt.Sprint(after) != fmt.Sprint(before) {
		t.Errorf("Python read\n%q\nwant\n%q", after, before)
	}
}

// For any sheet, an independent CSV reader must find the points in the right cells and
// everything else unchanged.
func TestFillingChangesNothingElseOfAnySheet(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		word := rapid.StringMatching(`[a-z "=;é\n]{0,5}`)
		records := [][]string{{"ID", word.Draw(t, "header") + "x", "Grade", "more"}}
		count := rapid.IntRange(0, 5).Draw(t, "rows")
		var results []assessment.Assessment
		options := Options{Column: "Grade"}
		for i := range count {
			options.Replace = append(options.Replace, fmt.Sprint(i+1))
			records = append(records, []string{fmt.Sprint(i + 1), word.Draw(t, "cell"), rapid.SampledFrom([]string{"", "1", "99.5"}).Draw(t, "grade"), word.Draw(t, "last")})
			results = append(results, resultOf(fmt.Sprint(i+1), result.Points(rapid.IntRange(0, 10000).Draw(t, "score"))))
		}
		var text bytes.Buffer
		w := csv.NewWriter(&text)
		w.UseCRLF = rapid.Bool().Draw(t, "CRLF")
		if err := w.WriteAll(records); err != nil {
			t.Fatal(err)
		}
		sheet, err := Read("sheet.csv", text.Bytes())
		if err != nil {
			t.Fatal(err)
		}
		filling, err := sheet.fillAlone(results, options)
		if err != nil {
			t.Fatal(err)
		}
		got, err := csv.NewReader(bytes.NewReader(filling.Text)).ReadAll()
		if err != nil {
			t.Fatal(err)
		}
		want, err := csv.NewReader(bytes.NewReader(text.Bytes())).ReadAll()
		if err != nil {
			t.Fatal(err)
		}
		for i, one := range results {
			points, _ := parsePoints(got[i+1][2])
			if points != one.Score() {
				t.Fatalf("row %d has %q; want %s", i+1, got[i+1][2], one.Score())
			}
			got[i+1][2] = want[i+1][2]
		}
		if fmt.Sprint(got) != fmt.Sprint(want) {
			t.Fatalf("got %q; want %q", got, want)
		}
	})
}

// A platform's columns may have any title, even one that contains other separators.
func TestTheSeparatorIsFoundWhateverTheTitlesAre(t *testing.T) {
	for _, header := range []string{
		"ID,\";;;\",Grade", "ID;\",,,\";Grade", "ID,\"a \"\";;;\"\" b\",Grade", "ID,\"first\nsecond;;;;\",Grade", "ID,;;;;,Grade", ",,,;ID;Grade",
		// Splitting on the rarer separator also yields a column called ID.
		"ID;x,ID,y;z;Grade", "ID,x;ID;y,z,Grade", "ID,\"a;ID;;b\",Grade",
	} {
		sheet, err := Read("sheet.csv", []byte(header+"\n"))
		if err != nil {
			t.Errorf("%q: %v", header, err)
			continue
		}
		if _, err := sheet.fillAlone(nil, Options{Column: "Grade"}); err != nil {
			t.Errorf("%q: %v", header, err)
		}
	}
}

func FuzzSheet(f *testing.F) {
	f.Add([]byte(canvasSheet))
	f.Add([]byte("ID\tGrade\r1\t\"\"\"\"\r"))
	f.Fuzz(func(t *testing.T, text []byte) {
		sheet, err := Read("sheet.csv", text)
		if err != nil {
			return
		}
		filling, err := sheet.fillAlone(nil, Options{})
		if err == nil && !filling.IsRoster && !bytes.Equal(filling.Text, text) {
			t.Fatalf("without results the sheet changes to %q", filling.Text)
		}
	})
}
