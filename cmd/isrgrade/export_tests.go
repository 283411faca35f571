package main

import (
	"fmt"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/export"
)

func (c *console) exportTestsCommand() *cli.Command {
	return &cli.Command{
		Name: "tests", Usage: "write cases as 1.in, 1.out, 2.in, ...", ArgsUsage: "[DIR|FILE.zip]",
		Description: "In a course folder, the course's own test script can run these files.\n\n" +
			"Example: isrgrade export tests --dialect course tests/99-isrgrade\n" +
			"         isrgrade export tests --cases my-traces tests",
		Flags: []cli.Flag{casesFlag(), trackFlag(), dialectFlag()},
		Action: func(ctx *cli.Context) error {
			place, err := exportPlace(ctx, "isrgrade-tests")
			if err != nil {
				return err
			}
			track, found, err := suiteCases(ctx)
			if err != nil {
				return err
			}
			defer c.cleanup.hold()()
			if err := export.Write(place, export.PairFiles(found)); err != nil {
				return err
			}
			fmt.Fprintf(c.err, "%d tests in the dialect %s are written to %s.\n", len(found), track.DialectName(), place)
			return nil
		},
	}
}
