package attention

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/internal/wording"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// DecideCommand returns an "isrgrade decide" command line with the given flags, for the students with the given ids in
// the output folder out. Without an id, it returns "".
func DecideCommand(out, flags string, ids ...string) string {
	if len(ids) == 0 {
		return ""
	}
	if out == "" { // the results were copied out of their folder
		return textfmt.Visible(suggest.Example("decide OUTPUT_FOLDER %s %s", ids, suggest.Quoted(flags)))
	}
	words := slices.Concat([]string{out}, ids)
	if slices.ContainsFunc(words, func(word string) bool { return strings.HasPrefix(word, "-") }) {
		return textfmt.Visible(suggest.Command("decide %s -- %s", suggest.Quoted(flags), words))
	}
	return textfmt.Visible(suggest.Command("decide %s %s", words, suggest.Quoted(flags)))
}

// Commands returns two shell commands for the output folder out. The first accepts the concern's entries, which removes them
// from the list. The second undoes the decisions that the entries warn about. Either is "" if it applies to no entry.
func (c Concern) Commands(out string) (accept, undo string) {
	var open, decided []string
	for _, e := range c.Entries {
		if !e.Stays {
			open = textfmt.AppendNew(open, e.ID)
		}
		if e.CanUndo {
			decided = textfmt.AppendNew(decided, e.ID)
		}
	}
	return DecideCommand(out, "--accept", open...), DecideCommand(out, "--undo", decided...)
}

// Lines returns the concern's entries as a report prints them. Entries with the same advice stand together, and the
// advice follows them once, as an entry without an id.
func (c Concern) Lines() []AttentionEntry {
	var lines []AttentionEntry
	for _, group := range groupBy(c.Entries, func(e AttentionEntry) string { return e.Advice }) {
		if len(group) == 1 {
			lines = append(lines, group...)
			continue
		}
		for _, e := range group {
			e.Advice = ""
			e.Text = e.Line()
			lines = append(lines, e)
		}
		shared := fmt.Sprintf("for these %d: %s", len(group), group[0].Advice)
		lines = append(lines, AttentionEntry{Text: shared, Stays: true})
	}
	return lines
}

// groupBy groups the entries that have the same key, in the order of their first members. An entry whose key is the
// zero value stands alone.
func groupBy[K comparable](entries []AttentionEntry, keyOf func(AttentionEntry) K) [][]AttentionEntry {
	var groups [][]AttentionEntry
	var none K
	indexOf := map[K]int{}
	for _, e := range entries {
		key := keyOf(e)
		if _, seen := indexOf[key]; !seen || key == none {
			indexOf[key] = len(groups)
			groups = append(groups, nil)
		}
		groups[indexOf[key]] = append(groups[indexOf[key]], e)
	}
	return groups
}

// ByStudent returns the list with one entry for each student, because one decision answers all of a student's questions.
// That entry stands under the most urgent title, and has the others in its field Also.
func (a Attention) ByStudent() Attention {
	var list Attention
	first := map[string]*AttentionEntry{}
	for _, concern := range a {
		entries := make([]AttentionEntry, 0, len(concern.Entries)) // it never grows, so the pointers stay valid
		for _, e := range concern.Entries {
			main := first[e.ID]
			if main == nil || e.ID == "" {
				entries = append(entries, e)
				first[e.ID] = &entries[len(entries)-1]
				continue
			}
			main.Also += wording.JoinWith(": ", "also", concern.Title, e.Reason) + "\n"
			main.Stays = main.Stays && e.Stays
			main.CanUndo, main.CanDeduct, main.CanZero = main.CanUndo || e.CanUndo, main.CanDeduct || e.CanDeduct, main.CanZero || e.CanZero
		}
		if len(entries) > 0 {
			list = append(list, Concern{concern.Title, entries})
		}
	}
	return list
}

// A Choice is one way to answer the entries of a concern: some words, a command, or both.
type Choice struct{ Text, Command string }

// Choices returns what the instructor can do about the concern's entries, in the output folder out.
func (c Concern) Choices(out string) (all []Choice) {
	var late, missing []string
	for _, e := range c.Entries {
		if e.CanZero {
			missing = append(missing, e.ID)
		}
		if e.CanDeduct {
			late = append(late, e.ID)
		}
	}
	accept, undo := c.Commands(out)
	if accept != "" {
		all = append(all, Choice{"", accept})
	}
	if late != nil {
		all = append(all, Choice{"or, to deduct for example 10 points:", DecideCommand(out, "--deduct 10", late...)})
	}
	if missing != nil {
		const why = "an empty grade may be left out of the course total"
		all = append(all, Choice{Text: "or add --zero-missing to grades fill, to give 0 to " + strings.Join(missing, ", ") + "; " + why})
	}
	if undo != "" {
		all = append(all, Choice{"or, to remove the decision:", undo})
	}
	return all
}
