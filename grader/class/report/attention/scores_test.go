package attention

import (
	"fmt"
	"strings"
	"testing"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/review/hold"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
)

func TestWhichScoreIsAskedAboutAsZeroLowOrCostly(t *testing.T) {
	for _, test := range []struct {
		name                 string
		measured             result.Points
		cause, costly        string
		isSet                bool
		asLow, asCostlyFault string
	}{
		{"a zero", 0, "it crashes", "", false, decision.KeyZero, ""},
		{"a zero without a cause", 0, "", "", false, "", ""},
		{"a low score", 1000, "", "a typo", false, decision.KeyCostlyFault, ""},
		{"points replace it", 1000, "", "a typo", true, "", ""},
		{"a costly fault", 6000, "", "a typo", false, "", decision.KeyCostlyFault},
		{"points make up for it", 6000, "", "a typo", true, "", ""},
		{"a deduction takes everything", 6000, "a deduction", "", false, decision.KeyZeroByDeduction, ""},
	} {
		s := summary.Summary{
			Program:   "a.c",
			Score:     test.measured,
			MaxScore:  10000,
			Cause:     test.cause,
			PointsSet: test.isSet,
		}
		s.CostlyFault.Cause = test.costly
		keyOf := func(asked []Question) string { return append(asked, Question{})[0].key }
		r := StudentRecord{Result: &s}
		low, costly := keyOf(askLowScore(r)), keyOf(askCostlyFault(r))
		if low != test.asLow || costly != test.asCostlyFault {
			t.Errorf("%s: asks %q and %q", test.name, low, costly)
		}
	}
}

func TestPointsMustIncludeADeductionThatIsGivenOrDue(t *testing.T) {
	for _, test := range []struct {
		name   string
		record StudentRecord
		want   bool
	}{
		{"on time", StudentRecord{}, false},
		{"late", StudentRecord{Status: decision.Status{Late: late.FromCell("1 day")}}, true},
		{"a deduction", StudentRecord{Decision: &decision.Decision{Deduct: new(result.Points(500))}}, true},
		{"another decision", StudentRecord{Decision: &decision.Decision{}}, false},
	} {
		if got := test.record.askForPoints("", "")[0].Offer.ReplacesDeduction; got != test.want {
			t.Errorf("%s: got %t", test.name, got)
		}
	}
}

func TestWhatIsSaidOfAClassAsAWhole(t *testing.T) {
	for _, test := range []struct {
		count               int // of the four students, those with an executable, another track and a pinned commit
		accepted            string
		names, warns, lists bool
	}{{0, "", false, false, false}, {1, "", true, false, false}, {2, "", false, false, true},
		{3, "", false, true, true}, {3, "produce", false, false, true}, {4, "", false, true, false}} {
		class := Index{Notices: hold.Notices{AcceptedTrack: test.accepted, Versions: map[string]students.Version{}}}
		for i := range 4 {
			s := summary.Summary{ID: fmt.Sprint(i), Language: "C", Prebuilt: i < test.count}
			if s.Prebuilt {
				s.AlsoTrack = "produce"
			}
			class.Summaries = append(class.Summaries, s)
			class.Notices.Versions[s.ID] = students.Version{Commit: "c0ffee", IsPinned: s.Prebuilt}
		}
		got := strings.Join(append(class.Remarks(), class.otherTrackWarning()...), "\n")
		if strings.Contains(got, "an executable") != test.names || strings.Contains(got, "exercise") != test.warns ||
			strings.Contains(got, "have not done so") != test.lists {
			t.Errorf("%+v: got %q", test, got)
		}
	}
}

func TestWhichStudentsOfARunHaveNoResultOrNoUseForTheirDecision(t *testing.T) {
	five := new(result.Points(500))
	m := manifest.Manifest{
		Submissions: []students.Student{{ID: "ada", Program: "a.c"}, {ID: "ben", Program: "b.c"}},
		Ungraded:    []string{"ada"},
	}
	store := decision.Store{}.Clone()
	decided := map[string]decision.Adjustment{"ben": {Deduct: five}, "cy": {Deduct: five}, "dan": {Note: "ill"}}
	for id, set := range decided {
		store.Add(decision.Record{Kind: decision.Commanded, Student: students.Student{ID: id}, Adjustment: set})
	}
	got := IndexOf(m, store, nil).Notices
	if fmt.Sprint(got.WithoutResult) != "[ada]" || len(got.UnusedDecisions) != 1 || got.UnusedDecisions[0].ID != "cy" ||
		got.Entries != nil {
		t.Errorf("got %+v", got)
	}
	m.Ungraded = nil
	elsewhere := 0
	for index := 1; index <= 2; index++ {
		m.Shard = manifest.Shard{Index: index, Count: 2}
		elsewhere += len(IndexOf(m, decision.Store{}.Clone(), nil).Notices.WithoutResult)
	}
	if elsewhere != len(m.Submissions) {
		t.Errorf("two shards lack %d results; want each in one", elsewhere)
	}
}
