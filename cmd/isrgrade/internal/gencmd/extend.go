package gencmd

import (
	"path/filepath"

	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/internal/osfile"
)

// earlierSuite returns the cases that the same command, with a smaller count or with none, has written into --output as
// trace files. It returns nil if the folder has no such suite.
func earlierSuite(ctx *cli.Context, track *gen.Exercise, options gen.Options, now []cases.Case) ([]cases.Case, error) {
	const asPairs = false
	dir, count := ctx.String("output"), 0
	for i, file := range export.SuiteFiles(now, asPairs) {
		if osfile.IsFile(filepath.Join(dir, file.Name)) {
			count = i + 1
		}
	}
	if count == 0 || count == len(now) {
		return nil, nil
	}
	// The author may have deleted the last files, and usually chooses a round count.
	roundedUp := min((count+9)/10*10, len(now)-1)
	for _, options.Count = range []int{count, 0, roundedUp} {
		earlier, err := gen.Suite(ctx.Context, track, options)
		if err != nil || export.HasAny(dir, export.SuiteFiles(earlier.Cases, asPairs)) {
			return earlier.Cases, err
		}
	}
	return nil, nil
}
