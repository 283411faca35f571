package attention

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/result"
)

func TestWhenTheLateRuleHoldsAScore(t *testing.T) {
	terms := decision.Terms{
		Total: 2000, Rule: &late.Rule{Deduct: 1000, IsPercent: true, Per: late.Day, Grace: 900, Until: 3 * late.Day},
	}
	onTime, tooLate := late.By(0), late.By(5*late.Day)
	excuse, points := decision.Adjustment{Late: new(late.Duration(0))}, decision.Adjustment{Points: new(result.Hundred)}
	for name, test := range map[string]struct {
		late, inSheet, ben late.Lateness
		earlier            []decision.Version
		decided            decision.Adjustment
		want               string // a part of the reason, or "" if the score is not held
	}{
		"exact lateness":      {late: late.By(late.Day)},
		"a worksheet's 1 day": {late: late.FromWorksheet("1 day"), want: "from 16 to 18"},
		"Canvas's mark": {late: late.Marked(),
			want: "from 0 to 20; a late policy in Canvas would deduct again"},
		"a text":                  {late: late.FromCell("1w"), want: `"1w" cannot be read as a time`},
		"a mark and --late":       {late: late.Marked(), decided: excuse},
		"a mark and points":       {late: late.Marked(), decided: points},
		"a member has more time":  {late: onTime.With(late.By(late.Day)), want: "different due dates"},
		"both get one deduction":  {late: late.By(late.Hour).With(late.By(late.Day))},
		"an unknown due date":     {late: late.By(late.Day).AtMost(), want: "an override"},
		"the route knows nothing": {},
		"it knows only of others": {ben: onTime, want: "nothing says"},
		"the cell does not know":  {late: late.FromCell("N/A"), ben: onTime, want: `"N/A" does not say`},
		"no cell knows":           {late: late.FromCell("N/A"), ben: late.FromCell("N/A")},
		"too late":                {late: tooLate},
		"too late, after a score": {
			late: tooLate, earlier: []decision.Version{{Earned: 9000, Late: late.By(late.Hour)}}, want: "has 16 points",
		},
		"too late twice":           {late: tooLate, earlier: []decision.Version{{Earned: 9000, Late: tooLate}}},
		"late, after a score":      {late: late.By(late.Day), earlier: []decision.Version{{Earned: 9000}}},
		"only the sheet knows":     {inSheet: late.FromWorksheet("2 hours"), want: "the sheet says 2 hours late"},
		"it says on time":          {inSheet: onTime},
		"it shows an extension":    {late: late.By(late.Hour), inSheet: onTime, want: "the sheet says on time"},
		"it is less exact":         {late: late.By(late.Day + 600), inSheet: late.FromWorksheet("1 day")},
		"it gives the same points": {late: late.By(late.Hour), inSheet: late.FromWorksheet("2 hours")},
	} {
		right := result.Result{
			Program: "a.c", Verdict: result.Accepted, Score: result.Hundred, MaxScore: result.Hundred,
		}
		ada := test.decided.Apply(assessment.Assessment{Result: right, ID: "ada", Late: test.late}, terms)
		class := Index{Summaries: []summary.Summary{summary.Of(ada), {ID: "ben", Late: test.ben}}}
		class.Notices.Terms = terms
		class.Notices.Earlier = map[string][]decision.Version{"ada": test.earlier}
		class.Notices.Versions = map[string]students.Version{"ada": {Upload: 1}}
		got := class.ConcludeWith(nil, nil, map[string]late.Lateness{"ada": test.inSheet})["ada"]
		reason := got.Hold.Reason()
		if !strings.Contains(reason, test.want) || (got.Questions == nil) != (test.want == "") {
			t.Errorf("%s: the hold is %q, and there are %d questions; want %q",
				name, reason, len(got.Questions), test.want)
		}
		if test.want != "" && got.Hold.Choices("out") == nil {
			t.Errorf("%s: no command ends the hold", name)
		}
	}
}

func TestWhatAHoldOfLateWorkOffers(t *testing.T) {
	terms := decision.Terms{
		Total: 2000, Rule: &late.Rule{Deduct: 1000, IsPercent: true, Per: late.Day, Grace: 900, Until: 3 * late.Day},
	}
	hour, tooLate := late.By(late.Hour), late.By(5*late.Day)
	mark := late.Marked()
	accept := decision.Adjustment{Reviewed: true}
	deduct := decision.Adjustment{Deduct: new(result.Points(200)), OutOf: 2000}
	const count = " --note 'The earlier version counts'"
	for name, test := range map[string]struct {
		seen, now, earlier, inSheet late.Lateness // seen is the lateness at the decision, which is older than the rule
		decided                     decision.Adjustment
		want                        []string
	}{
		"an acceptance":        {seen: hour, now: hour, decided: accept, want: []string{"--late 0", "--accept"}},
		"one within the grace": {seen: late.By(60), now: late.By(60), decided: accept},
		"one with a mark":      {seen: mark, now: mark, decided: accept, want: []string{"--late TIME"}},
		"a deduction":          {seen: hour, now: hour, decided: deduct, want: []string{"--deduct 0", "--accept"}},
		"a deduction, and more": {
			seen: hour, now: tooLate, earlier: hour, decided: deduct,
			want: []string{"--points 18" + count, "--accept"},
		},
		"one for another fault": {
			now: tooLate, earlier: late.By(0), decided: deduct,
			want: []string{"--points 18" + count, "--accept"},
		},
		"the earlier version has only a mark": {
			now: tooLate, earlier: mark, want: []string{"--points N" + count, "--accept"},
		},
		"nothing is known of the earlier version": {
			now: tooLate, earlier: late.FromCell("N/A"), want: []string{"--points N" + count, "--accept"},
		},
		"a deduction, in doubt": {
			seen: hour, now: hour, inSheet: tooLate, decided: deduct,
			want: []string{"--late TIME"},
		},
		"--late is too late": {
			seen: mark, now: mark, earlier: late.By(0), decided: decision.Adjustment{Late: &tooLate.Min},
			want: []string{"--points 20" + count, "--accept"},
		},
	} {
		right := result.Result{
			Program: "a.c", Verdict: result.Accepted, Score: result.Hundred, MaxScore: result.Hundred,
		}
		ada := test.decided.Apply(assessment.Assessment{Result: right, ID: "ada", Late: test.now}, terms)
		class := Index{Summaries: []summary.Summary{summary.Of(ada)}}
		class.Notices.Terms = terms
		class.Notices.Earlier = map[string][]decision.Version{"ada": {{Earned: result.Hundred, Late: test.earlier}}}
		class.Notices.Decisions = map[string]decision.Decision{"ada": {
			Seen:   decision.Facts{Files: "a", Late: test.seen},
			Now:    decision.Facts{Files: "a", Late: test.now, HasRule: true},
			Deduct: test.decided.Deduct, Late: test.decided.Late,
		}}
		var got []string
		hold := class.ConcludeWith(nil, nil, map[string]late.Lateness{"ada": test.inSheet})["ada"].Hold
		for _, choice := range hold.Choices("out") {
			if _, flags, found := strings.Cut(choice.Command, " ada "); found {
				got = append(got, strings.ReplaceAll(flags, `"`, "'"))
			}
		}
		if !slices.Equal(got, test.want) {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}
