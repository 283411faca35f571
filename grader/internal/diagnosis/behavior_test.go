package diagnosis_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/faults"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// behaviorTexts joins the texts of all behaviors in a result.
func behaviorTexts(r result.Result) string {
	var all []string
	for _, b := range r.Behavior {
		all = append(all, b.Rule+": "+b.Does, b.Hint)
		for _, cause := range b.Causes {
			all = append(all, cause.Rule+": "+cause.Does)
		}
	}
	return strings.Join(all, "\n")
}

// The faults are written by hand, independently of the edits that the diagnosis tries.
func TestAFaultWithoutANameIsDescribed(t *testing.T) {
	storesOffset := func(r *isr.Rules) {
		r.Remember = func(s *isr.State, i int, t, offset int64) {
			s.Replicas[i].LastFetchLeaderLEO, s.Replicas[i].LastFetchTime = offset, t
		}
	}
	joinsAtHWOnly := func(r *isr.Rules) {
		r.Joins = func(_ *isr.Config, s *isr.State, i int, _ int64) bool { return s.Replicas[i].LEO == s.HW }
	}
	for why, test := range map[string]struct {
		names, want []string
		change      func(*isr.Rules)
	}{
		"one edit":         {nil, []string{"last-fetch: after a FETCH it stored the fetch offset in lastFetchLeaderLEO"}, storesOffset},
		"beside a mistake": {[]string{"min-isr-strict"}, []string{"join: ", "== the HW"}, joinsAtHWOnly},
		"two edits":        {nil, []string{"last-fetch: ", "join: "}, func(r *isr.Rules) { storesOffset(r); joinsAtHWOnly(r) }},
		"the effect before its causes": {nil, []string{"caught-up: it always took the second branch", "\nlast-fetch: after a FETCH it did not change lastFetchLeaderLEO"},
			func(r *isr.Rules) {
				r.Remember = func(s *isr.State, i int, t, _ int64) { s.Replicas[i].LastFetchTime = t }
			}},
		"a copy is changed": {nil, []string{"fetch: ", "copy"}, func(r *isr.Rules) { r.Steps.Fetch = []isr.Action{isr.RaiseHW} }},
	} {
		t.Run(why, func(t *testing.T) {
			rules := gradertest.RulesWith(t, test.names...)
			test.change(&rules)
			result := gradeProgram(t, builtInSuite(t), gradertest.ProgramOf(rules))
			missing := slices.ContainsFunc(test.want, func(words string) bool { return !strings.Contains(behaviorTexts(result), words) })
			if missing || !slices.Equal(ids(result), test.names) || result.Remaining != nil {
				t.Errorf("named %q, residual %+v, behaviors:\n%s\nwant %q and %q", ids(result), result.Remaining, behaviorTexts(result), test.names, test.want)
			}
		})
	}
}

// No edit doubles LAG_MAX, although a constant limit fits some cases.
func TestAFaultThatNoEditReproducesIsNotDescribed(t *testing.T) {
	result := gradeProgram(t, builtInSuite(t), gradertest.ProgramOf(withLagLimit(t, func(lagMax int64) int64 { return 2 * lagMax })))
	if len(result.Behavior) > 0 || result.Remaining == nil {
		t.Errorf("behaviors %q, residual %+v; want only a residual", behaviorTexts(result), result.Remaining)
	}
}

// randomEdits draws one or two edits.
func randomEdits(random *rand.Rand, suite *testSuite) (mutations []reference.Mutation) {
	var all []reference.Mutation
	for entry, e := range suite.engine().Entries {
		for variant := 0; e.Edit && variant < e.Variants; variant++ {
			all = append(all, reference.Mutation{Entry: entry, Variant: variant})
		}
	}
	for range 1 + random.IntN(2) {
		mutations = append(mutations, all[random.IntN(len(all))])
	}
	return mutations
}

// checkMinimal checks that a counterexample fails and, if it is 1-minimal, that it passes when any
// one command is removed.
func checkMinimal(t *testing.T, suite *testSuite, mutations []reference.Mutation, example *result.Counterexample) {
	t.Helper()
	trace, err := suite.exercise.Parse("counterexample", []byte(example.Trace))
	if err != nil {
		t.Fatal(err)
	}
	fails := func(trace *cases.Trace) bool {
		return trace != nil && faults.Differ(suite.exercise.NewSimulator(mutations...),
			suite.exercise.NewSimulator(), []*cases.Trace{trace})
	}
	if !fails(trace) {
		t.Errorf("%v passes\n%s", mutations, example.Trace)
	}
	for i := range trace.Steps {
		if example.Minimal == result.OneMinimal && fails(reduce.WithoutCommands(trace, i, i+1)) {
			t.Errorf("%v still fails without command %d of\n%s", mutations, i+1, example.Trace)
		}
	}
}

func TestSampledRandomEditsGetValidTracesAndAreMostlyExplained(t *testing.T) {
	suite, random, programs := builtInSuite(t), rand.New(rand.NewPCG(7, 7)), tier.Rounds(t, 4, 12)
	if tier.Large() {
		random, programs = rand.New(rand.NewPCG(tier.SeedFrom(7), 7)), 80*tier.Scale()
	}
	wrong, explained := 0, 0
	for range programs {
		mutations := randomEdits(random, suite)
		r := gradeProgram(t, suite, simulatedProgram(suite, mutations...))
		if r.Verdict == result.Accepted {
			continue
		}
		if wrong++; exact(r) || len(r.Behavior) > 0 || len(r.NotBegun) > 0 {
			explained++
		}
		if r.Counterexample != nil {
			checkMinimal(t, suite, mutations, r.Counterexample)
		}
	}
	allowed := wrong / 4 // the small sample is fixed, so it needs no margin for chance
	if tier.Large() {
		allowed = tier.MaxFailures(wrong, 0.25)
	}
	if t.Logf("%d of %d explained", explained, wrong); wrong-explained > allowed {
		t.Errorf("%d of %d programs are explained; want at least %d", explained, wrong, wrong-allowed)
	}
}
