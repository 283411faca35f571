// Package mancmd implements "isrgrade man".
package mancmd

import (
	"fmt"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/console"
)

// New returns the command.
func New(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:        "man",
		Usage:       "print the manual page",
		Description: "Example: isrgrade man > ~/.local/share/man/man1/isrgrade.1",
		Action: func(ctx *cli.Context) error {
			page, err := ctx.App.ToManWithSection(1) // section 1 is for user commands
			if err != nil {
				return fmt.Errorf("write the manual page: %w", err)
			}
			_, err = fmt.Fprint(c.Stdout, page)
			return err
		},
	}
}
