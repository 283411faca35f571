package gradescmd

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/cmd/isrgrade/internal/moodlelogin"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/platform/moodleroute"
	"isrgrade/grader/class/session"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// A moodleJob is one run of "grades send", or of "grades verify" without a sheet.
type moodleJob struct {
	c   *console.Console
	ctx *cli.Context

	book    grades.Grades
	moodle  *moodleroute.Book
	choices gradeplan.Choices
}

func send(c *console.Console, ctx *cli.Context) error {
	if ctx.String("results") == "" || ctx.NArg() > 0 {
		return usage.Errorf("give the output folder, as in: %s", suggest.Example("grades send --results graded"))
	}
	book, err := readResults(ctx.String("results"))
	if err != nil {
		return err
	}
	j, err := newMoodleJob(c, ctx, book)
	if err != nil {
		return err
	}
	planned, err := j.plan()
	if err != nil {
		return err
	}
	if planned.Surprises != nil {
		return j.reportSurprises(planned)
	}
	if err := c.Print(func(out io.Writer) { display.MoodleChanges(out, planned, j.book, j.command) }); err != nil {
		return err
	}
	if planned.Writes != nil && !j.confirm() {
		return errors.Join(j.remember(planned), exit.ErrNotPassed)
	}
	if err := j.write(planned); err != nil {
		return err
	}
	j.choices.Verify, j.choices.Replace = true, nil
	return j.verify(planned)
}

func verifyMoodle(c *console.Console, ctx *cli.Context, book grades.Grades) error {
	if ctx.IsSet("column") {
		return usage.Errorf("--column is for a sheet; give that as --sheet, or omit --column to read Moodle")
	}
	j, err := newMoodleJob(c, ctx, book)
	if err != nil {
		return err
	}
	return j.verify(moodleroute.Result{})
}

// newMoodleJob logs in, and reads the grades.
func newMoodleJob(c *console.Console, ctx *cli.Context, book grades.Grades) (*moodleJob, error) {
	if book.MoodleAddress() == "" {
		const text = "the results in %s do not come from Moodle's web service. For a sheet, use grades fill. " +
			"For Moodle, run %s, and then batch without a folder of submissions"
		return nil, usage.Errorf(text, textfmt.Visible(ctx.String("results")), suggest.Example("init --moodle ADDRESS"))
	}
	if err := checkAddress(book); err != nil {
		return nil, usage.Wrap(err)
	}
	j := &moodleJob{c: c, ctx: ctx, book: book, choices: choices(ctx)}
	if !ctx.IsSet("scale") {
		j.choices.Scale = book.LastFlags().Scale
	}
	target := moodlelogin.Target{Address: book.MoodleAddress(), Source: book.Folder()}
	login, err := moodlelogin.Open(ctx.Context, c, target)
	if err != nil {
		return nil, err
	}
	j.moodle, err = book.ReadMoodle(ctx.Context, login.Client, config.FindTrack)
	if err != nil {
		return nil, exit.ClassError(moodlelogin.Explain(err))
	}
	if book.Run.Late != nil && j.moodle.Live.GradePenalty == moodle.Yes {
		return nil, moodlelogin.TwoPenalties(cmp.Or(book.Run.Config.Path, config.FileName))
	}
	c.PrintNotes(j.moodle.Live.Notes())
	return j, nil
}

// checkAddress refuses the results of another assignment than their settings file now names.
func checkAddress(book grades.Grades) error {
	file := setup.LastFile(session.LoadState(book.Folder()))
	cfg, _ := config.Load(file.Path, "") // A file that is gone names no assignment.
	address, err := moodle.ParseAddress(cfg.Moodle)
	if err != nil {
		return nil
	}
	return book.Run.CheckMoodle(book.Folder(), address.String())
}

func (j *moodleJob) plan() (moodleroute.Result, error) {
	planned, err := j.moodle.Plan(j.book.Class(), j.book.GradeHistory(), j.choices)
	return planned, exit.ClassError(err)
}

// confirm reports whether the user wants the changes to be sent.
func (j *moodleJob) confirm() bool {
	if j.ctx.Bool("yes") {
		return true
	}
	if !j.c.ReadsTerminal() {
		fmt.Fprintln(j.c.Stderr, "Nothing is sent. Without a terminal, add --yes to send these changes.")
		return false
	}
	answer, _ := j.c.Ask(j.ctx.Context, "Send this to Moodle? [y/N] ") // No answer means no.
	if slices.Contains([]string{"y", "yes"}, strings.ToLower(strings.TrimSpace(answer))) {
		return true
	}
	fmt.Fprintln(j.c.Stderr, "Nothing is sent.")
	return false
}

// write sends the changes. The user may change a score in another terminal, both at the question and during the writes.
func (j *moodleJob) write(planned moodleroute.Result) error {
	if err := j.book.CheckCurrent(); err != nil {
		return exit.ClassError(fmt.Errorf("nothing is sent: %w", err))
	}
	defer j.c.DelayExit()() // An interrupt must not end the process between a write and its record.
	bar := display.NewBatchProgress(j.c.Stderr)
	sent, err := j.moodle.Send(j.ctx.Context, planned, bar.Sent)
	bar.Finish()
	count := textfmt.Plural(sent.Grades, "grade", "grades") + " and " + textfmt.Plural(sent.Pages, "page", "pages")
	if errors.Is(err, moodle.ErrRubric) {
		return usage.Errorf("stopped after %s: %w", count, err)
	}
	if err != nil {
		const text = "stopped after %s, so run the same command to finish: %w"
		return fmt.Errorf(text, count, moodlelogin.Explain(err))
	}
	if planned.Writes == nil {
		return nil
	}
	if err := j.c.Print(func(out io.Writer) { fmt.Fprintf(out, "Sent %s.\n", count) }); err != nil {
		return err
	}
	return exit.ClassError(j.book.CheckCurrent())
}

// verify compares what was last read with the results. The argument listed is the plan that send has printed.
func (j *moodleJob) verify(listed moodleroute.Result) error {
	verified, err := j.plan()
	if err != nil {
		return err
	}
	if err := j.remember(verified); err != nil {
		return err
	}
	if verified.Surprises != nil && listed.Writes != nil { // The rest of the class would bury them.
		return j.reportSurprises(verified)
	}
	err = j.c.Print(func(out io.Writer) { display.MoodleVerification(out, verified, listed, j.book, j.command) })
	if err == nil && !verified.HasArrived() {
		return exit.ErrNotPassed
	}
	return err
}

func (j *moodleJob) reportSurprises(r moodleroute.Result) error {
	err := j.c.Print(func(out io.Writer) { display.MoodleSurprises(out, r, j.book, j.command) })
	return cmp.Or(err, exit.ErrNotPassed)
}

func (j *moodleJob) remember(r moodleroute.Result) error {
	defer j.c.DelayExit()()
	err := j.book.RememberMoodle(j.moodle, r, j.choices, config.FindTrack)
	display.EditedCSV(j.c.Stderr, j.book.EditedCSV)
	if err != nil {
		const text = "the output folder cannot record the grades, so run the command again: %w"
		return exit.ClassError(fmt.Errorf(text, err))
	}
	return nil
}

// command is the [display.GradesCommand] of the job.
func (j *moodleJob) command(step display.Step, flags ...string) string {
	name := "verify"
	if step == display.Write {
		name = "send"
	}
	if step == display.Write && j.choices.ZeroMissing {
		flags = append(flags, "--zero-missing")
	}
	return suggest.Command("grades %s --results %s %s", name, j.ctx.String("results"), flags)
}
