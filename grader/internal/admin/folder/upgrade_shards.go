package folder

import (
	"slices"

	"isrgrade/grader/internal/admin/decision"
)

// Release 1.6.0 put the records of shards into the log of the merged folder, and had rules for them in its fold. This file
// applies those rules once, and stores each outcome as the record of a merge.

// storedRecord is a record of any release.
type storedRecord struct {
	decision.Record
	Shard string `json:"shard"` // the shard from which a merge of release 1.6.0 took it
}

// A logUpgrade holds the upgraded log, and the parts that were set in the merged folder itself, which a shard could not change.
type logUpgrade struct {
	store *decision.Store
	local map[string]decision.Override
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
		u.local[id] = local.With(r.Set)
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

// merged returns the record of a merge that has the effect which a shard's command or undo had.
func (u logUpgrade) merged(r decision.Record) decision.Record {
	id := r.Student.ID
	c, conflicts := u.store.Commands[id], u.store.Conflicts[id]
	local, isLocal := u.local[id]
	switch {
	case r.Kind == decision.Undone && isLocal:
		local.Reviewed = c.Override.Reviewed
		c.Override, conflicts = local, nil
	case r.Kind == decision.Undone:
		c, conflicts = decision.Command{Student: r.Student, AcceptedOverride: r.AcceptedOverride}, nil
	default:
		set, overruled := splitParts(r.Set, local)
		if overruled.ChangesGrade() {
			does := decision.Command{Student: r.Student, Override: overruled}.Describe()
			conflicts = []decision.Conflict{{Record: r.Identity(), From: r.From, Does: does}}
		} else if r.Set.SetsScore() && local.SetsScore() || r.Set.Program != "" && local.Program != "" { // the shard now agrees
			conflicts = nil
		}
		c = withShardFacts(c, r, set, local, isLocal)
		c.Override = c.Override.With(set)
	}
	merged := c.Record(decision.Merged, r.Stamp)
	merged.Replaces, merged.Copied, merged.Conflicts = true, []decision.Record{r}, conflicts
	return merged
}

// splitParts separates the parts of a shard's command that applied from those that differed from a local part.
func splitParts(set, local decision.Override) (applied, overruled decision.Override) {
	applied = set
	if local.SetsScore() && set.SetsScore() {
		applied.Points, applied.Deduct = nil, nil
		if score := (decision.Override{Points: set.Points, Deduct: set.Deduct}); !local.With(score).Equal(local) {
			overruled = score
		}
	}
	if local.Program != "" && set.Program != "" {
		if applied.Program = ""; set.Program != local.Program {
			overruled.Program = set.Program
		}
	}
	if !applied.ChangesGrade() && (set.ChangesGrade() || local.Note != "") { // the note explained what did not apply
		applied.Note = ""
	}
	return applied, overruled
}

// withShardFacts returns a command with the facts that it had after the shard's record r.
func withShardFacts(c decision.Command, r decision.Record, applied, local decision.Override, isLocal bool) decision.Command {
	switch {
	case isLocal && c.Facts.Files == r.Facts.Files && c.Facts.Score == r.Facts.Score:
		c.Facts.Entries = slices.Compact(slices.Sorted(slices.Values(slices.Concat(c.Facts.Entries, r.Facts.Entries))))
		c.Override.Reviewed = c.Override.Reviewed && !applied.ChangesGrade()
	case !local.ChangesGrade():
		c.Student, c.Facts, c.AcceptedOverride, c.OverrideChanged, c.Pending = r.Student, r.Facts, r.AcceptedOverride, r.OverrideChanged, r.Pending
		c.Override.Reviewed = r.Set.Reviewed
	}
	return c
}
