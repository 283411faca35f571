package uploaded

import (
	"cmp"
	"testing"
	"time"

	"isrgrade/grader/class/record/students"
	"isrgrade/grader/result"
)

func TestWhatABaseRemembersOfFill(t *testing.T) {
	foreign := grade(8000)
	foreign.IsExternal = true
	for _, test := range []struct {
		name                                  string
		base                                  Base
		mayReplace, hasWritten, hasUnseenZero bool
	}{
		{"fill wrote the cell", Base{grade(8000), {}}, true, true, false},
		{"it wrote another grade", Base{grade(7000)}, false, true, false},
		{"somebody typed the same grade", Base{foreign}, false, false, false},
		{"the cell was empty", Base{{}}, false, false, false},
		{"fill wrote a zero", Base{grade(0), {}}, false, true, true},
		{"a sheet has shown that zero", Base{grade(0)}, false, true, false},
	} {
		got := [3]bool{test.base.MayReplace(grade(8000)), test.base.HasWritten(), test.base.HasUnseenZero()}
		if want := [3]bool{test.mayReplace, test.hasWritten, test.hasUnseenZero}; got != want {
			t.Errorf("%s: may replace 80, has written, has an unseen zero: got %v, want %v", test.name, got, want)
		}
	}
	if (Base{grade(8000)}).Has(Grade{Text: "EX"}) {
		t.Error("an excuse counts as the grade that it has replaced")
	}
}

func TestOnlyAScoreThatWasRoundedToAnotherTotalAgreesWithANearbyCell(t *testing.T) {
	for _, test := range []struct {
		cell, maximum, score, outOf result.Points
		want                        bool
	}{
		{3334, 10000, 333, 1000, true},
		{3340, 10000, 333, 1000, false},
		{33330, 100000, 3333, 10000, true},
		{33333, 100000, 3333, 10000, false},
	} {
		if got := (Grade{Points: &test.cell, Max: test.maximum}).Agrees(test.score, test.outOf); got != test.want {
			t.Errorf("%+v: got %t", test, got)
		}
	}
}

func TestWhichDatesMayBeTheSameMoment(t *testing.T) {
	const date = "Monday, 28 December 2026, 10:45 PM"
	for _, test := range []struct {
		other                 string
		mayBeSame, canCompare bool
	}{
		{"Dienstag, 29. Dezember 2026, 04:15", true, true},
		{"Monday, 28 December 2026, 10:50 PM", false, true},
		{"28 December 2026", true, false},
		{"yesterday, 10:50", true, false},
		{NoDate, true, true},
	} {
		for _, pair := range [][2]string{{date, test.other}, {test.other, date}} {
			if MayBeSameDate(pair[0], pair[1]) != test.mayBeSame || canCompare(pair[0], pair[1]) != test.canCompare {
				t.Errorf("%q: want the same: %t; comparable: %t", pair, test.mayBeSame, test.canCompare)
			}
		}
	}
}

func TestWhichDateProvesThatItsFormatTellsTheHalfOfTheDay(t *testing.T) {
	for clock, want := range map[string]bool{"9:00": false, "9:00 AM": true, "21:00": true} {
		if showsHalfOfDay("Monday, 28 December 2026, "+clock) != want {
			t.Errorf("%s: got %t", clock, !want)
		}
	}
}

// In 2026, the clocks change on 8 March in North America, on 29 March in Europe, on 5 April in Australia, and on
// 1 November in North America.
func TestTheLastChangeOfTheClocks(t *testing.T) {
	for day, want := range map[string]string{
		"2026-03-20": "2026-03-08", "2026-03-31": "2026-03-29", "2026-08-01": "2026-04-05", "2027-02-01": "2026-11-01",
	} {
		at, _ := time.Parse(time.DateOnly, day)
		if got := lastClockChange(at).Format(time.DateOnly); got != want {
			t.Errorf("before %s: got %s, want %s", day, got, want)
		}
	}
}

func TestOnlyACloneWithoutKeysGetsThoseOfItsRow(t *testing.T) {
	rows := Rows{{ID: "ada", Keys: []string{"sheet"}}}
	for _, test := range []struct {
		student students.Student
		want    string
	}{
		{students.Student{ID: "ada", Program: "lab-ada"}, "sheet"},
		{students.Student{ID: "ada", Program: "lab-ada", Keys: []string{"roster"}}, "roster"},
		{students.Student{ID: "ada", Program: "ada.c"}, ""},
	} {
		if got := cmp.Or(rows.WithKeys([]students.Student{test.student, {ID: "ben"}})[0].Keys...); got != test.want {
			t.Errorf("%+v: got %q", test, got)
		}
	}
}

func TestAZeroInARosterIsRememberedAcrossSheetsAndMerges(t *testing.T) {
	ada := Row{ID: "ada", Keys: []string{"ada"}}
	zero := ada
	zero.HasRosterZero = true
	for name, rows := range map[string]Rows{
		"a later sheet": {Rows{zero}.Updater()(ada)},
		"the first one": {Rows{ada}.Updater()(zero)},
		"a merge":       Rows{ada}.Joined(Rows{zero}),
	} {
		if len(rows) != 1 || !rows[0].HasRosterZero {
			t.Errorf("after %s: got %+v", name, rows)
		}
	}
	if got := Rows(nil).Maximum(); got != 0 {
		t.Errorf("without a sheet, the maximum is %v", got)
	}
}

func TestADateIsUnconfirmedUntilItsFilesAreKnown(t *testing.T) {
	const first, second = "Monday, 28 December 2026, 10:45 PM", "Tuesday, 29 December 2026, 9:07 AM"
	known := []string{first}
	for _, test := range []struct {
		name  string
		state SubmissionState
		seen  string
		want  bool
	}{
		{"the first date", SubmissionState{}, first, true},
		{"no date yet", SubmissionState{}, NoDate, false},
		{"the same date again", SubmissionState{Dates: known}, first, false},
		{"it was unconfirmed", SubmissionState{Dates: known, IsUnconfirmed: true}, first, true},
		{
			"the date of files that were expected to have one", SubmissionState{Dates: known, IsExpected: true},
			second, true,
		},
		{"those files have no new date", SubmissionState{Dates: known, IsExpected: true}, first, false},
		{"a date whose files are missing", SubmissionState{Dates: known}, second, false},
	} {
		if got := test.state.next(SubmissionState{Dates: []string{test.seen}}); got.IsUnconfirmed != test.want {
			t.Errorf("%s: got %+v", test.name, got)
		}
	}
}
