package runner

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
)

// confinedRunner is a Runner that runs programs under a supervisor, a child process that sets up the sandbox
// and enforces the limits. A supervisor runs only one command with one set of limits; only the time
// limits may differ between runs. The supervisor is replaced when the command or the other limits
// change, or when a program has modified its scratch (temporary) folders.
type confinedRunner struct {
	options     Options
	confinement Confinement
	sandbox     *sandbox
}

func (r *confinedRunner) Confinement() Confinement { return r.confinement }

func (r *confinedRunner) Run(ctx context.Context, spec Spec, input []byte, limits Limits) (Outcome, error) {
	if err := spec.validate(); err != nil {
		return Outcome{}, err
	}
	if err := ctx.Err(); err != nil {
		return Outcome{}, fmt.Errorf("run not started: %w", err)
	}
	if _, err := os.Stat(spec.Argv[0]); err != nil {
		return Outcome{}, &StartError{Command: spec.Argv[0], Err: err}
	}
	limits = limits.withDefaults()
	if err := r.ensureSandbox(ctx, spec, limits); err != nil {
		return Outcome{}, err
	}
	files, err := newStdio(spec, input)
	if err != nil {
		return Outcome{}, err
	}
	defer files.close()
	measured, err := r.sandbox.run(ctx, files)
	var start *StartError
	if err != nil && !errors.As(err, &start) {
		return Outcome{}, errors.Join(err, r.Close())
	}
	if err != nil {
		return Outcome{}, err
	}
	if r.sandbox.mustClose || spec.Stdin != nil {
		if err := r.Close(); err != nil {
			return Outcome{}, err
		}
	}
	return newOutcome(measured, files.outputs, limits)
}

// Close stops the supervisor, the process that watches confined programs. The runner can be used again afterwards.
func (r *confinedRunner) Close() error {
	if r.sandbox == nil {
		return nil
	}
	ended := r.sandbox
	r.sandbox = nil
	return ended.close()
}

func (r *confinedRunner) ensureSandbox(ctx context.Context, spec Spec, limits Limits) error {
	spec.Stdin = nil // stdin is sent with each run and is not part of the configuration
	if r.sandbox != nil && r.sandbox.canRun(spec, limits) {
		r.sandbox.config.Limits = limits
		return nil
	}
	if err := r.Close(); err != nil {
		return err
	}
	var err error
	r.sandbox, err = startSandbox(ctx, r.options, r.confinement.Level, spec, limits)
	return err
}

// canRun reports whether the sandbox can be reused to run spec with the given limits. Even for the same
// spec it cannot be reused if one of the paths now refers to another file, because a folder was
// recreated or a link changed.
func (s *sandbox) canRun(spec Spec, limits Limits) bool {
	if s.config.Limits.withoutTimes() != limits.withoutTimes() || !reflect.DeepEqual(s.requested, spec) {
		return false
	}
	now, err := statPaths(s.config.Spec)
	return err == nil && slices.EqualFunc(s.pathInfos, now, os.SameFile)
}

// withoutTimes returns l without the fields that decide when a run is stopped for taking too long. These may differ
// between the runs of one sandbox, so canRun ignores them.
func (l Limits) withoutTimes() Limits {
	l.CPU, l.Wall, l.Patience, l.Lines, l.Linger = 0, 0, 0, 0, 0
	return l
}

// resolvePaths adds the command itself and the targets of symbolic links to the paths of spec.
func resolvePaths(spec Spec) Spec {
	spec.Read = withTargets(append(slices.Clone(spec.Read), spec.Argv[0]))
	spec.Write = withTargets(slices.Clone(spec.Write))
	return spec
}

// withTargets returns the paths and the targets of those that are symbolic links, sorted.
func withTargets(paths []string) []string {
	var all []string
	for _, path := range paths {
		all = append(all, filepath.Clean(path))
		if target, err := filepath.EvalSymlinks(path); err == nil {
			all = append(all, target)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// statPaths returns the os.FileInfo of each path in spec.Read and spec.Write.
func statPaths(spec Spec) ([]os.FileInfo, error) {
	var all []os.FileInfo
	for _, path := range append(slices.Clone(spec.Read), spec.Write...) {
		info, err := os.Stat(path)
		if err != nil {
			return nil, fmt.Errorf("stat a path that the program may use: %w", err)
		}
		all = append(all, info)
	}
	return all, nil
}
