package locate

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"isrgrade/grader/internal/trial"
)

// useAllowlist is called if there is no sandbox. It sets t.isAllowed, so that an edited program is run only if its source shows
// that it cannot reach a file, a process or the network. If even the unedited program fails that check, it leaves t.isAllowed
// unset and returns a note that tells the user why edits were not tried.
func (t *textSource) useAllowlist() (note string) {
	used, ok := t.Program.UsedSources()
	if !ok {
		return tooLargeNote
	}
	guard := t.syntax.Guard()
	if use, found := guard.FirstUse(used); found {
		word := trial.Shortened(strings.ReplaceAll(use.Word, `"`, "'"))
		reason := fmt.Sprintf("without a sandbox, %q on line %d of %s may be unsafe.", word, use.Line, use.File)
		return notTried + reason + allowEditsAdvice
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

// allowed returns the edits that may be run together with base, and marks the others as unusable. A check takes longer than a
// run, so edits of different lines are checked together, and a group is halved if it is refused.
func (t *textSource) allowed(base, edits []edit) []edit {
	if t.isAllowed == nil {
		return edits
	}
	var groups [][]edit
	for _, e := range edits {
		at := slices.IndexFunc(groups, func(group []edit) bool {
			return !slices.ContainsFunc(group, func(other edit) bool { return t.files.overlap(e, other) })
		})
		if at < 0 {
			at, groups = len(groups), append(groups, nil)
		}
		groups[at] = append(groups[at], e)
	}
	for ; len(groups) > 0; groups = groups[1:] {
		switch group := groups[0]; {
		case t.isAllowed(t.files.with(slices.Concat(base, group))):
		case len(group) == 1:
			t.unusable[group[0]] = true
		default:
			groups = append(groups, group[:len(group)/2], group[len(group)/2:])
		}
	}
	return slices.DeleteFunc(slices.Clone(edits), func(e edit) bool { return t.unusable[e] })
}
