package attention

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/internal/suggest"
)

// This file has the questions about late work. A late rule leaves only those that it would have to guess.

// anyNumber is the placeholder, in a printed command, for points that only the instructor can know.
const anyNumber = "N"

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
		{kind: "late-accepted", ask: askStaleAcceptance, holds: always,
			title: "late work that was accepted before there was a late rule"},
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
	isMissing := !s.Late.IsKnown && r.knowsLateness && s.Score > 0
	switch {
	case isMissing && s.Late.IsStated():
		return r.askForLateness(fmt.Sprintf("%q does not say whether the work is late", s.Late.Words), "")
	case isMissing:
		problem = "nothing says whether the graded version is late"
		const advice = "run batch with the submissions and the sheet of the same moment"
		return r.askForLateness(problem, advice)
	case s.ScoreIfLatest == nil:
		return nil
	case s.Late.Words != "":
		problem = fmt.Sprintf("%q cannot be read as a time", s.Late.Words)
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
	hasNewer := r.Rows.MostChanged(r.ID).Submission.IsNewerThan(s.Late.Changes)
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
	s, d := r.program(), r.decision()
	if s.PointsSet || s.Steps.OfRule().Kind != assessment.TooLate {
		return nil
	}
	if d.Late != nil {
		s.Late = late.By(*d.Late)
	}
	for _, version := range slices.Backward(r.earlier) {
		deduct := d.Deduct
		if d.HasLateDoubt(decision.KeyStaleDeduction) && r.terms.Rule.Periods(version.Late.Min) > 0 {
			deduct = nil // It would take the version's lateness twice.
		}
		if score := version.Score(deduct, r.terms); score > 0 {
			has, points := "has", r.pointsArgument(score)
			switch {
			case !version.Late.IsKnown:
				has = "may have been late too, and has at most"
				points = anyNumber
			case !r.terms.Rule.CostsTheSame(version.Late.Min, version.Late.Max):
				has = "was " + version.Late.Range() + " too, and has at most"
				points = anyNumber
			}
			problem := fmt.Sprintf("%s; the earlier version %s %s points", s.Late, has, score)
			q := question(decision.KeyReplacedByLateWork, r.message(problem, ""))
			q.EarlierScore = points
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
	does := decision.Adjustment{Deduct: d.Deduct}.Describe()
	problem := does + " before the work was " + r.Status.Late.String()
	applies := r.Status.Late.IsLate()
	if r.terms.Rule != nil {
		step := r.program().Steps.OfRule()
		problem = fmt.Sprintf("%s before there was a late rule, and now also %s", does, step)
		applies = step.From > step.To
	}
	asked := r.askIf(applies, decision.KeyStaleDeduction, problem)
	for i := range asked {
		asked[i].NewDeduction = anyNumber
		if r.terms.Rule != nil {
			asked[i].NewDeduction = "0"
		}
	}
	return asked
}

// askStaleAcceptance asks about late work that the instructor may have excused, if the rule now lowers its score.
func askStaleAcceptance(r StudentRecord) []Question {
	step := r.program().Steps.OfRule()
	applies := r.decision().HasLateDoubt(decision.KeyStaleAcceptance) && step.From > step.To
	problem := fmt.Sprintf("accepted before there was a late rule, and now %s", step)
	asked := r.askIf(applies, decision.KeyStaleAcceptance, problem)
	for i := range asked {
		asked[i].CanExcuse = true
	}
	return asked
}

// isHeldByRule reports whether a student would still be held without a deduction, or without any decision.
func (c Concern) isHeldByRule(id string) bool {
	return slices.ContainsFunc(c.Entries, func(e AttentionEntry) bool {
		return e.ID == id && (e.NeedsLateness || e.EarlierScore != "")
	})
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
			isExample := e.EarlierScore == anyNumber
			offer(e, "to count the earlier version:", isExample, "--points", e.EarlierScore, "--note", note)
		}
		if e.CanExcuse {
			offer(e, "to excuse the lateness:", false, "--late", "0")
		}
		switch {
		case c.isHeldByRule(e.ID):
		case e.NewDeduction == "0":
			offer(e, "to leave it to the rule:", false, "--deduct", "0")
		case e.NewDeduction == anyNumber:
			offer(e, "to deduct N points instead:", true, "--undo", "--deduct", "N", "--note", "Handed in late")
		}
	}
	return lists.Unique(all)
}

// knowsLateness reports whether the platform tells the lateness of any submission.
func (class Index) knowsLateness() bool {
	return slices.ContainsFunc(class.Summaries, func(s summary.Summary) bool { return s.Late.IsKnown })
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
	tooLate, set, held := 0, 0, 0
	holds := Holds(class)
	for _, s := range class.Summaries {
		switch step := s.Steps.OfRule(); {
		case !s.Late.IsLate() && step.Kind == "":
		case holds[s.ID] != nil:
			held++
		case s.PointsSet:
			set++
		case step.Kind == assessment.TooLate:
			tooLate++
		default:
			counts[step.Size]++
		}
	}
	var parts []string
	for _, size := range slices.Sorted(maps.Keys(counts)) {
		if size == 0 {
			parts = append(parts, fmt.Sprintf("%d without a deduction", counts[size]))
		} else {
			parts = append(parts, fmt.Sprintf("%d with a deduction of %s", counts[size], size))
		}
	}
	if tooLate > 0 {
		parts = append(parts, fmt.Sprintf("%d too late for any points", tooLate))
	}
	if set > 0 {
		parts = append(parts, fmt.Sprintf("%d with points set by hand", set))
	}
	if held > 0 {
		parts = append(parts, fmt.Sprintf("%d held", held))
	}
	if parts != nil {
		remarks = append(remarks, "late submissions: "+strings.Join(parts, ", "))
	}
	return remarks
}
