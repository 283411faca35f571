package sheetroute

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/result"
	"isrgrade/internal/inputfile"
)

func TestConvertedPointsAreRoundedToTheNearestHundredth(t *testing.T) {
	sheet := "ID,Grade,Maximum Grade\n7,,3\n"
	for _, test := range []struct {
		score result.Points // of 100
		want  string        // of 3
	}{
		{5000, "1.5"},
		{5016, "1.5"},  // 1.5048
		{5017, "1.51"}, // 1.5051
		{9999, "2.99"}, // 2.9997, but points were lost
		{10000, "3"},
	} {
		if filling := fill(t, sheet, "Grade", true, resultOf("7", test.score)); len(filling.Changes) != 1 || filling.Changes[0].New != test.want {
			t.Errorf("%s of 100 are %+v; want %s of 3", test.score, filling.Changes, test.want)
		}
	}
}

// A larger maximum is as much a mismatch as a smaller one.
func TestASheetWithALargerMaximumIsRefused(t *testing.T) {
	sheet, err := Read("sheet.csv", []byte("ID,Grade,Maximum Grade\n7,,200\n"))
	if err != nil {
		t.Fatal(err)
	}
	var wrong *inputfile.Error
	_, err = sheet.fillAlone([]assessment.Assessment{resultOf("7", 100)}, Options{Column: "Grade"})
	if !errors.As(err, &wrong) || !strings.Contains(err.Error(), "--scale") {
		t.Errorf("the error is %v; want one that names --scale", err)
	}
}

func TestADuplicateColumnIsAnError(t *testing.T) {
	for column, want := range map[string]string{"Grade": "2 columns are called", "": "several columns could hold the points"} {
		sheet, err := Read("sheet.csv", []byte("ID,Grade,Grade\n7,,\n"))
		if err != nil {
			t.Fatal(err)
		}
		var wrong *inputfile.Error
		_, err = sheet.fillAlone([]assessment.Assessment{resultOf("7", 100)}, Options{Column: column})
		if !errors.As(err, &wrong) || !strings.Contains(err.Error(), want) {
			t.Errorf("column %q: the error is %v; want one with %q", column, err, want)
		}
	}
}

// A cell that is not a score holds information that filling it would destroy.
func TestANumberThatIsNotAScoreIsLeftUnchanged(t *testing.T) {
	for _, before := range []string{"-5", "1e12", "NaN", "12 of 20"} {
		sheet := "ID,Grade\n7," + before + "\n"
		if filling := fill(t, sheet, "Grade", false, resultOf("7", 100)); string(filling.Text) != sheet || len(unfilledIn(filling)) != 1 {
			t.Errorf("a cell with %q becomes %q, unsure %+v; want it unchanged and reported", before, filling.Text, unfilledIn(filling))
		}
	}
}

func TestAByteOrderMarkIsNotPartOfTheFirstTitle(t *testing.T) {
	filling := fill(t, "\ufeffID,Grade\n7,\n", "Grade", false, resultOf("7", 100))
	if want := "\ufeffID,Grade\n7,1\n"; string(filling.Text) != want {
		t.Errorf("the sheet is %q; want %q", filling.Text, want)
	}
}

func TestLineEndingsAndEmptyLinesArePreserved(t *testing.T) {
	for _, end := range []string{"\n", "\r\n", "\r"} {
		sheet := "ID,Grade" + end + end + "7," + end + end
		filling := fill(t, sheet, "Grade", false, resultOf("7", 100))
		if want := "ID,Grade" + end + end + "7,1" + end + end; string(filling.Text) != want {
			t.Errorf("the sheet is %q; want %q", filling.Text, want)
		}
	}
}

func TestALineBeforeTheHeaderMayBeEmpty(t *testing.T) {
	filling := fill(t, "\n\nID,Grade\n7,\n", "Grade", false, resultOf("7", 100))
	if len(filling.Changes) != 1 || filling.Changes[0].Line != 4 {
		t.Errorf("changed %+v; want line 4", filling.Changes)
	}
}

func TestASheetWithANULByteIsRejected(t *testing.T) {
	_, err := Read("sheet.csv", []byte("ID,Grade\n7,\x00\n"))
	if err == nil || !strings.Contains(err.Error(), "sheet.csv:2: this is not UTF-8 text") {
		t.Errorf("the error is %v; want line 2", err)
	}
}

// A cell that already has the right points is left alone, however they are formatted.
func TestEqualPointsKeepTheirFormatting(t *testing.T) {
	for _, before := range []string{"12.00", "12", "\"12,0\"", "012"} {
		sheet := "ID,Grade\n7," + before + "\n"
		filling := fill(t, sheet, "Grade", false, resultOf("7", 1200))
		if string(filling.Text) != sheet || filling.Same != 1 || len(filling.Changes) > 0 {
			t.Errorf("a cell with %s is changed by %+v; want it the same", before, filling.Changes)
		}
	}
}

// Some exports combine the rows of two sheets, which leaves id cells empty.
func TestAnEmptyKeyMatchesNoStudent(t *testing.T) {
	sheet := "ID,Email,Grade\n,ada@example.org,\n,emmy@example.org,\n"
	filling := fill(t, sheet, "Grade", false, assessment.Assessment{
		Grade: result.Grade{Score: 100, MaxScore: 10000},
	}, resultOf("x", 100))
	if len(filling.Changes) > 0 || !slices.Equal(missingIn(filling), []string{"ada@example.org", "emmy@example.org"}) {
		t.Errorf("changed %+v, missing %q; want nothing changed and both missing", filling.Changes, missingIn(filling))
	}
}

// Canvas writes this row above "Points Possible" when an assignment's grades are posted
// manually.
func TestTheMaximumIsFoundBelowManualPosting(t *testing.T) {
	sheet := "Student,ID,Section,Essay (9),Replication (123)\n,,,,Manual Posting\n    Points Possible,,,10.00,100.00\nAda,501,S,,\n"
	filling := fill(t, sheet, "Replication (123)", false, resultOf("501", 8750))
	if want := strings.Replace(sheet, "501,S,,", "501,S,,87.5", 1); string(filling.Text) != want {
		t.Errorf("the sheet is %q; want %q", filling.Text, want)
	}
	read, err := Read("sheet.csv", []byte(strings.Replace(sheet, "100.00", "20.00", 1)))
	if err != nil {
		t.Fatal(err)
	}
	_, err = read.fillAlone([]assessment.Assessment{resultOf("501", 8750)}, Options{Column: "Replication (123)"})
	if err == nil || !strings.Contains(err.Error(), "at most 20 points") {
		t.Errorf("with a maximum of 20 the error is %v", err)
	}
}

// Scripts that treat ids as numbers write 501.0.
func TestAnIDThatBecameANumberIsFound(t *testing.T) {
	const sheet = "Student,ID,Grade\nAda,501.0,\nAlan,502.0,\n"
	filling := fill(t, sheet, "Grade", false, resultOf("501", 8750), resultOf("502", 1200))
	if want := "Student,ID,Grade\nAda,501.0,87.5\nAlan,502.0,12\n"; string(filling.Text) != want {
		t.Errorf("the sheet is %q; want %q", filling.Text, want)
	}
}

func TestShortenedIDsAreNamedAndNotGuessed(t *testing.T) {
	if _, err := Read("sheet.csv", []byte("SIS User ID,Grade\n1.23457E+11,\n1.23457E+11,\n")); err == nil || !strings.HasPrefix(err.Error(), `sheet.csv:2: a spreadsheet shortened the id "1.23457E+11"; `) {
		t.Errorf("the error is %v; want one that says what happened to the id", err)
	}
}

// A spreadsheet writes a maximum of 100,00 as 100, but the other scores still show its
// decimal separator.
func TestDecimalsAreWrittenAsTheSheetWritesThem(t *testing.T) {
	filling := fill(t, "Student;ID;Grade\nPoints Possible;;100\nAda;501;\nAlan;502;12,5\n", "Grade", false, resultOf("501", 8750))
	if want := "Student;ID;Grade\nPoints Possible;;100\nAda;501;\"87,5\"\nAlan;502;12,5\n"; string(filling.Text) != want {
		t.Errorf("the sheet is %q; want %q", filling.Text, want)
	}
}

func TestSpacesAroundATitleAreIgnored(t *testing.T) {
	for _, column := range []string{"Replication (123)", ""} {
		if filling := fill(t, "ID, Replication (123) \n501,\n", column, false, resultOf("501", 8750)); len(filling.Changes) != 1 {
			t.Errorf("column %q: changed %+v; want one cell", column, filling.Changes)
		}
	}
}

func TestACanvasAssignmentWithoutPointsIsRefused(t *testing.T) {
	for rows, want := range map[string]string{
		"Points Possible,,0.00":               "at most 0 points",
		`Mögliche Punkte,,"0,00"`:             "at most 0 points",
		"Points Possible,,":                   `"Points Possible" is empty`,
		",,Manual Posting\nPoints Possible,,": `"Points Possible" is empty`,
	} {
		sheet, err := Read("sheet.csv", []byte("Student,ID,Replication (7)\n"+rows+"\nAda,501,\n"))
		if err != nil {
			t.Fatal(err)
		}
		for _, scale := range []bool{false, true} {
			_, err := sheet.fillAlone([]assessment.Assessment{resultOf("501", 8750)}, Options{Scale: scale})
			if err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "points to 100 in Canvas") {
				t.Errorf("%q, scale %t: got %v, want %s", rows, scale, err, want)
			}
		}
	}
}
