package attention

import "slices"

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
		for _, entry := range all[id].Hold {
			if !entry.IsOneOfSeveral || !hasOnlyGroupWork {
				hold = append(hold, entry)
			}
		}
	}
	return hold
}
