package gencmd

import (
	"fmt"
	"path/filepath"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/export"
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

// unusedFolderNote returns a note if --output is not among the folders of cases that --config names.
func unusedFolderNote(ctx *cli.Context, cfg config.Config) []string {
	output := ctx.String("output")
	for _, folder := range cfg.CaseFolders() {
		if *folder != "" && osfile.Within(osfile.RealPath(output), osfile.RealPath(*folder)) {
			return nil
		}
	}
	if !ctx.IsSet("config") {
		return nil
	}
	problem := fmt.Sprintf("%s does not use the cases in %s", ctx.String("config"), output)
	if cfg.Suites.Extra != "" {
		return []string{problem + "; to make them count, move them into " + cfg.Suites.Extra + "."}
	}
	folder, err := filepath.Rel(filepath.Dir(osfile.AbsPath(ctx.String("config"))), osfile.AbsPath(output))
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
