package gradescmd

import (
	"fmt"
	"io"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/report/attention"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

func verify(c *console.Console, ctx *cli.Context) error {
	j, err := newJob(c, ctx, 0)
	if err != nil {
		return err
	}
	if j.sheet == "" && j.book.IsFromMoodle() {
		return verifyMoodle(c, ctx, j.book)
	}
	if err := j.planSheet(); err != nil {
		return err
	}
	if err := j.checkVerifiable(); err != nil {
		return err
	}
	defer c.DelayExit()() // Ctrl-C waits for this function to return
	j.noteStored(j.book.RememberVerified(j.filled, config.FindTrack))
	display.EditedCSV(c.Stderr, j.book.EditedCSV)
	agrees := false
	err = c.Print(func(out io.Writer) { agrees = display.Verification(out, j.filled, j.book, j.sameSheet) })
	j.printWarnings()
	j.noteKnownFile()
	if agrees && j.book.Folder() != "" && len(attention.NeedsAttention(j.book.Index())) > 0 {
		fmt.Fprintf(c.Stderr, "note: some entries still need your attention; to list them, run: %s\n",
			suggest.Command("decide %s", textfmt.Visible(j.book.Folder())))
	}
	if err == nil && !agrees {
		return exit.ErrNotPassed
	}
	return err
}

// checkVerifiable refuses a file that does not show what the platform has, and an --accept that cannot be stored.
func (j *job) checkVerifiable() error {
	isOwnFile := j.book.IsFilledFile(j.sheet, j.filled.Text, j.filled.HasExportedNumbers)
	switch {
	case isOwnFile && j.filled.IsPlain:
		return usage.Errorf("%s is a list of scores that grades fill wrote, and verify checks only a platform's "+
			"download; to bring the list up to date, run the same grades fill again", j.sheet)
	case isOwnFile:
		const text = "%s is a file that grades fill wrote; " +
			"upload it, download the sheet again, and verify that download"
		return usage.Errorf(text, j.sheet)
	case j.ctx.IsSet("accept") && j.book.Folder() == "":
		const text = "--accept is stored in the output folder, and %s is not in one; give that folder as --results"
		return usage.Errorf(text, j.ctx.String("results"))
	}
	return nil
}

// noteKnownFile says so if the verified sheet may not be a new download.
func (j *job) noteKnownFile() {
	wasFilled := j.book.HasFilled(j.download)
	canFill := j.filled.HasDifference(func(d planreport.Difference) bool { return d.CanWrite })
	var remark string
	switch {
	case wasFilled && canFill:
		remark = "a download that was filled before, so either it is old or the upload changed nothing"
	case !wasFilled && j.book.HasWritten(j.sheet):
		remark = "a file that grades fill wrote; only a fresh download shows what the platform has"
	default:
		return
	}
	fmt.Fprintf(j.c.Stderr, "note: %s is the same as %s\n", textfmt.Visible(j.sheet), remark)
}
