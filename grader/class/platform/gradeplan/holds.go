package gradeplan

import (
	"cmp"
	"slices"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/review/hold"
	"isrgrade/internal/lists"
)

// Package hold decides who is held. This file tells it what only the platform shows, which is whose a further
// piece of work is, and applies its conclusions.

// conclude finds each student's ids, hold and counting results, once all work is assigned.
func (p *planner) conclude() {
	p.sharers = map[string]int{}
	p.lateness = map[string]late.Lateness{}
	reading := hold.Reading{Late: p.lateness, IsDraft: map[string]bool{}}
	for at := range p.plan.Items {
		it := &p.plan.Items[at]
		p.identify(it)
		for _, id := range it.allIDs {
			row := it.Ref
			row.ID = id
			reading.Rows = append(reading.Rows, row)
			p.sharers[id]++
			p.lateness[id] = p.lateness[id].With(it.Status.Late)
			if it.Status.IsHandedIn() && !it.Status.HidesEarlierAttempt {
				reading.IsDraft[id] = reading.IsDraft[id] || it.Status.Work == Draft
			}
		}
		if p.holdsDraft(it) {
			it.OtherWork = append(it.OtherWork, decision.Entry{Kind: decision.KindHeldDraft})
		}
		it.OtherWork = it.entriesOfOtherWork()
		reading.Entries = append(reading.Entries, it.OtherWork...)
	}
	p.conclusions = p.class.Observed.ConcludeWith(reading)
	for at := range p.plan.Items {
		it := &p.plan.Items[at]
		counting := p.conclusions.Counting(it.allIDs)
		it.Hold = p.conclusions.HoldOf(counting, p.sharers[counting[0]])
		it.Results = slices.DeleteFunc(slices.Clone(it.Matched), func(graded assessment.Assessment) bool {
			return !slices.Contains(counting, graded.ID)
		})
		it.Record = p.conclusions[counting[0]].Record
		if len(it.Results) == 0 {
			it.IDs = it.allIDs
		}
	}
}

// identify sets the ids that the class's reports use for the student.
func (p *planner) identify(it *Item) {
	for _, graded := range it.Matched {
		it.IDs = lists.AppendNew(it.IDs, graded.ID)
	}
	it.Ref.ID = cmp.Or(it.IDs...)
	it.allIDs = slices.Clip(it.IDs)
	if it.IsWaiting {
		it.allIDs = lists.AppendNew(it.allIDs, it.waitingID)
	}
	if it.allIDs == nil {
		it.allIDs = []string{p.class.IDOfAbsent(it.Ref)}
	}
}

// entriesOfOtherWork returns the entries about the work that the student's score may lack, for each of the ids.
func (it *Item) entriesOfOtherWork() (entries []decision.Entry) {
	found := it.OtherWork
	if len(it.allIDs) > 1 {
		found = append(found, decision.OneOfSeveral("", it.allIDs))
	}
	needsGrade := it.Status.NeedsGrade && !it.hasNoProgram
	lacksFiles := !it.IsWaiting && !it.HasFiles() && (needsGrade || it.isNotDownloaded())
	if lacksFiles || it.Status.HasChangedWork {
		found = append(found, decision.NotDownloaded(it.Version, len(it.Matched) > 0, it.HasFiles()))
	}
	for _, entry := range found {
		for _, entry.ID = range it.allIDs {
			entries = append(entries, entry)
		}
	}
	return entries
}

// isNotDownloaded is for a student without graded files. It reports whether the platform has work that they lack.
func (it *Item) isNotDownloaded() bool {
	return it.Status.IsHandedIn() && !it.Status.HidesEarlierAttempt && !it.hasNoProgram
}
