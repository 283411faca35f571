package locate

import (
	"cmp"
	"context"
	"math"
	"slices"

	"isrgrade/grader/result"
)

// Deleting a correct statement can hide a fault, so a deletion counts as a fix only if every case then passes. Beside
// another fault, no deletion can achieve that. One that corrects an example and breaks nothing gives a place to look.

// demoteDeletion lowers the level of a candidate that deletes a statement to fixesTrace, so that it does not count,
// unless every case passes. It does the same to another edit of that statement that achieves no more than the deletion
// did, since that edit probably just disables the statement.
func (s *search) demoteDeletion(c candidate) candidate {
	if c.level <= fixesTrace || c.level == passesAll {
		return c
	}
	last := c.edits[len(c.edits)-1]
	disables := func(deletion candidate) bool {
		return s.files.overlap(deletion.edits[0], last) && compare(c, deletion) <= 0
	}
	if slices.ContainsFunc(c.edits, edit.isDeletion) {
		deletion := candidate{edits: []edit{last}, level: c.level, held: c.held, target: c.target}
		s.deletions = append(s.deletions, deletion)
	} else if !slices.ContainsFunc(s.deletions, disables) {
		return c
	}
	c.level = fixesTrace
	return c
}

// isHarmlessRemoval reports whether a single edit removes one of the student's own statements, and thereby fixes its
// target without breaking a case or a rule.
func (c candidate) isHarmlessRemoval() bool {
	return c.level != useless && c.edits[0].Change == result.ChangeRemove && c.harmsNoRule && !c.isStarters
}

// chooseRemoval sets s.surplus to the best of s.removals: that for the earliest finding without a line, and among
// those, the one that fixes the most cases. Only that edit is confirmed with exact runs.
func (s *search) chooseRemoval(ctx context.Context) error {
	shown := s.locations()
	hasLine := func(c candidate) bool { return s.hasLine(s.Targets[c.target].Case, shown) }
	s.removals = slices.DeleteFunc(s.removals, hasLine)
	if len(s.removals) == 0 {
		return nil
	}
	before, err := s.firstWrongLines(ctx, nil, exactRun)
	var tallies []tally
	for _, c := range s.removals {
		if err != nil {
			return err
		}
		var after map[int]int
		after, err = s.firstWrongLines(ctx, c.edits, quickRun)
		if fixed, isWorse := s.progress(before, after); !isWorse {
			tallies = append(tallies, tally{c, fixed})
		}
	}
	slices.SortStableFunc(tallies, func(a, b tally) int { return cmp.Or(a.target-b.target, b.fixed-a.fixed) })
	for i := 0; i < len(tallies) && err == nil && s.surplus.edits == nil; i++ {
		err = s.confirmRemoval(ctx, tallies[i])
	}
	return err
}

func (s *search) confirmRemoval(ctx context.Context, t tally) error {
	if brings, err := s.bringsMistake(ctx, t.candidate); brings || err != nil {
		return err
	}
	c, err := s.confirm(ctx, t.candidate)
	if err == nil && c.isHarmlessRemoval() {
		s.surplus = t
	}
	return err
}

// noWrongLine is the first wrong line of a run that passes.
const noWrongLine = math.MaxInt

// firstWrongLines runs a program on s.Failed, and returns the index of each run's first wrong line. A run that crashes
// may have lost its output, and counts as wrong from the start.
func (s *search) firstWrongLines(ctx context.Context, edits []edit, exact bool) (map[int]int, error) {
	lines := map[int]int{}
	if len(s.Failed) == 0 {
		return lines, nil
	}
	_, err := s.source.firstRejected(ctx, edits, exact, s.Failed, func(r run) bool {
		if !s.isComplete(r) {
			return true
		}
		lines[r.trace] = noWrongLine
		if difference := s.firstDifference(r); difference != nil {
			lines[r.trace] = difference.Line
		}
		return true
	})
	return lines, err
}

// progress compares two results of [search.firstWrongLines]. It counts the cases that pass afterwards, and reports
// whether a case that failed already now goes wrong sooner. If most cases fail, only that reveals a harmful edit.
func (s *search) progress(before, after map[int]int) (fixed int, isWorse bool) {
	for _, trace := range s.Failed {
		if after[trace] == noWrongLine {
			fixed++
		}
		isWorse = isWorse || after[trace] < before[trace]
	}
	return fixed, isWorse
}

// surplusLocations returns the statement too many, unless one of the shown edits corrects the same finding.
func (s *search) surplusLocations(shown []result.Location) []result.Location {
	if s.surplus.edits == nil || s.hasLine(s.Targets[s.surplus.target].Case, shown) {
		return nil
	}
	return []result.Location{s.partialLocation(s.surplus)}
}
