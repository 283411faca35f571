package diagnosis

import (
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// confusion says why a reader could mistake one number of a trace for another, or returns "".
func confusion(trace *cases.Trace) string {
	var times, offsets []int64
	for _, command := range isr.AllFromGeneric(trace.Commands()) {
		if slices.Contains(times, command.Time) {
			return "two commands have the same time"
		}
		times, offsets = append(times, command.Time), append(offsets, command.Offset, command.Records)
	}
	if slices.ContainsFunc(offsets, func(offset int64) bool { return offset > 0 && slices.Contains(times, offset) }) {
		return "an offset is also a time"
	}
	if slices.Min(trace.Config.Brokers) < 2 {
		return "an id reads like a count"
	}
	return ""
}

func TestTheExampleOfEachMistakeHasDistinctNumbers(t *testing.T) {
	t.Parallel()
	exercise, engine := theExercise().exercise, theExercise().Engine()
	for i, entry := range exercise.Catalogue {
		example, err := engine.Example(t.Context(), mistakesearch.Mutation{Entry: i})
		if err != nil || example.Trace == nil {
			t.Fatalf("%s has no example: %v", entry.ID, err)
		}
		stored := example.String()
		shown := mistakesearch.WithDistinctNumbers(exercise, reference.Mutation{Entry: i}, example.Trace)
		if example.String() != stored {
			t.Errorf("%s: the stored trace was changed", entry.ID)
		}
		if _, err := exercise.Parse(entry.ID, shown.Input()); err != nil || len(shown.Steps) != len(example.Steps) ||
			!engine.Shows(mistakesearch.Hypothesis{{Entry: i}}, shown) {
			t.Errorf("%s is not shown by (%v)\n%s", entry.ID, err, shown)
		}
		if why := confusion(shown); why != "" {
			t.Errorf("%s: %s in\n%s", entry.ID, why, shown)
		}
	}
}

func shownExamples(t *testing.T, p program) []result.Example {
	in := inputOf(t, p, 400)
	found, err := Diagnose(t.Context(), in, in.Scored)
	examples := found.Examples()
	if err != nil || len(examples) == 0 {
		t.Fatalf("no example: %v", err)
	}
	return examples
}

func TestAShownTraceIsClearAndTrue(t *testing.T) {
	t.Parallel()
	programs := map[string]program{
		"one mistake":  programOf(rulesWith("no-second-branch")),
		"exact limit":  programOf(rulesWith("shrink-at-limit")),
		"two mistakes": programOf(rulesWith("no-second-branch", "hw-decreases")),
		"unfinished":   programOf(rulesWith("never-shrinks")),
		"unknown":      samplePrograms()["unknown"],
		"crashing":     samplePrograms()["crashing"],
	}
	for name, program := range programs {
		for _, example := range shownExamples(t, program) {
			c, err := theExercise().CounterexampleCase(example.Counterexample)
			if err != nil {
				t.Fatal(err)
			}
			if why := confusion(c.Trace); why != "" {
				t.Errorf("%s, %s: %s in\n%s", name, example.Fault, why, example.Trace)
			}
			runs, _ := program.run(t.Context(), []trial.Case{c}, Settings{})
			if !runs[0].Failed() || !slices.Equal(runs[0].Lines, example.Actual) {
				t.Errorf("%s prints %q, not %q, on\n%s", name, runs[0].Lines, example.Actual, example.Trace)
			}
			for i := range c.Trace.Steps {
				smaller := newExperimentCase(reduce.WithoutCommands(c.Trace, i, i+1), trial.Visible)
				if runs, _ := program.run(t.Context(), []trial.Case{smaller}, Settings{}); example.Minimal == result.OneMinimal && runs[0].Failed() {
					t.Errorf("%s does not need command %d of\n%s", name, i, example.Trace)
				}
			}
		}
	}
}

func TestAFaultThatNeedsEqualTimesKeepsThem(t *testing.T) {
	t.Parallel()
	ignoresRepeatedTime := func(trace *cases.Trace) []string {
		commands := slices.CompactFunc(trace.Commands(), func(a, b reference.Command) bool { return a.Time == b.Time && a.Verb == b.Verb })
		return programOf(rulesWith())(cases.NewTrace(trace.Model, trace.Config, commands))
	}
	for _, example := range shownExamples(t, ignoresRepeatedTime) {
		c, err := theExercise().CounterexampleCase(example.Counterexample)
		if err != nil || slices.Equal(ignoresRepeatedTime(c.Trace), example.Expected) {
			t.Errorf("the program is right (%v) on\n%s", err, example.Trace)
		}
	}
}
