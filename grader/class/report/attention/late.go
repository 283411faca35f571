package attention

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/suggest"
)

// This file has the questions about late work. A late rule leaves only those that it would have to guess.

// lateTopics returns the topics about late work.
func lateTopics() []topic {
	return []topic{
		{kind: "late-in-sheet", ask: askLateInSheet, holds: always,
			title: "work whose lateness in the sheet gives another score than in the last batch"},
		{kind: "late-unclear", ask: askHowLate, holds: always,
			title: "work whose lateness does not tell what the late rule deducts"},
		{kind: "late-replaced", ask: askReplacedByLateWork, holds: always,
			title: "work that is too late for any points, and has replaced a version with a score"},
		{kind: "late-deduction", ask: askStaleDeduction, holds: always,
			title: "deductions that may not suit the lateness"},
		{kind: lateWork, ask: askLate,
			title: "late work; lateness itself costs no points"},
		{kind: "late-penalty", ask: askPenalized,
			title: "late work, from which Moodle's own late penalty deducts points in its gradebook"},
		{kind: "may-be-late", ask: askMayBeLate,
			title: "work whose due date is not known"},
	}
}

// isOpenLateWork reports whether neither a rule nor --late says what the lateness costs.
func (r StudentRecord) isOpenLateWork() bool { return r.terms.Rule == nil && r.decision().Late == nil }

// dependsOnRule reports whether the student has a score that the late rule may change.
func (r StudentRecord) dependsOnRule() bool {
	s := r.program()
	return r.terms.Rule != nil && r.hasProgram() && s.HasScore() && !s.PointsSet && !s.IsLateDecided
}

func askLate(r StudentRecord) []Question {
	l := r.Status.Late
	isFree := r.isOpenLateWork() && l.IsLate() && !l.HasPenalty
	return r.adviseIf(isFree, decision.KeyLate, l.String(), r.canvasWarning())
}

func askPenalized(r StudentRecord) []Question {
	l := r.Status.Late
	return r.askIf(l.IsLate() && l.HasPenalty && r.terms.Rule == nil, decision.KeyLate, l.String())
}

func (r StudentRecord) canvasWarning() string {
	if r.Version.Upload == 0 {
		return ""
	}
	return "a late policy in Canvas would deduct again, on top of any deduction here"
}

// askMayBeLate asks about work that Moodle calls late by the due date of the class, which may not be the student's.
func askMayBeLate(r StudentRecord) []Question {
	l := r.Status.Late
	advice := "look at the override in Moodle before you deduct points"
	if r.isFromMoodle {
		advice = "remove the cause that batch has named, and run it again before you deduct points"
	}
	problem := wording.JoinWith(", ", l.Range(), r.whyNoDueDate())
	return r.adviseIf(r.isOpenLateWork() && l.Max > 0 && !l.IsLate(), decision.KeyLate, problem, advice)
}

// whyNoDueDate says why a student's lateness may be 0, although it has an upper limit.
func (r StudentRecord) whyNoDueDate() string {
	if r.isFromMoodle {
		return "since the student's own due date could not be read"
	}
	return "since an override may switch the due date off"
}

// askHowLate asks about lateness that allows several scores. That includes none at all, if the class has it.
func askHowLate(r StudentRecord) []Question {
	if !r.dependsOnRule() {
		return nil
	}
	s := r.program()
	problem := s.Late.Range()
	switch {
	case !s.Late.IsKnown && r.knowsLateness && s.Score > 0:
		problem = "nothing says whether the graded version is late"
		const advice = "run batch with the submissions and the sheet of the same moment"
		return r.askForLateness(problem, advice)
	case s.ScoreIfLatest == nil:
		return nil
	case s.Late.IsOfGroup:
		problem += ", since the members have different due dates"
	case s.Late.Min == 0:
		problem += ", " + r.whyNoDueDate()
	}
	problem += fmt.Sprintf("; the score may be from %s to %s", s.ScoreIfLatest, s.Score)
	return r.askForLateness(problem, r.canvasWarning())
}

// askForLateness returns a question that only --late, points or other facts end.
func (r StudentRecord) askForLateness(problem, advice string) []Question {
	q := question("", r.message(problem, advice))
	q.NeedsLateness = true
	return []Question{q}
}

// askLateInSheet holds a score if a sheet has shown other lateness than the last run had, such as none. The lateness of
// a newer version says nothing about the graded one.
func askLateInSheet(r StudentRecord) []Question {
	s, shown := r.program(), r.Status.Late
	isNews := shown.IsKnown && (!s.Late.IsKnown || shown.Contradicts(s.Late))
	hasNewer := slices.ContainsFunc(r.Rows, func(row uploaded.Row) bool { return row.Submission.IsNewer })
	if !r.dependsOnRule() || !isNews || hasNewer {
		return nil
	}
	if rule := r.terms.Rule; rule.CostsTheSame(shown.Min, s.Late.Min) && rule.CostsTheSame(shown.Max, s.Late.Min) {
		return nil
	}
	if r.isFromMoodle {
		return r.askForLateness("Moodle now says "+cmp.Or(shown.Range(), "on time"), RunBatch)
	}
	problem := "the sheet says " + cmp.Or(shown.Range(), "on time")
	return r.askForLateness(problem, "run batch with that sheet as --roster")
}

// askReplacedByLateWork offers the score of the newest earlier version that would get points.
func askReplacedByLateWork(r StudentRecord) []Question {
	if !r.dependsOnRule() || r.program().Steps.OfRule().Kind != assessment.TooLate {
		return nil
	}
	for _, version := range slices.Backward(r.earlier) {
		if score := version.Score(r.decision().Deduct, r.terms); score > 0 {
			problem := fmt.Sprintf("%s; the earlier version has %s points", r.program().Late, score)
			q := question(decision.KeyReplacedByLateWork, r.message(problem, ""))
			q.EarlierScore = r.pointsArgument(score)
			return []Question{q}
		}
	}
	return nil
}

// pointsArgument returns a score for --points. Of 100 points, a bare number might be read as one of the sheet's.
func (r StudentRecord) pointsArgument(score result.Points) string {
	if r.terms.Total == 0 {
		return score.String() + "%"
	}
	return score.String()
}

// askStaleDeduction asks about a deduction by hand that the rule would repeat, or that was made for less lateness.
func askStaleDeduction(r StudentRecord) []Question {
	d := r.decision()
	if !d.HasLateDoubt(decision.KeyStaleDeduction) {
		return nil
	}
	problem := d.Does + " before the work was " + r.Status.Late.String()
	applies := r.Status.Late.IsLate()
	if r.terms.Rule != nil {
		step := r.program().Steps.OfRule()
		problem = fmt.Sprintf("%s before there was a late rule, and now also %s", d.Does, step)
		applies = step.From > step.To
	}
	asked := r.askIf(applies, decision.KeyStaleDeduction, problem)
	for i := range asked {
		asked[i].NewDeduction = "N"
		if r.terms.Rule != nil {
			asked[i].NewDeduction = "0"
		}
	}
	return asked
}

// lateChoices returns the commands that end the holds of this file, apart from accepting.
func (c Concern) lateChoices(out string) (all []Choice) {
	offer := func(e AttentionEntry, text string, isExample bool, flags ...string) {
		command := Decide{Out: out, IDs: []string{e.ID}, Flags: suggest.ShellWords(flags), IsExample: isExample}
		all = append(all, Choice{text, command.String()})
	}
	for _, e := range c.Entries {
		if e.NeedsLateness {
			offer(e, "to say how late it counts, such as 0, 36h or 2d:", true, "--late", "TIME")
		}
		if e.EarlierScore != "" {
			const note = "The earlier version counts"
			offer(e, "to count the earlier version:", false, "--points", e.EarlierScore, "--note", note)
		}
		switch e.NewDeduction {
		case "0":
			offer(e, "to leave it to the rule:", false, "--deduct", "0")
		case "N":
			offer(e, "to deduct N points instead:", true, "--undo", "--deduct", "N", "--note", "Handed in late")
		}
	}
	return all
}

// knowsLateness reports whether the platform tells the lateness of any submission.
func (class Index) knowsLateness() bool {
	return slices.ContainsFunc(class.Summaries, func(s Summary) bool { return s.Late.IsKnown })
}

// lateRemarks counts the late students by what the rule deducts, and says if the rule has nothing to work on.
func (class Index) lateRemarks() (remarks []string) {
	if class.Notices.Terms.Rule == nil {
		return nil
	}
	if !class.knowsLateness() {
		remarks = append(remarks, "neither the download nor a roster says who is late, "+
			"so the late rule applies only where you decide with --late")
	}
	counts := map[result.Points]int{}
	tooLate, held := 0, 0
	holds := Holds(class)
	for _, s := range class.Summaries {
		switch step := s.Steps.OfRule(); {
		case s.PointsSet || !s.Late.IsLate() && step.Kind == "":
		case holds[s.ID] != nil:
			held++
		case step.Kind == assessment.TooLate:
			tooLate++
		default:
			counts[step.Size]++
		}
	}
	var parts []string
	for _, size := range slices.Sorted(maps.Keys(counts)) {
		parts = append(parts, fmt.Sprintf("%d with a deduction of %s", counts[size], size))
	}
	if tooLate > 0 {
		parts = append(parts, fmt.Sprintf("%d too late for any points", tooLate))
	}
	if held > 0 {
		parts = append(parts, fmt.Sprintf("%d held", held))
	}
	if parts != nil {
		remarks = append(remarks, "late submissions: "+strings.Join(parts, ", "))
	}
	return remarks
}
