package report

import (
	"path/filepath"
	"strings"

	"isrgrade/grader/result"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// RenameFile returns a copy of the result of a single-file program in which the file is called name instead of old. It serves
// to show a file under the name that the student gave it. RenameFile replaces old in every string of the result, so old must
// not occur there with another meaning. A name without an extension could be an ordinary word, so in that case only
// GradedFile and the Locations are changed.
func RenameFile(result result.Result, old, name string) result.Result {
	hasExtension := len(filepath.Ext(old)) > len(".")
	renamed := textfmt.MapStrings(result, func(text string) string {
		if !hasExtension {
			return text
		}
		return strings.ReplaceAll(text, old, textfmt.Visible(name))
	})
	renamed.GradedFile = name
	for i, location := range result.Locations {
		if location.File == old {
			renamed.Locations[i].File = name
		}
	}
	if result.Build != nil && hasExtension {
		renamed.Build.Command = strings.ReplaceAll(result.Build.Command,
			suggest.ShellWord(old), suggest.ShellWord(name))
	}
	return renamed
}
