package decision

import (
	"slices"
	"testing"
	"time"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
)

// ruleOfTheManual deducts a tenth for each day after a grace of 15 minutes, and gives 0 after three days.
func ruleOfTheManual() *late.Rule {
	return &late.Rule{Deduct: 1000, IsPercent: true, Per: late.Day, Grace: 900, Until: 3 * late.Day}
}

func ruled(files string, l late.Lateness) Facts {
	return Facts{Files: files, Score: "100", Late: l, Rule: ruleOfTheManual()}
}

func unruled(files string, l late.Lateness) Facts { return Facts{Files: files, Score: "100", Late: l} }

func stalePartsOf(d Decision) (parts []Part) {
	for _, stale := range d.Stale() {
		parts = append(parts, stale.Part)
	}
	return parts
}

func TestWhichPartsOfADecisionAreForOtherFacts(t *testing.T) {
	onTime, hour, days, mark := late.By(0), late.By(late.Hour), late.By(2*late.Day), late.Marked()
	deduct, set, excuse := Decision{
		Deduct: points("5"),
	}, Decision{
		Points: points("50"),
	}, Decision{
		Late: new(late.Duration),
	}
	both, twoDays, chosen := deduct, Decision{Late: &days.Min}, Decision{ChoosesProgram: true}
	both.Late = excuse.Late
	setAndExcused := Decision{Points: set.Points, Late: excuse.Late}
	inGroup := func(names string, ids ...string) Facts { return Facts{Files: "a", Members: names, People: ids} }
	var accept Decision
	var unknown late.Lateness
	score, lateness, acceptance := []Part{ScorePart}, []Part{LatePart}, []Part{AcceptancePart}
	for name, test := range map[string]struct {
		decided   Decision
		seen, now Facts
		want      []Part
	}{
		"a deduction, and nothing changes": {deduct, ruled("a", hour), ruled("a", hour), nil},
		"new files":                        {deduct, ruled("a", onTime), ruled("b", onTime), score},
		"a draft is submitted":             {deduct, Facts{Files: "a", Draft: true}, Facts{Files: "a"}, score},
		"another member": {
			deduct, inGroup("Ada, Ben", "1", "2"), inGroup("Ada, Cy", "1", "3"), score,
		},
		"the identities are revealed": {deduct, inGroup("P 1, P 2", "1", "2"), inGroup("Ada, Ben", "1", "2"), nil},
		"another route has other ids": {
			deduct, inGroup("Ada, Ben", "1", "2"), inGroup("Ada, Ben", "u1", "u2"), nil,
		},
		"the first roster names a group": {deduct, inGroup(""), inGroup("Ada, Ben", "1", "2"), nil},
		"the rule takes more":            {deduct, ruled("a", hour), ruled("a", days), score},
		"it takes less":                  {deduct, ruled("a", days), ruled("a", hour), score},
		"it takes the same":              {deduct, ruled("a", hour), ruled("a", late.By(2*late.Hour)), nil},
		"it may take more":               {deduct, ruled("a", onTime), ruled("a", mark), score},
		"unknown work is on time":        {deduct, ruled("a", unknown), ruled("a", onTime), nil},
		"a rule is added":                {deduct, unruled("a", hour), ruled("a", hour), score},
		"one is added for punctual work": {deduct, unruled("a", onTime), ruled("a", onTime), nil},
		"the rule is removed":            {deduct, ruled("a", hour), unruled("a", hour), score},
		"later work without a rule":      {deduct, unruled("a", hour), unruled("a", days), score},
		"a more exact route": {
			deduct, unruled("a", late.FromWorksheet("1 day")), unruled("a", late.By(88800)), nil,
		},
		"a route that tells nothing":      {deduct, unruled("a", hour), unruled("a", unknown), nil},
		"an excuse for less lateness":     {both, ruled("a", hour), ruled("a", days), []Part{ScorePart, LatePart}},
		"an excuse makes up for the rule": {both, unruled("a", hour), ruled("a", hour), lateness},

		"points, and another score": {
			set, ruled("a", hour), Facts{Files: "a", Late: hour, Rule: ruleOfTheManual()}, nil,
		},
		"points, and more lateness":  {set, ruled("a", hour), ruled("a", days), score},
		"points for no work":         {set, Facts{}, Facts{}, nil},
		"the work arrives":           {set, Facts{}, ruled("a", onTime), score},
		"the work leaves":            {set, ruled("a", onTime), Facts{}, score},
		"points make an excuse moot": {setAndExcused, unruled("a", hour), ruled("a", hour), score},

		"an excuse, and new late files":   {excuse, ruled("a", hour), ruled("b", hour), lateness},
		"new files that are on time":      {excuse, ruled("a", hour), ruled("b", onTime), nil},
		"new files of unknown lateness":   {excuse, ruled("a", hour), ruled("b", unknown), lateness},
		"the same without a rule":         {excuse, unruled("a", hour), unruled("b", unknown), lateness},
		"punctual ones without a rule":    {excuse, unruled("a", hour), unruled("b", onTime), nil},
		"the same files are later":        {excuse, ruled("a", hour), ruled("a", days), lateness},
		"the files are gone":              {excuse, ruled("a", hour), Facts{}, nil},
		"a mark becomes the decided time": {twoDays, ruled("a", mark), ruled("a", days), nil},
		"a mark becomes another time":     {twoDays, ruled("a", mark), ruled("a", onTime), lateness},
		"new files may be less late":      {twoDays, ruled("a", days), ruled("b", days.AtMost()), lateness},
		"a mark stays":                    {twoDays, ruled("a", mark), ruled("a", mark), nil},

		"an acceptance, and new files":   {accept, ruled("a", onTime), ruled("b", days), nil},
		"the rule takes more from those": {accept, ruled("a", hour), ruled("a", days), acceptance},
		"it is older than the rule":      {accept, unruled("a", hour), ruled("a", hour), acceptance},
		"the rule takes less from those": {accept, ruled("a", days), ruled("a", hour), nil},
		"there is nothing to take": {
			accept, ruled("a", hour), Facts{Files: "a", Score: "0", Late: days, Rule: ruleOfTheManual()}, nil,
		},
		"a chosen program, and new files": {chosen, ruled("a", onTime), ruled("b", onTime), []Part{ProgramPart}},
		"a chosen program without any":    {chosen, ruled("a", onTime), Facts{}, nil},
		"a choice that is not graded yet": {
			Decision{ChoosesProgram: true, Pending: true}, ruled("a", onTime), ruled("b", onTime), nil,
		},
	} {
		d := test.decided
		d.Seen = test.seen
		d.Now = test.now
		if got := stalePartsOf(d); !slices.Equal(got, test.want) {
			t.Errorf("%s: got %v, want %v", name, got, test.want)
		}
		if test.want != nil && d.Differences() == "" {
			t.Errorf("%s: nothing says what differs", name)
		}
	}
}

func TestADecidedLatenessIsForWhatTheRuleTakesForIt(t *testing.T) {
	twoDays := 2 * late.Day
	for _, platform := range []late.Lateness{{}, late.Marked(), late.By(0), late.By(late.Hour), late.By(twoDays)} {
		for want, edit := range map[string]func(*late.Rule){
			"": func(r *late.Rule) { r.Grace = 600 },
			"the late rule would now take 40 points instead of 20":  func(r *late.Rule) { r.Deduct = 2000 },
			"the late rule would now take 100 points instead of 20": func(r *late.Rule) { r.Until = late.Day },
		} {
			d := Decision{Late: &twoDays, Seen: ruled("a", platform), Now: ruled("a", platform)}
			edit(d.Now.Rule)
			if got := d.Differences(); got != want || (d.Stale() != nil) != (want != "") {
				t.Errorf("beside %+v: got %q and the parts %v, want %q", platform, got, d.Stale(), want)
			}
		}
	}
}

func TestWhatADecisionSaysOfOtherLateness(t *testing.T) {
	hour, days := late.By(late.Hour), late.By(2*late.Day)
	stricter := ruled("a", hour)
	stricter.Rule.Deduct = 2000
	for name, test := range map[string]struct {
		Decision
		want string
	}{
		"an acceptance without a rule": {
			Decision{Seen: unruled("a", hour), Now: unruled("a", days)}, "the work is now 2 days late",
		},
		"the rule follows an extension": {Decision{Seen: ruled("a", days), Now: ruled("a", hour)}, ""},
		"the platform now has the decided time": {
			Decision{Late: &days.Min, Seen: unruled("a", hour), Now: unruled("a", days)}, "",
		},
		"points make the decided time moot": {
			Decision{Points: points("50"), Late: &days.Min, Seen: ruled("a", hour), Now: stricter},
			"the late rule would now take 20 points instead of 10",
		},
	} {
		if got := test.Differences(); got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}

func TestEachFactThatAScoreDependsOnMakesTheFactsDiffer(t *testing.T) {
	last := ruled("a", late.FromCell("?"))
	if !last.IsSame(ruled("a", late.FromCell("?"))) || last.HasSameMembers(last) {
		t.Error("the same facts differ, or a single student is a group")
	}
	for name, change := range map[string]func(*Facts){
		"the files": func(f *Facts) { f.Files = "b" },
		"the cell":  func(f *Facts) { f.Late = late.FromCell("excused") },
		"the rule":  func(f *Facts) { f.Rule.Grace = 0 },
	} {
		now := ruled("a", late.FromCell("?"))
		if change(&now); last.IsSame(now) {
			t.Errorf("a change of %s goes unnoticed", name)
		}
	}
}

func TestAPartStaysStaleUntilACommandAcceptsOrReplacesIt(t *testing.T) {
	before, now := ruled("a", late.By(late.Hour)), ruled("b", late.By(late.Hour))
	first := Adjustment{Deduct: points("5"), Late: new(late.Duration)}
	for name, test := range map[string]struct {
		next Adjustment
		want []Part
	}{
		"a note":            {Adjustment{Note: "seen"}, []Part{ScorePart, LatePart}},
		"another deduction": {Adjustment{Deduct: points("6")}, []Part{LatePart}},
		"the lateness":      {Adjustment{Late: new(late.Duration)}, []Part{ScorePart}},
		"points":            {Adjustment{Points: points("50")}, nil},
		"accepting":         {Adjustment{Reviewed: true}, nil},
	} {
		store, ada := Store{}.Clone(), students.Student{ID: "ada"}
		store.Add(Record{Kind: Commanded, Student: ada, Adjustment: first, Facts: before})
		store.Add(Record{Kind: Commanded, Student: ada, Adjustment: test.next, Facts: now, Time: time.Unix(1, 0)})
		copied := Store{}.Clone()
		copied.MergeCommands(Source{Store: store}, nil, Stamp{})
		for _, c := range []Record{store.Commands["ada"], copied.Commands["ada"]} {
			set := c.Adjustment
			d := Decision{
				Seen: c.Facts, ScoreSeen: c.ScoreSeen, LateSeen: c.LateSeen, Now: now,
				Points: set.Points, Deduct: set.Deduct, Late: set.Late,
			}
			if got := stalePartsOf(d); !slices.Equal(got, test.want) {
				t.Errorf("after %s: got %v, want %v", name, got, test.want)
			}
		}
	}
}

func TestACellIsAboutTheWorkThatWasThereWhenItWasFirstRead(t *testing.T) {
	for name, test := range map[string]struct {
		next Cell
		want bool
	}{
		"nothing changes":          {Cell{Text: "2h", Files: "a", Upload: "1"}, true},
		"new files":                {Cell{Text: "2h", Files: "b", Upload: "1"}, false},
		"the same files again":     {Cell{Text: "2h", Files: "a", Upload: "2"}, false},
		"new files and a new cell": {Cell{Text: "3h", Files: "b", Upload: "2"}, true},
	} {
		store := Store{Cells: map[string]Cell{}}
		if !store.ReadCell("ada", Cell{Text: "2h", Files: "a", Upload: "1"}) {
			t.Error("the first reading is not about the present work")
		}
		for range 2 {
			if got := store.ReadCell("ada", test.next); got != test.want {
				t.Errorf("%s: got %t", name, got)
			}
		}
	}
}

func TestAMergeKeepsTheFirstReadingOfTheLastValueAndTheLastScore(t *testing.T) {
	early, later := time.Unix(1, 0), time.Unix(2, 0)
	one := Store{
		Cells:     map[string]Cell{"ada": {Text: "2h", Files: "a", Since: early}, "ben": {Text: "", Since: early}},
		Standings: map[string]Standing{"ada": {Score: 1, Since: early}, "ben": {Score: 3}},
	}
	other := Store{
		Cells:     map[string]Cell{"ada": {Text: "2h", Files: "b", Since: later}, "ben": {Text: "1d", Since: later}},
		Standings: map[string]Standing{"ada": {Score: 2, Since: later}},
	}
	for _, pair := range [][2]Store{{one, other}, {other, one}} {
		got := pair[0]
		got.mergeObservations(pair[1])
		if got.Cells["ada"].Files != "a" || got.Cells["ben"].Text != "1d" {
			t.Errorf("the cells are %+v", got.Cells)
		}
		if got.Standings["ada"].Score != 2 || got.Standings["ben"].Score != 3 {
			t.Errorf("the standings are %+v", got.Standings)
		}
	}
}
