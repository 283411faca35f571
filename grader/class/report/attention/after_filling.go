package attention

import "slices"

// SplitForFill returns the concerns that "grades fill" prints, which are those about a row or a submission for which it
// has no grade or no cell, and the number of the other entries.
func (a Attention) SplitForFill() (shown Attention, others int) {
	var rest Attention
	for _, concern := range a {
		kind := concern.Entries[0].Kind
		if kind == emptyRow {
			concern.Entries = slices.DeleteFunc(slices.Clone(concern.Entries), func(e AttentionEntry) bool {
				return e.IsOfHeld
			})
		}
		switch {
		case kind == "unfilled", len(concern.Entries) == 0: // fill has listed these cells itself, and the held students
		case slices.Contains([]Kind{toUpload, notInSheet, emptyRow, ""}, kind): // a joined entry has no kind
			shown = append(shown, concern)
		default:
			rest = append(rest, concern)
		}
	}
	for _, concern := range rest.ByStudent() {
		others += len(concern.Entries)
	}
	return shown, others
}
