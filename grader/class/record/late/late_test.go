package late

import (
	"encoding/json"
	"fmt"
	"testing"

	"pgregory.net/rapid"
)

func TestTimesAreWrittenAsPeopleDo(t *testing.T) {
	for text, want := range map[string]Duration{
		"0": 0, "0m": 0, "15m": 900, "36h": 129600, "3d": 259200, "1d 2h": 93600, "1d2h": 93600, "2 Days": 172800,
		"": -1, "15": -1, "1.5h": -1, "-1h": -1, "3w": -1, "1d and 2h": -1, "999999d": -1, "1234567s": -1,
	} {
		if got, isValid := ParseDuration(text); isValid != (want >= 0) || isValid && got != want {
			t.Errorf("%q: got %d, %t; want %d", text, got, isValid, want)
		}
	}
}

func TestOnlyASilentSourceStatesNothing(t *testing.T) {
	if (Lateness{}).IsStated() || !By(0).IsStated() || !FromCell("?").IsStated() || FromOldRelease("?").IsKnown {
		t.Error("want a time and a question mark to be statements, and only the time to be known")
	}
}

func TestWhatACellSays(t *testing.T) {
	between := func(from, below Duration) Lateness { return Lateness{IsKnown: true, Min: from, Max: below - 1} }
	words := func(text string) Lateness { return Lateness{SourceText: text} }
	for cell, want := range map[string]Lateness{
		"": By(0), "On time": By(0), "N": By(0), "0.0": By(0), "-": By(0), "FALSE": By(0), "00:00:00": By(0),
		"yes": Marked(), "Late": Marked(), "Unknown": {SourceText: "Unknown"},
		"25:53:07": By(93187), "2 days": By(2 * Day),
		"1 day late": between(Day, Day+Hour), "2d (excused)": words("2d (excused)"),
		"-2h": By(0), "−4d": By(0), "-26:00:00": By(0), "2 hours early": By(0), "not 2d late": words("not 2d late"),
		"1 hour late": between(Hour, Hour+Minute), "15 mins 40 secs late": By(940),
		"2": words("2"), "1.5 days": words("1.5 days"), "2 päivää myöhässä": words("2 päivää myöhässä"),
		"1 year 2 days late": words("1 year 2 days late"),
	} {
		if got := FromCell(cell); got != want {
			t.Errorf("%q: got %#v, want %#v", cell, got, want)
		}
	}
}

func TestAPersonsTimeIsExact(t *testing.T) {
	const unknown = -1
	for _, test := range []struct {
		cell, unit string
		want       Duration
	}{
		{"2 days late", "", 2 * Day}, {"Late by 1 day, 2 hours", "", 26 * Hour}, {"1 day and 2 hours", "", 26 * Hour},
		{"2", "days", 2 * Day}, {"3h", "days", 3 * Hour}, {"90", "minutes", 90 * Minute}, {"26:03:00", "hours", 93780},
		{"1.5", "days", 36 * Hour}, {"0,25", "hours", 15 * Minute}, {"1.5 days late", "", 36 * Hour},
		{"0", "days", 0}, {"-2", "days", 0}, {"0", "", 0},
		{"2", "", unknown}, {"1,440", "hours", unknown}, {"1.440", "minutes", unknown}, {"2 weeks", "days", unknown},
		{"not 2 days late", "", unknown}, {"2 Days, excused", "days", unknown}, {"2?", "days", unknown},
	} {
		want := By(test.want)
		if test.want == unknown {
			want = Lateness{SourceText: test.cell}
		}
		if cell := PlainTime(test.cell, test.unit); FromCell(cell) != want || want.IsKnown && !HasTime(cell) {
			t.Errorf("%q in %q: got %q, which is %#v", test.cell, test.unit, cell, FromCell(cell))
		}
	}
}

// formatTime follows format_time in Moodle's lib/moodlelib.php, for less than a year.
func formatTime(d Duration) string {
	switch {
	case d >= 86400:
		return fmt.Sprintf("%d days %d hours", d/86400, d%86400/3600)
	case d >= 3600:
		return fmt.Sprintf("%d hours %d mins", d/3600, d%3600/60)
	}
	return fmt.Sprintf("%d mins %d secs", d/60, d%60)
}

func TestAWorksheetsRangeHasExactlyTheTimesWithItsText(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		d := Duration(rapid.Int64Range(1, 9*86400).Draw(t, "seconds"))
		text := formatTime(d)
		got := FromWorksheet(text + " late")
		if formatTime(got.Min) != text || formatTime(got.Max) != text || formatTime(got.Max+1) == text || got.Min > d {
			t.Fatalf("%s is read as %#v", text, got)
		}
		if again, isValid := ParseDuration(d.String()); !isValid || again != d {
			t.Fatalf("%s is read as %d", d, again)
		}
	})
}

func FuzzFromCell(f *testing.F) {
	f.Add("1 day 2 hours late")
	f.Add("25:53:07")
	f.Add("-1,5")
	f.Fuzz(func(t *testing.T, cell string) {
		if l := FromCell(PlainTime(cell, "days")); l.Min < 0 || l.Min > l.Max || l.Max > Forever {
			t.Errorf("%q is read as %#v", cell, l)
		}
	})
}

func TestAGroupHasTheRangeOfItsMembers(t *testing.T) {
	for _, test := range []struct {
		a, b   Lateness
		want   string
		isLate bool
	}{
		{By(0), By(0), "", false},
		{By(Day), By(Day), "1 day late", true},
		{By(Day), Lateness{}, "1 day late", true},
		{Lateness{}, By(Day), "1 day late", true},
		{FromCell("N/A"), By(Day), "", false},
		{By(0), By(Day), "up to 1 day late", true},
		{By(2 * Day), By(Day), "1 day to 2 days late", true},
		{By(0), By(Day).AtMost(), "up to 1 day late", false},
	} {
		if got := test.a.With(test.b); got.Range() != test.want || (got.String() != "") != test.isLate {
			t.Errorf("%q with %q: got %#v", test.a, test.b, got)
		}
	}
}

func TestTheSentenceOfAnOldReleaseIsConverted(t *testing.T) {
	for text, want := range map[string]Lateness{
		`""`: {}, `"late"`: Marked(), `"26:03:00"`: By(93780), `"1 day late"`: FromWorksheet("1 day"),
		`"2 Tage 3 Stunden später"`:      {IsKnown: true, Min: 51 * Hour, Max: 52*Hour - 1},
		`{"known":true,"min":5,"max":5}`: By(5),
	} {
		var got Lateness
		if err := json.Unmarshal([]byte(text), &got); err != nil || got != want {
			t.Errorf("%s: got %#v, %v", text, got, err)
		}
	}
}
