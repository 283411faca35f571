package sheetroute

import (
	"fmt"
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
)

const (
	canvasLab      = "Student,ID,Lab (1)\nPoints Possible,,100.00\n"
	brightspaceLab = "Username,Lab Points Grade <Numeric MaxPoints:100>\n"
)

func TestWhatIsWrittenForAScoreWithABonus(t *testing.T) {
	for _, test := range []struct{ name, sheet, want string }{
		{"only the maximum marks the column", "Username,Room,Lab [Total Pts: 100 Score]\n5,a,\n6,b,\n", "5=102.5"},
		{"a word has a comma", canvasLab + "Bo,6,\"ill, excused\"\nAnn,5,\n", "5=102.5"},
		{"a number has one", canvasLab + "Bo,6,\"7,5\"\nAnn,5,\n", "5=102,5"},
		{"an own list takes more than its maximum", "ID,Grade\n,100\n5,\n6,\n", "5=102.5"},
		{"Moodle does not", "Identifier,Grade,Maximum Grade\nParticipant 5,,100.00\nParticipant 6,,100.00\n", ""},
	} {
		got := fillWith(t, test.sheet, Options{}, resultOf("5", 10250))
		if changesOf(got) != test.want || got.IsRoster {
			t.Errorf("%s: wrote %q into %q, want %q", test.name, changesOf(got), got.Column, test.want)
		}
	}
}

func TestResultsWithoutAnyPointsCannotBeScaled(t *testing.T) {
	results := []assessment.Assessment{{ID: "5"}, {ID: "6"}}
	_, err := sheetOf(t, canvasLab+"Ann,5,\nBo,6,\n").fillAlone(results, Options{Scale: true})
	if err == nil || !strings.Contains(err.Error(), "the results at most 0") {
		t.Errorf("got the error %v", err)
	}
}

func TestWhichNumbersLookLikeAnExport(t *testing.T) {
	for _, test := range []struct {
		name, sheet string
		want        bool
	}{
		{"all have the decimals of the maximum", canvasLab + "Ann,5,80.00\nBo,6,70.00\n", true},
		{"fill has written one", canvasLab + "Ann,5,80\nBo,6,70.00\n", false},
		{"Brightspace writes them as fill does", brightspaceLab + "5,80.5\n6,70\n", true},
	} {
		if got := fillWith(t, test.sheet, Options{}, resultOf("5", 8000)).HasExportedNumbers; got != test.want {
			t.Errorf("%s: got %t", test.name, got)
		}
	}
}

func TestWhenTheFileOfChangesCannotBeTakenForADownload(t *testing.T) {
	const withNames = "Username,Last Name,Lab Points Grade <Numeric MaxPoints:100>\n5,Ash,\n6,Birch,\n"
	for _, test := range []struct {
		name, sheet string
		want        bool
	}{
		{"it lacks a row", canvasLab + "Cy,7,\nAnn,5,\nBo,6,\n", true},
		{"it lacks another assignment", labHeader + "Ann,5,,\nBo,6,,\n", true},
		{"it lacks nothing", canvasLab + "Ann,5,\nBo,6,\n", false},
		{"Brightspace can export it without the names", withNames, false},
	} {
		got := fillWith(t, test.sheet, Options{Column: "Lab", OnlyChanges: true}, resultsOfRows(0b011)...)
		if got.IsPartial != test.want {
			t.Errorf("%s: got %t for %q", test.name, got.IsPartial, got.Text)
		}
	}
}

func TestARostersNewColumnIsNoPlatformsWhateverItsTitle(t *testing.T) {
	got := fillWith(t, "id,name\n5,Ann\n6,Bo\n", Options{Column: "Grade"}, resultOf("5", 8000)).Flags
	if got.PlainColumn != "Grade" || got.Column != "" {
		t.Errorf("remembers %+v", got)
	}
}

func TestAWorkbookCannotBeVerified(t *testing.T) {
	sheet := sheetOf(t, "id,name\n5,Ann\n6,Bo\n")
	sheet.isWorkbook = true
	_, err := sheet.verifyAlone(resultsOfRows(0b011), Options{Column: "Lab"})
	if err == nil || !strings.Contains(err.Error(), useCSV) {
		t.Errorf("got the error %v", err)
	}
}

func TestWhichColumnIsChosen(t *testing.T) {
	const canvas = "Student,ID,%s\nPoints Possible,,100,100\nAnn,5,,\n"
	const own = "id,%s\n5,,\n"
	for _, test := range []struct {
		name, sheet, columns, flag string
		last                       decision.SheetFlags
		want, refusal              string // the column, or else a part of the error
	}{
		{name: "only one is for points", sheet: canvas, columns: "Room,Lab (1)", want: "Lab (1)"},
		{name: "two are", sheet: canvas, columns: "Exam (2),Lab (1)", refusal: "several columns"},
		{name: "the exact title", sheet: own, columns: "lab,Lab", flag: " Lab ", want: "Lab"},
		{name: "the title in another case", sheet: canvas, columns: "Lab (1),LAB", flag: "Lab", want: "LAB"},
		{name: "the exact name", sheet: canvas, columns: "lab (2),Lab (1)", flag: "Lab", want: "Lab (1)"},
		{name: "the name in another case", sheet: canvas, columns: "Exam (2),Lab (1)", flag: "lab", want: "Lab (1)"},
		{name: "two have that name", sheet: canvas, columns: "Lab (2),Lab (1)", flag: "Lab", refusal: "name one of"},
		{name: "two have that title", sheet: own, columns: "Lab,Lab", flag: "Lab", refusal: "only one such column"},
		{name: "a column of ids", sheet: canvas, columns: "Room,Lab (1)", flag: "ID", refusal: "no column for points"},
		{
			name: "the remembered id comes before the name", sheet: canvas, columns: "Lab (2),Leader (1)",
			last: decision.SheetFlags{Column: "Lab (1)"}, want: "Leader (1)",
		},
		{
			name: "the remembered name, without an id", sheet: canvas, columns: "Exam (2),Lab (1)",
			last: decision.SheetFlags{Column: "Lab"}, want: "Lab (1)",
		},
		{
			name: "the remembered column is gone, and one is left", sheet: canvas, columns: "Room,Exam (2)",
			last: decision.SheetFlags{Column: "Lab (1)"}, want: "Exam (2)",
		},
		{
			name: "it is gone, and two are left", sheet: canvas, columns: "Quiz (3),Exam (2)",
			last: decision.SheetFlags{Column: "Lab (1)"}, refusal: "name one with --column",
		},
		{
			name: "an own list's column is not looked for in a download", sheet: canvas, columns: "Exam (2),Lab (1)",
			last: decision.SheetFlags{PlainColumn: "Lab"}, refusal: "name one with --column",
		},
		{
			name: "a download's column is not looked for in an own list", sheet: own, columns: "Room,Lab",
			last: decision.SheetFlags{Column: "Lab (1)"}, want: "score",
		},
		{
			name: "an own list has the remembered column", sheet: own, columns: "score,Lab",
			last: decision.SheetFlags{PlainColumn: "Lab"}, want: "Lab",
		},
		{name: "an own list has a column of scores", sheet: own, columns: "Room,Score", want: "Score"},
		{name: "it lacks the named column", sheet: own, columns: "Room,Score", flag: "Lab", want: "Lab"},
	} {
		t.Run(test.name, func(t *testing.T) {
			sheet := sheetOf(t, fmt.Sprintf(test.sheet, test.columns))
			got, err := sheet.fillAlone(resultsOfRows(0b001), Options{Column: test.flag, Last: test.last})
			if got.Column != test.want || (err == nil) != (test.refusal == "") {
				t.Fatalf("got the column %q and the error %v; want %q", got.Column, err, test.want)
			}
			if err != nil && !strings.Contains(err.Error(), test.refusal) {
				t.Errorf("the error is %v; want %q in it", err, test.refusal)
			}
		})
	}
}
