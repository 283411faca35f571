package setup

import (
	"path/filepath"

	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/grader/class/store/folder"
	"isrgrade/internal/osfile"
	"isrgrade/internal/textfmt"
)

// WatchConversion returns a function to call when a command is done with an output folder, or a results file in one.
// It prints a note if the command has converted the folder of an older release, since that locks out colleagues who
// have not upgraded.
func WatchConversion(c *console.Console, out string) (done func()) {
	if osfile.IsFile(out) {
		out = filepath.Dir(out)
	}
	wasOlder := folder.Folder(out).IsOlder()
	return func() {
		if wasOlder && !folder.Folder(out).IsOlder() {
			const text = " is converted to this release's format; older releases now refuse it."
			c.PrintNotes([]string{textfmt.Visible(out) + text})
		}
	}
}
