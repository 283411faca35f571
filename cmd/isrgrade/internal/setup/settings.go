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
	"isrgrade/grader/class/session"
	"isrgrade/internal/osfile"
	"isrgrade/internal/suggest"
)

// VisibleCasesOf returns the cases that --cases or a settings file names, or the built-in ones. It prints any remarks
// on the cases of --cases or grading.yaml, which are for their author.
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
	if ctx.IsSet("cases") || cfg.SettingsFile() != "" {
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

// Sources says where a command finds its settings if --config is not given. With the zero value, it looks only for the
// grading.yaml of the current folder.
type Sources struct {
	// OnlyGiven is set by autograde, which runs among a student's files, and so reads no file that it is not given.
	OnlyGiven bool
	// OnlyPublic is set by check, which takes only the public settings from a grading.yaml that it has found.
	OnlyPublic bool
	// Near is a file or folder, and is set by the commands for students. Their settings come from the isrgrade.yaml that
	// [config.PublicFileFor] finds for it. If Near is in a course folder, that also sets the default dialect.
	Near string
	// State is set by batch. It holds the settings of the last run in the output folder.
	State *session.StoredState
	// Exported is set by the exports; see [config.Inputs].
	Exported *config.Config
}

// ReadConfig returns the validated settings of a command. All commands that grade use it, so that they give the same points.
func ReadConfig(ctx *cli.Context, from Sources) (config.Config, error) {
	inputs, err := ReadInputs(ctx, from)
	if err != nil {
		return config.Resolve(inputs), err // even after an error, it names the files that must not be overwritten
	}
	return Resolve(inputs, from)
}

// Resolve is the second half of [ReadConfig], for a command that also needs the inputs.
func Resolve(inputs config.Inputs, from Sources) (config.Config, error) {
	cfg := config.Resolve(inputs)
	cfg.DefaultDialect = config.DialectOfFolder(from.Near)
	_, err := cfg.Validate()
	return cfg, err
}

// ReadInputs reads the flags and the files from which [config.Resolve] computes the settings.
func ReadInputs(ctx *cli.Context, from Sources) (in config.Inputs, err error) {
	in.Flags, in.Exported = readFlags(ctx), from.Exported
	track, _ := in.Flags["track"].(string) // the defaults depend on it
	if in.File, err = readFile(ctx, from, track); err != nil {
		return in, err
	}
	if in.Defaults, err = config.Load("", track); err != nil || from.State == nil {
		return in, err
	}
	if in.Last, err = readLastRun(ctx.String("output"), from.State, in); err != nil {
		return in, err
	}
	in.Last.Edition = config.StoredEdition(ctx.String("output"), config.Resolve(in))
	return in, nil
}

// readFile returns the value of [config.Inputs.File]. After an error, the result still names the file.
func readFile(ctx *cli.Context, from Sources, track string) (*config.Config, error) {
	var file config.Config
	var err error
	switch given, public := ctx.String("config"), config.PublicFileFor(from.Near); {
	case given != "":
		if file, err = config.Load(given, track); errors.Is(err, fs.ErrNotExist) {
			err = fmt.Errorf("%w; %s", err, howToRestore(given, ctx.String("output"), from.State))
		}
	case public != "":
		file, err = config.LoadPublic(public, track)
		return &file, err
	case mayFindFile(ctx, from):
		file, err = readFoundFile(ctx, from, track)
	}
	if err == nil && file.IsEmpty() {
		return nil, nil
	}
	return &file, err
}

// mayFindFile reports whether the current folder has a grading.yaml that the command reads without being asked to.
func mayFindFile(ctx *cli.Context, from Sources) bool {
	// With an output folder, --print-config shows what that folder has stored. It is the way to restore a lost file.
	printsStored := from.State != nil && from.State.HasRun() && ctx.Bool("print-config")
	takesConfig := ctx.Value("config") != nil
	return takesConfig && !ctx.IsSet("config") && !from.OnlyGiven && !printsStored && osfile.IsFile(config.FileName)
}

func readFoundFile(ctx *cli.Context, from Sources, track string) (config.Config, error) {
	file, err := config.LoadFound(track)
	if errors.Is(err, fs.ErrPermission) {
		return file, fmt.Errorf(`%w; ask its owner to share it, or give --config "" to do without it`, err)
	}
	if err != nil || !from.OnlyPublic {
		return file, err
	}
	return file.PublicPart(readFlags(ctx))
}

// howToRestore tells an instructor how to get back the missing file that --config names. A new file from init would
// have another seed, and so other hidden cases.
func howToRestore(file, out string, state *session.StoredState) string {
	if state == nil || state.Settings() == nil {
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
		case key.Flag == "allow-read":
			flags[key.Flag] = absolutePaths(ctx.StringSlice(key.Flag))
		default:
			flags[key.Flag] = ctx.Value(key.Flag)
		}
	}
	return flags
}

func absolutePaths(given []string) (paths []string) {
	for _, path := range given {
		if path != "" { // --allow-read "" only clears the paths of the last run
			paths = append(paths, config.Absolute(path))
		}
	}
	return paths
}

// ReadExercise is like ReadConfig, but also returns the configured track in its dialect.
func ReadExercise(c *console.Console, ctx *cli.Context, from Sources) (config.Config, *gen.Exercise, error) {
	cfg, err := ReadConfig(ctx, from)
	if err != nil {
		return cfg, nil, err
	}
	NoteOtherTrack(c, cfg)
	exercise, err := cfg.Exercise()
	return cfg, exercise, err
}

// NoteOtherTrack says so if --track has left out a part of the grading.yaml that was found.
func NoteOtherTrack(c *console.Console, cfg config.Config) {
	if note := cfg.OtherTrackNote(); note != "" && cfg.IsFound() {
		c.PrintNotes([]string{note})
	}
}
