package hold

import (
	"slices"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/internal/lists"
)

// A Conclusion is what follows from a [Record] for the plan of grades.
type Conclusion struct {
	Record
	Hold Hold
	// Ungraded identifies the later work that was fetched or downloaded, but not graded.
	Ungraded string
}

// A Reading is what a platform shows now, before the output folder has stored it.
type Reading struct {
	Rows []uploaded.Row
	// Entries are all that the platform and the folders of submissions show of the other work of the students in Rows.
	Entries []decision.Entry
	// Late and IsDraft are indexed by the id of a submission. They lack those of which the platform does not say that.
	Late    map[string]late.Lateness
	IsDraft map[string]bool
}

// ConcludeWith returns the conclusion about each student, given a new reading of the platform.
func (class ClassFacts) ConcludeWith(reading Reading) Conclusions {
	isRead := map[string]bool{}
	for _, row := range reading.Rows {
		isRead[row.ID] = true
	}
	known := &class.Notices.Sheets
	known.Rows = known.Rows.With(reading.Rows)
	for i, row := range known.Rows {
		if isRead[row.ID] { // only the caller can tell whether an acceptance still covers the cell
			known.Rows[i].Accepted = nil
		}
	}
	earlier := lists.Filter(known.SheetEntries, func(e decision.Entry) bool { return !isRead[e.ID] })
	known.SheetEntries = append(earlier, reading.Entries...)
	class.Notices.Refused = nil
	all := Conclusions{}
	for _, r := range class.Records() {
		status := decision.Status{Late: reading.Late[r.ID], Draft: r.Status.Draft}
		isDraft, knowsDraft := reading.IsDraft[r.ID]
		if knowsDraft {
			status.Draft = isDraft
		}
		if knowsDraft || status.Late.IsKnown {
			r.see(status)
		}
		all[r.ID] = Conclusion{*r, r.Hold(), r.ungradedWork()}
	}
	return all
}

// Conclusions holds the conclusion about each submission, by id. Its methods turn those into the one about a person,
// who may have several submissions, and may share one with a group.
type Conclusions map[string]Conclusion

// Counting returns a person's ids, or only that of the submission which the instructor has chosen among them.
func (all Conclusions) Counting(ids []string) []string {
	for _, id := range ids {
		isOpen := func(other string) bool { return !slices.Contains(all[id].Displaces, other) }
		if !slices.ContainsFunc(ids, isOpen) {
			return []string{id}
		}
	}
	return ids
}

// HoldOf returns a person's hold, given the ids that count, and the number of people who have the first of them.
func (all Conclusions) HoldOf(ids []string, sharers int) (hold Hold) {
	// A second submission of one member of a group does not hold the other members.
	hasOnlyGroupWork := len(ids) == 1 && sharers > 1
	for _, id := range ids {
		for _, reason := range all[id].Hold {
			if reason.Kind != Several || !hasOnlyGroupWork {
				hold = append(hold, reason)
			}
		}
	}
	return hold
}
