package submission

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"

	"pgregory.net/rapid"

	lesson "isrgrade/cases/isr"
	"isrgrade/grader"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// smallGrader has the first case of each stage, so that a right program gets the unscored traces too.
func smallGrader(t *testing.T) (g Grader, isCase func(input []byte) bool) {
	g, _ = newGrader(t)
	exercise := lesson.Exercise()
	found, err := exercise.BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	parts, inputs := grader.StageParts(&exercise.Track, found), map[string]bool{}
	for i := range parts {
		parts[i].Cases = parts[i].Cases[:min(1, len(parts[i].Cases))]
		for _, c := range parts[i].Cases {
			inputs[string(c.Trace.Input())] = true
		}
	}
	if g.Suite, err = grader.NewSuite(&exercise, parts); err != nil {
		t.Fatal(err)
	}
	g.Options.ExperimentRuns = 20
	return g, func(input []byte) bool { return inputs[string(input)] }
}

// misbehave returns the outcome of the nth run of a program that misbehaves in one of several ways, or in none.
func misbehave(way string, n int, spec runner.Spec, input []byte) (runner.Outcome, error) {
	outcome, err := runCorrectly(spec, input)
	switch way {
	case "varies":
		outcome.Stdout = bytes.Replace(outcome.Stdout, []byte("HW="), fmt.Appendf(nil, "HW=%d", n+1), 1)
	case "crashes":
		outcome.ExitCode = 1
	case "hangs":
		outcome = runner.Outcome{Ending: runner.CPULimit}
	case "breaks the runner":
		err = errors.New("the runner is broken")
	}
	return outcome, err
}

func TestSampledAGradingEndsAndAProgramThatPassesKeepsItsPoints(t *testing.T) {
	g, isCase := smallGrader(t)
	one := fileSubmission(t, "leader.sh", "#!/bin/sh\n")
	two := toolchain.Submission{Path: writeTempFile(t, "leader.sh", "#!/bin/sh\n")}
	if err := os.WriteFile(filepath.Join(two.Path, "other.sh"), []byte("#!/bin/sh\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	// In each of four attempts, a case is run at most 3 times, and twice 3 more for each of two programs to choose from.
	// The diagnosis has its budget, and at most 60 runs besides: the rules' traces and the unscored ones.
	maxRuns := 4*(3+2*2*3)*g.Suite.Len() + g.Options.ExperimentRuns + 60
	if err := flag.Set("rapid.checks", strconv.Itoa(tier.Rounds(t, 20, 300))); err != nil {
		t.Fatal(err)
	}
	defer func() { _ = flag.Set("rapid.checks", "100") }()
	rapid.Check(t, func(rt *rapid.T) {
		ways := rapid.SliceOfN(rapid.SampledFrom([]string{"", "", "varies", "crashes", "hangs", "breaks the runner"}), 1, 13).Draw(rt, "ways")
		passes, g := rapid.Bool().Draw(rt, "passes the cases"), g
		g.Local = rapid.Bool().Draw(rt, "local")
		r := &fakeRunner{}
		r.run = func(spec runner.Spec, input []byte) (runner.Outcome, error) {
			if r.runs > maxRuns {
				rt.Fatalf("more than %d runs", maxRuns)
			}
			if passes && isCase(input) {
				return runCorrectly(spec, input)
			}
			return misbehave(ways[r.runs%len(ways)], r.runs, spec, input)
		}
		g.NewRunner = func(context.Context) (runner.Runner, error) { return r, nil }
		var announced []result.Points
		g.Options.Scored = func(graded result.Result) { announced = append(announced, graded.Score) }
		graded, err := g.Grade(t.Context(), []runner.Runner{r}, rapid.SampledFrom([]toolchain.Submission{one, two}).Draw(rt, "files"), "ada", nil)
		if errors.Is(err, grader.ErrUnconfirmed) || len(announced) > 0 && (err != nil || !slices.Equal(announced, []result.Points{graded.Score})) {
			rt.Fatalf("announced %v, and returned %s with the error %v", announced, graded.Score, err)
		}
		if passes && (err != nil || graded.Verdict != result.Accepted || graded.Score != graded.MaxScore) {
			rt.Fatalf("%s with %s points, %v; want full points", graded.Verdict, graded.Score, err)
		}
	})
}

func TestADeadlineInALaterAttemptKeepsTheLastFinishedScore(t *testing.T) {
	g, _ := smallGrader(t)
	n := g.Suite.Len()
	// The first run fails, and does not repeat. Up to three runs confirm, and then the second attempt begins.
	for deadline := n + 1; deadline <= 2*n+1; deadline++ {
		ctx, cancel := context.WithCancel(t.Context())
		r := &fakeRunner{}
		r.run = func(spec runner.Spec, input []byte) (runner.Outcome, error) {
			if r.runs == deadline {
				cancel()
			}
			if r.runs == 1 {
				return misbehave("crashes", 1, spec, input)
			}
			return runCorrectly(spec, input)
		}
		result, err := g.Grade(ctx, []runner.Runner{r}, fileSubmission(t, "leader.sh", "#!/bin/sh\n"), "ada", nil)
		cancel()
		if !errors.Is(err, context.Canceled) || len(result.Cases) != n || result.Score != result.MaxScore-result.Cases[0].MaxScore {
			t.Errorf("deadline in run %d: %s points in %d cases, %v", deadline, result.Score, len(result.Cases), err)
		}
	}
}

func TestVaryingOutputOnAnUnscoredTraceIsReported(t *testing.T) {
	g, isCase := smallGrader(t)
	r := &fakeRunner{}
	r.run = func(spec runner.Spec, input []byte) (runner.Outcome, error) {
		if isCase(input) {
			return runCorrectly(spec, input)
		}
		return misbehave("varies", r.runs, spec, input)
	}
	result, err := g.Grade(t.Context(), []runner.Runner{r}, fileSubmission(t, "leader.sh", "#!/bin/sh\n"), "ada", nil)
	if err != nil || result.Flaky == nil || result.Counterexample != nil || len(result.Notes) > 0 {
		t.Errorf("flaky %v, counterexample %v, notes %q, %v", result.Flaky, result.Counterexample, result.Notes, err)
	}
}

func TestAFurtherProgramIsDroppedAtItsFirstTimeout(t *testing.T) {
	g, _ := smallGrader(t)
	folder := writeTempFile(t, "leader.sh", "#!/bin/sh\n")
	if err := os.WriteFile(filepath.Join(folder, "stress.sh"), []byte("#!/bin/sh\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	timeouts := 0
	r := &fakeRunner{run: func(spec runner.Spec, input []byte) (runner.Outcome, error) {
		if filepath.Base(spec.Argv[len(spec.Argv)-1]) == "stress.sh" {
			timeouts++
			return misbehave("hangs", 0, spec, input)
		}
		return misbehave("varies", 0, spec, input)
	}}
	result, err := g.Grade(t.Context(), []runner.Runner{r}, toolchain.Submission{Path: folder}, "ada", nil)
	if err != nil || result.GradedFile != "leader.sh" || len(result.ChoiceDoubts) > 0 || timeouts != 2 { // the choice is confirmed
		t.Errorf("graded %s after %d timeouts, with the doubts %v, %v",
			result.GradedFile, timeouts, result.ChoiceDoubts, err)
	}
}
