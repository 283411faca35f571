package toolchain

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/internal/tempfolder"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/lang"
)

// SmokeTest builds and runs a small sample program in the named language, as it would a submission,
// and returns an error if that fails. It returns nil for a name that Tools.Survey reports but that is
// not a language, such as Makefile.
func SmokeTest(ctx context.Context, r runner.Runner, languageName string, options Options) error {
	return runSample(ctx, r, languageName, options, runner.Limits{})
}

// sampleRun holds the result of running a language's sample program, so that it is run only once.
type sampleRun struct {
	mu   sync.Mutex
	done bool
	err  error
}

// CheckMachine checks whether the machine is at fault for a program that does not build or prints
// nothing. It runs a small sample program in the same language, with the same options and limits. If
// the sample fails too, it returns a *MachineError. Other errors are internal. The result is cached in
// options.Tools, which must not be nil.
func (p Prepared) CheckMachine(ctx context.Context, r runner.Runner, options Options, limits runner.Limits) error {
	defer debuglog.Phase(ctx, "check the machine")()
	// Give the sample at least the default time limits. Otherwise a submission could overload the
	// machine until the sample times out, and its own failure would be blamed on the machine.
	usual := runner.DefaultLimits()
	limits.CPU, limits.Wall, limits.Patience = max(limits.CPU, usual.CPU), max(limits.Wall, usual.Wall), 0
	for _, name := range p.uses {
		stored, _ := options.Tools.samples.LoadOrStore(name, &sampleRun{})
		err := stored.(*sampleRun).once(func() error { return runSample(ctx, r, name, options, limits) })
		// A *UsageError means that a tool is not installed. It is ignored, because a Makefile may not
		// actually compile every language that has sources in its folder.
		var missing *UsageError
		if err != nil && !errors.As(err, &missing) {
			return err
		}
	}
	return nil
}

// once calls run unless an earlier result is cached. It caches success or a *MachineError, but not an
// internal error, which may be temporary.
func (s *sampleRun) once(run func() error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.done {
		s.err = run()
		s.done = s.err == nil || errors.As(s.err, new(*MachineError))
	}
	return s.err
}

func runSample(ctx context.Context, r runner.Runner, languageName string, options Options, limits runner.Limits) error {
	l := lang.Named(languageName)
	if l.Sample == "" {
		return nil
	}
	folder, err := tempfolder.Make(options.BuildRoot, "sample")
	if err != nil {
		return fmt.Errorf("make a folder for a small program: %w", err)
	}
	defer func() { _ = folder.Remove() }() // if this fails, a later run removes the folder
	file := filepath.Join(folder.Path, "main"+l.Extensions[0])
	if err := os.WriteFile(file, []byte(l.Sample+"\n"), 0o644); err != nil {
		return fmt.Errorf("write a small program: %w", err)
	}
	prepared, err := Prepare(ctx, r, Submission{Path: file}, options)
	if failed := (*CompileError)(nil); errors.As(err, &failed) {
		return brokenMachine(r, languageName, fmt.Sprintf("does not build (%s)", failed.Reason()), failed.Output)
	}
	if usage := (*UsageError)(nil); errors.As(err, &usage) {
		usage.Subject = languageName
	}
	if err != nil {
		return asMachineError(r, languageName, err)
	}
	defer func() { _ = prepared.Close() }()
	const word = "isrgrade"
	o, err := r.Run(ctx, prepared.Spec, []byte(word+"\n"), limits)
	switch {
	case err != nil:
		return asMachineError(r, languageName, err)
	case o.Ending != runner.Exited:
		return brokenMachine(r, languageName, fmt.Sprintf("does not run (%v)", o.Ending), o.Stderr)
	case o.ExitCode != 0 || strings.TrimSpace(string(o.Stdout)) != word:
		return brokenMachine(r, languageName, fmt.Sprintf("does not run correctly (exit code %d, output %.80q)", o.ExitCode, o.Stdout), o.Stderr)
	}
	return nil
}

// asMachineError turns a failure to start a tool into a *MachineError.
func asMachineError(r runner.Runner, languageName string, err error) error {
	if errors.As(err, new(*runner.StartError)) {
		return brokenMachine(r, languageName, "does not start", []byte(err.Error()))
	}
	return err
}

func brokenMachine(r runner.Runner, languageName, what string, output []byte) error {
	what = fmt.Sprintf("%s does not work on this machine, where even a small program %s", languageName, what)
	if message := failure.OneLine(output); message != "" {
		what += ": " + message
	}
	remedy := "repair the installation or put another on PATH, and check the limits; isrgrade doctor tries it again"
	if r.Confinement().Level >= runner.LevelRestricted {
		remedy = "if the sandbox hides a file that it needs, add --allow-read PATH; otherwise " + remedy
	}
	return &MachineError{What: what, Remedy: remedy}
}
