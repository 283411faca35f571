package locate

import (
	"fmt"
	"maps"
	"strings"

	"isrgrade/grader/internal/trial"
)

// useAllowlist restricts the search to programs that plainly cannot reach a file, a process or the network. If the
// unedited program is not one of them, it returns a note that says why.
func (t *textSource) useAllowlist() (note string) {
	syntax, _ := t.Program.EditableSources()
	used, ok := t.Program.UsedSources()
	if !ok {
		return tooLargeNote
	}
	guard := syntax.Guard()
	if use, found := guard.FirstUse(used); found {
		word := trial.Shortened(strings.ReplaceAll(use.Word, `"`, "'"))
		return fmt.Sprintf("Small edits were not tried: without a sandbox, %q on line %d of %s may be unsafe.", word, use.Line, use.File) + wayForward
	}
	t.isAllowed = func(files map[string]string) bool {
		edited := maps.Clone(used)
		for name := range used {
			if text, isEditable := files[name]; isEditable {
				edited[name] = text
			}
		}
		_, found := guard.FirstUse(edited)
		return !found
	}
	return ""
}
