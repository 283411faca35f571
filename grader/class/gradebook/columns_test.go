package gradebook

import (
	"strings"
	"testing"

	"isrgrade/grader/class/assessment"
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
