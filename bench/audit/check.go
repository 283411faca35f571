package main

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"isrgrade/grader/result"
)

const exitCaseFailed = 1

// A report is what `isrgrade check` says about a program.
type report struct {
	program
	result result.Result
	cpu    time.Duration // the CPU time of the check
	wall   time.Duration
}

// hasFaultyLine reports whether the text report shows one of the program's faulty lines.
func (r report) hasFaultyLine() bool {
	return slices.ContainsFunc(r.result.Locations, r.isFaulty)
}

func (p program) isFaulty(at result.Location) bool {
	return at.File == p.faultyFile && slices.Contains(p.faultyLines, at.Line)
}

// checkAll runs isrgrade on each program, several at a time, and passes its report to judge, with a
// temporary folder. It prints each judgement and returns them all.
func checkAll[J fmt.Stringer](binary string, programs []program, workers int, judge func(r report, tempDir string) (J, error)) ([]J, error) {
	tempDir, err := os.MkdirTemp("", "audit")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(tempDir)
	judgements := make([]J, len(programs))
	group, ctx := errgroup.WithContext(context.Background())
	group.SetLimit(workers)
	for i, p := range programs {
		group.Go(func() error {
			r, err := check(ctx, binary, p, tempDir)
			if err == nil {
				judgements[i], err = judge(r, tempDir)
			}
			if err != nil {
				return fmt.Errorf("%s: %w", p.name, err)
			}
			fmt.Println(judgements[i])
			return nil
		})
	}
	return judgements, group.Wait()
}

func check(ctx context.Context, binary string, p program, tempDir string) (report, error) {
	r := report{program: p}
	dir, err := p.files.write(tempDir)
	if err != nil {
		return r, err
	}
	cmd := exec.CommandContext(ctx, binary, "check", "--format", "json", "--show-fix", "--track", p.track, "--dialect", p.dialect, p.files.submission(dir))
	cmd.Stderr = os.Stderr
	began := time.Now()
	out, err := cmd.Output()
	r.wall = time.Since(began)
	if err != nil && cmd.ProcessState.ExitCode() != exitCaseFailed {
		return r, fmt.Errorf("%s check: %w", binary, err)
	}
	r.cpu = cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
	r.result, err = result.ReadJSON(bytes.NewReader(out))
	return r, err
}
