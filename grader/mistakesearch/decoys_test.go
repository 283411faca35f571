package mistakesearch

import (
	"crypto/sha256"
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/internal/testing/faults"
	"isrgrade/internal/testing/tier"
)

// A decoy with the same output as the correct rule refutes nothing. A few differ only in
// combination with a mistake or in rarer states than these traces reach, but most must show.
func TestEvalNearlyAllDecoysChangeTheOutput(t *testing.T) {
	tier.Eval(t)
	forEachTrack(t, func(t *testing.T, engine *Engine) {
		track, all, hidden := engine.Track, 0, 0
		traces := faults.Unseen(engine.exercise)
		for entry := range track.Entries {
			variants := track.Entries[entry].Variants
			if !track.Entries[entry].IsDecoy {
				continue
			}
			same := 0
			for variant := range variants {
				mutated := engine.exercise.NewSimulator(Hypothesis{{Entry: entry, Variant: variant}}...)
				if !faults.Differ(mutated, engine.exercise.NewSimulator(), traces) {
					same++
				}
			}
			if same == variants {
				t.Errorf("no decoy of %s shows anywhere", engine.exercise.Metadata(entry).Replaces)
			}
			all, hidden = all+variants, hidden+same
		}
		if all < 100 || hidden*10 > all {
			t.Errorf("%d of %d decoys have the same output as the correct rules", hidden, all)
		}
	})
}

// A decoy with the same output as catalogue mistakes, or as a correct program, explains the runs
// equally well and keeps those mistakes from being named. Each pair is compared on all cases first,
// and matches are then checked on hundreds of other traces. The lesson's decoys are skipped: they
// are generated from a grammar that often yields the same rule.
func TestEvalNoDecoyEqualsOneOrTwoMistakes(t *testing.T) {
	tier.Eval(t)
	forEachTrack(t, func(t *testing.T, engine *Engine) {
		if engine.exercise.ID == tracks.Default {
			t.Skip("this track's decoys are generated, and some equal a mistake by design")
		}
		longTraces, err := engine.long()
		if err != nil {
			t.Fatal(err)
		}
		track, further := engine.Track, slices.Concat(longTraces, faults.Unseen(engine.exercise))
		decoysFound := decoysByOutput(track, builtIn(engine))
		if len(decoysFound) < 50 {
			t.Fatalf("only %d decoys have distinct outputs", len(decoysFound))
		}
		for _, h := range tier.EveryNth(8, hypothesesUpToTwo(track)) {
			for _, decoy := range decoysFound[outputDigest(track, h, builtIn(engine))] {
				if outputDigest(track, decoy, further) == outputDigest(track, h, further) {
					metadata := engine.exercise.Metadata(decoy[0].Entry)
					t.Errorf("variant %d of what replaces %s, wrapping it: %v, prints what %v prints",
						decoy[0].Variant, metadata.Replaces, metadata.Wraps, track.IDs(h))
				}
			}
		}
	})
}

// decoysByOutput groups the decoys by the digest of their output.
func decoysByOutput(track *Track, traces []*cases.Trace) map[[sha256.Size]byte][]Hypothesis {
	byDigest := map[[sha256.Size]byte][]Hypothesis{}
	for entry := range track.Entries {
		for variant := range track.Entries[entry].Variants {
			if decoy := (Hypothesis{{Entry: entry, Variant: variant}}); track.Entries[entry].IsDecoy {
				digest := outputDigest(track, decoy, traces)
				byDigest[digest] = append(byDigest[digest], decoy)
			}
		}
	}
	return byDigest
}

// hypothesesUpToTwo returns all hypotheses of at most two mistakes or missing stages.
func hypothesesUpToTwo(track *Track) []Hypothesis {
	hypotheses := []Hypothesis{nil}
	for size := range 2 {
		for _, h := range hypotheses {
			for entry := range track.Entries {
				if len(h) != size || size > 0 && entry < h[0].Entry ||
					track.Entries[entry].IsDecoy || !track.Allows(h, entry) {
					continue
				}
				for variant := range track.Entries[entry].Variants {
					hypotheses = append(hypotheses, h.With(Mutation{Entry: entry, Variant: variant}))
				}
			}
		}
	}
	return hypotheses
}

// outputDigest returns a digest of a hypothesis's output on the traces.
func outputDigest(track *Track, h Hypothesis, traces []*cases.Trace) [sha256.Size]byte {
	program, text := track.Program(h), []byte(nil)
	for _, trace := range traces {
		program.Begin(trace)
		for line := program.Next(); line != nil; line = program.Next() {
			text = append(AppendText(text, trace, line), '\n')
		}
		text = append(text, '-', '\n')
	}
	return sha256.Sum256(text)
}
