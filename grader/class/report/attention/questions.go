package attention

import (
	"cmp"
	"fmt"
	"path"
	"slices"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/internal/intake/downloadname"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// This file has the functions that find the questions of each topic.

func question(key string, m decision.Message) Question {
	return Question{key: key, Message: m}
}

// askIf returns one question if it applies, and the student has a program.
func (r StudentRecord) askIf(applies bool, key, problem string) []Question {
	return r.adviseIf(applies, key, problem, "")
}

// adviseIf is like askIf, for a question with advice.
func (r StudentRecord) adviseIf(applies bool, key, problem, advice string) []Question {
	if !applies || !r.HasProgram() {
		return nil
	}
	return []Question{question(key, r.message(problem, advice))}
}

func askAbout(person *students.Person, key string) []Question {
	if person == nil {
		return nil
	}
	return []Question{question(key, decision.About(*person, ""))}
}

// warn returns one question if there is a warning about the student's program.
func (r StudentRecord) warn(key, warning string) []Question {
	return r.askIf(warning != "", key, warning)
}

func askOtherTrack(r StudentRecord) []Question {
	return r.warn("another exercise", r.Program().OtherTrack)
}
func askOtherDialect(r StudentRecord) []Question {
	return r.warn("another dialect", r.Program().OtherDialect)
}
func askJudgeError(r StudentRecord) []Question {
	return r.askIf(!r.Program().HasScore(), "", r.Program().Cause)
}
func askOtherCases(r StudentRecord) []Question { return r.askIf(r.IsOnOtherCases, "other cases", "") }
func askFlaky(r StudentRecord) []Question      { return r.askIf(r.Program().Flaky, "flaky", "") }
func askUngraded(r StudentRecord) []Question   { return askAbout(r.Ungraded, "") }

func askNotInRoster(r StudentRecord) []Question {
	if r.CopyOf != "" {
		const note = "it may be from %s; to make it count, save it in place of that submission, and run batch"
		r.NotInRoster = &students.Person{ID: r.ID, Note: fmt.Sprintf(note, r.CopyOf)}
	}
	return askAbout(r.NotInRoster, decision.KeyNotInRoster)
}

// askWhose takes the place of askNotInRoster, whose key it shares, if something hints at a student.
func askWhose(r StudentRecord) []Question {
	if r.CopyOf == "" && (r.NotInRoster == nil || r.NotInRoster.Note == "") {
		return nil
	}
	return askNotInRoster(r)
}

func askCrashes(r StudentRecord) []Question {
	return r.warnUnlessLow(decision.KeyCrashes, r.Program().Crashes)
}
func askHangs(r StudentRecord) []Question {
	return r.warnUnlessLow(decision.KeyHangs, r.Program().Hangs)
}

// warnUnlessLow is like warn, but leaves out a low score, which has its own entry.
func (r StudentRecord) warnUnlessLow(key, warning string) []Question {
	return r.askIf(warning != "" && !isLow(r.Program()), key, warning)
}

// askHiddenGap leaves out a program whose cases fail by faults of output, if the output penalty covers those.
func askHiddenGap(r StudentRecord) []Question {
	s := r.Program()
	return r.askIf(s.HiddenGap != "" && !isCoveredByPenalty(s), decision.KeyHiddenCases, s.HiddenGap)
}

func askNoWork(r StudentRecord) []Question {
	problem := "it prints what the starter prints, and has " + r.Program().Score.String() + " points"
	return r.withLateWork(r.askIf(r.Program().Starter, "no work", problem))
}

func askDefaultGroup(r StudentRecord) []Question {
	const problem = "every student without a group gets these points, even one who took no part"
	return r.askIf(downloadname.IsDefaultGroup(path.Base(r.Program().Program)), "default group", problem)
}

func askUnscoredTrace(r StudentRecord) []Question {
	// The question about edited cases is more specific.
	s := r.Program()
	all := r.askIf(s.FailsUnscored && s.EditedCases == "", "fails a further trace", s.FirstFinding)
	if all != nil && s.HiddenCases == 0 {
		all[0].WithoutHidden = s.Track
	}
	return all
}

func askUnusedDecision(r StudentRecord) []Question {
	return askAbout(r.UnusedDecision, "no effect"+decision.KeyDetail+"no submission")
}

func ofKind(kind decision.EntryKind) func(StudentRecord) []Question {
	return func(r StudentRecord) (all []Question) {
		for _, e := range r.EntriesOf(kind) {
			q := question(e.Key(), e.Message)
			q.CanZero = e.CanZero
			all = append(all, q)
		}
		return all
	}
}

func askConflict(r StudentRecord) (all []Question) {
	for _, e := range r.EntriesOf(decision.KindConflict) {
		all = append(all, question(e.Key(), r.message(e.Detail, "")))
	}
	return all
}

func askDraft(r StudentRecord) []Question { return r.askIf(r.Status.Draft, decision.KeyDraft, "") }

func askMissing(r StudentRecord) []Question {
	if r.Missing == nil {
		return nil
	}
	// A sheet's entry says more than the roster's, and a zero or an accepted row shows that the instructor knows.
	isKnown := ofKind(decision.KindNoSubmission)(r) != nil || len(r.Rows) == 1 && r.Rows[0].Grade.IsZero()
	if r.isHandedIn() { // those may be from before the student handed in
		isKnown = slices.ContainsFunc(r.Entries, func(e decision.Entry) bool {
			return e.Kind == decision.KindNoSubmission && e.NotDismissible
		})
	}
	isKnown = isKnown || len(r.Rows) == 1 && r.Rows[0].Accepted != nil
	if isKnown && r.Missing.Note == "" && r.Result == nil {
		return nil
	}
	// A note means that the student handed in something other than a file, such as typed text. It becomes part of the key,
	// so that a decision about a plain missing submission does not settle this entry.
	asked := askAbout(r.Missing, decision.Entry{Kind: decision.KindNoSubmission, Detail: r.Missing.Note}.Key())
	if r.WithoutZero != nil {
		asked[0].Problem = cmp.Or(asked[0].Problem, r.WithoutZero.Note)
	}
	if r.Missing.Note == "" && r.isHandedIn() {
		asked[0].Problem = "the worksheet shows a submission"
		asked[0].Advice = uploaded.DownloadAgain
	}
	return asked
}

// lowPercent is the share of the points below which every score is listed.
const lowPercent = 30

func isLow(s summary.Summary) bool { return 100*s.Measured() < lowPercent*s.MaxScore }

// askLowScore leaves out the starter, which has its own entry, and points that replace a low score other than a zero.
func askLowScore(r StudentRecord) []Question {
	s := r.Program()
	switch {
	case s.Verdict == result.JudgeError || s.Starter:
		return nil
	case s.Measured() == 0 && (s.Cause != "" || s.Verdict == result.CompileFailed):
		return r.withLateWork(r.askForPoints(decision.KeyZero, cmp.Or(s.CostlyFault.Evidence, s.IfFixed, s.Cause)))
	case isLow(s) && s.Measured() > 0 && !s.PointsSet:
		problem := s.FirstFinding
		if s.Score == s.Measured() {
			problem = wording.JoinWith(": ", s.Score.String()+" points", problem)
		}
		return r.withLateWork(r.askForPoints(lowScoreKey(s), cmp.Or(s.CostlyFault.Evidence, problem)))
	}
	return r.askIf(s.Cause != "", decision.KeyZeroByDeduction, s.Cause)
}

// askCostlyFault leaves out a low score, which has its own entry, and points that the instructor has already set.
func askCostlyFault(r StudentRecord) []Question {
	s := r.Program()
	if s.CostlyFault.Cause == "" || isLow(s) || s.PointsSet {
		return nil
	}
	return r.askForPoints(decision.KeyCostlyFault, s.CostlyFault.Evidence)
}

// askForPoints returns a question that the instructor can also answer by setting the points.
func (r StudentRecord) askForPoints(key, problem string) []Question {
	fault := r.Program().CostlyFault
	q := question(key, r.message(problem, ""))
	if s := r.Program(); s.Score != s.Measured() { // The list shows the final score beside the entry.
		q.Problem = wording.JoinWith("; ", "measured "+s.Measured().String(), problem)
	}
	q.Offer.Note = byHandNote
	if fault.Cause != "" {
		q.Offer.Note += ", with a deduction for " + fault.Cause
	}
	q.Offer.ReplacesDeduction = r.Status.Late.IsLate() || r.Decision != nil && r.Decision.Deduct != nil
	return []Question{q}
}
