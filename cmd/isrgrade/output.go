package main

import (
	"os"
	"strconv"

	"golang.org/x/term"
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
