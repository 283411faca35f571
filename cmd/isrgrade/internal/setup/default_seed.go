package setup

import (
	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/grader/class"
)

// NeedsDefaultSeed reports whether a new output folder or autograder gets [config.Inputs.DefaultSeed]. The flag
// --config turns that off even if it names no file.
func NeedsDefaultSeed(ctx *cli.Context, in config.Inputs) bool {
	return !ctx.IsSet("config") && !in.ChoosesCases()
}

// HasDefaultSeed reports whether the settings of an output folder's last run have the hidden variations of a seed that
// came from no settings file.
func HasDefaultSeed(memory *class.Memory, last config.Config) bool {
	// A release that stored no flags may not have stored which file it read.
	return last.Suites.Hidden.Vary && memory.ConfigFile().Path == "" && LastFlags(memory) != nil
}
