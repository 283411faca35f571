package exportcmd

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/osfile"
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
	return flags
}

// checkNothingForgotten refuses an update that would reset a setting which neither a flag nor the file of --config mentions.
// Only a key that was deleted from that file goes back to its default.
func checkNothingForgotten(ctx *cli.Context, d export.Destination) error {
	forgotten, err := forgottenFlags(ctx, d)
	if err != nil {
		return err
	}
	if len(forgotten) > 0 {
		return usage.Errorf("%s was exported with --%s, and this update would lose those settings; give them again, as in: %s",
			d.Path, strings.Join(forgotten, " and --"), updateCommand(ctx, d, forgotten))
	}
	// The record may be missing, or another export into the same repository may have written the settings.
	var lost []string
	settings, _ := d.LastSettings()
	for _, key := range settings {
		if key.Flag == "" || !ctx.IsSet(key.Flag) {
			lost = append(lost, key.Name)
		}
	}
	isHidden := func(key string) bool { return strings.HasPrefix(key, "suites.hidden.") }
	in, _ := setup.ReadInputs(ctx, setup.Sources{}) // forgottenFlags has reported any error
	if filepath.Base(config.Resolve(in).GivenFile()) == config.PublicName && !in.File.HasHidden() && slices.ContainsFunc(lost, isHidden) {
		return usage.Errorf("%s has hidden cases, which the students' file %s lacks; give your own settings, as in: %s",
			d.Path, config.PublicName, updateCommand(ctx, d, []string{"config"}))
	}
	if len(lost) == 0 || in.File != nil {
		return nil
	}
	return usage.Errorf("%s has settings that this update would lose (%s); give the flags or the file that they came from, as in: %s",
		d.Path, strings.Join(lost, ", "), updateCommand(ctx, d, []string{"config"}))
}

// forgottenFlags returns the recorded flags that an update needs and lacks.
func forgottenFlags(ctx *cli.Context, d export.Destination) (forgotten []string, err error) {
	in, err := setup.ReadInputs(ctx, setup.Sources{})
	if err != nil {
		return nil, err
	}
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
	return forgotten, nil
}

// updateCommand returns the present command line with the forgotten flags. A word in capitals stands for an unknown value.
func updateCommand(ctx *cli.Context, d export.Destination, forgotten []string) string {
	unknown := map[string]string{"config": "FILE", "cases": "DIR", "hidden": "DIR", "hidden-seed": "SEED", "strict": "true"}
	if osfile.IsFile(setup.ConfigName) {
		unknown["config"] = setup.ConfigName
	}
	values := map[string]string{}
	for _, name := range ctx.LocalFlagNames() {
		values[name] = fmt.Sprint(ctx.Value(name))
	}
	for _, name := range forgotten {
		values[name] = cmp.Or(d.LastFlags()[name], unknown[name], strings.ToUpper(name))
	}
	words := []string{ctx.Command.Name}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		switch value := values[name]; value {
		case "true":
			words = append(words, "--"+name)
		case "false":
			words = append(words, "--"+name+"=false")
		default:
			words = append(words, "--"+name, value)
		}
	}
	if slices.ContainsFunc(forgotten, func(name string) bool { return d.LastFlags()[name] == "" }) {
		return textfmt.Visible(suggest.Example("export %s %s", words, d.Path))
	}
	return textfmt.Visible(suggest.Command("export %s %s", words, d.Path))
}
