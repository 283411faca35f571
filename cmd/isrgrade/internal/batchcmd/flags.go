package batchcmd

import (
	"slices"

	"isrgrade/cmd/isrgrade/internal/cmdflag"

	"github.com/urfave/cli/v2"
)

func batchFlags() []cli.Flag {
	return slices.Concat(
		cmdflag.Category("Everyday use",
			&cli.StringFlag{Name: "output", Aliases: []string{"o"}, Usage: "write the reports and the run's progress into the folder `OUT`"},
			cmdflag.Config(),
			cmdflag.Toggle("print-config", "print the settings in the format of --config, and exit"),
			&cli.StringFlag{Name: "roster", Usage: "take the students' names from the CSV `FILE` (default: as in the last run)"},
			&cli.StringSliceFlag{Name: "only", Usage: "grade only the submission with this `ID` or name (repeatable)"},
			cmdflag.Toggle("regrade", "grade submissions again even if they already have a result"),
		),
		cmdflag.Category("The exercise and its cases", cmdflag.Exercise()...),
		cmdflag.Category("The reports",
			&cli.StringFlag{Name: "feedback", Usage: "also write feedback.zip, ready to upload to `PLATFORM`: moodle or canvas"},
			cmdflag.Show(),
			cmdflag.Toggle("locate", "find the source lines at which each program is wrong, using the visible cases"),
			&cli.StringFlag{Name: "title", Usage: "`TITLE` of the class on its page (default: as in the last run, or the name of DIR)"},
			cmdflag.Site(),
		),
		cmdflag.Category("Running the programs",
			cmdflag.Timeout(), cmdflag.Fresh(),
			&cli.IntFlag{Name: "jobs", Usage: "grade this `NUMBER` of submissions at the same time", DefaultText: "one per processor"},
			&cli.StringFlag{Name: "shard", Usage: "grade only shard `I/N` of the class, as in 2/4; automatic in Slurm arrays and Kubernetes Indexed Jobs"},
			cmdflag.Confine(), cmdflag.AllowRead(),
		),
	)
}
