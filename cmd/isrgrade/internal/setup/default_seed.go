package setup

import (
	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/grader/class/session"
	"isrgrade/internal/osfile"
)

// NeedsDefaultSeed reports whether a new output folder or autograder gets [config.Inputs.DefaultSeed]. The flag
// --config turns that off even if it names no file.
func NeedsDefaultSeed(ctx *cli.Context, in config.Inputs) bool {
	return !ctx.IsSet("config") && !in.ChoosesCases()
}

// ChooseSeed returns the default seed of the first of the outputs that has one for the track, and that output's name.
// Otherwise it returns a new seed and "".
func ChooseSeed(outputs []Output, track string) (seed *uint64, source string) {
	for _, output := range outputs {
		if output.hasDefaultSeed && output.Settings.Track == track && !osfile.HasOtherOwner(output.Name) {
			return output.Settings.Suites.Hidden.Seed, output.Name
		}
	}
	return new(config.NewSeed()), ""
}

// HasDefaultSeed reports whether the settings of an output folder's last run have the hidden variations of a seed that
// came from no settings file.
func HasDefaultSeed(state *session.StoredState, last config.Config) bool {
	// A release that stored no flags may not have stored which file it read.
	hidden := last.Suites.Hidden
	return hidden.Vary && hidden.Seed != nil && state.ConfigFile().Path == "" && LastFlags(state) != nil
}
