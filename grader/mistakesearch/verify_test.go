package mistakesearch

import (
	"slices"
	"testing"
)

// hypothesisOf returns the hypothesis of these mistakes.
func hypothesisOf(t *testing.T, engine *Engine, ids ...string) (h Hypothesis) {
	t.Helper()
	for _, id := range ids {
		entry := engine.exercise.Find(id)
		if entry < 0 {
			t.Fatalf("no mistake of %s is called %s", engine.exercise.ID, id)
		}
		h = h.With(Mutation{Entry: entry})
	}
	return h
}

// docs/students/diagnosis.md: a mistake is certain where the program prints what a program with it
// prints in "traces made for these mistakes, on which each of them shows", and in "long
// random traces".
func TestVerifyKeepsOnlyHypothesesThatPredictTheProgram(t *testing.T) {
	for _, row := range []struct {
		track      string
		program    []string
		hypotheses [][]string
		want       int // index into hypotheses, or -1 for none
		why        string
	}{
		{"kafka", []string{"acks-off-by-one"}, [][]string{{"acks-off-by-one"}}, 0, "the true one is kept"},
		{"kafka", []string{"acks-off-by-one"}, [][]string{{"acks-off-by-one", "hw-at-every-fetch"}}, -1,
			"a mistake that rarely shows is tested on a trace where it does"},
		{"kafka", []string{"acks-off-by-one", "hw-at-every-fetch"}, [][]string{{"acks-off-by-one"}, {"acks-off-by-one", "hw-at-every-fetch"}}, 1,
			"the one trace in hundreds that distinguishes the two is run"},
		{"kafka", []string{"acks-off-by-one", "hw-before-join"}, [][]string{{"acks-off-by-one"}}, -1,
			"a second fault shows only on a long trace"},
		{"kafka", []string{"acks-off-by-one", "hw-not-at-leader"}, [][]string{{"acks-off-by-one"}}, -1,
			"a second fault shows only on later long traces"},
	} {
		engine := engineOf(t, row.track)
		var hypotheses []Hypothesis
		for _, ids := range row.hypotheses {
			hypotheses = append(hypotheses, hypothesisOf(t, engine, ids...))
		}
		kept, err := sessionWithoutRuns(engine, hypothesisOf(t, engine, row.program...)).verify(t.Context(), hypotheses)
		if err != nil {
			t.Fatal(err)
		}
		var want []Hypothesis
		if row.want >= 0 {
			want = hypotheses[row.want : row.want+1]
		}
		if !slices.EqualFunc(kept, want, func(a, b Hypothesis) bool { return a.Key() == b.Key() }) {
			t.Errorf("%s: kept %v, want %v", row.why, kept, want)
		}
	}
}

func TestNextRandomReturnsNewTraces(t *testing.T) {
	session := sessionWithoutRuns(engineOf(t, "isr"), nil)
	first, second := session.nextRandomBatch(), session.nextRandomBatch()
	for _, trace := range second {
		if slices.Contains(first, trace) {
			t.Fatal("the second window has a trace of the first")
		}
	}
	if len(first) == 0 || len(second) == 0 {
		t.Errorf("windows of %d and %d traces", len(first), len(second))
	}
}

// Many mistakes can explain a single run. Experiments continue until only those that match the
// program remain.
func TestExplainIdentifiesAMistakeFromOneWrongRun(t *testing.T) {
	for _, id := range []string{"any-fetch-counts", "rejoin-at-leader-leo", "hw-decreases", "hw-not-on-fetch"} {
		engine := engineOf(t, "isr")
		planted := hypothesisOf(t, engine, id)
		session := sessionOf(t, engine, planted)
		wrong := slices.IndexFunc(session.search.Runs, func(run Observation) bool {
			return !slices.Equal(run.Printed, session.search.Lines(nil, run.Trace))
		})
		session.search.Runs, session.initialRuns = session.search.Runs[wrong:wrong+1], 1
		if others := len(session.search.Best()); others < 2 {
			t.Errorf("%s: no other hypothesis explains the first wrong run, so the test is vacuous", id)
		}
		verdict, found, err := session.Explain(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if !found || !verdict.Certain || verdict.Named.Key() != planted.Key() {
			t.Errorf("%s is found to be %v, found %v, certain %v", id, session.search.IDs(verdict.Named), found, verdict.Certain)
		}
	}
}

// docs/students/diagnosis.md: "traces made for these mistakes, on which each of them shows".
func TestVerifyRunsTheExampleOfEachMistake(t *testing.T) {
	for track, ids := range map[string][]string{
		"isr": {"min-isr-strict", "rejoin-readmits-all"}, "kafka": {"acks-off-by-one", "hw-at-every-fetch"},
	} {
		engine := engineOf(t, track)
		h := hypothesisOf(t, engine, ids...)
		session := sessionWithoutRuns(engine, h)
		if _, err := session.verify(t.Context(), []Hypothesis{h}); err != nil {
			t.Fatal(err)
		}
		for _, mutation := range h {
			shortest, err := engine.storedExample(t.Context(), mutation)
			if err != nil || shortest == nil {
				t.Fatalf("%v of %s has no shortest trace (%v)", mutation, track, err)
			}
			asked := func(run Observation) bool { return slices.Equal(run.Trace.Input(), shortest.Input()) }
			if !slices.ContainsFunc(session.search.Runs, asked) {
				t.Errorf("the program was not run on the example of %s", session.search.Entries[mutation.Entry].ID)
			}
		}
	}
}
