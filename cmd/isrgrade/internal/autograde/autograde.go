// Package autograde grades one submission on a platform such as Gradescope. It prevents the submission
// from reading the hidden cases, and returns a result before the platform's deadline.
package autograde

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/cmd/isrgrade/internal/outfile"
	"isrgrade/grader/result"
	"isrgrade/grader/submission"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// Job is one submission to grade.
type Job struct {
	Grader submission.Grader
	Level  runner.Level
	// Folder holds what the student handed in. A single file in it is graded as the program, and several
	// files are graded together as a project.
	Folder string
	// Results is the file that the caller writes the result to afterwards. If Grade drops privileges, it opens the file
	// first.
	Results *outfile.Report
	// Secrets are the files and folders that reveal hidden cases.
	Secrets []string
	// SeedInArguments reports whether the seed of the hidden cases was given on the command line, which
	// every user of the machine can read.
	SeedInArguments bool
}

// Grade grades the submission. If the deadline of ctx passes, the cases that were run count and the
// others score zero. An error means that there is no grade.
//
// At confinement levels below runner.LevelRestricted, only file permissions keep a program from reading
// other files. At those levels, if this process runs as root, it permanently switches to an unprivileged
// user before it builds anything. If it cannot switch and there are hidden cases, Grade returns an
// error.
func (j Job) Grade(ctx context.Context) (result.Result, error) {
	level, err := availableLevel(ctx, j.Level)
	if err != nil {
		return result.Result{}, fmt.Errorf("set up the confinement: %w", err)
	}
	if level >= runner.LevelRestricted {
		return j.grade(ctx, level)
	}
	home, err := j.dropPrivileges()
	if home != "" {
		// A failed removal is harmless, because the platform discards its container after grading.
		defer func() { _ = os.RemoveAll(home) }()
	}
	hasHidden := len(j.Secrets) > 0 || j.SeedInArguments
	switch {
	case errors.Is(err, errCannotSwitch) && !hasHidden:
		return j.grade(ctx, level)
	case err != nil && hasHidden:
		return result.Result{}, fmt.Errorf("hidden cases are refused at the confinement level %s, where a submission could read them: %w", level, err)
	case err != nil:
		return result.Result{}, err
	}
	j.Folder = filepath.Join(home, copyName)
	j.Grader.Toolchain.CacheRoot = filepath.Join(home, "cache")
	// Warm runs of Java compile a driver into the user's cache folder. Point that folder to a place that the new user can
	// write to.
	if err := os.Setenv("XDG_CACHE_HOME", j.Grader.Toolchain.CacheRoot); err != nil {
		return result.Result{}, err
	}
	result, err := j.grade(ctx, level)
	if err != nil {
		err = fmt.Errorf("as the unprivileged user %d: %w", nobody, err)
	}
	return result, err
}

// availableLevel returns the sandbox's level of confinement that a runner gets when it asks for the level wanted, which may
// be runner.LevelAuto. It fails if the machine does not offer that level.
func availableLevel(ctx context.Context, wanted runner.Level) (runner.Level, error) {
	sandbox, err := runner.Open(ctx, runner.Options{Level: wanted})
	if err != nil {
		return wanted, err
	}
	level := sandbox.Confinement().Level
	return level, sandbox.Close()
}

func (j Job) grade(ctx context.Context, level runner.Level) (result.Result, error) {
	path, err := programPath(j.Folder)
	if err != nil {
		return result.Result{}, err
	}
	sandbox, err := runner.Open(ctx, runner.Options{Level: level})
	if err != nil {
		return result.Result{}, fmt.Errorf("set up the confinement: %w", err)
	}
	// A failure to close is harmless, because the platform discards its container after grading.
	defer func() { _ = sandbox.Close() }()

	name := filepath.Base(path)
	result, err := j.Grader.Grade(ctx, []runner.Runner{sandbox}, toolchain.Submission{Path: path}, name, nil)
	if problem, ok := errors.AsType[*toolchain.UsageError](err); ok && !problem.Machine { // the submission is at fault, not this machine
		return j.Grader.WithoutProgram(name, problem), nil
	}
	if err != nil && errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return atDeadline(result)
	}
	return result, err
}

// atDeadline completes a result that the deadline cut short.
func atDeadline(r result.Result) (result.Result, error) {
	switch {
	case len(r.Stages) == 0: // the build did not finish
		// A build that is too slow is stopped by its own time limit. Reaching the deadline first is
		// therefore not the student's fault, and gives an error instead of a grade.
		return r, errors.New("the deadline passed before the program was built; give a longer --deadline")
	case r.NotRun == 0: // all cases ran, so only the diagnosis was cut short
		r.EndedByClock = true
		return r, nil
	case r.Verdict == result.Accepted:
		r.Verdict = result.TimeLimitExceeded
	}
	r.NotRunBecause = "the time for grading one submission ran out"
	return r, nil
}

// programPath returns the path of the folder's only entry, ignoring dot files. If there is not exactly one
// entry, it returns the folder itself. It does the same if the entry is a symbolic link, because a
// student could point the link at the grader's configuration.
func programPath(folder string) (string, error) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return "", fmt.Errorf("read the submission: %w", err)
	}
	entries = slices.DeleteFunc(entries, func(entry os.DirEntry) bool { return strings.HasPrefix(entry.Name(), ".") })
	if len(entries) == 1 && entries[0].Type()&os.ModeSymlink == 0 {
		return filepath.Join(folder, entries[0].Name()), nil
	}
	return folder, nil
}
