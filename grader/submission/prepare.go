package submission

import (
	"cmp"
	"context"
	"errors"

	"isrgrade/grader"
	"isrgrade/grader/internal/intake"
	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// The built type holds the outcome of building a candidate, which is one of the programs in a submission
// that could be graded.
type built struct {
	toolchain.Prepared
	err       error
	program   grader.Program
	candidate intake.Candidate
	ratings   []toolchain.Rating // one for each program that the build made, if it made several
}

// A builder builds the candidates of one submission. It keeps the latest build, because most submissions
// have only one candidate, which then need not be built again for grading.
type builder struct {
	Grader
	runners []runner.Runner
	name    string
	latest  *built
	// unanswering holds the programs that were tried and do not answer. They are closed.
	unanswering []toolchain.Prepared
}

// prepare chooses the candidate to grade, and builds it.
func (b *builder) prepare(ctx context.Context, staged intake.Staged) (*built, intake.Choice, error) {
	choice, err := staged.Choose(func(c intake.Candidate, score bool) (intake.Trial, error) { return b.try(ctx, c, score) })
	if err != nil {
		return nil, choice, err
	}
	// On the student's own machine, choose the default program even if it does not build and another one
	// does. The student is probably editing that file, and needs its compiler errors rather than the grade
	// of an older file.
	if first := staged.Candidates[0]; b.Local && choice.FirstUnbuilt && first.Submission.Program.Default && choice.Name != first.Name {
		choice = intake.Choice{Candidate: first, Others: []string{choice.Name}}
	}
	return b.build(ctx, choice.Candidate), choice, nil
}

func (b *builder) close() {
	if b.latest != nil {
		_ = b.latest.Close() // if this fails, a later build removes the leftover files
	}
}

func (b *builder) build(ctx context.Context, c intake.Candidate) *built {
	if b.latest != nil && b.latest.candidate.Submission.Program == c.Submission.Program {
		return b.latest
	}
	b.close()
	next := &built{candidate: c}
	options := b.Toolchain
	options.Rate = func(ctx context.Context, spec runner.Spec) (toolchain.Rating, error) {
		trial, err := b.run(ctx, grader.Program{Name: b.name, Spec: spec}, true)
		if !trial.Answers {
			return toolchain.Unrelated, err
		}
		if trial.Starter {
			return toolchain.Answers, err
		}
		next.ratings = append(next.ratings, toolchain.Passes+toolchain.Rating(trial.Score))
		return next.ratings[len(next.ratings)-1], err
	}
	next.Prepared, next.err = toolchain.Prepare(ctx, b.runners[0], c.Submission, options)
	next.program = grader.Program{Name: b.name, SHA256: next.SHA256, Language: next.Language, Spec: next.Spec, Launch: next.Launch, Folder: next.Folder}
	b.latest = next
	return next
}

// try builds and runs a candidate.
func (b *builder) try(ctx context.Context, c intake.Candidate, score bool) (intake.Trial, error) {
	one := b.build(ctx, c)
	trial, err := intake.Trial{Unbuilt: true, Problem: buildProblem(one.err)}, one.err
	if err == nil {
		trial, err = b.run(ctx, one.program, score)
	}
	debuglog.Log(ctx, "try a program", "name", c.Name, "answers", trial.Answers, "score", trial.Score, "error", err)
	var usage *toolchain.UsageError
	var machine *toolchain.MachineError
	switch {
	case errors.As(err, &machine):
		trial.Unsupported = machine.What
	case errors.As(err, &usage) && usage.Machine:
		trial.Unsupported = usage.What
	case usage == nil && !errors.As(err, new(*toolchain.CompileError)):
		return trial, err
	}
	if !trial.Answers && trial.Unsupported == "" {
		b.unanswering = append(b.unanswering, one.Prepared)
	}
	return trial, nil
}

// run finds out whether a program prints replies in the suite's dialect (its input and output format) or in
// the alternative one, and whether it is the starter. If score is true, it also computes the program's
// points on the visible cases.
func (b *builder) run(ctx context.Context, program grader.Program, score bool) (intake.Trial, error) {
	own := cmp.Or(b.Whole, b.Suite).Visible()
	suite := own
	answers, likeStarter, err := suite.Screen(ctx, b.runners, program, b.Options)
	if err == nil && !answers && b.OtherDialect != nil {
		var other OtherDialect
		if other, err = b.OtherDialect(); err == nil && other.Suite != nil {
			suite, score = cmp.Or(other.Whole, other.Suite).Visible(), score && other.Switch
			answers, likeStarter, err = suite.Screen(ctx, b.runners, program, b.Options)
		}
	}
	trial := intake.Trial{Answers: answers}
	var measured grader.Result
	switch {
	case err != nil:
	case !answers:
		options := b.Options
		options.HopelessAfter = 1
		measured, err = own.SmokeTest().Measure(ctx, b.runners, program, options)
		trial.Problem = runProblem(measured, program.Folder)
	case score || likeStarter:
		measured, err = suite.Measure(ctx, b.runners, program, b.Options)
		if trial.Starter = measured.Starter; score {
			trial.Score = measured.Score
		}
	}
	return trial, err
}
