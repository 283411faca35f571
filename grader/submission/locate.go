package submission

import (
	"cmp"
	"context"
	"errors"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"isrgrade/grader/internal/analysis/locate"
	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// maxLocations is how many locations a result has at most.
const maxLocations = 3

// located is the outcome of the search for the faulty line.
type located struct {
	locations []result.Location // their files are relative to the build folder
	note      string
	timedOut  bool // the note says that the search used up its time
}

// A lead is what the earlier steps know about a program, beyond its result.
type lead struct {
	isForOther bool                     // see [mismatch]
	tolerance  trial.Tolerance          // see [locate.Goal]
	passed     []string                 // the cases that pass with that tolerance
	faults     mistakesearch.Hypothesis // see [locate.Goal.ExactFaults]
}

// locate finds the source lines at which the program is probably wrong. It does nothing unless the program failed
// a visible case, or one of the extra traces that are run after it passes every case.
func (g Grader) locate(
	ctx context.Context, runners []runner.Runner, prepared toolchain.Prepared, r result.Result, known lead,
) (located, error) {
	failedUnscored := r.Verdict == result.Accepted && r.Counterexample != nil
	if !g.Locate || r.Verdict == result.JudgeError || !failedVisibleCase(r) && !failedUnscored {
		return located{}, nil
	}
	if prepared.Folder == "" {
		return located{note: locate.NotTried("check needs the source file, and not a command.")}, nil
	}
	if g.Options.Tell != nil {
		g.Options.Tell("looking for the line") // report progress
	}
	if g.BeforeLocating != nil {
		g.BeforeLocating(r)
	}
	defer debuglog.Phase(ctx, "locate")()
	wait := cmp.Or(g.LocateWait, locate.WallLimit(g.LocateTime))
	untilChanged, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		select {
		case <-g.EndSearch:
			cancel()
		case <-untilChanged.Done():
		}
	}()
	budget, stop := context.WithTimeout(untilChanged, wait)
	defer stop()
	searched, isDirect := g.directBuild(budget, runners[0], prepared, r)
	if isDirect {
		defer searched.Close()
	}
	search := workbench{g, runners, searched}.search(untilChanged, budget, r, known)
	if isDirect {
		moveLocations(search.Locations, searched, prepared)
	}
	found := located{locations: bestLocations(search.Locations, g.ShowFix), note: search.Note}
	if search.OutOfTime {
		debuglog.Fallback(ctx, "locate", "out of time")
	}
	switch {
	case ctx.Err() != nil:
		found.note = "" // the search was interrupted, so do not report that it failed
	case untilChanged.Err() != nil:
		found.note = "The search for the line was ended early, because the program has changed."
	case slices.ContainsFunc(found.locations, func(l result.Location) bool { return l.IsEdit() && !l.Unconfirmed }):
	case search.OutOfTime:
		found.note = locate.OutOfTime(wait)
		found.timedOut = true
	case search.OutOfCPU:
		found.note = locate.OutOfCPU(g.editBudget(r))
		found.timedOut = true
	}
	return found, ctx.Err()
}

// search finds the suspect lines until budget ends, and then adds the compiler's warnings.
func (w workbench) search(ctx, budget context.Context, r result.Result, known lead) locate.Findings {
	w, stop := w.withOneCompiler(ctx)
	defer stop()
	found := w.grader.findLines(budget, w.runners, w.program, r, known)
	found.OutOfTime = found.OutOfTime || errors.Is(budget.Err(), context.DeadlineExceeded)
	if !w.grader.looksOnlyForCrash(r, known) {
		found.Locations = withWarnings(found.Locations, w.grader.warningLocations(ctx, w.runners[0], w.program, r))
	}
	return found
}

// findLines collects the suspect source lines from three sources: where the program crashes or loops, where a small
// edit makes cases pass, and where a printed word is misspelled.
func (g Grader) findLines(
	ctx context.Context, runners []runner.Runner, prepared toolchain.Prepared, r result.Result, known lead,
) locate.Findings {
	if g.looksOnlyForCrash(r, known) {
		return locate.Findings{Locations: g.crashLocations(ctx, runners[0], prepared, r)}
	}
	var crashes []result.Location
	wait := g.inBackground(runners, func(on runner.Runner) { crashes = g.crashLocations(ctx, on, prepared, r) })
	found := g.editLocations(ctx, runners, prepared, r, known)
	wait()
	found.Locations = slices.Concat(crashes, found.Locations, g.wordLocations(prepared, r))
	return found
}

// looksOnlyForCrash reports whether the program was written for another exercise, or the check has given up on it.
func (g Grader) looksOnlyForCrash(r result.Result, known lead) bool {
	return known.isForOther || g.gaveUpOnHang(r)
}

// inBackground starts work on a runner of its own, and returns a function that waits for its end. If there is only one
// processor to use, or no further runner, it does the work at once.
func (g Grader) inBackground(runners []runner.Runner, work func(runner.Runner)) (wait func()) {
	var running sync.WaitGroup
	if len(runners) > 1 && g.Options.OpenWarm != nil {
		if own, err := g.Options.OpenWarm(runners[0].Confinement()); err == nil {
			running.Go(func() {
				defer own.Close()
				work(own)
			})
			return running.Wait
		}
	}
	work(runners[0])
	return running.Wait
}

// namesFault reports whether the report names a mistake, a rule or a fault of input and output, so that the student has
// a lead without the line.
func namesFault(r result.Result) bool {
	return slices.ContainsFunc(findings.List(r), func(f findings.Finding) bool {
		return f.Is(findings.Mistake, findings.Behavior, findings.Rule, findings.Output, findings.Hint)
	})
}

func failedVisibleCase(r result.Result) bool {
	return slices.ContainsFunc(r.Cases, func(c result.CaseResult) bool { return !c.Hidden && c.Verdict != result.Accepted })
}

// faultExamples returns the findings whose lines can be searched for, and the example of each as a case that can be
// run. For an unfinished program, those are only the findings up to the stage to write next. With skipOutput, it leaves
// out the faults of output that the search overlooks.
//
// If a hidden case failed, an example or its key might reveal something about that case. Only the findings that show
// without it are then returned: those of a visible case, of the next stage, or of a broken rule.
func (g Grader) faultExamples(r result.Result, skipOutput bool) (faults []findings.Finding, traces []trial.Case) {
	for _, f := range findings.List(r) {
		e := f.Example
		if e == nil || e.Case != nil && e.Case.Hidden {
			continue
		}
		// A mistake in a later stage's rule is the next step if it is what fails the current stage.
		if r.Step != nil && (f.IsMinor || f.Stage > r.Step.Stage && f.Key != result.FaultStep) {
			continue
		}
		if skipOutput && f.IsAmong(r.Hints.Overlookable()) {
			continue
		}
		isPublic := e.Case != nil || f.Rules != nil || f.Key == result.FaultStep || f.Kind == findings.Crash
		trace, err := g.Suite.CounterexampleCase(&result.Counterexample{Trace: e.InputText()})
		if err != nil || r.FailedHiddenCase() && !isPublic {
			continue
		}
		if f.Key == result.FaultStep {
			trace.Stage = r.NextStage
		}
		faults, traces = append(faults, f), append(traces, trace)
	}
	return faults, traces
}

// withWarnings adds each of the compiler's warnings to the location of its line. The other warnings become locations of
// their own, unless they would only distract from an edit that makes every case pass.
func withWarnings(locations, warnings []result.Location) []result.Location {
	for _, warning := range warnings {
		for i, l := range locations {
			if l.Evidence != result.EvidenceWarning && l.File == warning.File && l.Line == warning.Line {
				locations[i].Warning = cmp.Or(l.Warning, warning.Message)
			}
		}
	}
	if slices.ContainsFunc(locations, result.Location.FixesAll) {
		return locations
	}
	return append(locations, warnings...)
}

// bestLocations returns the locations with the strongest evidence, each line once.
func bestLocations(locations []result.Location, showFix bool) []result.Location {
	var best []result.Location
	for _, evidence := range []string{
		result.EvidenceEdit, result.EvidenceCrash, result.EvidencePartial, result.EvidenceNeighbor,
		result.EvidenceWord, result.EvidenceWarning,
	} {
		for _, location := range locations {
			sameLine := func(other result.Location) bool { return other.File == location.File && other.Line == location.Line }
			if location.Evidence != evidence || slices.ContainsFunc(best, sameLine) {
				continue
			}
			if !showFix {
				location.Fix, location.Patch = "", nil
			}
			best = append(best, location)
		}
	}
	return best[:min(len(best), maxLocations)]
}

// relativeToSubmission makes the files of locations relative to the submission instead of
// the build folder. It drops a location in a file that the build generated.
func relativeToSubmission(locations []result.Location, prepared toolchain.Prepared, part intake.Part) []result.Location {
	var kept []result.Location
	for _, location := range locations {
		copied, err := filepath.Rel(prepared.Root, filepath.Join(prepared.Folder, location.File))
		if location.File = originalFile(part.Path, filepath.ToSlash(copied)); err == nil && location.File != "" {
			location.File = path.Join(part.Label, location.File)
			kept = append(kept, location)
		}
	}
	return kept
}

// originalFile maps copied, the name of a file in the build folder, back to the name of the original file
// in the submission at path. It returns "" if there is no original. The names can differ because a build
// may put the copy into subfolders, or rename a submission that is a single file.
func originalFile(path, copied string) string {
	base, single := path, isRegular(path)
	if single {
		base = filepath.Dir(path)
	}
	source := base
	if course, found := toolchain.CourseFolder(path); found {
		source = course
	}
	for name, more := copied, true; more; _, name, more = strings.Cut(name, "/") {
		file := filepath.Join(source, name)
		if relative, err := filepath.Rel(base, file); err == nil && isRegular(file) {
			return filepath.ToSlash(relative)
		}
	}
	if single && !strings.Contains(copied, "/") {
		return filepath.Base(path)
	}
	return ""
}

func isRegular(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular()
}
