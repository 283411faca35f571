package checkcmd

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"os"

	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

// writeGitHubStep writes a result as the log of a GitHub Actions step. If the environment names files
// for the step's summary and outputs, it also appends to those.
func writeGitHubStep(w io.Writer, r result.Result, options report.Options) error {
	if len(r.Locations) > 0 {
		r = withRelativePaths(r)
	}
	// The log disables workflow commands until a random token appears. A program that could predict the
	// token could print it, and then inject commands through its output.
	if err := report.WriteGitHub(w, r, options, rand.Text()); err != nil {
		return err
	}
	for variable, write := range map[string]func(io.Writer) error{
		"GITHUB_STEP_SUMMARY": func(w io.Writer) error { return report.WriteGitHubSummary(w, r, options) },
		"GITHUB_OUTPUT":       func(w io.Writer) error { return report.WriteGitHubOutputs(w, r) },
	} {
		if err := appendReport(os.Getenv(variable), write); err != nil {
			return fmt.Errorf("%s: %w", variable, err)
		}
	}
	return nil
}

func appendReport(name string, write func(io.Writer) error) error {
	if name == "" {
		return nil
	}
	file, err := os.OpenFile(name, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		return err
	}
	return errors.Join(write(file), file.Close())
}
