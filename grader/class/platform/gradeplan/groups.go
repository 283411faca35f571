package gradeplan

import (
	"slices"

	"isrgrade/grader/result"
)

// CommonGrade returns the grade that is to be written, if all others get it too or have it as their score already.
func CommonGrade(items []Item) *result.Points {
	first := slices.IndexFunc(items, func(it Item) bool { return it.Write != nil })
	if first < 0 {
		return nil
	}
	grade := items[first].Write
	for _, it := range items {
		getsIt := it.Write != nil && *it.Write == *grade
		hasIt := it.HasScore && it.Has(*grade) && !it.IsLocked
		hasSamePage := it.ID() == items[first].ID() || it.Results == nil && items[first].Results == nil
		if !getsIt && !hasIt || !hasSamePage {
			return nil
		}
	}
	return grade
}

// withholdGroupGrades leaves each group without grades that would need several writes, if one of those may open the
// next attempt. The other members would then get their grades for that empty attempt.
func (p *planner) withholdGroupGrades() {
	groups := map[string][]int{}
	for at, it := range p.plan.Items {
		if it.Status.Group != "" && p.Features.Attempts != nil {
			groups[it.Status.Group] = append(groups[it.Status.Group], at)
		}
	}
	for _, members := range groups {
		if !p.wouldReopen(members) {
			continue
		}
		for _, at := range members {
			it := &p.plan.Items[at]
			it.IsOfUnwritableGroup = true
			if it.Write != nil && len(it.Results) > 0 {
				it.Obstacle = GroupWouldReopen
			}
			it.Write = nil
		}
	}
}

// wouldReopen reports whether the students with the given indices are such a group.
func (p *planner) wouldReopen(members []int) bool {
	var items []Item
	for _, at := range members {
		items = append(items, p.plan.Items[at])
	}
	opens := func(it Item) bool { return it.Write != nil && p.Features.Attempts.Opens(it.Status.Attempt, *it.Write) }
	return (items[0].NeedsOwnWrite || CommonGrade(items) == nil) && slices.ContainsFunc(items, opens)
}
