package class

import (
	"context"
	"fmt"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/report"
	"isrgrade/runner"
)

// session holds the state of a run in progress: one call of [Run], [Merge] or [Decide]. Each result is stored with a
// key, the digests of the submission and of the settings that it was graded with. The result is up to date
// while that key equals the one that this run computes.
type session struct {
	plan               Plan
	entries            []Entry          // the submissions of this run's shard, the part of the class that it grades
	journal            *journal.Journal // the stored results
	previous           manifest         // describes the last run in the output folder
	lastRunInterrupted bool             // the last run was interrupted
	key                journal.Key      // identifies this run's settings; Content is empty
	// firstRunner is opened early to learn the level of confinement. The first worker takes it over.
	firstRunner runner.Runner

	// These maps are indexed by submission id.
	keys           map[string]journal.Key     // the key that an up-to-date result has
	earlierScores  map[string]earlierScore    // the score before the settings changed
	decisions      map[string]report.Decision // the decisions, once all results are known
	shardDecisions map[string]decision        // those that the shards stored; nil unless this is a merge

	facts         factStore     // what the last run showed
	gone          []storedEntry // submissions that were graded earlier and have left the class's folder
	changes       []Change      // submissions that were graded again
	graded        int           // the number of submissions that this run graded
	cleanupErrors []error

	firstReleaseSuite string         // the digest of this run's cases as the first release of isrgrade computed it
	keptCount         int            // the number of results of another build of isrgrade, which are not regraded
	keptSettingsDiff  []journal.Part // how their settings differ from this run's
	reweighted        []job          // kept results that get this run's weights
	otherStagesID     string         // the id of a kept result whose stages are not this run's
}

// newSession opens the output folder for a run.
func newSession(plan Plan) (*session, error) {
	opened, err := openOutput(plan.Out)
	if err != nil {
		return nil, err
	}
	s := &session{
		plan: plan, journal: opened, lastRunInterrupted: isUnfinished(plan.Out),
		keys: map[string]journal.Key{}, earlierScores: map[string]earlierScore{},
	}
	if err := s.checkOutput(); err != nil {
		s.close()
		return nil, err
	}
	s.selectShard()
	return s, nil
}

// selectShard sets s.entries from the plan.
func (s *session) selectShard() {
	s.entries = slices.DeleteFunc(slices.Clone(s.plan.Entries), func(e Entry) bool { return !s.plan.Shard.Has(e.ID) })
}

// openSession returns a session that is ready to grade the plan's shard.
func openSession(ctx context.Context, plan Plan) (*session, error) {
	plan.Roster = withDistinctIDs(plan.Roster, plan.Entries)
	plan.Entries = plan.entriesWithAbsent(nil) // adds students who have points from an override, but no files
	var err error
	if plan.Only, err = resolveIDs(plan.Only, plan.Entries); err != nil {
		return nil, err
	}
	s, err := newSession(plan)
	if err != nil {
		return nil, err
	}
	if err := s.begin(ctx); err != nil {
		s.close()
		return nil, err
	}
	return s, nil
}

// begin applies the stored commands, opens the first runner, and computes and checks the key of this run's settings.
func (s *session) begin(ctx context.Context) error {
	if err := s.adoptCommands(); err != nil {
		return err
	}
	s.choosePrograms()
	s.plan.Entries = s.plan.entriesWithAbsent(s.facts.Commands)
	s.selectShard()
	if damaged := doubtedLines(s.journal); len(damaged) > 0 && s.plan.Watch.Doubted != nil {
		s.plan.Watch.Doubted(damaged)
	}
	var err error
	if s.firstRunner, err = s.plan.Open(ctx); err != nil {
		return fmt.Errorf("set up the confinement: %w", err)
	}
	if s.key, err = settingsKey(ctx, s.plan.Grading, s.firstRunner.Confinement().Level.String(), s.plan.ToolsMemory); err != nil {
		return err
	}
	s.firstReleaseSuite = s.plan.Grading.Suite.FirstReleaseDigest()
	return s.checkUnselectedResults()
}

// store writes the state of the run to the output folder. It must be called after all checks that can
// refuse the run, so that a refused run leaves the stored state unchanged.
func (s *session) store() error {
	if err := markUnfinished(s.plan.Out); err != nil {
		return err
	}
	if err := s.journal.AddChecksums(); err != nil { // the first release wrote none
		return err
	}
	if err := storeCases(s.plan.Out, s.plan.Cases); err != nil {
		return err
	}
	if err := storeRoster(s.plan.Out, s.plan.Students); err != nil {
		return err
	}
	if err := s.facts.write(s.plan.Out); err != nil { // they may have been computed from the manifest that is now replaced
		return err
	}
	return s.manifest().write(s.plan.Out)
}

// manifest returns the description of the run, for storing in the output folder.
func (s *session) manifest() manifest {
	show, pageShow := s.showSettings()
	named := s.plan.Stated.Named
	if s.plan.SettingsKept { // a merge must see that an earlier run named them
		named = appendNew(slices.Clone(s.previous.Named), named...)
	}
	return manifest{
		Schema: manifestSchema, Title: s.plan.Title, Site: s.plan.Site, Date: s.plan.Date, Folder: s.plan.Folder,
		Shard: s.plan.Shard, Entries: toStored(s.plan.Entries), Roster: s.plan.Roster, Gone: s.gone,
		Key: s.key, FirstSuite: s.firstReleaseSuite, Settings: s.plan.Settings, EarlierScores: s.earlierScores,
		Show: show, PageShow: pageShow, HiddenCases: hiddenCases(s.plan.Grading.Suite), Warnings: s.caseWarnings(),
		Overrides: s.plan.Overrides, MergedOverrides: s.previous.MergedOverrides, Programs: s.facts.programs(),
		Values: s.plan.Stated.Values, Named: named, Dropped: droppedSettings(s.previous, s.plan.Stated), Config: s.plan.Stated.File,
	}
}

func (s *session) close() {
	if s.firstRunner != nil {
		// No program is running any more, so a failure to close the runner affects no result.
		_ = s.firstRunner.Close()
	}
	// Each result was flushed to disk when it was added, so a failure to close the journal loses no data.
	_ = s.journal.Close()
}

// grade brings the journal up to date: it reuses stored results where it can, and grades the rest.
func (s *session) grade(ctx context.Context) error {
	jobs, reused, err := s.planJobs(ctx)
	if err != nil {
		return s.wrapInterrupt(ctx, err)
	}
	if err := s.store(); err != nil {
		return err
	}
	toGrade := 0
	for _, j := range jobs {
		toGrade += len(j.entries)
	}
	if s.plan.Watch.Begin != nil {
		skipped := slices.DeleteFunc(ids(s.entries), func(id string) bool { return s.isSelected(id) || s.hasResult(id) })
		s.plan.Watch.Begin(len(s.entries)-len(skipped), toGrade)
	}
	for _, j := range reused {
		if err := s.reuse(j, s.journal.ByRunDigest[j.key.RunDigest()]); err != nil {
			return err
		}
	}
	for _, j := range s.reweighted {
		if err := s.reuse(j, s.journal.ByID[j.entries[0].ID]); err != nil {
			return err
		}
	}
	return s.wrapInterrupt(ctx, s.runWorkers(ctx, jobs))
}

// wrapInterrupt converts err to an *InterruptedError if ctx was canceled.
func (s *session) wrapInterrupt(ctx context.Context, err error) error {
	if err == nil || ctx.Err() == nil {
		return err
	}
	if err := markUnfinished(s.plan.Out); err != nil { // the run may have stopped before s.store marked it
		return err
	}
	done := 0
	for _, entry := range s.entries {
		if _, known := s.keys[entry.ID]; known && s.isGraded(entry.ID) {
			done++
		}
	}
	return &InterruptedError{done, len(s.entries), ctx.Err()}
}

// recordJob records a job's result for each of its submissions.
func (s *session) recordJob(j job, result grader.Result) error {
	for _, entry := range j.entries {
		if err := s.record(entry, j.key, result); err != nil {
			return err
		}
		s.graded++
		if s.plan.Watch.Graded != nil {
			s.plan.Watch.Graded(entry.withIdentity(result))
		}
	}
	return nil
}

// reuse records a stored result as the result of the job, without running the program. It recomputes
// the score if the case weights have changed.
func (s *session) reuse(j job, stored journal.Position) error {
	key, result, err := s.journal.Read(stored)
	if err != nil {
		return err
	}
	if key.Weights != j.key.Weights {
		if result, err = s.plan.Grading.Suite.Rescore(result); err != nil {
			return err
		}
	}
	return s.record(j.entries[0], j.key, result)
}

// record adds a result to the journal. If it replaces an earlier one, record notes the change.
func (s *session) record(entry Entry, key journal.Key, result grader.Result) error {
	result = entry.withIdentity(result)
	if before, found := s.journal.ByID[entry.ID]; found {
		oldKey, old, err := s.journal.Read(before)
		if err != nil {
			return err
		}
		if old.Program == "" || entry.isAbsent() { // one of them only holds the points of a student without a submission
			return s.journal.Add(entry.ID, key, result)
		}
		changed := s.diffKeys(key, oldKey)
		s.changes = append(s.changes, Change{
			ID: entry.ID, Name: entry.Name, Before: old.Score, After: result.Score,
			OldVerdict: old.Verdict, NewVerdict: result.Verdict, Why: partNames(changed),
			OnlyWeights: slices.Equal(changed, []journal.Part{journal.Weights}),
		})
	}
	return s.journal.Add(entry.ID, key, result)
}
