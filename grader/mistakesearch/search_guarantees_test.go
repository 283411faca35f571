package mistakesearch

import (
	"slices"
	"testing"
)

// independentTrack returns a track of count mistakes. Mistake i changes only dial i, on the number
// i.
func independentTrack(count int) *Track {
	turns := make([][]turn, count)
	for i := range turns {
		turns[i] = []turn{{at: int64(i), dial: i, by: 1}}
	}
	return dialTrack(make([]Entry, count), turns)
}

// firstEntries returns the hypothesis of the first count entries.
func firstEntries(count int) Hypothesis {
	h := make(Hypothesis, count)
	for i := range h {
		h[i].Entry = i
	}
	return h
}

// docs/students/diagnosis.md: "Up to eight mistakes at once are found." A half-written program has seven for
// its missing rules, and may have one more in the written part.
func TestSearchFindsUpToEightMistakes(t *testing.T) {
	const limit = 8
	track := independentTrack(limit + 1)
	all := tracePerNumber(0, 1, 2, 3, 4, 5, 6, 7, 8)
	eight := Search{Track: track, Runs: runsOf(track, firstEntries(limit), all...)}
	if best := eight.Best()[0]; !best.Exact() || best.Key() != firstEntries(limit).Key() {
		t.Errorf("eight mistakes: best is %v, exact %v", best.Hypothesis, best.Exact())
	}
	nine := Search{Track: track, Runs: runsOf(track, firstEntries(limit+1), all...)}
	if best := nine.Best()[0]; best.Exact() || len(best.Hypothesis) != limit {
		t.Errorf("nine mistakes: best is %v, exact %v", best.Hypothesis, best.Exact())
	}
}

func TestPriorOrdersMistakesWithTheSameOutput(t *testing.T) {
	same := []turn{{at: 1, by: 1}}
	entries := []Entry{{ID: "seldom", Prior: 2}, {ID: "often", Prior: 5}, {ID: "never", Prior: 0}}
	track := dialTrack(entries, [][]turn{same, same, same})
	search := Search{Track: track, Runs: runsOf(track, single(0), dialTrace(1))}
	var order []string
	for _, e := range search.Best() {
		order = append(order, track.IDs(e.Hypothesis)...)
	}
	if !slices.Equal(order, []string{"often", "seldom", "never"}) {
		t.Errorf("the order is %v", order)
	}
}

// A mistake can have the same output as a missing stage. The mistake is more informative, so it
// wins even if the missing stage has the higher prior.
func TestMistakeIsPreferredToABlankStageWithTheSameOutput(t *testing.T) {
	same := []turn{{at: 1, by: 1}}
	track := dialTrack([]Entry{
		{ID: "1-sum", Unwritten: "1-sum", Nameless: true, Prior: 9},
		{ID: "never-adds", Unwritten: "1-sum"},
	}, [][]turn{same, same})
	search := Search{Track: track, Runs: runsOf(track, single(0), dialTrace(1))}
	if best := search.Best(); len(best) != 2 || best[0].Key() != single(1).Key() {
		t.Errorf("%d hypotheses, the first %v; want never-adds before 1-sum", len(best), track.IDs(best[0].Hypothesis))
	}
}

// Each of ten mistakes is exact only together with one of its own two partners. That makes twenty
// exact hypotheses, and those with different first members are disjoint.
func TestSearchReturnsAllSmallestExactHypotheses(t *testing.T) {
	const pairs = 10
	turns := make([][]turn, 3*pairs)
	for i := range int64(pairs) {
		turns[i] = []turn{{at: 0, dial: 0, by: 1}, {at: 2, dial: 2, by: i + 1}}
		partner := []turn{{at: 1, dial: 1, by: 1}, {at: 2, dial: 2, by: -i - 1}}
		turns[pairs+2*i], turns[pairs+2*i+1] = partner, partner
	}
	track := dialTrack(make([]Entry, len(turns)), turns)
	search := Search{Track: track, Runs: runsOf(track, Hypothesis{{Entry: 0}, {Entry: pairs}}, tracePerNumber(0, 0, 1, 1, 2)...)}
	best := search.Best()
	if len(best) != 2*pairs {
		t.Errorf("got %d hypotheses, want %d", len(best), 2*pairs)
	}
	for _, e := range best {
		if !e.Exact() || len(e.Hypothesis) != 2 {
			t.Errorf("got %v, exact %v", e.Hypothesis, e.Exact())
		}
	}
}

// Sixteen earlier entries score as well as the second to last, so a search in entry order does not
// extend it. Yet it is exact together with the last entry.
func TestSearchFindsAnAlternativeByExchangingOneMutation(t *testing.T) {
	fits, repairs := 16, 17
	turns := [][]turn{{{at: 0, by: 1}, {at: 2, dial: 2, by: 1}}}
	for i := range int64(15) {
		turns = append(turns, []turn{{at: 0, by: 1}, {at: 2, dial: 2, by: i + 2}})
	}
	turns = append(turns, turns[0], []turn{{at: 1, dial: 1, by: 1}, {at: 2, dial: 2, by: -1}})
	track := dialTrack(make([]Entry, len(turns)), turns)
	search := Search{Track: track, Runs: runsOf(track, Hypothesis{{Entry: 0}, {Entry: repairs}}, tracePerNumber(0, 0, 1, 1, 2)...)}
	var got []string
	for _, e := range search.Best() {
		got = append(got, e.Key())
	}
	want := []string{Hypothesis{{Entry: 0}, {Entry: repairs}}.Key(), Hypothesis{{Entry: fits}, {Entry: repairs}}.Key()}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// No mistake may explain the first failing runs.
func TestSearchFindsAMistakeAfterManyUnexplainedRuns(t *testing.T) {
	track := independentTrack(1)
	var runs []Observation
	for range 10 {
		runs = append(runs, Observation{Trace: dialTrace(9), Printed: []string{"nonsense"}})
	}
	search := Search{Track: track, Runs: append(runs, runsOf(track, single(0), tracePerNumber(0, 0)...)...)}
	if best := search.Best()[0]; best.Key() != single(0).Key() || best.Explained != 2 {
		t.Errorf("best is %v, which explains %d runs; want the mistake, which explains two",
			best.Hypothesis, best.Explained)
	}
}

// Sixteen look-alikes each explain more than one of the two planted mistakes, and the other planted
// mistake combines with each of them. The search finds the true pair only by dropping the
// look-alike.
func TestSearchDropsALookAlikeForAnExactPair(t *testing.T) {
	const alike = 16
	turns := make([][]turn, alike, alike+2)
	for i := range turns {
		turns[i] = []turn{{at: 0, by: 1}, {at: 2, dial: 2, by: int64(i + 2)}}
	}
	first := []turn{{at: 1, dial: 1, by: 1}, {at: 3, dial: 3, by: -1}}
	second := []turn{{at: 0, by: 1}, {at: 2, dial: 2, by: 1}, {at: 3, dial: 3, by: 1}}
	planted := Hypothesis{{Entry: alike}, {Entry: alike + 1}}
	track := dialTrack(make([]Entry, alike+2), append(turns, first, second))
	search := Search{Track: track, Runs: runsOf(track, planted, tracePerNumber(0, 0, 0, 1, 1, 1, 2, 3, 3)...)}
	if best := search.Best()[0]; best.Key() != planted.Key() || !best.Exact() {
		t.Errorf("best is %v, exact %v; want the two planted mistakes", best.Hypothesis, best.Exact())
	}
}

// The first mistake explains the wrong runs but breaks the correct ones. The second repairs those,
// and explains nothing by itself.
func TestSearchFindsAMistakeThatAnotherPartlyMasks(t *testing.T) {
	track := dialTrack(make([]Entry, 2), [][]turn{
		{{at: 0, by: 1}, {at: 1, dial: 1, by: 1}},
		{{at: 0, by: -1}},
	})
	search := Search{Track: track, Runs: runsOf(track, firstEntries(2), tracePerNumber(0, 0, 0, 1)...)}
	if best := search.Best()[0]; !best.Exact() {
		t.Errorf("best is %v, which explains %d of 4 runs; want both mistakes", best.Hypothesis, best.Explained)
	}
}

// A missing stage explains more runs than any one or two of the four mistakes in that stage, but
// not all runs.
func TestSearchFindsMistakesThatResembleABlankStage(t *testing.T) {
	const mistakes = 4
	var blankStage []turn
	turns := make([][]turn, mistakes)
	for i := range turns {
		shown := turn{at: int64(i), dial: i, by: 1}
		blankStage = append(blankStage, shown)
		turns[i] = []turn{shown, {at: mistakes, dial: i, by: 1}}
	}
	entries := make([]Entry, mistakes+1)
	entries[mistakes] = Entry{ID: "1-sum", Unwritten: "1-sum", Nameless: true}
	track := dialTrack(entries, append(turns, blankStage))
	search := Search{Track: track, Runs: runsOf(track, firstEntries(mistakes), tracePerNumber(0, 1, 2, 3, mistakes)...)}
	if best := search.Best()[0]; best.Key() != firstEntries(mistakes).Key() {
		t.Errorf("best is %v, exact %v; want the four mistakes", best.Hypothesis, best.Exact())
	}
}

func TestSearchFindsAMistakeInAnyOneOfThirtyRuns(t *testing.T) {
	track := independentTrack(1)
	for at := range 30 {
		runs := slices.Repeat([]Observation{{Trace: dialTrace(9), Printed: []string{"nonsense"}}}, 30)
		runs[at] = runsOf(track, single(0), dialTrace(0))[0]
		if best := (&Search{Track: track, Runs: runs}).Best()[0]; !best.Has(0) {
			t.Errorf("it is not found in run %d", at)
		}
	}
}

// A stage that contains a mistake has been begun.
func TestMissingRuleCountsAsWrittenIfItsStageHasAMistake(t *testing.T) {
	track := &Track{Entries: []Entry{{Stage: "1", Unwritten: "1"}, {Stage: "1"}, {Stage: "2"}}}
	if same, other := track.CountWrittenFaults(firstEntries(2)), track.CountWrittenFaults(Hypothesis{{Entry: 0}, {Entry: 2}}); same != 2 || other != 1 {
		t.Errorf("%d members are written with a mistake of its stage, %d with one of another; want 2 and 1", same, other)
	}
}
