package attention

import (
	"cmp"
	"fmt"
	"slices"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/review/hold"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// This file has the questions about facts that have changed since a score or a decision.

// askOutdated asks about a decision that changes the grade, and was made for another result. An acceptance just lapses.
func askOutdated(r StudentRecord) []Question {
	if r.Decision == nil || !r.Decision.CanUndo || r.Decision.Differences() == "" {
		return nil
	}
	return []Question{question(string(decision.KindOutdated), r.message(r.Decision.Does, r.Decision.Differences()))}
}

func sayStaleDecision(r StudentRecord, reason hold.Reason) Question {
	q := r.saying(r.Decision.Does, r.Decision.Differences())
	q.HasOwnChoices = reason.Stale[0].Part == decision.AcceptancePart
	for _, stale := range reason.Stale {
		isScore := stale.Part == decision.ScorePart
		switch {
		case stale.Part == decision.AcceptancePart:
			q.Options = append(q.Options, r.lateOption("to excuse the lateness", 0))
		case stale.Part == decision.LatePart && r.Notices.Terms.Rule != nil:
			q.Options = append(q.Options, anyLateOption())
		case isScore && r.Decision.Deduct != nil:
			none := decision.Adjustment{Deduct: new(result.Points)}
			q.Options = append(q.Options, r.option("to remove the deduction", none, "--deduct", "0"))
		case isScore && stale.Changes.Files && r.HasProgram():
			// Points were set for the faults of the old program, so the instructor needs those of the new one.
			q.Advice = wording.JoinWith("; ", q.Advice, newFaults(r.Program()))
			q.HidesWork = stale.Seen.Files == ""
		}
	}
	return q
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

func sayChanged(r StudentRecord, reason hold.Reason) Question {
	last := reason.Change.Last
	problem := fmt.Sprintf("%s -> %s, since ", last.ScoreIn(r.Notices.Terms.Total), r.Result.Score)
	q := r.saying(problem+r.describeCause(reason.Change), "")
	q.HasOwnChoices = true
	switch was := last.Facts.Late; {
	case reason.Change.Cause == hold.OlderFiles:
		q.Advice = "if that is wrong, run batch on the newest download"
	case reason.Change.Cause == hold.OtherGroup:
		q.Advice = "a decision goes for the whole group, so give one member another grade on the platform"
	case last.Facts.Files == r.Facts.Files:
		q.Options = []Option{r.lateOption("to count it as before", was.Min)}
	default:
		q.Options = []Option{r.lateOption("to excuse the lateness", 0), anyLateOption()}
	}
	return q
}

func (r StudentRecord) describeCause(change hold.Change) string {
	now, was := cmp.Or(r.Facts.Late.String(), "on time"), change.Last.Facts.Late
	switch change.Cause {
	case hold.OtherGroup:
		members := r.Notices.Members[r.ID]
		who := r.ID
		if at := slices.Index(students.Student{Members: members}.MemberIDs(), change.Person); at >= 0 {
			who = cmp.Or(members[at].Name, change.Person)
		}
		return who + " had that score for another submission, " + change.Last.ID
	case hold.OlderFiles:
		return "these files had been replaced by " + change.Last.ID
	case hold.EarlierDueDate:
		return "the due date is now earlier, which makes the work " + now
	case hold.LaterUpload:
		return "the same files were handed in again, " + now
	}
	if !was.IsKnown {
		return "the same files now turn out to be " + now
	}
	return "the same files are now " + now + " instead of " + cmp.Or(was.String(), "on time")
}
