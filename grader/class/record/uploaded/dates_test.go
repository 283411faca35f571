package uploaded

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"
)

func TestAnotherTimeZoneIsNoResubmission(t *testing.T) {
	const before = "2 March 2026, 9:00 AM|3 March 2026, 11:10 PM|31 March 2026, 11:20 PM"
	for _, test := range []struct{ name, before, after, want string }{
		{"east", before, "2 March 2026, 2:45 PM|4 March 2026, 4:55 AM|1 April 2026, 5:05 AM", ""},
		{"daylight saving time", before, "2 March 2026, 1:00 AM|3 March 2026, 3:10 PM|31 March 2026, 4:20 PM", ""},
		{"Japanese", before, "2026年 03月 2日(月曜日) 18:00|2026年 03月 4日(水曜日) 08:10|2026年 04月 1日(水曜日) 08:20", ""},
		{"an hour later", before, "2 March 2026, 10:00 AM|3 March 2026, 11:10 PM|31 March 2026, 11:20 PM", "0"},
		{"a month later", before, "2 April 2026, 9:00 AM|3 March 2026, 11:10 PM|31 March 2026, 11:20 PM", "0"},
		{"German, and an hour later", before, "2. März 2026, 09:00|4. März 2026, 00:10|31. März 2026, 23:20", "1"},
		{"west, and two hours later", before, "2 March 2026, 3:00 AM|3 March 2026, 3:10 PM|31 March 2026, 3:20 PM", "0"},
		{"everybody a day later", before, "3 March 2026, 9:00 AM|4 March 2026, 11:10 PM|1 April 2026, 11:20 PM", "012"},
		{
			"one of two, an hour later", "2 March 2026, 9:00|3 March 2026, 9:10",
			"2 March 2026, 10:00|3 March 2026, 9:10", "0",
		},
		{
			"two on different days, two and three hours later", before,
			"2 March 2026, 11:00 AM|4 March 2026, 2:10 AM|31 March 2026, 11:20 PM", "01",
		},
		{
			"two of six, an hour later", before + "|" + before,
			"2 March 2026, 10:00 AM|4 March 2026, 12:10 AM|31 March 2026, 11:20 PM|" + before, "01",
		},
		{"alone and earlier", "2 March 2026, 9:00 AM", "2 March 2026, 1:00 AM", ""},
		{"alone and later", "2 March 2026, 9:00 AM", "2 March 2026, 11:00 AM", "0"},
	} {
		var known Rows
		for _, dates := range []string{test.before, test.after} {
			var sheet Rows
			for i, date := range strings.Split(dates, "|") {
				sheet = append(sheet, row(strconv.Itoa(i), strconv.Itoa(i), 0))
				sheet[i].Submission.Dates = []string{date}
			}
			known = known.With(known.MarkRewrittenDates(sheet))
		}
		got := ""
		for _, row := range known {
			if row.Submission.IsNewer {
				got += row.ID
			}
		}
		if got != test.want {
			t.Errorf("%s: handed in again: %q, want %q", test.name, got, test.want)
		}
	}
}

func TestTheOffsetBetweenTwoFormsOfADateIsFound(t *testing.T) {
	layouts := rapid.SampledFrom([]string{"Monday, 2 January 2006, 3:04 PM", "Mon, Jan 2, 2006, 3:04 pm", "2. Jan 2006, 15:04", "2. Jan 2006, 15.04", "2006年 01月 2日 15:04"})
	rapid.Check(t, func(r *rapid.T) {
		at := time.Unix(rapid.Int64Range(1e9, 2e9).Draw(r, "time"), 0).UTC()
		want := time.Duration(rapid.IntRange(-95, 95).Draw(r, "quarters")) * 15 * time.Minute
		old, _ := parseDate(at.Format(layouts.Draw(r, "old")))
		date, _ := parseDate(at.Add(want).Format(layouts.Draw(r, "new")))
		if got, ok := date.offsetFrom(old); got != want || !ok {
			r.Fatalf("got %v, want %v", got, want)
		}
	})
}

func FuzzWorksheetDate(f *testing.F) {
	f.Add("Monday, 28 December 2026, 10:45 PM")
	f.Fuzz(func(t *testing.T, text string) {
		date, _ := parseDate(text)
		if offset, ok := date.offsetFrom(date); offset != 0 || !ok {
			t.Errorf("%q differs from itself by %v", text, offset)
		}
	})
}
