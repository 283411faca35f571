package diagnosis_test

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/reference"
	"isrgrade/runner"
)

// A replacer is a right program in whose output each pattern is replaced by the text that follows it.
type replacer struct {
	runner.Runner
	replacements []string
}

func (r replacer) Run(ctx context.Context, spec runner.Spec, in []byte, limits runner.Limits) (runner.Outcome, error) {
	outcome, err := r.Runner.Run(ctx, spec, in, limits)
	for pair := range slices.Chunk(r.replacements, 2) {
		outcome.Stdout = regexp.MustCompile(pair[0]).ReplaceAll(outcome.Stdout, []byte(pair[1]))
	}
	return outcome, err
}

func gradeReplacing(t *testing.T, track string, replacements ...string) result.Result {
	suite := suiteOfTrack(t, track)
	return gradeProgram(t, suite, replacer{simulatedProgram(suite), replacements})
}

func TestAFaultOfOutputIsOnlyWhatTheRunsShow(t *testing.T) {
	for _, test := range []struct{ name, pattern, with, want string }{
		{"an empty change, and none elsewhere", `PENDING=\+\d+`, "PENDING=-", "the program prints a wrong PENDING"},
		{"an empty change in place of none", `PENDING=none (VERSION=3)`, "PENDING=- $1",
			"the program prints a wrong PENDING"},
		{"never none", `PENDING=none`, "PENDING=-", "the program prints `PENDING=-` instead of `PENDING=none`"},
		{"a wrong value in a wrong form", `WRITES=NOT_ENOUGH_REPLICAS`, "WRITES=ok",
			"the program prints `WRITES=ok` in the wrong format"},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			if got := findings.List(gradeReplacing(t, "kafka", test.pattern, test.with))[0].Title; got != test.want {
				t.Errorf("the first finding is %q, want %q", got, test.want)
			}
		})
	}
}

func TestASecondFaultWithoutANameGetsAFindingWithAnExample(t *testing.T) {
	t.Parallel()
	r := gradeReplacing(t, "failover", `(STATE=UP) HW=1 `, "$1 HW=9 ", `(STATE=DOWN HW=\d+) LOG=\d\S+`, "$1 LOG=-")
	var shown []string
	for _, f := range findings.Of(r, false /* detailed */).Findings {
		if f.Example != nil && strings.HasSuffix(f.Title, " "+f.Example.Field) {
			shown = append(shown, f.Example.Field)
		}
	}
	if slices.Sort(shown); !slices.Equal(shown, []string{"HW", "LOG"}) {
		t.Errorf("the findings show the fields %v, want HW and LOG", shown)
	}
}

func TestAnEditThatGivesAnotherFaultIsRecognized(t *testing.T) {
	suite := builtInSuite(t)
	visible, err := suite.VisibleCases()
	if err != nil {
		t.Fatal(err)
	}
	hypothesis := func(ids string) (h mistakesearch.Hypothesis) {
		for id := range strings.FieldsSeq(ids) {
			h = h.With(reference.Mutation{Entry: suite.exercise.Find(id)})
		}
		return h
	}
	for _, test := range []struct {
		name, before, after string
		want                bool
	}{
		{"one of two faults is fixed", "early-rejoin min-isr-strict", "min-isr-strict", false},
		{"a fault becomes another", "early-rejoin min-isr-strict", "second-branch-against-hw min-isr-strict", true},
		{"both become another", "early-rejoin min-isr-strict", "second-branch-against-hw", true},
		{"a fix reveals a masked fault", "never-shrinks", "early-rejoin", false},
	} {
		var runs []trial.Run
		for _, c := range visible {
			run := trial.Run{Case: c}
			lines := suite.Engine().Lines(hypothesis(test.after), c.Trace)
			run.Judge([]byte(strings.Join(append(lines, ""), "\n")), false /* strict */)
			runs = append(runs, run)
		}
		if got := suite.HasNewFault(hypothesis(test.before), runs); got != test.want {
			t.Errorf("%s: got %t, want %t", test.name, got, test.want)
		}
	}
}
