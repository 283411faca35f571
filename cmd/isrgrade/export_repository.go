package main

import (
	"fmt"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/export"
)

// writeIntoRepository adds the files and this executable to a Git repository.
func (c *console) writeIntoRepository(ctx *cli.Context, dir string, files []export.File) error {
	self, err := c.platformBinary(ctx)
	if err != nil {
		return err
	}
	defer c.cleanup.hold()()
	names, err := export.WriteIntoRepository(dir, append(files, self))
	if err != nil {
		return err
	}
	fmt.Fprintf(c.err, "Written to the repository %s; commit %s.\n", dir, strings.Join(names, " and "))
	return nil
}
