package attention

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/class/record/decision"
	"isrgrade/internal/lists"
)

// A Hold is the open entries because of which a score may not be that of the student's newest work. A held score is not
// uploaded, and fails "grades verify". [Conclude] finds the hold, which is nil for a student who is not held.
type Hold []AttentionEntry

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
	for _, r := range Records(class) {
		if hold := Conclude(*r).Hold; hold != nil {
			all[r.ID] = hold
		}
	}
	return all
}

// HoldOf returns the entries of the list that hold a student.
func (a Attention) HoldOf(id string) (hold Hold) {
	for _, concern := range a {
		for _, e := range concern.Entries {
			if e.ID == id && e.WhyHeld != "" {
				hold = append(hold, e)
			}
		}
	}
	return hold
}

// heldText says which of the concern's students are held, and what follows from that. It is "" if none is.
func (c Concern) heldText() string {
	held := c.idsWhere(func(e AttentionEntry) bool { return e.WhyHeld != "" })
	if len(held) == 0 {
		return ""
	}
	subject, object := "the score of "+held[0]+" is", "it"
	switch {
	case len(held) == 1:
	case len(held) == len(c.Entries):
		subject, object = fmt.Sprintf("these %d scores are", len(held)), "them"
	default:
		subject, object = "the scores of "+strings.Join(held, ", ")+" are", "them"
	}
	const text = "%s held: %s does not write %s until you have settled this"
	return fmt.Sprintf(text, subject, c.gradesCommand(), object)
}

// The functions below are the values of [topic.holds].

func always(StudentRecord) bool { return true }

// unlessDecided is for a question about a result. Results that were copied out of their folder have no record of the
// decisions, and only say whether there is a current one.
func unlessDecided(r StudentRecord) bool { return r.Decision != nil || !r.program().IsDecided }

// isForOtherFiles reports whether files have arrived since the instructor set points or the lateness, or chose a
// program. A deduction suits any files.
func isForOtherFiles(r StudentRecord) bool {
	d := r.Decision
	hasOtherFiles := d.Now.Files != "" && d.Now.Files != d.Seen.Files
	hasOtherChoice := d.Now.Files != "" && !d.IsAboutPresentFiles()
	return hasOtherFiles && r.Result != nil && r.Result.PointsSet || hasOtherChoice && d.ChoosesProgram ||
		d.HasLateDoubt(decision.KeyLateOfOtherFiles)
}

// isRolledBack reports whether the graded files are older than those of an earlier run, and no merge has undone that.
func isRolledBack(r StudentRecord) bool {
	return slices.ContainsFunc(r.Entries, func(e decision.Entry) bool {
		return e.Kind == decision.KindRollback && !e.IsReverted
	})
}
