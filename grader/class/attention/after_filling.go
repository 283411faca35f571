package attention

import "slices"

// SplitForFill returns the concerns that "grades fill" prints, which are those about a row or a submission for which it
// has no grade or no cell, and the number of the other entries.
func (a Attention) SplitForFill() (shown Attention, others int) {
	var rest Attention
	for _, concern := range a {
		switch kind := concern.Entries[0].Kind; {
		case kind == "unfilled": // fill has listed these cells itself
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
