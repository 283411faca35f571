package hold

import (
	"cmp"
	"strings"
	"testing"
	"time"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/result"
)

func ruleOfTheManual() *late.Rule {
	return &late.Rule{Deduct: 1000, IsPercent: true, Per: late.Day, Grace: 900, Until: 3 * late.Day}
}

// A work is one version of a submission. The zero value is a right program of Ada, of unknown lateness.
type work struct {
	id, files, upload string
	members           []string
	late              late.Lateness
	lost              result.Points // of 100
	noRule            bool
	decided           decision.Adjustment
}

// after returns the class that has the work, and remembers the scores of the last class.
func (w work) after(last ClassFacts) ClassFacts {
	terms := decision.Terms{Rule: ruleOfTheManual()}
	if w.noRule {
		terms.Rule = nil
	}
	id := cmp.Or(w.id, "ada")
	graded := assessment.Assessment{ID: id, Late: w.late, Program: "a.c", MaxScore: result.Hundred}
	graded.Result.Score = result.Hundred - w.lost
	class := ClassFacts{Summaries: []summary.Summary{summary.Of(w.decided.Apply(graded, terms))}}
	class.Notices = Notices{Terms: terms, Members: map[string][]students.Member{}}
	for _, member := range w.members {
		class.Notices.Members[id] = append(class.Notices.Members[id], students.Member{ID: member})
	}
	class.Notices.Shown = map[string]decision.Facts{id: {
		Files: cmp.Or(w.files, "a"), Upload: w.upload, Score: graded.Result.Score.String(), Late: w.late,
		Rule: terms.Rule, Members: strings.Join(w.members, ", "), People: w.members,
	}}
	isHeld := map[string]bool{}
	for _, r := range last.Records() {
		isHeld[r.ID] = r.Hold() != nil
	}
	class.Notices.Standings = last.StandingsAfter(isHeld, time.Time{})
	return class
}

func kindsOf(hold Hold) (kinds []Kind) {
	for _, reason := range hold {
		kinds = append(kinds, reason.Kind)
	}
	return kinds
}

func TestWhenLatenessHoldsAScore(t *testing.T) {
	onTime, hour, tooLate := late.By(0), late.By(late.Hour), late.By(5*late.Day)
	excuse, points := decision.Adjustment{Late: new(late.Duration)}, decision.Adjustment{Points: new(result.Points)}
	punctual := []decision.Version{{Earned: 9000, Late: onTime}}
	for name, test := range map[string]struct {
		work
		inSheet late.Lateness
		earlier []decision.Version
		attempt int
		want    Kind
	}{
		"an exact time":             {late: hour},
		"no source":                 {want: LateUnmentioned},
		"no source and no rule":     {noRule: true},
		"no source and no points":   {lost: result.Hundred},
		"no source, but --late":     {decided: excuse},
		"no source, but points":     {decided: points},
		"it replaces punctual work": {earlier: punctual, want: LateUnmentioned},
		"it replaces late work":     {earlier: []decision.Version{{Late: hour}}, want: LateUnclear},
		"a cell cannot be read":     {late: late.FromCell("excused"), want: LateUnclear},
		"a range with two scores":   {late: late.FromWorksheet("1 day"), want: LateUnclear},
		"a range with one":          {late: hour.With(late.By(late.Day))},

		"a worksheet says on time":        {inSheet: onTime},
		"it does beside a bad cell":       {late: late.FromCell("?"), inSheet: onTime, want: LateUnclear},
		"a copy of the roster does":       {inSheet: late.Lateness{}.WithCell(""), want: LateUnmentioned},
		"a sheet has a time in the grace": {inSheet: late.By(late.Minute), want: LateUnclear},
		"only a sheet says late":          {inSheet: hour, want: LateInSheet},
		"it shows an extension":           {late: hour, inSheet: onTime, want: LateInSheet},
		"it is less exact":                {late: late.By(late.Day + 600), inSheet: late.FromWorksheet("1 day")},
		"it gives the same points":        {late: hour, inSheet: late.By(2 * late.Hour)},

		"too late":                       {late: tooLate, want: ZeroByRule},
		"the deduction takes all points": {late: hour, lost: 9500, want: ZeroByRule},
		"too late, and nothing is lost":  {late: tooLate, lost: result.Hundred},
		"an earlier version has points":  {late: tooLate, lost: result.Hundred, earlier: punctual, want: ZeroByRule},
		"it was too late too": {
			late: tooLate, lost: result.Hundred, earlier: []decision.Version{{Earned: 9000, Late: tooLate}},
		},
		"an attempt was never graded":  {late: tooLate, lost: result.Hundred, attempt: 1, want: ZeroByRule},
		"the zero is not the rule's":   {late: hour, lost: result.Hundred, earlier: punctual},
		"the instructor says too late": {decided: decision.Adjustment{Late: &tooLate.Min}},
		"after a version with points": {
			decided: decision.Adjustment{Late: &tooLate.Min}, earlier: punctual, want: ZeroByRule,
		},
		"points replace the rule": {late: tooLate, decided: points, earlier: punctual},
	} {
		class := test.after(ClassFacts{})
		class.Notices.Earlier = map[string][]decision.Version{"ada": test.earlier}
		class.Notices.Versions = map[string]students.Version{"ada": {Attempt: test.attempt}}
		got := kindsOf(class.ConcludeWith(Reading{Late: map[string]late.Lateness{"ada": test.inSheet}})["ada"].Hold)
		if len(got) > 1 || cmp.Or(got...) != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}

func TestADecidedLatenessAllowsOnlyTheZeroThatTheInstructorSaw(t *testing.T) {
	for seen, want := range map[string]Kind{"25": "", "100": ZeroByRule} {
		decided := decision.Adjustment{Late: new(3 * late.Day)}
		class := work{lost: 7500, decided: decided}.after(ClassFacts{})
		d := decision.Decision{Late: decided.Late, Seen: class.Notices.Shown["ada"], Now: class.Notices.Shown["ada"]}
		d.Seen.Score = seen
		class.Notices.Decisions = map[string]decision.Decision{"ada": d}
		if got := kindsOf(class.Records()[0].Hold()); cmp.Or(got...) != want {
			t.Errorf("the decision was for %s points: got %q, want %q", seen, got, want)
		}
	}
}

func TestAScoreChangesUnaskedOnlyForAKnownReason(t *testing.T) {
	at := func(due, handedIn int) late.Lateness { return late.Between(atHour(due), atHour(handedIn)) }
	onTime, hour, days := late.By(0), late.By(late.Hour), late.By(2*late.Day)
	own := late.Lateness{}.WithCell
	red := work{id: "red", members: []string{"ada", "ben"}, late: onTime}
	for name, test := range map[string]struct {
		last, now work
		want      Cause
	}{
		"newer files":        {work{late: onTime}, work{files: "b", late: days, lost: 500}, allowed},
		"grading again":      {work{late: hour}, work{late: hour, lost: 500}, allowed},
		"a later due date":   {work{late: at(0, 30)}, work{late: at(20, 30)}, allowed},
		"one in a worksheet": {work{late: days}, work{late: hour}, allowed},
		"the due date is removed": {
			work{late: at(0, 30)}, work{late: late.Between(time.Time{}, atHour(30))}, allowed,
		},
		"a new rule":                {work{late: hour, noRule: true}, work{late: hour}, allowed},
		"a new rule and a roster":   {work{noRule: true}, work{late: hour}, allowed},
		"an edit of the own roster": {work{late: own("")}, work{late: own("2h")}, allowed},
		"a decision": {
			work{late: onTime}, work{late: days, decided: decision.Adjustment{Late: &hour.Min}}, allowed,
		},

		"an earlier due date":    {work{late: at(40, 30)}, work{late: at(20, 30)}, EarlierDueDate},
		"one that costs nothing": {work{late: at(40, 30)}, work{late: at(35, 30), lost: 500}, allowed},
		"a first due date": {
			work{late: late.Between(time.Time{}, atHour(30))}, work{late: at(20, 30)}, EarlierDueDate,
		},
		"an earlier one, and new files": {work{late: at(40, 10)}, work{files: "b", late: at(20, 30)}, EarlierDueDate},
		"new files are late anyway":     {work{late: at(20, 10)}, work{files: "b", late: at(19, 30)}, allowed},
		"an earlier one, and a rule":    {work{late: onTime, noRule: true}, work{late: hour}, LaterTime},
		"a worksheet's earlier one":     {work{late: onTime}, work{late: hour}, LaterTime},
		"the same files again":          {work{late: at(20, 10)}, work{late: at(20, 30)}, LaterUpload},
		"again, with an extension":      {work{late: at(0, 40)}, work{late: at(45, 50)}, LaterUpload},
		"again, as the roster knows":    {work{late: onTime}, work{upload: "2", late: own("2h")}, LaterUpload},
		"the score is the same":         {work{late: onTime, lost: 1000}, work{late: hour}, allowed},

		"the group hands in again": {red, work{id: "blue", files: "b", members: red.members, late: hour}, allowed},
		"a member joins": {
			red, work{id: "red", members: []string{"ada", "ben", "cy"}, late: onTime, lost: 500}, allowed,
		},
		"another group": {
			red, work{id: "blue", files: "b", members: []string{"ben", "cy"}, late: hour}, OtherGroup,
		},
		"it has the same score": {
			red, work{id: "blue", files: "b", members: []string{"ben", "cy"}, late: onTime}, allowed,
		},
		"a member goes on alone":  {red, work{files: "b", late: onTime, lost: 500}, OtherGroup},
		"a student joins a group": {work{late: hour}, red, OtherGroup},
	} {
		class := test.now.after(test.last.after(ClassFacts{}))
		for _, when := range []string{"at first", "in the next run"} {
			got := allowed
			for _, reason := range class.Records()[0].Hold() {
				got = cmp.Or(got, reason.Change.Cause)
			}
			if got != test.want {
				t.Errorf("%s, %s: got the cause %d, want %d", name, when, got, test.want)
			}
			class = test.now.after(class)
		}
	}
}

func TestAGroupsReturnToReplacedFilesIsHeld(t *testing.T) {
	newer := work{id: "submission_23", files: "b", members: []string{"ada", "ben"}, late: late.By(0)}
	older := work{id: "submission_13", members: newer.members, late: late.By(0), lost: 500}
	class := older.after(newer.after(ClassFacts{}))
	class.Notices.Earlier = map[string][]decision.Version{older.id: {{Files: "a"}}}
	if got := class.Records()[0].Hold(); len(got) != 1 || got[0].Change.Cause != OlderFiles {
		t.Errorf("got %q", kindsOf(got))
	}
}

func TestAScoreOfAnotherSubmissionThatIsStillThereIsNoEarlierOne(t *testing.T) {
	group := work{id: "red", members: []string{"ada", "ben"}, late: late.By(0)}.after(ClassFacts{})
	class := work{late: late.By(late.Hour)}.after(group)
	class.Notices.Members["red"] = group.Notices.Members["red"]
	class.Notices.Shown["red"] = group.Notices.Shown["red"]
	if got := class.Records()[0].Hold(); got != nil {
		t.Errorf("got %q", kindsOf(got))
	}
}

func TestAGroupKeepsItsLastScoreWhenASheetNamesItsMembers(t *testing.T) {
	// Moodle numbers groups and participants apart, so the group 3 is not its member 3.
	last := work{id: "3", late: late.By(0)}.after(ClassFacts{})
	class := work{id: "3", members: []string{"7", "8"}, late: late.By(late.Hour)}.after(last)
	other := work{id: "4", members: []string{"3", "9"}, late: late.By(late.Hour)}.after(ClassFacts{})
	class.Summaries = append(class.Summaries, other.Summaries...)
	class.Notices.Members["4"] = other.Notices.Members["4"]
	class.Notices.Shown["4"] = other.Notices.Shown["4"]
	if all := class.Records(); all[0].Hold() == nil || all[1].Hold() != nil {
		t.Errorf("the group 3 has %q, and the group 4 %q", kindsOf(all[0].Hold()), kindsOf(all[1].Hold()))
	}
}

func TestAScoreThatAnEarlierReleaseHasWrittenIsHeldOnlyOnceAFactChanges(t *testing.T) {
	tooLate := work{late: late.By(5 * late.Day)}
	for name, test := range map[string]struct {
		last, now  work
		wasWritten bool
		isHeld     bool
	}{
		"unknown lateness":      {wasWritten: true},
		"it was never written":  {isHeld: true},
		"there are new files":   {now: work{files: "b"}, wasWritten: true, isHeld: true},
		"it is graded again":    {now: work{lost: 500}, wasWritten: true, isHeld: true},
		"a cell cannot be read": {now: work{late: late.FromCell("?")}, wasWritten: true, isHeld: true},
		"there was no rule":     {last: work{noRule: true}, wasWritten: true, isHeld: true},
		"the rule's zero":       {last: tooLate, now: tooLate, wasWritten: true},
	} {
		class := test.now.after(ClassFacts{})
		facts := test.last.after(ClassFacts{}).Notices.Shown["ada"]
		class.Notices.Standings["ada"] = decision.Standing{ID: "ada", Facts: facts, WasWritten: test.wasWritten}
		for range 2 {
			if got := class.Records()[0].Hold(); (got != nil) != test.isHeld {
				t.Errorf("%s: got %q", name, kindsOf(got))
			}
			class = test.now.after(class)
		}
	}
}

func TestASheetHoldsAGroupOfWhichOneMemberNowHasAnExtension(t *testing.T) {
	for _, graded := range []late.Lateness{late.By(late.Day + 7200), late.FromWorksheet("1 day 2 hours")} {
		class := work{id: "red", members: []string{"ada", "ben"}, late: graded}.after(ClassFacts{})
		for want, second := range map[int]late.Lateness{0: graded, 1: late.By(0)} {
			reading := Reading{Late: map[string]late.Lateness{"red": graded.With(second)}}
			if got := class.ConcludeWith(reading)["red"].Hold; len(got) != want {
				t.Errorf("after %v and with %v, the hold is %v, want %d reasons", graded, second, kindsOf(got), want)
			}
		}
	}
}
