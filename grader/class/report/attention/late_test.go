package attention

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/review/hold"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/result"
)

// lateTerms are 20 points, and the late rule of the manual.
func lateTerms() decision.Terms {
	rule := late.Rule{Deduct: 1000, IsPercent: true, Per: late.Day, Grace: 900, Until: 3 * late.Day}
	return decision.Terms{Total: 2000, Rule: &rule}
}

// classOfAda returns a class under those terms, in which Ada has handed in a right program.
func classOfAda(now late.Lateness, decided decision.Adjustment) Index {
	right := result.Result{Program: "a.c", Verdict: result.Accepted, Score: result.Hundred, MaxScore: result.Hundred}
	ada := decided.Apply(assessment.Assessment{Result: right, ID: "ada", Late: now}, lateTerms())
	class := Index{Summaries: []summary.Summary{summary.Of(ada)}}
	class.Notices.Terms = lateTerms()
	class.Notices.Shown = map[string]decision.Facts{
		"ada": {Files: "a", Score: "100", Late: now, Rule: lateTerms().Rule},
	}
	return class
}

func TestWhatAHoldOfLateWorkSays(t *testing.T) {
	onTime, tooLate := late.By(0), late.By(5*late.Day)
	for name, test := range map[string]struct {
		late, inSheet late.Lateness
		earlier       []decision.Version
		want          string // a part of the reason
	}{
		"a worksheet's 1 day": {late: late.FromWorksheet("1 day"), want: "from 16 to 18"},
		"Canvas's mark": {
			late: late.Marked(), want: "from 0 to 20; a late policy in Canvas would deduct again",
		},
		"a text":                  {late: late.FromCell("1w"), want: `"1w" does not say how late`},
		"an unknown language":     {late: late.FromWorksheet("2 päivää"), want: `"2 päivää" cannot be read as a time`},
		"a member has more time":  {late: onTime.With(late.By(late.Day)), want: "different due dates"},
		"an unknown due date":     {late: late.By(late.Day).AtMost(), want: "an override"},
		"no source":               {want: "nothing says whether"},
		"a cell about other work": {late: late.Lateness{}.WithEarlierCell("2h"), want: `said "2h" before these files`},
		"it replaces late work":   {earlier: []decision.Version{{Late: tooLate}}, want: "another one may be late"},
		"too late":                {late: tooLate, want: "5 days late; this version has earned 20 points"},
		"too late, after a score": {
			late: tooLate, earlier: []decision.Version{{Earned: 9000, Late: late.By(late.Hour)}}, want: "has 16 points",
		},
		"only the sheet knows":  {inSheet: late.FromWorksheet("2 hours"), want: "the sheet says 2 hours late"},
		"it shows an extension": {late: late.By(late.Hour), inSheet: onTime, want: "the sheet says on time"},
	} {
		class := classOfAda(test.late, decision.Adjustment{})
		class.Notices.Earlier = map[string][]decision.Version{"ada": test.earlier}
		class.Notices.Versions = map[string]students.Version{"ada": {Upload: 1}}
		reading := hold.Reading{Late: map[string]late.Lateness{"ada": test.inSheet}}
		got := Explain(class.ConcludeWith(reading)["ada"].Hold)
		if !strings.Contains(got.Reason(), test.want) || got.Choices("out") == nil {
			t.Errorf(
				"%s: the hold is %q, with the choices %q; want %q",
				name,
				got.Reason(),
				got.Choices("out"),
				test.want,
			)
		}
	}
}

// offersOf returns each offered command's flags, after the score that its text promises.
func offersOf(choices []Choice) (all []string) {
	score := ""
	for _, choice := range choices {
		if found := regexp.MustCompile(`(gives?|score of) (\d+):$`).FindStringSubmatch(choice.Text); found != nil {
			score = found[2] + " by "
		}
		if _, flags, found := strings.Cut(choice.Command, " --"); found {
			all = append(all, score+"--"+strings.ReplaceAll(flags, `"`, "'"))
			score = ""
		}
	}
	return all
}

func TestWhatAHoldOfLateWorkOffers(t *testing.T) {
	onTime, hour, tooLate, mark := late.By(0), late.By(late.Hour), late.By(5*late.Day), late.Marked()
	accept := &decision.Adjustment{Reviewed: true}
	deduct := &decision.Adjustment{Deduct: new(result.Points(300)), OutOf: 2000}
	const count = " --note 'The earlier version counts'"
	for name, test := range map[string]struct {
		seen, now late.Lateness // seen is the lateness at the decision, which is older than the rule
		earlier   *late.Lateness
		decided   *decision.Adjustment
		want      []string
	}{
		"no source": {want: []string{"--late 0"}},
		"a mark":    {now: mark, want: []string{"20 by --late 0", "--late TIME"}},
		"an acceptance": {
			seen: hour, now: hour, decided: accept, want: []string{"20 by --late 0", "18 by --accept"},
		},
		"one within the grace": {seen: late.By(60), now: late.By(60), decided: accept},
		"a deduction": {
			seen: hour, now: hour, decided: deduct,
			want: []string{"18 by --deduct 0", "15 by --accept", "18 by --undo"},
		},
		"too late": {now: tooLate, want: []string{"20 by --late 0", "0 by --accept"}},
		"too late, after punctual work": {
			now: tooLate, earlier: &onTime, want: []string{"--points 20" + count, "20 by --late 0", "0 by --accept"},
		},
		"the earlier version has only a mark": {
			now: tooLate, earlier: &mark, want: []string{"--points N" + count, "20 by --late 0", "0 by --accept"},
		},
		"nothing is known of it": {
			now: tooLate, earlier: new(late.Lateness),
			want: []string{"--points N" + count, "20 by --late 0", "0 by --accept"},
		},
		"a deduction for its lateness is not taken twice": {
			seen: hour, now: tooLate, earlier: &hour, decided: deduct,
			want: []string{"0 by --deduct 0", "--points 18" + count, "17 by --late 0", "0 by --accept", "0 by --undo"},
		},
	} {
		decided := *cmp.Or(test.decided, new(decision.Adjustment))
		class := classOfAda(test.now, decided)
		if test.earlier != nil {
			class.Notices.Earlier = map[string][]decision.Version{
				"ada": {{Earned: result.Hundred, Late: *test.earlier}},
			}
		}
		if test.decided != nil {
			class.Notices.Decisions = map[string]decision.Decision{"ada": {
				Seen: decision.Facts{Files: "a", Score: "100", Late: test.seen}, Now: class.Notices.Shown["ada"],
				Deduct: decided.Deduct, CanUndo: decided.ChangesGrade(),
			}}
		}
		var got []string
		for _, concern := range NeedsAttention(class).ByStudent() {
			got = append(got, offersOf(concern.Choices("out"))...)
		}
		if !slices.Equal(got, test.want) {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}

func TestAllWhomNoSourceMentionsShareOneEntry(t *testing.T) {
	for unread, want := range map[string]string{"": "decide out --late 0", "Tardiness": "decide out ID --late TIME"} {
		class := classOfAda(late.Lateness{}, decision.Adjustment{})
		ben := class.Summaries[0]
		ben.ID = "ben"
		class.Summaries = append(class.Summaries, ben)
		if unread != "" {
			class.Notices.UnreadLateColumns = []string{unread}
		}
		list := NeedsAttention(class)
		choices := list[0].Choices("out")
		if len(list) != 1 || len(list[0].Entries) != 1 || list[0].Count() != 2 || list.HoldOf("ben") == nil {
			t.Fatalf("got %+v", list)
		}
		if len(choices) != 1 || !strings.HasSuffix(choices[0].Command, want) {
			t.Errorf("beside the column %q, the choices are %q", unread, choices)
		}
		if !strings.Contains(list[0].Entries[0].Text, unread) {
			t.Errorf("%q does not name the column", list[0].Entries[0].Text)
		}
	}
}

func TestNobodyWithAnEarlierScoreSharesACommandToAccept(t *testing.T) {
	class := classOfAda(late.By(5*late.Day), decision.Adjustment{})
	class.Summaries[0].Flaky = true
	class.Summaries[0].Crashes = "it crashes"
	class.Summaries = append(class.Summaries, summary.Summary{ID: "ben", Program: "b.c", Crashes: "it crashes"})
	class.Notices.Earlier = map[string][]decision.Version{"ada": {{Earned: result.Hundred, Late: late.By(0)}}}
	var accepted []string
	for _, choice := range NeedsAttention(class).ByStudent()[0].Choices("out") {
		if ids, found := strings.CutSuffix(choice.Command, " --accept"); found {
			accepted = append(accepted, strings.TrimPrefix(ids, "isrgrade decide out "))
		}
	}
	if !slices.Equal(accepted, []string{"ada", "ben"}) {
		t.Errorf("the commands accept %q", accepted)
	}
}
