package diagnosis_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"isrgrade/grader/mistakesearch"
	"isrgrade/internal/testing/tier"
)

// sampleInterval is the number of programs per program tested.
const sampleInterval = 10

func TestEvalAMistakeInAWrittenStageIsNamedAndNoOther(t *testing.T) {
	tier.Eval(t)
	suite := builtInSuite(t)
	engine, stages := suite.engine(), suite.exercise.Stages
	random := rand.New(rand.NewPCG(1, 4))
	for bits := range uint(1) << len(stages) {
		if bits&1 == 1 {
			continue // every starter has its first stage, and in an empty log most mistakes look alike
		}
		h := withoutStages(engine, stages, bits, random)
		for entry := range engine.Entries {
			e := &engine.Entries[entry]
			if e.Nameless || e.Unwritten != "" || slices.Contains(h.unwritten, e.Stage) || !engine.Allows(h.hypothesis(), entry) {
				continue
			}
			if random.IntN(sampleInterval) != 0 {
				continue
			}
			h.planted = mistakesearch.Hypothesis{{Entry: entry, Variant: random.IntN(e.Variants)}}
			result := gradeHypothesis(t, suite, h.hypothesis())
			for _, wrong := range h.diagnosisErrors(suite, result) {
				t.Errorf("%v %v: %s; named %v, not begun %v, like %v, the same %v", h, engine.IDs(h.hypothesis()), wrong, ids(result), result.NotBegun, result.Likeness, result.PrintsTheSame)
			}
			h.planted = nil
		}
	}
}

// Both mistakes affect the first line of every failing run, so neither explains a line alone.
func TestTwoMistakesThatHideEachOtherAreFound(t *testing.T) {
	suite := builtInSuite(t)
	engine := suite.engine()
	for _, wanted := range [][]string{
		{"equality-to-stay", "hw-over-all-replicas"},
		{"equality-to-stay", "never-rejoins", "hw-not-on-shrink"},
		{"no-second-branch", "check-on-every-command", "never-rejoins"},
	} {
		var hypothesis mistakesearch.Hypothesis
		for _, id := range wanted {
			hypothesis = hypothesis.With(mistakesearch.Mutation{Entry: engine.Find(id)})
		}
		result := gradeHypothesis(t, suite, hypothesis)
		h := partialProgram{planted: hypothesis}
		if wrong := h.diagnosisErrors(suite, result); len(wrong) > 0 || len(result.Mistakes) == 0 || !result.Mistakes[0].Certain {
			t.Errorf("%v: named %v: %v", wanted, ids(result), wrong)
		}
	}
}
