package planreport

import (
	"cmp"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/result"
)

// record returns what the output folder stores of a plan: each student's row, the entries for the list "Needs your
// attention", and which work is late or a draft.
func record(plan gradeplan.Plan, terms Terms) decision.Sheet {
	sheet := decision.Sheet{Statuses: statuses(plan, terms), LateWarnings: map[string]result.Points{}}
	for _, author := range plan.Doubtful {
		sheet.Entries = append(sheet.Entries, matchEntry(author))
	}
	for at, it := range plan.Items {
		row := it.Next
		for _, row.ID = range it.IDs {
			sheet.Rows = append(sheet.Rows, row)
		}
		if it.PenaltyWarning > 0 {
			sheet.LateWarnings[it.ID()] = it.PenaltyWarning
		}
		if it.IsAccepted || it.Outcome == gradeplan.LeftOut {
			continue
		}
		if it.Missing != nil && it.Missing.NeedsAttention {
			sheet.Entries = append(sheet.Entries, terms.missingEntry(it, terms.Grades[at]))
		}
		// The class's reports already list what holds a student, and a failure of the grader.
		switch it.Obstacle {
		case gradeplan.HasText, gradeplan.OnScale, gradeplan.Locked, gradeplan.AboveMaximum,
			gradeplan.EmptyAttemptIsLate, gradeplan.LostOnReopening, gradeplan.UnseenGrade:
			sheet.Entries = append(sheet.Entries, terms.unwrittenEntry(it, terms.Grades[at]))
		}
		sheet.Entries = append(sheet.Entries, it.OtherWork...)
	}
	return sheet
}

// statuses returns what the platform says about each graded submission, by id. It says nothing about one whose attempt
// is reopened, so what was stored of that one stays.
func statuses(plan gradeplan.Plan, terms Terms) map[string]decision.Status {
	all := map[string]decision.Status{}
	if !terms.HasStatus {
		return all
	}
	var reopened []string
	for _, it := range plan.Items {
		for _, graded := range it.Matched {
			group := all[graded.ID]
			isDraft := group.Draft || it.Status.Work == gradeplan.Draft
			all[graded.ID] = decision.Status{Late: group.Late.With(it.Status.Late), Draft: isDraft}
		}
		if it.Status.HidesEarlierAttempt {
			reopened = append(reopened, it.IDs...)
		}
	}
	for _, id := range reopened {
		delete(all, id)
	}
	return all
}

func matchEntry(author gradeplan.Author) decision.Entry {
	match, who := author.Match, author.Person()
	entry := decision.Entry{Kind: decision.KindMatch, ID: author.Result.ID}
	if len(match.Students) == 0 {
		entry.Kind = decision.KindNotInSheet
	}
	if match.Note != "" {
		entry.Detail = who.Label()
	}
	return entry.Saying(decision.About(who, match.Advice))
}

func (t Terms) unwrittenEntry(it gradeplan.Item, shown string) decision.Entry {
	who := person(it)
	who.Note = t.explain(it.Obstacle, it, shown)
	entry := decision.Entry{Kind: decision.KindUnfilled, ID: it.Results[0].ID, Detail: who.Label()}
	return entry.Saying(decision.About(who, ""))
}

func (t Terms) missingEntry(it gradeplan.Item, shown string) decision.Entry {
	who, missing := person(it), it.Missing
	why, advice := t.whyNoZero(it, shown)
	switch {
	case why != "":
		who.Note = "no zero: " + why
	case missing.HasEarlyZero:
		who.Note = "the grade is 0, but " + describeDue(it.Status)
	case it.Status.IsHandedIn():
		who.Note = WhyNoZero(it.Status, gradeplan.HandedIn)
	}
	entry := decision.Entry{Kind: decision.KindNoSubmission, ID: it.IDs[0], CanZero: missing.CanZero}
	entry.DependsOn = missing.NoZero.Submission
	// More time only explains why there is no submission yet, so a decision about the latter covers it.
	if !missing.HasMoreTime {
		entry.Detail = result.WithAdvice(who.Note, advice)
	}
	if missing.IsNotDownloaded {
		entry.NotDismissible = true
		advice = cmp.Or(advice, t.Download)
	}
	if missing.HasEarlyZero && it.Hold == nil {
		advice = cmp.Or(advice, "if the student still has time, empty the grade on the platform")
	}
	return entry.Saying(decision.About(who, advice))
}
