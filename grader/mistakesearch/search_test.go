package mistakesearch

import (
	"slices"
	"testing"

	"isrgrade/cases"
)

// distinguishingTraces returns traces that distinguish all of the toy's mistakes.
func distinguishingTraces() []*cases.Trace {
	return []*cases.Trace{toyTrace(1, 2, 3), toyTrace(10), toyTrace(5, 6), toyTrace(4, 200), toyTrace(12, 2), toyTrace(1, 1, 9), toyTrace(11)}
}

func TestBestFindsThePlantedMistakes(t *testing.T) {
	track := toy()
	for _, row := range []struct {
		planted Hypothesis
		why     string
	}{
		{nil, "a right program needs no mistake"},
		{single(addsOne), "one mistake"},
		{Hypothesis{{Entry: keepsLast}, {Entry: aboveTen}}, "two mistakes in independent rules"},
		{Hypothesis{{Entry: noSum}}, "nothing is written"},
	} {
		search := Search{Track: track, Runs: runsOf(track, row.planted, distinguishingTraces()...)}
		if best := search.Best()[0]; best.Key() != row.planted.Key() || !best.Exact() {
			t.Errorf("%s: best is %v, exact %v; want %v",
				row.why, track.IDs(best.Hypothesis), best.Exact(), track.IDs(row.planted))
		}
	}
}

func TestSmallestDropsNeedlessMutations(t *testing.T) {
	track := toy()
	search := Search{Track: track, Runs: runsOf(track, single(addsOne), toyTrace(3), toyTrace(2, 5))} // no sum reaches ten
	scored := search.Score(Hypothesis{{Entry: addsOne}, {Entry: neverLevel}})
	if smallest := search.Smallest(scored); smallest.Key() != single(addsOne).Key() {
		t.Errorf("smallest is %v, want adds-one alone", track.IDs(smallest.Hypothesis))
	}
}

// A search may find a mistake only together with one that explains nothing.
func TestMinimizeDropsNeedlessMutationsAndDuplicates(t *testing.T) {
	track := toy()
	search := Search{Track: track, Runs: runsOf(track, single(addsOne), toyTrace(3), toyTrace(2, 5))} // no sum reaches ten
	found := []ScoredHypothesis{search.Score(Hypothesis{{Entry: addsOne}, {Entry: neverLevel}}), search.Score(single(addsOne))}
	if kept := search.minimize(found); len(kept) != 1 || kept[0].Key() != single(addsOne).Key() {
		t.Errorf("kept %d hypotheses, the first %v; want adds-one alone, once",
			len(kept), track.IDs(kept[0].Hypothesis))
	}
}

func TestSearchUsesDecoysOnlyIfAllowed(t *testing.T) {
	track := toy()
	runs := runsOf(track, single(skipsLarge), distinguishingTraces()...)
	if best := (&Search{Track: track, Runs: runs}).Best()[0]; best.Exact() || best.Has(skipsLarge) {
		t.Errorf("best is %v", track.IDs(best.Hypothesis))
	}
	best := (&Search{Track: track, Runs: runs, Reach: WithDecoy}).Best()[0]
	if !best.Exact() || best.Key() != single(skipsLarge).Key() {
		t.Errorf("best is %v, exact %v; want the decoy", best.Key(), best.Exact())
	}
	if listed := track.WithoutDecoys(best.Hypothesis); len(listed) > 0 {
		t.Errorf("%v has a name", track.IDs(listed))
	}
}

// Two decoys could explain almost any program.
func TestHypothesisHasAtMostOneDecoy(t *testing.T) {
	track := toy()
	planted := Hypothesis{{Entry: skipsLarge}, {Entry: risesAgain}}
	search := Search{Track: track, Reach: WithDecoy, Runs: runsOf(track, planted, append(distinguishingTraces(), toyTrace(1, 200, 3), toyTrace(99, 99, 99, 99, 99, 99, 99, 99, 99, 99, 99))...)}
	if best := search.Best()[0]; best.Has(skipsLarge) && best.Has(risesAgain) || len(best.Hypothesis) == 0 {
		t.Errorf("best is %v", best.Key())
	}
}

func TestCompareLossPenalizesComplexity(t *testing.T) {
	one, two := single(addsOne), Hypothesis{{Entry: addsOne}, {Entry: aboveTen}}
	for _, row := range []struct {
		good, bad ScoredHypothesis
		why       string
	}{
		{
			ScoredHypothesis{Hypothesis: firstEntries(8)}, ScoredHypothesis{Hypothesis: one, loss: tuning.runLoss},
			"an exact hypothesis wins regardless of its size",
		},
		{
			ScoredHypothesis{Hypothesis: two, loss: 100}, ScoredHypothesis{Hypothesis: one, loss: 100 + tuning.runLoss},
			"a run is worth a mistake",
		},
		{
			ScoredHypothesis{Hypothesis: one, loss: 101}, ScoredHypothesis{Hypothesis: two, loss: 100},
			"a line of a long run is not",
		},
		{
			ScoredHypothesis{Hypothesis: two}, ScoredHypothesis{Hypothesis: one, hasDecoy: true},
			"two known mistakes beat a decoy",
		},
		{
			ScoredHypothesis{Hypothesis: one, hasDecoy: true}, ScoredHypothesis{Hypothesis: firstEntries(3)},
			"but not three",
		},
	} {
		if compareLoss(&row.good, &row.bad) >= 0 || compareLoss(&row.bad, &row.good) <= 0 {
			t.Errorf("%s: %+v is not better than %+v", row.why, row.good, row.bad)
		}
	}
}

// Both mistakes affect the first line of every run, so neither explains a line alone.
func TestTwoMistakesThatHideEachOtherAreFound(t *testing.T) {
	track := toy()
	planted := Hypothesis{{Entry: addsOne}, {Entry: risesAgain}}
	track.Entries[risesAgain].IsDecoy, track.Entries[risesAgain].Nameless = false, false
	track.Program = withConstantLevel(track.Program)
	search := Search{Track: track, Runs: runsOf(track, planted, toyTrace(3), toyTrace(7, 7), toyTrace(20))}
	if best := search.Best()[0]; best.Key() != planted.Key() {
		t.Errorf("best is %v, want %v", track.IDs(best.Hypothesis), track.IDs(planted))
	}
}

// withConstantLevel makes risesAgain print level 5 from the start, so that it affects the same line
// as a wrong sum.
func withConstantLevel(program func(Hypothesis) Program) func(Hypothesis) Program {
	return func(h Hypothesis) Program {
		p := program(h).(*toyProgram)
		if h.Has(risesAgain) {
			p.level = func(int64) int64 { return 5 }
		}
		return p
	}
}

func TestMostDiscriminatingMaximizesDistinctOutputs(t *testing.T) {
	track := toy()
	hypotheses := []Hypothesis{nil, single(aboveTen), single(neverLevel)}
	none, two, three := toyTrace(1), toyTrace(10), toyTrace(10, 1) // named by their number of distinct outputs
	answers := track.Answers(new(Cache), hypotheses, []*cases.Trace{none, two, three})
	if got := answers.MostDiscriminating(hypotheses); got != three {
		t.Errorf("%v, want the trace on which all three differ", lengths([]*cases.Trace{got}))
	}
	if got := answers.MostDiscriminating(hypotheses[1:]); got != three {
		t.Error("MostDiscriminating missed the only trace that distinguishes the two hypotheses")
	}
	if got := answers.MostDiscriminating(hypotheses[:1]); got != nil {
		t.Error("MostDiscriminating returned a trace for a single hypothesis")
	}
	if got := track.Answers(new(Cache), hypotheses, []*cases.Trace{none}).MostDiscriminating(hypotheses); got != nil {
		t.Error("MostDiscriminating returned a trace on which all outputs are equal")
	}
}

// Among exact hypotheses, the one with the fewest mistakes in written code comes first, and then
// the one with the higher prior.
func TestLikelierOfTwoExactHypothesesComesFirst(t *testing.T) {
	track := toy()
	for _, row := range []struct {
		trace   *cases.Trace
		planted int
		first   int
		why     string
	}{
		{toyTrace(10), aboveTen, neverLevel, "a missing rule before a wrong one"},
		{toyTrace(0, 1), addsOne, addsOne, "the only explanation"},
		{toyTrace(1), keepsLast, -1, "a right program explains it as well"},
	} {
		search := Search{Track: track, Runs: runsOf(track, single(row.planted), row.trace)}
		best := search.Best()[0]
		if row.first < 0 && len(best.Hypothesis) > 0 || row.first >= 0 && !best.Has(row.first) {
			t.Errorf("%s: first is %v", row.why, track.IDs(best.Hypothesis))
		}
	}
	if track.Prior(single(addsOne)) <= track.Prior(single(keepsLast)) || track.Prior(Hypothesis{{Entry: addsOne}, {Entry: keepsLast}}) != 8 {
		t.Error("the prior of a hypothesis is not the sum of its members' priors")
	}
}

func TestFitDivergence(t *testing.T) {
	trace := toyTrace(1, 2, 3) // 1, 3, 6
	right := []string{"t=0 SUM=1 LEVEL=0", "t=0 SUM=3 LEVEL=0", "t=0 SUM=6 LEVEL=0"}
	for _, row := range []struct {
		run  Observation
		want int
		why  string
	}{
		{Observation{Trace: trace, Printed: right}, noDivergence, "every line"},
		{Observation{Trace: trace, Printed: right[:2]}, 2, "the last line is missing"},
		{Observation{Trace: trace, Printed: right[:2], Cut: true}, noDivergence, "it was cut before the last line"},
		{Observation{Trace: trace, Printed: append(slices.Clone(right), "t=0 SUM=9")}, 3, "one line too many"},
		{Observation{Trace: trace, Printed: append(slices.Clone(right), "t=0 SUM=9"), Cut: true}, 3, "one line too many, and cut"},
		{
			Observation{Trace: trace, Printed: []string{right[0], "t=0 SUM=4 LEVEL=0", right[2]}}, 1,
			"the second line is wrong",
		},
		{Observation{Trace: trace, Printed: nil}, 0, "nothing"},
	} {
		if got := int(computeFit(toy().Program(nil), &row.run).divergence); got != row.want {
			t.Errorf("%s: %d, want %d", row.why, got, row.want)
		}
	}
	search := Search{Track: toy(), Runs: []Observation{{Trace: trace, Printed: right}, {Trace: trace, Printed: []string{right[0], "t=0 SUM=4 LEVEL=0"}}}}
	if scored := search.Score(nil); scored.Explained != 1 || scored.Explains(1) || scored.Exact() {
		t.Errorf("got %+v; want one of two runs", scored)
	}
}

func TestLossGrowsWithEarlierAndLargerErrors(t *testing.T) {
	previous := int32(-1)
	for _, printed := range [][]string{
		{"t=0 SUM=1 LEVEL=0", "t=0 SUM=3 LEVEL=0"},
		{"t=0 SUM=1 LEVEL=0", "t=0 SUM=9 LEVEL=0"},
		{"t=0 SUM=9 LEVEL=0", "t=0 SUM=3 LEVEL=0"},
		{"t=0 SUM=9 LEVEL=9", "t=0 SUM=3 LEVEL=0"},
	} {
		run := Observation{Trace: toyTrace(1, 2), Printed: printed}
		first, again := computeFit(toy().Program(nil), &run), computeFit(toy().Program(nil), &run)
		if first.loss <= previous || again != first {
			t.Errorf("%q: %+v, and when cached %+v; want the same, above %d", printed, first, again, previous)
		}
		previous = first.loss
	}
}

func TestASearchSeesTheRunsThatAreAddedToIt(t *testing.T) {
	track := toy()
	search := Search{Track: track, Runs: runsOf(track, single(keepsLast), toyTrace(4))}
	if best := search.Best()[0]; len(best.Hypothesis) > 0 {
		t.Fatalf("best is %v for a program that was correct so far", track.IDs(best.Hypothesis))
	}
	search.Runs = append(search.Runs, runsOf(track, single(keepsLast), toyTrace(4, 3))...)
	if best := search.Best()[0]; best.Key() != single(keepsLast).Key() {
		t.Errorf("best is %v, want keeps-last", track.IDs(best.Hypothesis))
	}
}

func TestExactAlternativesAddOrReplaceOneMutation(t *testing.T) {
	track := toy()
	likeAddsOne, skips := Mutation{Entry: skipsLarge, Variant: 1}, Mutation{Entry: skipsLarge}
	for _, row := range []struct {
		h      Hypothesis
		traces []*cases.Trace
		want   []Hypothesis
		why    string
	}{
		{single(addsOne), []*cases.Trace{toyTrace(3, 5)}, []Hypothesis{
			{{Entry: addsOne}, {Entry: aboveTen}}, {{Entry: addsOne}, {Entry: neverLevel}}, {{Entry: addsOne}, {Entry: evenOnly}}, {{Entry: addsOne}, {Entry: risesAgain}},
			{likeAddsOne},
		}, "add a level rule, which no sum triggers, or replace the mistake; one rule cannot have two mutations"},
		{single(aboveTen), []*cases.Trace{toyTrace(10, 2)}, []Hypothesis{{{Entry: aboveTen}, skips}}, "add the decoy: no number above 100 occurred"},
		{single(aboveTen), []*cases.Trace{toyTrace(10, 200)}, nil, "a number above 100 occurred and was not skipped"},
		{Hypothesis{{Entry: addsOne}, {Entry: neverLevel}}, []*cases.Trace{toyTrace(3)}, []Hypothesis{
			{{Entry: neverLevel}, likeAddsOne},
			{{Entry: addsOne}, {Entry: aboveTen}}, {{Entry: addsOne}, {Entry: evenOnly}}, {{Entry: addsOne}, {Entry: risesAgain}},
		}, "replace each member in turn"},
	} {
		search := Search{Track: track, Runs: runsOf(track, row.h, row.traces...)}
		got := search.ExactAlternatives(row.h, anyHypothesis)
		same := slices.EqualFunc(got, row.want, func(a, b Hypothesis) bool { return a.Key() == b.Key() })
		if !same {
			t.Errorf("%s: %v, want %v", row.why, got, row.want)
		}
	}
}

func TestHypothesisOperations(t *testing.T) {
	track := toy()
	h := Hypothesis{}.With(Mutation{Entry: aboveTen}).With(Mutation{Entry: addsOne})
	if !slices.Equal(track.IDs(h), []string{"adds-one", "above-ten"}) {
		t.Errorf("%v is not in the order of the entries", track.IDs(h))
	}
	if track.Allows(h, keepsLast) || track.Allows(h, addsOne) || !track.Allows(single(addsOne), neverLevel) {
		t.Error("Allows must accept exactly the entries that replace another rule")
	}
	if !h.SameEntries(Hypothesis{{Entry: addsOne, Variant: 1}, {Entry: aboveTen, Variant: 1}}) ||
		h.SameEntries(single(addsOne)) {
		t.Error("SameEntries must compare entries and ignore variants")
	}
	if (Hypothesis{{Entry: 1, Variant: 11}}).Key() == (Hypothesis{{Entry: 11, Variant: 1}}).Key() {
		t.Error("two hypotheses have the same key")
	}
	if !track.AllStagesBegun(single(skipsLarge)) || track.AllStagesBegun(single(noSum)) || !track.AllStagesBegun(single(neverLevel)) {
		t.Error("Begun must be false exactly for a nameless entry that omits a stage")
	}
	if len(track.Named(Hypothesis{{Entry: noSum}, {Entry: neverLevel}})) != 1 {
		t.Error("a nameless entry is named")
	}
}

// anyHypothesis is a filter that accepts every hypothesis.
func anyHypothesis(Hypothesis) bool { return true }
