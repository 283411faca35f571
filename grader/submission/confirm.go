package submission

import (
	"context"
	"errors"
	"maps"
	"path"

	"isrgrade/grader"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/result"
	"isrgrade/runner/toolchain"
)

// confirm checks that the runs were not distorted by a fault of the machine or by reusing an interpreter; see
// [grader.Grading.Confirm]. If the result is a grade and some case failed, it also repeats a contested choice among the
// submission's programs, which must pick the same program again.
func (p *pipeline) confirm(ctx context.Context, choice intake.Choice, ran execution, try attempt) (grader.Runs, error) {
	if !ran.runs.AllPassed() {
		if err := p.checkSilentPrograms(ctx); err != nil {
			return ran.runs, err
		}
	}
	if try.unconfirmed {
		return ran.runs, nil
	}
	if !p.Options.IsGrade {
		return ran.Confirm(ctx, ran.runs, nil)
	}
	second := p.secondBuilder()
	defer second.close()
	if !ran.runs.AllPassed() && p.isContested(choice, ran.runs) {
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

// isContested reports whether a fault of the machine may have made a better program lose the choice. A fault does not
// make a program tie with one that passes cases, as two builds of the same source do.
func (p *pipeline) isContested(choice intake.Choice, runs grader.Runs) bool {
	others := len(p.staged.Candidates) - 1
	allTie := len(choice.Alternatives) == others && !runs.NonePassed()
	return choice.Product != "" || others > 0 && !allTie
}

// secondBuilder returns a new builder, for confirming a result. It builds everything again instead of reusing the pipeline's
// build, which a fault of the machine may have damaged.
func (p *pipeline) secondBuilder() *builder {
	second := newBuilder(p.Grader, p.runners, p.name)
	second.hanging, second.variants = p.hanging, maps.Clone(p.variants)
	return second
}

// checkSilentPrograms checks that the compilers and interpreters of the candidates that printed no reply work on this machine.
// If one is broken, a better program than the chosen one may have been passed over.
func (p *pipeline) checkSilentPrograms(ctx context.Context) error {
	if p.Local {
		return nil
	}
	for _, other := range p.silentPrograms {
		if fault := other.CheckMachine(ctx, p.runners[0], p.Toolchain, p.Options.Limits); fault != nil {
			return fault
		}
	}
	return nil
}

// confirmChoice repeats the choice among the submission's programs, and returns [grader.ErrUnconfirmed] if it differs from the
// first choice. A broken compiler may have kept a better program in another language from being chosen, so it first tests the
// tools of each language.
func (b *builder) confirmChoice(ctx context.Context, staged intake.Staged, first intake.Choice) error {
	checked := map[string]bool{}
	for _, candidate := range staged.Candidates {
		program := candidate.Submission.Program
		if len(staged.Candidates) == 1 || program == nil || checked[path.Ext(program.Name)] {
			continue
		}
		checked[path.Ext(program.Name)] = true
		fault := toolchain.CheckMachineFor(ctx, b.runners[0], *program, b.Toolchain, b.Options.Limits)
		if fault != nil {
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

// failedBuild returns the result of a program that could not be built. If the result is a grade, it chooses and builds the
// program a second time, and returns [grader.ErrUnconfirmed] if the choice differs or that build succeeds.
func (p *pipeline) failedBuild(ctx context.Context, choice intake.Choice, built builtProgram, try attempt) (result.Result, error) {
	r, err := p.buildFailureResult(ctx, p.runners[0], built)
	if err != nil || r.Verdict == result.JudgeError {
		return p.withChoice(r, choice, built.Prepared), err
	}
	if p.Options.IsGrade && !try.unconfirmed {
		second := p.secondBuilder()
		defer second.close()
		if err := second.confirmChoice(ctx, p.staged, choice); errors.Is(err, grader.ErrUnconfirmed) {
			return r, err
		} else if err != nil {
			return p.machineFaultResult(built.program, err)
		}
		if second.build(ctx, choice.Candidate).err == nil {
			return r, grader.ErrUnconfirmed
		}
	}
	if err := p.checkSilentPrograms(ctx); err != nil {
		return p.machineFaultResult(built.program, err)
	}
	r = p.withChoice(r, choice, built.Prepared)
	r = withOlderTools(r, p.olderToolNotes(ctx, r, built.Prepared))
	return p.withAlternativeDoubts(ctx, r, choice), ctx.Err()
}
