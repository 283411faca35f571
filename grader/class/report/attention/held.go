package attention

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/class/review/hold"
	"isrgrade/internal/lists"
)

// A Hold is a [hold.Hold] in words, with an entry for each reason.
type Hold []AttentionEntry

// Explain puts a hold into words. It returns nil for nil.
func Explain(reasons hold.Hold) (entries Hold) {
	for _, reason := range reasons {
		topics := allTopics()
		at := slices.IndexFunc(topics, func(t topic) bool { return t.kind == Kind(reason.Kind) })
		entries = append(entries, topics[at].explain(reason).AttentionEntry)
	}
	return entries
}

// Reason says why the student is held, and what to do about it. It is "" for a nil Hold.
func (h Hold) Reason() string {
	var reasons []string
	for _, e := range h {
		reasons = lists.AppendNew(reasons, e.WhyHeld)
	}
	return strings.Join(reasons, "; also: ")
}

// Folder returns the folder or archive that batch must grade to end the hold, or "".
func (h Hold) Folder() (folder string) {
	for _, e := range h {
		folder = cmp.Or(folder, e.Folder)
	}
	return folder
}

// AwaitsDownload reports whether the platform has work that the downloaded submissions lack.
func (h Hold) AwaitsDownload() bool {
	return slices.ContainsFunc(h, func(e AttentionEntry) bool { return e.Kind == newer || e.Kind == notDownloaded })
}

// Choices returns the decisions that end the hold, in the output folder out.
func (h Hold) Choices(out string) []Choice { return Concern{Entries: h}.Choices(out) }

// HasNothingToAccept reports whether the platform shows a submission of a student who has no score. No decision ends
// that hold, but accepting the student's row in the sheet does.
func (h Hold) HasNothingToAccept() bool {
	return slices.ContainsFunc(h, func(e AttentionEntry) bool { return e.Kind == notDownloaded && e.NotDismissible })
}

// Holds returns the hold of each student who has one, by id.
func Holds(class Index) map[string]Hold {
	all := map[string]Hold{}
	for _, r := range class.Records() {
		if reasons := r.Hold(); reasons != nil {
			all[r.ID] = Explain(reasons)
		}
	}
	return all
}

// HoldOf returns the entries of the list that hold a student.
func (a Attention) HoldOf(id string) (entries Hold) {
	for _, concern := range a {
		for _, e := range concern.Entries {
			if e.WhyHeld != "" && (e.ID == id || slices.Contains(e.Others, id)) {
				entries = append(entries, e)
			}
		}
	}
	return entries
}

// heldText says which of the concern's students are held, and what follows from that. It is "" if none is.
func (c Concern) heldText() string {
	held := c.idsWhere(func(e AttentionEntry) bool { return e.WhyHeld != "" })
	if len(held) == 0 {
		return ""
	}
	if len(c.Entries[0].Others) > 0 {
		held = c.Entries[0].Others
	}
	subject, object := "the score of "+held[0]+" is", "it"
	switch {
	case len(held) == 1:
	case len(held) >= len(c.Entries):
		subject, object = fmt.Sprintf("these %d scores are", len(held)), "them"
	default:
		subject, object = "the scores of "+strings.Join(held, ", ")+" are", "them"
	}
	const text = "%s held: %s does not write %s until you have settled this"
	return fmt.Sprintf(text, subject, c.gradesCommand(), object)
}
