package submission

import (
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/runner/toolchain"
)

// stepResults holds what the steps of the pipeline have returned. A step that has not run has the zero value.
type stepResults struct {
	choice    intake.Choice
	prepared  toolchain.Prepared
	shown     toolchain.Prepared // see [builder.plainestForm]
	dialect   dialectFinding
	diagnosis grader.Diagnosis // has only the score until the program is diagnosed
	mismatch  mismatch
	located   located

	olderTools []string // see [pipeline.olderToolNotes]
}

// assembleRuns returns a partial result, with only the score, the diagnosis and the notes about the program's dialect.
func (p *pipeline) assembleRuns(found stepResults) result.Result {
	r := found.diagnosis.Result
	r.OtherDialect, r.Notes = found.dialect.name, found.dialect.notes
	return r
}

// assemble combines what the steps of the pipeline have found into the result. The notes and hints of the steps are merged
// here and in the other functions of this file, and not by the steps themselves.
func (p *pipeline) assemble(found stepResults) result.Result {
	r := p.assembleRuns(found)
	r.Hints = p.hintsOf(r, found.mismatch)
	if p.Local {
		r.Compile, r.Run = found.shown.ByHand.Build, found.shown.ByHand.Run
	} else {
		r.ByHand = inProgramFolder(found.shown, found.choice.Submission.Path)
	}
	r.OtherTrack = found.mismatch.alsoTrack
	r.NotBegun = lists.AppendNew(found.mismatch.notBegun, r.NotBegun...)
	r.IsSelection = !p.runsAllCases()
	r.Risks = p.courseRisks(r, found.prepared)
	r.Notes = slices.Concat(r.Notes, found.mismatch.notes, found.prepared.Notes, lineEndNote(r), longTypeNote(r, runtime.GOOS))
	r = withOlderTools(r, found.olderTools)
	r.Locations = relativeToSubmission(found.located.locations, found.prepared, found.choice.Part)
	r.SearchNote = found.located.note
	r.SearchTimedOut = found.located.timedOut
	if p.Options.ForInstructor {
		r.SoleFault = soleFaultOf(r)
	}
	return p.withChoice(p.withVersionAndSeed(withoutFolder(r, found.prepared.Folder)), found.choice, found.prepared)
}

// hintsOf returns the hints of a diagnosed result, together with those that need more than the program's runs.
func (p *pipeline) hintsOf(r result.Result, found mismatch) result.HintList {
	if found.onlyHint {
		return result.HintList{}.WithCause(0, *found.cause)
	}
	all := slices.Clone(r.Hints)
	if cause := found.cause; cause != nil {
		isReplaced := func(hint result.Hint) bool { return hint.FixFirst && hint.Kind == cause.Kind }
		all = slices.DeleteFunc(all, isReplaced).WithCause(0, *cause)
	}
	if problem := startHintOf(r, p.Local); problem != "" {
		cause := result.Hint{Kind: result.HintCannotStart, Title: "the program cannot start", Problem: problem}
		all = all.WithCause(len(all), cause)
	}
	return all
}

// withChoice records which of the programs in a submission was graded, and which others there are.
func (p *pipeline) withChoice(r result.Result, choice intake.Choice, prepared toolchain.Prepared) result.Result {
	r = p.withFolderSettings(r, choice.Candidate)
	if !p.Local { // the submission was handed in, so an instructor will read the result
		r.GradedFile = choice.Name
		r.GradedUpload = choice.Upload + 1 // Uploads count from 1.
		r.ChoiceDoubts = slices.Clone(choice.Doubts)
		r.Prebuilt = choice.IsPrebuilt()
	}
	// If the file that looks like the student's solution passes every case, no other file can do better.
	if choice.Own && r.Verdict == result.Accepted {
		r.ChoiceDoubts = nil
	}
	r.Notes, r.Duplicates = slices.Concat(r.Notes, p.staged.Notes), prepared.Duplicates
	if choice.Note != "" {
		r.Notes = append(r.Notes, choice.Note)
	}
	for _, text := range prepared.Duplicates {
		if !p.Local {
			r.ChoiceDoubts = append(r.ChoiceDoubts, result.Doubt{Kind: result.DoubtUnused, Text: text})
		}
	}
	switch {
	case choice.IsPrebuilt() && len(p.staged.Candidates) > 1:
		r.Notes = slices.Concat(r.Notes, []string{"No source answers, so " + choice.Name + " was graded with the binaries that were handed in."}, choice.Problems)
	case r.Starter && len(choice.Problems) > 0:
		r.Notes = slices.Concat(r.Notes, []string{"The graded program, " + choice.Name + ", prints what the starter prints."}, choice.Problems)
	}
	graded, others := choice.Name, choice.Others
	// Normally the graded program and the others are named as the choice names them. If one of several products of a build
	// (executables or main classes) was chosen, and it has no known source file or there are no other names, name the build's
	// main file and its unused sources instead.
	if choice.Product != "" && (prepared.Source == "" || len(others) == 0) {
		graded, others = prepared.Main, lists.AppendNew(slices.Clone(prepared.Unused), others...)
	}
	if p.Local {
		others = checkable(choice, prepared)
	}
	if len(others) > 0 || p.Local && len(p.staged.Candidates) > 1 {
		r.Sources = []string{path.Clean(choice.Name)}
	}
	if len(others) == 0 {
		return r
	}
	const maxNamed = 8
	r.OtherPrograms = others[:min(len(others), maxNamed)]
	r.Chosen = "graded " + graded + result.AlsoThere + strings.Join(r.OtherPrograms, ", ")
	r.Hints = slices.Concat(result.HintList{{Kind: result.HintChosen, Problem: r.Chosen}}, r.Hints)
	if scores := choice.ProductScores; len(scores) > 1 && slices.Min(scores) != slices.Max(scores) {
		r.ChoiceDoubts = append(r.ChoiceDoubts, result.Doubt{Kind: result.DoubtChoice, Text: "its build makes programs that score differently: " + r.Chosen})
	}
	return r
}

// checkable returns the other programs in the user's folder that check would accept. It leaves out manifests, whose
// main files are listed in their place, and the sources of the graded program.
func checkable(choice intake.Choice, graded toolchain.Prepared) []string {
	return lists.Filter(choice.Others, func(name string) bool {
		return len(toolchain.Programs(filepath.Join(choice.Submission.Path, name))) > 0 && !graded.Uses(name)
	})
}
