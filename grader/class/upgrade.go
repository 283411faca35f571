package class

import (
	"errors"
	"path/filepath"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/internal/intake/archive"
)

// This file has the rules of early releases that need the cases, the reports or the submitted files. Package folder
// has all others.

// upgrader returns what package folder needs to open a folder of an early release for this plan.
func (p Plan) upgrader() folder.Upgrader {
	upgrader := folder.Upgrader{Unreported: unreportedIDs, Facts: reportedFacts}
	if suite := p.Grading.Suite; suite != nil {
		upgrader.Cases = journal.Cases{
			FirstRelease: suite.FirstReleaseDigest(),
			Suite:        suiteDigest(p.Grading),
			Weights:      suite.WeightsDigest(),
		}
	}
	return upgrader
}

// readState loads an output folder for a caller that changes nothing, and needs no results from the journal.
func readState(out string) (folder.State, error) {
	return folder.Folder(out).Load(nil, Plan{}.upgrader())
}

// ReadDecisions returns the decisions that an output folder has stored, and the students whom it knows.
func ReadDecisions(out string) (decision.Store, students.Directory, error) {
	state, err := readState(out)
	missing := LoadState(out).storedRoster().missingSubmissions(state.Run.Roster)
	return state.Store, students.NewDirectory(state.Run.Known(state.Store, toStored(missing))), err
}

func unreportedIDs(out folder.Folder, run manifest.Manifest) (ids []string) {
	// Without the file, nobody is known to be missing.
	book, _ := readReports(filepath.Join(string(out), folder.JSONFile), run)
	for _, ungraded := range book.Ungraded {
		if run.Shard.Has(ungraded.ID) {
			ids = append(ids, ungraded.ID)
		}
	}
	return ids
}

func reportedFacts(out folder.Folder, state folder.State) (decision.Store, error) {
	last := storedSession(Plan{Out: string(out)}, state.Run, state.Journal, state.Store)
	return last.factsAfter(state.Run, last.submissions)
}

// matchesOldDigest reports whether content is the digest that an earlier release would have
// computed for the submission's files. If so, the submission has not changed since that release graded it.
func (e Submission) matchesOldDigest(content string, stored assessment.Assessment) bool {
	if unnamed, err := intake.DigestWithoutFolderNames(e.Files, e.choice()); err == nil && unnamed == content {
		return true
	}
	old, err := intake.OldDigest(e.Files, stored.LeftOut)
	if refused, ok := errors.AsType[*archive.RefusedError](err); ok {
		old, err = intake.RefusalDigest(refused), nil
	}
	// OldDigest applies only to results of releases up to 1.1.0, which are those with an empty GradedFile.
	return err == nil && old == content && e.choice() == "" && stored.GradedFile == ""
}
