package recipe

import (
	"fmt"
	"os"
	"path/filepath"

	"isrgrade/internal/lists"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/refs"
	"isrgrade/runner/toolchain/internal/workspace"
)

// LinkMiscased lets the copy w load the modules that it names in the wrong letter case, as it does on Windows and
// macOS. It returns a note for the student on each. The program of a course folder must run as the course runs it.
func (r Recipe) LinkMiscased(w workspace.Dir) (notes []string) {
	if len(r.Sources) == 0 || r.Language.CompileTogether || r.Language.References.NeedsExactCase {
		return nil
	}
	copied, err := os.OpenRoot(w.Src)
	if err != nil {
		return nil // the build reports this
	}
	defer copied.Close()
	const note = "The program loads %s, but the name is %s. Correct it: Linux needs the exact letter case."
	for _, name := range refs.Referenced(r.SourcePaths(w)[0], w.Src).Miscased {
		notes = lists.AppendNew(notes, fmt.Sprintf(note, name.Written, name.Actual))
		if !r.IsCourseEntryPoint {
			// This fails if the file system ignores letter case, and no link is needed then.
			_ = copied.Symlink(name.Actual, fileinfo.Relative(w.Src, filepath.Join(name.Folder, name.Written)))
		}
	}
	return notes
}
