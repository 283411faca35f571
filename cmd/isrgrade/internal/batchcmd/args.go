package batchcmd

import (
	"os"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/collect"
	"isrgrade/internal/osfile"
	"isrgrade/internal/suggest"
)

// submissionsFolder returns the folder or archive that the command line names.
func submissionsFolder(c *console.Console, ctx *cli.Context) (string, error) {
	args, hasOutput := cmdflag.ExpandWildcards(ctx.Args().Slice()), ctx.String("output") != ""
	flags := c.Args[1 : len(c.Args)-ctx.NArg()] // with the command's name
	if len(args) == 2 && !hasOutput && mayBeOutput(args[1]) {
		return "", usage.Errorf("2 folders given; the output folder goes after -o: %s",
			suggest.Command("%s %s -o %s", flags, args[0], args[1]))
	}
	if folder, isWhole := cmdflag.WholeFolder(args); isWhole && folder != "." { // as in "batch submissions/*"
		args = []string{folder}
	}
	for _, arg := range args {
		if _, err := os.Stat(arg); err != nil && len(args) > 1 {
			return "", usage.Errorf("unexpected %q: there is no such folder; "+
				"put quotes around a name with spaces, and repeat a flag such as --only for each value", arg)
		}
	}
	if len(args) != 1 {
		return "", usage.Errorf("%d paths given; give one folder with all submissions, as in: %s",
			len(args), suggest.Example("batch submissions -o graded"))
	}
	folder := args[0]
	info, err := os.Stat(folder)
	if err != nil {
		return "", usage.Errorf("read the submissions: %w", err)
	}
	if !info.IsDir() && !collect.IsArchive(folder) {
		return "", usage.Errorf("%s is not a folder or an archive; give the download from the platform, "+
			"or a folder with all submissions", folder)
	}
	if !hasOutput {
		return "", usage.Errorf("no output folder given; add -o, as in: %s", suggest.Command("%s %s -o graded", flags, folder))
	}
	return folder, nil
}

// mayBeOutput reports whether a path is new or an output folder, and so is no second folder of submissions.
func mayBeOutput(path string) bool {
	_, isOutput := collect.OutputFiles(path)
	return !osfile.Exists(path) || isOutput
}
