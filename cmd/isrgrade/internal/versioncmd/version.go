package main

import (
	"fmt"
	"runtime/debug"

	"github.com/urfave/cli/v2"
)

// commit is the Git commit that the executable was built from, or "". The Makefile sets it with -ldflags=-X, because the go
// command's own record of the commit (-buildvcs) can be turned off.
var commit string

// versionLine returns the version and, if the linker or the go command recorded it, the commit.
func versionLine(revision string, info *debug.BuildInfo) string {
	if revision == "" && info != nil {
		revision = recordedCommit(info)
	}
	if revision == "" {
		return "isrgrade " + version
	}
	return fmt.Sprintf("isrgrade %s (commit %s)", version, revision)
}

// recordedCommit returns the commit that the go command recorded in info, or "". It uses the Makefile's
// format: 12 digits, followed by "-dirty" if there were uncommitted changes.
func recordedCommit(info *debug.BuildInfo) string {
	var revision, suffix string
	for _, setting := range info.Settings {
		switch {
		case setting.Key == "vcs.revision":
			revision = fmt.Sprintf("%.12s", setting.Value)
		case setting.Key == "vcs.modified" && setting.Value == "true":
			suffix = "-dirty"
		}
	}
	if revision == "" {
		return ""
	}
	return revision + suffix
}

func (c *console) versionCommand() *cli.Command {
	return &cli.Command{
		Name:        "version",
		Usage:       "print the version and the commit",
		Description: "Example: isrgrade version",
		Action: func(*cli.Context) error {
			info, _ := debug.ReadBuildInfo()
			_, err := fmt.Fprintln(c.stdout, versionLine(commit, info))
			return err
		},
	}
}

func (c *console) manCommand() *cli.Command {
	return &cli.Command{
		Name:        "man",
		Usage:       "print the manual page",
		Description: "Example: isrgrade man > ~/.local/share/man/man1/isrgrade.1",
		Action: func(ctx *cli.Context) error {
			page, err := ctx.App.ToManWithSection(1) // section 1 is for user commands
			if err != nil {
				return fmt.Errorf("write the manual page: %w", err)
			}
			_, err = fmt.Fprint(c.stdout, page)
			return err
		},
	}
}
