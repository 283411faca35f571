package rootcmd

import (
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/osfile"
	"isrgrade/internal/suggest"
	"isrgrade/reference"
	"isrgrade/runner/toolchain"
)

// joinCaseFiles undoes a wildcard after a flag that takes a folder of cases: "--cases tests/*" means "--cases tests".
// It returns an error if several cases follow the flag, but not a whole folder.
func joinCaseFiles(args []string) ([]string, error) {
	caseName := regexp.MustCompile(`\.(trace|in|out|ans|txt|md)$|^\d-[a-z-]+$`) // such as 1.in, or the stage 3-shrink
	isCase := func(arg string) bool {
		if !caseName.MatchString(filepath.Base(arg)) || strings.HasPrefix(arg, "-") {
			return false
		}
		return !osfile.IsFile(arg) || len(toolchain.Programs(arg)) == 0 // a.out is a program
	}
	for at := 0; at < len(args) && args[at] != "--"; at++ {
		if args[at] != "--cases" && args[at] != "--hidden" {
			continue
		}
		end := at + 1
		for end < len(args) && isCase(args[end]) && filepath.Dir(args[end]) == filepath.Dir(args[at+1]) {
			end++
		}
		files := cmdflag.ExpandWildcards(args[at+1 : end])
		if folder, isWhole := cmdflag.WholeFolder(files); isWhole {
			args = slices.Concat(args[:at+1], []string{folder}, args[end:])
		} else if len(files) > 1 && osfile.IsFile(files[1]) {
			return nil, usage.Errorf("%s takes one file or folder, but %d files follow it; "+
				"put them into a folder of their own, and give that", args[at], len(files))
		}
	}
	return args, nil
}

// withListing adds to an action's error about an unknown name the command that lists the names of the same exercise.
func withListing(action cli.ActionFunc) cli.ActionFunc {
	return func(ctx *cli.Context) error {
		err := action(ctx)
		flags := cmdflag.Given(ctx, "config", "track", "dialect")
		switch {
		case errors.As(err, new(reference.UnknownMistakeError)):
			return fmt.Errorf("%w; `%s` lists all", err, suggest.Command("mistakes %s", flags))
		case errors.Is(err, config.ErrNoCase) && slices.ContainsFunc(ctx.StringSlice("case"), osfile.IsFile):
			return fmt.Errorf("%w; give a file with --cases, not --case", err)
		case errors.Is(err, config.ErrNoCase) && !ctx.IsSet("config"):
			return fmt.Errorf("%w; `%s` lists all", err, suggest.Command("cases %s %s", flags, cmdflag.Given(ctx, "cases")))
		default:
			return err
		}
	}
}
