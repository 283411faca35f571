package initcmd

import (
	"cmp"
	"fmt"
	"io"
	"strconv"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/moodlelogin"
	"isrgrade/cmd/isrgrade/internal/outfile"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// A moodleAssignment is the assignment that --moodle names.
type moodleAssignment struct {
	address moodle.Address
	name    string
	total   result.Total
}

func parseAddress(ctx *cli.Context) (moodle.Address, error) {
	address, err := moodle.ParseAddress(ctx.String("moodle"))
	if err != nil {
		return address, usage.Errorf("--moodle: %w; copy it from the browser", err)
	}
	return address, nil
}

// readAssignment logs in, and checks that the user can give the assignment points.
func readAssignment(c *console.Console, ctx *cli.Context) (moodleAssignment, error) {
	address, err := parseAddress(ctx)
	if err != nil {
		return moodleAssignment{}, err
	}
	session, err := moodlelogin.Open(ctx.Context, c, moodlelogin.Target{Address: address.String()})
	if err != nil {
		return moodleAssignment{}, err
	}
	assignment, err := session.Client.Assignment(ctx.Context, address.Module)
	if err == nil {
		// A student can read the assignment too, but not its grades.
		_, err = session.Client.Grades(ctx.Context, assignment)
	}
	if err := cmp.Or(err, usage.Wrap(assignment.CheckPoints())); err != nil {
		return moodleAssignment{}, moodlelogin.Explain(err)
	}
	total, err := config.ParseTotal(strconv.FormatFloat(assignment.MaxGrade, 'f', -1, 64))
	if err != nil {
		return moodleAssignment{}, usage.Errorf("the maximum grade on Moodle is %w", err)
	}
	return moodleAssignment{address, textfmt.Visible(assignment.Name), total}, nil
}

// print names the assignment, and notes if the settings give it another total.
func (a moodleAssignment) print(c *console.Console, out io.Writer, total result.Total) {
	fmt.Fprintf(out, "On Moodle, the assignment is \"%s\", with %s points.\n", a.name, a.total)
	if total != a.total {
		const text = `%s gives the assignment %s points, and Moodle %s; write "points: %[3]s" into the file, ` +
			"or give grades send --scale."
		c.PrintNotes([]string{fmt.Sprintf(text, config.FileName, total, a.total)})
	}
}

// addMoodle adds the key moodle to the settings of an existing assignment. If they have it already, it only logs in.
func addMoodle(c *console.Console, ctx *cli.Context) error {
	cfg, err := config.Load(config.FileName, "")
	if err != nil {
		return err
	}
	if cfg.IsEmpty() || ctx.IsSet("track") || ctx.IsSet("dialect") || ctx.IsSet("points") {
		const text = "%s already exists and was not changed; --moodle adds its key only to a file that has settings, " +
			"and without other flags"
		return usage.Errorf(text, config.FileName)
	}
	text, err := textWithMoodle(ctx, cfg)
	if err != nil {
		return err
	}
	assignment, err := readAssignment(c, ctx)
	if err != nil {
		return err
	}
	outcome := "names this assignment already"
	if text != nil {
		outcome = "now has the key moodle, and is otherwise unchanged"
		defer c.DelayExit()()
		write := func(w io.Writer) error { _, err := w.Write(text); return err }
		if err := outfile.Rewrite(config.FileName, write); err != nil {
			return usage.CannotWrite(config.FileName, err)
		}
	}
	return c.Print(func(out io.Writer) {
		assignment.print(c, out, cfg.Total())
		fmt.Fprintf(out, "%s %s.\n", config.FileName, outcome)
	})
}

// textWithMoodle returns the new text of the settings file, or nil if it needs no change.
func textWithMoodle(ctx *cli.Context, cfg config.Config) ([]byte, error) {
	address, err := parseAddress(ctx)
	if err != nil {
		return nil, err
	}
	if cfg.Moodle == "" {
		return cfg.WithMoodle(address)
	}
	if has, _ := moodle.ParseAddress(cfg.Moodle); has != address {
		const text = "%s names another assignment, and was not changed; if that is wrong, remove the key, " +
			"and otherwise run isrgrade init in a new folder"
		return nil, usage.Errorf(text, cfg.Where(config.MoodleKey))
	}
	return nil, nil
}
