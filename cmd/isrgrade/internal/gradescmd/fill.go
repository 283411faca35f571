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
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/cmd/isrgrade/internal/outfile"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/session"
	"isrgrade/internal/osfile"
	"isrgrade/internal/textfmt"
)

func fill(c *console.Console, ctx *cli.Context) error {
	if ctx.Bool("write") && ctx.Bool("write-changes") {
		return usage.Errorf("give either --write-changes, for a file to upload, or --write, for the whole sheet")
	}
	j, err := newJob(c, ctx, 1)
	if err != nil {
		return err
	}
	if err := j.planSheet(); err != nil {
		return err
	}
	if j.writes() && j.filled.IsStale {
		return usage.Errorf("nothing is written: %s", j.describeAge())
	}
	if j.writes() && j.filled.Doubts != nil {
		return usage.Errorf("nothing is written: %s", j.describeDoubts())
	}
	isOwnFile := j.book.IsFilledFile(j.sheet, j.download, true /* mayBeExport */)
	if isOwnFile {
		j.filled.Source = "" // the next command must not take it for a download
	}
	if isOwnFile && len(j.filled.Changes) == 0 {
		c.PrintNotes([]string{j.sheet + " is a file that grades fill wrote, " +
			"so it does not show what the platform has. Upload it if you have not, and give a new download."})
		if ctx.Bool("write-changes") { // a file that is still to be uploaded must not be removed as outdated
			return nil
		}
	}
	defer c.DelayExit()() // Ctrl-C waits for this function to return
	wasFilled := j.book.HasFilled(j.download)
	j.filled.File = cmp.Or(ctx.Args().First(), j.defaultFilledName())
	if !j.writes() {
		j.noteStored(j.book.RememberPreview(j.filled, config.FindTrack))
	} else if err := j.writeFilled(); err != nil {
		return err
	}
	display.EditedCSV(c.Stderr, j.book.EditedCSV)
	if err := c.Print(func(out io.Writer) { display.GradeChanges(out, j.filled, j.book, j.sameSheet) }); err != nil {
		return err
	}
	j.printWarnings()
	if j.filled.Doubts == nil {
		j.adviseNext(wasFilled)
	}
	return nil
}

func (j *job) writes() bool { return j.ctx.Bool("write") || j.ctx.Bool("write-changes") }

// describeAge says why a stale download is not filled.
func (j *job) describeAge() string {
	const text = "%s is more than an hour old, so an upload could undo newer grades; " +
		"download the sheet again, save it over that file or give it as --sheet, and repeat this command"
	return fmt.Sprintf(text, textfmt.Visible(j.sheet))
}

// adviseNext says what "grades fill" has written, and what to do next.
func (j *job) adviseNext(wasFilled bool) {
	w := j.c.Stderr
	if j.filled.IsStale {
		fmt.Fprintf(w, "warning: %s.\n", j.describeAge())
	} else if wasFilled {
		fmt.Fprintf(w, "warning: %s was filled before. If you uploaded that file, download the sheet again and fill "+
			"the new one: an old download does not show the grades that were given since.\n", textfmt.Visible(j.sheet))
	}
	switch {
	case j.filled.IsRoster && !j.writes():
		fmt.Fprintln(w, "Nothing is written yet; --write writes the roster with a new column of scores.")
	case j.filled.IsRoster:
		fmt.Fprintf(w, "Written to %s, with a new column of scores.\n", textfmt.Visible(j.filled.File))
	case !j.writes():
		fmt.Fprintf(w, "Nothing is written yet; %s writes the file to upload.\n", j.writeFlag())
	default:
		j.adviseUpload()
	}
}

// adviseUpload is the part of adviseNext for a platform's sheet that was written.
func (j *job) adviseUpload() {
	w, filled := j.c.Stderr, j.filled
	if filled.Risks != nil {
		remedy := "Fill a fresh download, and upload it at once"
		if filled.AllowsOnlyChanges {
			remedy = "For a file without that risk, give --write-changes instead of --write"
		}
		fmt.Fprintf(w, "warning: an upload of the whole sheet can %s. %s.\n",
			strings.Join(filled.Risks, ", and "), remedy)
	}
	done := "Written to " + textfmt.Visible(filled.File) + "."
	if filled.Text == nil {
		done = "No file is written."
	}
	switch {
	case len(filled.Changes) > 0:
		fmt.Fprintf(w, "%s\nNext, upload it, %s\n", done, j.howToVerify())
	case attention.NeedsAttention(j.book.Index()).NeedsDownload():
		fmt.Fprintf(w, "%s\n%s\n", done, display.NextDownload)
	case filled.HasDifference(func(d planreport.Difference) bool { return d.CanReplace }),
		filled.HoldsAnybody():
		fmt.Fprintf(w, "%s No cell changes, so there is nothing to upload yet; choose among the commands above.\n",
			done)
	default:
		fmt.Fprintf(w, "%s No cell changes, so there is nothing to upload. To be sure, %s\n", done, j.howToVerify())
	}
}

// defaultFilledName returns the sheet's name with "-changes" or "-filled" before the extension.
func (j *job) defaultFilledName() string {
	suffix := "-filled"
	if j.ctx.Bool("write-changes") {
		suffix = "-changes"
	}
	extension := filepath.Ext(j.sheet)
	stem := strings.TrimSuffix(j.sheet, extension)
	if strings.EqualFold(extension, ".xlsx") { // a workbook is filled as CSV
		extension = ".csv"
	}
	return stem + suffix + extension
}

// writeFilled atomically writes the filled sheet or, if there is nothing to write, removes the outdated one. It touches
// an existing file only if "grades fill" wrote that file from the same output folder, and nobody has edited it since.
func (j *job) writeFilled() error {
	name := j.filled.File
	inputs := outfile.Inputs{j.sheet}
	if err := inputs.Check(name); err != nil {
		return err
	}
	if j.filled.Text == nil {
		if err := j.removeOutdated(inputs, slices.Compact([]string{name, j.defaultFilledName()})); err != nil {
			return err
		}
		j.noteStored(j.book.RememberFilled(j.download, j.filled, config.FindTrack))
		return nil
	}
	if _, err := os.Lstat(name); !errors.Is(err, fs.ErrNotExist) && !j.book.HasWritten(name) {
		return usage.Errorf("%s already exists, and is not as grades fill wrote it from this output folder; "+
			"give another name for the filled sheet, as the last argument", name)
	}
	osfile.RemoveLeftovers(filepath.Dir(name), func(destination string) bool { return destination == filepath.Base(name) })
	return inputs.ReplaceAfter(j.record, name, j.filled.Text, osfile.PrivateMode(filepath.Dir(name)))
}

// record stores the filled grades in the output folder. No file may be uploaded without that, because the next fill
// would take its grades for somebody else's.
func (j *job) record() error {
	err := j.book.RememberFilled(j.download, j.filled, config.FindTrack)
	if err != nil && !errors.As(err, new(*session.ReportsError)) {
		const text = "nothing is written, because the output folder cannot record the grades: %w"
		return exit.ClassError(fmt.Errorf(text, err))
	}
	j.noteStored(err)
	return nil
}

func (j *job) removeOutdated(inputs outfile.Inputs, names []string) error {
	for _, name := range names {
		if _, err := os.Lstat(name); err != nil {
			continue
		}
		if !j.book.HasWritten(name) {
			const text = "warning: %s stays, because it is not as grades fill wrote it from this output folder; " +
				"do not upload it.\n"
			fmt.Fprintf(j.c.Stderr, text, textfmt.Visible(name))
			continue
		}
		if err := inputs.Remove(name); err != nil {
			return err
		}
		fmt.Fprintf(j.c.Stderr, "Removed %s, which is out of date.\n", textfmt.Visible(name))
	}
	return nil
}
