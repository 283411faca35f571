package attention

import (
	"cmp"
	"fmt"
	"slices"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/review/hold"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// This file has the questions about late work. A late rule leaves only those that it would have to guess.

// lateTopics returns the topics about late work.
func lateTopics() []topic {
	return []topic{
		{kind: Kind(hold.LateInSheet), say: sayLateInSheet,
			title: "work whose lateness in the sheet gives another score than in the last batch"},
		{kind: Kind(hold.LateUnclear), say: sayLateUnclear,
			title: "work whose lateness does not tell what the late rule deducts"},
		{kind: unmentioned, say: sayUnmentioned,
			title: "work whose lateness is not known"},
		{kind: Kind(hold.ZeroByRule), say: sayZeroByRule,
			title: "work that is too late for any points"},
		{kind: lateWork, ask: askLate,
			title: "late work; lateness itself costs no points"},
		{kind: "late-penalty", ask: askPenalized,
			title: "late work, from which Moodle's own late penalty deducts points in its gradebook"},
		{kind: "may-be-late", ask: askMayBeLate,
			title: "work whose due date is not known"},
	}
}

// isOpenLateWork reports whether neither a rule nor --late says what the lateness costs.
func (r StudentRecord) isOpenLateWork() bool {
	return r.Notices.Terms.Rule == nil && r.Decided().Late == nil
}

func askLate(r StudentRecord) []Question {
	l := r.Status.Late
	if l.Source == late.EarlierCell {
		return r.adviseIf(r.isOpenLateWork(), decision.KeyLate, describeEarlierCell(l), "")
	}
	isFree := r.isOpenLateWork() && l.IsLate() && !l.PlatformDeducts
	return r.adviseIf(isFree, decision.KeyLate, l.String(), r.canvasWarning())
}

func describeEarlierCell(l late.Lateness) string {
	return fmt.Sprintf("the roster said %q before these files arrived", l.SourceText)
}

func askPenalized(r StudentRecord) []Question {
	l := r.Status.Late
	return r.askIf(l.IsLate() && l.PlatformDeducts && r.Notices.Terms.Rule == nil, decision.KeyLate, l.String())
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
	if r.Notices.IsFromMoodle {
		advice = "remove the cause that batch has named, and run it again before you deduct points"
	}
	problem := wording.JoinWith(", ", l.Range(), r.whyNoDueDate())
	return r.adviseIf(r.isOpenLateWork() && l.Max > 0 && !l.IsLate(), decision.KeyLate, problem, advice)
}

// whyNoDueDate says why a student's lateness may be 0, although it has an upper limit.
func (r StudentRecord) whyNoDueDate() string {
	if r.Notices.IsFromMoodle {
		return "since the student's own due date could not be read"
	}
	return "since an override may switch the due date off"
}

func sayLateInSheet(r StudentRecord, _ hold.Reason) Question {
	shown := cmp.Or(r.Status.Late.Range(), "on time")
	if r.Notices.IsFromMoodle {
		return r.askForLateness("Moodle now says "+shown, RunBatch)
	}
	return r.askForLateness("the sheet says "+shown, "run batch with that sheet as --roster")
}

func sayLateUnclear(r StudentRecord, _ hold.Reason) Question {
	s := r.Program()
	problem := s.Late.Range()
	switch {
	case s.Late.Source == late.EarlierCell:
		return r.askForLateness(describeEarlierCell(s.Late), "if that has changed, correct the cell, and run batch")
	case !s.Late.IsStated():
		problem = "nothing says how late this version is, but another one may be late"
		return r.askForLateness(problem, "run batch with the submissions and the sheet of the same moment")
	case !s.Late.IsKnown:
		problem = fmt.Sprintf("%q does not say how late the work is", s.Late.SourceText)
		return r.askForLateness(problem, "a time needs a unit, as in 2d")
	case s.Late.SourceText != "":
		problem = fmt.Sprintf("%q cannot be read as a time", s.Late.SourceText)
	case s.Late.IsOfGroup:
		problem += ", since the members have different due dates"
	case s.Late.Min == 0:
		problem += ", " + r.whyNoDueDate()
	}
	problem += fmt.Sprintf("; the score may be from %s to %s", s.ScoreIfLatest, s.Score)
	return r.askForLateness(problem, r.canvasWarning())
}

// askForLateness returns a question that only --late, points or other facts end.
func (r StudentRecord) askForLateness(problem, advice string) Question {
	q := r.saying(problem, advice)
	q.Options = []Option{r.lateOption("to count it as on time", 0), anyLateOption()}
	q.NeedsLateness = true
	return q
}

// renameColumn is the advice for a column of the roster that is not read.
const renameColumn = `to have it read, keep one such column, named "late" or, for bare numbers, "days late"; ` +
	"if it is about something else, rename it; then run batch"

func describeUnread(columns []string) string {
	const maxNamed = 5
	return "the roster may tell the lateness under " + textfmt.QuoteFirstFew(columns, maxNamed) + ", which is not read"
}

func sayUnmentioned(r StudentRecord, _ hold.Reason) Question {
	const advice = "give batch a --roster that says so; a cell that is older than the files does not count"
	q := r.saying("nothing says whether this version is late", advice)
	q.Options = []Option{{
		Text:  "if all work that nothing calls late is on time, to keep those scores:",
		Flags: []string{"--late", "0"}, IsForClass: true,
	}}
	if unread := r.Notices.UnreadLateColumns; unread != nil {
		q = r.saying(describeUnread(unread), renameColumn)
		q.Options = []Option{anyLateOption()}
	}
	q.NeedsLateness = true
	return q
}

// joinUnmentioned returns one entry for all students of that topic, who would otherwise fill the list.
func joinUnmentioned(entries []AttentionEntry) []AttentionEntry {
	if entries == nil {
		return nil
	}
	first := entries[0]
	joined := AttentionEntry{Kind: first.Kind, Options: first.Options, WhyHeld: first.WhyHeld, NotDismissible: true}
	joined.IsFromMoodle = first.IsFromMoodle
	var labels []string
	for _, e := range entries {
		joined.Others = append(joined.Others, e.ID)
		labels = append(labels, e.Student)
	}
	joined.Text = result.WithAdvice(first.Problem+", for "+countAndName(labels), first.Advice)
	return []AttentionEntry{joined}
}

// sayZeroByRule offers the score of the newest earlier version that would get points.
func sayZeroByRule(r StudentRecord, _ hold.Reason) Question {
	s := r.Program()
	q := r.saying(s.Lateness().String(), "")
	if measured := s.Measured(); measured > 0 {
		q.Problem += fmt.Sprintf("; this version has earned %s points", measured)
		q.Options = []Option{r.lateOption("to excuse the lateness", 0)}
	}
	if r.HasUngradedAttempt() {
		q.Problem += "; an earlier attempt in Moodle was never graded"
	}
	version, found := r.EarlierWithPoints()
	if !found {
		return q
	}
	deduct := r.Decided().Deduct
	if r.Decided().Seen.Rule == nil && r.Notices.Terms.Rule.Periods(version.Late.Min) > 0 {
		deduct = nil // It is older than the rule, and may be for the same lateness.
	}
	score := version.Score(deduct, r.Notices.Terms)
	has, points := "has", r.pointsArgument(score)
	if !r.Notices.Terms.Rule.CostsTheSame(version.Late.Min, version.Late.Latest()) {
		has = "may have been late too, and has at most"
		points = anyNumber
	}
	q.Problem += fmt.Sprintf("; the earlier version %s %s points", has, score)
	q.Options = slices.Insert(q.Options, 0, Option{
		Text:  "to count the earlier version:",
		Flags: []string{"--points", points, "--note", "The earlier version counts"}, IsExample: points == anyNumber,
	})
	q.HasOwnChoices = true
	return q
}
