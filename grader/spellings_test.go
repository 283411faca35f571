package grader

import (
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/diagnosis"
)

func spellingsOf(t *testing.T, track *diagnosis.Track) diagnosis.Set {
	t.Helper()
	var all diagnosis.Set
	for entry := range track.Entries {
		if track.Entries[entry].Spelling {
			all = append(all, diagnosis.Made{Entry: entry})
		}
	}
	if len(all) == 0 {
		t.Fatal("the track has no spellings")
	}
	return all
}

// One that is wrong would be a mistake of which nobody is told.
func TestSpellingsAreRightAloneAndTogether(t *testing.T) {
	suite := builtInSuite(t)
	all := spellingsOf(t, suite.known.track())
	telling, err := suite.known.telling()
	if err != nil {
		t.Fatal(err)
	}
	traces := slices.Concat(suite.traces(), telling, unseenTraces(suite))
	for _, set := range append(slices.Collect(slices.Chunk(all, 1)), all) {
		if at := slices.IndexFunc(traces, func(trace *cases.Trace) bool { return !suite.known.silent(set, trace) }); at >= 0 {
			t.Errorf("%v is wrong on\n%s", suite.known.track().IDs(set), traces[at])
		}
	}
}

func TestNoSpellingTurnsAMistakeIntoAnotherOne(t *testing.T) {
	if testing.Short() {
		t.Skip("dozens of searches, which are slow under the race detector; run without -short")
	}
	suite := builtInSuite(t)
	track, none := suite.known.track(), noFault(suite)
	for _, spelling := range spellingsOf(t, track) {
		shown := 0
		for entry, mistake := range suite.exercise.Catalogue {
			set := diagnosis.Set{{Entry: entry}, spelling}
			if !track.Compatible(entry, spelling.Entry) || !slices.ContainsFunc(suite.known.short(0, window), func(trace *cases.Trace) bool { return none.shows(set, 1, trace) }) {
				continue
			}
			shown++
			if result, found := diagnosed(t, suite, setRunner{track.Program(set)}); !found.certain || !slices.Equal(ids(result), []string{mistake.ID}) {
				t.Errorf("%v: %s, named %v, certain %v, the same %v", track.IDs(set), result.Verdict, ids(result), found.certain, result.PrintsTheSame)
			}
		}
		if shown == 0 {
			t.Errorf("%s shows beside no mistake", track.Entries[spelling.Entry].ID)
		}
	}
}
