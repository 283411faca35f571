package submission

import (
	"cmp"
	"context"
	"errors"
	"path"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/internal/intake"
	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// builtProgram is the outcome of building a candidate, which is one of the programs in a submission that
// could be graded.
type builtProgram struct {
	toolchain.Prepared
	err     error
	program grader.Program
}

// A builder builds and runs the candidates of one submission; it implements [intake.Tester]. It keeps the
// latest build, because most submissions have only one candidate, which then need not be built again for
// grading.
type builder struct {
	Grader
	runners []runner.Runner
	name    string

	latest        *toolchain.Compiled
	latestProgram *toolchain.Program // the program of the latest build
	// silentPrograms holds, for each language, a program that printed no reply. Its build has been removed.
	silentPrograms []toolchain.Prepared
}

// choose chooses the candidate to grade.
func (b *builder) choose(ctx context.Context, staged intake.Staged) (intake.Choice, error) {
	choice, err := staged.Choose(ctx, b)
	// On the student's own machine, choose the default program even if it does not build and another one
	// does. The student is probably editing that file, and needs its compiler errors rather than the grade
	// of an older file.
	if first := staged.Candidates[0]; b.Local && choice.FirstBuildFailed && first.Submission.Program.Default && choice.Name != first.Name {
		choice = intake.Choice{Candidate: first, Others: []string{choice.Name}}
	}
	return choice, err
}

func (b *builder) close() {
	if b.latest != nil {
		_ = b.latest.Close() // if this fails, a later build removes the leftover files
	}
	b.latest = nil
}

// compile returns the build of a candidate, which is valid until another candidate is compiled.
func (b *builder) compile(ctx context.Context, c intake.Candidate) *toolchain.Compiled {
	if b.latest == nil || b.latestProgram != c.Submission.Program {
		b.close()
		compiled := toolchain.Compile(ctx, b.runners[0], c.Submission, b.Toolchain)
		b.latest, b.latestProgram = &compiled, c.Submission.Program
	}
	return b.latest
}

// build makes a candidate ready to run.
func (b *builder) build(ctx context.Context, c intake.Candidate) builtProgram {
	p, err := b.compile(ctx, c).Prepare(ctx, c.Product)
	return builtProgram{p, err, grader.Program{Name: b.name, SHA256: p.SHA256, Language: p.Language, Spec: p.Spec, Launch: p.Launch, Folder: p.Folder}}
}

// Products returns the names of the executables or main classes that the candidate's build makes.
func (b *builder) Products(ctx context.Context, c intake.Candidate) []string {
	return b.compile(ctx, c).Products()
}

// Try builds and runs a candidate, and scores it if score is true. A failed build is not an error.
func (b *builder) Try(ctx context.Context, c intake.Candidate, score bool) (intake.Trial, error) {
	built := b.build(ctx, c)
	trial, err := intake.Trial{BuildFailed: true, Problem: buildProblem(built.err)}, built.err
	if err == nil {
		trial, err = b.screen(ctx, built.program, score)
	}
	debuglog.Log(ctx, "try a program", "name", path.Join(c.Name, c.Product), "answers", trial.Answers, "score", trial.Score, "error", err)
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
	recorded := slices.ContainsFunc(b.silentPrograms, func(p toolchain.Prepared) bool { return p.Language == built.Language })
	if !trial.Answers && trial.Unsupported == "" && !recorded {
		b.silentPrograms = append(b.silentPrograms, built.Prepared)
	}
	return trial, nil
}

// screen finds out whether a program prints replies in the suite's dialect (its input and output format) or in
// the alternative one, and whether it is the starter. If score is true, it also computes the program's
// points on the visible cases.
func (b *builder) screen(ctx context.Context, program grader.Program, score bool) (intake.Trial, error) {
	suite := cmp.Or(b.Whole, b.Suite).Visible()
	answers, likeStarter, err := suite.Screen(ctx, b.runners, program, b.Options)
	if err != nil {
		return intake.Trial{}, err
	}
	if !answers {
		other, err := b.otherDialectOf(ctx, b.runners, program, b.Options, sourceFile{})
		if err != nil {
			return intake.Trial{}, err
		}
		if other.Suite == nil {
			options := b.Options
			options.HopelessAfter = 1 // stop if the first case times out
			measured, err := suite.SmokeTest().Measure(ctx, b.runners, program, options)
			return intake.Trial{Problem: runProblem(measured, program.Folder)}, err
		}
		suite, score, likeStarter = cmp.Or(other.Whole, other.Suite).Visible(), score && other.Switch, other.likeStarter
	}
	if !score && !likeStarter {
		return intake.Trial{Answers: true}, nil
	}
	measured, err := suite.Measure(ctx, b.runners, program, b.Options)
	if !score {
		return intake.Trial{Answers: true, IsStarter: measured.Starter}, err
	}
	return intake.Trial{Answers: true, IsStarter: measured.Starter, Score: measured.Score, Right: measured.Verdict == grader.Accepted}, err
}
