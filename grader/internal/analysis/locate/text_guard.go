package locate

import (
	"fmt"
	"maps"
	"strings"

	"isrgrade/grader/internal/trial"
)

// useAllowlist is called if there is no sandbox. It sets t.isAllowed, so that an edited program is run only if its source shows
// that it cannot reach a file, a process or the network. If even the unedited program fails that check, it leaves t.isAllowed
// unset and returns a note that tells the user why edits were not tried.
func (t *textSource) useAllowlist() (note string) {
	syntax, _ := t.Program.EditableSources()
	used, ok := t.Program.UsedSources()
	if !ok {
		return tooLargeNote
	}
	guard := syntax.Guard()
	if use, found := guard.FirstUse(used); found {
		word := trial.Shortened(strings.ReplaceAll(use.Word, `"`, "'"))
		return fmt.Sprintf("Small edits were not tried: without a sandbox, %q on line %d of %s may be unsafe.", word, use.Line, use.File) + allowEditsAdvice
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
