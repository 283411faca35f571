package class

import (
	"context"
	"fmt"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/report"
	"isrgrade/grader/submission"
	"isrgrade/runner"
)

// Plan describes what to grade, how, and where the results go.
type Plan struct {
	Title   string
	Site    string             // the web site whose playground the student pages link to; "" for none
	Date    string             // the date of the run, shown on the index page; "" for none
	Folder  string             // the folder that holds the submissions
	Entries []Entry            // all submissions of the class, including those of other shards
	Roster  *grader.RosterGaps // nil without a roster
	Grading submission.Grader
	Track   string        // the id of the exercise
	Tracks  report.Tracks // for drawing traces on the pages
	Out     string
	// Show says how much the reports reveal of hidden cases. If [Plan.Only] is set, it applies only to
	// the pages of the selected submissions.
	Show    grader.Show
	Shard   Shard
	Only    []string // the submissions to grade, by id or unique name; empty means all
	Regrade bool     // also grade submissions whose stored result is up to date
	Jobs    int      // the number of submissions to grade concurrently
	// Students is the roster, which is stored in the output folder; nil for none.
	Students *Roster
	// Overrides come from ResolveOverrides or Memory.KeepOverrides.
	Overrides Overrides
	// Settings is the caller's description of Grading. It is stored for [Memory.Settings]. SettingsKept is
	// set if it comes from there, and the user did not state it for this run.
	Settings     []byte
	SettingsKept bool
	// Warnings are problems with the cases, for the list of things that the instructor should check.
	Warnings []string
	// Cases are saved in the output folder, so that later runs can read them with [StoredCases].
	Cases []CaseSet
	// Feedback is the platform for which FeedbackFile is written; "" for none.
	Feedback Platform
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
	Doubted func(lines []DoubtedLine)
	// Begin is called once, with the number of submissions that will have a result, and how many need grading.
	Begin func(all, toGrade int)
	// Graded is called for each submission that is graded now, in the order in
	// which they finish.
	Graded func(result grader.Result)
}

// Change describes a submission that was graded again.
type Change struct {
	ID, Name      string
	Before, After grader.Points
	OldVerdict    grader.Verdict
	NewVerdict    grader.Verdict
	// Why names the inputs that changed, in the words of [Key.Changed]. It is empty if nothing changed and
	// [Plan.Regrade] forced the new grading.
	Why         []string
	OnlyWeights bool // the stored result was rescored, and no program ran
}

// Moved reports whether the grade changed.
func (c Change) Moved() bool { return c.Before != c.After || c.OldVerdict != c.NewVerdict }

// Report is the outcome of a run.
type Report struct {
	Summary Summary
	Roster  *grader.RosterGaps // as in the plan
	Changes []Change           // sorted by id
	Graded  int                // the number of submissions that this run graded
	Left    int                // the number of submissions left ungraded because of Plan.Only
	Kept    Kept
	// OtherCases warns that the gradebook mixes two sets of cases, because results that a different build
	// of isrgrade produced on different cases were kept. It then lists the ids of the submissions that were
	// graded on this run's cases. Otherwise it is nil.
	OtherCases []string
	// NoFeedback are the ids of the submissions that FeedbackFile leaves out.
	NoFeedback []string
	Uncleaned  error // cleanup errors, which affect no result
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
// *InterruptedError, *BusyError, *ShardError, *OtherClassError, *OutputError, *UnknownIDError,
// *OtherSettingsError, *OtherTrackError, *OtherStagesError, *FeedbackError, or internal. An error
// that affects only one submission is in its result.
func Run(ctx context.Context, plan Plan) (Report, error) {
	if err := checkFeedback(plan); err != nil {
		return Report{}, err
	}
	s, err := openSession(ctx, plan)
	if err != nil {
		return Report{}, err
	}
	defer s.close()
	if err := s.grade(ctx); err != nil {
		return Report{}, err
	}
	if err := s.storeSources(ctx); err != nil {
		return Report{}, s.interrupted(ctx, err)
	}
	return s.finish(s.manifest())
}

// session holds the state of a run in progress.
type session struct {
	plan    Plan
	entries []Entry // the submissions of this run's shard
	journal *journal.Journal
	before  manifest    // describes the last run in the output folder
	key     journal.Key // identifies this run's settings; Content is empty
	// first is a runner that is opened early to learn the level of confinement. The first worker reuses it.
	first   runner.Runner
	keys    map[string]journal.Key
	bases   map[string]overrideBasis
	gone    []row // see manifest.Gone
	changes []Change
	graded  int
	left    []error // cleanup errors

	earlierScores map[string]earlierScore // see rescored.go
	resumes       bool                    // the last run was interrupted

	firstSuite  string         // see manifest.FirstSuite
	kept        int            // the number of results kept from another build; see kept.go
	keptDiffers []journal.Part // how their settings differ from this run's
	reweighed   []job          // kept results that get this run's weights
	otherStages string         // the id of a kept result whose stages are not this run's
}

// newSession opens the output folder for a run of the given submissions.
func newSession(plan Plan, entries []Entry) (*session, error) {
	opened, err := openOutput(plan.Out)
	if err != nil {
		return nil, err
	}
	s := &session{plan: plan, entries: entries, keys: map[string]journal.Key{}, bases: map[string]overrideBasis{}, journal: opened}
	s.earlierScores, s.resumes = map[string]earlierScore{}, isUnfinished(plan.Out)
	if err := s.checkOut(); err != nil {
		s.close()
		return nil, err
	}
	s.keepBases()
	return s, nil
}

func openSession(ctx context.Context, plan Plan) (*session, error) {
	plan.Entries = plan.withAbsent()
	var entries []Entry
	for _, entry := range plan.Entries {
		if plan.Shard.Has(entry.ID) {
			entries = append(entries, entry)
		}
	}
	var err error
	if plan.Only, err = chosen(plan.Only, plan.Entries); err != nil {
		return nil, err
	}
	s, err := newSession(plan, entries)
	if err != nil {
		return nil, err
	}
	if err := s.begin(ctx); err != nil {
		s.close()
		return nil, err
	}
	return s, nil
}

func (s *session) begin(ctx context.Context) error {
	if doubted := doubtedLines(s.journal); len(doubted) > 0 && s.plan.Watch.Doubted != nil {
		s.plan.Watch.Doubted(doubted)
	}
	var err error
	if s.first, err = s.plan.Open(ctx); err != nil {
		return fmt.Errorf("set up the confinement: %w", err)
	}
	if s.key, err = keyOf(ctx, s.plan.Grading, s.first.Confinement().Level.String(), s.plan.ToolsMemory); err != nil {
		return err
	}
	s.firstSuite = s.plan.Grading.Suite.FirstReleaseDigest()
	return s.checkOnly()
}

// store writes the state of the run to the output folder. It must be called after all checks that can
// refuse the run, so that a refused run leaves the stored state unchanged.
func (s *session) store() error {
	if err := markUnfinished(s.plan.Out); err != nil {
		return err
	}
	if err := s.journal.AddChecksums(); err != nil {
		return err
	}
	if err := storeCases(s.plan.Out, s.plan.Cases); err != nil {
		return err
	}
	if err := storeRoster(s.plan.Out, s.plan.Students); err != nil {
		return err
	}
	return s.manifest().write(s.plan.Out)
}

// checkOut checks that the output folder does not belong to another shard, track or class.
func (s *session) checkOut() error {
	before, err := manifestBefore(s.plan.Out)
	if err != nil {
		return err
	}
	s.before = before
	if err := before.checkShard(s.plan.Out, s.plan.Shard); err != nil {
		return err
	}
	if err := checkTrack(s.journal, s.plan.Out, s.plan.Track); err != nil {
		return err
	}
	gone, err := before.checkClass(s.plan.Out, s.plan.Folder, s.journal, s.plan.Entries)
	s.gone = stillGone(s.plan.Entries, before.Gone, gone)
	if len(gone) > 0 && s.plan.Watch.Gone != nil {
		var labels []string
		for _, one := range gone {
			labels = append(labels, one.person().Label())
		}
		s.plan.Watch.Gone(labels)
	}
	return err
}

func (s *session) manifest() manifest {
	show, pageShow := s.shown()
	return manifest{
		Schema: manifestSchema, Title: s.plan.Title, Site: s.plan.Site, Date: s.plan.Date, Folder: s.plan.Folder, Shard: s.plan.Shard, Show: show, Key: s.key,
		Entries: rowsOf(s.plan.Entries), Roster: s.plan.Roster, FirstSuite: s.firstSuite,
		PageShow: pageShow, Overrides: s.plan.Overrides, MergedOverrides: s.before.MergedOverrides, Bases: s.bases,
		Gone: s.gone, HiddenCases: hiddenCases(s.plan.Grading.Suite), Settings: s.plan.Settings, Warnings: s.plan.Warnings, EarlierScores: s.earlierScores,
	}
}

func (s *session) close() {
	if s.first != nil {
		// No program is running any more, so a failure to close the runner affects no result.
		_ = s.first.Close()
	}
	// Each result was flushed to disk when it was added, so a failure to close the journal loses no data.
	_ = s.journal.Close()
}

func (s *session) grade(ctx context.Context) error {
	jobs, reused, err := s.jobs(ctx)
	if err != nil {
		return s.interrupted(ctx, err)
	}
	if err := s.store(); err != nil {
		return err
	}
	toGrade := 0
	for _, one := range jobs {
		toGrade += len(one.members)
	}
	if s.plan.Watch.Begin != nil {
		skipped := slices.DeleteFunc(ids(s.entries), func(id string) bool { return s.selected(id) || s.hasResult(id) })
		s.plan.Watch.Begin(len(s.entries)-len(skipped), toGrade)
	}
	for _, one := range reused {
		if err := s.reuse(one, s.journal.ByKey[one.key.RunDigest()]); err != nil {
			return err
		}
	}
	for _, one := range s.reweighed {
		if err := s.reuse(one, s.journal.ByID[one.members[0].ID]); err != nil {
			return err
		}
	}
	all := workers{plan: s.plan, first: s.first}
	s.first = nil
	err = all.work(ctx, jobs, s.finished)
	s.left = all.left
	return s.interrupted(ctx, err)
}

// interrupted converts err to an *InterruptedError if ctx was canceled.
func (s *session) interrupted(ctx context.Context, err error) error {
	if err == nil || ctx.Err() == nil {
		return err
	}
	if err := markUnfinished(s.plan.Out); err != nil { // the run may have stopped before s.store marked it
		return err
	}
	done := 0
	for _, entry := range s.entries {
		if key, known := s.keys[entry.ID]; known && s.journal.Current(entry.ID, key) {
			done++
		}
	}
	return &InterruptedError{done, len(s.entries), ctx.Err()}
}

// finished records a job's result for each of its submissions.
func (s *session) finished(one job, result grader.Result) error {
	for _, entry := range one.members {
		if err := s.record(entry, one.key, result); err != nil {
			return err
		}
		s.graded++
		if s.plan.Watch.Graded != nil {
			s.plan.Watch.Graded(entry.label(result))
		}
	}
	return nil
}

// reuse records a stored result as the result of the job, without running the program. It recomputes
// the score if the case weights have changed.
func (s *session) reuse(one job, stored journal.Position) error {
	key, result, err := s.journal.At(stored)
	if err != nil {
		return err
	}
	if key.Weights != one.key.Weights {
		if result, err = s.plan.Grading.Suite.Rescore(result); err != nil {
			return err
		}
	}
	return s.record(one.members[0], one.key, result)
}

func (s *session) record(entry Entry, key journal.Key, result grader.Result) error {
	result = entry.label(result)
	if before, found := s.journal.ByID[entry.ID]; found {
		oldKey, old, err := s.journal.At(before)
		if err != nil {
			return err
		}
		changed := s.changed(key, oldKey)
		s.changes = append(s.changes, Change{
			ID: entry.ID, Name: entry.Name, Before: old.Score, After: result.Score,
			OldVerdict: old.Verdict, NewVerdict: result.Verdict, Why: partNames(changed),
			OnlyWeights: slices.Equal(changed, []journal.Part{journal.Weights}),
		})
	}
	return s.journal.Add(entry.ID, key, result)
}

// label copies the submission's identity into a result.
func (e Entry) label(result grader.Result) grader.Result {
	result.ID, result.Name, result.Members, result.Program = e.ID, e.Name, e.memberIDs(), e.Program
	result.Email, result.Keys = e.Email, e.Keys
	result.Late, result.LeftOut = e.Late, e.LeftOut
	e.labelUpload(&result)
	return result
}
