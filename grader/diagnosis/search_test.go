package diagnosis

import (
	"slices"
	"testing"

	"isrgrade/cases"
)

// distinguishingTraces are traces on which all of the toy's mistakes differ.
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
		{Hypothesis{{Entry: keepsLast}, {Entry: aboveTen}}, "two at once, in rules that do not touch"},
		{Hypothesis{{Entry: noSum}}, "nothing is written"},
	} {
		search := Search{Track: track, Runs: runsOf(track, row.planted, distinguishingTraces()...)}
		if best := search.Best()[0]; best.Key() != row.planted.Key() || !best.Exact() {
			t.Errorf("%s: best is %v, exact %v; want %v", row.why, track.IDs(best.Set), best.Exact(), track.IDs(row.planted))
		}
	}
}

func TestSmallestDropsNeedlessMutations(t *testing.T) {
	track := toy()
	search := Search{Track: track, Runs: runsOf(track, single(addsOne), toyTrace(3), toyTrace(2, 5))} // no sum comes to ten
	scored := search.Score(Hypothesis{{Entry: addsOne}, {Entry: neverLevel}})
	if smallest := search.Smallest(scored); smallest.Key() != single(addsOne).Key() {
		t.Errorf("smallest is %v, want adds-one alone", track.IDs(smallest.Set))
	}
}

// A search may find a mistake only together with one that explains nothing.
func TestMinimizeDropsNeedlessMutationsAndDuplicates(t *testing.T) {
	track := toy()
	search := Search{Track: track, Runs: runsOf(track, single(addsOne), toyTrace(3), toyTrace(2, 5))} // no sum comes to ten
	found := []ScoredHypothesis{search.Score(Hypothesis{{Entry: addsOne}, {Entry: neverLevel}}), search.Score(single(addsOne))}
	if kept := search.minimize(found); len(kept) != 1 || kept[0].Key() != single(addsOne).Key() {
		t.Errorf("kept %d hypotheses, the first %v; want adds-one alone, once", len(kept), track.IDs(kept[0].Set))
	}
}

func TestSearchUsesDecoysOnlyIfAllowed(t *testing.T) {
	track := toy()
	runs := runsOf(track, single(skipsLarge), distinguishingTraces()...)
	if best := (&Search{Track: track, Runs: runs}).Best()[0]; best.Exact() || best.Has(skipsLarge) {
		t.Errorf("best is %v", track.IDs(best.Set))
	}
	best := (&Search{Track: track, Runs: runs, Reach: WithDecoy}).Best()[0]
	if !best.Exact() || best.Key() != single(skipsLarge).Key() {
		t.Errorf("best is %v, exact %v; want the decoy", best.Key(), best.Exact())
	}
	if listed := track.WithoutDecoys(best.Set); len(listed) > 0 {
		t.Errorf("%v has a name", track.IDs(listed))
	}
}

// With two of them almost any program could be explained.
func TestHypothesisHasAtMostOneDecoy(t *testing.T) {
	track := toy()
	planted := Hypothesis{{Entry: skipsLarge}, {Entry: risesAgain}}
	search := Search{Track: track, Reach: WithDecoy, Runs: runsOf(track, planted, append(distinguishingTraces(), toyTrace(1, 200, 3), toyTrace(99, 99, 99, 99, 99, 99, 99, 99, 99, 99, 99))...)}
	if best := search.Best()[0]; best.Has(skipsLarge) && best.Has(risesAgain) || len(best.Set) == 0 {
		t.Errorf("best is %v", best.Key())
	}
}

func TestCompareLossPenalizesComplexity(t *testing.T) {
	one, two := single(addsOne), Hypothesis{{Entry: addsOne}, {Entry: aboveTen}}
	for _, row := range []struct {
		good, bad ScoredHypothesis
		why       string
	}{
		{ScoredHypothesis{Set: firstEntries(8)}, ScoredHypothesis{Set: one, loss: tuning.runLoss}, "to explain everything is worth any number of mistakes"},
		{ScoredHypothesis{Set: two, loss: 100}, ScoredHypothesis{Set: one, loss: 100 + tuning.runLoss}, "a run is worth a mistake"},
		{ScoredHypothesis{Set: one, loss: 101}, ScoredHypothesis{Set: two, loss: 100}, "a line of a long run is not"},
		{ScoredHypothesis{Set: two}, ScoredHypothesis{Set: one, hasDecoy: true}, "two known mistakes before a rule that nobody writes"},
		{ScoredHypothesis{Set: one, hasDecoy: true}, ScoredHypothesis{Set: firstEntries(3)}, "but not three"},
	} {
		if compareLoss(&row.good, &row.bad) >= 0 || compareLoss(&row.bad, &row.good) <= 0 {
			t.Errorf("%s: %+v is not better than %+v", row.why, row.good, row.bad)
		}
	}
}

// In the first line of every run both are to be seen, and neither alone brings it further.
func TestTwoMistakesThatHideEachOtherAreFound(t *testing.T) {
	track := toy()
	planted := Hypothesis{{Entry: addsOne}, {Entry: risesAgain}}
	track.Entries[risesAgain].Unlisted, track.Entries[risesAgain].Nameless = false, false
	track.Program = hiding(track.Program)
	search := Search{Track: track, Runs: runsOf(track, planted, toyTrace(3), toyTrace(7, 7), toyTrace(20))}
	if best := search.Best()[0]; best.Key() != planted.Key() {
		t.Errorf("best is %v, want %v", track.IDs(best.Set), track.IDs(planted))
	}
}

// hiding returns programs whose level is 5 from the start where the level rises again, and
// whose sum is seen in the same line.
func hiding(program func(Hypothesis) Program) func(Hypothesis) Program {
	return func(h Hypothesis) Program {
		p := program(h).(*toyProgram)
		if h.Has(risesAgain) {
			p.level = func(int64) int64 { return 5 }
		}
		return p
	}
}

func TestDivisiveMaximizesDistinctOutputs(t *testing.T) {
	track := toy()
	hypotheses := []Hypothesis{nil, single(aboveTen), single(neverLevel)}
	none, two, three := toyTrace(1), toyTrace(10), toyTrace(10, 1) // so many answers
	answers := track.Answers(new(Cache), hypotheses, []*cases.Trace{none, two, three})
	if got := answers.Divisive(hypotheses); got != three {
		t.Errorf("%v, want the trace on which all three differ", lengths([]*cases.Trace{got}))
	}
	if got := answers.Divisive(hypotheses[1:]); got != three {
		t.Error("two that differ on one trace alone are not told apart by it")
	}
	if got := answers.Divisive(hypotheses[:1]); got != nil {
		t.Error("one hypothesis is told apart from itself")
	}
	if got := track.Answers(new(Cache), hypotheses, []*cases.Trace{none}).Divisive(hypotheses); got != nil {
		t.Error("a trace on which all print the same divides them")
	}
}

// Of hypotheses that explain everything the one that says least of what is written is
// believed, and then the one that is met more often.
func TestLikelierOfTwoExactHypothesesComesFirst(t *testing.T) {
	track := toy()
	for _, row := range []struct {
		trace   *cases.Trace
		planted int
		first   int
		why     string
	}{
		{toyTrace(10), aboveTen, neverLevel, "a rule that is not written, before one that is written wrongly"},
		{toyTrace(0, 1), addsOne, addsOne, "alone it explains this"},
		{toyTrace(1), keepsLast, -1, "a right program explains it as well"},
	} {
		search := Search{Track: track, Runs: runsOf(track, single(row.planted), row.trace)}
		best := search.Best()[0]
		if row.first < 0 && len(best.Set) > 0 || row.first >= 0 && !best.Has(row.first) {
			t.Errorf("%s: first is %v", row.why, track.IDs(best.Set))
		}
	}
	if track.Prior(single(addsOne)) <= track.Prior(single(keepsLast)) || track.Prior(Hypothesis{{Entry: addsOne}, {Entry: keepsLast}}) != 8 {
		t.Error("how often a hypothesis is met is not the sum of its members")
	}
}

func TestFitDivergence(t *testing.T) {
	trace := toyTrace(1, 2, 3) // 1, 3, 6
	right := []string{"t=0 SUM=1 LEVEL=0", "t=0 SUM=3 LEVEL=0", "t=0 SUM=6 LEVEL=0"}
	for _, row := range []struct {
		run  Run
		want int
		why  string
	}{
		{Run{Trace: trace, Printed: right}, noDivergence, "every line"},
		{Run{Trace: trace, Printed: right[:2]}, 2, "the last line is missing"},
		{Run{Trace: trace, Printed: right[:2], Cut: true}, noDivergence, "it was cut before the last line"},
		{Run{Trace: trace, Printed: append(slices.Clone(right), "t=0 SUM=9")}, 3, "one line too many"},
		{Run{Trace: trace, Printed: append(slices.Clone(right), "t=0 SUM=9"), Cut: true}, 3, "one line too many, and cut"},
		{Run{Trace: trace, Printed: []string{right[0], "t=0 SUM=4 LEVEL=0", right[2]}}, 1, "the second line is wrong"},
		{Run{Trace: trace, Printed: nil}, 0, "nothing"},
	} {
		if got := int(computeFit(toy().Program(nil), &row.run).divergence); got != row.want {
			t.Errorf("%s: %d, want %d", row.why, got, row.want)
		}
	}
	search := Search{Track: toy(), Runs: []Run{{Trace: trace, Printed: right}, {Trace: trace, Printed: []string{right[0], "t=0 SUM=4 LEVEL=0"}}}}
	if scored := search.Score(nil); scored.Explained != 1 || scored.Explains(1) || scored.Exact() {
		t.Errorf("held %+v; want one of two runs", scored)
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
		run := Run{Trace: toyTrace(1, 2), Printed: printed}
		first, again := computeFit(toy().Program(nil), &run), computeFit(toy().Program(nil), &run)
		if first.loss <= previous || again != first {
			t.Errorf("%q: %+v, and from memory %+v; want the same, above %d", printed, first, again, previous)
		}
		previous = first.loss
	}
}

// A further run is evidence for a search that has answered already.
func TestASearchSeesTheRunsThatAreAddedToIt(t *testing.T) {
	track := toy()
	search := Search{Track: track, Runs: runsOf(track, single(keepsLast), toyTrace(4))}
	if best := search.Best()[0]; len(best.Set) > 0 {
		t.Fatalf("%v of a program that was right so far", track.IDs(best.Set))
	}
	search.Runs = append(search.Runs, runsOf(track, single(keepsLast), toyTrace(4, 3))...)
	if best := search.Best()[0]; best.Key() != single(keepsLast).Key() {
		t.Errorf("best is %v, want keeps-last", track.IDs(best.Set))
	}
}

func TestExactAlternativesAddOrReplaceOneMutation(t *testing.T) {
	track := toy()
	likeAddsOne, skips := Mutation{Entry: skipsLarge, Way: 1}, Mutation{Entry: skipsLarge}
	for _, row := range []struct {
		h      Hypothesis
		traces []*cases.Trace
		want   []Hypothesis
		why    string
	}{
		{single(addsOne), []*cases.Trace{toyTrace(3, 5)}, []Hypothesis{
			{{Entry: addsOne}, {Entry: aboveTen}}, {{Entry: addsOne}, {Entry: neverLevel}}, {{Entry: addsOne}, {Entry: evenOnly}}, {{Entry: addsOne}, {Entry: risesAgain}},
			{likeAddsOne},
		}, "beside it a rule of the level, which no sum comes to, or one in its place; beside it there is no room in the same rule"},
		{single(aboveTen), []*cases.Trace{toyTrace(10, 2)}, []Hypothesis{{{Entry: aboveTen}, skips}}, "beside all: no number above 100 was added"},
		{single(aboveTen), []*cases.Trace{toyTrace(10, 200)}, nil, "one was added, and not skipped"},
		{Hypothesis{{Entry: addsOne}, {Entry: neverLevel}}, []*cases.Trace{toyTrace(3)}, []Hypothesis{
			{{Entry: neverLevel}, likeAddsOne},
			{{Entry: addsOne}, {Entry: aboveTen}}, {{Entry: addsOne}, {Entry: evenOnly}}, {{Entry: addsOne}, {Entry: risesAgain}},
		}, "in the place of each member, while the other stays"},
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
		t.Error("what can be made beside a hypothesis is not what replaces another rule")
	}
	if !h.SameEntries(Hypothesis{{Entry: addsOne, Way: 1}, {Entry: aboveTen, Way: 1}}) || h.SameEntries(single(addsOne)) {
		t.Error("hypotheses are told apart by the variants of writing")
	}
	if (Hypothesis{{Entry: 1, Way: 11}}).Key() == (Hypothesis{{Entry: 11, Way: 1}}).Key() {
		t.Error("two hypotheses have the same key")
	}
	if !track.Begun(single(skipsLarge)) || track.Begun(single(noSum)) || !track.Begun(single(neverLevel)) {
		t.Error("not begun is what has no name and stands for a stage")
	}
	if len(track.Named(Hypothesis{{Entry: noSum}, {Entry: neverLevel}})) != 1 {
		t.Error("a nameless entry is named")
	}
}

// anyHypothesis says of each alternative that it is worthwhile.
func anyHypothesis(Hypothesis) bool { return true }
