package decision

import (
	"strings"
	"testing"
	"time"

	"isrgrade/grader/class/record/late"
)

func TestATimeThatReplacesAMarkIsComparedWithTheDecidedOne(t *testing.T) {
	mark, day := late.Marked(), late.By(late.Day)
	for name, test := range map[string]struct {
		seen, now late.Lateness
		decided   *late.Duration
		isListed  bool
	}{
		"the mark stays":                  {seen: mark, now: mark, decided: new(late.Duration(0))},
		"the time is the decided one":     {seen: mark, now: day, decided: new(late.Day)},
		"it is later":                     {seen: mark, now: day, decided: new(late.Hour), isListed: true},
		"the work was excused":            {seen: mark, now: day, decided: new(late.Duration(0)), isListed: true},
		"the time was known when excused": {seen: day, now: day, decided: new(late.Duration(0))},
		"no time was decided":             {seen: mark, now: day},
	} {
		d := Decision{Does: "decided", Late: test.decided}
		d.Seen = Facts{Files: "a", Late: test.seen}
		d.Now = Facts{Files: "a", Late: test.now}
		if got := d.Outdated(); (got != "") != test.isListed {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestAnEarlierLatenessStaysUnlessASheetSaysSomethingElse(t *testing.T) {
	exact, rough, unknown := late.By(late.Day+late.Minute), late.FromWorksheet("1 day"), late.FromCell("N/A")
	for name, test := range map[string]struct{ earlier, now, want late.Lateness }{
		"it says nothing":       {earlier: rough, want: rough},
		"it is less exact":      {earlier: exact, now: rough, want: exact},
		"it is more exact":      {earlier: rough, now: exact, want: exact},
		"it has another time":   {earlier: exact, now: late.By(0), want: late.By(0)},
		"it says it is unknown": {earlier: exact, now: unknown, want: unknown},
	} {
		if got := (Status{Late: test.now}).Or(Status{Late: test.earlier}).Late; got != test.want {
			t.Errorf("%s: got %#v, want %#v", name, got, test.want)
		}
	}
}

func TestAHistoryIsInOrderOfTime(t *testing.T) {
	day := func(n int) time.Time { return time.Date(2027, 3, n, 0, 0, 0, 0, time.UTC) }
	accepted := Record{Kind: Commanded, Adjustment: Adjustment{Reviewed: true}, Time: day(2)}
	store := Store{
		Versions: map[string][]Version{"ada": {{ReplacedAt: day(1)}, {ReplacedAt: day(3)}}},
		History:  map[string][]Record{"ada": {accepted}},
	}
	var dates []string
	for _, line := range store.DescribeHistory("ada", 0) {
		dates = append(dates, strings.Fields(line)[0])
	}
	if got, want := strings.Join(dates, " "), "2027-03-01 2027-03-02 2027-03-03"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
