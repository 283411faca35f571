package locate

import (
	"slices"
	"testing"

	"isrgrade/runner/source/sourceedit"
)

func TestEachEditIsTriedOnceWheneverSharingTurnsOff(t *testing.T) {
	for offInRound := range rounds + 1 {
		source := &textSource{files: sources{"a": "1\n", "b": "1\n"}, syntax: sourceedit.C()}
		source.shared = sharing{alone: map[edit]bool{}, nextAlone: map[edit]int{}}
		var want []int
		for rank := range sourceedit.RankUnlikely + 1 {
			e := edit{ID: rank, File: "a"}
			source.edits = append(source.edits, rankedEdit{edit: e, rank: rank})
			source.shared.alone[e] = true
			want = append(want, rank)
		}
		// The search for single edits takes turns with those for pairs.
		bases := [][]edit{nil, {{ID: 8, File: "b"}}, {{ID: 9, File: "b"}}}
		tried := make([][]int, len(bases))
		for round := range rounds {
			source.shared.isOff = round >= offInRound
			for i, base := range bases {
				for batch, err := range (&screening{textSource: source, round: round, base: base}).batches(t.Context()) {
					if err != nil {
						t.Fatal(err)
					}
					for _, e := range batch {
						tried[i] = append(tried[i], e.ID)
					}
				}
			}
		}
		if slices.ContainsFunc(tried, func(got []int) bool { return !slices.Equal(got, want) }) {
			t.Errorf("sharing turns off in round %d: tried the ranks %v, want %v for each base", offInRound, tried, want)
		}
	}
}

func TestABriefSearchSkipsOnlyCostlyLateEdits(t *testing.T) {
	for _, test := range []struct {
		isBrief                bool
		round, buildCost, want int
	}{{true, 1, maxLateCost + 1, 3}, {true, 2, maxLateCost + 1, 0}, {true, 2, maxLateCost / 2, 2}, {false, 2, maxLateCost + 1, 3}} {
		source := &textSource{syntax: &sourceedit.Syntax{BuildCost: test.buildCost}, edits: make([]rankedEdit, 3)}
		source.Brief, source.shared = test.isBrief, sharing{isOff: true, nextAlone: map[edit]int{}}
		got := 0
		for batch := range (&screening{textSource: source, round: test.round}).batches(t.Context()) {
			got += len(batch)
		}
		if got != test.want {
			t.Errorf("%+v: %d edits are tried", test, got)
		}
	}
}

func TestCXXTriesTheEditsThatAreBuiltBeforeItBuildsOneAlone(t *testing.T) {
	alone, typical, likely := edit{ID: 1}, edit{ID: 2}, edit{ID: 3}
	source := &textSource{syntax: sourceedit.CXX()}
	source.edits = []rankedEdit{{edit: alone}, {edit: typical}, {edit: likely, rank: sourceedit.RankLikely}}
	source.shared = sharing{alone: map[edit]bool{alone: true}, nextAlone: map[edit]int{}}
	source.shared.builds = []*sharedBuild{{numbers: map[edit]int{typical: 1, likely: 2}}}
	var tried []edit
	for round := range rounds {
		for batch := range (&screening{textSource: source, round: round}).batches(t.Context()) {
			tried = append(tried, batch...)
		}
	}
	if want := []edit{typical, likely, alone}; !slices.Equal(tried, want) {
		t.Errorf("tried %v, want %v", tried, want)
	}
}
