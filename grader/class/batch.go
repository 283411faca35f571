package class

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"isrgrade/grader/internal/admin/folder"
	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/internal/admin/manifest"
	"isrgrade/grader/internal/admin/students"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/runner"
)

// A batch is the state of one call of [Run].
type batch struct {
	session *session
	update  *update // of the same session
	// firstRunner is opened early to learn the level of confinement. The first worker takes it over.
	firstRunner   runner.Runner
	graded        int // the number of submissions that this run graded
	cleanupErrors []error
	rollbacks     map[string]manifest.Rollback // by id

	keptCount        int            // the number of results of another build of isrgrade, which are not regraded
	keptSettingsDiff []journal.Part // how their settings differ from this run's
	reweighted       []job          // kept results that get this run's weights
	otherStagesID    string         // the id of a kept result whose stages are not this run's
}

// runBatch grades the plan's shard into a locked output folder.
func runBatch(ctx context.Context, plan Plan, w *folder.Writer) (Report, error) {
	opened, err := openUpdate(w, plan)
	if err != nil {
		return Report{}, err
	}
	b := &batch{session: opened.session, update: opened, rollbacks: map[string]manifest.Rollback{}}
	defer b.close()
	if err := b.begin(ctx); err != nil {
		return Report{}, err
	}
	if err := b.grade(ctx); err != nil {
		return Report{}, err
	}
	if err := b.storeSources(ctx); err != nil {
		return Report{}, b.wrapInterrupt(ctx, err)
	}
	done, err := opened.finish(b.manifest())
	done.Graded, done.Kept, done.Uncleaned = b.graded, Kept{b.keptCount, journal.PartNames(b.keptSettingsDiff)}, errors.Join(b.cleanupErrors...)
	return done, err
}

// selectedIDs returns the ids of the submissions that Plan.Only names. It takes the names that [Decide] takes.
func (p Plan) selectedIDs() ([]string, error) {
	if len(p.Only) == 0 {
		return nil, nil
	}
	facts, _ := folder.Folder(p.Out).Decisions() // the run reports an error
	run := manifest.Run{Entries: toStored(p.Entries), Roster: p.Roster}
	return students.SplitNames(p.Only, func(name string) (string, error) {
		found, err := findStudents([]string{name}, run, facts, p)
		if err != nil {
			return "", err
		}
		if students.Index(run.Entries, found[0].ID) < 0 { // there is nothing to grade
			return "", &UnknownIDError{ID: name, Known: ids(p.Entries)}
		}
		return found[0].ID, nil
	})
}

// begin applies the stored commands, opens the first runner, and computes and checks the key of this run's settings.
func (b *batch) begin(ctx context.Context) error {
	s := b.session
	if err := b.update.adoptCommands(); err != nil {
		return err
	}
	b.choosePrograms()
	s.plan.Entries = s.plan.entriesWithAbsent(s.facts.Commands)
	s.selectShard()
	if damaged := doubtedLines(s.journal); len(damaged) > 0 && s.plan.Watch.Doubted != nil {
		s.plan.Watch.Doubted(damaged)
	}
	var err error
	if b.firstRunner, err = s.plan.Open(ctx); err != nil {
		return fmt.Errorf("set up the confinement: %w", err)
	}
	if s.key, err = settingsKey(ctx, s.plan.Grading, b.firstRunner.Confinement().Level.String(), s.plan.ToolsMemory); err != nil {
		return err
	}
	s.firstReleaseSuite = s.plan.Grading.Suite.FirstReleaseDigest()
	return b.checkUnselectedResults()
}

// store writes the state of the run to the output folder. It must be called after all checks that can
// refuse the run, so that a refused run leaves the stored state unchanged.
func (b *batch) store() error {
	s := b.session
	if err := s.writer.Set(folder.Unfinished); err != nil {
		return err
	}
	if err := s.journal.AddChecksums(); err != nil { // the first release wrote none
		return err
	}
	if err := s.writer.WriteCases(s.plan.Cases); err != nil {
		return err
	}
	if err := s.writer.WriteRoster(s.plan.Students.stored()); err != nil {
		return err
	}
	if err := s.writer.WriteDecisions(s.facts); err != nil { // they may have been computed from the manifest that is now replaced
		return err
	}
	return s.writer.WriteManifest(b.manifest())
}

// manifest returns the description of the run, for storing in the output folder.
func (b *batch) manifest() manifest.Run {
	s := b.session
	show, pageShow := b.showSettings()
	named := s.plan.Stated.Named
	if s.plan.SettingsKept { // a merge must see that an earlier run named them
		named = lists.AppendNew(slices.Clone(s.previous.Named), named...)
	}
	return manifest.Run{
		Time: s.stamp.Time, Title: s.plan.Title, Site: s.plan.Site, Date: s.plan.Date, Folder: s.plan.Folder,
		Shard: s.plan.Shard, Entries: toStored(s.plan.Entries), Roster: s.plan.Roster, Gone: b.update.gone, Rollbacks: b.rollbacks,
		Key: s.key, FirstSuite: s.firstReleaseSuite, Settings: s.plan.Settings, EarlierScores: b.update.earlierScores,
		Show: show, PageShow: pageShow, HiddenCases: hiddenCases(s.plan.Grading.Suite), Warnings: b.caseWarnings(),
		Overrides: s.plan.Overrides, MergedOverrides: s.previous.MergedOverrides, Programs: s.facts.Programs(),
		Values: s.plan.Stated.Values, Named: named, Dropped: manifest.DroppedSettings(s.previous, s.plan.Stated), Config: s.plan.Stated.File,
		UnreadConfig: s.plan.Stated.Unread, Feedback: string(s.plan.Feedback),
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
	s := b.session
	jobs, reused, err := b.planJobs(ctx)
	if err != nil {
		return b.wrapInterrupt(ctx, err)
	}
	if err := b.store(); err != nil {
		return err
	}
	toGrade := 0
	for _, j := range jobs {
		toGrade += len(j.entries)
	}
	if s.plan.Watch.Begin != nil {
		skipped := slices.DeleteFunc(ids(s.entries), func(id string) bool { return b.isSelected(id) || s.hasResult(id) })
		s.plan.Watch.Begin(len(s.entries)-len(skipped), toGrade)
	}
	for _, j := range reused {
		if err := b.reuse(j, s.journal.ByRunDigest[j.key.RunDigest()]); err != nil {
			return err
		}
	}
	for _, j := range b.reweighted {
		if err := b.reuse(j, s.journal.ByID[j.entries[0].ID]); err != nil {
			return err
		}
	}
	return b.wrapInterrupt(ctx, b.runWorkers(ctx, jobs))
}

// wrapInterrupt converts err to an *InterruptedError if ctx was canceled.
func (b *batch) wrapInterrupt(ctx context.Context, err error) error {
	s := b.session
	if err == nil || ctx.Err() == nil {
		return err
	}
	if err := s.writer.Set(folder.Unfinished); err != nil { // the run may have stopped before b.store marked it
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
func (b *batch) recordJob(j job, r result.Result) error {
	for _, entry := range j.entries {
		if err := b.update.record(entry, j.key, r); err != nil {
			return err
		}
		b.graded++
		if b.session.plan.Watch.Graded != nil {
			b.session.plan.Watch.Graded(entry.withIdentity(r))
		}
	}
	return nil
}

// reuse records a stored result as the result of the job, without running the program. It recomputes
// the score if the case weights have changed.
func (b *batch) reuse(j job, stored journal.Position) error {
	key, result, err := b.session.journal.Read(stored)
	if err != nil {
		return err
	}
	if key.Weights != j.key.Weights {
		if result, err = b.session.plan.Grading.Suite.Rescore(result); err != nil {
			return err
		}
	}
	return b.update.record(j.entries[0], j.key, result)
}

// choosePrograms sets [Entry.Choice] as the commands say. A program that is gone must not stop the class.
func (b *batch) choosePrograms() {
	s := b.session
	s.plan.Entries = slices.Clone(s.plan.Entries)
	for i, entry := range s.plan.Entries {
		if entry.Choice = s.facts.Commands[entry.ID].Override.Program; entry.Choice != "" && entry.CheckChoice() == nil {
			s.plan.Entries[i] = entry
		}
	}
}
