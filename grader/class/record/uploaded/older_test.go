package uploaded

import (
	"strconv"
	"strings"
	"testing"
	"time"
	_ "time/tzdata"

	"pgregory.net/rapid"
)

// worksheet takes rows of the form "date of submission|date of grade|cell|group", separated by semicolons.
func worksheet(text string) (rows Rows) {
	for i, line := range strings.Split(text, ";") {
		cells := strings.Split(line+"||", "|")
		rows = append(rows, Row{Snapshot: Snapshot{
			Sheet: text, Participant: strconv.Itoa(i), Submitted: cells[0], Graded: cells[1],
			Cell: Grade{Text: cells[2]}, Group: cells[3],
		}})
	}
	return rows
}

func TestOnlyAnEvidentlyOlderSheetIsFound(t *testing.T) {
	const first, second, third = "2 March 2026, 21:00", "6 March 2026, 21:07", "9 March 2026, 21:11"
	graded := func(date string) string { return first + "|" + date }
	for _, test := range []struct {
		name, known, sheet string
		isOlder            bool
	}{
		{"before the first grade", graded(second), graded("-"), true},
		{"another grade an hour before", graded(second + "|95"), graded("6 March 2026, 20:07|100"), true},
		{"the same grade an hour before", graded(second + "|95"), graded("6 March 2026, 20:07|95"), false},
		{"the same grade half an hour before", graded(second + "|95"), graded("6 March 2026, 20:37|95"), true},
		{"a dash says nothing of the time zone", "-|" + second + "|95", "-|6 March 2026, 13:00|100", false},
		{"before a resubmission", second + "|-", first + "|-", true},
		{"Spanish and French", graded("martes, 7 de abril de 2026, 09:00"), graded("mardi 31 mars 2026, 09:00"), true},
		{"Japanese", graded(third), graded("2026年 03月 6日(金曜日) 18:00"), true},
		{"one unknown month", graded("9 marca 2026, 09:00"), graded("6 marca 2026, 09:00"), true},
		{"two unknown months", graded("9 marca 2026, 09:00"), graded("6 maja 2026, 09:00"), false},
		{"ambiguous numbers", graded("9/3/2026 09:00"), graded("6/4/2026 09:00"), false},
		{
			"unknown words for AM and PM",
			"2026년 3월 2일 오전 9:00|2026년 3월 6일 오전 11:00", "2026년 3월 2일 오전 9:00|2026년 3월 6일 오후 1:07", false,
		},
		{"the repeated hour", graded("25 October 2026, 02:50|1"), graded("25 October 2026, 02:10|2"), false},
		{"summer time in London, then UTC", graded("2 April 2026, 15:00|1"), graded("2 April 2026, 14:10|2"), false},
		{"a resubmission after a restore", graded(second) + ";" + graded("-"), graded("-") + ";" + third + "|-", false},
		{"a student has left", graded("-") + ";" + graded(second), graded("-"), false},
		{
			"two grades of a week before",
			"-|" + third + ";-|9 March 2026, 21:00", "-|2 March 2026, 21:11;-|" + first, true,
		},
		{"a new attempt", graded(second), third + "|-", false},
		{"a removed submission", graded(second), "-|" + second, false},
		{"another group", second + "|-||A", first + "|-||B", false},
		{
			"a grade saved after a restore",
			graded(second) + ";" + graded(second), graded(third) + ";" + graded("-"), false,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := worksheet(test.known).FindOlderDate(worksheet(test.sheet)); (got != nil) != test.isOlder {
				t.Errorf("got %+v, want an older date: %t", got, test.isOlder)
			}
		})
	}
	sections := Rows{worksheet(graded("-"))[0], worksheet("-|-;" + graded(third))[1]}
	if got := sections.FindOlderDate(worksheet(graded(second) + ";" + graded(second))); got == nil || got.Row != 1 {
		t.Errorf("newer than one section's sheet, and older than the other's: got %+v", got)
	}
}

func TestAGradeThatIsOnlyRoundedDifferentlyMayHaveTheSameDate(t *testing.T) {
	exact, rounded := grade(8040), grade(8000)
	rounded.Step = 100
	for _, cells := range [][2]Grade{{exact, rounded}, {rounded, exact}} {
		known := worksheet("2 March 2026, 21:00|6 March 2026, 21:07")
		sheet := worksheet("2 March 2026, 21:00|6 March 2026, 20:07")
		known[0].Snapshot.Cell, sheet[0].Snapshot.Cell = cells[0], cells[1]
		if got := known.FindOlderDate(sheet); got != nil {
			t.Errorf("%s, and then %s: got %+v", cells[0].Points, cells[1].Points, got)
		}
	}
}

func TestRowsWithoutAParticipantAreNotTakenForOneStudent(t *testing.T) {
	sheet := worksheet("9 March 2026, 21:11|-;2 March 2026, 21:00|-")
	sheet[0].Snapshot.Participant, sheet[1].Snapshot.Participant = "", ""
	if got := sheet.FindOlderDate(sheet); got != nil {
		t.Errorf("a sheet is older than itself: %+v", got)
	}
}

func TestADateInAnUnknownLanguageNeedsAMonthAndAClock(t *testing.T) {
	for text, want := range map[string]bool{"9 marca 2026, 09:00": true, "9 marca 2026": false, "9/2026 09:00": false} {
		if _, _, got := parseTime(text); got != want {
			t.Errorf("%s can be compared: %t", text, got)
		}
	}
}

func TestHowTheDateOfAGradeMoves(t *testing.T) {
	const first, second = "2 March 2026, 21:00", "6 March 2026, 21:07"
	for _, test := range []struct {
		name     string
		old, now Snapshot
		want     direction
	}{
		{
			"the date is gone",
			Snapshot{Submitted: first, Graded: second}, Snapshot{Submitted: first, Graded: NoDate}, back,
		},
		{
			"the date is gone in an unreadable calendar",
			Snapshot{Submitted: "some day", Graded: second}, Snapshot{Submitted: "some day", Graded: NoDate}, back,
		},
		{
			"the date is gone for a student without a submission",
			Snapshot{Submitted: NoDate, Graded: second}, Snapshot{Submitted: NoDate, Graded: NoDate}, back,
		},
		{
			"the date is gone after a first submission",
			Snapshot{Submitted: NoDate, Graded: second}, Snapshot{Submitted: first, Graded: NoDate}, unknown,
		},
		{
			"the date is gone in a reopened attempt",
			Snapshot{Submitted: first, Graded: second}, Snapshot{Submitted: first, Graded: NoDate, IsReopened: true},
			unknown,
		},
		{
			"the date is gone in an undated attempt",
			Snapshot{Submitted: first, Graded: second}, Snapshot{Submitted: NoDate, Graded: NoDate}, unknown,
		},
		{
			"the sheet is from before any attempt",
			Snapshot{Submitted: first, Graded: second}, Snapshot{Submitted: NoDate, Graded: NoDate, IsEmpty: true},
			back,
		},
		{
			"the submission was emptied",
			Snapshot{Submitted: first, Graded: second}, Snapshot{Submitted: second, Graded: NoDate, IsEmpty: true},
			unknown,
		},
		{
			"the student is in a new group",
			Snapshot{Submitted: first, Graded: second},
			Snapshot{Submitted: NoDate, Graded: NoDate, IsEmpty: true, Group: "B"}, unknown,
		},
		{
			"there never was a grade",
			Snapshot{Submitted: first, Graded: NoDate}, Snapshot{Submitted: first, Graded: NoDate}, unknown,
		},
		{
			"the old sheet had no column for the date",
			Snapshot{Submitted: first, Graded: ""}, Snapshot{Submitted: first, Graded: NoDate}, unknown,
		},
		{
			"the date is new",
			Snapshot{Submitted: first, Graded: NoDate}, Snapshot{Submitted: first, Graded: second}, forward,
		},
		{
			"a new date belongs to an earlier attempt",
			Snapshot{Submitted: second, Graded: NoDate}, Snapshot{Submitted: first, Graded: second}, unknown,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			submitted := newDateChange(test.old.Submitted, test.now.Submitted)
			c := rowChange{0, test.old, test.now, submitted, newDateChange(test.old.Graded, test.now.Graded)}
			_, got := c.directions(zoneDifference{})
			if got != test.want {
				t.Errorf("direction: got %v, want %v", got, test.want)
			}
		})
	}
}

func TestWhichChangeOfADateATimeZoneExplains(t *testing.T) {
	for _, test := range []struct {
		name     string
		old, now string
		want     bool
	}{
		{"twelve hours", "2 June 2026, 09:00", "2 June 2026, 21:00", true},
		{"seven minutes", "2 June 2026, 09:00", "2 June 2026, 09:07", false},
		{"two days", "2 June 2026, 09:00", "4 June 2026, 09:00", false},
		{"an unknown month", "2 June 2026, 09:00", "2 maja 2026, 09:00", false},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := newDateChange(test.old, test.now).mayBeSame; got != test.want {
				t.Errorf("may be the same time: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestWhichDatesHaveAKnownSeason(t *testing.T) {
	for _, test := range []struct {
		name string
		date string
		want bool
	}{
		{"a day in summer", "2 June 2026, 09:00", true},
		{"the night when the clocks change", "29 March 2026, 02:00", false},
		{"an unknown month", "9 maja 2026, 09:00", false},
	} {
		t.Run(test.name, func(t *testing.T) {
			got := !(zoneDifference{}).season(newDateChange(test.date, test.date)).IsZero()
			if got != test.want {
				t.Errorf("the season is known: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestWhichDatesRevealA24HourClock(t *testing.T) {
	const evening = "2 June 2026, 21:00"
	for _, test := range []struct {
		name     string
		old, now Snapshot
		want     bool
	}{
		{"a submission in the evening", Snapshot{Submitted: evening}, Snapshot{Submitted: evening}, true},
		{"a grade in the evening", Snapshot{Graded: evening}, Snapshot{Graded: evening}, true},
		{"only the old sheet has an evening", Snapshot{Graded: evening}, Snapshot{}, false},
		{"only the new sheet has an evening", Snapshot{}, Snapshot{Graded: evening}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			got := compareZones([]rowChange{{old: test.old, now: test.now}, {}}).clockMargin == 0
			if got != test.want {
				t.Errorf("the clock needs no margin: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestANewerSheetIsNotOlderInAnyTimeZone(t *testing.T) {
	zones := rapid.SampledFrom([]string{
		"UTC", "Europe/London", "America/Los_Angeles", "Australia/Sydney", "Asia/Kathmandu",
	})
	layouts := rapid.SampledFrom([]string{
		"Monday, 2 January 2006, 3:04 PM", "2. Jan 2006, 15:04", "2006年 01月 2日 15:04",
	})
	rapid.Check(t, func(r *rapid.T) {
		now := time.Date(2026, rapid.SampledFrom([]time.Month{3, 10}).Draw(r, "month"), 1, 0, 0, 0, 0, time.UTC)
		later := func() time.Time {
			now = now.Add(time.Duration(rapid.IntRange(1, 20000).Draw(r, "minutes")) * time.Minute)
			return now
		}
		dates := [][2]time.Time{{later(), later()}, {later(), later()}, {later(), later()}}
		var known Rows
		for range 4 {
			zone, _ := time.LoadLocation(zones.Draw(r, "zone"))
			layout := layouts.Draw(r, "layout")
			var lines []string
			for _, row := range dates {
				lines = append(lines, row[0].In(zone).Format(layout)+"|"+row[1].In(zone).Format(layout))
			}
			sheet := worksheet(strings.Join(lines, ";"))
			if got := known.FindOlderDate(sheet); got != nil {
				r.Fatalf("%+v in %q after %q", got, lines, known[0].Snapshot.Sheet)
			}
			known = sheet
			for _, at := range rapid.SliceOfN(rapid.IntRange(0, 5), 0, 4).Draw(r, "changes") {
				dates[at/2][at%2] = later()
			}
		}
	})
}
