package toolchain

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/internal/tempfolder"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
)

// This file finds out whether a failure is the fault of the machine or of the student's program. To do so, it builds and
// runs a sample, a small program that is known to work.

// SmokeTest builds and runs a small sample program in the named language, as it would a submission,
// and returns an error if that fails. It returns nil for a name that Tools.Survey reports but that is
// not a language, such as Makefile.
func SmokeTest(ctx context.Context, r runner.Runner, languageName string, options Options) error {
	l := lang.Named(languageName)
	if l.Sample == "" {
		return nil
	}
	return runSample(ctx, r, l.Name, "main"+l.Extensions[0], l.Sample, options, runner.Limits{})
}

// CheckMachine checks whether the machine is at fault for a program that does not build or prints
// nothing. It runs a small sample program in the same language, with the same options and limits. If
// the sample fails too, or the disk is nearly full, it returns a *MachineError. Other errors are internal.
// The result is never cached, because a fault can begin or end at any time.
func (p Prepared) CheckMachine(ctx context.Context, r runner.Runner, options Options, limits runner.Limits) error {
	return checkMachine(ctx, r, p.languages, options, limits)
}

// CheckMachineFor is like [Prepared.CheckMachine] for a program that has not been built. It infers the language from
// the program's file name, and returns nil if that name has no known language.
func CheckMachineFor(ctx context.Context, r runner.Runner, p Program, options Options, limits runner.Limits) error {
	l, known := lang.OfFile(p.Name)
	if strings.HasSuffix(strings.ToLower(p.Name), "makefile") {
		l.Name = recipe.MakefileName
	} else if !known {
		return nil
	}
	return checkMachine(ctx, r, []string{l.Name}, options, limits)
}

func checkMachine(ctx context.Context, r runner.Runner, languages []string, options Options, limits runner.Limits) error {
	defer debuglog.Phase(ctx, "check the machine")()
	// Give the sample at least the default time limits. Otherwise a submission could overload the
	// machine until the sample times out, and its own failure would be blamed on the machine.
	defaults := runner.DefaultLimits()
	// Patience is set to 0, so that even the first attempt gets the full time.
	limits.CPU, limits.Wall, limits.Patience = max(limits.CPU, defaults.CPU), max(limits.Wall, defaults.Wall), 0
	for _, name := range languages {
		var err error
		switch l := lang.Named(name); {
		case name == recipe.MakefileName:
			err = runSample(ctx, r, name, "Makefile", "all: ;", options, limits)
		case l.Sample == "":
			err = checkShell(ctx, r, limits)
		default:
			err = runSample(ctx, r, name, "main"+l.Extensions[0], l.Sample, options, limits)
		}
		// A *UsageError does not show that the machine is broken. The sample Makefile always causes one, because it builds
		// no executable. It may also mean that a compiler is not installed, and a student's Makefile need not use the
		// compiler of every language that has sources in its folder.
		if err != nil && !errors.As(err, new(*UsageError)) {
			return err
		}
	}
	return checkSpace(options.BuildRoot)
}

// checkShell tests whether the machine can start programs at all. It is used for a submission that is a script or an
// executable, and so has no language whose sample program could be tried instead. It runs an empty
// shell command, and returns a *MachineError if even that cannot start, is killed or reaches a limit. It ignores other
// errors of the runner, because the runs of the student's program report them.
func checkShell(ctx context.Context, r runner.Runner, limits runner.Limits) error {
	if runtime.GOOS == "windows" {
		return nil
	}
	const name, cannotExecute = "the shell", 126 // an exit code of 126 or more means that the shell could not start
	o, err := r.Run(ctx, runner.Spec{Argv: []string{"/bin/sh", "-c", ":"}}, nil, limits)
	switch {
	case errors.As(err, new(*runner.StartError)):
		return asMachineError(r, name, err)
	case err == nil && (o.Ending != runner.Exited || o.ExitCode >= cannotExecute):
		return machineError(r, name, fmt.Sprintf("does not run (%s)", describeEnding(o)), o.Stderr)
	}
	return ctx.Err()
}

// minFreeSpace is the disk space, in bytes, that the build of an ordinary submission may need. It is checked separately,
// because the sample program needs far less and so may build on a nearly full disk.
const minFreeSpace = 8 << 20

// checkSpace returns a *MachineError unless a file of minFreeSpace bytes can be written where build folders are made. It
// writes a real file, because the free space that the file system reports ignores quotas.
func checkSpace(buildRoot string) error {
	folder, err := NewTempFolder(buildRoot, "space")
	if err == nil {
		defer func() { _ = folder.Remove() }() // if this fails, a later run removes the folder
		err = os.WriteFile(filepath.Join(folder.Path, "filler"), make([]byte, minFreeSpace), 0o600)
	}
	if err != nil {
		return &MachineError{
			What:   fmt.Sprintf("the folder for temporary files cannot take %d MiB: %v", minFreeSpace>>20, err),
			Remedy: "free some space, or set TMPDIR to another folder",
		}
	}
	return nil
}

// runSample builds and runs a program of one file, which must copy a line from its input to its output.
func runSample(
	ctx context.Context, r runner.Runner, languageName, name, source string, options Options, limits runner.Limits,
) error {
	folder, err := tempfolder.Make(options.BuildRoot, "sample")
	if err != nil {
		return fmt.Errorf("make a folder for a small program: %w", err)
	}
	defer func() { _ = folder.Remove() }() // if this fails, a later run removes the folder
	file := filepath.Join(folder.Path, name)
	if err := os.WriteFile(file, []byte(source+"\n"), 0o644); err != nil {
		return fmt.Errorf("write a small program: %w", err)
	}
	if languageName == recipe.MakefileName {
		file = folder.Path
	}
	prepared, err := Prepare(ctx, r, Submission{Path: file}, options)
	if failed, ok := errors.AsType[*CompileError](err); ok {
		return machineError(r, languageName, fmt.Sprintf("does not build (%s)", failed.Reason()), failed.Output)
	}
	if usage, ok := errors.AsType[*UsageError](err); ok {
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
		return machineError(r, languageName, fmt.Sprintf("does not run (%s)", describeEnding(o)), o.Stderr)
	case o.ExitCode != 0 || strings.TrimSpace(string(o.Stdout)) != word:
		return machineError(r, languageName, fmt.Sprintf("does not run correctly (exit code %d, output %.80q)", o.ExitCode, o.Stdout), o.Stderr)
	}
	return nil
}

func describeEnding(o runner.Outcome) string {
	if o.Ending == runner.Exited {
		return fmt.Sprint("exit code ", o.ExitCode)
	}
	return cmp.Or(o.Signal, o.Ending.String())
}

// asMachineError turns a failure to start a tool into a *MachineError.
func asMachineError(r runner.Runner, languageName string, err error) error {
	if errors.As(err, new(*runner.StartError)) {
		return machineError(r, languageName, "does not start", []byte(err.Error()))
	}
	return err
}

func machineError(r runner.Runner, languageName, what string, output []byte) error {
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
