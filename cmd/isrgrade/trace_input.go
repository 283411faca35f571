package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/urfave/cli/v2"
	"golang.org/x/term"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/runner/toolchain"
)

// readTrace calls consume with the trace that the command-line argument names: a file, a
// built-in case, or standard input if the argument is missing or "-".
func (c *console) readTrace(ctx *cli.Context, consume func(*traceStream) error) error {
	if ctx.NArg() > 1 {
		return usage.Errorf("%d traces given; give one, or none to read standard input", ctx.NArg())
	}
	if _, err := trackOf(ctx); err != nil { // report bad flags before waiting for input
		return err
	}
	name := ctx.Args().First()
	if name == "" || name == "-" {
		if c.readsTerminal() {
			fmt.Fprintln(c.stderr, "type a trace, and end it with Ctrl-D (on Windows: Ctrl-Z, Enter)")
		}
		return c.streamTrace(ctx, "standard input", c.stdin, consume)
	}
	name = traceFile(name)
	file, err := os.Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		if text, found := builtInCase(ctx, name); found {
			return c.streamTrace(ctx, name, strings.NewReader(text), consume)
		}
	}
	if err != nil {
		return usage.CannotRead("trace", err)
	}
	defer file.Close()
	return c.streamTrace(ctx, name, file, consume)
}

func (c *console) readsTerminal() bool {
	file, ok := c.stdin.(*os.File)
	return ok && term.IsTerminal(int(file.Fd()))
}

// traceFile returns the file that name stands for, or name if there is none. Reports name the tests
// of the course "Build Kafka" without ".in", and relative to the course folder.
func traceFile(name string) string {
	if filepath.Dir(name) == "." { // a bare name may be that of a stage or a case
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

// isFile reports whether path exists and is not a folder. It may be a pipe.
func isFile(path string) bool {
	info, err := os.Stat(path)
	return err == nil && !info.IsDir()
}

// builtInCase returns the trace of the named built-in case.
func builtInCase(ctx *cli.Context, name string) (text string, found bool) {
	track, err := localTrackOf(ctx)
	if err != nil {
		return "", false
	}
	builtIn, err := track.BuiltIn()
	if err != nil {
		return "", false
	}
	chosen, err := config.ChooseCases(&track.Track, builtIn, []string{name})
	if err != nil {
		return "", false
	}
	return chosen[0].Trace.String(), true
}
