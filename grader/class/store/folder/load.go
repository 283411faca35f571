package folder

import (
	"errors"
	"io/fs"
	"slices"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/internal/lists"
	"isrgrade/internal/osfile"
)

// State is what an output folder stores, in today's form, whichever release wrote it.
type State struct {
	Run     manifest.Manifest // the zero value if no run has used the folder
	Store   decision.Store
	Journal *journal.Journal
}

// An Upgrader computes what early releases did not store. That takes the cases, the roster and the grading, which
// this package does not know.
type Upgrader struct {
	// Cases is the suite that is about to be used, if any.
	Cases   journal.Cases
	Missing MissingFunc
	// Facts returns what the reports of the last run show of each student.
	Facts func(Folder, State) (decision.Store, error)
}

// A MissingFunc returns the students in gaps who have no submission, with what a folder's roster says about them.
type MissingFunc func(f Folder, gaps *students.RosterGaps) []students.Student

// Load reads the folder, and converts it to today's form. It writes nothing. The argument results is the open journal.
// A caller that needs no results, and does not hold the exclusive lock, may pass nil.
func (f Folder) Load(results *journal.Journal, upgrader Upgrader) (State, error) {
	state, err := f.loadWithFacts(results, upgrader)
	if err == nil {
		state.Store = f.withStandings(state.Run, state.Store)
	}
	return state, err
}

func (f Folder) loadWithFacts(results *journal.Journal, upgrader Upgrader) (State, error) {
	run, err := f.readRun()
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return State{}, err
	}
	// A manifest without Values may not say which submissions --only left ungraded.
	if err == nil && run.Values == nil && !f.Has(Unfinished) {
		run.Ungraded = lists.AppendNew(run.Ungraded, f.unreportedIDs(run.Manifest)...)
	}
	if results != nil {
		results.Recognize(journal.Cases{FirstRelease: run.FirstSuite, Suite: run.Key.Suite, Weights: run.Key.Weights})
		results.Recognize(upgrader.Cases)
	}

	state := State{Run: run.Manifest, Journal: results}
	state.Store, err = f.decisions(run, upgrader)
	f.relocate(state.Store.Refused)
	if err != nil || state.Store.Shown != nil {
		return state, err
	}
	if results == nil {
		state.Store, err = f.factsFromJournal(state, upgrader)
		return state, err
	}
	shown, err := upgrader.Facts(f, state)
	state.Store = run.upgradeFacts(state.Store, shown)
	return state, err
}

// relocate follows the work of refused batches, if it has been moved or copied together with the output folder.
func (f Folder) relocate(refused []decision.Work) {
	for i, work := range refused {
		refused[i].Folder = manifest.Manifest{Out: work.Out}.Relocate(work.Folder, string(f))
		refused[i].Out = osfile.RealPath(string(f))
	}
}

// factsFromJournal completes the facts of a folder that has no facts.json. They matter only to its overrides, so
// without any the journal stays closed.
func (f Folder) factsFromJournal(state State, upgrader Upgrader) (decision.Store, error) {
	if len(state.Store.Overrides) == 0 {
		return state.Store, nil
	}
	results, err := f.ReadJournal()
	if err != nil {
		return state.Store, err
	}
	defer results.Close()
	state, err = f.Load(results, upgrader)
	return state.Store, err
}

// unreportedIDs returns the ids of the run's submissions that its reports lack. Without reports, none is known to be.
func (f Folder) unreportedIDs(run manifest.Manifest) (ids []string) {
	reported := f.reportedResults()
	for _, student := range run.Submissions {
		isReported := slices.ContainsFunc(reported, func(a assessment.Assessment) bool { return a.ID == student.ID })
		if reported != nil && !isReported && run.Shard.Has(student.ID) {
			ids = append(ids, student.ID)
		}
	}
	return ids
}
