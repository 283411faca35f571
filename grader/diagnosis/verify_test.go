package diagnosis

import (
	"slices"
	"testing"
)

// named gives the set of these mistakes.
func named(t *testing.T, engine *Engine, ids ...string) (set Hypothesis) {
	t.Helper()
	for _, id := range ids {
		entry := engine.exercise.Find(id)
		if entry < 0 {
			t.Fatalf("no mistake of %s is called %s", engine.exercise.ID, id)
		}
		set = set.With(Mutation{Entry: entry})
	}
	return set
}

// docs/diagnosis.md: a mistake is certain where the program prints what a program with it
// prints in "traces made for these mistakes, on which each of them shows", and in "long
// random traces".
func TestOfSetsThatExplainAllSoFarOnlyThoseAreKeptThatPrintWhatTheProgramPrints(t *testing.T) {
	for _, row := range []struct {
		track   string
		program []string
		sets    [][]string
		want    int // of the sets, or none
		why     string
	}{
		{"kafka", []string{"acks-off-by-one"}, [][]string{{"acks-off-by-one"}}, 0, "the true one is kept"},
		{"kafka", []string{"acks-off-by-one"}, [][]string{{"acks-off-by-one", "hw-at-every-fetch"}}, -1,
			"a mistake that hardly any trace shows is asked about where it shows"},
		{"kafka", []string{"acks-off-by-one", "hw-at-every-fetch"}, [][]string{{"acks-off-by-one"}, {"acks-off-by-one", "hw-at-every-fetch"}}, 1,
			"one trace of hundreds tells the two apart, and is asked"},
		{"kafka", []string{"acks-off-by-one", "hw-before-join"}, [][]string{{"acks-off-by-one"}}, -1,
			"something is wrong that no trace made for the mistake shows, but a long one"},
		{"kafka", []string{"acks-off-by-one", "hw-not-at-leader"}, [][]string{{"acks-off-by-one"}}, -1,
			"something is wrong that the first long traces do not show, but others"},
	} {
		engine := engineOf(t, row.track)
		var sets []Hypothesis
		for _, ids := range row.sets {
			sets = append(sets, named(t, engine, ids...))
		}
		kept, err := knowingNothing(engine, named(t, engine, row.program...)).verify(t.Context(), sets)
		if err != nil {
			t.Fatal(err)
		}
		var want []Hypothesis
		if row.want >= 0 {
			want = sets[row.want : row.want+1]
		}
		if !slices.EqualFunc(kept, want, func(a, b Hypothesis) bool { return a.Key() == b.Key() }) {
			t.Errorf("%s: kept are %v, want %v", row.why, kept, want)
		}
	}
}

func TestASetThatFellIsFollowedByTracesThatNobodyWasAsked(t *testing.T) {
	q := knowingNothing(engineOf(t, "isr"), nil)
	first, second := q.nextRandom(), q.nextRandom()
	for _, trace := range second {
		if slices.Contains(first, trace) {
			t.Fatal("the second window has a trace of the first")
		}
	}
	if len(first) == 0 || len(second) == 0 {
		t.Errorf("windows of %d and %d traces", len(first), len(second))
	}
}

// A single answer may be explained by many mistakes; the program is asked until only those
// are left that it prints like.
func TestWhatIsFoundFromOneWrongAnswerIsAskedAboutUntilItIsRight(t *testing.T) {
	for _, id := range []string{"any-fetch-counts", "rejoin-at-leader-leo", "hw-decreases", "hw-not-on-fetch"} {
		engine := engineOf(t, "isr")
		made := named(t, engine, id)
		q := sessionOf(t, engine, made)
		wrong := slices.IndexFunc(q.search.Runs, func(run Run) bool {
			return !slices.Equal(run.Printed, q.search.Lines(nil, run.Trace))
		})
		q.search.Runs, q.initial = q.search.Runs[wrong:wrong+1], 1
		if others := len(q.search.Best()); others < 2 {
			t.Errorf("%s: its first wrong answer is explained by it alone, and shows nothing here", id)
		}
		what, found, err := q.Explain(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if !found || !what.Certain || what.Named.Key() != made.Key() {
			t.Errorf("%s is found to be %v, found %v, certain %v", id, q.search.IDs(what.Named), found, what.Certain)
		}
	}
}

// docs/diagnosis.md: "traces made for these mistakes, on which each of them shows".
func TestEachMistakeOfASetIsAskedAboutOnATraceThatShowsIt(t *testing.T) {
	for track, ids := range map[string][]string{
		"isr": {"min-isr-strict", "rejoin-readmits-all"}, "kafka": {"acks-off-by-one", "hw-at-every-fetch"},
	} {
		engine := engineOf(t, track)
		set := named(t, engine, ids...)
		q := knowingNothing(engine, set)
		if _, err := q.verify(t.Context(), []Hypothesis{set}); err != nil {
			t.Fatal(err)
		}
		for _, made := range set {
			shortest, err := engine.storedExample(t.Context(), made)
			if err != nil || shortest == nil {
				t.Fatalf("%v of %s has no shortest trace (%v)", made, track, err)
			}
			asked := func(run Run) bool { return slices.Equal(run.Trace.Input(), shortest.Input()) }
			if !slices.ContainsFunc(q.search.Runs, asked) {
				t.Errorf("the program was not asked about %s where it shows", q.search.Entries[made.Entry].ID)
			}
		}
	}
}
