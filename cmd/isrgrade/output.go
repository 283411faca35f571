package main

import (
	"bufio"
	"bytes"
	"fmt"
	"os"
	"strconv"

	"golang.org/x/term"

	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader"
	"isrgrade/internal/osfile"
)

// columns returns $COLUMNS or the terminal's width, or 0 if neither is known.
func (c *console) columns() int {
	if given, err := strconv.Atoi(os.Getenv("COLUMNS")); err == nil && given > 0 {
		return given
	}
	file, isFile := c.out.(*os.File)
	if !isFile {
		return 0
	}
	width, _, err := term.GetSize(int(file.Fd()))
	if err != nil {
		return 0 // no terminal
	}
	return width
}

// writeResult writes the report atomically to --output, or to standard output.
func (c *console) writeResult(settings checkSettings, result grader.Result) error {
	write := settings.format.write
	if settings.output == "" {
		out := bufio.NewWriter(c.out)
		if err := write(out, result, settings.text); err != nil {
			return fmt.Errorf("write the report: %w", err)
		}
		return flush(out)
	}
	var text bytes.Buffer
	if err := write(&text, result, settings.text); err != nil {
		return fmt.Errorf("write the report: %w", err)
	}
	defer c.cleanup.hold()()
	if err := osfile.WriteFile(settings.output, text.Bytes(), 0o644); err != nil {
		return usage.CannotWrite("--output "+settings.output, err)
	}
	return nil
}
