package decision

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/result"
)

func TestTheStepsToTheFinalScore(t *testing.T) {
	const minute, hour, day = late.Minute, late.Hour, late.Day
	usual := &late.Rule{Deduct: 1000, IsPercent: true, Per: day, Grace: 15 * minute, Until: 3 * day}
	hourly := &late.Rule{Deduct: 150, Per: hour, Until: late.Forever}
	for name, test := range map[string]struct {
		rule    *late.Rule
		late    late.Lateness
		decided Adjustment
		want    string // of 20 points
	}{
		"no rule":                  {nil, late.By(day), Adjustment{}, "20 []"},
		"unknown lateness":         {usual, late.Lateness{}, Adjustment{}, "20 []"},
		"the end of the grace":     {usual, late.By(15 * minute), Adjustment{}, "20 []"},
		"a second later":           {usual, late.By(15*minute + 1), Adjustment{}, "18 [2 deducted for lateness]"},
		"the end of the first day": {usual, late.By(day + 15*minute), Adjustment{}, "18 [2 deducted for lateness]"},
		"the last second":          {usual, late.By(3*day + 15*minute), Adjustment{}, "14 [6 deducted for lateness]"},
		"too late": {usual, late.By(3*day + 15*minute + 1), Adjustment{},
			"0 [20 deducted as too late]"},
		"no late work is taken": {&late.Rule{Per: day}, late.Marked(), Adjustment{}, "0 [20 deducted as too late]"},
		"points for each hour":  {hourly, late.By(hour + 1), Adjustment{}, "17 [3 deducted for lateness]"},
		"more than the score":   {hourly, late.By(day), Adjustment{}, "0 [20 deducted for lateness]"},
		"excused":               {usual, late.By(9 * day), Adjustment{Late: new(late.Duration(0))}, "20 []"},
		"a deduction on top": {usual, late.By(30 * hour), deductionOf(100, 2000),
			"15 [4 deducted for lateness 1 deducted]"},
		"points": {usual, late.By(30 * hour), pointsOf(1800, 2000),
			"18 [4 deducted for lateness set to 18 by hand]"},
		"a clear range": {usual, late.FromWorksheet("1 day 6 hours"), Adjustment{},
			"16 [4 deducted for lateness]"},
		"a range of two days": {usual, late.FromWorksheet("1 day"), Adjustment{},
			"18 [2 deducted for lateness] or 16"},
		"only a mark": {hourly, late.Marked(), Adjustment{}, "18.5 [1.5 deducted for lateness] or 0"},
	} {
		full := result.Result{Score: result.Hundred, MaxScore: result.Hundred}
		measured := assessment.Assessment{Result: full, Late: test.late}
		a := test.decided.Apply(measured, Terms{Total: 2000, Rule: test.rule})
		got := fmt.Sprint(a.Score(), a.Steps)
		if a.ScoreIfLatest != nil {
			got += " or " + a.ScoreIfLatest.String()
		}
		if got != test.want {
			t.Errorf("%s: got %s, want %s", name, got, test.want)
		}
	}
}

func TestWhichWorkBecomesAnEarlierVersion(t *testing.T) {
	hour, day := late.By(late.Hour), late.By(late.Day)
	replaced := []Version{{Files: "a", Earned: 9000, Late: hour}}
	for name, test := range map[string]struct {
		now     Facts
		decided *late.Duration
		want    []Version
	}{
		"other files":           {Facts{Files: "b", Upload: "1", Late: hour}, nil, replaced},
		"the same files, later": {Facts{Files: "a", Upload: "2", Late: day}, nil, replaced},
		"an earlier due date":   {Facts{Files: "a", Upload: "1", Late: day}, nil, nil},
		"it was excused": {Facts{Files: "b"}, new(late.Duration(0)),
			[]Version{{Files: "a", Earned: 9000, Late: late.By(0)}}},
	} {
		last := Facts{Files: "a", Score: "90", Upload: "1", Late: hour}
		commands := map[string]Record{"ada": {Adjustment: Adjustment{Late: test.decided}, Facts: last}}
		s := Store{Shown: map[string]Facts{"ada": last}, Commands: commands}
		if got := s.replaced("ada", test.now, time.Time{}); !slices.Equal(got, test.want) {
			t.Errorf("%s: got %v, want %v", name, got, test.want)
		}
	}
}
