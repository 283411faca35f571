package attention

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/internal/wording"
	"isrgrade/internal/lists"
)

// DecideCommand returns an "isrgrade decide" command line with the given flags, for the students with the given ids in
// the output folder out. Without an id, it returns "".
func DecideCommand(out, flags string, ids ...string) string {
	if len(ids) == 0 {
		return ""
	}
	words, hasDash := "", false
	for _, word := range slices.Concat([]string{out}, ids) {
		words += " " + wording.ShellWord(wording.Visible(word))
		hasDash = hasDash || strings.HasPrefix(word, "-")
	}
	if hasDash {
		return "isrgrade decide " + flags + " --" + words
	}
	return "isrgrade decide" + words + " " + flags
}

// Commands returns the shell command that settles the entries in the output folder out, and the one that removes the decisions that they
// are about. Either is "" if it applies to no entry.
func (c Concern) Commands(out string) (accept, undo string) {
	var open, decided []string
	for _, e := range c.Entries {
		if !e.Stays {
			open = lists.AppendNew(open, e.ID)
		}
		if e.CanUndo {
			decided = lists.AppendNew(decided, e.ID)
		}
	}
	return DecideCommand(out, "--accept", open...), DecideCommand(out, "--undo", decided...)
}

// Lines returns the entries as a report prints them. What follows the first semicolon of an entry is usually advice. Entries that have the same
// come together, and it follows them once, in a line without an id.
func (c Concern) Lines() []AttentionEntry {
	var groups [][]AttentionEntry
	groupOf := map[string]int{}
	for _, e := range c.Entries {
		_, advice, _ := strings.Cut(e.Text, "; ")
		if _, seen := groupOf[advice]; !seen || advice == "" {
			groupOf[advice], groups = len(groups), append(groups, nil)
		}
		groups[groupOf[advice]] = append(groups[groupOf[advice]], e)
	}
	for i, group := range groups {
		if len(group) == 1 {
			continue
		}
		var advice string
		for k := range group {
			group[k].Text, advice, _ = strings.Cut(group[k].Text, "; ")
		}
		groups[i] = append(group, AttentionEntry{Text: fmt.Sprintf("for these %d: %s", len(group), advice), Stays: true})
	}
	return slices.Concat(groups...)
}
