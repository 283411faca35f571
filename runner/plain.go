package runner

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"isrgrade/runner/internal/tempfolder"
)

const pollInterval = 10 * time.Millisecond

// plainRunner is a Runner that starts programs directly as children of the grader, without a supervisor
// process in between. It is used at LevelNone, and on systems other than Linux.
type plainRunner struct {
	confinement Confinement
	folder      *tempfolder.Folder // the parent of the program's temporary working folder
}

func newPlainRunner(options Options, confinement Confinement) (*plainRunner, error) {
	tempfolder.RemoveLeftovers(options.TempDir)
	folder, err := tempfolder.Make(options.TempDir, "run")
	if err != nil {
		return nil, fmt.Errorf("make a folder for scratch folders: %w", err)
	}
	return &plainRunner{confinement: confinement, folder: folder}, nil
}

func (p *plainRunner) Confinement() Confinement { return p.confinement }

func (p *plainRunner) Close() error { return p.folder.Remove() }

func (p *plainRunner) Run(ctx context.Context, spec Spec, input []byte, limits Limits) (o Outcome, err error) {
	if err := spec.validate(); err != nil {
		return Outcome{}, err
	}
	limits = limits.withDefaults()
	scratch := filepath.Join(p.folder.Path, "scratch")
	if err := os.Mkdir(scratch, 0o700); err != nil {
		return Outcome{}, fmt.Errorf("make a scratch folder: %w", err)
	}
	defer func() { err = errors.Join(err, tempfolder.RemoveAll(scratch)) }()
	files, err := newStdio(spec, input)
	if err != nil {
		return Outcome{}, err
	}
	defer files.close()
	r, err := p.supervise(ctx, spec, scratch, files, limits)
	if err != nil {
		return Outcome{}, err
	}
	return newOutcome(r, files.outputs, limits)
}

// waitForEnd waits until a program exits or exceeds a limit, and returns the exceeded limit, or withinLimits if the
// program exited. It checks the wall-clock time and the output itself. For the other limits it periodically calls
// check, which must return withinLimits as long as none is exceeded.
func waitForEnd(ctx context.Context, exited <-chan error, out outputs, limits Limits, check func() (Ending, error)) (Ending, error) {
	started, lingering := time.Now(), lingerDetector{}
	wall := time.NewTimer(limits.Wall)
	defer wall.Stop()
	poll := time.NewTicker(pollInterval)
	defer poll.Stop()
	for {
		select {
		case <-exited:
			return withinLimits, nil
		case <-ctx.Done():
			return WallLimit, fmt.Errorf("run abandoned: %w", context.Cause(ctx))
		case <-wall.C:
			return WallLimit, nil
		case <-poll.C:
			written, err := out.sizes()
			if err != nil || written.longest() > limits.Stdout {
				return OutputLimit, err
			}
			// The program has printed its expected lines, but does not exit.
			if lingering.hasLingeredTooLong(limits, time.Since(started), written.stdout, out.stdout.ReadAt) {
				return WallLimit, nil
			}
			if stopped, err := check(); stopped != withinLimits || err != nil {
				return stopped, err
			}
		}
	}
}
