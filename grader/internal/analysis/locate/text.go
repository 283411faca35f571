package locate

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"isrgrade/grader"
	"isrgrade/grader/internal/trial"
	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

const (
	maxBuilds  = 400 // the budget for finding one edit
	sampleSize = 10  // the approximate number of required traces on which edits are tried at first
	// editsShare is the share of the time in which edits are tried. The rest is for confirming them.
	editsShare = 0.8
)

// TextSearch searches for a fix of a program in any language but Python. A fix is one or two small edits of the source
// text with which the program passes the required traces: the cases of the stages that the student has written.
// Text finds edits by regular expressions, and builds each edited copy. The search itself is in search.go.
type TextSearch struct {
	Program toolchain.Prepared
	Goal
	// Suspects lists the lines that other evidence points to. They are edited first.
	Suspects []grader.Location
	Field    string // the field of the first wrong reply, or ""
	// Words are keywords of the lines that are related to the condition under which the program fails.
	Words []string
}

// Search returns what it finds before the deadline of ctx, using all runners at once.
func (t TextSearch) Search(ctx context.Context, runners []runner.Runner) Findings {
	defer debuglog.Phase(ctx, "search for an edit")()
	if runners[0].Confinement().Level < runner.LevelRestricted { // an edit can enable code that its author switched off
		return Findings{Note: "Small edits were not tried: the sandbox here cannot keep an edited program from your files and the network."}
	}
	source := &textSource{TextSearch: t, passed: map[textRun]bool{}}
	if !source.listEdits() {
		return Findings{Note: tooLargeNote}
	}
	defer source.close()
	var found Findings
	err := source.open(ctx, runners)
	if err == nil {
		found.Edits, err = source.search(ctx)
	}
	debuglog.Log(ctx, "search for an edit", "edits", len(source.edits), "builds", source.cost(), "error", err)
	switch {
	case err == nil || len(found.Edits) > 0:
	case errors.Is(err, context.DeadlineExceeded):
		found.Note = OutOfTime
	default:
		found.Note = failedNote
	}
	return found
}

// search tries edits on a sample of the traces, because a run is slow in some languages. A trace that refutes
// a fix joins the sample, and the search begins again; no run is repeated.
func (t *textSource) search(ctx context.Context) ([]Edit, error) {
	s := &search{source: t, roundGroups: [][]int{{0}, {1}, {2}}, workers: len(t.workers), maxFixes: 1, maxCost: maxBuilds, required: t.required()}
	s.omitted = t.outsideSample(s.required)
	tryCtx, cancel := context.WithTimeout(ctx, time.Duration(editsShare*float64(timeLeft(ctx))))
	defer cancel()
	for {
		var err error
		if s.failing, err = t.originalFailures(tryCtx, s.allTraces()); err != nil {
			return nil, err
		}
		omitted := len(s.omitted)
		if !slices.ContainsFunc(s.failing, s.isRequired) {
			if omitted == 0 {
				return nil, nil
			}
			s.omitted = nil // the sample misses the fault, so use all traces
			continue
		}
		s.candidates = nil
		searchErr := s.run(tryCtx)
		fixes, err := s.confirmedFixes(ctx)
		if len(fixes) > 0 {
			return t.describe(ctx, s, t.asRemoval(ctx, s, fixes[0])), nil
		}
		for _, trace := range t.refutingTraces {
			delete(s.omitted, trace)
		}
		if err = cmp.Or(err, searchErr); err != nil || len(s.omitted) == omitted {
			return nil, err
		}
	}
}

// outsideSample returns the traces that are not in the sample. The sample has the first len(t.Faults) traces,
// which each show one fault of the program, and evenly spaced ones of the others.
func (t *textSource) outsideSample(required []bool) map[int]bool {
	numRequired := len(slices.DeleteFunc(slices.Clone(required), func(isRequired bool) bool { return !isRequired }))
	omitted := map[int]bool{}
	for trace := len(t.Faults); trace < len(required); trace++ {
		stride := sampleSize
		if required[trace] {
			stride = 1 + numRequired/sampleSize
		}
		if trace%stride != 0 {
			omitted[trace] = true
		}
	}
	return omitted
}

// asRemoval replaces each edit of a fix that only disables a statement by the removal of that statement.
func (t *textSource) asRemoval(ctx context.Context, s *search, fix candidate) candidate {
	for _, removal := range t.edits {
		i := slices.IndexFunc(fix.edits, removal.overlaps)
		if removal.Change != grader.ChangeRemove || i < 0 || fix.edits[i].Change != "" || slices.ContainsFunc(fix.edits[i+1:], removal.overlaps) {
			continue
		}
		edits := slices.Replace(slices.Clone(fix.edits), i, i+1, removal.edit)
		// The traces that the fix repairs are the likeliest to fail.
		passing := slices.DeleteFunc(slices.Concat(s.failing, s.allTraces()), func(trace int) bool { return slices.Contains(fix.failing, trace) })
		if failing, err := t.failures(ctx, 0 /* worker */, edits, passing, firstFailure); err != nil || len(failing) > 0 {
			continue
		}
		if passes, _ := s.confirm(ctx, candidate{edits: edits, failing: fix.failing}); passes {
			fix.edits = edits
		}
	}
	return fix
}

// describe converts the edits of a fix for the report, and finds out which faults each of them repairs alone.
func (t *textSource) describe(ctx context.Context, s *search, fix candidate) (edits []Edit) {
	examples := s.traces(func(trace int) bool { return trace < len(t.Faults) && slices.Contains(s.failing, trace) })
	for _, e := range fix.edits {
		lines, source := t.edits[e.ID].lines, strings.TrimRight(t.files[e.File][e.Start], "\r")
		found := Edit{Location: grader.Location{
			File: e.File, Line: e.Line, Evidence: grader.EvidenceEdit, Change: e.Change, Joint: len(fix.edits) > 1,
			Source: trial.Shortened(source), Patch: &grader.Patch{Line: e.Start + 1, Delete: e.End - e.Start, Insert: []string{}},
		}}
		for _, line := range lines {
			found.Patch.Insert = append(found.Patch.Insert, strings.TrimRight(line, "\r"))
		}
		found.Fix = found.Source + "  // remove this statement"
		if len(lines) > 0 {
			found.Fix = trial.Shortened(strings.TrimRight(lines[0], "\r"))
		}
		if len(fix.failing) > 0 {
			found.Scope = &grader.FixScope{Stages: t.Stages}
		}
		failing, err := fix.failing, error(nil)
		if found.Joint {
			failing, err = t.failures(ctx, 0 /* worker */, []edit{e}, examples, allFailures)
		}
		for _, trace := range examples {
			if err == nil && !slices.Contains(failing, trace) {
				found.FixedFaults = append(found.FixedFaults, t.Faults[trace])
			}
		}
		edits = append(edits, found)
	}
	return edits
}
