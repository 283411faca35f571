// Package autograde grades one submission on a platform such as Gradescope. It keeps the
// hidden cases from the submission, and returns a result by the platform's deadline.
package autograde

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/submission"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// Job is one submission to grade.
type Job struct {
	Grader submission.Grader
	Level  runner.Level
	// Folder holds what the student handed in: one file is the program, several are a project.
	Folder string
	// Results is where the caller writes the result afterwards.
	Results *ResultFile
	// Secrets are the files and folders that reveal hidden cases.
	Secrets []string
	// SeedInArguments is true if the hidden seed is on the command line, which all users can read.
	SeedInArguments bool
}

// Grade grades the submission. If the deadline of ctx passes, the cases that were run count and the
// others score zero. An error means that there is no grade.
//
// Below runner.LevelRestricted nothing but file permissions keeps a program from other files.
// There a process of root becomes an unprivileged user, permanently, before it builds anything.
// If it cannot, Grade refuses hidden cases.
func (j Job) Grade(ctx context.Context) (grader.Result, error) {
	level, err := availableLevel(ctx, j.Level)
	if err != nil {
		return grader.Result{}, fmt.Errorf("set up the confinement: %w", err)
	}
	if level >= runner.LevelRestricted {
		return j.grade(ctx, level)
	}
	home, err := j.dropPrivileges()
	if home != "" {
		defer func() { _ = os.RemoveAll(home) }() // the container is discarded anyway
	}
	switch hidden := len(j.Secrets) > 0 || j.SeedInArguments; {
	case errors.Is(err, errCannotSwitch) && !hidden:
		return j.grade(ctx, level)
	case err != nil && hidden:
		return grader.Result{}, fmt.Errorf("hidden cases are refused at the confinement level %s, where a submission could read them: %w", level, err)
	case err != nil:
		return grader.Result{}, err
	}
	j.Folder = filepath.Join(home, copyName)
	j.Grader.Toolchain.CacheRoot = filepath.Join(home, "cache")
	result, err := j.grade(ctx, level)
	if err != nil {
		err = fmt.Errorf("as the unprivileged user %d: %w", nobody, err)
	}
	return result, err
}

// availableLevel resolves runner.LevelAuto. An explicit level is never lowered.
func availableLevel(ctx context.Context, wanted runner.Level) (runner.Level, error) {
	opened, err := runner.Open(ctx, runner.Options{Level: wanted})
	if err != nil {
		return wanted, err
	}
	level := opened.Confinement().Level
	return level, opened.Close()
}

func (j Job) grade(ctx context.Context, level runner.Level) (grader.Result, error) {
	path, err := onlyItem(j.Folder)
	if err != nil {
		return grader.Result{}, err
	}
	opened, err := runner.Open(ctx, runner.Options{Level: level})
	if err != nil {
		return grader.Result{}, fmt.Errorf("set up the confinement: %w", err)
	}
	defer func() { _ = opened.Close() }() // the container is discarded anyway

	// A program that blocks in a few cases must leave time for the others.
	limits := &j.Grader.Options.Limits
	limits.Patience = runner.PatienceFor(cmp.Or(limits.CPU, runner.DefaultLimits().CPU))

	name := filepath.Base(path)
	result, err := j.Grader.Grade(ctx, []runner.Runner{opened}, toolchain.Submission{Path: path}, name, nil)
	if problem := (*toolchain.UsageError)(nil); errors.As(err, &problem) && !problem.Machine {
		return j.Grader.WithoutProgram(name, problem), nil
	}
	if err != nil && errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return atDeadline(result)
	}
	return result, err
}

// atDeadline completes a result that the deadline cut short.
func atDeadline(result grader.Result) (grader.Result, error) {
	switch {
	case len(result.Stages) == 0: // builds have their own time limit, so the machine is at fault
		return result, errors.New("the deadline passed before the program was built; give a longer --deadline")
	case result.NotRun == 0:
		result.EndedByClock = true
		return result, nil
	case result.Verdict == grader.Accepted:
		result.Verdict = grader.TimeLimitExceeded
	}
	result.NotRunBecause = "the time for grading one submission ran out"
	return result, nil
}

// onlyItem returns the only entry of a folder, apart from dot files, or else the folder. It
// never returns a link, which could lead to the configuration.
func onlyItem(folder string) (string, error) {
	found, err := os.ReadDir(folder)
	if err != nil {
		return "", fmt.Errorf("read the submission: %w", err)
	}
	found = slices.DeleteFunc(found, func(one os.DirEntry) bool { return strings.HasPrefix(one.Name(), ".") })
	if len(found) == 1 && found[0].Type()&os.ModeSymlink == 0 {
		return filepath.Join(folder, found[0].Name()), nil
	}
	return folder, nil
}
