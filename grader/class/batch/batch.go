package batch

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/internal/osfile"
	"isrgrade/runner"
)

// A batch is the state of one call of [Run].
type batch struct {
	plan    Plan
	session *session.Session
	update  *session.Update // records this run's results in session
	// firstRunner is opened before grading starts, because the key of the run's settings includes the sandbox's level of
	// confinement. The first worker then takes the runner over.
	firstRunner   runner.Runner
	graded        int // the number of submissions that this run graded
	cleanupErrors []error
	rollbacks     map[string]manifest.Rollback // the submissions that went back to older files, by id
	lastChoices
	seen          map[string]manifest.Seen // the version of each submission, by id
	contents      map[string]string        // see [manifest.Manifest.Contents]
	versions      journal.Versions         // of all tools of this machine
	work          work
	outdated      []string // see [manifest.Manifest.Outdated]
	acceptedTrack string   // see [manifest.Manifest.AcceptedTrack]
}

// selectedIDs resolves the names in Plan.Only to the ids of submissions. A student can be named in the same ways as for
// decide.Record, for example by id, name or email address.
func (p Plan) selectedIDs() ([]string, error) {
	if len(p.Only) == 0 {
		return nil, nil
	}
	state, _ := session.ReadState(p.Out) // if this fails, the run reports the error when it opens the folder
	run := manifest.Manifest{Submissions: collect.ToStored(p.Submissions), Roster: p.Gaps}
	return students.SplitNames(p.Only, func(name string) (string, error) {
		found, err := session.FindStudents([]string{name}, run, state.Store, p.Scope)
		if err != nil {
			return "", err
		}
		if students.Index(run.Submissions, found[0].ID) < 0 { // the student is known, but has no submission to grade
			return "", &students.UnknownIDError{ID: name, Known: collect.IDs(p.Submissions)}
		}
		return found[0].ID, nil
	})
}

// begin prepares the run. It applies the decisions that "isrgrade decide" has stored, opens the first runner, and computes the
// key (the digests) of this run's settings. It refuses a run with Plan.Only that would drop the results of other submissions.
func (b *batch) begin(ctx context.Context) error {
	s := b.session
	s.SetClass(s.Scope.WithAbsent(b.withChosenPrograms(), s.Store.Commands))
	if damaged := s.Journal.Invalid; len(damaged) > 0 && b.plan.Watch.Doubted != nil {
		b.plan.Watch.Doubted(damaged)
	}
	var err error
	if b.firstRunner, err = b.plan.Open(ctx); err != nil {
		return fmt.Errorf("set up the confinement: %w", err)
	}
	if s.Key, err = settingsKey(s.Scope.Grading, b.firstRunner.Confinement().Level.String()); err != nil {
		return err
	}
	if b.versions, err = installedVersions(ctx, s.Scope.Grading.Toolchain.Tools, b.plan.ToolsMemory); err != nil {
		return err
	}
	b.outdated = b.outdatedSettings()
	return b.checkUnselectedResults()
}

// store writes the state of the run to the output folder. It must be called after all checks that can
// refuse the run, so that a refused run leaves the stored state unchanged.
func (b *batch) store() error {
	s := b.session
	if err := s.Writer.Set(folder.Unfinished); err != nil {
		return err
	}
	if err := s.Writer.WriteCases(b.plan.Cases); err != nil {
		return err
	}
	if err := s.Writer.WriteRoster(s.Scope.Roster.Stored()); err != nil {
		return err
	}
	// The facts refer to the last run, so store them before its manifest is replaced.
	if err := s.Writer.WriteDecisions(s.Store); err != nil {
		return err
	}
	return s.Writer.WriteManifest(b.manifest())
}

// manifest returns the description of the run, for storing in the output folder.
func (b *batch) manifest() manifest.Manifest {
	s := b.session
	show, pageShow := b.showSettings()
	named := b.plan.Stated.Named
	// This run reuses the stored settings, so those that the user gave explicitly in an earlier run still count as explicit.
	// Otherwise a later merge would report them as changed by accident.
	if s.Scope.SettingsKept || b.plan.Stated.KeepsLastRun {
		named = lists.AppendNew(slices.Clone(s.Previous.Named), named...)
	}
	return manifest.Manifest{
		Time:     s.Stamp.Time,
		Title:    b.plan.Title,
		Total:    s.Scope.Total,
		Late:     s.Scope.Late,
		Site:     b.plan.Site,
		Date:     b.plan.Date,
		Show:     show,
		PageShow: pageShow,
		Feedback: string(s.Scope.Feedback),

		PersistentShow: b.plan.PersistentShow,
		Outdated:       b.outdated,
		AcceptedTrack:  cmp.Or(b.acceptedTrack, s.Previous.AcceptedTrack),

		Out:          osfile.RealPath(s.Scope.Out),
		Folder:       s.Scope.Folder,
		Moodle:       cmp.Or(s.Scope.MoodleAddress(), s.Previous.Moodle),
		IsFromMoodle: s.Scope.Mirror != nil,
		Shard:        s.Scope.Shard,
		Submissions:  collect.ToStored(s.Class),
		Contents:     b.contents,
		Roster:       s.Scope.Gaps,
		Gone:         b.update.Gone,
		Rollbacks:    b.rollbacks,
		Newest:       manifest.JoinNewest(s.Previous.Newest, b.seen),

		Key:           s.Key,
		Versions:      b.versions.Or(s.Previous.Versions),
		HiddenCases:   hiddenCases(s.Scope.Grading.Suite),
		Edition:       s.Scope.Grading.Edition,
		Warnings:      b.plan.Warnings,
		EarlierScores: b.update.EarlierScores,

		Settings:      b.plan.Settings,
		Values:        b.plan.Stated.Values,
		Named:         named,
		Dropped:       manifest.DroppedSettings(s.Previous, b.plan.Stated),
		Config:        b.plan.Stated.File,
		OtherEdition:  b.plan.Stated.OtherEdition,
		PublicDigests: s.Scope.Grading.PublicDigests,

		Programs:          b.gradedPrograms(),
		UnreadLateColumns: s.Scope.Roster.Listed().UnreadLateColumns(),
	}
}

func (b *batch) close() {
	if b.firstRunner != nil {
		// No program is running any more, so a failure to close the runner affects no result.
		_ = b.firstRunner.Close()
	}
}

// grade brings the journal up to date: it reuses stored results where it can, and grades the rest.
func (b *batch) grade(ctx context.Context) error {
	if err := b.begin(ctx); err != nil {
		return err
	}
	jobs, err := b.planJobs(ctx)
	if err != nil {
		return b.wrapInterrupt(ctx, err)
	}
	for i, t := range b.work.tasks {
		if err := b.noteChanges(jobs[i], t.key); err != nil {
			return err
		}
	}
	b.update.MatchLateness()
	if err := b.checkAssignment(jobs); err != nil {
		return err
	}
	before, err := b.checkpoint()
	if err != nil {
		return err
	}
	if err := b.store(); err != nil {
		return err
	}
	toExecute := jobsToExecute(jobs, b.work.tasks)
	b.announce(jobs, toExecute)
	for i, t := range b.work.tasks {
		if err := b.copyStoredResult(jobs[i].submissions[0], t); err != nil {
			return err
		}
	}
	if err := b.runWorkers(ctx, toExecute); err != nil {
		return b.wrapInterrupt(ctx, err)
	}
	if err := b.checkExercise(before); err != nil {
		return err
	}
	if err := b.session.Writer.DropCheckpoint(); err != nil {
		return err
	}
	b.session.Store.Rows = b.session.Store.Rows.WithDownload()
	return b.wrapInterrupt(ctx, b.storeSources(ctx))
}

// announce tells the caller how many submissions are graded, and which changed tools are among the reasons.
func (b *batch) announce(jobs, toExecute []job) {
	s := b.session
	if tell := b.plan.Watch.ToolChanged; tell != nil {
		for _, change := range b.work.toolChanges {
			tell(change)
		}
	}
	toGrade := 0
	for _, j := range toExecute {
		toGrade += len(j.submissions)
	}
	all, graded := 0, 0
	for i, t := range b.work.tasks {
		submission := jobs[i].submissions[0]
		if submission.IsPlaceholder() || !b.isSelected(submission.ID) && !s.HasResult(submission.ID) {
			continue
		}
		all++
		if t.action != execute && t.action != reuse {
			graded++
		}
	}
	if b.plan.Watch.Begin != nil {
		b.plan.Watch.Begin(all, graded, toGrade)
	}
}

// wrapInterrupt converts err to an *InterruptedError if ctx was canceled.
func (b *batch) wrapInterrupt(ctx context.Context, err error) error {
	s := b.session
	if err == nil || ctx.Err() == nil {
		return err
	}
	// Mark the output folder as unfinished. The run may have been interrupted before b.store did so.
	if err := s.Writer.Set(folder.Unfinished); err != nil {
		return err
	}
	done := 0
	for _, submission := range s.Submissions {
		if _, known := s.Keys[submission.ID]; known && s.IsGraded(submission.ID) {
			done++
		}
	}
	return &InterruptedError{done, len(s.Submissions), ctx.Err()}
}

// recordJob records a job's result for each of its submissions.
func (b *batch) recordJob(j job, r result.Result) error {
	for _, submission := range j.submissions {
		if err := b.update.Record(submission, j.key, r); err != nil {
			return err
		}
		b.graded++
		if b.plan.Watch.Graded != nil {
			b.plan.Watch.Graded(submission.Assess(r).In(b.session.Scope.Total))
		}
	}
	return nil
}

// copyStoredResult carries out a task that needs no run, but a copy of a stored result. It recomputes the score if the
// case weights have changed.
func (b *batch) copyStoredResult(submission collect.Submission, t task) error {
	s := b.session
	var at journal.Position
	switch t.action {
	case reuse:
		at = s.Journal.ByRunDigest[t.key.RunDigest()]
	case reweight:
		at = s.Journal.ByID[submission.ID]
	default:
		return nil
	}
	key, stored, err := s.Journal.Read(at)
	if err == nil && key.Weights != t.key.Weights {
		stored.Result, err = s.Scope.Grading.Suite.Rescore(stored.Result)
	}
	if err != nil {
		return err
	}
	t.key.Versions = key.Versions
	return b.update.Record(submission, t.key, stored.Result)
}

// withChosenPrograms returns the submissions, with [students.Student.Choice] set for each whose program the instructor
// has chosen with "isrgrade decide". It ignores the choice of a program that is no longer in the submission, so that
// the class is still graded.
func (b *batch) withChosenPrograms() []collect.Submission {
	submissions := slices.Clone(b.session.Class)
	for i, submission := range submissions {
		submissions[i] = submission.WithChoice(b.session.Store)
	}
	return submissions
}

// gradedPrograms returns the value of [manifest.Manifest.Programs].
func (b *batch) gradedPrograms() map[string]string {
	programs := b.session.Store.Programs()
	for _, submission := range b.session.Class {
		if submission.KeptContent != "" {
			programs[submission.ID] = b.session.Previous.Programs[submission.ID]
		}
	}
	return programs
}

func hiddenCases(suite *grader.Suite) int { return suite.Len() - suite.Visible().Len() }
