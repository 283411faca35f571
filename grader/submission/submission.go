// Package submission prepares one submission and grades it: what was handed in
// becomes something to run, and that a result.
//
// It is neither a tool chain nor a grader: it joins the two, for one program at a
// time. Whose the program is, and where results go, is for others to know.
package submission

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"isrgrade/grader"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// Grader is what submissions are graded with.
type Grader struct {
	Suite *grader.Suite
	// Whole is the suite that Suite was selected from, if any. The choice among several
	// programs rests on it, so that a replay of one case runs the same program.
	Whole *grader.Suite
	// Elsewhere gives other tracks, which a program is tried on that passes nothing;
	// nil tries none.
	Elsewhere func() ([]OtherTrack, error)
	// OtherCommands gives the commands that only other tracks have. A program whose source names one
	// is tried on those tracks even if it passes some cases.
	OtherCommands func() []string
	// OtherDialect is asked when a program passes nothing; nil tries none.
	OtherDialect func() (OtherDialect, error)
	// Locate looks for the source lines at which a program that fails is wrong. ShowFix
	// keeps the edit that corrects such a line in the result.
	Locate, ShowFix bool
	// BeforeLocating, if not nil, is given the result before that search, which takes seconds.
	BeforeLocating func(grader.Result)
	// MissingIsZero makes a submission with nothing to run a compile_error instead of an error.
	MissingIsZero bool
	// Local says that the submission is the user's own, and lies where the user runs it.
	Local     bool
	Options   grader.Options
	Toolchain toolchain.Options
	Seed      uint64 // of the random cases; 0 when there are none
	Version   string // of isrgrade

	locateBudget time.Duration // replaces locate.Budget in tests
}

// gradeBuilt grades the program that was chosen. describe adds to a result how it was chosen.
func (g Grader) gradeBuilt(ctx context.Context, runners []runner.Runner, one *built, describe func(*grader.Result), progress func()) (grader.Result, error) {
	prepared, program, path := one.Prepared, one.program, one.candidate.Submission.Path
	if one.err != nil {
		result, err := g.unprepared(ctx, runners[0], prepared, program, one.err)
		if usage := (*toolchain.UsageError)(nil); errors.As(err, &usage) && !usage.Machine && g.MissingIsZero {
			result, err = g.WithoutProgram(program.Name, usage), nil
		}
		describe(&result)
		return result, err
	}
	result, err := g.Suite.Grade(ctx, runners, program, g.Options, progress)
	if err == nil && passedNoCase(result) {
		if fault := prepared.CheckMachine(ctx, runners[0], g.Toolchain, g.Options.Limits); fault != nil {
			return g.failed(program, fault)
		}
	}
	if err == nil {
		err = g.explainMismatch(ctx, runners, program, path, &result)
	}
	if g.Local {
		result.Compile, result.Run = prepared.ByHand.Build, prepared.ByHand.Run
	}
	result.Notes = append(result.Notes, slices.Concat(prepared.Notes, lineEndNote(result))...)
	result.Hints = g.withBuildHints(result)
	result = g.signed(withoutFolder(result, prepared.Folder))
	describe(&result)
	if err == nil && g.Locate {
		err = g.locate(ctx, runners, prepared, &result)
		result.Locations = inSubmission(result.Locations, prepared, one.candidate.Part)
	}
	return result, err
}

// explainMismatch finds out whether a program is empty, or is written for another dialect, lesson
// or track.
func (g Grader) explainMismatch(ctx context.Context, runners []runner.Runner, program grader.Program, path string, result *grader.Result) error {
	if passedNoCase(*result) {
		if err := g.lookForCause(ctx, runners, program, sourceOf(path), result); err != nil {
			return err
		}
	}
	switch {
	case result.Verdict == grader.Accepted:
	case !result.PassedNothing() && g.Elsewhere != nil:
		return g.noteOtherTrack(ctx, runners, program, sourceOf(path), result)
	case !result.PassedNothing() || len(result.Notes) > 0:
	case emptyText(path) != "" && !printsAnything(*result):
		result.Hints = []string{emptyText(path)} // it says why nothing is printed
	case g.Elsewhere != nil:
		return g.tryElsewhere(ctx, runners, program, result)
	}
	return nil
}

// passedNoCase says that the program ran, passed no case, and makes no known mistake.
func passedNoCase(result grader.Result) bool {
	return result.Verdict != grader.JudgeError && len(result.Mistakes)+len(result.Behavior) == 0 &&
		!slices.ContainsFunc(result.Cases, func(one grader.CaseResult) bool { return one.Verdict == grader.Accepted })
}

// lookForCause looks whether a program that passes no case is in another dialect, or for
// another lesson.
func (g Grader) lookForCause(ctx context.Context, runners []runner.Runner, program grader.Program, source sourceFile, result *grader.Result) error {
	if g.OtherDialect != nil {
		if err := g.tryOtherDialect(ctx, runners, program, source, result); err != nil || !passedNoCase(*result) {
			return err
		}
	}
	if note := g.causeNote(ctx, runners[0], program, source, *result); note != "" {
		result.Notes = append(result.Notes, note)
	}
	return ctx.Err()
}

// OtherTrack is a track that a program may have been written for.
type OtherTrack struct {
	ID    string
	Suite *grader.Suite
	Hint  string // what is said to a program that passes the suite
}

// tryElsewhere looks whether a program that passes nothing was written for another
// track.
func (g Grader) tryElsewhere(ctx context.Context, runners []runner.Runner, program grader.Program, result *grader.Result) error {
	others, err := g.Elsewhere()
	if err != nil {
		return err
	}
	for _, other := range others {
		passes, err := other.Suite.Passes(ctx, runners, program, g.Options)
		if err != nil {
			return fmt.Errorf("try %s on another track: %w", program.Name, err)
		}
		if passes {
			result.Hints = slices.Insert(result.Hints, 0, other.Hint)
			return nil
		}
	}
	return nil
}

// noteOtherTrack warns of a program that passes some cases, but is written for a track that has
// this one's commands and more. Only its source can tell.
func (g Grader) noteOtherTrack(ctx context.Context, runners []runner.Runner, program grader.Program, source sourceFile, result *grader.Result) error {
	if g.OtherCommands == nil || !slices.ContainsFunc(g.OtherCommands(), source.has) { // spare loading the other tracks' cases
		return nil
	}
	others, err := g.Elsewhere()
	if err != nil {
		return err
	}
	for _, other := range others {
		if !source.hasCommandsOf(other.Suite.Model(), g.Suite.Model()) {
			continue
		}
		passes, err := other.Suite.Passes(ctx, runners, program, g.Options)
		if passes {
			result.Notes = append(result.Notes, fmt.Sprintf("The program seems to be for the track %[1]s, but was graded on the track %[2]s. To check it there, add --track %[1]s.", other.ID, result.Track))
		}
		if passes || err != nil {
			return err
		}
	}
	return nil
}

// WithoutProgram is the result of a submission called name in which nothing was
// found that can be run: compile_error, with the reason.
func (g Grader) WithoutProgram(name string, problem *toolchain.UsageError) grader.Result {
	reason := problem.What
	if problem.Inside != "" {
		reason = fmt.Sprintf("%q %s", problem.Inside, problem.What)
	}
	build := grader.Build{Command: "find the program", Reason: reason, Note: "Please " + problem.Remedy + "."}
	return g.signed(g.Suite.Unbuilt(grader.Program{Name: name}, build))
}

// Refused is the result of a submission called name that must not be looked at:
// compile_error, with the reason.
func (g Grader) Refused(name, reason, remedy string) grader.Result {
	build := grader.Build{Command: "open what was handed in", Reason: reason, Note: "Please " + remedy + "."}
	return g.signed(g.Suite.Unbuilt(grader.Program{Name: name}, build))
}

// Faulty is the result when our own fault kept the submission called name from
// being graded: judge_error.
func (g Grader) Faulty(name string, fault error) grader.Result {
	return g.signed(g.Suite.Faulty(grader.Program{Name: name}, fault))
}

// signed adds what a result says about its grader.
func (g Grader) signed(result grader.Result) grader.Result {
	result.Grader, result.Seed = g.Version, g.Seed
	return result
}

func failedBuild(err *toolchain.CompileError) grader.Build {
	note := err.Note()
	if err.Version != "" {
		note = strings.TrimSpace("The tool was " + err.Version + ". " + note)
	}
	return grader.Build{Command: strings.Join(err.Command, " "), Reason: err.Reason(), Output: string(err.Output), Note: note}
}

// withoutFolder takes the build folder, whose name differs from run to run and
// says nothing to a student, out of what the program wrote to standard error.
func withoutFolder(result grader.Result, folder string) grader.Result {
	if folder == "" {
		return result
	}
	relative := func(lines []string) {
		for i, line := range lines {
			lines[i] = strings.ReplaceAll(line, folder+"/", "")
		}
	}
	relative(result.Hints)
	if quoted := result.QuotedError; quoted != nil {
		texts := []string{quoted.Message, quoted.Hint}
		relative(texts)
		result.QuotedError = &grader.QuotedError{Message: texts[0], Hint: texts[1]}
	}
	for _, one := range result.Cases {
		if one.Evidence != nil {
			relative(one.Evidence.Stderr)
		}
	}
	return result
}
