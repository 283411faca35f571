package class

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/internal/admin/decision"
	"isrgrade/grader/internal/admin/folder"
	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/internal/admin/manifest"
	"isrgrade/grader/report"
)

// MergeError reports why shards, the separately graded parts of a class, cannot be merged.
type MergeError struct{ What, Want string } // the problem and its remedy

func (e *MergeError) Error() string { return e.What + "; " + e.Want }

func mergeError(remedy, format string, args ...any) error {
	return &MergeError{fmt.Sprintf(format, args...), remedy}
}

// Merge combines the output folders of all shards of a class into the folder out. It writes the same
// reports as a single run on the whole class would. The show argument says how much the reports reveal of
// hidden cases; if it is "", Merge uses the setting with which the shards were graded. The error is a
// *MergeError if a shard is missing, repeated or unfinished, or if the shards were graded with different
// settings.
func Merge(folders []string, out string, show grader.Show, tracks report.Tracks) (Report, error) {
	var shards []shardFolder
	for _, path := range folders {
		shard, err := openShard(path)
		if err != nil {
			return Report{}, err
		}
		defer shard.journal.Close() // it is only read, so a failure loses no data
		shards = append(shards, shard)
	}
	if err := checkShards(shards); err != nil {
		return Report{}, err
	}
	// The shards' manifests differ in the date, in the pages that have their own show setting (PageShow), and
	// in the submissions that have left the class's folder (Gone).
	merged := shards[0].manifest
	merged.Shard, merged.PageShow, merged.Gone, merged.Bases = Shard{}, map[string]grader.Show{}, nil, nil
	for _, shard := range shards {
		merged.Date = max(merged.Date, shard.manifest.Date)
		maps.Copy(merged.PageShow, shard.manifest.PageShow)
		merged.Gone = append(merged.Gone, shard.manifest.Gone...)
	}
	if show != "" {
		merged.Show, merged.PageShow = show, nil
	}
	// Overrides are the instructor's manual corrections of grades. Remember those of the shards for the next
	// merge, and combine them with those that out already has.
	merged.MergedOverrides = merged.Overrides
	last := Recall(out).previous
	merged.Overrides = decision.MergeOverrides(last.Overrides, last.MergedOverrides, merged.MergedOverrides)
	for _, id := range decision.IDs(merged.Overrides, merged.MergedOverrides) {
		if merged.Overrides[id].Program != merged.MergedOverrides[id].Program {
			return Report{}, mergeError("run the shards again with the same --config", "the output folder and the shards differ in the program that an override chooses for %q", id)
		}
	}
	return mergeInto(out, merged, shards, tracks)
}

// shardFolder is the opened output folder of one shard.
type shardFolder struct {
	path     string
	manifest manifest.Run     // describes its last run
	journal  *journal.Journal // its stored results
}

// openShard opens the output folder of a shard. The argument may also name a report file in that
// folder.
func openShard(path string) (shardFolder, error) {
	if info, err := os.Stat(path); err == nil && !info.IsDir() {
		path = filepath.Dir(path)
	}
	m, err := folder.Folder(path).Manifest()
	if errors.Is(err, fs.ErrNotExist) {
		return shardFolder{}, mergeError("give the folders that `isrgrade batch -o` wrote, one for each shard", "%s is not the output folder of a run", path)
	}
	if err != nil {
		return shardFolder{}, err
	}
	j, err := folder.Folder(path).LockShared()
	return shardFolder{path, m, j}, err
}

// checkShards checks that all shards were graded with the same settings, that each shard of the class is
// present exactly once, and that each was graded to the end.
func checkShards(shards []shardFolder) error {
	first := shards[0]
	seen := map[string]string{} // folders, by shard
	for _, shard := range shards {
		if err := checkSameClass(first, shard); err != nil {
			return err
		}
		name := shard.manifest.Shard.String()
		if before, found := seen[name]; found {
			return mergeError("give each shard once", "%s and %s both hold shard %s", before, shard.path, name)
		}
		seen[name] = shard.path
	}
	for i := range max(1, first.manifest.Shard.Count) {
		if name := (Shard{Index: i + 1, Count: first.manifest.Shard.Count}).String(); seen[name] == "" {
			return mergeError("grade it with --shard "+name+", or give its folder as well", "shard %s is missing", name)
		}
	}
	if err := checkComplete(shards); err != nil {
		return err
	}
	for _, shard := range shards {
		if folder.Unfinished.IsSet(folder.Folder(shard.path)) {
			return mergeError("run the shard again: it continues where it stopped", "the last run in %s is unfinished", shard.path)
		}
	}
	return nil
}

func checkSameClass(first, shard shardFolder) error {
	if changed := partNames(shard.manifest.Key.Diff(first.manifest.Key)); len(changed) > 0 {
		return mergeError("grade all shards with the same program, cases, options and tools",
			"%s and %s were graded differently: not the same %s", first.path, shard.path, strings.Join(changed, ", "))
	}
	if shard.manifest.Shard.Count != first.manifest.Shard.Count {
		return mergeError("give shards with the same N in --shard I/N", "%s holds shard %s and %s shard %s", first.path, first.manifest.Shard, shard.path, shard.manifest.Shard)
	}
	if !reflect.DeepEqual(shard.manifest.Overrides, first.manifest.Overrides) {
		return mergeError("run every shard again with the same --config; changed points grade nothing again", "%s and %s have different overrides", first.path, shard.path)
	}
	if !reflect.DeepEqual(shard.manifest.Entries, first.manifest.Entries) || !reflect.DeepEqual(shard.manifest.Roster, first.manifest.Roster) {
		return mergeError("grade all shards from the same folder, with the same roster", "%s and %s saw different submissions or rosters", first.path, shard.path)
	}
	return nil
}

// checkComplete checks that every submission has a result in the shard to which it belongs.
func checkComplete(shards []shardFolder) error {
	var missing []string
	for _, shard := range shards {
		for _, entry := range shard.manifest.Entries {
			if !shard.manifest.Shard.Has(entry.ID) {
				continue
			}
			if _, found := shard.journal.ByID[entry.ID]; !found || slices.Contains(shard.manifest.Ungraded, entry.ID) {
				missing = append(missing, fmt.Sprintf("%s (shard %s)", entry.ID, shard.manifest.Shard))
			}
		}
	}
	if len(missing) == 0 {
		return nil
	}
	const shown = 10
	more := ""
	if len(missing) > shown {
		more = fmt.Sprintf(" and %d more", len(missing)-shown)
		missing = missing[:shown]
	}
	return mergeError("run their shards again: each continues where it stopped", "not graded yet: %s%s", strings.Join(missing, ", "), more)
}

// mergeInto copies the results and stored files of the shards into the output folder out, and writes the
// reports.
func mergeInto(out string, merged manifest.Run, shards []shardFolder, tracks report.Tracks) (Report, error) {
	first := shards[0]
	track, err := first.journal.Track()
	if err != nil {
		return Report{}, err
	}
	entries := fromStored(merged.Entries)
	s, err := openUpdate(Plan{
		Title: merged.Title, Site: merged.Site, Date: merged.Date, Folder: merged.Folder, Entries: entries, Roster: merged.Roster,
		Track: track, Tracks: tracks, Out: out, Show: merged.Show, Overrides: merged.Overrides, Students: Recall(first.path).storedRoster(),
	})
	if err != nil {
		return Report{}, err
	}
	defer s.close()
	if err := s.takeDecisions(shards); err != nil {
		return Report{}, err
	}
	if err := folder.Unfinished.Set(s.folder); err != nil {
		return Report{}, err
	}
	s.key, s.firstReleaseSuite = merged.Key, merged.FirstSuite
	merged.Gone = mergeGone(entries, merged.Gone, s.gone)
	if s.previous.Values != nil { // the shards' folders may be new, and know nothing of earlier settings
		merged.Dropped = manifest.DroppedSettings(s.previous, Stated{Values: merged.Values, Named: merged.Named})
	}
	if err := errors.Join(s.copyResults(shards), s.folder.CopyInputs(folder.Folder(first.path))); err != nil {
		return Report{}, err
	}
	if merged, err = s.withDecidedRows(merged); err != nil {
		return Report{}, err
	}
	if err := s.folder.WriteDecisions(s.facts); err != nil {
		return Report{}, err
	}
	return s.finish(merged)
}

// takeDecisions reads the decisions of the shards. That of an override counts in the shard that the student belongs to.
func (s *update) takeDecisions(shards []shardFolder) error {
	s.inShards = map[string]decision.Written{}
	stores := map[string]decision.Store{}
	for _, shard := range shards {
		facts, err := readFacts(folder.Folder(shard.path), shard.manifest, shard.journal)
		if err != nil {
			return err
		}
		for id, written := range facts.Overrides {
			if shard.manifest.Shard.Has(id) {
				s.inShards[id] = written
			}
		}
		stores[shard.manifest.Shard.String()] = facts
	}
	s.facts.Merge(stores, s.stamp)
	return s.adoptCommands()
}

func (s *update) copyResults(shards []shardFolder) error {
	for _, entry := range s.entries {
		for _, shard := range shards {
			if !shard.manifest.Shard.Has(entry.ID) {
				continue
			}
			if err := s.copyResult(entry, shard); err != nil {
				return err
			}
		}
	}
	return nil
}

// copyResult copies the result and the source code of a submission from its shard.
func (s *update) copyResult(entry Entry, shard shardFolder) error {
	key, result, err := shard.journal.Read(shard.journal.ByID[entry.ID])
	if err != nil {
		return err
	}
	// The key has digests of the files (Content) and of the settings. A result whose settings differ from
	// those of the shard's last run is out of date, so refuse it.
	// Results that a different build of isrgrade produced are exempt: a run does not regrade them, so that
	// upgrading isrgrade changes no grade (see kept.go).
	if changed := partNames(key.WithoutContent().Diff(s.key)); len(changed) > 0 && key.Grader == s.key.Grader {
		return mergeError("run the shard again: it continues where it stopped",
			"%s in %s was graded with another %s", entry.ID, shard.path, strings.Join(changed, ", "))
	}
	s.keys[entry.ID] = key
	if err := errors.Join(s.recordMergedHistory(entry, key, shard.manifest), s.folder.Sources().CopyFrom(folder.Folder(shard.path).Sources(), key.Content)); err != nil {
		return err
	}
	if before, found := s.journal.ByID[entry.ID]; found && before.KeyDigest == key.Digest() && !before.IsJudgeError {
		return nil
	}
	return s.record(entry, key, result)
}

// recordMergedHistory records what the reports need to warn of changes to a submission. It consults both the
// shard and the merged folder, because either may be newly created and so have no history.
func (s *update) recordMergedHistory(entry Entry, key journal.Key, shard manifest.Run) error {
	err := errors.Join(s.renameFiles(entry, key.Content, key.Content), s.recordEarlierScore(entry, key))
	if earlier, found := shard.EarlierScores[entry.ID]; found {
		s.earlierScores[entry.ID] = earlier
	}
	return err
}
