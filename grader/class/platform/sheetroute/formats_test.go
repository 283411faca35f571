package sheetroute

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"strings"
	"testing"
	"unicode/utf16"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/result"
	"isrgrade/internal/inputfile"
)

func TestTheFileToUploadHasOnlyIDsAndOneAssignment(t *testing.T) {
	for _, test := range []struct{ name, sheet, want string }{
		{
			"Blackboard",
			`"Last Name","First Name","Username","Last Access",` +
				`"Quiz [Total Pts: 5 Score] |1","Lab [Total Pts: 20 Score] |2"` +
				"\n" + `"Ash","Ann","ann","","4.00",""` + "\n" + `"Birch","Bo","bo","","3.00",""` + "\n",
			`"Last Name","First Name","Username","Lab [Total Pts: 20 Score] |2"` + "\n" +
				`"Ash","Ann","ann","16"` + "\n",
		},
		{
			"Brightspace",
			"OrgDefinedId,Username,Last Name,Email,Lab Points Grade <Numeric MaxPoints:20 Weight:5>," +
				"Quiz Points Grade,End-of-Line Indicator\r\n#1,#ann,Ash,a@x.org,,4,#\r\n#2,#bo,Birch,b@x.org,,3,#\r\n",
			"OrgDefinedId,Username,Lab Points Grade <Numeric MaxPoints:20 Weight:5>,End-of-Line Indicator\r\n" +
				"#1,#ann,16,#\r\n",
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			options := Options{Column: "Lab", Scale: true, OnlyChanges: true}
			got := fillWith(t, test.sheet, options, resultOf("ann", 8000))
			if string(got.Text) != test.want {
				t.Errorf("got %q, want %q", got.Text, test.want)
			}
		})
	}
}

func TestAnUngradedAttemptIsNoGradeToReplace(t *testing.T) {
	for cell, want := range map[string]bool{"Needs Grading": false, "Needs Grading(50.00)": true} {
		if got := (Change{Old: cell}).Replaces(); got != want {
			t.Errorf("%q is a grade: got %t, want %t", cell, got, want)
		}
	}
}

// Brightspace can export exactly what was uploaded, and verify must not refuse that download.
func TestAFileForBrightspaceIsPartialOnlyIfItLacksRows(t *testing.T) {
	const sheet = "Username,Email,Lab Points Grade <Numeric MaxPoints:100>\n#ann,a@x.org,\n"
	for text, want := range map[string]bool{sheet: false, sheet + "#bo,b@x.org,\n": true} {
		got := fillWith(t, text, Options{OnlyChanges: true}, resultOf("ann", 8050))
		if got.IsPartial != want || !got.HasExportedNumbers {
			t.Errorf("%q: is partial: %t, may be an export: %t; want %t and true",
				text, got.IsPartial, got.HasExportedNumbers, want)
		}
	}
}

func TestAnUnknownMaximumIsNeverUsedSilently(t *testing.T) {
	for _, test := range []struct {
		header string
		scale  bool
		want   string // in the error or the warning; "" if there is neither
	}{
		{"Lab Points Grade", true, "MaxPoints"},
		{"Lab [Punkte gesamt: 20 Punktzahl] |2", true, "in English"},
		{"LAB POINTS GRADE <NUMERIC MAXPOINTS:20>", true, ""},
		{"Lab [Total Pts: 0 Text] |2", false, "at most 0"},
		{"Lab [Total Pts: 20 Percentage] |2", true, "primary display"},
		{"Lab [Total Pts: 100 Percentage] |2", false, ""},
		{"Grade", true, "--scale cannot"},
		{"Grade", false, ""},
	} {
		t.Run(fmt.Sprint(test.header, " ", test.scale), func(t *testing.T) {
			sheet, err := Read("sheet.csv", []byte("Username,"+test.header+"\nann,\n"))
			if err != nil {
				t.Fatal(err)
			}
			filling, err := sheet.fillAlone([]assessment.Assessment{resultOf("ann", 8000)}, Options{Scale: test.scale})
			said := strings.Join(filling.Warnings, "\n")
			if err != nil {
				said = err.Error()
			}
			if !strings.Contains(said, test.want) || test.want == "" && said != "" {
				t.Errorf("said %q; want %q", said, test.want)
			}
		})
	}
}

func TestASheetInUTF16IsWrittenInUTF16(t *testing.T) {
	for name, low := range map[string]int{"little-endian": 0, "big-endian": 1} {
		encode := func(text string) string {
			var all []byte
			for _, unit := range utf16.Encode([]rune("\ufeff" + text)) {
				var pair [2]byte
				pair[low], pair[1-low] = byte(unit), byte(unit>>8)
				all = append(all, pair[:]...)
			}
			return string(all)
		}
		const start = "Last Name\tUsername\tLab [Total Pts: 100 Score] |2\nÅs\tann\t"
		for _, onlyChanges := range []bool{false, true} {
			got := fillWith(t, encode(start+"\n"), Options{OnlyChanges: onlyChanges}, resultOf("ann", 8000))
			if want := encode(start + "80\n"); string(got.Text) != want {
				t.Errorf("%s: got %q, want %q", name, got.Text, want)
			}
		}
	}
}

// workbook returns an .xlsx file with rows whose cells are separated by commas.
func workbook(t *testing.T, rows ...string) string {
	sheet := ""
	for _, row := range rows {
		cells := strings.ReplaceAll(row, ",", `</t></is></c><c t="inlineStr"><is><t>`)
		sheet += `<row><c t="inlineStr"><is><t>` + cells + "</t></is></c></row>"
	}
	var file bytes.Buffer
	archive := zip.NewWriter(&file)
	for name, text := range map[string]string{
		"xl/workbook.xml":            `<workbook><sheets><sheet id="a"/></sheets></workbook>`,
		"xl/_rels/workbook.xml.rels": `<Relationships><Relationship Id="a" Target="a.xml"/></Relationships>`,
		"xl/a.xml":                   "<worksheet><sheetData>" + sheet + "</sheetData></worksheet>",
	} {
		part, err := archive.Create(name)
		if err != nil {
			t.Fatal(err)
		}
		fmt.Fprint(part, text)
	}
	if err := archive.Close(); err != nil {
		t.Fatal(err)
	}
	return file.String()
}

func TestARosterGetsAColumnOfScores(t *testing.T) {
	for _, test := range []struct{ name, roster, column, want string }{
		{"a missing student", "id,name\n5,Ann\n6,Bo\n", "", "id,name,score\n5,Ann,80\n6,Bo,\n"},
		{"only ids", "id\n5", "", "id,score\n5,80"},
		{"a title and uneven rows", "Lab\nid;name\r\n5\r\n6;Bo;\r\n", "", "Lab\nid;name;score\r\n5;;80\r\n6;Bo;;\r\n"},
		{"a repeated header", "id,name\n6,Bo\nid,name\n5,Ann\n", "", "id,name,score\n6,Bo,\nid,name,score\n5,Ann,80\n"},
		{"a second assignment", "id,score\n5,10\n", "Lab, 2", "id,score,\"Lab, 2\"\n5,10,80\n"},
		{"the column exists", "id,Score,name\n5,,Ann\n", "", "id,Score,name\n5,80,Ann\n"},
		{"a workbook", workbook(t, "id,name", "5,=Ann"), "", "\ufeffid,name,score\r\n5,'=Ann,80\r\n"},
	} {
		t.Run(test.name, func(t *testing.T) {
			got := fillWith(t, test.roster, Options{Column: test.column}, resultOf("5", 8000))
			if string(got.Text) != test.want {
				t.Errorf("got %q, want %q", got.Text, test.want)
			}
		})
	}
}

func TestAWorkbookWithAColumnForPointsIsRefused(t *testing.T) {
	for _, header := range []string{"id,Lab (1)", "id,score"} {
		sheet, err := Read("sheet.xlsx", []byte(workbook(t, header, "5,")))
		if err == nil {
			_, err = sheet.fillAlone(nil, Options{})
		}
		if problem, ok := errors.AsType[*inputfile.Error](err); !ok || !strings.Contains(problem.Remedy, "CSV") {
			t.Errorf("%s: the error is %v; want the advice to use CSV", header, err)
		}
	}
}

func TestWhichSheetsAreRefused(t *testing.T) {
	for _, test := range []struct {
		name, sheet string
		verifies    bool
		options     Options
		want        string // in the error; "" if there is none
	}{
		{"a roster is verified", "id,name\n5,Ann\n", true, Options{}, "no column"},
		{"only the changes of a roster", "Student,ID\nAnn,5\n", false, Options{OnlyChanges: true}, "give --write"},
		{"Moodle's gradebook", "ID number,Last downloaded\n5,1772000000\n", false, Options{}, "worksheet"},
		{"Brightspace without its ids", "ID,Lab Points Grade\n5,\n", false, Options{OnlyChanges: true}, "give --write"},
		{"a scale in Moodle", "Identifier,Grade,Scale\nParticipant 5,,Pass\n", false, Options{Scale: true}, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			sheet, err := Read("sheet.csv", []byte(test.sheet))
			if err == nil {
				results := []assessment.Assessment{resultOf("5", 8000)}
				_, err = sheet.planAlone(results, test.options, test.verifies)
			}
			if (err == nil) != (test.want == "") || !strings.Contains(fmt.Sprint(err), test.want) {
				t.Errorf("the error is %v; want %q", err, test.want)
			}
		})
	}
}

func TestARosterIsFilledAsBatchReadsIt(t *testing.T) {
	const roster = "Name,Email,NetID,Role\nAnn,a@x.org,aa1,Student\nBo,b@x.org,bb2,Student\nCy,c@x.org,cc3,TA\n"
	const want = "Name,Email,NetID,Role,score\n" +
		"Ann,a@x.org,aa1,Student,80\nBo,b@x.org,bb2,Student,0\nCy,c@x.org,cc3,TA,\n"
	ann := assessment.Assessment{ID: "aa1", Grade: result.Grade{Score: 8000, MaxScore: 10000}}
	if got := fillWith(t, roster, Options{ZeroMissing: true}, ann); string(got.Text) != want {
		t.Errorf("got %q, want %q", got.Text, want)
	}
}
