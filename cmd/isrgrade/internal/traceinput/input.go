// Package traceinput reads the trace that the argument of "expect" or "explain" names.
package traceinput

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/cases/gen"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain"
)

// Read calls consume with the trace that the command-line argument names: a file, a
// visible case, or standard input if the argument is missing or "-".
func Read(c *console.Console, ctx *cli.Context, cfg config.Config, consume func(*Stream) error) error {
	if ctx.NArg() > 1 {
		return usage.Errorf("%d traces given; give one, or none to read standard input", ctx.NArg())
	}
	name := ctx.Args().First()
	if name == "" || name == "-" {
		if c.ReadsTerminal() {
			fmt.Fprintln(c.Stderr, "type a trace, and end it with Ctrl-D (on Windows: Ctrl-Z, Enter)")
		}
		return streamTrace(c, cfg, "standard input", c.Stdin, consume)
	}
	name = File(name)
	file, err := os.Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		if found, ok := FindCase(ctx, cfg, name); ok {
			return streamTrace(c, cfg, name, strings.NewReader(found.Trace.String()), consume)
		}
	}
	if err != nil {
		return explainReadError(err)
	}
	defer file.Close()
	return streamTrace(c, cfg, name, file, consume)
}

// File returns the path of the trace file that the user means by name, or name itself if it finds none. It also tries
// name with ".in" appended, and relative to the folder of the course "Build Kafka", because reports print the names of that
// course's tests in this short form.
func File(name string) string {
	// A name without a folder is not looked up among the course's tests, because it may be the name of a stage or a case.
	if filepath.Dir(name) == "." {
		return name
	}
	inCourse := filepath.Join(toolchain.CourseAround("."), name)
	for _, file := range []string{name, name + ".in", inCourse, inCourse + ".in"} {
		if osfile.IsFile(file) {
			return file
		}
	}
	return name
}

// FindCase returns the visible case of that name. It reports false if there is none, or if the cases cannot be read.
func FindCase(ctx *cli.Context, cfg config.Config, name string) (cases.Case, bool) {
	track, err := cfg.Exercise()
	if err != nil {
		return cases.Case{}, false
	}
	// Generating the random cases takes seconds. Their names begin with "seed-", so skip them for any other name.
	if !strings.HasPrefix(path.Base(name), "seed-") {
		cfg.Suites.Random.Count = 0
	}
	// A list that cannot be made has no case of that name.
	visible, _ := cfg.Suites.Visible(ctx.Context, track)
	visible = append(visible, casesOfChecks(ctx, track, name)...)
	chosen, err := config.ChooseCases(&track.Track, visible, []string{name})
	switch {
	case err == nil:
		return chosen[0], true
	case name == "example":
		return exampleOf(track)
	}
	return cases.Case{}, false
}

// exampleOf returns a built-in case to start from. It is of the second stage, since the first has too few commands.
func exampleOf(track *gen.Exercise) (cases.Case, bool) {
	all, err := track.BuiltIn()
	if err != nil {
		return cases.Case{}, false
	}
	stage := track.Stages[1]
	all = slices.DeleteFunc(all, func(c cases.Case) bool { return c.Stage != stage.ID })
	return display.ExampleOf(stage, all), true
}

// casesOfChecks returns the cases that a check can add to those of the settings, if name may be one of them.
func casesOfChecks(ctx *cli.Context, track *gen.Exercise, name string) []cases.Case {
	if strings.HasPrefix(name, config.ExamPart+"/") {
		exam, _, _ := config.Exam(ctx.Context, track)
		return exam.Cases
	}
	if strings.HasPrefix(path.Base(name), "seed-") {
		last := config.Suites{Random: config.LastRandom(&track.Track)}
		found, _ := last.Visible(ctx.Context, track)
		return found
	}
	if course := toolchain.CourseAround("."); course != "" {
		tests, _ := dialect.CourseTests(&track.Track, course)
		return tests
	}
	return nil
}
