package submission

import (
	"context"
	"path"
	"slices"
	"time"

	"isrgrade/grader"
	"isrgrade/grader/internal/intake"
	"isrgrade/internal/debuglog"
	"isrgrade/runner"
)

// maxGradings is enough to outlast one temporary fault of the grading machine, which can spoil two gradings in a
// row. Only a program that behaves randomly needs more.
const maxGradings = 3

const regradedNote = "The program was graded again, because a first result could not be repeated. Either the machine had a fault, or the program behaves randomly."

// GradeConfirmed is like [Grader.GradeStaged], for a grade that is stored. It returns a failure only if
// the program fails the same cases when it is built and run a second time.
//
// A fault of the machine can cause both failures only by lasting from one to the other. It then makes every case
// in between fail too. GradeStaged detects that: if no case passes, it tests the machine with a sample program.
func (g Grader) GradeConfirmed(ctx context.Context, runners []runner.Runner, staged intake.Staged, name string, progress func()) (grader.Result, error) {
	g.Toolchain = g.toolchainOptions(ctx, staged.Candidates[0].Submission)
	for n := 1; ; n++ {
		result, err := g.GradeStaged(ctx, runners, staged, name, progress)
		if err != nil || result.Verdict == grader.JudgeError {
			return result, err
		}
		if n > 1 {
			result.Notes = append(result.Notes, regradedNote)
		}
		if n == maxGradings || !needsRepeating(result, staged) {
			return result, nil
		}
		repeated, err := g.repeat(ctx, runners, staged, name, result)
		if err != nil || repeated.Verdict == grader.JudgeError {
			return repeated, err
		}
		if sameOutcome(result, repeated) {
			return result, nil
		}
		debuglog.Fallback(ctx, "a result", "it could not be repeated")
		progress = nil
	}
}

// needsRepeating reports whether a fault of the machine could have caused the result. No fault makes a
// program print the right output, or exactly that of a known mistake.
func needsRepeating(result grader.Result, staged intake.Staged) bool {
	if result.Verdict == grader.Accepted {
		return result.Counterexample != nil // it failed an extra, unscored trace
	}
	endedBadly := slices.ContainsFunc(result.Cases, func(c grader.CaseResult) bool {
		return c.Verdict != grader.Accepted && c.Verdict != grader.WrongAnswer
	})
	hasSeveralPrograms := len(staged.Candidates) > 1 || result.Chosen != ""
	return !isExplained(result) || endedBadly || hasSeveralPrograms
}

// repeat builds and scores the submission again, without a diagnosis.
func (g Grader) repeat(ctx context.Context, runners []runner.Runner, staged intake.Staged, name string, first grader.Result) (grader.Result, error) {
	// A broken compiler may have kept a better program in another language from being chosen, so test the tools
	// of each language once.
	checked := map[string]bool{}
	for _, candidate := range staged.Candidates {
		program := candidate.Submission.Program
		if len(staged.Candidates) == 1 || program == nil || checked[path.Ext(program.Name)] {
			continue
		}
		checked[path.Ext(program.Name)] = true
		if fault := program.CheckMachine(ctx, runners[0], g.Toolchain, g.Options.Limits); fault != nil {
			return g.machineFaultResult(grader.Program{Name: name}, fault)
		}
	}
	g.Locate, g.Elsewhere, g.Options.ScoreOnly = false, nil, true // do not look for faulty lines or try other tracks
	g.Options.Limits = shorterLimits(g.Options.Limits, first)
	return g.GradeStaged(ctx, runners, staged, name, nil)
}

// shorterLimits keeps an endless loop from using up its time twice. A case gets ten times the CPU time of
// the slowest case that ended, and at least a second.
func shorterLimits(limits runner.Limits, first grader.Result) runner.Limits {
	if !slices.ContainsFunc(first.Cases, func(c grader.CaseResult) bool { return c.Verdict == grader.TimeLimitExceeded }) {
		return limits
	}
	enough := time.Second
	for _, c := range first.Cases {
		if c.Verdict != grader.TimeLimitExceeded {
			enough = max(enough, 10*time.Duration(c.CPUMS)*time.Millisecond, time.Duration(c.WallMS)*time.Millisecond)
		}
	}
	limits.CPU, limits.Wall = min(limits.CPU, enough), min(limits.Wall, runner.WallFor(enough))
	return limits
}

// sameOutcome reports whether two results have the same verdict and passed the same cases.
func sameOutcome(a, b grader.Result) bool {
	if a.Verdict == grader.Accepted && b.Verdict == grader.Accepted {
		return (a.Counterexample == nil) == (b.Counterexample == nil)
	}
	return a.Verdict == b.Verdict && slices.Equal(passedCases(a), passedCases(b))
}

func passedCases(result grader.Result) (names []string) {
	for _, c := range result.Cases {
		if c.Verdict == grader.Accepted {
			names = append(names, c.Stage+"/"+c.Name)
		}
	}
	return names
}
