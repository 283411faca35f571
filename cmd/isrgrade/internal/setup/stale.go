package setup

import (
	"errors"
	"io/fs"
	"slices"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class"
	"isrgrade/internal/osfile"
	"isrgrade/internal/textfmt"
)

// CheckSettingsApplied returns an error if the scores in an output folder are not those that the assignment's settings
// file gives, because it was written or edited after the last batch.
func CheckSettingsApplied(out string) error {
	memory := class.Recall(out)
	last, err := LastConfig(out, memory)
	if err != nil { // The first releases stored no settings.
		return nil
	}
	flags, read := LastFlags(memory), config.Recheck(memory.ConfigFile())
	if read.Path == "" && osfile.IsFile(config.FileName) && !slices.Contains(flags, "config") {
		read = class.ConfigFile{Path: config.FileName, Changed: true}
	}
	if !read.Changed {
		return nil
	}
	file, err := config.Load(read.Path, "")
	if errors.Is(err, fs.ErrPermission) { // A member of a team need not be able to read the seed.
		return nil
	}
	if err == nil && slices.Contains(flags, "track") {
		file, err = file.ForTrack(last.Track)
	}
	if err != nil || file.IsEmpty() {
		return err
	}
	last.Overrides = memory.Overrides()
	keys := slices.DeleteFunc(config.DifferentKeys(last, file, config.AffectsGrades), func(key config.Key) bool {
		return slices.Contains(flags, key.Flag)
	})
	if len(keys) == 0 {
		return nil
	}
	const text = `%s has settings that the scores in %s do not have yet (%s); %s, or with --config "" to keep the scores`
	return usage.Errorf(text, textfmt.Visible(read.Path), out, config.KeyNames(keys), read.BatchAdvice())
}
