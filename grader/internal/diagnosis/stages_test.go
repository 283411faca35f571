package diagnosis_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

// partialProgram describes a program in which only some stages are written.
type partialProgram struct {
	unwritten []string                            // ids of stages
	absent    map[string]mistakesearch.Hypothesis // the mutations that omit each unwritten stage
	planted   mistakesearch.Hypothesis            // at most one mistake in the written stages
}

// hypothesis returns all of the program's mutations.
func (h partialProgram) hypothesis() mistakesearch.Hypothesis {
	hypothesis := slices.Clone(h.planted)
	for _, absent := range h.absent {
		for _, mutation := range absent {
			hypothesis = hypothesis.With(mutation)
		}
	}
	return hypothesis
}

func (h partialProgram) String() string {
	return fmt.Sprintf("without %s, with %v", strings.Join(h.unwritten, " "), h.planted)
}

// withoutStages returns a program that lacks the stages in the bit mask. A stage with shortcuts is
// replaced by one of them, chosen at random.
func withoutStages(engine *mistakesearch.Engine, stages []cases.Stage, bits uint, random *rand.Rand) partialProgram {
	h := partialProgram{absent: map[string]mistakesearch.Hypothesis{}}
	for i, stage := range stages {
		if bits>>i&1 == 0 {
			continue
		}
		h.unwritten = append(h.unwritten, stage.ID)
		ids := stage.LeftOut
		if len(ids) == 0 {
			ids = []string{stage.ID} // the stage's nameless entry
		}
		if stage.PartlyLeftOut {
			ids = []string{ids[random.IntN(len(ids))]}
		}
		mutation := mistakesearch.Mutation{Entry: engine.Find(ids[0])}
		if engine.Allows(h.hypothesis(), mutation.Entry) {
			h.absent[stage.ID] = mistakesearch.Hypothesis{mutation}
		}
	}
	return h
}

// diagnosisErrors lists the ways in which result misdescribes the program.
func (h partialProgram) diagnosisErrors(suite *testSuite, r result.Result) []string {
	var wrong []string
	engine := suite.engine()
	if h.matchesClaims(suite, r) {
		return nil
	}
	for _, claim := range r.Mistakes {
		if !h.hasMistake(suite, claim.ID, r) {
			wrong = append(wrong, claim.ID+" is named")
		}
	}
	for _, stage := range r.NotBegun {
		if !slices.Contains(h.unwritten, stage) && !h.equalsUnwritten(suite, stage) {
			wrong = append(wrong, stage+" is wrongly reported as not begun")
		}
	}
	for stage, absent := range h.absent {
		shortcut := slices.ContainsFunc(absent, func(m mistakesearch.Mutation) bool {
			return claimed(r, engine.Entries[m.Entry].ID)
		})
		if !shortcut && !slices.Contains(r.NotBegun, stage) && suite.shows(h.hypothesis(), absent) && !suite.couldBeRight(h.hypothesis(), absent) {
			wrong = append(wrong, stage+" is not reported as not begun")
		}
	}
	for _, mutation := range h.planted {
		id := engine.Entries[mutation.Entry].ID
		if !claimed(r, id) && !h.isListedAsEquivalent(r, id) && suite.shows(h.hypothesis(), h.planted) && !blankUpTo(suite, h.hypothesis(), engine.Entries[mutation.Entry].Stage) {
			wrong = append(wrong, id+" is not named")
		}
	}
	return wrong
}

// hasMistake reports whether the program has the mistake, or result lists the program's actual
// mistakes as an equivalent hypothesis.
func (h partialProgram) hasMistake(suite *testSuite, id string, r result.Result) bool {
	engine := suite.engine()
	actual := append(engine.IDs(suite.engine().SplitCompounds(h.hypothesis())), engine.IDs(h.hypothesis())...)
	return slices.Contains(actual, id) || slices.ContainsFunc(r.PrintsTheSame, func(ids []string) bool {
		return !slices.ContainsFunc(ids, func(other string) bool { return !slices.Contains(actual, other) })
	})
}

// equalsUnwritten reports whether the planted mistake has the same output as omitting the stage,
// which can happen when few other stages are written.
func (h partialProgram) equalsUnwritten(suite *testSuite, stage string) bool {
	engine := suite.engine()
	unwritten := slices.DeleteFunc(h.hypothesis(), func(m mistakesearch.Mutation) bool {
		return slices.Contains(h.planted, m)
	})
	entry := slices.IndexFunc(engine.Entries, func(e mistakesearch.Entry) bool { return e.Unwritten == stage })
	unwritten = unwritten.With(mistakesearch.Mutation{Entry: entry})
	return !slices.ContainsFunc(suite.engine().Random(0), func(trace *cases.Trace) bool {
		return !slices.Equal(engine.Lines(h.hypothesis(), trace), engine.Lines(unwritten, trace))
	})
}

// matchesClaims reports whether a program with exactly the claimed mistakes has the same output on
// all cases and on hundreds of random traces.
func (h partialProgram) matchesClaims(suite *testSuite, r result.Result) bool {
	var claimedHypothesis mistakesearch.Hypothesis
	for _, claim := range r.Mistakes {
		mutation := mistakesearch.Mutation{Entry: suite.engine().Find(claim.ID), Variant: claim.Variant}
		claimedHypothesis = claimedHypothesis.With(mutation)
	}
	program, actual, traces := suite.engine().Program(claimedHypothesis), suite.engine().Program(h.hypothesis()), suite.engine().Random(0)
	for _, c := range suite.cases {
		traces = append(traces, c.Trace)
	}
	return !slices.ContainsFunc(traces, func(trace *cases.Trace) bool {
		return mistakesearch.Differ(program, actual, trace)
	})
}

// couldBeRight reports whether replacing part of the hypothesis with an equivalent rewrite leaves
// the output unchanged on thousands of traces. If so, it would be wrong to report the part as
// missing.
func (s *testSuite) couldBeRight(hypothesis, part mistakesearch.Hypothesis) bool {
	engine, rest := s.engine(), hypothesis.Except(part)
	for entry := range engine.Entries {
		if engine.Entries[entry].IsRewrite && engine.Allows(rest, entry) &&
			sameOutput(hypothesis, rest.With(mistakesearch.Mutation{Entry: entry})) {
			return true
		}
	}
	return false
}

// isListedAsEquivalent reports whether the mistake appears in result.PrintsTheSame.
func (h partialProgram) isListedAsEquivalent(r result.Result, id string) bool {
	return slices.ContainsFunc(r.PrintsTheSame, func(ids []string) bool { return slices.Contains(ids, id) })
}

// shows reports whether removing part of the hypothesis changes the output on some case.
func (s *testSuite) shows(hypothesis, part mistakesearch.Hypothesis) bool {
	without := slices.DeleteFunc(slices.Clone(hypothesis), func(m mistakesearch.Mutation) bool {
		return slices.Contains(part, m)
	})
	engine := s.engine()
	return slices.ContainsFunc(s.cases, func(c trial.Case) bool {
		return !slices.Equal(engine.Lines(hypothesis, c.Trace), engine.Lines(without, c.Trace))
	})
}

// blankUpTo reports whether this stage or an earlier one is entirely unwritten.
func blankUpTo(suite *testSuite, hypothesis mistakesearch.Hypothesis, stage string) bool {
	return slices.ContainsFunc(hypothesis, func(m mistakesearch.Mutation) bool {
		entry := suite.engine().Entries[m.Entry]
		return entry.IsUnwrittenStage() && suite.exercise.StageIndex(entry.Stage) <= suite.exercise.StageIndex(stage)
	})
}

// Every starter has its first stage, so the sample uses only even bit masks.
func TestSampledSubsetsOfStagesAreDiagnosed(t *testing.T) {
	suite := builtInSuite(t)
	engine, stages := suite.engine(), suite.exercise.Stages
	random := rand.New(rand.NewPCG(1, 3))
	subsets := uint(1) << len(stages)
	step := max(1, subsets/uint(tier.Rounds(t, 9, 128)))
	for bits := uint(0); bits < subsets; bits += step {
		h := withoutStages(engine, stages, bits, random)
		result := gradeHypothesis(t, suite, h.hypothesis())
		for _, wrong := range h.diagnosisErrors(suite, result) {
			t.Errorf("%v %v: %s; named %v, not begun %v, like %v", h, engine.IDs(h.hypothesis()), wrong, ids(result), result.NotBegun, result.Likeness)
		}
	}
}
