package sheetroute

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"isrgrade/grader/class/record/assessment"
)

const (
	sakaiLab       = "Student ID,Student Name,Lab [10.0],* Lab\nann,Ann,,\n"
	gradescopeLab  = "Name,SID,Email,Total Score,Max Points,Status\nAnn,ann,a@x.org,,10.0,Missing\n"
	gradescopeTerm = "Name,SID,Quiz,Quiz - Max Points,Lab,Lab - Max Points\nAnn,ann,,100.0,,10.0\n"
)

func TestAMaximumThatTheSheetStatesCounts(t *testing.T) {
	ann := []assessment.Assessment{resultOf("ann", 8000)}
	for _, test := range []struct{ name, sheet, column string }{
		{"Sakai", sakaiLab, "Lab [10.0]"},
		{"Sakai, by the item's name", sakaiLab, "lab"},
		{"Sakai without decimals", strings.Replace(sakaiLab, "10.0", "10", 1), "Lab"},
		{"one assignment in Gradescope", gradescopeLab, "Total Score"},
		{"a course in Gradescope", gradescopeTerm, "Lab"},
		{"one assignment, with moved columns", "Max Points,SID,Total Score,Name\n10.0,ann,,Ann\n", "Total Score"},
		{"a course, with moved columns", "SID,Lab - Max Points,Lab,Quiz - Max Points\nann,10.0,,100.0\n", "Lab"},
		{"an own list", "id,Lab,Max points\nann,,10\n", "Lab"},
		{"an own list with a row for it", "id,Lab\nMax points,10\nann,\n", "Lab"},
		{"that row comes last", "id,name,Lab\nann,Ann,\nPoints possible:,,10\n", "Lab"},
	} {
		_, err := sheetOf(t, test.sheet).fillAlone(ann, Options{Column: test.column})
		if !strings.Contains(fmt.Sprint(err), "at most 10 points") {
			t.Errorf("%s: the error is %v; want one about the maximum", test.name, err)
		}
		got := fillWith(t, test.sheet, Options{Column: test.column, Scale: true}, ann...)
		if changesOf(got) != "ann=8" || got.IsRoster {
			t.Errorf("%s: wrote %q into %q; want 8 in the sheet's column", test.name, changesOf(got), got.Column)
		}
	}
}

func TestAMaximumOfSakaiOrGradescopeMustHavePoints(t *testing.T) {
	for _, test := range []struct{ sheet, column, want string }{
		{strings.Replace(sakaiLab, "10.0", "0", 1), "Lab", "at most 0 points"},
		{sakaiLab, "* Lab", "Sakai's comments"},
		{strings.Replace(gradescopeLab, "10.0", "0.0", 1), "Total Score", "at most 0 points"},
		{strings.Replace(gradescopeLab, "10.0", "", 1), "Total Score", `keep the column "Max Points"`},
	} {
		_, err := sheetOf(t, test.sheet).fillAlone([]assessment.Assessment{resultOf("ann", 1)},
			Options{Column: test.column})
		if !strings.Contains(fmt.Sprint(err), test.want) {
			t.Errorf("%q: the error is %v; want %q", test.sheet, err, test.want)
		}
	}
}

func TestWhichDecimalSeparatorIsWritten(t *testing.T) {
	for _, test := range []struct{ name, sheet, column, want string }{
		{"another column has commas", "id;name;Quiz\nann;Ann;12,5\nbo;Bo;7\n", "", "87,5"},
		{"another column has points", "id;name;Quiz\nann;Ann;12.5\n", "", "87.5"},
		{"no number has decimals", "id;name;Quiz\nann;Ann;12\n", "", "87.5"},
		{"a comma separates thousands", "id;Fee\nann;1,250\n", "", "87.5"},
		{"one list of rooms among grades with points", "id;Rooms;Quiz\nann;1,2;7.5\nbo;3;8.5\n", "", "87.5"},
		{"an id has a comma", "id;SID\nann;1,5\n", "", "87.5"},
		{"an earlier release wrote points", "id;Quiz;score\nann;12,5;\nbo;7;13.33\n", "", "87,5"},
		{"the maximum has a point", "ID;Rooms;Lab (1)\n;;100.00\nann;1,2;\n", "Lab", "87.5"},
		{"a whole maximum says nothing", "ID;Quiz;Lab (1)\n;;100\nann;1,5;\n", "Lab", "87,5"},
		{"a heading's point says nothing", "Student ID;Quiz;Lab [100.0]\nann;1,5;\n", "Lab", "87,5"},
		{"a heading has a comma", "Student ID;Lab [100,0]\nann;\n", "Lab", "87,5"},
	} {
		got := fillWith(t, test.sheet, Options{Column: test.column}, resultOf("ann", 8750))
		if changesOf(got) != "ann="+test.want {
			t.Errorf("%s: wrote %q; want %s", test.name, changesOf(got), test.want)
		}
	}
}

func TestOnlyAFreshDownloadIsFilled(t *testing.T) {
	for _, test := range []struct {
		name, sheet, column string
		age                 time.Duration
		isWritten           bool
	}{
		{"Canvas, an hour old", canvasLab + "Ann,ann,\n", "", time.Hour, true},
		{"Canvas, older", canvasLab + "Ann,ann,\n", "", time.Hour + time.Minute, false},
		{"Sakai", sakaiLab, "Lab", 2 * time.Hour, false},
		{"Gradescope", gradescopeTerm, "Lab", 2 * time.Hour, false},
		{"an own list", "id,Lab [10],Max points\nann,,10\n", "Lab", 200 * time.Hour, true},
		{"a roster", "id,name\nann,Ann\n", "", 200 * time.Hour, true},
	} {
		options := Options{Column: test.column, Age: test.age, Scale: test.column != ""}
		got := fillWith(t, test.sheet, options, resultOf("ann", 8000))
		if (got.Text != nil) != test.isWritten || got.IsStale == test.isWritten {
			t.Errorf("%s: wrote %q, and is stale: %t", test.name, got.Text, got.IsStale)
		}
	}
}

func TestOnlyMoodlesWorksheetGetsATinyGradeForAZero(t *testing.T) {
	const worksheet = "Identifier,Status,Grade,Maximum grade\nParticipant 5,No submission,%s,%s\n"
	for _, test := range []struct{ name, sheet, want string }{
		{"Moodle", fmt.Sprintf(worksheet, "@", "100.00"), "0.000001"},
		{"Moodle with decimal commas", fmt.Sprintf(worksheet, "@", `"100,00"`), `"0,000001"`},
		{"Canvas", canvasLab + "Ann,5,@\n", "0"},
		{"an own list", "ID,Grade\n5,@\n", "0"},
	} {
		m := new(term)
		got := m.fill(t, strings.Replace(test.sheet, "@", "", 1), Options{}, resultOf("5", 0))
		want := strings.Replace(test.sheet, "@", test.want, 1)
		if string(got.Text) != want || got.Changes[0].New != "0" {
			t.Errorf("%s: wrote %q, and calls it %q; want %q, called 0", test.name, got.Text, got.Changes[0].New, want)
		}
		if again := m.fill(t, want, Options{}, resultOf("5", 0)); again.Changes != nil || again.Differences != nil {
			t.Errorf("%s: the written zero is not read as 0: %+v", test.name, again.Differences)
		}
	}
}

func TestAllPointsFromAnEarlierRoundingAreCorrected(t *testing.T) {
	const sheet = "ID,Lab (1)\n,3\n5,%s\n"
	m, options := new(term), Options{Scale: true}
	m.fill(t, fmt.Sprintf(sheet, ""), options, resultOf("5", 10000))
	if got := m.fill(t, fmt.Sprintf(sheet, "3"), options, resultOf("5", 9999)); changesOf(got) != "5=2.99" {
		t.Errorf("99.99 of 100 over 3 of 3: wrote %q; want 2.99", changesOf(got))
	}
	if got := m.fill(t, fmt.Sprintf(sheet, "2.99"), options, resultOf("5", 9999)); got.Same != 1 {
		t.Errorf("2.99 of 3 does not agree with 99.99 of 100: %+v", got.Differences)
	}
}
