package class

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/internal/admin/decision"
	"isrgrade/grader/internal/admin/folder"
	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/internal/admin/manifest"
	"isrgrade/grader/internal/admin/students"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/report"
)

// MergeError reports why output folders cannot be merged.
type MergeError struct{ What, Want string } // the problem and its remedy

func (e *MergeError) Error() string { return e.What + "; " + e.Want }

func mergeError(remedy, format string, args ...any) error {
	return &MergeError{fmt.Sprintf(format, args...), remedy}
}

// Merge adds the results and decisions of other output folders to the folder out, which need not exist. These are either
// all shards of a class, or copies of a whole output folder. Shards give the same reports as a single run on the whole
// class would.
//
// Each student keeps the result of the newest submission. The settings and the roster are those of the folder that was
// graded last, except that show, unless it is "", says how much the reports reveal of hidden cases. The error is a
// *MergeError if a shard is missing, repeated or unfinished, or if the shards were graded with different settings.
func Merge(folders []string, out string, show grader.Show, tracks report.Tracks) (done Report, err error) {
	var sources []*source
	for _, path := range folders {
		source, err := openSource(path, out)
		if err != nil {
			return Report{}, err
		}
		defer source.journal.Close() // it is only read, so a failure loses no data
		sources = append(sources, source)
	}
	classes, err := groupSources(sources)
	if err != nil {
		return Report{}, err
	}
	err = folder.Folder(out).Change(func(w *folder.Writer) error {
		s, err := openMerger(w, classes[0], tracks)
		if err != nil {
			return err
		}
		for _, class := range classes {
			if err := s.add(class); err != nil {
				return err
			}
		}
		if show != "" {
			s.run.Show, s.run.PageShow = show, nil
		}
		done, err = s.commit()
		return err
	})
	return done, err
}

// A merger is the state of one call of [Merge]. It writes nothing before [merger.commit].
type merger struct {
	*update
	run         manifest.Run       // describes the merged class so far
	settings    *source            // the folder whose settings, cases and roster it has
	holders     map[string]*source // the folder that has each student's result; the output folder by default
	own         *source            // the output folder as it was
	added       []*source
	kept, taken []string // as in [Report]
}

func openMerger(w *folder.Writer, first sourceClass, tracks report.Tracks) (*merger, error) {
	track, err := first[0].journal.Track()
	if err != nil {
		return nil, err
	}
	opened, err := openUpdate(w, Plan{Out: string(w.Folder), Folder: first[0].run.Folder, Entries: fromStored(first[0].run.Entries), Track: track, Tracks: tracks})
	if err != nil {
		return nil, err
	}
	own := &source{path: opened.plan.Out, run: opened.previous, journal: w.Journal, facts: opened.facts}
	opened.inShards = map[string]decision.Written{}
	return &merger{update: opened, run: own.run, settings: own, holders: map[string]*source{}, own: own}, nil
}

// add merges one class into s.run and s.facts.
func (s *merger) add(class sourceClass) error {
	theirs, ours := class.run(), s.run
	s.addResults(class, theirs)
	order := intake.IDOrder()
	slices.SortStableFunc(s.run.Entries, func(a, b students.Student) int { return order(a.ID, b.ID) })
	s.run.Shard, s.run.Bases, s.run.Date = Shard{}, nil, max(ours.Date, theirs.Date)
	s.plan.Entries, s.plan.Roster, s.plan.Students = fromStored(s.run.Entries), s.run.Roster, Recall(s.settings.path).storedRoster()
	s.run.Gone = manifest.MergeGone(s.run.Entries, ours.Gone, theirs.Gone, s.gone)
	s.run.Overrides, s.run.MergedOverrides = s.addDecisions(class, ours), theirs.Overrides
	for _, id := range decision.IDs(s.run.Overrides, theirs.Overrides) {
		if s.holderOf(id) != s.own && s.run.Overrides[id].Program != s.holderOf(id).run.Overrides[id].Program {
			return mergeError("run batch there again with the same --config", "%s and %s differ in the program that an override chooses for %q", s.plan.Out, s.holderOf(id).path, id)
		}
	}
	s.added = append(s.added, class...)
	return nil
}

// addDecisions merges the logs of a class into s.facts, and returns the overrides of the merged class, which had ours.
func (s *merger) addDecisions(class sourceClass, ours manifest.Run) Overrides {
	present, isNew := s.plan.present(), len(s.facts.Shown) == 0
	s.facts.Follow(present, s.stamp)
	before := s.facts.Clone()
	for _, source := range class {
		s.facts.MergeCommands(source.decisions(), present, s.stamp)
		if isNew {
			s.facts.MergeRemovals(source.decisions(), s.stamp)
		}
	}
	overrides := Overrides{}
	for _, id := range decision.IDs(ours.Overrides, class[0].run.Overrides) {
		source := class.holderOf(id)
		if written, found := source.facts.Overrides[id]; found {
			s.inShards[id] = written
		}
		merged := s.facts.MergeOverride(id, ours.Overrides[id], source.run.Overrides[id], ours.MergedOverrides[id], source.decisions(), s.stamp)
		overrides[id] = s.facts.KeepOneGrade(id, before.Commands[id], ours.Overrides[id], merged, source.decisions(), s.stamp)
	}
	maps.DeleteFunc(overrides, func(_ string, o Override) bool { return o == Override{} })
	for _, id := range decision.IDs(before.Joint(ours.Overrides), s.facts.Joint(overrides)) {
		was, now := before.Describe(id, ours.Overrides, "an override"), s.facts.Describe(id, overrides, "an override")
		if was != now && !isNew {
			s.taken = append(s.taken, s.run.Person(id, s.facts, cmp.Or(was, "no decision")+" -> "+cmp.Or(now, "no decision")).Label())
		}
	}
	if len(overrides) == 0 {
		return nil // as after a run without any
	}
	return overrides
}

// commit copies the chosen results and the stored files into the output folder, and writes the reports.
func (s *merger) commit() (done Report, err error) {
	m := s.run
	s.plan.Overrides, s.plan.SettingsKept, s.key, s.firstReleaseSuite = m.Overrides, s.settings == s.own, m.Key, m.FirstSuite
	s.selectShard()
	if err := s.adoptCommands(); err != nil {
		return Report{}, err
	}
	if err := errors.Join(s.writer.Set(folder.Deciding), s.writer.Set(folder.Unfinished)); err != nil {
		return Report{}, err
	}
	if s.previous.Values != nil { // the shards' folders may be new, and know nothing of earlier settings
		m.Dropped = manifest.DroppedSettings(s.previous, Stated{Values: m.Values, Named: m.Named})
	}
	for _, entry := range s.entries {
		if err := s.takeResult(entry, s.holderOf(entry.ID)); err != nil {
			return Report{}, err
		}
	}
	if s.settings != s.own {
		if err := s.writer.CopyInputs(folder.Folder(s.settings.path)); err != nil {
			return Report{}, err
		}
	}
	m.Ungraded = nil // finish finds them anew
	if m, err = s.withDecidedRows(m); err != nil {
		return Report{}, err
	}
	if err := s.writer.WriteDecisions(s.facts); err != nil {
		return Report{}, err
	}
	done, err = s.finish(m)
	done.KeptByMerge, done.TakenByMerge = s.kept, s.taken
	return done, err
}

// takeResult copies the result and the source code of a submission from the folder that holds them.
func (s *merger) takeResult(entry Entry, from *source) error {
	at, found := from.journal.ByID[entry.ID]
	if !found || slices.Contains(from.run.Ungraded, entry.ID) {
		return nil
	}
	// A result with other settings, or of another program, is stored but does not count until a batch grades it again.
	if isCurrent(at.Key, s.key) && (entry.isAbsent() || s.run.Overrides[entry.ID].Program == from.run.Overrides[entry.ID].Program) {
		s.keys[entry.ID] = at.Key
	}
	// Either folder may be new, so both are asked what the reports need to warn of a change.
	if err := errors.Join(s.renameFiles(entry, at.Key.Content, at.Key.Content), s.recordEarlierScore(entry, at.Key)); err != nil || from == s.own {
		return err
	}
	if earlier, found := from.run.EarlierScores[entry.ID]; found {
		s.earlierScores[entry.ID] = earlier
	}
	if err := s.folder.Sources().CopyFrom(folder.Folder(from.path).Sources(), at.Key.Content); err != nil {
		return err
	}
	if before, found := s.journal.ByID[entry.ID]; found && before.KeyDigest == at.KeyDigest && (!before.IsJudgeError || at.IsJudgeError) {
		return nil
	}
	key, result, err := from.journal.Read(at)
	if err != nil {
		return err
	}
	return s.record(entry, key, result)
}

// isCurrent reports whether a result with the given key counts in a run with the given settings. That of another build of
// isrgrade always does, so that upgrading changes no grade (see kept.go).
func isCurrent(key, settings journal.Key) bool {
	return key.Grader != settings.Grader || len(key.WithoutContent().Diff(settings)) == 0
}
