package gencmd

import (
	"context"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/grader"
	"isrgrade/internal/osfile"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// whatWasWritten returns the start of the line with which gen ends.
func whatWasWritten(ctx *cli.Context, track *cases.Track, seed uint64, what string) string {
	text := fmt.Sprintf("seed %d: %s in %s, for the exercise %s", seed, what, ctx.String("output"), track.ID)
	if track.Dialect != nil {
		text += " in the dialect " + track.DialectName()
	}
	return textfmt.Visible(text)
}

// aimOf names the mistakes that a suite was chosen for.
func aimOf(suite gen.Result) string {
	var ids []string
	for _, mistake := range suite.Aim {
		ids = append(ids, mistake.ID)
	}
	return "  they aim at " + strings.Join(ids, ", ")
}

// assignmentNote says what the generated cases mean for the assignment of the settings file.
func assignmentNote(
	ctx *cli.Context, cfg config.Config, track *gen.Exercise, seed uint64, generated []cases.Case,
) []string {
	hiddenSeed := cfg.Suites.Hidden.Seed
	isUsed := false
	for _, folder := range cfg.CaseFolders() {
		if *folder != "" && osfile.Within(osfile.RealPath(ctx.String("output")), osfile.RealPath(*folder)) {
			isUsed = true
		}
	}
	switch {
	case cfg.SettingsFile() == "" || len(generated) == 0:
		return nil
	case hiddenSeed != nil && uint64(*hiddenSeed) == seed:
		return []string{"this is the seed of the hidden cases, so keep these files from students; " +
			"for visible cases, give another seed."}
	case isUsed:
		return worthNote(ctx.Context, cfg, track, generated)
	}
	return unusedFolderNote(ctx, cfg)
}

// worthNote says how many points the generated cases are worth. It returns nil if the settings cannot be graded with,
// which the commands that need them will report.
func worthNote(ctx context.Context, cfg config.Config, track *gen.Exercise, generated []cases.Case) []string {
	parts, err := cfg.Parts(ctx, track)
	if err != nil {
		return nil
	}
	suite, err := grader.NewSuite(track, parts)
	if err != nil {
		return nil
	}
	// A case that could not be varied has the input of a built-in one, which must not count too.
	inputs, names := inputsOf(generated), map[string]string{}
	for _, part := range parts {
		for _, c := range part.Cases {
			if input := string(c.Trace.Input()); inputs[input] && c.VariationOf == "" {
				names[input] = c.Name
			}
		}
	}
	worth := display.Worth(slices.Collect(maps.Values(names)), parts, suite.PointsByCase(), cfg.Total())
	return []string{"these cases are worth " + worth + "."}
}

// unusedFolderNote says how to make the cases in --output count.
func unusedFolderNote(ctx *cli.Context, cfg config.Config) []string {
	output := ctx.String("output")
	problem := fmt.Sprintf("%s does not use the cases in %s", cfg.SettingsFile(), output)
	if cfg.Suites.Extra != "" {
		return []string{problem + "; to make them count, move them into " + cfg.Suites.Extra + "."}
	}
	folder, err := filepath.Rel(filepath.Dir(osfile.AbsPath(cfg.SettingsFile())), osfile.AbsPath(output))
	if err != nil {
		folder = osfile.AbsPath(output)
	}
	folder = filepath.ToSlash(folder)
	if strings.HasPrefix(folder, "extra/") {
		folder = "extra"
	}
	return []string{problem + "; to make them count, add this line under suites: `extra: " + folder + "`"}
}

// commandForNewFolder returns the command that writes the same cases into a new folder.
func commandForNewFolder(ctx *cli.Context, options gen.Options) string {
	flags := cmdflag.Given(ctx, "config", "track", "dialect", "cases", "count", "stage", "followers", "commands")
	if ids := ctx.StringSlice("mistakes"); len(ids) > 0 {
		flags = append(flags, "--mistakes", strings.Join(ids, ","))
	}
	for _, name := range []string{"vary", "pairs"} {
		if ctx.Bool(name) {
			flags = append(flags, "--"+name)
		}
	}
	folder := export.UnusedName(folderFor(ctx, options))
	return suggest.Command("gen --seed %s %s -o %s", fmt.Sprint(options.Seed), flags, folder)
}

// folderFor returns a folder inside --output, so that the cases still join the same assignment. Only the topmost folder
// gives a case its stage. Variations bring the folders of all stages, and so need a folder beside --output.
func folderFor(ctx *cli.Context, options gen.Options) string {
	folder := ctx.String("output")
	if ctx.Bool("vary") && strings.Trim(filepath.Base(folder), ".") != "" {
		return folder
	}
	if !strings.Contains(folder, options.Stage) {
		folder = filepath.Join(folder, options.Stage)
	}
	return filepath.Join(folder, fmt.Sprint("seed-", options.Seed))
}
