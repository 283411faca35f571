package decide

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/session"
	"isrgrade/grader/internal/wording"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// A student has either points or one deduction. A further deduction may be meant to come on top or to take their place,
// so it is refused, and the instructor gets a command for each meaning.

// wouldReplace reports whether the request's deduction would take the place of points or of another deduction.
func (r Request) wouldReplace(old decision.Adjustment) bool {
	wanted := r.Adjustment
	switch {
	case r.Undo || wanted.Deduct == nil:
		return false
	case old.Points != nil:
		return true
	case old.Deduct == nil || *old.Deduct == 0 || *wanted.Deduct == 0:
		return false
	}
	// The same number of points for another reason may be a second deduction.
	hasOtherReason := wanted.Note != "" && old.Note != "" && wanted.Note != old.Note
	return *wanted.Deduct != *old.Deduct || hasOtherReason
}

// checkDeduction refuses a request that would replace the points or the deduction of one of the students.
func (s decider) checkDeduction(request Request, found []students.Student, u session.Unit) error {
	var refused, others, lines []string
	request.Adjustment = request.Adjustment.In(u.Total)
	for _, student := range found {
		old := s.Store.Commands[student.ID].In(u.Total)
		if !request.wouldReplace(old.Adjustment) {
			others = append(others, student.ID)
			continue
		}
		refused = append(refused, student.Person().Label()+": "+old.Describe())
		meanings := request.meanings(old.Adjustment)
		// Points for other files, such as a zero for missing work, are rarely the score to deduct from.
		if old.Adjustment.Points != nil && old.Facts.Files != s.Store.Shown[student.ID].Files {
			slices.Reverse(meanings)
		}
		for _, meant := range meanings {
			effect := meant.effect
			if score := s.FinalScore(student, meant.decision, s.Previous); score != nil {
				effect += ", which gives " + score.String()
			}
			flags := append([]string{"--undo"}, u.FlagsOf(meant.decision)...)
			lines = append(lines, fmt.Sprintf("for %s, %s: %s", student.ID, effect, s.command(flags, student.ID)))
		}
	}
	if refused == nil {
		return nil
	}
	if others != nil {
		flags := u.FlagsOf(request.Adjustment)
		lines = append(lines, "for the others: "+s.command(flags, others...))
	}
	lines = textfmt.MapStrings(slices.Insert(lines, 0, "nothing is decided; say what you mean:"), textfmt.Visible)
	what := "the deduction would replace the decision for " + strings.Join(refused, "; and for ")
	return &refusal.Error{What: textfmt.Visible(what), Want: strings.Join(lines, "\n  ")}
}

// A meaning is a whole decision that a refused deduction may stand for.
type meaning struct {
	effect   string
	decision decision.Adjustment
}

// meanings returns the deduction on top of the old decision, and in its place. Both keep a chosen program and the note.
func (r Request) meanings(old decision.Adjustment) []meaning {
	if r.ClearNote {
		old.Note = ""
	}
	instead := old.With(r.Adjustment)
	instead.Deduct = r.Adjustment.Deduct // A deduction of 0 is still the flag to give.
	onTop := instead
	onTop.OutOf = cmp.Or(old.OutOf, instead.OutOf)
	if old.Note != r.Adjustment.Note {
		onTop.Note = wording.JoinWith("; ", old.Note, r.Adjustment.Note)
	}
	if old.Points == nil {
		onTop.Deduct = new(*old.Deduct + *r.Adjustment.Deduct)
		return []meaning{{"to deduct both", onTop}, {"to replace the earlier deduction", instead}}
	}
	onTop.Points = new(max(0, *old.Points-*r.Adjustment.Deduct))
	onTop.Deduct = nil
	return []meaning{
		{"to deduct from the points that you set", onTop},
		{"to deduct from the score without those points", instead},
	}
}

// command returns the line of "isrgrade decide" for some students of the session's output folder.
func (s decider) command(flags []string, ids ...string) string {
	return attention.Decide{Out: s.Scope.Out, IDs: ids, Flags: suggest.ShellWords(flags)}.String()
}
