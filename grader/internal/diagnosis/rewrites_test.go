package diagnosis_test

import (
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/internal/analysis/stored"
	"isrgrade/grader/mistakesearch"
	"isrgrade/internal/testing/tier"
)

func rewritesOf(t *testing.T, engine *mistakesearch.Engine) mistakesearch.Hypothesis {
	t.Helper()
	var all mistakesearch.Hypothesis
	for entry := range engine.Entries {
		if engine.Entries[entry].IsRewrite {
			all = append(all, mistakesearch.Mutation{Entry: entry})
		}
	}
	if len(all) == 0 {
		t.Fatal("the track has no rewrites")
	}
	return all
}

// A rewrite that is not equivalent would be a mistake that is never reported.
func TestRewritesAreEquivalentAloneAndTogether(t *testing.T) {
	suite := builtInSuite(t)
	all := rewritesOf(t, suite.engine())
	traces, err := stored.Long.Traces(&suite.exercise.Track)
	if err != nil {
		t.Fatal(err)
	}
	traces = append(traces, unseen()...)
	for _, hypothesis := range append(slices.Collect(slices.Chunk(all, 1)), all) {
		if at := slices.IndexFunc(traces, func(trace *cases.Trace) bool { return suite.engine().Shows(hypothesis, trace) }); at >= 0 {
			t.Errorf("%v is wrong on\n%s", suite.engine().IDs(hypothesis), traces[at])
		}
	}
}

func TestEvalNoRewriteTurnsAMistakeIntoAnother(t *testing.T) {
	tier.Eval(t)
	suite := builtInSuite(t)
	engine := suite.engine()
	for _, rewrite := range rewritesOf(t, engine) {
		shown := 0
		for entry, mistake := range suite.exercise.Catalogue {
			hypothesis := mistakesearch.Hypothesis{{Entry: entry}, rewrite}
			if !engine.Compatible(entry, rewrite.Entry) || !slices.ContainsFunc(suite.engine().Random(0), func(trace *cases.Trace) bool {
				return mistakesearch.Differ(engine.Program(hypothesis), engine.Program(hypothesis[:1]), trace)
			}) {
				continue
			}
			shown++
			if result := gradeHypothesis(t, suite, hypothesis); !exact(result) || !slices.Equal(ids(result), []string{mistake.ID}) {
				t.Errorf("%v: %s, named %v, certain %v, the same %v", engine.IDs(hypothesis), result.Verdict, ids(result), exact(result), result.PrintsTheSame)
			}
		}
		if shown == 0 {
			t.Errorf("%s affects the output of no mistake", engine.Entries[rewrite.Entry].ID)
		}
	}
}
