// Package submission grades one submission. It prepares the program with package toolchain, has
// package grader run, score and diagnose it, and locates the faulty lines.
package submission

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"isrgrade/grader"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/internal/intake/archive"
	"isrgrade/grader/result"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// Grader holds the settings for grading submissions.
type Grader struct {
	Suite *grader.Suite
	// Whole is the full suite if Suite is only a selection from it, and nil otherwise. If a submission has
	// several programs, Whole is used to choose among them, so that rerunning a single case picks the same
	// program as the full run did.
	Whole *grader.Suite

	// A failing program may have been written for another track or another dialect.
	// The next functions supply those alternatives. They are functions because loading is slow
	// and seldom needed. Each may be nil.

	// Elsewhere returns the other tracks, on which a program is tried in case it was written for one of them.
	Elsewhere func() ([]OtherTrack, error)
	// OtherCommands returns the commands that only other tracks have. A program whose source
	// contains one is tried on those tracks even if it passes some or all cases.
	OtherCommands func() []string
	// TrackIsChosen is set if the user has named the track. A program for a track that this one extends is then unfinished,
	// rather than written for another exercise.
	TrackIsChosen bool
	// OtherDialect returns the dialect to try if a program passes nothing.
	OtherDialect func() (OtherDialect, error)

	// ReadSettings, if not nil, reads the isrgrade.yaml in a folder of a submission, and returns nil if there is none.
	// PublicDigests has the digests that an up-to-date one has.
	ReadSettings  func(folder string) *result.FolderSettings
	PublicDigests map[string]string

	// Locate enables the search for the faulty source lines. ShowFix keeps the corrected lines in the
	// result.
	Locate, ShowFix bool
	// Starter, if not nil, returns the text of the track's starter in the language of a source file, or "". The search for the
	// faulty lines prefers those that the student has written.
	Starter func(file string) string
	// AllowEdits lets the search for the faulty lines run edited copies of a program that may reach files, processes or the
	// network, even without a sandbox. Set it only for the user's own program.
	AllowEdits bool
	// LocateTime is the CPU time, on each processor, that the search for the faulty lines may spend on trying edits. Zero
	// means 20 seconds, or five if the report already names a fault.
	LocateTime time.Duration
	// LocateWait limits the wall time of the search for the faulty lines, for a user who is waiting. Zero means a very
	// generous limit, so that the lines that are found do not depend on the load of the machine. If only LocateWait is set, and
	// not LocateTime, the search skips costly edits that rarely help.
	LocateWait time.Duration
	// EndSearch, if not nil, ends the search for the faulty lines when it is closed. Close it when the program's source has
	// changed.
	EndSearch <-chan struct{}
	// BeforeLocating, if not nil, receives the result just before the search for the faulty lines begins.
	BeforeLocating func(result.Result)
	// NewRunner, if not nil, opens a new runner after a judge error, since the old runners may be broken. The submission is
	// then graded once more with it. The caller must close the runners that NewRunner returns.
	NewRunner func(context.Context) (runner.Runner, error)
	// MissingIsZero makes a submission with nothing to run a compile_error instead of an error.
	MissingIsZero bool
	// Local is set if the submission is the user's own and runs in place, and not if it was handed in.
	Local     bool
	Options   grader.Options
	Toolchain toolchain.Options
	Seed      uint64 // the seed of the random cases; 0 if there are none
	Version   string // the version of isrgrade
	Edition   int    // see [result.Identity.Edition]
}

// Grade grades one submission under the given name, using the runners concurrently. If the submission has
// several programs, it grades the best one or, if Local is set, the user's own. Unless Local is set, it unpacks
// archives. A program that does
// not compile yields a result, not an error. A returned error is a *toolchain.UsageError, an internal
// error, or the error of ctx; in the last case the result holds the cases that were run.
func (g Grader) Grade(ctx context.Context, runners []runner.Runner, submission toolchain.Submission, name string, progress func()) (result.Result, error) {
	g = g.withTools(ctx, submission)
	resolved, err := filepath.EvalSymlinks(submission.Path)
	if g.Local || submission.Path == "" || err != nil { // a bad path is reported later, when the program is built
		return g.GradeStaged(ctx, runners, intake.InPlace(submission), name, progress)
	}
	scratch, err := toolchain.NewTempFolder(g.Toolchain.BuildRoot, "submission")
	if err != nil {
		return result.Result{}, fmt.Errorf("make a folder for the submission: %w", err)
	}
	defer func() { _ = scratch.Remove() }() // if this fails, a later build removes the leftover files
	resolved, _ = filepath.Abs(resolved)    // cannot fail: EvalSymlinks has just resolved the path
	staged, err := intake.Stage([]intake.Upload{{Path: resolved, As: filepath.Base(submission.Path)}}, "", scratch.Path)
	if refused, ok := errors.AsType[*archive.RefusedError](err); ok {
		return g.Refused(name, refused.What, refused.Remedy), nil
	}
	if err != nil {
		return result.Result{}, err
	}
	for i := range staged.Candidates {
		staged.Candidates[i].Submission.Args = submission.Args
	}
	result, err := g.GradeConfirmed(ctx, runners, staged, name, progress)
	if usage, ok := errors.AsType[*toolchain.UsageError](err); ok && strings.HasPrefix(usage.Subject, scratch.Path) {
		usage.Subject = filepath.Join(submission.Path, usage.Inside)
	}
	return result.WithSettingsCompared(g.PublicDigests), err
}

// GradeStaged is like [Grader.Grade], for a submission that package intake has already unpacked and
// searched for programs.
func (g Grader) GradeStaged(ctx context.Context, runners []runner.Runner, staged intake.Staged, name string, progress func()) (result.Result, error) {
	g = g.withTools(ctx, staged.Candidates[0].Submission)
	g.Options.Local = g.Local
	p := pipeline{builder: *newBuilder(g, runners, name), staged: staged, progress: progress}
	p.folderSettings = map[string]*result.FolderSettings{}
	p.passOverOtherExercises()
	return p.grade(ctx)
}

func (g Grader) runsAllCases() bool { return g.Whole == nil || g.Whole.Len() == g.Suite.Len() }

// GradeConfirmed is like [Grader.GradeStaged], for a grade that is stored. To rule out a temporary fault of the machine, it
// repeats a failed build and the doubtful failed cases, and starts over if the outcome differs.
func (g Grader) GradeConfirmed(ctx context.Context, runners []runner.Runner, staged intake.Staged, name string, progress func()) (result.Result, error) {
	g.Options.IsGrade = true
	return g.GradeStaged(ctx, runners, staged, name, progress)
}

// withTools completes the options for building a submission. The same options are used to check that
// the machine's tools work, so that the check examines the tools that the build used.
func (g Grader) withTools(ctx context.Context, submission toolchain.Submission) Grader {
	g.Toolchain.Local = g.Local
	g.Toolchain = g.Toolchain.WithTools(ctx, submission)
	return g
}

// passedNoCase reports whether the program passed no case, and the diagnosis found neither a named mistake nor a
// [result.Behavior]. It reports false after a judge error.
func passedNoCase(r result.Result) bool {
	return r.Verdict != result.JudgeError && len(r.Mistakes)+len(r.Behavior) == 0 &&
		!slices.ContainsFunc(r.Cases, func(c result.CaseResult) bool { return c.Verdict == result.Accepted })
}
