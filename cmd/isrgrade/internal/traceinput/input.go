package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/urfave/cli/v2"
	"golang.org/x/term"

	"isrgrade/cases"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/runner/toolchain"
)

// readTrace calls consume with the trace that the command-line argument names: a file, a
// visible case, or standard input if the argument is missing or "-".
func (c *console) readTrace(ctx *cli.Context, cfg config.Config, consume func(*traceStream) error) error {
	if ctx.NArg() > 1 {
		return usage.Errorf("%d traces given; give one, or none to read standard input", ctx.NArg())
	}
	name := ctx.Args().First()
	if name == "" || name == "-" {
		if c.readsTerminal() {
			fmt.Fprintln(c.stderr, "type a trace, and end it with Ctrl-D (on Windows: Ctrl-Z, Enter)")
		}
		return c.streamTrace(cfg, "standard input", c.stdin, consume)
	}
	name = traceFile(name)
	file, err := os.Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		if found, ok := findCase(ctx, cfg, name); ok {
			return c.streamTrace(cfg, name, strings.NewReader(found.Trace.String()), consume)
		}
	}
	if err != nil {
		return usage.CannotRead("trace", err)
	}
	defer file.Close()
	return c.streamTrace(cfg, name, file, consume)
}

func (c *console) readsTerminal() bool {
	file, ok := c.stdin.(*os.File)
	return ok && term.IsTerminal(int(file.Fd()))
}

// traceFile returns the path of the trace file that the user means by name, or name itself if it finds none. It also tries
// name with ".in" appended, and relative to the folder of the course "Build Kafka", because reports print the names of that
// course's tests in this short form.
func traceFile(name string) string {
	// A name without a folder is not looked up among the course's tests, because it may be the name of a stage or a case.
	if filepath.Dir(name) == "." {
		return name
	}
	inCourse := filepath.Join(toolchain.CourseAround("."), name)
	for _, file := range []string{name, name + ".in", inCourse, inCourse + ".in"} {
		if isFile(file) {
			return file
		}
	}
	return name
}

// isFile reports whether path exists and is not a folder. A pipe therefore counts as a file.
func isFile(path string) bool {
	info, err := os.Stat(path)
	return err == nil && !info.IsDir()
}

// findCase returns the visible case of that name. It reports false if there is none, or if the cases cannot be read.
func findCase(ctx *cli.Context, cfg config.Config, name string) (cases.Case, bool) {
	track, err := cfg.Exercise()
	if err != nil {
		return cases.Case{}, false
	}
	// Generating the random cases takes seconds. Their names begin with "seed-", so skip them for any other name.
	if !strings.HasPrefix(path.Base(name), "seed-") {
		cfg.Suites.Random.Count = 0
	}
	visible, err := cfg.Suites.Visible(ctx.Context, track)
	if err != nil {
		return cases.Case{}, false
	}
	chosen, err := config.ChooseCases(&track.Track, visible, []string{name})
	if err != nil {
		return cases.Case{}, false
	}
	return chosen[0], true
}
