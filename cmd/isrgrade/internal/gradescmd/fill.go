package gradescmd

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/outfile"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class"
	"isrgrade/grader/class/attention"
	"isrgrade/grader/class/gradebook"
	"isrgrade/internal/osfile"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

func fill(c *console.Console, ctx *cli.Context) error {
	if ctx.Bool("write") && ctx.Bool("write-changes") {
		return usage.Errorf("give either --write-changes, for a file to upload, or --write, for the whole sheet")
	}
	book, download, filling, err := processSheet(c, ctx, 1, (*gradebook.Sheet).Fill)
	if err != nil {
		return err
	}
	writes := ctx.Bool("write") || ctx.Bool("write-changes")
	if writes && filling.Doubts != nil {
		return usage.Errorf("nothing is written: %s", describeDoubts(ctx, filling))
	}
	isOwnFile := book.IsFilledFile(ctx.String("sheet"), gradebook.Filling{Text: download, HasExportedNumbers: true})
	if isOwnFile && len(filling.Changes) == 0 {
		c.PrintNotes([]string{ctx.String("sheet") + " is a file that grades fill wrote, so it does not show what the platform has. " +
			"Upload it if you have not, and give a new download."})
		if ctx.Bool("write-changes") { // a file that is still to be uploaded must not be removed as outdated
			return nil
		}
	}
	defer c.DelayExit()() // Ctrl-C waits for this function to return
	isOld := book.HasFilled(download)
	filling.File = cmp.Or(ctx.Args().First(), defaultFilledName(ctx))
	if writes {
		if err := writeFilled(c, ctx, book, filling); err != nil {
			return err
		}
		noteIfNotStored(c, book.RememberFilled(download, filling, config.FindTrack))
	} else {
		noteIfNotStored(c, book.RememberPreview(filling, config.FindTrack))
	}
	display.EditedCSV(c.Stderr, book.EditedCSV)
	if err := c.Print(func(out io.Writer) { display.GradeChanges(out, filling, book, sameSheet(ctx, book, filling)) }); err != nil {
		return err
	}
	printWarnings(c, filling)
	if filling.Doubts != nil {
		fmt.Fprintf(c.Stderr, "warning: %s\n", describeDoubts(ctx, filling))
		return nil
	}
	if isOld {
		fmt.Fprintf(c.Stderr, "warning: %s was filled before. If you uploaded that file, download the sheet again and fill the new one: "+
			"an old download does not show the grades that were given since.\n", textfmt.Visible(ctx.String("sheet")))
	}
	switch {
	case filling.IsRoster && !writes:
		fmt.Fprintln(c.Stderr, "Nothing is written yet; --write writes the roster with a new column of scores.")
	case filling.IsRoster:
		fmt.Fprintf(c.Stderr, "Written to %s, with a new column of scores.\n", textfmt.Visible(filling.File))
	case !writes:
		fmt.Fprintf(c.Stderr, "Nothing is written yet; %s writes the file to upload.\n", writeFlag(filling))
	default:
		adviseUpload(c, ctx, filling, attention.NeedsAttention(book.Index()))
	}
	return nil
}

// describeDoubts says why a sheet is not filled, and how to fill it all the same.
func describeDoubts(ctx *cli.Context, filling gradebook.Filling) string {
	var lines, conditions []string
	for _, doubt := range filling.Doubts {
		lines = append(lines, fmt.Sprintf("%s: %s; %s.", ctx.String("sheet"), doubt.What, doubt.Want))
		conditions = append(conditions, doubt.Unless)
	}
	advice := "If " + strings.Join(conditions, ", and ") + ", confirm each student with --replace"
	if filling.ToConfirm == nil {
		lines = append(lines, advice+" in grades fill.")
	} else {
		lines = append(lines, advice+":", "  "+confirmingCommand(ctx, filling))
	}
	for i, line := range lines {
		lines[i] = textfmt.Visible(line)
	}
	return strings.Join(lines, "\n")
}

// confirmingCommand returns the running "grades fill", with the students who overrule its doubts added to --replace.
func confirmingCommand(ctx *cli.Context, filling gradebook.Filling) string {
	ids := strings.Join(slices.Concat(ctx.StringSlice("replace"), filling.ToConfirm), ",")
	flags := append(sheetArgs(ctx, ctx.String("sheet")), "--replace", ids)
	for _, name := range []string{"keep", "zero-missing", "write", "write-changes"} {
		if ctx.Bool(name) {
			flags = append(flags, "--"+name)
		}
	}
	if !ctx.Bool("write") && !ctx.Bool("write-changes") {
		flags = append(flags, writeFlag(filling))
	}
	return suggest.Command("grades fill --results %s %s", ctx.String("results"), append(flags, ctx.Args().Slice()...))
}

// writeFlag returns the flag of "grades fill" that writes the safest file that the sheet's platform imports.
func writeFlag(filling gradebook.Filling) string {
	if filling.AllowsOnlyChanges {
		return "--write-changes"
	}
	return "--write"
}

// adviseUpload says what "grades fill" has written, and what to do next.
func adviseUpload(c *console.Console, ctx *cli.Context, filling gradebook.Filling, open attention.Attention) {
	if filling.Risks != nil {
		remedy := "Fill a fresh download, and upload it at once"
		if filling.AllowsOnlyChanges {
			remedy = "For a file without that risk, give --write-changes instead of --write"
		}
		fmt.Fprintf(c.Stderr, "warning: an upload of the whole sheet can %s. %s.\n", strings.Join(filling.Risks, ", and "), remedy)
	}
	done := "Written to " + textfmt.Visible(filling.File) + "."
	if filling.Text == nil {
		done = "No file is written."
	}
	verify := textfmt.Visible(
		suggest.Example("grades verify --results %s %s", ctx.String("results"), sheetArgs(ctx, "NEW_DOWNLOAD")))
	switch {
	case len(filling.Changes) > 0:
		fmt.Fprintf(c.Stderr, "%s\nNext, upload it, download the sheet again, and check that download with:\n  %s\n", done, verify)
	case open.NeedsDownload():
		fmt.Fprintf(c.Stderr, "%s\n%s\n", done, display.NextDownload)
	case slices.ContainsFunc(filling.Differences, func(d gradebook.Difference) bool { return d.CanReplace }):
		fmt.Fprintf(c.Stderr, "%s No cell changes, so there is nothing to upload yet; choose among the commands above.\n", done)
	default:
		fmt.Fprintf(c.Stderr, "%s No cell changes, so there is nothing to upload; check a fresh download with:\n  %s\n", done, verify)
	}
}

// defaultFilledName returns the sheet's name with "-changes" or "-filled" before the extension.
func defaultFilledName(ctx *cli.Context) string {
	sheet, suffix := ctx.String("sheet"), "-filled"
	if ctx.Bool("write-changes") {
		suffix = "-changes"
	}
	extension := filepath.Ext(sheet)
	stem := strings.TrimSuffix(sheet, extension)
	if strings.EqualFold(extension, ".xlsx") { // a workbook is filled as CSV
		extension = ".csv"
	}
	return stem + suffix + extension
}

// writeFilled atomically writes the filled sheet or, if there is nothing to write, removes the outdated one. It touches an
// existing file only if "grades fill" wrote that file from the same output folder, and nobody has edited it since.
func writeFilled(c *console.Console, ctx *cli.Context, book class.Grades, filling gradebook.Filling) error {
	name := filling.File
	inputs := outfile.Inputs{ctx.String("sheet")}
	if err := inputs.Check(name); err != nil {
		return err
	}
	if filling.Text == nil {
		return removeOutdated(c, inputs, book, slices.Compact([]string{name, defaultFilledName(ctx)}))
	}
	if _, err := os.Lstat(name); !errors.Is(err, fs.ErrNotExist) && !book.HasWritten(name) {
		return usage.Errorf("%s already exists, and is not as grades fill wrote it from this output folder; give another name for the filled sheet, as the last argument", name)
	}
	osfile.RemoveLeftovers(filepath.Dir(name), func(destination string) bool { return destination == filepath.Base(name) })
	return inputs.Replace(name, filling.Text, osfile.PrivateMode(filepath.Dir(name)))
}

func removeOutdated(c *console.Console, inputs outfile.Inputs, book class.Grades, names []string) error {
	for _, name := range names {
		if _, err := os.Lstat(name); err != nil {
			continue
		}
		if !book.HasWritten(name) {
			fmt.Fprintf(c.Stderr, "warning: %s stays, because it is not as grades fill wrote it from this output folder; do not upload it.\n", textfmt.Visible(name))
			continue
		}
		if err := inputs.Remove(name); err != nil {
			return err
		}
		fmt.Fprintf(c.Stderr, "Removed %s, which is out of date.\n", textfmt.Visible(name))
	}
	return nil
}

func printWarnings(c *console.Console, filling gradebook.Filling) {
	for _, warning := range filling.Warnings {
		fmt.Fprintf(c.Stderr, "warning: %s.\n", textfmt.Visible(warning))
	}
}
