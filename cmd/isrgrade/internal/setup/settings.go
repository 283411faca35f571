// Package setup turns the flags and files of a command into its settings, cases and grader.
package setup

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/grader"
	"isrgrade/grader/class"
	"isrgrade/internal/suggest"
)

// VisibleCases returns the track and its visible cases: those that --cases or isrgrade.yaml names, or the built-in ones. It
// prints any remarks on the cases of --cases.
func VisibleCases(c *console.Console, ctx *cli.Context) (*gen.Exercise, []cases.Case, error) {
	cfg, track, err := ReadExercise(ctx, Sources{Near: "."})
	if err != nil {
		return nil, nil, err
	}
	found, err := cfg.Suites.Visible(ctx.Context, track)
	if err != nil || !ctx.IsSet("cases") {
		return track, found, err
	}
	c.PrintNotes(config.Remarks(&track.Track, grader.StageParts(&track.Track, found)))
	return track, found, nil
}

// ConfigName is the instructor's settings file, which init writes.
const ConfigName = "grading.yaml"

// Sources says where a command finds its settings if --config is not given. With the zero value, the command
// has only the defaults and its flags.
type Sources struct {
	// Near is a file or folder, and is set by the commands for students. Their settings come from the isrgrade.yaml that
	// [config.PublicFileFor] finds for it. If Near is in a course folder, that also sets the default dialect.
	Near string
	// Memory is set by batch. It holds the settings of the last run in the output folder.
	Memory *class.Memory
}

// ReadConfig returns the validated settings of a command. It starts from the defaults of the track, applies at most
// one settings file, and then the flags. All commands that grade use it, so that they give the same points.
func ReadConfig(ctx *cli.Context, from Sources) (config.Config, error) {
	cfg, err := ReadConfigFile(ctx, from)
	if err != nil {
		return cfg, err
	}
	if cfg.PublicFile() != "" && ctx.String("cases") != "" {
		cfg.DropAddedCases()
	}
	applyFlags(ctx, &cfg)
	cfg.DefaultDialect = config.DialectOfFolder(from.Near)
	_, err = cfg.Validate()
	return cfg, err
}

// ReadConfigFile returns the defaults, overridden by the one settings file that applies to the command.
func ReadConfigFile(ctx *cli.Context, from Sources) (config.Config, error) {
	track := ""
	if ctx.IsSet("track") {
		track = cmp.Or(ctx.String("track"), tracks.Default)
	}
	if name := ctx.String("config"); name != "" {
		cfg, err := config.Load(name, track)
		if errors.Is(err, fs.ErrNotExist) {
			err = fmt.Errorf("%w; %s", err, howToRestore(ctx, from.Memory))
		}
		return cfg, err
	}
	if from.Memory != nil && KeepsLastSettings(ctx, from.Memory) {
		return reusableLastConfig(ctx.String("output"), from.Memory)
	}
	if name := config.PublicFileFor(from.Near); name != "" {
		return config.LoadPublic(name, track)
	}
	return config.Load("", track)
}

// howToRestore tells an instructor how to get back the missing file that --config names. A new file from init would
// have another seed, and so other hidden cases.
func howToRestore(ctx *cli.Context, memory *class.Memory) string {
	if memory == nil || memory.Settings() == nil {
		return "if the file is lost, an output folder that was graded with it has its settings: " +
			suggest.Example("batch --print-config -o FOLDER > %s", ctx.String("config"))
	}
	return "to write the file again with the settings of the last run: " + RestoreCommand(ctx.String("output"), ctx.String("config"))
}

// RestoreCommand returns the command line that recreates a lost settings file from the settings that are stored in an output
// folder. The argument out is that folder.
func RestoreCommand(out, file string) string {
	return suggest.Command("batch --print-config -o %s > %s", out, file)
}

// applyFlags overrides the configuration with the flags that were given.
func applyFlags(ctx *cli.Context, cfg *config.Config) {
	for _, key := range config.Keys() {
		// The track is chosen before the file is read, because the defaults depend on it.
		if key.Flag == "" || key.Flag == "track" || !ctx.IsSet(key.Flag) {
			continue
		}
		switch field := cfg.Field(key).(type) {
		case *config.Limits:
			field.SetCPU(ctx.Duration(key.Flag))
		case *string:
			*field = ctx.String(key.Flag)
		case *bool:
			*field = ctx.Bool(key.Flag)
		case *int:
			*field = ctx.Int(key.Flag)
		case *uint64:
			*field = ctx.Uint64(key.Flag)
		case **uint64:
			*field = new(ctx.Uint64(key.Flag))
		case *[]string:
			*field = nil
			for _, path := range ctx.StringSlice(key.Flag) {
				if path != "" { // --allow-read "" only clears the paths of the last run
					*field = append(*field, config.Absolute(path))
				}
			}
		}
	}
}

// NamesTrack reports whether a flag or a settings file has chosen the track, so that a command need not guess it.
func NamesTrack(ctx *cli.Context, cfg config.Config) bool {
	return ctx.IsSet("track") || slices.Contains(cfg.Named(), "track")
}

// ReadExercise is like ReadConfig, but also returns the configured track in its dialect.
func ReadExercise(ctx *cli.Context, from Sources) (config.Config, *gen.Exercise, error) {
	cfg, err := ReadConfig(ctx, from)
	if err != nil {
		return cfg, nil, err
	}
	exercise, err := cfg.Exercise()
	return cfg, exercise, err
}
