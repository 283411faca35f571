package main

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/urfave/cli/v2"

	"isrgrade/cases/gen"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/grader/class"
	"isrgrade/grader/report"
)

// Every command gets its settings from readConfig, so that one assignment gives the same points wherever it is graded.

// configSources says where a command finds its settings if --config is not given. With the zero value, the command
// has only the defaults and its flags.
type configSources struct {
	// near is a file or folder, and is set by the commands for students. Their settings come from the isrgrade.yaml that
	// [config.PublicFileFor] finds for it. If near is in a course folder, that also sets the default dialect.
	near string
	// memory is set by batch. It holds the settings of the last run in the output folder.
	memory *class.Memory
}

// readConfig returns the validated settings of a command. It starts from the defaults of the track, applies at most
// one settings file, and then the flags. A flag changes only its own key.
func readConfig(ctx *cli.Context, from configSources) (config.Config, error) {
	cfg, err := readConfigFile(ctx, from)
	if err != nil {
		return cfg, err
	}
	applyFlags(ctx, &cfg)
	cfg.DefaultDialect = config.DialectOfFolder(from.near)
	_, err = cfg.Validate()
	return cfg, err
}

// readConfigFile returns the defaults, overridden by the one settings file that applies to the command.
func readConfigFile(ctx *cli.Context, from configSources) (config.Config, error) {
	track := ""
	if ctx.IsSet("track") {
		track = cmp.Or(ctx.String("track"), tracks.Default)
	}
	if name := ctx.String("config"); name != "" {
		cfg, err := config.Load(name, track)
		if errors.Is(err, fs.ErrNotExist) {
			err = fmt.Errorf("%w; %s", err, howToRestore(ctx, from.memory))
		}
		return cfg, err
	}
	if from.memory != nil && keepsLastSettings(ctx, from.memory) {
		return reusableLastConfig(ctx.String("output"), from.memory)
	}
	if name := config.PublicFileFor(from.near); name != "" {
		return config.LoadPublic(name, track)
	}
	return config.Load("", track)
}

// howToRestore tells an instructor how to get back the missing file that --config names. A new file from init would
// have another seed, and so other hidden cases.
func howToRestore(ctx *cli.Context, memory *class.Memory) string {
	if memory == nil || memory.Settings() == nil {
		return "if the file is lost, an output folder that was graded with it has its settings: " + restoreCommand("FOLDER", ctx.String("config"))
	}
	return "to write the file again with the settings of the last run: " + restoreCommand(ctx.String("output"), ctx.String("config"))
}

// restoreCommand returns the command line that recreates a lost settings file from the settings that are stored in an output
// folder. The argument out is that folder.
func restoreCommand(out, file string) string {
	return fmt.Sprintf("isrgrade batch --print-config -o %s > %s", report.ShellWord(out), report.ShellWord(file))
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

// namesTrack reports whether a flag or a settings file has chosen the track, so that a command need not guess it.
func namesTrack(ctx *cli.Context, cfg config.Config) bool {
	return ctx.IsSet("track") || slices.Contains(cfg.Named(), "track")
}

// readExercise is like readConfig, but also returns the configured track in its dialect.
func readExercise(ctx *cli.Context, from configSources) (config.Config, *gen.Exercise, error) {
	cfg, err := readConfig(ctx, from)
	if err != nil {
		return cfg, nil, err
	}
	exercise, err := cfg.Exercise()
	return cfg, exercise, err
}
