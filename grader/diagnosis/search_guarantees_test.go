package diagnosis

import (
	"slices"
	"testing"
)

// independent returns so many mistakes, each of which shows in a dial of its own, at a
// number of its own.
func independent(count int) *Track {
	turns := make([][]turn, count)
	for i := range turns {
		turns[i] = []turn{{at: int64(i), dial: i, by: 1}}
	}
	return dialTrack(make([]Entry, count), turns)
}

// firstEntries is the hypothesis of so many entries, the first ones.
func firstEntries(count int) Hypothesis {
	h := make(Hypothesis, count)
	for i := range h {
		h[i].Entry = i
	}
	return h
}

// docs/diagnosis.md: "Up to eight mistakes at once are found." A program of which half is not
// written makes seven, and one more in what is.
func TestSearchFindsUpToEightMistakes(t *testing.T) {
	const limit = 8
	track := independent(limit + 1)
	all := tracePerNumber(0, 1, 2, 3, 4, 5, 6, 7, 8)
	eight := Search{Track: track, Runs: runsOf(track, firstEntries(limit), all...)}
	if best := eight.Best()[0]; !best.Exact() || best.Key() != firstEntries(limit).Key() {
		t.Errorf("eight mistakes: best is %v, exact %v", best.Set, best.Exact())
	}
	nine := Search{Track: track, Runs: runsOf(track, firstEntries(limit+1), all...)}
	if best := nine.Best()[0]; best.Exact() || len(best.Set) != limit {
		t.Errorf("nine mistakes: best is %v, exact %v", best.Set, best.Exact())
	}
}

func TestPriorOrdersMistakesWithTheSameOutput(t *testing.T) {
	same := []turn{{at: 1, by: 1}}
	track := dialTrack([]Entry{{ID: "seldom", Often: 2}, {ID: "often", Often: 5}, {ID: "never", Often: 0}}, [][]turn{same, same, same})
	search := Search{Track: track, Runs: runsOf(track, single(0), dialTrace(1))}
	var order []string
	for _, e := range search.Best() {
		order = append(order, track.IDs(e.Set)...)
	}
	if !slices.Equal(order, []string{"often", "seldom", "never"}) {
		t.Errorf("they stand as %v", order)
	}
}

// A mistake may say the same of a program as that a stage is not begun. It has a name
// and tells more, however often beginners come by.
func TestMistakeIsPreferredToABlankStageWithTheSameOutput(t *testing.T) {
	same := []turn{{at: 1, by: 1}}
	track := dialTrack([]Entry{
		{ID: "1-sum", Unwritten: "1-sum", Nameless: true, Often: 9},
		{ID: "never-adds", Unwritten: "1-sum"},
	}, [][]turn{same, same})
	search := Search{Track: track, Runs: runsOf(track, single(0), dialTrace(1))}
	if best := search.Best(); len(best) != 2 || best[0].Key() != single(1).Key() {
		t.Errorf("%d hypotheses, the first %v; want never-adds before 1-sum", len(best), track.IDs(best[0].Set))
	}
}

// Each of ten mistakes needs one of two others beside it, of which no other does: twenty
// hypotheses explain everything, and no two with different first members have one in common.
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
		t.Errorf("%d hypotheses are given, want %d", len(best), 2*pairs)
	}
	for _, e := range best {
		if !e.Exact() || len(e.Set) != 2 {
			t.Errorf("%v is given, exact %v", e.Set, e.Exact())
		}
	}
}

// Sixteen others look as good as the last but one, which a search in the order of the
// entries therefore does not go on with; it explains everything with the last all the same.
func TestSearchFindsAnAlternativeByExchangingOneMutation(t *testing.T) {
	fits, repairs := 16, 17
	turns := [][]turn{{{at: 0, by: 1}, {at: 2, dial: 2, by: 1}}}
	for i := range int64(15) {
		turns = append(turns, []turn{{at: 0, by: 1}, {at: 2, dial: 2, by: i + 2}})
	}
	turns = append(turns, turns[0], []turn{{at: 1, dial: 1, by: 1}, {at: 2, dial: 2, by: -1}})
	track := dialTrack(make([]Entry, len(turns)), turns)
	search := Search{Track: track, Runs: runsOf(track, Hypothesis{{Entry: 0}, {Entry: repairs}}, tracePerNumber(0, 0, 1, 1, 2)...)}
	var given []string
	for _, e := range search.Best() {
		given = append(given, e.Key())
	}
	want := []string{Hypothesis{{Entry: 0}, {Entry: repairs}}.Key(), Hypothesis{{Entry: fits}, {Entry: repairs}}.Key()}
	if !slices.Equal(given, want) {
		t.Errorf("given are %q, want %q", given, want)
	}
}

// The first runs that are wrong may be beyond all mistakes.
func TestSearchFindsAMistakeAfterManyUnexplainedRuns(t *testing.T) {
	track := independent(1)
	var runs []Run
	for range 10 {
		runs = append(runs, Run{Trace: dialTrace(9), Printed: []string{"nonsense"}})
	}
	search := Search{Track: track, Runs: append(runs, runsOf(track, single(0), tracePerNumber(0, 0)...)...)}
	if best := search.Best()[0]; best.Key() != single(0).Key() || best.Explained != 2 {
		t.Errorf("best is %v, which explains %d runs; want the mistake, which explains two", best.Set, best.Explained)
	}
}

// Sixteen mistakes that look like one of the two made explain more than that one does,
// and the other stands beside each of them: only without it in their company is the
// true pair found.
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
		t.Errorf("best is %v, exact %v; want the two that are made", best.Set, best.Exact())
	}
}

// The first of the two mistakes explains what is wrong and breaks what is right; the second
// mends that, and explains nothing.
func TestSearchFindsAMistakeThatAnotherPartlyMasks(t *testing.T) {
	track := dialTrack(make([]Entry, 2), [][]turn{
		{{at: 0, by: 1}, {at: 1, dial: 1, by: 1}},
		{{at: 0, by: -1}},
	})
	search := Search{Track: track, Runs: runsOf(track, firstEntries(2), tracePerNumber(0, 0, 0, 1)...)}
	if best := search.Best()[0]; !best.Exact() {
		t.Errorf("best is %v, which explains %d of 4 runs; want both mistakes", best.Set, best.Explained)
	}
}

// That nothing of a stage is there explains more runs than any one or two of the four
// mistakes in it, but not all.
func TestSearchFindsMistakesThatResembleABlankStage(t *testing.T) {
	const mistakes = 4
	var nothingThere []turn
	turns := make([][]turn, mistakes)
	for i := range turns {
		shown := turn{at: int64(i), dial: i, by: 1}
		nothingThere = append(nothingThere, shown)
		turns[i] = []turn{shown, {at: mistakes, dial: i, by: 1}}
	}
	entries := make([]Entry, mistakes+1)
	entries[mistakes] = Entry{ID: "1-sum", Unwritten: "1-sum", Nameless: true}
	track := dialTrack(entries, append(turns, nothingThere))
	search := Search{Track: track, Runs: runsOf(track, firstEntries(mistakes), tracePerNumber(0, 1, 2, 3, mistakes)...)}
	if best := search.Best()[0]; best.Key() != firstEntries(mistakes).Key() {
		t.Errorf("best is %v, exact %v; want the four mistakes", best.Set, best.Exact())
	}
}

func TestSearchFindsAMistakeInAnyOneOfThirtyRuns(t *testing.T) {
	track := independent(1)
	for at := range 30 {
		runs := slices.Repeat([]Run{{Trace: dialTrace(9), Printed: []string{"nonsense"}}}, 30)
		runs[at] = runsOf(track, single(0), dialTrace(0))[0]
		if best := (&Search{Track: track, Runs: runs}).Best()[0]; !best.Has(0) {
			t.Errorf("it is not found in run %d", at)
		}
	}
}

// Who has a mistake in a stage has begun it.
func TestMissingRuleCountsAsWrittenIfItsStageHasAMistake(t *testing.T) {
	track := &Track{Entries: []Entry{{Stage: "1", Unwritten: "1"}, {Stage: "1"}, {Stage: "2"}}}
	if same, other := track.Written(firstEntries(2)), track.Written(Hypothesis{{Entry: 0}, {Entry: 2}}); same != 2 || other != 1 {
		t.Errorf("%d members are written with a mistake of its stage, %d with one of another; want 2 and 1", same, other)
	}
}
