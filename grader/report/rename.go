package report

import (
	"path/filepath"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/wording"
)

// RenameFile returns a copy of the result of a single file under another name for that file. The old name
// must not occur in the result with another meaning. If it has no extension, it may be an ordinary word,
// and messages are left as they are.
func RenameFile(result grader.Result, old, name string) grader.Result {
	renamed := wording.MapStrings(result, func(text string) string {
		if len(filepath.Ext(old)) < 2 {
			return text
		}
		return strings.ReplaceAll(text, old, wording.Visible(name))
	})
	renamed.GradedFile = name
	for i, one := range result.Locations {
		if one.File == old {
			renamed.Locations[i].File = name
		}
	}
	if result.Build != nil && len(filepath.Ext(old)) >= 2 {
		renamed.Build.Command = strings.ReplaceAll(result.Build.Command, old, wording.ShellWord(name))
	}
	return renamed
}
