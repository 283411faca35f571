package checkcmd

import (
	"fmt"
	"runtime"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/report"
	"isrgrade/runner"
)

func checkFlags() []cli.Flag {
	return slices.Concat(
		cmdflag.Category("Everyday use",
			cmdflag.Toggle("watch", "check again each time the program is saved"),
			&cli.StringSliceFlag{Name: "stage", Usage: "run only the stage `ID`, as in 3-shrink, 3 or shrink (repeatable)"},
			&cli.StringSliceFlag{Name: "case", Usage: "run only the case `NAME` (repeatable)"},
			cmdflag.Toggle("verbose", "show every finding and failed case in full, with diffs and standard error"),
			cmdflag.Toggle("diff", "print only a unified diff for each failed case, and the points"),
			cmdflag.Toggle("show-fix", "show the change that was tried on the reported line"),
		),
		cmdflag.Category("The exercise and its cases",
			cmdflag.Track(), cmdflag.Dialect(), cmdflag.Random(), cmdflag.Seed(),
			cmdflag.Toggle("exam", "add the exam: long cases that try every command in every state of a small model"),
			cmdflag.Cases(),
			cmdflag.Config(),
			cmdflag.Strict(),
		),
		cmdflag.Category("Running the program",
			cmdflag.Toggle("fail-fast", "stop at the first case that fails"),
			&cli.BoolFlag{Name: "all", Aliases: []string{"keep-going"}, DisableDefaultText: true,
				Usage: fmt.Sprintf("run every case; normally the check stops after %d cases reach the time limit", setup.MaxTimeouts)},
			cmdflag.Timeout(), cmdflag.Fresh(),
			&cli.IntFlag{Name: "jobs", Value: runtime.NumCPU(), Usage: "run this `NUMBER` of cases at the same time"},
			cmdflag.Confine(), cmdflag.AllowRead(),
			cmdflag.Toggle("allow-edits",
				"look for the faulty line even without a sandbox; use this only for your own program"),
		),
		cmdflag.Category("The report",
			&cli.StringFlag{Name: "format", Value: "text", Usage: "`FORMAT` of the report: " + strings.Join(formatNames(), ", ")},
			cmdflag.Toggle("json", "the same as --format json"),
			&cli.StringFlag{Name: "output", Aliases: []string{"o"}, Usage: "write the report to `FILE` instead of standard output"},
			cmdflag.Site(),
		),
	)
}

// parseCheckFlags validates the flags that do not depend on the track, and returns the format of the report.
func parseCheckFlags(ctx *cli.Context) (format reportFormat, err error) {
	if jobs := ctx.Int("jobs"); jobs < 1 {
		return format, usage.Errorf("--jobs is %d; give 1 or more", jobs)
	}
	if _, err := runner.ParseLevel(ctx.String("confine")); err != nil {
		return format, usage.Wrap(err)
	}
	if timeout := ctx.Duration("timeout"); timeout < config.MinTimeout {
		return format, usage.Errorf("--timeout is %v; give %v or more, as in --timeout 10s", timeout, config.MinTimeout)
	}
	if ctx.Int("random") < 0 {
		return format, errRandomCount(ctx)
	}
	if ctx.Bool("diff") {
		return diffFormat(ctx)
	}
	name := ctx.String("format")
	if ctx.Bool("json") {
		if ctx.IsSet("format") && name != "json" {
			return format, usage.Errorf("--json means --format json, but --format is %q; give only one of them", name)
		}
		name = "json"
	}
	return findFormat(name)
}

func diffFormat(ctx *cli.Context) (reportFormat, error) {
	for _, other := range []string{"json", "show-fix"} {
		if ctx.Bool(other) {
			const text = "--diff prints only diffs, so it does not work with --%s; omit one of them"
			return reportFormat{}, usage.Errorf(text, other)
		}
	}
	if name := ctx.String("format"); name != "text" {
		return reportFormat{}, usage.Errorf("--diff prints only diffs, but --format is %q; omit one of them", name)
	}
	return reportFormat{name: "diff", write: report.WriteDiff}, nil
}

func errRandomCount(ctx *cli.Context) error {
	return usage.Errorf("--random is %d; give the number of random cases, 1 or more, as in --random 20 --seed 7", ctx.Int("random"))
}

// selectsCases reports whether --case or --stage is given.
func selectsCases(ctx *cli.Context) bool { return ctx.IsSet("case") || ctx.IsSet("stage") }
