package exportcmd

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// This file compares the command line of an update with that of the earlier export, so that no setting is lost by accident.

// keptFlags are the flags of an export that an update need not repeat, since grading.yaml has no key for them.
func keptFlags() []string { return []string{"language", "hidden-visibility", "deadline"} }

// restoreKeptFlags sets the kept flags that the command line lacks.
func restoreKeptFlags(ctx *cli.Context, d export.Destination) error {
	for _, name := range keptFlags() {
		if value, had := d.LastFlags()[name]; had && !ctx.IsSet(name) {
			if err := ctx.Set(name, value); err != nil {
				return usage.Wrap(err)
			}
		}
	}
	return nil
}

// flagsToRecord returns the flags that a later update must know of. Students may read the record, so it has "" in place of a
// secret, or of a path outside the current folder.
func flagsToRecord(ctx *cli.Context) map[string]string {
	flags := map[string]string{}
	for _, name := range ctx.LocalFlagNames() {
		value := fmt.Sprint(ctx.Value(name))
		switch {
		case name == "update" || name == "binary" || value == "":
		case name == "hidden" || name == "hidden-seed" || !filepath.IsLocal(value):
			flags[name] = ""
		default:
			flags[name] = value
		}
	}
	if in, err := setup.ReadInputs(ctx, setup.Sources{}); err == nil && in.File != nil && in.File.IsFound() {
		flags["config"] = config.FileName
	}
	return flags
}

// checkNothingForgotten refuses an update that would reset a setting which neither a flag nor the settings file
// mentions. Only a key that was deleted from that file goes back to its default.
func checkNothingForgotten(ctx *cli.Context, d export.Destination) error {
	in, err := setup.ReadInputs(ctx, setup.Sources{})
	if err != nil {
		return err
	}
	if err := cmp.Or(checkTrusted(config.Resolve(in)), checkFileIsMeant(ctx, d, config.Resolve(in))); err != nil {
		return err
	}
	if err := cmp.Or(checkLastFileNotNear(ctx, d, in), checkLastFileExists(d, in)); err != nil {
		return err
	}
	if forgotten := forgottenFlags(d, in); len(forgotten) > 0 {
		return usage.Errorf("%s was exported with --%s, and this update would lose those settings; give them again, as in: %s",
			d.Path, strings.Join(forgotten, " and --"), updateCommand(ctx, d, forgotten))
	}
	// The record may be missing, or another export into the same repository may have written the settings.
	var lost []string
	settings, _ := d.LastSettings()
	keepsSeed := d.DefaultSeed() != nil && in.File == nil
	for _, key := range settings {
		isKept := keepsSeed && (key.Name == manifest.HiddenSeed || key.Name == "suites.hidden.vary")
		if !isKept && (key.Flag == "" || !ctx.IsSet(key.Flag)) {
			lost = append(lost, key.Name)
		}
	}
	isHidden := func(key string) bool { return strings.HasPrefix(key, "suites.hidden.") }
	if filepath.Base(config.Resolve(in).SettingsFile()) == config.PublicName && !in.File.HasHidden() &&
		slices.ContainsFunc(lost, isHidden) {
		return usage.Errorf("%s has hidden cases, which the students' file %s lacks; give your own settings, as in: %s",
			d.Path, config.PublicName, updateCommand(ctx, d, []string{"config"}))
	}
	if len(lost) == 0 || in.File != nil {
		return nil
	}
	return usage.Errorf("%s has settings that this update would lose (%s); give the flags or the file that they came from, as in: %s",
		d.Path, strings.Join(lost, ", "), updateCommand(ctx, d, []string{"config"}))
}

// checkLastFileNotNear refuses an update without settings if the export was made with a file that may be the
// grading.yaml beside it, or one above the current folder. The record has no name for a file in another folder.
func checkLastFileNotNear(ctx *cli.Context, d export.Destination, in config.Inputs) error {
	last, hadFile := d.LastFlags()["config"]
	if !hadFile || !hasNoSettings(ctx, config.Resolve(in)) || last != "" && filepath.Clean(last) != config.FileName {
		return nil
	}
	file := cmp.Or(setup.FileNear(filepath.Join(d.Path, "..")), setup.FileAbove())
	if file == "" {
		return nil
	}
	const text = "%s was exported with a settings file, and %s is not in the current folder, " +
		"so it is used only if you name it\n  to use it: %s"
	use := withFlags(ctx, d.Path, map[string]string{"config": file}, true)
	return usage.Errorf(text, d.Path, textfmt.Visible(file), use)
}

// checkLastFileExists refuses an update without settings if the file that the export was made with is gone. A command
// that names that file would fail.
func checkLastFileExists(d export.Destination, in config.Inputs) error {
	file := d.LastFlags()["config"]
	if in.File != nil || file == "" {
		return nil
	}
	if _, err := os.Stat(file); !errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	const text = "%s was exported with the settings in %s, which is not here, so this update would lose them; " +
		"restore that file, or give its new path with --config"
	return usage.Errorf(text, d.Path, textfmt.Visible(file))
}

// forgottenFlags returns the recorded flags that an update needs and lacks.
func forgottenFlags(d export.Destination, in config.Inputs) (forgotten []string) {
	if _, had := d.LastFlags()["config"]; had && in.File == nil {
		forgotten = append(forgotten, "config")
	}
	cfg := config.Resolve(in)
	settings, areKnown := d.LastSettings()
	for _, key := range config.Keys() {
		_, had := d.LastFlags()[key.Flag]
		wasDefault := areKnown && !slices.ContainsFunc(settings, func(other config.Key) bool { return other.Name == key.Name })
		if had && !wasDefault && cfg.Origin(key.FlagPaths()[0]) < config.FromFile {
			forgotten = append(forgotten, key.Flag)
		}
	}
	return forgotten
}

// checkFileIsMeant refuses an update in which a grading.yaml that was found would change the settings of an export
// that was made without it. The record has only the name of the file, so another exercise means another file.
func checkFileIsMeant(ctx *cli.Context, d export.Destination, cfg config.Config) error {
	exported := d.Settings()
	if !cfg.IsFound() || exported == nil {
		return nil
	}
	lastFile, hadFile := d.LastFlags()["config"]
	keys := d.ChangesBy(cfg, *exported)
	if len(keys) == 0 || filepath.Clean(lastFile) == config.FileName && cfg.Track == exported.Track {
		return nil
	}
	const text = "%s was not exported with this %s, which would change its settings (%s); say which is meant\n" +
		"  to use %[2]s: %[4]s\n  to keep the settings: %s"
	use := withFlags(ctx, d.Path, map[string]string{"config": config.FileName}, true)
	keep := "give --config with the file that it was exported with"
	if !hadFile && d.LastFlags() != nil {
		keep = withFlags(ctx, d.Path, map[string]string{"config": ""}, true)
	}
	return usage.Errorf(text, d.Path, config.FileName, config.KeyNames(keys), use, keep)
}

// updateCommand returns the present command line with the forgotten flags. A word in capitals stands for an unknown value.
func updateCommand(ctx *cli.Context, d export.Destination, forgotten []string) string {
	unknown := map[string]string{"config": "FILE", "cases": "DIR", "hidden": "DIR", "hidden-seed": "SEED", "strict": "true"}
	values := map[string]string{}
	for _, name := range forgotten {
		values[name] = cmp.Or(d.LastFlags()[name], unknown[name], strings.ToUpper(name))
	}
	return withFlags(ctx, d.Path, values, !slices.ContainsFunc(forgotten, func(name string) bool {
		return d.LastFlags()[name] == ""
	}))
}

// withFlags returns the present command line with further flags. It is complete if all their values are real ones.
func withFlags(ctx *cli.Context, destination string, further map[string]string, isComplete bool) string {
	words := cmdflag.Repeated(ctx, further)
	if !isComplete {
		return textfmt.Visible(suggest.Example("export %s %s %s", ctx.Command.Name, words, destination))
	}
	return textfmt.Visible(suggest.Command("export %s %s %s", ctx.Command.Name, words, destination))
}
