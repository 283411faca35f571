package submission

import (
	"context"
	"errors"
	"fmt"
	"path"

	"isrgrade/grader"
	"isrgrade/grader/internal/intake"
	"isrgrade/runner"
)

// A pipeline takes one submission from its files to its result.
type pipeline struct {
	builder
	staged   intake.Staged
	progress func()

	// guessFirst is set while the first program may be graded without trying the others, because it may be fully right.
	guessFirst bool
	ranWarm    bool           // the program is in a language that has warm runs
	lastTry    bool           // nothing is confirmed, since there is no further try
	announced  *grader.Points // the score that Options.Scored has received
}

// errFirstNotRight reports that the other programs must be tried after all.
var errFirstNotRight = errors.New("the first program is not fully right")

// steps is the whole way of a submission: choose, build, run, confirm, score, diagnose, locate. Besides the errors
// of [Grader.Grade], it returns errFirstNotRight or [grader.ErrUnconfirmed] if it must be called again.
func (p *pipeline) steps(ctx context.Context) (grader.Result, error) {
	choice, err := p.chooseProgram(ctx)
	if err != nil {
		return p.machineFaultResult(grader.Program{Name: p.name}, err)
	}
	built := p.build(ctx, choice.Candidate)
	if built.err != nil {
		return p.failedBuild(ctx, choice, built)
	}
	found := findings{choice: choice, prepared: built.Prepared}

	ran, err := p.run(ctx, choice, built)
	defer func() { ran.Close() }() // the warm processes are running even after an error
	found.dialect = ran.dialect
	if err != nil {
		return p.stopped(ran, found, built, err)
	}
	if ran.runs, err = p.confirm(ctx, choice, ran); err != nil {
		return p.stopped(ran, found, built, err)
	}
	found.scored = ran.Score(ran.runs)
	p.announce(found.scored)

	if found.diagnosis, err = ran.Diagnose(ctx, ran.runs, found.scored); err != nil {
		return p.assemble(found), err
	}
	if found.mismatch, err = ran.grader.explainMismatch(ctx, p.runners, built.program, choice.Submission.Path, p.assembleRuns(found)); err != nil {
		return p.assemble(found), err
	}
	if found.located, err = ran.grader.locate(ctx, p.runners, built.Prepared, p.assemble(found)); err != nil {
		return p.assemble(found), err
	}
	return p.withReview(ctx, p.assemble(found), choice)
}

// maxTries is enough to outlast one temporary fault of the machine, which can spoil two tries in a row. Only a program
// that behaves randomly needs more.
const maxTries = 3

const regradedNote = "The program was graded again, because a first result could not be repeated. Either the machine had a fault, or the program behaves randomly."

// grade calls steps until it gives a result that stands. This is the only place in which a program is graded again.
func (p *pipeline) grade(ctx context.Context) (grader.Result, error) {
	defer p.close()
	var notes []string
	reopen := p.NewRunner
	for tries := 1; ; {
		p.lastTry = tries == maxTries
		result, err := p.steps(ctx)
		switch {
		case errors.Is(err, errFirstNotRight):
			p.guessFirst = false
			continue
		case errors.Is(err, grader.ErrUnconfirmed) && p.usesWarmRuns():
			p.Options = p.Options.WithoutWarmRuns()
		case errors.Is(err, grader.ErrUnconfirmed):
			tries, notes = tries+1, []string{regradedNote}
		case err == nil && result.Verdict == grader.JudgeError && reopen != nil: // the runner may be broken
			fresh, err := reopen(ctx)
			if err != nil {
				return result, ctx.Err()
			}
			p.runners, reopen = []runner.Runner{fresh}, nil
		default:
			return withNotes(result, append(notes, p.correction(result)...)), err
		}
		p.close()
		p.progress = nil
	}
}

func (p *pipeline) usesWarmRuns() bool {
	return p.ranWarm && (p.Options.Warm != nil || p.Options.OpenWarm != nil)
}

// announce gives the score to Options.Scored, once.
func (p *pipeline) announce(scored grader.Result) {
	if p.announced == nil && p.Options.Scored != nil {
		p.announced = &scored.Score
		p.Options.Scored(p.withVersionAndSeed(scored))
	}
}

// correction returns a note if a trace of the diagnosis did not repeat, and grading again gave other points.
func (p *pipeline) correction(result grader.Result) []string {
	if p.announced == nil || *p.announced == result.Score {
		return nil
	}
	return []string{fmt.Sprintf("The program behaved differently when it was run again, and now has %s points instead of %s.", result.Score, *p.announced)}
}

func (p *pipeline) chooseProgram(ctx context.Context) (intake.Choice, error) {
	if p.guessFirst && p.build(ctx, p.staged.Candidates[0]).err == nil && len(p.Products(ctx, p.staged.Candidates[0])) == 0 {
		return p.staged.First(), nil
	}
	p.guessFirst = false
	return p.choose(ctx, p.staged)
}

// execution is a program that has run the cases.
type execution struct {
	*grader.Grading
	grader  Grader // with the suite that was run
	runs    grader.Runs
	dialect dialectFinding
}

// run runs the cases. If none passes, it tests the machine and tries the other dialect.
func (p *pipeline) run(ctx context.Context, choice intake.Choice, built builtProgram) (ran execution, err error) {
	ran = execution{Grading: p.Suite.Begin(ctx, p.runners, built.program, p.Options), grader: p.Grader}
	p.ranWarm = built.Launch.Warm != nil
	if p.guessFirst {
		if ran.runs, err = ran.RunWhileRight(ctx); err != nil || ran.runs.AllPassed() {
			return ran, err
		}
		return ran, errFirstNotRight
	}
	if ran.runs, err = ran.Run(ctx, p.progress); err != nil || !ran.runs.NonePassed() {
		return ran, err
	}
	if fault := built.CheckMachine(ctx, p.runners[0], p.Toolchain, p.Options.Limits); fault != nil { // runs a sample program
		return ran, fault
	}
	if ran.runs.HaveReplies() {
		return ran, nil
	}
	other, err := p.otherDialectOf(ctx, p.runners, built.program, p.retryOptions(ran.runs.TimedOut()), sourceOf(choice.Submission.Path))
	if err != nil || other.Suite == nil {
		return ran, err
	}
	ran.dialect = other.finding(p.Suite)
	if !other.Switch {
		return ran, nil
	}
	ran.Close()
	ran.grader.Suite, ran.grader.Whole = other.Suite, other.Whole
	ran.Grading = other.Suite.Begin(ctx, p.runners, built.program, p.Options)
	ran.runs, err = ran.Run(ctx, nil)
	return ran, err
}

// stopped returns the outcome of a program whose runs ended with an error.
func (p *pipeline) stopped(ran execution, found findings, built builtProgram, err error) (grader.Result, error) {
	if isMachineFault(err) {
		return p.machineFaultResult(built.program, err)
	}
	found.scored = ran.Score(ran.runs)
	return p.assemble(found), err
}

// confirm applies the rule of [grader.Grading.Confirm]. If a grade is at stake, the choice of the program must
// repeat too.
func (p *pipeline) confirm(ctx context.Context, choice intake.Choice, ran execution) (grader.Runs, error) {
	if p.lastTry {
		return ran.runs, nil
	}
	if !p.Options.IsGrade {
		return ran.Confirm(ctx, ran.runs, nil)
	}
	second := builder{Grader: p.Grader, runners: p.runners, name: p.name}
	defer second.close()
	if (len(p.staged.Candidates) > 1 || choice.Product != "") && !ran.runs.AllPassed() {
		if err := second.confirmChoice(ctx, p.staged, choice); err != nil {
			return ran.runs, err
		}
	}
	return ran.Confirm(ctx, ran.runs, func(ctx context.Context) (grader.Program, error) {
		rebuilt := second.build(ctx, choice.Candidate)
		if rebuilt.err != nil {
			return grader.Program{}, errors.Join(grader.ErrUnconfirmed, ctx.Err())
		}
		return rebuilt.program, nil
	})
}

// confirmChoice chooses again. A broken compiler may have kept a better program in another language from being chosen,
// so it first tests the tools of each language.
func (b *builder) confirmChoice(ctx context.Context, staged intake.Staged, first intake.Choice) error {
	checked := map[string]bool{}
	for _, candidate := range staged.Candidates {
		program := candidate.Submission.Program
		if len(staged.Candidates) == 1 || program == nil || checked[path.Ext(program.Name)] {
			continue
		}
		checked[path.Ext(program.Name)] = true
		if fault := program.CheckMachine(ctx, b.runners[0], b.Toolchain, b.Options.Limits); fault != nil {
			return fault
		}
	}
	again, err := b.choose(ctx, staged)
	if err != nil {
		return err
	}
	if again.Name != first.Name || again.Product != first.Product || again.IsPrebuilt() != first.IsPrebuilt() {
		return grader.ErrUnconfirmed
	}
	return nil
}

// failedBuild returns the result of a program that could not be built. If a grade is at stake, the build must fail twice.
func (p *pipeline) failedBuild(ctx context.Context, choice intake.Choice, built builtProgram) (grader.Result, error) {
	result, err := p.buildFailureResult(ctx, p.runners[0], built)
	if err != nil || result.Verdict == grader.JudgeError {
		return p.withChoice(result, choice, built.Prepared), err
	}
	if p.Options.IsGrade && !p.lastTry {
		second := builder{Grader: p.Grader, runners: p.runners, name: p.name}
		defer second.close()
		if err := second.confirmChoice(ctx, p.staged, choice); errors.Is(err, grader.ErrUnconfirmed) {
			return result, err
		} else if err != nil {
			return p.machineFaultResult(built.program, err)
		}
		if second.build(ctx, choice.Candidate).err == nil {
			return result, grader.ErrUnconfirmed
		}
	}
	return p.withReview(ctx, p.withChoice(result, choice, built.Prepared), choice)
}
