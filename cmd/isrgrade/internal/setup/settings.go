// Package setup turns the flags and files of a command into its settings, cases and grader.
package setup

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"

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

// VisibleCases returns the track and its visible cases: those that --cases or a settings file names, or the built-in
// ones. It prints any remarks on the cases of --cases or --config, which are for their author.
func VisibleCases(c *console.Console, ctx *cli.Context) (*gen.Exercise, []cases.Case, error) {
	cfg, track, err := ReadExercise(c, ctx, Sources{Near: "."})
	if err != nil {
		return nil, nil, err
	}
	found, err := VisibleCasesOf(c, ctx, cfg, track)
	if err == nil {
		NoteHiddenCases(c, cfg)
	}
	return track, found, err
}

// VisibleCasesOf is like [VisibleCases] for settings that have been read. It does not mention the hidden cases.
func VisibleCasesOf(
	c *console.Console, ctx *cli.Context, cfg config.Config, track *gen.Exercise,
) ([]cases.Case, error) {
	public, err := cfg.WithoutHidden()
	if err != nil {
		return nil, err
	}
	found, err := public.Suites.Visible(ctx.Context, track)
	if err != nil {
		return nil, err
	}
	if ctx.IsSet("cases") || ctx.IsSet("config") {
		c.PrintNotes(config.Remarks(&track.Track, grader.StageParts(&track.Track, found)))
	}
	return found, nil
}

// NoteHiddenCases says that a list of cases omits the hidden ones, if the settings have any.
func NoteHiddenCases(c *console.Console, cfg config.Config) {
	if cfg.HasHidden() {
		c.PrintNotes([]string{"the hidden cases are left out."})
	}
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
	// Exported is set by the exports; see [config.Inputs].
	Exported *config.Config
}

// ReadConfig returns the validated settings of a command. All commands that grade use it, so that they give the same points.
func ReadConfig(ctx *cli.Context, from Sources) (config.Config, error) {
	inputs, err := ReadInputs(ctx, from)
	cfg := config.Resolve(inputs) // even after an error, it names the files that must not be overwritten
	if err != nil {
		return cfg, err
	}
	cfg.DefaultDialect = config.DialectOfFolder(from.Near)
	_, err = cfg.Validate()
	return cfg, err
}

// ReadInputs reads the flags and the files from which [config.Resolve] computes the settings.
func ReadInputs(ctx *cli.Context, from Sources) (in config.Inputs, err error) {
	in.Flags, in.Exported = readFlags(ctx), from.Exported
	track, _ := in.Flags["track"].(string) // the defaults depend on it
	if name := ctx.String("config"); name != "" {
		in.File = new(config.Config)
		if *in.File, err = config.Load(name, track); errors.Is(err, fs.ErrNotExist) {
			err = fmt.Errorf("%w; %s", err, howToRestore(name, ctx.String("output"), from.Memory))
		}
	} else if name := config.PublicFileFor(from.Near); name != "" {
		in.File = new(config.Config)
		*in.File, err = config.LoadPublic(name, track)
	} else {
		in.Defaults, err = config.Load("", track)
	}
	if err != nil || from.Memory == nil {
		return in, err
	}
	in.Last = config.LastRun{Title: from.Memory.Title(), Roster: from.Memory.RosterFile(), Overrides: from.Memory.Overrides()}
	if from.Memory.Settings() != nil && !in.StartsOver() { // damaged settings must not stop a run that replaces them
		in.Last.Settings = new(config.Config)
		*in.Last.Settings, err = reusableLastConfig(ctx.String("output"), from.Memory)
	}
	in.Last.Edition = config.StoredEdition(ctx.String("output"), config.Resolve(in))
	return in, err
}

// howToRestore tells an instructor how to get back the missing file that --config names. A new file from init would
// have another seed, and so other hidden cases.
func howToRestore(file, out string, memory *class.Memory) string {
	if memory == nil || memory.Settings() == nil {
		return "if the file is lost, an output folder that was graded with it has its settings: " +
			suggest.Example("batch --print-config -o FOLDER > %s", file)
	}
	return "to write the file again with the settings of the last run: " + RestoreCommand(out, file)
}

// RestoreCommand returns the command line that recreates a lost settings file from the settings that are stored in an output
// folder. The argument out is that folder.
func RestoreCommand(out, file string) string {
	return suggest.Command("batch --print-config -o %s > %s", out, file)
}

// readFlags returns the values of the given flags that are settings.
func readFlags(ctx *cli.Context) map[string]any {
	flags := map[string]any{}
	for _, key := range config.Keys() {
		switch {
		case key.Flag == "" || !ctx.IsSet(key.Flag):
		case key.Flag == "track":
			flags[key.Flag] = cmp.Or(ctx.String(key.Flag), tracks.Default)
		default:
			flags[key.Flag] = flagValue(ctx, key)
		}
	}
	return flags
}

func flagValue(ctx *cli.Context, key config.Key) any {
	switch new(config.Config).Field(key).(type) {
	case *config.Limits:
		return ctx.Duration(key.Flag)
	case *string:
		return ctx.String(key.Flag)
	case *bool:
		return ctx.Bool(key.Flag)
	case *int:
		return ctx.Int(key.Flag)
	case *uint64, **uint64:
		return ctx.Uint64(key.Flag)
	}
	var paths []string
	for _, path := range ctx.StringSlice(key.Flag) {
		if path != "" { // --allow-read "" only clears the paths of the last run
			paths = append(paths, config.Absolute(path))
		}
	}
	return paths
}

// ReadExercise is like ReadConfig, but also returns the configured track in its dialect.
// It calls [WarnOfOtherExercise].
func ReadExercise(c *console.Console, ctx *cli.Context, from Sources) (config.Config, *gen.Exercise, error) {
	cfg, err := ReadConfig(ctx, from)
	if err != nil {
		return cfg, nil, err
	}
	WarnOfOtherExercise(c, ctx, cfg)
	exercise, err := cfg.Exercise()
	return cfg, exercise, err
}
