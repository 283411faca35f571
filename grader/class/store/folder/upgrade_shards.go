package folder

import (
	"slices"

	"isrgrade/grader/class/record/decision"
)

// When release 1.6.0 merged shards, it appended their records directly to the merged folder's log, and applied special rules to
// them whenever it replayed the log. This file converts such a log. It applies those rules once, and stores each outcome as a
// record of the kind [decision.Merged].

// storedRecord is a record of the decision log as any release may have stored it.
type storedRecord struct {
	decision.Record
	Shard string `json:"shard"` // the shard from which release 1.6.0 merged the record; otherwise ""
	// OverrideChanged is set if the student's override has changed since the command was given.
	OverrideChanged bool `json:"superseded"`
}

// A logUpgrade converts a stored log record by record, and appends the results to store. The map local holds, by student id,
// the points, deduction, program and note that commands set in the merged folder itself. In release 1.6.0, a shard's command
// could not change these values.
type logUpgrade struct {
	store *decision.Store
	local map[string]decision.Adjustment
}

func (u logUpgrade) add(stored storedRecord) {
	r, id := stored.Record, stored.Student.ID
	local, isLocal := u.local[id]
	switch {
	case stored.Shard != "" && r.Kind == decision.CommandFacts && isLocal:
		return
	case stored.Shard != "" && (r.Kind == decision.Commanded || r.Kind == decision.Undone):
		r.From = "shard " + stored.Shard
		r = u.merged(r)
	case r.Kind == decision.Commanded:
		u.local[id] = local.With(r.Adjustment)
	case r.Kind == decision.Undone:
		delete(u.local, id)
	case r.Kind == decision.Moved && !u.store.Commands[id].Exists():
		if parts, found := u.local[r.FormerID]; found {
			u.local[id] = parts
		}
		delete(u.local, r.FormerID)
	}
	u.store.Add(r)
}

// merged converts r, a shard's command or undo, to a record of the kind [decision.Merged] that has the same effect as r had in
// release 1.6.0.
func (u logUpgrade) merged(r decision.Record) decision.Record {
	id := r.Student.ID
	c, conflicts := u.store.Commands[id], u.store.Conflicts[id]
	local, isLocal := u.local[id]
	switch {
	case r.Kind == decision.Undone && isLocal:
		local.Reviewed = c.Adjustment.Reviewed
		c.Adjustment, conflicts = local, nil
	case r.Kind == decision.Undone:
		c, conflicts = decision.Record{Student: r.Student}, nil
	default:
		set, overruled := splitParts(r.Adjustment, local)
		if overruled.ChangesGrade() {
			does := decision.Record{Student: r.Student, Adjustment: overruled}.Describe()
			conflicts = []decision.Conflict{{Record: r.Identity(), From: r.From, Does: does}}
		} else if r.Adjustment.SetsScore() && local.SetsScore() || r.Adjustment.Program != "" && local.Program != "" {
			// The shard now sets the same value as this folder, which resolves any earlier conflict.
			conflicts = nil
		}
		c = withShardFacts(c, r, set, local, isLocal)
		c.Adjustment = c.Adjustment.With(set)
	}
	merged := c.As(decision.Merged, r.Stamp)
	merged.Replaces, merged.Copied, merged.Conflicts = true, []decision.Record{r}, conflicts
	return merged
}

// splitParts divides set, the values of a shard's command, in the way of release 1.6.0. The result applied has the values that
// took effect. The result overruled has those that did not, because local, the merged folder's own command, had set different
// ones.
func splitParts(set, local decision.Adjustment) (applied, overruled decision.Adjustment) {
	applied = set
	if local.SetsScore() {
		applied.Points, applied.Deduct = nil, nil
		if score := (decision.Adjustment{Points: set.Points, Deduct: set.Deduct}); !local.With(score).Equal(local) {
			overruled = score
		}
	}
	if local.Program != "" {
		if applied.Program = ""; set.Program != local.Program {
			overruled.Program = set.Program
		}
	}
	// The argument set is a decision that was made in a shard's folder, and its note explains its changes to the grade. Drop
	// that note if all those changes were overruled. Also drop it if the decision is only a note, and the merged folder
	// already has a note for the student.
	if !applied.ChangesGrade() && (set.ChangesGrade() || local.Note != "") {
		applied.Note = ""
	}
	return applied, overruled
}

// withShardFacts returns the command c with the facts that release 1.6.0 gave it after the shard's record r. If the merged
// folder had its own command (isLocal) about the same files and score, the settled entries of both are combined. Otherwise the
// shard's facts replace those of c, unless the folder's own command changes the grade.
func withShardFacts(
	c decision.Record, r decision.Record, applied, local decision.Adjustment, isLocal bool,
) decision.Record {
	switch {
	case isLocal && c.Facts.Files == r.Facts.Files && c.Facts.Score == r.Facts.Score:
		c.Facts.Entries = slices.Compact(slices.Sorted(slices.Values(slices.Concat(c.Facts.Entries, r.Facts.Entries))))
		c.Adjustment.Reviewed = c.Adjustment.Reviewed && !applied.ChangesGrade()
	case !local.ChangesGrade():
		c.Student, c.Facts, c.Pending = r.Student, r.Facts, r.Pending
		c.Adjustment.Reviewed = r.Adjustment.Reviewed
	}
	return c
}
