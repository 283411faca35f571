package class

import (
	"maps"

	"isrgrade/grader/report"
)

// An override lives apart from the output folder, so the folder has to infer which facts it was written for.

// overrideDecisions returns the overrides of a run with their facts. The argument current has the facts of the
// students who have a current result, or no submission.
func (s *session) overrideDecisions(m manifest, current map[string]report.Facts) map[string]decision {
	all := map[string]decision{}
	for id, override := range m.Overrides {
		if now, found := current[id]; found {
			all[id] = s.overrideDecision(id, override, now)
		} else if old, found := s.facts.Decisions[id]; found {
			all[id] = old
		}
	}
	return all
}

// overrideDecision returns an override with the facts that it was written for. Those of a new or edited override are the
// facts of the last run.
func (s *session) overrideDecision(id string, override Override, now report.Facts) decision {
	lastID := s.previous.formerID(id, s.plan.Entries)
	old, found := s.facts.Decisions[lastID]
	if found && old.Override.equal(override) {
		old.Facts = old.Facts.Learn(now.Status)
		return old
	}
	if len(s.facts.Shown) == 0 { // there is no last run
		return s.firstDecision(id, override, now)
	}
	seen := s.facts.Shown[lastID]
	isNewDeduction := override.Deduct != nil && !equalPoints(override.Deduct, old.Override.Deduct)
	keepsChoice := override.Program != "" && override.Program == old.Override.Program // it was made among other files
	switch {
	case isNewDeduction && !keepsChoice && seen.Files != now.Files && now.Files != "":
		// The deduction is for work that was about to be graded, whose entries nobody has seen.
		seen, seen.Entries = now, nil
	case override.Program != old.Override.Program:
		seen = seen.WithProgram(now)
	}
	inherited := old.Inherited && override.changesGrade() && override.describe() == old.Override.describe()
	return decision{override, s.facts.withSheet(lastID, seen).Learn(now.Status), inherited}
}

// firstDecision is overrideDecision for a new output folder. The instructor can have seen its facts only in another folder:
// in a shard, or in one that is unknown. Only an override that judges the result shows that.
func (s *session) firstDecision(id string, override Override, now report.Facts) decision {
	if inShard, found := s.shardDecisions[id]; found && inShard.Override.equal(override) {
		return inShard
	}
	if override.Points == nil && !override.Reviewed {
		now.Entries = nil
	}
	return decision{override, now, true}
}

// removedOverrides returns the overrides that had changed a score when this run or an earlier one dropped them. A
// later override of the student settles that.
func (s *session) removedOverrides(m manifest, current map[string]report.Facts) Overrides {
	removed, successors := Overrides{}, Overrides{}
	maps.Copy(removed, s.facts.Removed)
	for id, override := range m.Overrides {
		lastID := s.previous.formerID(id, s.plan.Entries)
		successors[lastID] = override
		if !s.facts.Decisions[lastID].Override.equal(override) {
			delete(removed, lastID)
		}
	}
	for id, old := range s.facts.Decisions {
		last := s.facts.Shown[id]
		changedScore := !equalPoints(old.Override.score(last), Override{}.score(last)) || old.Override.Program != "" && current[id].Score != last.Score
		if changedScore && !successors[id].changesGrade() {
			removed[id] = old.Override
		}
	}
	return removed
}
