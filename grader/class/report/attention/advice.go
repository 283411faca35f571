package attention

import (
	"cmp"
	"fmt"
	"slices"

	"isrgrade/grader/internal/wording"
)

// Lines returns the concern's entries as a report prints them. Entries with the same advice stand together, and the
// advice follows them once, as an entry without an id. A last such entry says who is held.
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
		lines = append(lines, AttentionEntry{Text: shared, NotDismissible: true})
	}
	if text := c.heldText(); text != "" {
		lines = append(lines, AttentionEntry{Text: text, NotDismissible: true})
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
			main.HidesWork = main.HidesWork || e.HidesWork
			main.IsOneOfSeveral = main.IsOneOfSeveral || e.IsOneOfSeveral
			main.WithoutHidden = cmp.Or(main.WithoutHidden, e.WithoutHidden)
			main.WhyHeld = cmp.Or(main.WhyHeld, e.WhyHeld)
			main.Also += wording.JoinWith(": ", "also", concern.Title, e.Reason) + "\n"
			main.NotDismissible = main.NotDismissible && e.NotDismissible
			main.NeedsLateness = main.NeedsLateness || e.NeedsLateness
			main.HasOwnChoices = main.HasOwnChoices || e.HasOwnChoices
			main.Options = slices.Concat(main.Options, e.Options)
			main.ScoreIfUndone = cmp.Or(main.ScoreIfUndone, e.ScoreIfUndone)
			main.Offer = cmp.Or(main.Offer, e.Offer)
			main.CanUndo, main.CanDeduct, main.CanZero = main.CanUndo || e.CanUndo, main.CanDeduct || e.CanDeduct, main.CanZero || e.CanZero
		}
		if len(entries) > 0 {
			list = append(list, Concern{concern.Title, entries})
		}
	}
	return list
}
