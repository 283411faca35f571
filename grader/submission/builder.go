package submission

import (
	"cmp"
	"context"
	"errors"
	"path"
	"slices"
	"time"

	"isrgrade/grader"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/result"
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
	fallbackErr   error              // why another way to build or start that program could not be tried
	// silentPrograms holds, for each language, one candidate that printed no reply. [pipeline.checkSilentPrograms] later tests
	// whether that language's tools work on this machine. The files of these builds may already be deleted.
	silentPrograms []toolchain.Prepared

	// first is the name of the likeliest candidate. To save time, the trial of any other candidate ends at its first timeout.
	first   string
	hanging []string // the candidates that reached the time limit without a reply
	// variants holds the build that is used for each program, if that is not the usual one.
	variants map[*toolchain.Program]toolchain.Variant
	compared map[variantKey]bool // the builds that [builder.keepBestBuild] has tried already
}

func newBuilder(g Grader, runners []runner.Runner, name string) *builder {
	return &builder{
		Grader: g, runners: runners, name: name,
		variants: map[*toolchain.Program]toolchain.Variant{}, compared: map[variantKey]bool{},
	}
}

// choose decides which of the programs in a submission (the candidates) is graded.
func (b *builder) choose(ctx context.Context, staged intake.Staged) (intake.Choice, error) {
	b.first = staged.Candidates[0].Name
	if b.Local {
		return staged.ChooseLocal(ctx, b)
	}
	return staged.Choose(ctx, b)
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
		c.Submission.Variant = b.variants[c.Submission.Program]
		compiled := toolchain.Compile(ctx, b.runners[0], c.Submission, b.Toolchain)
		b.latest, b.latestProgram, b.fallbackErr = &compiled, c.Submission.Program, nil
		if compiled.MayNeedVariantToStart() {
			b.fallbackErr = b.switchIfSilent(ctx, c)
		}
	}
	return b.latest
}

// build makes a candidate ready to run.
func (b *builder) build(ctx context.Context, c intake.Candidate) builtProgram {
	p, err := b.compile(ctx, c).Prepare(ctx, c.Product)
	err = cmp.Or(err, b.fallbackErr)
	return builtProgram{p, err, b.programOf(p)}
}

func (b *builder) programOf(p toolchain.Prepared) grader.Program {
	return grader.Program{
		Name: b.name, SHA256: p.SHA256, Language: p.Language, Spec: p.Spec, Launch: p.Launch, Folder: p.Folder,
	}
}

// Products returns the names of the executables or main classes that the candidate's build makes.
func (b *builder) Products(ctx context.Context, c intake.Candidate) []string {
	return b.compile(ctx, c).Products()
}

// Try builds and runs a candidate, and scores it if score is true. A failed build is not an error.
func (b *builder) Try(ctx context.Context, c intake.Candidate, score bool) (intake.Trial, error) {
	built := b.build(ctx, c)
	trial, err := intake.Trial{Fails: errors.As(built.err, new(*toolchain.CompileError)), Problem: buildProblem(built.err)}, built.err
	var measured measurement
	if err == nil {
		trial, measured, err = b.screen(ctx, c, built.program, score)
	}
	if err == nil && (trial.Fails || score && trial.Answers && !trial.Right) {
		var switched bool
		failed := shortfall{isSilent: !trial.Answers, measured: measured}
		if switched, err = b.keepBestBuild(ctx, c, failed); switched {
			return b.Try(ctx, c, score)
		}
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

// cpuLimitAfterHang is the reduced CPU limit for trying a candidate again after it has once reached the full time limit without
// printing a reply. It will probably hang again, so the full limit would only waste time.
const cpuLimitAfterHang = time.Second

// screen finds out whether a program prints replies in the suite's dialect or in
// the alternative one, and whether it is the starter. If score is true, it also computes the program's
// points on the visible cases. The measurement is the one that the trial rests on.
func (b *builder) screen(
	ctx context.Context, c intake.Candidate, program grader.Program, score bool,
) (intake.Trial, measurement, error) {
	name, options := path.Join(c.Name, c.Product), b.Options
	options.UntilTimeout = c.Name != b.first || b.Local && !score
	if slices.Contains(b.hanging, name) {
		options.Limits.CPU = min(options.Limits.CPU, cpuLimitAfterHang)
		options.Limits.Wall = min(options.Limits.Wall, runner.WallFor(cpuLimitAfterHang))
	}
	suite := cmp.Or(b.Whole, b.Suite).Visible()
	screened, err := suite.Screening(ctx, b.runners, program, options)
	first := measurement{suite, func() result.Result { return screened.Result }}
	if err != nil {
		return intake.Trial{}, first, err
	}
	if !screened.Answers && screened.TimedOut && options.UntilTimeout {
		b.hanging = append(b.hanging, name)
		return intake.Trial{Fails: true, Problem: runProblem(screened.Result, program.Folder)}, first, nil
	}
	if !screened.Answers {
		other, err := b.otherDialectOf(ctx, b.runners, program, options, sourceFile{})
		if err != nil || other.Suite == nil {
			problem := runProblem(screened.Result, program.Folder)
			return intake.Trial{Fails: problem != "", Problem: problem}, first, err
		}
		suite, score, screened.Result.Starter = cmp.Or(other.Whole, other.Suite).Visible(), score && other.Switch, other.likeStarter
	}
	if !score && !screened.Result.Starter {
		return intake.Trial{Answers: true}, first, nil
	}
	measured, err := suite.Measure(ctx, b.runners, program, options)
	trial := intake.Trial{Answers: true, IsStarter: measured.Starter, Fails: runProblem(measured, program.Folder) != ""}
	if score {
		// The choice must not depend on the output penalty, which can change without a new run.
		trial.Score, trial.Right = measured.ScoreOfCases(), measured.Verdict == result.Accepted
	}
	return trial, measurement{suite, func() result.Result { return measured }}, err
}
