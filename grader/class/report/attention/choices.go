package attention

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"isrgrade/internal/lists"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// A Decide is a command line of "isrgrade decide".
type Decide struct {
	Out       string // the output folder; "" if the results were copied out of it
	IDs       []string
	Flags     []string // quoted for the user's shell
	IsExample bool     // the user must fill in a word first
}

// String returns the command line, or "" if it names no student.
func (d Decide) String() string {
	if len(d.IDs) == 0 {
		return ""
	}
	return d.line()
}

func (d Decide) line() string {
	flags := suggest.Quoted(strings.Join(d.Flags, " "))
	words := slices.Concat([]string{cmp.Or(d.Out, "OUTPUT_FOLDER")}, d.IDs)
	format, args := "decide %s %s", []any{words, flags}
	if slices.ContainsFunc(words, func(word string) bool { return strings.HasPrefix(word, "-") }) {
		format, args = "decide %s -- %s", []any{flags, words}
	}
	if d.IsExample || d.Out == "" {
		return textfmt.Visible(suggest.Example(format, args...))
	}
	return textfmt.Visible(suggest.Command(format, args...))
}

// DecideCommand returns the command line of "isrgrade decide" with the given flags.
func DecideCommand(out, flags string, ids ...string) string {
	return Decide{Out: out, IDs: ids, Flags: []string{flags}}.String()
}

// idsWhere returns the ids of the entries that match, each once.
func (c Concern) idsWhere(matches func(AttentionEntry) bool) (ids []string) {
	for _, e := range c.Entries {
		if matches(e) {
			ids = append(ids, e.ID)
		}
	}
	return lists.Unique(ids)
}

// A Choice is one line about a way to answer the entries of a concern: its effect in words, its command, or both.
type Choice struct{ Text, Command string }

// Choices returns what the instructor can do about the concern's entries, in the output folder out.
func (c Concern) Choices(out string) (all []Choice) {
	all = slices.Concat(c.arrivedWorkChoices(out), c.optionChoices(out))
	offersPointsFirst := c.idsWhere(func(e AttentionEntry) bool { return e.Offer.IsFirst }) != nil
	if offersPointsFirst {
		all = append(all, c.pointsChoice(out, "to")...)
	}
	all = append(all, c.ownAcceptChoices(out)...)
	all = append(all, c.acceptChoices(out)...)
	// Points or a deduction for an unmatched submission would reach no student.
	if c.idsWhere(func(e AttentionEntry) bool { return e.Kind == mayBeStudents }) != nil {
		return all
	}
	if !offersPointsFirst {
		all = append(all, c.pointsChoice(out, "or, to")...)
	}
	// A deduction and points replace each other, so no student is offered both.
	if late := c.idsWhere(func(e AttentionEntry) bool { return e.CanDeduct && e.Offer.Note == "" }); late != nil {
		flags := suggest.ShellWords([]string{"--deduct", examplePenalty, "--note", "Handed in late"})
		command := Decide{Out: out, IDs: late, Flags: flags}
		all = append(all, Choice{"or, to deduct for example " + examplePenalty + " of all points:", command.String()})
	}
	if absent := c.idsWhere(func(e AttentionEntry) bool { return e.CanZero }); absent != nil {
		text := "or add --zero-missing to " + c.gradesCommand() + ", to give 0 to " + strings.Join(absent, ", ")
		all = append(all, Choice{Text: text + "; an empty grade may be left out of the course total"})
	}
	all = append(all, c.undoChoices(out)...)
	if at := slices.IndexFunc(c.Entries, func(e AttentionEntry) bool { return e.WithoutHidden != "" }); at >= 0 {
		all = append(all, hiddenCaseChoices(c.Entries[at].WithoutHidden, c.Entries[at].ConfigFile)...)
	}
	return all
}

// gradesCommand names the command that writes the grades of the concern's class.
func (c Concern) gradesCommand() string {
	if c.Entries[0].IsFromMoodle {
		return "grades send"
	}
	return "grades fill"
}

// undoChoices says how to remove the decisions that the entries are about. Students share a command only if it gives
// them the same score.
func (c Concern) undoChoices(out string) (all []Choice) {
	entries := lists.Filter(c.Entries, func(e AttentionEntry) bool { return e.CanUndo && !e.HidesWork })
	for _, group := range groupBy(entries, func(e AttentionEntry) string { return "of " + e.ScoreIfUndone }) {
		text := "or, to remove the whole decision, with any points or deduction"
		if score := group[0].ScoreIfUndone; score != "" {
			text += ", which gives " + score
		}
		ids := Concern{Entries: group}.idsWhere(func(AttentionEntry) bool { return true })
		all = append(all, Choice{text + ":", DecideCommand(out, "--undo", ids...)})
	}
	return all
}

// ownAcceptChoices says how to accept each entry that must not be accepted along with others. One command for all of a
// student's submissions would choose none, and one for several students may cost one of them an earlier score.
func (c Concern) ownAcceptChoices(out string) (all []Choice) {
	needLateness := c.idsWhere(func(e AttentionEntry) bool { return e.NeedsLateness })
	for _, e := range c.Entries {
		text := "to give " + e.Score + ":"
		if e.IsOneOfSeveral {
			text = fmt.Sprintf("to count only %s, with a score of %s:", textfmt.Visible(e.ID), e.Score)
		}
		if e.IsOneOfSeveral && e.Score != "" || e.HasOwnChoices && !slices.Contains(needLateness, e.ID) {
			all = append(all, Choice{text, DecideCommand(out, "--accept", e.ID)})
		}
	}
	return lists.Unique(all)
}

// acceptChoices says how to accept the entries. Students whose work is hidden by points are not named beside others,
// so that accepting those does not also keep a zero.
func (c Concern) acceptChoices(out string) []Choice {
	hasOwnChoice := map[string]bool{}
	for _, e := range c.Entries {
		hasOwnChoice[e.ID] = hasOwnChoice[e.ID] || e.IsOneOfSeveral || e.NeedsLateness || e.HasOwnChoices
	}
	c.Entries = lists.Filter(c.Entries, func(e AttentionEntry) bool { return !hasOwnChoice[e.ID] })
	hiding := c.idsWhere(func(e AttentionEntry) bool { return e.HidesWork })
	lead := ""
	if hiding != nil && c.idsWhere(func(e AttentionEntry) bool { return !e.HidesWork && !e.NotDismissible }) != nil {
		c.Entries = slices.DeleteFunc(slices.Clone(c.Entries), func(e AttentionEntry) bool { return e.HidesWork })
		lead = "for the others, " // or it would read as a second choice for the same students
	}
	accept := DecideCommand(out, "--accept", c.idsWhere(func(e AttentionEntry) bool { return !e.NotDismissible })...)
	if accept == "" {
		return nil
	}
	return []Choice{{Text: lead + c.effectOfAccepting()}, {Command: accept}} // both can be long
}

// arrivedWorkChoices says how to remove the points that were set for students who have handed in since. It precedes
// the choice to accept, which would keep a zero for work that was never looked at.
func (c Concern) arrivedWorkChoices(out string) (all []Choice) {
	const purpose = "to count the work that has arrived, remove the points that you set"
	if ids := c.idsWhere(func(e AttentionEntry) bool { return e.HidesWork && e.CanUndo }); ids != nil {
		all = append(all, Choice{Text: purpose + ":"}, Choice{Command: DecideCommand(out, "--undo", ids...)})
	}
	return all
}

// maxScoresInChoice is the number of students up to which a choice repeats their scores.
const maxScoresInChoice = 10

// effectOfAccepting says which scores the students keep if their entries are accepted.
func (c Concern) effectOfAccepting() string {
	var scores, byStudent []string
	for _, e := range c.Entries {
		if !e.NotDismissible {
			scores = append(scores, e.Score)
			byStudent = append(byStudent, cmp.Or(e.Score, "none")+" for "+e.ID)
		}
	}
	scores, byStudent = lists.Unique(scores), lists.Unique(byStudent)
	switch {
	case c.Entries[0].Kind == mayBeStudents:
		return "or, to leave it unmatched:"
	case c.Entries[0].Kind == notInSheet && c.Entries[0].Advice != "":
		return "or, to leave it out of the sheet:"
	case len(scores) > 1 && len(byStudent) > maxScoresInChoice:
		return "to keep their scores:"
	case len(scores) > 1:
		return "to keep the scores (" + strings.Join(byStudent, ", ") + "):"
	case scores[0] == "" && (c.Entries[0].Kind == missing || c.Entries[0].Kind == emptyRow):
		return c.effectOfNoGrade()
	case scores[0] == "":
		return "to give no score:"
	}
	return "to keep the score of " + scores[0] + ":"
}

// effectOfNoGrade is [Concern.effectOfAccepting] for students without a submission.
func (c Concern) effectOfNoGrade() string {
	open := c.idsWhere(func(e AttentionEntry) bool { return !e.NotDismissible })
	zeroed := c.idsWhere(func(e AttentionEntry) bool { return !e.NotDismissible && e.CanZero })
	switch len(zeroed) {
	case 0:
		return "to leave the grade as it is:"
	case len(open):
		return "to leave the grade empty (--zero-missing would still fill in 0):"
	}
	return "to leave the grades as they are (--zero-missing would still give 0 to " + strings.Join(zeroed, ", ") + "):"
}

// pointsChoice returns the choice to set points, if an entry offers it. Its text begins with lead.
func (c Concern) pointsChoice(out, lead string) []Choice {
	offered := lists.Filter(c.Entries, func(e AttentionEntry) bool { return e.Offer.Note != "" })
	if len(offered) == 0 {
		return nil
	}
	offer := offered[0].Offer
	ids := c.idsWhere(func(e AttentionEntry) bool { return e.Offer.Note != "" })
	// Between commands for all students, one for only some would read as if the others could not get points.
	others := c.idsWhere(func(e AttentionEntry) bool {
		return e.ID != "" && !e.CanDeduct && !slices.Contains(ids, e.ID)
	})
	differs := func(e AttentionEntry) bool { return e.Problem != offered[0].Problem }
	if others != nil || slices.ContainsFunc(offered, differs) {
		offer, ids = PointsOffer{Note: byHandNote}, []string{"ID"}
	}
	text := lead + " give N points instead:"
	if late := c.idsWhere(func(e AttentionEntry) bool { return e.Offer.ReplacesDeduction }); late != nil {
		text = lead + " give N points instead, which must include any deduction for " +
			strings.Join(late, ", ") + ":"
	}
	flags := suggest.ShellWords([]string{"--points", "N", "--note", offer.Note})
	command := Decide{Out: out, IDs: ids, Flags: flags, IsExample: true}
	return []Choice{{text, command.String()}}
}

// byHandNote begins the note that is suggested together with points.
const byHandNote = "Points set by hand"
