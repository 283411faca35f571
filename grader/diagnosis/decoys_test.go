package diagnosis

import (
	"crypto/sha256"
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/grader/internal/measure/faults"
	"isrgrade/internal/tier"
)

// An unlisted rule that prints what the right one prints refutes nothing. A few differ
// only beside a mistake, or in moments rarer than these; of each rule most must show.
func TestEvalNineOfTenDecoysShowAndSomeOfEachEntry(t *testing.T) {
	tier.Eval(t)
	forEachTrack(t, func(t *testing.T, engine *Engine) {
		track, all, hidden := engine.Track, 0, 0
		traces := faults.Unseen(engine.exercise)
		for entry := range track.Entries {
			ways := track.Entries[entry].Ways
			if !track.Entries[entry].Unlisted {
				continue
			}
			same := 0
			for way := range ways {
				if !faults.Differ(engine.exercise.NewPlayer(Hypothesis{{entry, way}}.Mutations()...), engine.exercise.NewPlayer(), traces) {
					same++
				}
			}
			if same == ways {
				t.Errorf("no unlisted rule of %s shows anywhere", engine.exercise.Metadata(entry).Replaces)
			}
			all, hidden = all+ways, hidden+same
		}
		if all < 100 || hidden*10 > all {
			t.Errorf("%d of %d unlisted rules print what the right ones print", hidden, all)
		}
	})
}

// An unlisted rule that prints what mistakes of the catalogue print, or what a right program
// prints, explains as much as they do and takes their names away. A pair costs a play of all
// cases; what is the same there is held against hundreds of further traces. The lesson's
// unlisted rules are a grammar that names the same rule often, and are left out.
func TestEvalNoDecoyPrintsWhatOneOrTwoMistakesPrint(t *testing.T) {
	tier.Eval(t)
	forEachTrack(t, func(t *testing.T, engine *Engine) {
		if engine.exercise.ID == tracks.Default {
			t.Skip("this track's decoys are generated, and some equal a mistake by design")
		}
		telling, err := engine.long()
		if err != nil {
			t.Fatal(err)
		}
		track, further := engine.Track, slices.Concat(telling, faults.Unseen(engine.exercise))
		unlisted := unlistedByPrint(track, builtIn(engine))
		if len(unlisted) < 50 {
			t.Fatalf("%d unlisted rules print something of their own", len(unlisted))
		}
		for _, set := range setsOfTwo(track) {
			for _, rule := range unlisted[printOf(track, set, builtIn(engine))] {
				if printOf(track, rule, further) == printOf(track, set, further) {
					words := engine.exercise.Metadata(rule[0].Entry)
					t.Errorf("way %d of what replaces %s, bending it: %v, prints what %v prints", rule[0].Way, words.Replaces, words.Bends, track.IDs(set))
				}
			}
		}
	})
}

// unlistedByPrint gives the unlisted rules by what they print.
func unlistedByPrint(track *Track, traces []*cases.Trace) map[[sha256.Size]byte][]Hypothesis {
	rules := map[[sha256.Size]byte][]Hypothesis{}
	for entry := range track.Entries {
		for way := range track.Entries[entry].Ways {
			if rule := (Hypothesis{{Entry: entry, Way: way}}); track.Entries[entry].Unlisted {
				print := printOf(track, rule, traces)
				rules[print] = append(rules[print], rule)
			}
		}
	}
	return rules
}

// setsOfTwo are all sets of at most two mistakes that are listed, or not begun.
func setsOfTwo(track *Track) []Hypothesis {
	sets := []Hypothesis{nil}
	for size := range 2 {
		for _, set := range sets {
			for entry := range track.Entries {
				if len(set) != size || size > 0 && entry < set[0].Entry || track.Entries[entry].Unlisted || !track.Allows(set, entry) {
					continue
				}
				for way := range track.Entries[entry].Ways {
					sets = append(sets, set.With(Mutation{Entry: entry, Way: way}))
				}
			}
		}
	}
	return sets
}

// printOf is a digest of all that the program of a set prints.
func printOf(track *Track, set Hypothesis, traces []*cases.Trace) [sha256.Size]byte {
	program, text := track.Program(set), []byte(nil)
	for _, trace := range traces {
		program.Begin(trace)
		for line := program.Next(); line != nil; line = program.Next() {
			text = append(AppendText(text, trace, line), '\n')
		}
		text = append(text, '-', '\n')
	}
	return sha256.Sum256(text)
}
