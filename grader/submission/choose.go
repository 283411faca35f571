package submission

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/internal/archive"
	"isrgrade/grader/internal/intake"
	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// Grade grades one submission, as the program called name. The runners work at the same time.
// Of several programs it grades the best, and unless Local is set it opens archives, as batch does.
// A program that does not compile has a result. An error is a *toolchain.UsageError, the context's
// (the result then has the cases that were run), or our own fault.
func (g Grader) Grade(ctx context.Context, runners []runner.Runner, submission toolchain.Submission, name string, progress func()) (grader.Result, error) {
	g.Toolchain = g.toolchainOptions(ctx, submission)
	real, err := filepath.EvalSymlinks(submission.Path)
	if g.Local || submission.Path == "" || err != nil { // Prepare says what is wrong with the path
		return g.GradeStaged(ctx, runners, intake.InPlace(submission), name, progress)
	}
	scratch, err := toolchain.NewTempFolder(g.Toolchain.BuildRoot, "submission")
	if err != nil {
		return grader.Result{}, fmt.Errorf("make a folder for the submission: %w", err)
	}
	defer func() { _ = scratch.Remove() }() // the next build removes what is left
	real, _ = filepath.Abs(real)            // it was just found from the current directory
	staged, err := intake.Stage([]intake.Upload{{Path: real, As: filepath.Base(submission.Path)}}, "", scratch.Path)
	if refused := (*archive.RefusedError)(nil); errors.As(err, &refused) {
		return g.Refused(name, refused.What, refused.Remedy), nil
	}
	if err != nil {
		return grader.Result{}, err
	}
	for i := range staged.Candidates {
		staged.Candidates[i].Submission.Args = submission.Args
	}
	result, err := g.GradeStaged(ctx, runners, staged, name, progress)
	if usage := (*toolchain.UsageError)(nil); errors.As(err, &usage) && strings.HasPrefix(usage.Subject, scratch.Path) {
		usage.Subject = filepath.Join(submission.Path, usage.Inside)
	}
	return result, err
}

// GradeStaged is Grade for a submission that package intake has staged.
func (g Grader) GradeStaged(ctx context.Context, runners []runner.Runner, staged intake.Staged, name string, progress func()) (grader.Result, error) {
	g.Toolchain, g.Options.Local = g.toolchainOptions(ctx, staged.Candidates[0].Submission), g.Local
	b := builder{Grader: g, runners: runners, name: name}
	defer b.close()
	choice, err := staged.Choose(func(c intake.Candidate, score bool) (intake.Trial, error) { return b.try(ctx, c, score) })
	if err != nil {
		return g.failed(grader.Program{Name: name}, err)
	}
	// A student wants to see the error in the file being edited, not the grade of an older one.
	if first := staged.Candidates[0]; g.Local && choice.FirstUnbuilt && first.Submission.Program.Default && choice.Name != first.Name {
		choice = intake.Choice{Candidate: first, Others: []string{choice.Name}}
	}
	built := b.build(ctx, choice.Candidate)
	describe := func(result *grader.Result) { g.describeChoice(result, staged, choice, built) }
	return g.gradeBuilt(ctx, runners, built, describe, progress)
}

// built is the outcome of preparing a candidate.
type built struct {
	toolchain.Prepared
	err       error
	program   grader.Program
	candidate intake.Candidate
	ratings   []toolchain.Rating // of the programs that its build made, if there are several
}

// builder prepares the candidates of one submission. It keeps the latest, which is often the only
// one and the one to grade.
type builder struct {
	Grader
	runners []runner.Runner
	name    string
	latest  *built
}

func (b *builder) close() {
	if b.latest != nil {
		_ = b.latest.Close() // the next build removes what is left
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
		next.ratings = append(next.ratings, toolchain.Answers+toolchain.Rating(trial.Score))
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
	trial, err := intake.Trial{Unbuilt: true}, one.err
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
	return trial, nil
}

// run finds out whether a program answers in either dialect and, if asked, what it scores.
func (b *builder) run(ctx context.Context, program grader.Program, score bool) (intake.Trial, error) {
	suite := cmp.Or(b.Whole, b.Suite).Visible()
	answers, err := suite.Answers(ctx, b.runners, program, b.Options)
	if err == nil && !answers && b.OtherDialect != nil {
		var other OtherDialect
		if other, err = b.OtherDialect(); err == nil && other.Suite != nil {
			suite, score = cmp.Or(other.Whole, other.Suite).Visible(), score && other.Switch
			answers, err = suite.Answers(ctx, b.runners, program, b.Options)
		}
	}
	trial := intake.Trial{Answers: answers}
	if err == nil && answers && score {
		trial.Score, err = suite.Score(ctx, b.runners, program, b.Options)
	}
	return trial, err
}

// describeChoice says in a result which program was graded, and which others there are.
func (g Grader) describeChoice(result *grader.Result, staged intake.Staged, choice intake.Choice, one *built) {
	if !g.Local {
		result.GradedFile, result.GradedUpload, result.Doubts = choice.Name, choice.Upload+1, choice.Doubts
	}
	result.Notes = append(result.Notes, staged.Notes...)
	if result.Score == 0 {
		result.Doubts = append(result.Doubts, staged.EarlierAttempt()...)
	}
	graded, others := choice.Name, choice.Others
	if len(one.ratings) > 0 && len(one.Unused) > 0 {
		graded, others = one.Main, slices.Concat(one.Unused, others)
	}
	if len(others) == 0 {
		return
	}
	result.Sources = []string{path.Clean(choice.Name)}
	result.Chosen = fmt.Sprintf("graded %s; also there: %s", graded, strings.Join(others[:min(len(others), 8)], ", "))
	result.Hints = slices.Insert(result.Hints, 0, result.Chosen)
	if len(one.ratings) > 1 && slices.Min(one.ratings) != slices.Max(one.ratings) {
		result.Doubts = append(result.Doubts, grader.Doubt{Kind: grader.DoubtChoice, Text: "its build makes programs that score differently: " + result.Chosen})
	}
	if g.Local && result.Verdict == grader.Accepted { // such a report shows no hints
		result.Notes = append(result.Notes, "There are several programs: "+result.Chosen+".")
	}
}
