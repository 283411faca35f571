package submission

import (
	"context"

	"isrgrade/grader"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/result"
)

// A pipeline takes one submission from its files to its result.
type pipeline struct {
	builder
	staged         intake.Staged
	passedOver     []intake.Candidate // the programs in folders for other exercises
	progress       func()
	folderSettings map[string]*result.FolderSettings // by folder; see [pipeline.settingsOf]
}

// steps makes one attempt to grade the submission: choose, build, run, confirm, score, diagnose, locate. Besides the errors of
// [Grader.Grade], it returns [grader.ErrUnconfirmed] if a step gave another result when it was repeated. The caller must then
// start over.
func (p *pipeline) steps(ctx context.Context, try attempt) (outcome, error) {
	choice, ran, err := p.chooseProgram(ctx)
	// Close even after an error, since interpreters or JVMs that were started for warm runs may still be running.
	defer func() { ran.close() }()
	if err != nil {
		return unscored(p.machineFaultResult(grader.Program{Name: p.name}, err))
	}
	built := p.build(ctx, choice.Candidate)
	if built.err != nil {
		return unscored(p.failedBuild(ctx, choice, built, try))
	}
	choice = p.staged.WithSource(choice, built.Source)
	found := stepResults{choice: choice, prepared: built.Prepared, shown: built.Prepared}

	if ran.Grading == nil {
		ran, ran.err = p.run(ctx, choice, built)
	}
	found.dialect = ran.dialect
	if ran.err != nil {
		return unscored(p.stopped(ran, found, built, ran.err))
	}
	switched, err := p.switchAfterRuns(ctx, choice.Candidate, ran)
	if err != nil {
		return unscored(p.machineFaultResult(built.program, err))
	}
	if switched {
		ran.close()
		p.progress = nil
		return p.steps(ctx, try)
	}
	if ran.runs, err = p.confirm(ctx, choice, ran, try); err != nil {
		result, err := p.stopped(ran, found, built, err)
		return outcome{result: result, scored: true, warm: ran.RanWarm(ran.runs)}, err
	}
	found.diagnosis.Result = ran.Score(ran.runs)
	if p.Options.Scored != nil && found.diagnosis.Verdict != result.JudgeError {
		p.Options.Scored(p.assemble(found))
	}

	// The score is now final. If one of the following steps fails, the report only loses that step's findings.
	found.diagnosis, err = ran.Diagnose(ctx, ran.runs, found.diagnosis.Result)
	if err == nil {
		diagnosed := p.assembleRuns(found)
		if p.Options.DiagnoseVisibleOnly {
			diagnosed = result.WithoutHiddenCases(diagnosed)
		}
		found.mismatch, err = ran.grader.explainMismatch(ctx, p.runners, built.program, choice.Submission.Path, diagnosed)
	}
	found.olderTools = p.olderToolNotes(ctx, found.diagnosis.Result, built.Prepared)
	if err == nil {
		found.shown = p.plainestForm(ctx, choice.Candidate, built, p.assembleRuns(found))
		d := &found.diagnosis
		known := lead{found.mismatch.isForOther, d.Tolerance, d.PassedWithTolerance, d.ExactFaults()}
		found.located, err = ran.grader.locate(ctx, p.runners, built.Prepared, p.assemble(found), known)
	}
	result := p.withAlternativeDoubts(ctx, p.assemble(found), choice)
	if err != nil && ctx.Err() == nil {
		result.Error = err.Error()
	}
	return outcome{result: result, scored: true}, ctx.Err()
}

// chooseProgram chooses which of the submission's programs to grade. As a shortcut, it may first run the likeliest program on
// all cases: if that passes them all, the others need not be tried. It then also returns those runs, so that the caller need
// not repeat them. Otherwise the returned execution is the zero value.
func (p *pipeline) chooseProgram(ctx context.Context) (intake.Choice, execution, error) {
	if first := p.staged.Candidates[0]; !p.Local && p.runsAllCases() && p.staged.FirstMaySuffice() {
		if built := p.build(ctx, first); built.err == nil && len(p.Products(ctx, first)) == 0 {
			ran := p.begin(ctx, built)
			if ran.runs, ran.err = ran.RunWhileRight(ctx); ran.runs.AllPassed() {
				return p.staged.First(), ran, nil
			}
			ran.close()
		}
	}
	choice, err := p.choose(ctx, p.staged)
	return choice, execution{}, err
}

// An execution holds the runs of a program on the cases, together with the [grader.Grading] that takes the further steps.
type execution struct {
	*grader.Grading
	grader  Grader // the settings; their Suite is that of the other dialect if grading switched to it
	runs    grader.Runs
	dialect dialectFinding
	err     error // why the runs ended early
}

func (p *pipeline) begin(ctx context.Context, built builtProgram) execution {
	return execution{Grading: p.Suite.Begin(ctx, p.runners, built.program, p.Options), grader: p.Grader}
}

func (e execution) close() {
	if e.Grading != nil {
		e.Close()
	}
}

// run runs the program on the cases. If none passes, it checks that the language's tools work on this machine. If the program
// also printed no reply, it checks whether the program uses the other dialect, and runs that dialect's cases instead if
// OtherDialect.Switch says so.
func (p *pipeline) run(ctx context.Context, choice intake.Choice, built builtProgram) (ran execution, err error) {
	ran = p.begin(ctx, built)
	if ran.runs, err = ran.Run(ctx, p.progress); err != nil || !ran.runs.NonePassed() {
		return ran, err
	}
	// No case passed. Run a sample program in the same language, to find out whether this machine is to blame.
	if fault := built.CheckMachine(ctx, p.runners[0], p.Toolchain, p.Options.Limits); fault != nil {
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

// stopped returns the result of a program whose runs were cut short by err. If err is a fault of the machine, the verdict is
// judge_error. Otherwise stopped scores the runs made so far, and returns err too.
func (p *pipeline) stopped(ran execution, found stepResults, built builtProgram, err error) (result.Result, error) {
	if isMachineFault(err) {
		return p.machineFaultResult(built.program, err)
	}
	found.diagnosis.Result = ran.Score(ran.runs)
	return p.assemble(found), err
}
