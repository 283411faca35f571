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
	maxBuilds  = 400 // of each step of the search
	sampleSize = 10  // of the required traces on which edits are tried at first
	// editsShare is the share of the time in which edits are tried. The rest is for confirming them.
	editsShare = 0.8
)

// Text is a search for a fix by patterns in the source text. It builds each edited copy with the toolchain.
type Text struct {
	Program toolchain.Prepared
	Goal
	// Suspects lists the lines that other evidence points to. They are edited first.
	Suspects []grader.Location
	Field    string // the field of the first wrong reply, or ""
	// Words point to the lines that bear on the condition under which the program fails.
	Words []string
}

// Search returns what it finds before the deadline of ctx, using all runners at once.
func (t Text) Search(ctx context.Context, runners []runner.Runner) Findings {
	defer debuglog.Phase(ctx, "search for an edit")()
	if runners[0].Confinement().Level < runner.LevelRestricted { // an edit can enable code that its author switched off
		return Findings{Note: "Small edits were not tried: the sandbox here cannot keep an edited program from your files and the network."}
	}
	source := &textSource{Text: t, passed: map[textRun]bool{}}
	if !source.listEdits() {
		return Findings{Note: pythonNote("size")}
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
		found.Note = pythonNote("failed")
	}
	return found
}

// search tries edits on a sample of the traces, because a run is slow in some languages. A trace that refutes
// a fix joins the sample, and the search begins again; no run is repeated.
func (t *textSource) search(ctx context.Context) ([]Edit, error) {
	s := &search{source: t, passes: [][]int{{0}, {1}, {2}}, workers: len(t.workers), maxFixes: 1, maxCost: maxBuilds, required: t.required()}
	deadline, ok := ctx.Deadline()
	if !ok {
		deadline = time.Now().Add(Budget)
	}
	trying, cancel := context.WithTimeout(ctx, time.Duration(editsShare*float64(time.Until(deadline))))
	defer cancel()
	for s.omitted = t.outsideSample(s.required); ; s.found = nil {
		var err error
		if s.failing, err = t.unedited(trying, s.traces(func(int) bool { return true })); err != nil {
			return nil, err
		}
		omitted := len(s.omitted)
		if !slices.ContainsFunc(s.failing, s.isRequired) {
			if s.omitted = nil; omitted == 0 {
				return nil, nil
			}
			continue
		}
		stopped := s.run(trying)
		fixes, err := s.confirmed(ctx)
		if len(fixes) > 0 {
			return t.describe(ctx, s, t.asRemoval(ctx, s, fixes[0])), nil
		}
		for _, trace := range t.refuting {
			delete(s.omitted, trace)
		}
		if err = cmp.Or(err, stopped); err != nil || len(s.omitted) == omitted {
			return nil, err
		}
	}
}

// outsideSample returns all traces but the examples, and some short and long ones of the others.
func (t *textSource) outsideSample(required []bool) map[int]bool {
	omitted, count := map[int]bool{}, len(slices.DeleteFunc(slices.Clone(required), func(is bool) bool { return !is }))
	for trace := len(t.Faults); trace < len(required); trace++ {
		if required[trace] && trace%(1+count/sampleSize) != 0 || !required[trace] && trace%sampleSize != 0 {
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
		passing := slices.DeleteFunc(slices.Concat(s.failing, s.traces(func(int) bool { return true })), func(trace int) bool { return slices.Contains(fix.failing, trace) })
		if failing, err := t.failures(ctx, 0, edits, passing, false); err != nil || len(failing) > 0 {
			continue
		}
		if passes, _ := s.confirm(ctx, candidate{edits: edits, failing: fix.failing}); passes {
			fix.edits = edits
		}
	}
	return fix
}

func (t *textSource) describe(ctx context.Context, s *search, fix candidate) (edits []Edit) {
	examples := s.traces(func(trace int) bool { return trace < len(t.Faults) && slices.Contains(s.failing, trace) })
	for _, one := range fix.edits {
		lines, source := t.edits[one.ID].lines, strings.TrimRight(t.files[one.File][one.Start], "\r")
		found := Edit{Location: grader.Location{
			File: one.File, Line: one.Line, Evidence: grader.EvidenceEdit, Change: one.Change, Joint: len(fix.edits) > 1,
			Source: trial.Shortened(source), Patch: &grader.Patch{Line: one.Start + 1, Delete: one.End - one.Start, Insert: []string{}},
		}}
		for _, line := range lines {
			found.Patch.Insert = append(found.Patch.Insert, strings.TrimRight(line, "\r"))
		}
		if found.Fix = found.Source + "  // remove this statement"; len(lines) > 0 {
			found.Fix = trial.Shortened(strings.TrimRight(lines[0], "\r"))
		}
		if len(fix.failing) > 0 {
			found.Scope = &grader.FixScope{Stages: t.Stages}
		}
		failing, err := fix.failing, error(nil)
		if found.Joint {
			failing, err = t.failures(ctx, 0, []edit{one}, examples, true)
		}
		for _, trace := range examples {
			if err == nil && !slices.Contains(failing, trace) {
				found.Passes = append(found.Passes, t.Faults[trace])
			}
		}
		edits = append(edits, found)
	}
	return edits
}
