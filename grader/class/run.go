package class

import (
	"context"
	"errors"
	"fmt"

	"isrgrade/grader/class/platform/mirror"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
	"isrgrade/grader/submission"
	"isrgrade/runner"
)

// Plan describes what to grade, how, and where the results go.
type Plan struct {
	Title       string
	Total       result.Total         // the assignment's points
	Site        string               // the web site whose playground the student pages link to; "" for none
	Date        string               // the date of the run, shown on the index page; "" for none
	Folder      string               // the folder that holds the submissions
	Submissions []Submission         // all submissions of the class, including those of other shards
	Roster      *students.RosterGaps // where the roster and the submissions disagree; nil without a roster
	Mirror      *mirror.Index        // see [Listing.Mirror]
	Grading     submission.Grader
	Track       string        // the id of the exercise
	Tracks      report.Tracks // for drawing traces on the pages
	Out         string        // the output folder
	// Show says how much the reports reveal of hidden cases. If [Plan.Only] is set, it applies only to
	// the pages of the selected submissions.
	Show result.Show
	// PersistentShow takes the place of a Show that reveals hidden cases once the run is over. If it is "", Show lasts.
	PersistentShow result.Show

	Shard   manifest.Shard // the part of the class that this machine grades
	Only    []string       // the submissions to grade, by id or unique name; empty means all
	Regrade bool           // also grade those whose result is up to date; see also [OtherAssignmentError]
	Jobs    int            // the number of submissions to grade concurrently
	// Students is the roster, which is stored in the output folder; nil for none.
	Students *Roster
	// Settings holds the options of Plan.Grading in an encoding that the caller chooses. It is stored in the output folder,
	// and [StoredState.Settings] returns it to a later run. SettingsKept is set if this run reuses the stored settings,
	// because the user gave none.
	Settings     []byte
	SettingsKept bool
	Stated       manifest.Stated // the value of each setting, and which ones the user gave explicitly
	// ChangesRuns reports whether the cases or the options differ from those that the output folder has stored. It is
	// called only if another build of isrgrade has stored them. If it is nil, they count as the same.
	ChangesRuns func() bool
	// TrackIsChosen is set if the user insists on Track, even if most programs are for another exercise.
	TrackIsChosen bool
	// Warnings are problems with the cases, for the list of things that the instructor should check.
	Warnings []string
	// Cases are saved in the output folder, so that later runs can read them with [folder.Folder.Cases].
	Cases []folder.CaseSet
	// Feedback is the platform for which FeedbackFile is written; "" for none.
	Feedback pages.Platform
	// ToolsMemory is a file that caches the versions of compilers and interpreters; "" disables
	// the cache.
	ToolsMemory string
	// Open opens a runner for a worker.
	Open  func(context.Context) (runner.Runner, error)
	Watch Watch

	inOtherSections []string // the ids of the submissions that Moodle hides from the teacher; see unselected.go
}

// Watch receives the progress of a run. Its functions are never called concurrently, and each
// may be nil.
type Watch struct {
	// Gone is called with the names of submissions that an earlier run graded but that are no longer in
	// the class's folder.
	Gone func(labels []string)
	// Doubted is called with the lines of the journal, the file of stored results, that were edited or
	// damaged.
	Doubted func(lines []journal.InvalidLine)
	// ToolChanged is called with the old and the new version of a tool, because of which submissions are graded again.
	ToolChanged func(change string)
	// Begin is called once, with the number of submissions that will have a result, how many of them have theirs
	// already, and how many must be run. Any others get the result of identical files.
	Begin func(all, graded, toRun int)
	// Graded is called for each submission that is graded now, in the order in
	// which they finish.
	Graded func(r assessment.Assessment)
	// Slow is called with the name of a submission, once, if grading it takes long.
	Slow func(student students.Person)
}

// Change describes a submission that was graded again.
type Change struct {
	ID, Name      string
	Before, After result.Points // the measured scores
	OldVerdict    result.Verdict
	NewVerdict    result.Verdict
	// Why names the inputs that changed, such as "program" or "cases". It is empty if nothing changed and
	// [Plan.Regrade] forced the new grading.
	Why         []string
	OnlyWeights bool // the stored result was rescored, and no program ran
	// FinalBefore and FinalAfter are the scores with the instructor's decision.
	FinalBefore, FinalAfter result.Points
	HadNoScore, HasNoScore  bool // whether they do not exist, because the grader failed
}

// Moved reports whether the grade changed.
func (c Change) Moved() bool { return c.Before != c.After || c.OldVerdict != c.NewVerdict }

// Report is the outcome of a run.
type Report struct {
	Summary pages.Summary
	Changes []Change // sorted by id
	Graded  int      // the number of submissions that this run graded
	Left    int      // the number of submissions left ungraded because of Plan.Only
	Kept    int      // the number of results of another build of isrgrade, which were not regraded
	// Feedback is the platform for which FeedbackFile was written, or "".
	Feedback pages.Platform
	// ChangedPages counts the pages in FeedbackFile that its last version lacked, or had with other content.
	ChangedPages int
	// RevealingPages is the result of [pages.Revealing].
	RevealingPages []string
	// EditedCSV is the path under which a CSVFile that somebody had edited was kept, or "".
	EditedCSV string
	// NoFeedback are the students whom FeedbackFile leaves out, each with the reason as the note.
	NoFeedback []students.Person
	// RemovedFeedback is the platform of a FeedbackFile that was deleted because this run writes none, or "".
	RemovedFeedback pages.Platform
	// Only [Merge] sets these two lists of messages. KeptByMerge describes each result or setting that the output folder kept,
	// because the merged folders had an older one. TakenByMerge describes each decision that the merge changed.
	KeptByMerge, TakenByMerge []string
	// SameShards is set by [Merge] if no shard has run since the last merge, as happens if their job was canceled.
	SameShards bool
	// FailedIn, which only [Merge] sets, lists the folders from which the results with a judge error come.
	FailedIn []string
	// OlderRoster is set if the roster is an older worksheet than one that was read before, and says what shows that.
	OlderRoster string
	// CanFillRoster is set if the roster is a worksheet that is not known to be old, and has not been filled before.
	CanFillRoster bool
	Uncleaned     error // cleanup errors, which affect no result
}

// InterruptedError reports that a run was stopped. The finished results are in the journal.
type InterruptedError struct {
	Done, All int
	Err       error
}

func (e *InterruptedError) Error() string {
	return fmt.Sprintf("stopped with %d of %d submissions graded", e.Done, e.All)
}

func (e *InterruptedError) Unwrap() error { return e.Err }

// Run grades the submissions that have no current result, and writes the reports. Errors are
// *InterruptedError, *refusal.Error, *BusyError, *OutputError, *UnknownIDError, *OtherTrackError,
// *OtherExerciseError, *OtherAssignmentError, *NewerError, *ReportsError, or internal.
// An error that affects only one submission is in its result.
func Run(ctx context.Context, plan Plan) (done Report, err error) {
	if err := pages.CheckFeedback(plan.Feedback, toStored(plan.Submissions), plan.Folder); err != nil {
		return Report{}, err
	}
	plan.Roster = students.WithDistinctIDs(plan.Roster, toStored(plan.Submissions))
	if plan.Only, err = plan.selectedIDs(); err != nil {
		return Report{}, err
	}
	err = folder.Folder(plan.Out).Change(func(w *folder.Writer) error {
		done, err = runBatch(ctx, plan, w)
		return err
	})
	return done, err
}

// runBatch grades the plan's shard into a locked output folder.
func runBatch(ctx context.Context, plan Plan, w *folder.Writer) (Report, error) {
	u, err := load(w, plan)
	if err != nil {
		return Report{}, err
	}
	choices := u.session.lastChoices() // observe moves the facts to the ids of this run
	if err := u.observe(); err != nil {
		return Report{}, err
	}
	b := &batch{session: u.session, update: u, rollbacks: map[string]manifest.Rollback{}}
	b.seen = map[string]manifest.Seen{}
	b.lastChoices = choices
	defer b.close()
	if err := b.grade(ctx); err != nil {
		return Report{}, err
	}
	u.session.forgetGradedWork()
	m, err := u.complete(b.manifest())
	if err != nil {
		return Report{}, err
	}
	done, err := u.write(m)
	done.Graded = b.graded
	done.Kept = b.work.kept
	done.Uncleaned = errors.Join(b.cleanupErrors...)
	return done, err
}
