package main

import (
	"slices"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
)

func batchFlags() []cli.Flag {
	return slices.Concat(
		flagsFor("Everyday use",
			&cli.StringFlag{Name: "output", Aliases: []string{"o"}, Usage: "write the reports and the run's progress into the folder `OUT`"},
			configFlag(),
			toggle("print-config", "print the settings in the format of --config, and exit"),
			&cli.StringFlag{Name: "roster", Usage: "take the students' names from the CSV `FILE` (default: as in the last run)"},
			&cli.StringSliceFlag{Name: "only", Usage: "grade only the submission with this `ID` or name (repeatable)"},
			toggle("regrade", "grade submissions again even if they already have a result"),
		),
		flagsFor("The exercise and its cases",
			trackFlag(), dialectFlag(),
			&cli.Uint64Flag{Name: "hidden-seed", Usage: "add hidden cases generated from this `SEED`; those of isrgrade init are fairer", DefaultText: "none"},
			&cli.StringFlag{Name: "hidden", Usage: "add the trace files in `DIR` as hidden cases"},
			randomFlag(),
			&cli.Uint64Flag{Name: "seed", Value: config.DefaultSeed, Usage: "`SEED` of the random cases"},
			casesFlag(), strictFlag(),
		),
		flagsFor("The reports",
			&cli.StringFlag{Name: "feedback", Usage: "also write feedback.zip, ready to upload to `PLATFORM`: moodle or canvas"},
			&cli.StringFlag{Name: "show", Value: string(config.DefaultShow), Usage: "`WHAT` students see of hidden cases: full, actual, hint or none"},
			toggle("locate", "find the source lines at which each program is wrong, using the visible cases"),
			&cli.StringFlag{Name: "title", Usage: "`TITLE` of the class on its page (default: as in the last run, or the name of DIR)"},
			siteFlag(),
		),
		flagsFor("Running the programs",
			timeoutFlag(), freshFlag(),
			&cli.IntFlag{Name: "jobs", Usage: "grade this `NUMBER` of submissions at the same time", DefaultText: "one per processor"},
			&cli.StringFlag{Name: "shard", Usage: "grade only shard `I/N` of the class, as in 2/4; automatic in Slurm arrays and Kubernetes Indexed Jobs"},
			confineFlag(), allowReadFlag(),
		),
	)
}

// suiteFlags returns the flags that autograde and the exports of autograders share with batch: --show, and the flags that
// say how to grade. They are returned without the categories that batch's help sorts them
// into.
func suiteFlags() []cli.Flag {
	return slices.DeleteFunc(flagsFor("", batchFlags()...), func(flag cli.Flag) bool {
		name := flag.Names()[0]
		return name != "show" && !isGradingFlag(name)
	})
}
