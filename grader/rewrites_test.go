package grader

import (
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/analysis/stored"
	"isrgrade/internal/tier"
)

func rewritesOf(t *testing.T, track *diagnosis.Engine) diagnosis.Hypothesis {
	t.Helper()
	var all diagnosis.Hypothesis
	for entry := range track.Entries {
		if track.Entries[entry].Spelling {
			all = append(all, diagnosis.Mutation{Entry: entry})
		}
	}
	if len(all) == 0 {
		t.Fatal("the track has no rewrites")
	}
	return all
}

// One that is wrong would be a mistake of which nobody is told.
func TestRewritesAreEquivalentAloneAndTogether(t *testing.T) {
	suite := builtInSuite(t)
	all := rewritesOf(t, suite.engine())
	traces, err := stored.Long.Traces(&suite.exercise.Track)
	if err != nil {
		t.Fatal(err)
	}
	traces = append(traces, unseen()...)
	for _, set := range append(slices.Collect(slices.Chunk(all, 1)), all) {
		if at := slices.IndexFunc(traces, func(trace *cases.Trace) bool { return suite.engine().Shows(set, trace) }); at >= 0 {
			t.Errorf("%v is wrong on\n%s", suite.engine().IDs(set), traces[at])
		}
	}
}

func TestEvalNoRewriteTurnsAMistakeIntoAnother(t *testing.T) {
	tier.Eval(t)
	suite := builtInSuite(t)
	track := suite.engine()
	for _, rewrite := range rewritesOf(t, track) {
		shown := 0
		for entry, mistake := range suite.exercise.Catalogue {
			set := diagnosis.Hypothesis{{Entry: entry}, rewrite}
			if !track.Compatible(entry, rewrite.Entry) || !slices.ContainsFunc(suite.engine().Random(0), func(trace *cases.Trace) bool {
				return diagnosis.Differ(track.Program(set), track.Program(set[:1]), trace)
			}) {
				continue
			}
			shown++
			if result := gradeHypothesis(t, suite, set); !exact(result) || !slices.Equal(ids(result), []string{mistake.ID}) {
				t.Errorf("%v: %s, named %v, certain %v, the same %v", track.IDs(set), result.Verdict, ids(result), exact(result), result.PrintsTheSame)
			}
		}
		if shown == 0 {
			t.Errorf("%s shows beside no mistake", track.Entries[rewrite.Entry].ID)
		}
	}
}
