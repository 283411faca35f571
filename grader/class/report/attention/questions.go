package attention

import (
	"cmp"
	"path"
	"slices"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/internal/intake/downloadname"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// This file has the functions that find the questions of each topic.

func ask(r StudentRecord, topics []topic) (all []Question) {
	for _, t := range topics {
		if t.ask == nil {
			continue
		}
		for _, q := range t.ask(r) {
			q.Kind = t.kind
			q.topic = t
			all = append(all, q)
		}
	}
	return all
}

func question(key string, m decision.Message) Question {
	return Question{key: key, Message: m}
}

// askIf returns one question if it applies, and the student has a program.
func (r StudentRecord) askIf(applies bool, key, problem string) []Question {
	return r.adviseIf(applies, key, problem, "")
}

// adviseIf is like askIf, for a question with advice.
func (r StudentRecord) adviseIf(applies bool, key, problem, advice string) []Question {
	if !applies || !r.hasProgram() {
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
	return r.warn("another exercise", r.program().OtherTrack)
}
func askOtherDialect(r StudentRecord) []Question {
	return r.warn("another dialect", r.program().OtherDialect)
}
func askJudgeError(r StudentRecord) []Question {
	return r.askIf(!r.program().HasScore(), "", r.program().Cause)
}
func askOtherCases(r StudentRecord) []Question { return r.askIf(r.IsOnOtherCases, "other cases", "") }
func askFlaky(r StudentRecord) []Question      { return r.askIf(r.program().Flaky, "flaky", "") }
func askUngraded(r StudentRecord) []Question   { return askAbout(r.Ungraded, "") }

func askNotInRoster(r StudentRecord) []Question {
	return askAbout(r.NotInRoster, decision.KeyNotInRoster)
}

// askWhose takes the place of askNotInRoster, whose key it shares, if something hints at a student.
func askWhose(r StudentRecord) []Question {
	if r.NotInRoster == nil || r.NotInRoster.Note == "" {
		return nil
	}
	return askNotInRoster(r)
}

func askCrashes(r StudentRecord) []Question {
	return r.warnUnlessLow(decision.KeyCrashes, r.program().Crashes)
}
func askHangs(r StudentRecord) []Question {
	return r.warnUnlessLow(decision.KeyHangs, r.program().Hangs)
}

// warnUnlessLow is like warn, but leaves out a low score, which has its own entry.
func (r StudentRecord) warnUnlessLow(key, warning string) []Question {
	return r.askIf(warning != "" && !isLow(r.program()), key, warning)
}

// askHiddenGap leaves out a program whose cases fail by faults of output, if the output penalty covers those.
func askHiddenGap(r StudentRecord) []Question {
	s := r.program()
	return r.askIf(s.HiddenGap != "" && !isCoveredByPenalty(s), decision.KeyHiddenCases, s.HiddenGap)
}

// askMemorized takes the place of askHiddenGap, whose key it then shares, if only the variations raise it.
func askMemorized(r StudentRecord) []Question {
	key, evidence := decision.KeyEditedCases, r.program().EditedCases
	if evidence == "" {
		key, evidence = decision.KeyHiddenCases, r.program().FailedVariations
	}
	if evidence == "" {
		return nil
	}
	asked := r.askForPoints(key, evidence)
	asked[0].Advice = "it may have memorized the answers, so read the program"
	asked[0].Offer.Note = byHandNote
	asked[0].Offer.IsFirst = true
	return asked
}

// askUnopened takes the place of askLowScore, whose key it shares. A zero that the instructor accepted under that topic
// therefore stays accepted.
func askUnopened(r StudentRecord) []Question {
	if !r.program().IsUnopened {
		return nil
	}
	return r.withLateWork(r.askForPoints(decision.KeyZero, r.program().Cause))
}

func askSuperseded(r StudentRecord) []Question {
	const problem = "the download has other files than the graded ones"
	key := "superseded" + decision.KeyDetail + r.SupersededBy
	return r.adviseIf(r.SupersededBy != "", key, problem, "run batch without --only"+acceptKeeps)
}

func askNoWork(r StudentRecord) []Question {
	problem := "it prints what the starter prints, and has " + r.program().Score.String() + " points"
	return r.withLateWork(r.askIf(r.program().Starter, "no work", problem))
}

func askDefaultGroup(r StudentRecord) []Question {
	const problem = "every student without a group gets these points, even one who took no part"
	return r.askIf(downloadname.IsDefaultGroup(path.Base(r.program().Program)), "default group", problem)
}

func askUnscoredTrace(r StudentRecord) []Question {
	// The question about edited cases is more specific.
	s := r.program()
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
		for _, e := range r.Entries {
			if e.Kind == kind {
				q := question(e.Key(), e.Message)
				q.CanZero = e.CanZero
				all = append(all, q)
			}
		}
		return all
	}
}

// askPendingProgram asks for a run that grades the chosen program, unless isrgrade has graded that one anyway.
func askPendingProgram(r StudentRecord) []Question {
	r.Entries = slices.DeleteFunc(slices.Clone(r.Entries), func(e decision.Entry) bool {
		return decision.NamesFile(e.Detail, r.program().GradedFile)
	})
	return ofKind(decision.KindPendingProgram)(r)
}

func askOutdated(r StudentRecord) []Question {
	r.Entries = r.outcome().Listed
	for i, e := range r.Entries {
		r.Entries[i] = e.Saying(r.message(e.Problem, e.Advice))
	}
	all := ofKind(decision.KindOutdated)(r)
	// Points were set for the faults of the old program, so the instructor needs those of the new one.
	if s := r.program(); len(all) > 0 && s.PointsSet && r.Decision.Seen.Files != r.Decision.Now.Files {
		all[0].Advice = wording.JoinWith("; ", all[0].Advice, newFaults(s))
		all[0].HidesWork = r.Decision.Seen.Files == ""
	}
	return all
}

// newFaults says why a program that replaces another loses points, or returns "" if it loses none.
func newFaults(s summary.Summary) string {
	if s.Measured() == s.MaxScore {
		return ""
	}
	if s.IfFixed != "" {
		return "it has " + s.IfFixed
	}
	switch {
	case s.Verdict == result.JudgeError:
		return ""
	case s.Cause != "":
		return "the cause: " + s.Cause
	case s.FirstFinding != "": // later findings may cost more
		return "its first finding: " + s.FirstFinding
	}
	return ""
}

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
	s := r.program()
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
	s := r.program()
	if s.CostlyFault.Cause == "" || isLow(s) || s.PointsSet {
		return nil
	}
	return r.askForPoints(decision.KeyCostlyFault, s.CostlyFault.Evidence)
}

// askForPoints returns a question that the instructor can also answer by setting the points.
func (r StudentRecord) askForPoints(key, problem string) []Question {
	fault := r.program().CostlyFault
	q := question(key, r.message(problem, ""))
	if s := r.program(); s.Score != s.Measured() { // The list shows the final score beside the entry.
		q.Problem = wording.JoinWith("; ", "measured "+s.Measured().String(), problem)
	}
	q.Offer.Note = byHandNote
	if fault.Cause != "" {
		q.Offer.Note += ", with a deduction for " + fault.Cause
	}
	q.Offer.ReplacesDeduction = r.Status.Late.IsLate() || r.Decision != nil && r.Decision.Deduct != nil
	return []Question{q}
}

func askDoubts(r StudentRecord) (all []Question) {
	for _, doubt := range r.program().Doubts {
		advice := doubt.Advice
		// Suggest the other program that the doubt names, unless it is an unused one, which would get no points.
		if doubt.Program != "" && doubt.Kind != result.DoubtUnused {
			advice = "to grade that one instead, decide with --program " + suggest.ShellWord(textfmt.Visible(doubt.Program))
		}
		key := string(decision.KindDoubt) + decision.KeyDetail + cmp.Or(doubt.Key, doubt.Text)
		all = append(all, r.adviseIf(!assessment.IsAboutDecision(doubt), key, cmp.Or(doubt.Problem, doubt.Text), advice)...)
	}
	return all
}
