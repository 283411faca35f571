// Package versioncmd implements "isrgrade version".
package versioncmd

import (
	"fmt"
	"runtime/debug"

	"isrgrade/cmd/isrgrade/internal/console"

	"github.com/urfave/cli/v2"
)

// versionLine returns the version and, if the linker or the go command recorded it, the commit.
func versionLine(revision string, info *debug.BuildInfo) string {
	if revision == "" && info != nil {
		revision = recordedCommit(info)
	}
	if revision == "" {
		return "isrgrade " + console.Version
	}
	return fmt.Sprintf("isrgrade %s (commit %s)", console.Version, revision)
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

// New returns the command.
func New(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:        "version",
		Usage:       "print the version and the commit",
		Description: "Example: isrgrade version",
		Action: func(*cli.Context) error {
			info, _ := debug.ReadBuildInfo()
			_, err := fmt.Fprintln(c.Stdout, versionLine(c.Commit, info))
			return err
		},
	}
}
