package batch

import (
	"context"
	"errors"
	"fmt"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
	"isrgrade/runner"
)

// Plan describes what to grade, how, and where the results go.
type Plan struct {
	session.Scope
	Title string
	Site  string // the web site whose playground the student pages link to; "" for none
	Date  string // the date of the run, shown on the index page; "" for none
	// Show says how much the reports reveal of hidden cases. If Only is set, it applies only to the pages of the
	// selected submissions.
	Show result.Show
	// PersistentShow takes the place of a Show that reveals hidden cases once the run is over. If it is "", Show lasts.
	PersistentShow result.Show

	Regrade bool // also grade those whose result is up to date
	Jobs    int  // the number of submissions to grade concurrently
	// Settings holds the options of Grading in an encoding that the caller chooses. It is stored in the output folder,
	// and [session.StoredState.Settings] returns it to a later run.
	Settings []byte
	Stated   manifest.Stated // the value of each setting, and which ones the user gave explicitly
	// ChangesRuns reports whether the cases or the options differ from those that the output folder has stored. It is
	// called only if another build of isrgrade has stored them. If it is nil, they count as the same.
	ChangesRuns func() bool
	// TrackIsChosen is set if the user insists on Track, even if most programs are for another exercise.
	TrackIsChosen bool
	// Warnings are problems with the cases, for the list of things that the instructor should check.
	Warnings []string
	// Cases are saved in the output folder, so that later runs can read them with [folder.Folder.Cases].
	Cases []folder.CaseSet
	// ToolsMemory is a file that caches the versions of compilers and interpreters; "" disables
	// the cache.
	ToolsMemory string
	// Open opens a runner for a worker.
	Open  func(context.Context) (runner.Runner, error)
	Watch Watch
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
// *OtherExerciseError, *session.OtherAssignmentError, *NewerError, *ReportsError, or internal.
// An error that affects only one submission is in its result.
func Run(ctx context.Context, plan Plan) (done session.Report, err error) {
	if err := pages.CheckFeedback(plan.Feedback, collect.ToStored(plan.Submissions), plan.Folder); err != nil {
		return session.Report{}, err
	}
	plan.Gaps = students.WithDistinctIDs(plan.Gaps, collect.ToStored(plan.Submissions))
	if plan.Only, err = plan.selectedIDs(); err != nil {
		return session.Report{}, err
	}
	err = folder.Folder(plan.Out).Change(func(w *folder.Writer) error {
		done, err = runBatch(ctx, plan, w)
		return err
	})
	return done, err
}

// runBatch grades the plan's shard into a locked output folder.
func runBatch(ctx context.Context, plan Plan, w *folder.Writer) (session.Report, error) {
	u, err := session.StartUpdate(w, plan.Scope, plan.Watch.Gone)
	if err != nil {
		return session.Report{}, err
	}
	choices := lastChoicesOf(u.Session) // observe moves the facts to the ids of this run
	if err := u.Observe(); err != nil {
		return session.Report{}, err
	}
	b := &batch{plan: plan, session: u.Session, update: u, rollbacks: map[string]manifest.Rollback{}}
	b.seen = map[string]manifest.Seen{}
	b.lastChoices = choices
	defer b.close()
	if err := b.grade(ctx); err != nil {
		return session.Report{}, err
	}
	u.Session.ForgetGradedWork()
	m, err := u.Complete(b.manifest())
	if err != nil {
		return session.Report{}, err
	}
	done, err := u.Write(m)
	done.Graded = b.graded
	done.Kept = b.work.kept
	done.OlderTools = b.work.olderTools
	done.Uncleaned = errors.Join(b.cleanupErrors...)
	return done, err
}
