package locate

import (
	"context"
	"slices"

	"isrgrade/grader/result"
)

// No small edit supplies a missing rule. This file finds the place for one by the test that it belongs beside. That
// test is on the line whose edit makes it always hold, which shows in the output as a known mistake.

// A Neighbor says how to find the place of a finding's missing code; see [isrgrade/reference.Neighbor].
type Neighbor struct {
	Case    int // the index of the finding's trace in Goal.Cases
	Example int // the index in Goal.OtherMistakes of the mistake that a program makes if the test always holds
	Advice  string
}

// findNeighbor sets s.neighbor. It comes before the search for a fix, because that may use up the time, and needs the
// same shared builds.
func (s *search) findNeighbor(ctx context.Context) error {
	if s.Neighbor == nil {
		return nil
	}
	example := s.OtherMistakes[s.Neighbor.Example]
	traces := []int{len(s.all) - len(s.OtherMistakes) + s.Neighbor.Example}
	var unedited []byte
	_, err := s.source.firstRejected(ctx, nil, exactRun, traces, func(r run) bool {
		unedited = slices.Clone(r.output)
		return true
	})
	if err != nil {
		return err
	}
	isForced := func(r run) bool { return s.isComplete(r) && example.IsOnlyChangeIn(r.output, unedited) }
	for e, err := range s.source.fixingEdits(ctx, testRound, nil, traces, isForced) {
		if err != nil || s.files.changesTest(e) {
			s.neighbor = e
			return err
		}
	}
	return ctx.Err()
}

// changesTest reports whether an edit changes a comparison, or makes a branch unconditional.
func (s sources) changesTest(e edit) bool {
	if e.Change != "" {
		return e.Change == result.ChangeUnwrap || e.Change == result.ChangeRemoveTest
	}
	return s.location(e).Subject == result.SubjectComparison
}

// neighborLocations returns the place of the missing code, unless one of the shown edits corrects that finding.
func (s *search) neighborLocations(shown []result.Location) []result.Location {
	if s.neighbor == (edit{}) || s.hasLine(s.Neighbor.Case, shown) {
		return nil
	}
	edited := s.files.location(s.neighbor)
	return []result.Location{{
		File: edited.File, Line: edited.Line, Source: edited.Source,
		Evidence: result.EvidenceNeighbor, Message: s.Neighbor.Advice, Fault: s.faultOf(s.Neighbor.Case),
	}}
}
