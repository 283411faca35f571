package vary

import (
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/limits"
	"isrgrade/internal/testing/tier"
)

func linesOf(trace *cases.Trace) (lines []string) {
	for i := range trace.Steps {
		lines = append(lines, trace.Text(i))
	}
	return lines
}

// isOneEdit reports whether edited is original without one line, and with another one doubled.
func isOneEdit(original, edited []string) bool {
	for omitted := range original {
		rest := slices.Delete(slices.Clone(original), omitted, omitted+1)
		for repeated := range rest {
			if slices.Equal(slices.Insert(slices.Clone(rest), repeated, rest[repeated]), edited) {
				return true
			}
		}
	}
	return false
}

func TestSampledAnEditedCaseIsValidFairAndNew(t *testing.T) {
	forEachTrack(t, func(t *testing.T, exercise *gen.Exercise) {
		originals, _ := exercise.BuiltIn()
		byName, known := map[string]*cases.Trace{}, map[string]bool{}
		for _, c := range originals {
			byName[c.Name], known[verbsOf(c.Trace.Commands())] = c.Trace, true
		}
		for round := range tier.Rounds(t, 1, 3) {
			seed := tier.SeedFrom(round)
			edited := Edited(&exercise.Track, originals, seed)
			if len(edited) < len(originals)/2 {
				t.Errorf("seed %d edits only %d of %d cases", seed, len(edited), len(originals))
			}
			for _, c := range edited {
				parsed, err := exercise.Parse(c.Name, c.Trace.Input())
				if err != nil || limits.Exceeded(exercise.ID, parsed) != nil || !exercise.Open.Fair(parsed) {
					t.Fatalf("%s is invalid, too large or unfair (%v):\n%s", c.Name, err, c.Trace)
				}
				original := byName[c.Name]
				if !slices.Equal(original.Header(), parsed.Header()) || !isOneEdit(linesOf(original), linesOf(parsed)) || known[verbsOf(parsed.Commands())] {
					t.Fatalf("%s is no new edit of\n%s\nbut\n%s", c.Name, original.Input(), parsed.Input())
				}
			}
		}
	})
}

func TestTheSeedAloneChoosesTheEdits(t *testing.T) {
	forEachTrack(t, func(t *testing.T, exercise *gen.Exercise) {
		originals, _ := exercise.BuiltIn()
		inputs := func(seed uint64) (all []string) {
			for _, c := range Edited(&exercise.Track, originals[:20], seed) {
				all = append(all, string(c.Trace.Input()))
			}
			return all
		}
		if first := inputs(1); !slices.Equal(first, inputs(1)) || slices.Equal(first, inputs(2)) {
			t.Error("want the same edits for the same seed, and others for another")
		}
	})
}
