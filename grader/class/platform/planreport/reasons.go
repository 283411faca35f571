package planreport

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/inputfile"
)

// This file has the sentence for each of the plan's reasons. Output folders store those of [gradeplan.Item.Obstacle]
// and [gradeplan.NoZero] in the keys of entries, so an entry whose sentence changes is listed again.

const noSubmission = "there is no submission"

func (t Terms) whyDifferent(it gradeplan.Item, shown string) string {
	switch d := it.Difference; {
	case it.Outcome == gradeplan.Accepted && it.Hold != nil:
		return "the newest submission stays ungraded"
	case it.Outcome == gradeplan.Accepted:
		return ""
	case d.WasAccepted:
		then := cmp.Or(t.numbers(d.AcceptedScores), "no score")
		earlier := fmt.Sprintf("the %s was accepted when the results had %s", t.Cell, then)
		return wording.JoinWith("; ", t.explain(it.Obstacle, it, shown), earlier)
	default:
		return t.explain(d.Reason, it, shown)
	}
}

func (t Terms) explain(reason gradeplan.Reason, it gradeplan.Item, shown string) string {
	switch reason {
	case gradeplan.Held:
		return "held: " + attention.Explain(it.Hold).Reason()
	case gradeplan.HasText:
		return t.hasGrade(shown)
	case gradeplan.OnScale, gradeplan.Locked, gradeplan.AboveMaximum, gradeplan.EmptyAttemptIsLate,
		gradeplan.LostOnReopening, gradeplan.UnseenGrade:
		return t.whyRefused(reason, it.Scored[0].Converted, it)
	case gradeplan.IntoEmptyAttempt:
		return whyNotIntoEmptyAttempt(it)
	case gradeplan.NotWritten:
		return t.Write
	case gradeplan.Conflict:
		return "that score was never uploaded, and the " + t.Cell + " was changed on the platform"
	case gradeplan.ArrivalUnknown:
		const text = "the score was written into a reopened attempt, and only %s's gradebook shows whether it " +
			"arrived; look there before you choose"
		return fmt.Sprintf(text, t.Platform)
	case gradeplan.MayBeOverridden:
		return "the grade is locked or overridden in " + t.Platform + "'s gradebook, which may show another one"
	case gradeplan.LeftOver:
		return noSubmission + ", but isrgrade wrote that grade when there was one; to remove it, " + t.emptyTheCell()
	case gradeplan.PointsUndone:
		const undone = noSubmission + ", and the points that you had set are undone; "
		return undone + t.howToRemovePoints(it.Difference.LacksZero)
	}
	return fixedSentence(reason)
}

// fixedSentence returns the sentence for a reason that needs no detail. It is "" for [gradeplan.None].
func fixedSentence(reason gradeplan.Reason) string {
	return map[gradeplan.Reason]string{
		gradeplan.NoSubmission:     noSubmission,
		gradeplan.NotGraded:        "the submission has no current result; run batch",
		gradeplan.InOtherShard:     "the submission is in another shard; merge the shards",
		gradeplan.GraderFailed:     "the grader failed, not the program: grade it again",
		gradeplan.Kept:             "--keep leaves it",
		gradeplan.GroupWouldReopen: "the score cannot be sent; grade the group in Moodle",
		gradeplan.NotArrived:       "the correction was written, but did not arrive",
		gradeplan.UndoneTwice: "it is as before the upload, so either you skipped that or the platform undoes it, " +
			"as a late policy does",
		gradeplan.ExternalGrade:     "isrgrade has no record of writing that grade",
		gradeplan.ChangedOnPlatform: "it was changed on the platform",
		gradeplan.EmptyAttempt: "the attempt is reopened and empty; to count an earlier attempt, give its score " +
			"with decide --points",
		gradeplan.EarlierGradeCounts: "the newest attempt has no program to grade, so the gradebook keeps the grade " +
			"of an earlier attempt; to give another, use decide --points",
		gradeplan.SubmissionGone: "a submission was graded, but the last download lacks it; " + uploaded.DownloadAgain,
		gradeplan.ZeroNotArrived: noSubmission + ", and the 0 that was written did not arrive",
	}[reason]
}

func (t Terms) emptyTheCell() string { return "empty the " + t.Cell + " on the platform" }

func (t Terms) hasGrade(shown string) string { return fmt.Sprintf("%s says %q", t.Place, shown) }

func (t Terms) whyRefused(reason gradeplan.Reason, grade result.Points, it gradeplan.Item) string {
	because := fmt.Sprintf("the maximum is %s", it.Grade.Max)
	switch reason {
	case gradeplan.EmptyAttemptIsLate:
		const text = "the attempt is reopened and empty, and %s's late penalty would take it for late work; " +
			"type %s into the gradebook, under Grades in the course"
		return fmt.Sprintf(text, t.Platform, grade)
	case gradeplan.LostOnReopening:
		return "the grade would open the next attempt before its release, and never reach the gradebook; " +
			`set "Grant attempts" to "Manually" in the assignment, and send again`
	case gradeplan.UnseenGrade:
		return "Moodle would not show a colleague's grade for this member of a group; grade the student in Moodle, " +
			"or send again once the grades are released and the identities revealed"
	case gradeplan.OnScale:
		because = "the assignment is graded on a scale"
	case gradeplan.Locked:
		because = "the grade is locked or overridden in its gradebook"
	}
	return fmt.Sprintf("%s would skip %s, because %s", t.Platform, grade, because)
}

func whyNotIntoEmptyAttempt(it gradeplan.Item) string {
	const text = "the attempt is reopened and empty, and a grade may use it up"
	if it.Status.HidesEarlierAttempt && !it.Known.Base.HasWritten() {
		return text + "; somebody else may have graded the earlier one, so look in the gradebook"
	}
	return text
}

func (t Terms) howToRemovePoints(allowsZero bool) string {
	if allowsZero {
		return t.WriteZero + " to give 0, or " + t.emptyTheCell()
	}
	return t.emptyTheCell()
}

// whyNoZero returns why the zero that was asked for is not given, or "".
func (t Terms) whyNoZero(it gradeplan.Item, shown string) (why, advice string) {
	reason := it.Missing.NoZero
	switch reason.Kind {
	case gradeplan.HasGrade:
		return t.hasGrade(shown), ""
	case gradeplan.GroupHasTime:
		return reason.Author.Label() + " may still hand in for the group", ""
	case gradeplan.ByHold:
		first := attention.Explain(it.Hold)[0]
		return first.Problem, first.Advice
	case gradeplan.RefusedByPlatform:
		return t.whyRefused(reason.Refusal, 0, it), ""
	case gradeplan.UnmatchedWork:
		return whoseWork("unmatched", reason), ""
	case gradeplan.UngradedWork:
		return whoseWork("ungraded", reason), ""
	case gradeplan.GroupWork:
		return "may be in a group with " + reason.Author.Label(), ""
	case gradeplan.MayBePerson:
		return "may be " + reason.Author.Label(), ""
	case gradeplan.IsPerson:
		return reason.Author.Note, ""
	}
	if reason.Kind == gradeplan.HandedIn && t.IsWebService {
		return "the student has handed in something", ""
	}
	why = WhyNoZero(it.Status, reason.Kind)
	if reason.Kind == gradeplan.UnknownWork && !t.IsWebService {
		advice = "download the worksheet with Moodle's language set to English"
	}
	return why, advice
}

// WhyNoZeroAmong returns why the statuses of a student and of the class would keep a plan from giving a zero, or "".
func WhyNoZeroAmong(status gradeplan.Status, class []gradeplan.Status, platform gradeplan.Features) string {
	why := WhyNoZero(status, status.NoZero(platform))
	if why == "" && status.Group != "" && slices.ContainsFunc(class, status.WaitsFor) {
		return "another member may still hand in for the group"
	}
	return why
}

// WhyNoZero returns the sentence for a result of [gradeplan.Status.NoZero]. It is "" if that allows a zero.
func WhyNoZero(status gradeplan.Status, kind gradeplan.NoZeroKind) string {
	switch kind {
	case gradeplan.HasTime, gradeplan.UnknownDue:
		return describeDue(status)
	case gradeplan.HandedIn:
		return fmt.Sprintf("the status is %q", status.Text)
	case gradeplan.UnknownWork:
		if status.Text == "" {
			return "there is no status that isrgrade can read"
		}
		return fmt.Sprintf("isrgrade does not know the status %q", status.Text)
	case gradeplan.IsSuspended:
		return "the student is suspended"
	case gradeplan.UnknownEnrollment:
		return "Moodle does not tell whether the student is suspended"
	case gradeplan.HiddenGrade:
		return "until the grades are released, Moodle does not show that of a group without a submission"
	}
	return ""
}

func describeDue(status gradeplan.Status) string {
	switch due := status.Due; {
	case due.State == gradeplan.DueOff:
		return "an override has switched the student's due date off"
	case due.State == gradeplan.DueAhead && due.Date != "":
		return "the student has time until " + due.Date
	case status.Text == "":
		return "the student's due date cannot be read"
	case due.HasExtension && due.IsOwn:
		return fmt.Sprintf("the status is %q", status.Text)
	case !due.IsOwn:
		return "the worksheet does not show that the due date has passed"
	case due.Date == "":
		return "the row has no due date, unlike others, so the student may still have time"
	}
	const text = "the student has another due date (%s), and the status does not say that it has passed"
	return fmt.Sprintf(text, status.Due.Date)
}

func whoseWork(kind string, reason gradeplan.NoZero) string {
	if reason.IsForAll {
		return fmt.Sprintf("the %s submission %s may belong to any student", kind, reason.Author.Label())
	}
	return fmt.Sprintf("the %s submission %s may be theirs", kind, reason.Author.Label())
}

// Explain returns the problem and the remedy for an error of [gradeplan.Make]. The caller adds the place. The argument
// example is the key of any student.
func (t Terms) Explain(err error, example string) *inputfile.Error {
	if e, ok := errors.AsType[*gradeplan.MaximumError](err); ok {
		const what = "%s gives at most %s points and the results at most %s"
		const remedy = "set points: %s in grading.yaml, which isrgrade init writes, and run batch again; " +
			"or change the maximum on the platform, or convert with --scale"
		cause := fmt.Sprintf(what, t.Place, e.OfPlatform, e.OfResults)
		return inputfile.ErrorAt(0, cause, fmt.Sprintf(remedy, e.OfPlatform))
	}
	if e, ok := errors.AsType[*gradeplan.NameError](err); ok {
		return inputfile.ErrorAt(0, t.unknownName(e), "give a student's id in "+t.Place+", such as "+example)
	}
	e := err.(*gradeplan.ReplaceError)
	what := "--replace: " + Label(e.Item) + ": " + t.explain(e.Item.Obstacle, e.Item, t.Grades[e.At])
	if e.Item.Missing != nil && e.Item.Missing.NoZero.Kind != gradeplan.ZeroIsAllowed {
		why, _ := t.whyNoZero(e.Item, t.Grades[e.At])
		what += ", and no zero: " + why
	}
	return inputfile.ErrorAt(0, what, t.insteadOfReplacing(e))
}

func (t Terms) unknownName(e *gradeplan.NameError) string {
	flag := "--accept"
	if e.InReplace {
		flag = "--replace"
	}
	if len(e.Near) > 0 {
		return fmt.Sprintf("%s: %v; it may be %s", flag, e, strings.Join(e.Near, " or "))
	}
	return fmt.Sprintf("%s: no student of %s is called %q", flag, t.Place, e.Name)
}

func (t Terms) insteadOfReplacing(e *gradeplan.ReplaceError) string {
	const leaveOut = "leave this student out"
	switch {
	case e.Undone != gradeplan.NotUndone:
		return leaveOut + ", and " + t.howToRemovePoints(e.Undone == gradeplan.UndoneAllowsZero)
	case e.Item.Obstacle == gradeplan.NoSubmission && e.Item.Grade.Points != nil:
		return leaveOut + "; to remove that grade, " + t.emptyTheCell()
	}
	return leaveOut
}
