package diagnosis_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader"
	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/faults"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
)

func namesOf(r result.Result) (names []string) {
	for _, claim := range r.Mistakes {
		names = append(names, fmt.Sprint(claim.ID, claim.Certain, claim.IsShown()))
	}
	slices.Sort(names) // the first finding, and so the order, depends on the earliest stage that fails
	return names
}

func TestSampledAFaultOfOutputChangesNoName(t *testing.T) {
	test := func(t *testing.T, suite *testSuite) {
		random := rand.New(rand.NewPCG(tier.SeedFrom(1), uint64(len(suite.cases))))
		all := faults.OutputFaults()
		first := random.IntN(len(all))
		for round := range tier.Rounds(t, 1, len(all)) {
			mistakes := faults.None(suite.exercise).Draw(random, suite.exercise, 1+round%2)
			program := faults.Runner{Exercise: suite.exercise, Simulator: suite.exercise.NewSimulator(mistakes...)}
			want := namesOf(gradeProgram(t, suite, program))
			program.Output = all[(first+round)%len(all)]
			got := gradeProgram(t, suite, program)
			if !slices.Equal(namesOf(got), want) || got.Hints.Overlookable() == nil {
				t.Errorf("with %s: %v and the hints %q; want %v and a hint",
					program.Output.Name, namesOf(got), got.Hints.Strings(), want)
			}
		}
	}
	forEachTrack(t, test)
	t.Run("course", func(t *testing.T) { test(t, courseSuite(t)) })
}

// chattyProgram also prints a reply after some commands other than STATUS.
type chattyProgram struct {
	faults.Runner
	after []string
}

func (p chattyProgram) Run(
	ctx context.Context, spec runner.Spec, input []byte, l runner.Limits,
) (runner.Outcome, error) {
	outcome, err := p.Runner.Run(ctx, spec, input, l)
	replies := slices.Collect(strings.Lines(string(outcome.Stdout)))
	var output strings.Builder
	for line := range strings.Lines(string(input)) {
		switch words := strings.Fields(line); {
		case words[1] == "STATUS":
			output.WriteString(replies[0])
			replies = replies[1:]
		case slices.Contains(p.after, words[1]):
			output.WriteString(words[0] + " LEO=0 HW=0 ISR=5 WRITES=OK\n")
		}
	}
	return gradertest.Printed(output.String()), err
}

func TestAReplyAfterEveryCommandIsAFaultOfOutput(t *testing.T) {
	suite := builtInSuite(t)
	for _, ids := range [][]string{nil, {"shrink-at-limit"}} {
		mistakes, _ := suite.exercise.ParseMutations(ids...)
		plain := faults.Runner{Exercise: suite.exercise, Simulator: suite.exercise.NewSimulator(mistakes...)}
		want := gradeProgram(t, suite, plain)
		chatty := chattyProgram{plain, []string{"APPEND", "FETCH"}}
		got := gradeWith(t, suite, chatty, grader.Options{ForInstructor: true})
		if len(got.Hints) != 1 || !got.Hints[0].FixFirst || got.Hints[0].Kind != result.HintUnaskedReply ||
			got.Step != nil {
			t.Errorf("%v: the hints are %q, and the step is %v", ids, got.Hints.Strings(), got.Step)
		}
		if !slices.Equal(namesOf(got), namesOf(want)) || got.ScoreIfFixed == nil || *got.ScoreIfFixed != want.Score {
			t.Errorf("%v: named %v, and %v points if fixed; want %s", ids, namesOf(got), got.ScoreIfFixed, want.Score)
		}
	}
}

// An extra line that looks like a reply cannot be told from one, so the report says that cases are unreadable.
func TestAReplyAfterOneKindOfCommandIsAFaultOfOutput(t *testing.T) {
	for _, command := range []string{"APPEND", "FETCH"} {
		t.Run(command, func(t *testing.T) {
			suite := builtInSuite(t)
			plain := faults.Runner{Exercise: suite.exercise, Simulator: suite.exercise.NewSimulator()}
			r := gradeWith(t, suite, chattyProgram{plain, []string{command}}, grader.Options{ForInstructor: true})
			got := findings.OfKind(findings.Of(r, false /* detailed */).Findings, findings.Output)
			if len(got) != 1 || got[0].ID != result.HintExtraReply {
				t.Errorf("the faults are %v, want an extra reply", got)
			}
			isUnreadable := func(c result.CaseResult) bool { return c.Unreadable == result.SeveralCandidates }
			if !slices.ContainsFunc(r.Cases, isUnreadable) {
				t.Errorf("no case has several candidates for a reply; score_if_fixed is %v", r.ScoreIfFixed)
			}
		})
	}
}

// With an unreadable field, the search has no reply to work on, so only the direct tests can name a mistake.
func TestEachMistakeOfTheLessonIsNamedBesideAnUnreadableField(t *testing.T) {
	for _, mistake := range builtInSuite(t).exercise.Catalogue {
		if !mistake.Lesson {
			continue
		}
		r := gradeProgram(t, builtInSuite(t), replacing(gradertest.RulesWith(t, mistake.ID), `WRITES=\w+`, "WRITES=?"))
		if len(r.Mistakes) != 1 || r.Mistakes[0].ID != mistake.ID || r.Mistakes[0].Counterexample == nil {
			t.Errorf("%s is named as %v", mistake.ID, namesOf(r))
		}
	}
}
