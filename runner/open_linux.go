package runner

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"isrgrade/internal/debuglog"
	"isrgrade/runner/internal/restrict"
)

// openLevel returns a Runner for options.Level. If a specific level is requested, openLevel checks at
// once that it works. For LevelAuto, the level is chosen at the first call of Run or Confinement.
func openLevel(ctx context.Context, options Options) (Runner, error) {
	// A runner also reports LevelNone if it has failed to choose a level, so that level is never taken over.
	if options.Known.Level > LevelNone {
		return &confinedRunner{options: options, confinement: options.Known}, nil
	}
	if options.Level != LevelAuto {
		return openExactly(ctx, options, options.Level, "demanded")
	}
	return &autoRunner{options: options, openCtx: context.WithoutCancel(ctx)}, nil
}

// openStrongest returns a Runner for the strongest level of confinement that works. The errors from the
// stronger levels become Confinement.Why, the reason why no higher level is used.
func openStrongest(ctx context.Context, options Options) (Runner, error) {
	why := ""
	for _, level := range Levels() {
		r, err := openExactly(ctx, options, level, why)
		if err == nil {
			logLevel(ctx, r.Confinement())
			return r, nil
		}
		if ctx.Err() != nil || isShortage(err) { // a temporary lack of resources does not rule out the level
			return nil, err
		}
		// A supervisor reports what the machine refuses. If even the simplest one says nothing, its executable is at fault.
		if level == LevelLimits && (errors.Is(err, errSupervisorGone) || errors.Is(err, errSupervisorSilent)) {
			return nil, fmt.Errorf("%w; %s", err, supervisorAdvice)
		}
		debuglog.Fallback(ctx, "sandbox level "+level.String(), err)
		why = strings.TrimPrefix(why+"; "+err.Error(), "; ")
	}
	return nil, errors.New(why)
}

const supervisorAdvice = "an init function of this executable may exit or block in the supervisor; " +
	"set Options.Executable to the path of isrgrade, or ask for the level none to run without a sandbox"

// openExactly returns a Runner for one level, after checking that the level works. The argument why
// becomes Confinement.Why.
func openExactly(ctx context.Context, options Options, level Level, why string) (Runner, error) {
	confinement := confinementAt(level, why)
	if level == LevelNone {
		return newPlainRunner(options, confinement)
	}
	confinesMetadata, err := tryLevel(ctx, options, level)
	if err != nil {
		return nil, fmt.Errorf("confinement %s is not available: %w", level, err)
	}
	if level == LevelRestricted && !confinesMetadata {
		const gap = "compilers may change modes and times of the user's other files"
		confinement.NotEnforced = append(confinement.NotEnforced, gap)
	}
	return &confinedRunner{options: options, confinement: confinement}, nil
}

func confinementAt(level Level, why string) Confinement {
	if level == LevelFull {
		why = ""
	}
	return Confinement{Level: level, Why: why, NotEnforced: notEnforced(level, restrict.LandlockABI())}
}

// tryLevel checks that the level works on this machine by running a trivial program. It also returns the supervisor's
// reply.ConfinesMetadata.
func tryLevel(ctx context.Context, options Options, level Level) (confinesMetadata bool, err error) {
	if abi := restrict.LandlockABI(); level == LevelRestricted && abi < restrict.MinimumABI {
		return false, &LandlockError{Have: abi, Want: restrict.MinimumABI}
	}
	r := &confinedRunner{options: options, confinement: Confinement{Level: level}}
	// The unusual exit code 7 shows that the shell really ran, and did not fail in some other way.
	o, err := r.Run(ctx, Spec{Argv: []string{"/bin/sh", "-c", "exit 7"}}, nil, Limits{})
	confinesMetadata = r.sandbox != nil && r.sandbox.confinesMetadata
	err = errors.Join(err, r.Close())
	if err == nil && (o.Ending != Exited || o.ExitCode != 7) {
		return false, fmt.Errorf("a trial program ended unexpectedly: %v, exit code %d", o.Ending, o.ExitCode)
	}
	return confinesMetadata, err
}

// LandlockError reports that the kernel's Landlock is too old, or missing.
type LandlockError struct{ Have, Want int }

func (e *LandlockError) Error() string {
	if e.Have == 0 {
		return "the kernel has no Landlock, or it is switched off (Linux 6.2 or newer, with landlock in the list lsm=)"
	}
	return fmt.Sprintf("the kernel's Landlock has version %d; version %d is needed (Linux 6.2 or newer)", e.Have, e.Want)
}

// notEnforced lists the protections that a level lacks, given the kernel's version of Landlock.
func notEnforced(level Level, landlock int) []string {
	missing := []string{}
	if level == LevelFull && landlock < restrict.MinimumABI {
		return append(missing, "a second barrier behind the namespaces (the kernel's Landlock is missing or too old)")
	}
	if level == LevelFull {
		return missing
	}
	if level == LevelRestricted {
		missing = append(missing, "names, sizes and times of other files can be seen")
		if landlock < restrict.SignalABI {
			missing = append(missing, "signals to other processes of the same user")
		}
		return missing
	}
	missing = append(missing, "reading and writing the user's other files", "network",
		"signals to other processes of the same user, and inspecting them")
	if level == LevelLimits {
		return missing
	}
	return append(missing, "memory, CPU time, number of processes and size of files while the program runs",
		"processes that leave the program's process group")
}
