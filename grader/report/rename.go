package report

import (
	"path/filepath"
	"strings"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// RenameFile returns a copy of the result of a single-file program, with the file's old name replaced. The
// old name must not occur in the result with another meaning. If it has no extension, it may be an ordinary
// word, so messages are left as they are.
func RenameFile(result result.Result, old, name string) result.Result {
	hasExtension := len(filepath.Ext(old)) > len(".")
	renamed := wording.MapStrings(result, func(text string) string {
		if !hasExtension {
			return text
		}
		return strings.ReplaceAll(text, old, wording.Visible(name))
	})
	renamed.GradedFile = name
	for i, location := range result.Locations {
		if location.File == old {
			renamed.Locations[i].File = name
		}
	}
	if result.Build != nil && hasExtension {
		renamed.Build.Command = strings.ReplaceAll(result.Build.Command, old, wording.ShellWord(name))
	}
	return renamed
}
