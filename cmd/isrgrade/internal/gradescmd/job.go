package gradescmd

import (
	"errors"
	"fmt"
	"slices"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/sheetroute"
	"isrgrade/grader/class/session"
	"isrgrade/internal/inputfile"
	"isrgrade/internal/osfile"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// A job is one run of "grades fill" or "grades verify".
type job struct {
	c   *console.Console
	ctx *cli.Context

	book     grades.Grades
	sheet    string // the file that --sheet names, or else the remembered one
	download []byte // its content
	filled   sheetroute.Result

	isStored bool // the output folder now remembers the sheet and its flags
}

// newJob reads the results.
func newJob(c *console.Console, ctx *cli.Context, maxArgs int) (*job, error) {
	j := &job{c: c, ctx: ctx, sheet: ctx.String("sheet")}
	if ctx.String("results") == "" || ctx.NArg() > maxArgs {
		return nil, j.askFor("the results and the sheet", "graded")
	}
	var err error
	j.book, err = readResults(ctx.String("results"))
	return j, err
}

// planSheet reads the sheet, and fills or verifies it in memory.
func (j *job) planSheet() error {
	sheet, err := j.readSheet()
	if err != nil {
		return err
	}
	if err := j.findNewWork(); err != nil {
		return err
	}
	if j.filled, err = j.book.FillSheet(sheet, j.options()); err != nil {
		return usage.Wrap(err)
	}
	return j.checkSomeRowMatches()
}

// checkSomeRowMatches refuses a sheet in which no submission has a row. It is probably that of another assignment.
func (j *job) checkSomeRowMatches() error {
	plan := j.filled.Plan
	isMatched := func(it gradeplan.Item) bool { return it.Matched != nil }
	if plan.Doubtful == nil || slices.ContainsFunc(plan.Items, isMatched) {
		return nil
	}
	const advice = "give the sheet of this assignment or, if the submissions have other ids such as GitHub's " +
		"user names, run batch with a --roster that has both (the columns id and github_username)"
	const text = "%s: no row matches any submission, such as %s; %s"
	return usage.Errorf(text, j.sheet, textfmt.Visible(plan.Doubtful[0].Person().Label()), advice)
}

// askFor returns the error for a command that lacks a flag.
func (j *job) askFor(what, results string) error {
	example := suggest.Example("grades %s --results %s --sheet FILE", j.ctx.Command.Name, results)
	return usage.Errorf("give %s, as in: %s", textfmt.Visible(what), textfmt.Visible(example))
}

func readResults(path string) (grades.Grades, error) {
	book, err := setup.ReadGrades(path)
	if errors.As(err, new(*session.ReportsError)) {
		return book, err
	}
	if err != nil {
		return book, usage.Errorf("--results: %w", err)
	}
	return book, setup.CheckSettingsApplied(book.Folder())
}

func (j *job) readSheet() (sheet *sheetroute.Sheet, err error) {
	if j.sheet == "" {
		if j.sheet, err = j.rememberedSheet(); err != nil {
			return nil, err
		}
	}
	if j.download, err = inputfile.Read(j.sheet, collect.MaxSheetSize); err != nil {
		return nil, usage.Errorf("--sheet: %w", err)
	}
	sheet, err = sheetroute.Read(j.sheet, j.download)
	return sheet, usage.Wrap(err)
}

// rememberedSheet returns the file that takes the place of an omitted --sheet.
func (j *job) rememberedSheet() (string, error) {
	paths, results := j.book.LastSheets(), j.ctx.String("results")
	switch {
	case len(paths) == 0 && j.book.IsFromMoodle():
		send := suggest.Command("grades send --results %s", results)
		const text = "give a sheet as --sheet, or send the grades to Moodle without one: %s"
		return "", usage.Errorf(text, textfmt.Visible(send))
	case len(paths) == 0:
		return "", j.askFor("the platform's sheet, or a roster", results)
	case len(paths) > 1:
		return "", j.askFor("the sheet, because "+textfmt.QuoteAll(paths)+" had different students", results)
	case !osfile.Exists(paths[0]):
		return "", j.askFor("a new download, because "+paths[0]+" is gone", results)
	}
	return paths[0], nil
}

func (j *job) options() sheetroute.Options {
	ctx, last := j.ctx, j.book.LastFlags()
	if ctx.IsSet("scale") {
		last.Scale = ctx.Bool("scale")
	}
	if ctx.IsSet("column") && ctx.String("column") == "" {
		last.Column, last.PlainColumn = "", ""
	}
	return sheetroute.Options{
		Choices: choices(ctx), Column: ctx.String("column"), Last: last, OnlyChanges: ctx.Bool("write-changes"),
		WasWritten: j.book.HasFilled(j.download), Age: osfile.Age(j.sheet),
	}
}

func choices(ctx *cli.Context) gradeplan.Choices {
	return gradeplan.Choices{
		Verify: ctx.Command.Name == "verify",
		Scale:  ctx.Bool("scale"), Keep: ctx.Bool("keep"), ZeroMissing: ctx.Bool("zero-missing"),
		Accept: ctx.StringSlice("accept"), Replace: ctx.StringSlice("replace"),
	}
}

// findNewWork looks for work that the last batch did not see. If that fails, it refuses only to give zeros
// and to verify, because the other scores are those of the results either way.
func (j *job) findNewWork() error {
	defer j.c.DelayExit()() // an archive is unpacked into a temporary folder
	own := []string{j.sheet}
	// The folders of old releases have no settings, and neither has a results file that was copied elsewhere.
	if cfg, err := setup.LastConfig(j.book.Folder(), session.LoadState(j.book.Folder())); err == nil {
		own = append(own, cfg.Files()...)
	}
	if err := j.book.FindUngraded(own); err != nil && (j.ctx.Command.Name == "verify" || j.ctx.Bool("zero-missing")) {
		return usage.Wrap(err)
	}
	return nil
}

// noteStored takes the error from recording the sheet in the output folder, and prints it as a note. It does not fail
// the command, because what the command prints is still correct.
func (j *job) noteStored(err error) {
	if err != nil && !errors.As(err, new(*session.ReportsError)) {
		const text = "note: %s; so the output folder does not remember this sheet\n"
		fmt.Fprintf(j.c.Stderr, text, textfmt.Visible(err.Error()))
		return
	}
	if err != nil {
		fmt.Fprintf(j.c.Stderr, "note: %s\n", textfmt.Visible(err.Error()))
	}
	j.isStored = j.book.Folder() != "" && j.filled.Doubts == nil
}

func (j *job) printWarnings() {
	for _, warning := range j.filled.Warnings {
		fmt.Fprintf(j.c.Stderr, "warning: %s.\n", textfmt.Visible(warning))
	}
	if j.filled.Doubts != nil {
		fmt.Fprintf(j.c.Stderr, "warning: %s\n", j.describeDoubts())
	}
}
