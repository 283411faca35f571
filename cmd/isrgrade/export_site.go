package main

import (
	"fmt"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/reference"
)

func (c *console) exportSiteCommand() *cli.Command {
	return &cli.Command{
		Name: "site", Usage: "write a static web site with handouts, mistakes, a playground and a quiz", ArgsUsage: "[DIR|FILE.zip]",
		Description: "Open index.html in a browser, or copy the folder to any web server. The site loads " +
			"nothing from other servers.\n\n" +
			"Example: isrgrade export site public",
		Flags: []cli.Flag{dialectFlag()},
		Action: func(ctx *cli.Context) error {
			if name := ctx.String("dialect"); name != "" && name != reference.Handout {
				return usage.Errorf("the site supports only the handouts' format; leave out --dialect")
			}
			place, err := exportPlace(ctx, "isrgrade-site")
			if err != nil {
				return err
			}
			defer c.cleanup.hold()()
			files, err := export.Site(ctx.Context, c.err)
			if err != nil {
				return err
			}
			if err := export.Write(place, files); err != nil {
				return err
			}
			fmt.Fprintf(c.err, "Written to %s; open index.html in it.\n", place)
			return nil
		},
	}
}
