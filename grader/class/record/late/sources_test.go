package late

import "testing"

func sameRange(a, b Lateness) bool { return a.IsKnown == b.IsKnown && a.Min == b.Min && a.Max == b.Max }

func TestWhenACellOfTheOwnRosterCounts(t *testing.T) {
	var unknown Lateness
	for name, test := range map[string]struct {
		platform Lateness
		cell     string
		want     Lateness
	}{
		"empty, without a platform":  {unknown, "", By(0)},
		"empty, beside a mark":       {Marked(), "", Marked()},
		"no, beside a mark":          {Marked(), "no", Marked()},
		"no, beside a contradiction": {Lateness{SourceText: "pushed later"}, "no", unknown},
		"0, beside a mark":           {Marked(), "0", By(0)},
		"a time, beside a mark":      {Marked(), "26h", By(26 * Hour)},
		"yes, beside a time":         {By(Day), "yes", By(Day)},
		"yes, for punctual work":     {By(0), "yes", Marked()},
		"a word, for punctual work":  {By(0), "excused", unknown},
		"a word, for late work":      {By(Day), "excused", unknown},
	} {
		if got := test.platform.WithCell(test.cell); !sameRange(got, test.want) || !got.IsStated() {
			t.Errorf("%s: got %+v, want %+v", name, got, test.want)
		}
	}
}

func TestACellAboutEarlierFilesOnlyWarnsOfLateness(t *testing.T) {
	var unknown Lateness
	if got := unknown.WithEarlierCell("no"); got.IsStated() {
		t.Errorf("after no: got %+v", got)
	}
	if got := unknown.WithEarlierCell("2h"); got.IsKnown || !got.MayBeLate() {
		t.Errorf("after 2h: got %+v", got)
	}
	if got := By(0).WithEarlierCell("2h"); got != By(0) {
		t.Errorf("beside the platform's word: got %+v", got)
	}
}

func TestAVaguerSourceDoesNotEraseAKnownTime(t *testing.T) {
	var unknown Lateness
	excused, exact := unknown.WithCell("0"), By(Day+Minute)
	for name, test := range map[string]struct {
		earlier, now Lateness
		isKept       bool
	}{
		"it says nothing":               {exact, unknown, true},
		"it has only a mark":            {exact, Marked(), true},
		"it is cut off":                 {exact, FromWorksheet("1 day"), true},
		"it is cut off, and later":      {excused, FromWorksheet("1 day"), false},
		"it is more exact":              {FromWorksheet("1 day"), exact, false},
		"it is the first that knows":    {unknown.WithCell("?"), Marked(), false},
		"it cannot be read":             {exact, unknown.WithCell("N/A"), false},
		"a mark for punctual work":      {By(0), Marked(), false},
		"a mark after the roster's 0":   {excused, Marked(), true},
		"the roster's 0 becomes yes":    {excused, unknown.WithCell("yes"), false},
		"the due date may be off":       {exact, exact.AtMost(), false},
		"a member has a later due date": {exact, exact.With(By(Hour)), false},
	} {
		if got := test.now.OrEarlier(test.earlier); (got == test.earlier) != test.isKept {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

func TestAGroupsLatenessIsUnknownIfOneMembersCannotBeRead(t *testing.T) {
	unreadable := FromCell("in hospital")
	for _, pair := range [][2]Lateness{{By(0), unreadable}, {unreadable, By(0)}, {{}, unreadable}, {unreadable, {}}} {
		if got := pair[0].With(pair[1]); got != unreadable {
			t.Errorf("%+v: got %+v", pair, got)
		}
	}
}

func TestWhatARuleTakesDoesNotDependOnTheTotal(t *testing.T) {
	rule := (&Rule{Deduct: 800, Per: Day, Grace: Hour, Until: 9 * Day}).InPercent(2000) // 8 of 20 points
	for delay, want := range map[Duration]string{Hour: "0", Day: "40", 2 * Day: "80", 3 * Day: "100", Forever: "100"} {
		if got := rule.Takes(delay).String(); got != want {
			t.Errorf("after %s: got %s%%, want %s%%", delay, got, want)
		}
	}
}

func TestARuleIsStatedInOneSentence(t *testing.T) {
	for want, rule := range map[string]Rule{
		"Late work loses 10% of all points for each started day and gets no points after 3 days, " +
			"counted from 15 mins after the due date.": {1000, true, Day, 15 * Minute, 3 * Day},
		"Late work loses 2 of the points for each started hour.": {Deduct: 200, Per: Hour, Until: Forever},
		"Late work gets no points.":                              {Deduct: 200, Per: Day},
		"Late work loses no points.":                             {Per: Day, Until: Forever},
	} {
		if got := rule.String(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
