// Package gradescmd implements "isrgrade grades".
package gradescmd

import (
	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/grader/class/grades"
)

// New returns the command.
func New(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:  "grades",
		Usage: "send grades to Moodle or fill in a sheet, and verify them",
		Description: "Example: isrgrade grades send --results graded\n" +
			"         isrgrade grades fill --results graded --sheet grades.csv",
		Subcommands: []*cli.Command{gradesSendCommand(c), gradesFillCommand(c), gradesVerifyCommand(c)},
	}
}

func gradesSendCommand(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:  "send",
		Usage: "write the grades and the students' pages to Moodle",
		Description: "The output folder must come from a batch that has read Moodle; see init --moodle. " +
			"The command shows what would change, asks, writes, and reads the grades back. " +
			"Without a terminal and without --yes, it only shows the changes.\n\n" +
			"A grade that isrgrade did not write is left alone, and listed. So is that of a student who has handed " +
			"in again. If the command is interrupted, run it again to finish.\n\n" +
			"Example: isrgrade grades send --results graded --zero-missing\n\n" +
			"Exit status: 0 if Moodle has the final score of each student whom it lists, 1 if some are unsent or " +
			"differ, 2 for wrong usage, 3 if Moodle cannot be reached.",
		Flags: []cli.Flag{
			&cli.StringFlag{Name: "results", Usage: "the output `FOLDER` of isrgrade batch"},
			cmdflag.Toggle("scale", "convert the points to the assignment's maximum"),
			replaceFlag(), zeroMissingFlag(),
			cmdflag.Toggle("yes", "send without asking"),
		},
		Action: c.Action(inTurn(send)),
	}
}

func replaceFlag() cli.Flag {
	return &cli.StringSliceFlag{
		Name: "replace",
		Usage: "write the final score of the students `ID,...` or of all, " +
			"even over a grade that isrgrade did not write",
	}
}

func zeroMissingFlag() cli.Flag {
	return cmdflag.Toggle("zero-missing", "give 0 to the students who handed in nothing")
}

func gradesFillCommand(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:      "fill",
		Usage:     "fill in a downloaded grade sheet",
		ArgsUsage: "[NEWFILE]",
		Description: "The sheet is Moodle's grading worksheet, or the gradebook of Canvas, Blackboard or " +
			"Brightspace. It may also be a plain roster, which gets a column of scores. Students are " +
			"matched by id, login, email address or Moodle group.\n\n" +
			"By default the command only shows what would change. With --write-changes it saves the changed " +
			"rows as NEWFILE, whose default is the sheet's name with -changes added; upload that file. --write saves the whole " +
			"sheet instead, with -filled added. Both replace only a file that this command wrote, and that nobody has edited.\n\n" +
			"A grade that this command did not write is left alone, and listed. " +
			"The output folder remembers --sheet, --column and --scale.\n\n" +
			"Example: isrgrade grades fill --results graded --sheet grades.csv \\\n" +
			"             --column Replication\n" +
			"         isrgrade grades fill --results graded --write-changes",
		Flags: append(sheetFlags(),
			cmdflag.Toggle("keep", "leave the cells that already have a grade"),
			replaceFlag(), zeroMissingFlag(),
			cmdflag.Toggle("write-changes", "write the rows that change to a new file, to upload to the platform"),
			cmdflag.Toggle("write", "write the whole filled sheet to a new file"),
		),
		Action: c.Action(inTurn(fill)),
	}
}

func gradesVerifyCommand(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:  "verify",
		Usage: "compare Moodle or a fresh download with the final scores",
		Description: "If the last batch has read Moodle, this command reads the grades there, " +
			"unless --sheet is given.\n\n" +
			"After you have uploaded a filled sheet, download the sheet again " +
			"and save it over the last one, or give it as --sheet. The command names " +
			"each student whose cell is not the final score and, with Moodle, who has handed in again. It writes no sheet.\n\n" +
			"No sheet shows work that was handed in to Canvas after you downloaded the submissions, or whether students can see their grades.\n\n" +
			"Example: isrgrade grades verify --results graded\n\n" +
			"Exit status: 0 if every cell is the final score or was accepted, 1 if some differ, 2 for wrong usage.",
		Flags: append(sheetFlags(),
			&cli.StringSliceFlag{Name: "accept", Usage: "the platform is right about the students `ID,...`, until their score or cell changes"},
		),
		Action: c.Action(inTurn(verify)),
	}
}

func sheetFlags() []cli.Flag {
	return []cli.Flag{
		&cli.StringFlag{Name: "results", Usage: "the output folder of isrgrade batch, or the results.json `FILE` in it"},
		&cli.StringFlag{
			Name: "sheet",
			Usage: "the CSV `FILE` downloaded from the platform, or a roster " +
				"(default: the last one, or batch's --roster)",
		},
		&cli.StringFlag{Name: "column", Usage: "the `NAME` of the column of points (needed if several columns could be meant)"},
		cmdflag.Toggle("scale", "convert the points to the sheet's maximum"),
	}
}

// inTurn makes a subcommand wait for any other one that uses the same output folder. Each reads what the folder
// remembers of the platform, and then acts on that.
func inTurn(run func(*console.Console, *cli.Context) error) func(*console.Console, *cli.Context) error {
	return func(c *console.Console, ctx *cli.Context) error {
		results := ctx.String("results")
		unlock, err := grades.Lock(results)
		if err != nil {
			return exit.ClassError(err)
		}
		defer unlock()
		defer setup.WatchConversion(c, results)()
		return run(c, ctx)
	}
}
