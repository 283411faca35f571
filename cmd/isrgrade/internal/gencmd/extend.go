package gencmd

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/lists"
	"isrgrade/internal/textfmt"
)

// earlierSuite returns the cases that the same command, with smaller counts or with none, has written into --output.
// It returns nil if the folder has no such suite.
func earlierSuite(ctx *cli.Context, track *gen.Exercise, options gen.Options, now []cases.Case) ([]cases.Case, error) {
	dir, asPairs := ctx.String("output"), writesPairs(ctx, track)
	var earlier []cases.Case
	for _, count := range earlierCounts(dir, export.SuiteFiles(now, asPairs)) {
		if count >= len(now) || count == options.Count {
			continue
		}
		withCount := options
		withCount.Count = count
		suite, err := gen.Suite(ctx.Context, track, withCount)
		if err != nil {
			return nil, err
		}
		if !export.HasAny(dir, export.SuiteFiles(suite.Cases, asPairs)) {
			continue
		}
		// A run that was killed may have replaced only some files of the smaller suite before it.
		for i, c := range earlier[:min(len(earlier), len(suite.Cases))] {
			if export.HasAny(dir, export.SuiteFiles([]cases.Case{c}, asPairs)) {
				suite.Cases[i] = c
			}
		}
		earlier = suite.Cases
	}
	return earlier, nil
}

// earlierCounts returns the counts with which the files in a folder were generated, in ascending order. A trace file
// states its count. Pairs do not, so they are counted, and have only one.
func earlierCounts(dir string, files []export.File) (counts []int) {
	pairs := 0
	for _, file := range files {
		isInput := filepath.Ext(file.Name) == ".in"
		if isInput {
			pairs++
		}
		text, err := os.ReadFile(filepath.Join(dir, file.Name))
		if err != nil {
			continue
		}
		if stated, isGenerated := gen.CountOf(string(text)); isGenerated {
			counts = append(counts, stated)
		} else if isInput {
			counts = []int{pairs}
		}
	}
	slices.Sort(counts)
	return slices.Compact(counts)
}

// withNextStep adds advice to the error about a folder with other files. If the folder has some of the generated cases
// already, the same cases in a further folder would count twice.
func withNextStep(err error, ctx *cli.Context, track *cases.Track, options gen.Options, generated []cases.Case) error {
	dir := ctx.String("output")
	existing, _ := config.LoadCases(track, dir) // files that are no cases cannot count twice
	inputs := inputsOf(generated)
	shared := lists.Filter(existing, func(c cases.Case) bool { return inputs[string(c.Trace.Input())] })
	if len(shared) == 0 {
		return fmt.Errorf("%w, as in: %s", err, commandForNewFolder(ctx, options))
	}
	const text = "--output %s: it has %s, %d of which this command would write again; " +
		"for fewer cases, delete the files that you do not want; for further ones, give another --seed and a new folder"
	return usage.Errorf(text, dir, textfmt.Plural(len(existing), "case", "cases"), len(shared))
}

func inputsOf(all []cases.Case) map[string]bool {
	inputs := map[string]bool{}
	for _, c := range all {
		inputs[string(c.Trace.Input())] = true
	}
	return inputs
}
