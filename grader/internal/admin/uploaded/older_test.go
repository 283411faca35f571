package uploaded

import (
	"strconv"
	"strings"
	"testing"
	"time"
	_ "time/tzdata"

	"pgregory.net/rapid"

	"isrgrade/internal/tabletest"
)

// worksheet takes rows of the form "date of submission|date of grade|cell|group", separated by semicolons.
func worksheet(text string) (rows Rows) {
	for i, line := range strings.Split(text, ";") {
		cells := strings.Split(line+"||", "|")
		rows = append(rows, Row{Snapshot: Snapshot{
			Sheet: text, Participant: strconv.Itoa(i), Submitted: cells[0], Graded: cells[1], Cell: Grade{Text: cells[2]}, Group: cells[3],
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
		{"before a resubmission", second + "|-", first + "|-", true},
		{"Spanish and French", graded("martes, 7 de abril de 2026, 09:00"), graded("mardi 31 mars 2026, 09:00"), true},
		{"Japanese", graded(third), graded("2026年 03月 6日(金曜日) 18:00"), true},
		{"one unknown month", graded("9 marca 2026, 09:00"), graded("6 marca 2026, 09:00"), true},
		{"two unknown months", graded("9 marca 2026, 09:00"), graded("6 maja 2026, 09:00"), false},
		{"ambiguous numbers", graded("9/3/2026 09:00"), graded("6/4/2026 09:00"), false},
		{"unknown words for AM and PM", "2026년 3월 2일 오전 9:00|2026년 3월 6일 오전 11:00", "2026년 3월 2일 오전 9:00|2026년 3월 6일 오후 1:07", false},
		{"the repeated hour", graded("25 October 2026, 02:50|1"), graded("25 October 2026, 02:10|2"), false},
		{"summer time in London, then UTC", graded("2 April 2026, 15:00|1"), graded("2 April 2026, 14:10|2"), false},
		{"a resubmission after a restore", graded(second) + ";" + graded("-"), graded("-") + ";" + third + "|-", false},
		{"a student has left", graded("-") + ";" + graded(second), graded("-"), false},
		{"two grades of a week before", "-|" + third + ";-|9 March 2026, 21:00", "-|2 March 2026, 21:11;-|" + first, true},
		{"a new attempt", graded(second), third + "|-", false},
		{"a removed submission", graded(second), "-|" + second, false},
		{"another group", second + "|-||A", first + "|-||B", false},
		{"a grade saved after a restore", graded(second) + ";" + graded(second), graded(third) + ";" + graded("-"), false},
	} {
		if got := worksheet(test.known).FindOlderDate(worksheet(test.sheet)); (got != nil) != test.isOlder {
			t.Errorf("%s: got %+v", test.name, got)
		}
	}
	sections := Rows{worksheet(graded("-"))[0], worksheet("-|-;" + graded(third))[1]}
	if got := sections.FindOlderDate(worksheet(graded(second) + ";" + graded(second))); got == nil || got.Row != 1 {
		t.Errorf("newer than one section's sheet, and older than the other's: got %+v", got)
	}
}

func TestHowTheDateOfAGradeMoves(t *testing.T) {
	const first, second = "2 March 2026, 21:00", "6 March 2026, 21:07"
	var old, now Snapshot
	moves := tabletest.New(t, func() {
		old = Snapshot{Submitted: first, Graded: second}
		now = Snapshot{Submitted: first, Graded: NoDate}
	}, func() direction {
		c := rowChange{0, old, now, newDateChange(old.Submitted, now.Submitted), newDateChange(old.Graded, now.Graded)}
		_, graded := c.directions(zoneDifference{})
		return graded
	})
	submitted := func(before, after string) func() { return func() { old.Submitted, now.Submitted = before, after } }
	empty := func() { now.IsEmpty = true }
	reversed := func() { old, now = now, old }
	moves("it is gone", back)
	moves("in a calendar that we cannot read", back, submitted("some day", "some day"))
	moves("from a student without a submission", back, submitted(NoDate, NoDate))
	moves("who has handed in since", unknown, submitted(NoDate, first))
	moves("with a new attempt", unknown, func() { now.IsReopened = true })
	moves("that has no date", unknown, submitted(first, NoDate))
	moves("before any attempt", back, submitted(first, NoDate), empty)
	moves("an emptied submission", unknown, submitted(first, second), empty)
	moves("in a new group", unknown, submitted(first, NoDate), empty, func() { now.Group = "B" })
	moves("there never was one", unknown, func() { old.Graded = NoDate })
	moves("the old sheet had no such column", unknown, func() { old.Graded = "" })
	moves("it is new", forward, reversed)
	moves("but of an earlier attempt", unknown, submitted(first, second), reversed)
}

func TestWhatDatesRevealAboutTheTimeZone(t *testing.T) {
	const morning, evening = "2 June 2026, 09:00", "2 June 2026, 21:00"
	for date, want := range map[string]bool{
		evening: true, "2 June 2026, 09:07": false, "4 June 2026, 09:00": false, "2 maja 2026, 09:00": false,
	} {
		if newDateChange(morning, date).mayBeSame != want {
			t.Errorf("another time zone explains %s: want %t", date, want)
		}
	}
	for date, want := range map[string]bool{morning: true, "29 March 2026, 02:00": false, "9 maja 2026, 09:00": false} {
		if (zoneDifference{}).season(newDateChange(date, date)).IsZero() == want {
			t.Errorf("the season of %s is known: want %t", date, want)
		}
	}
	var first rowChange
	isClear := tabletest.New(t, func() { first = rowChange{} }, func() bool {
		return compareZones([]rowChange{first, {}}).clockMargin == 0
	})
	late := func(date *string) func() { return func() { *date = evening } }
	isClear("a submission in the evening", true, late(&first.old.Submitted), late(&first.now.Submitted))
	isClear("a grade in the evening", true, late(&first.old.Graded), late(&first.now.Graded))
	isClear("only in the old sheet", false, late(&first.old.Graded))
	isClear("only in the new one", false, late(&first.now.Graded))
}

func TestANewerSheetIsNotOlderInAnyTimeZone(t *testing.T) {
	zones := rapid.SampledFrom([]string{"UTC", "Europe/London", "America/Los_Angeles", "Australia/Sydney", "Asia/Kathmandu"})
	layouts := rapid.SampledFrom([]string{"Monday, 2 January 2006, 3:04 PM", "2. Jan 2006, 15:04", "2006年 01月 2日 15:04"})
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
