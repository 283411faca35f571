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
	"isrgrade/internal/osfile"
)

// This file opens the folders that are merged, and checks that they fit together.

// A source is an opened output folder: a shard, or a whole class.
type source struct {
	path    string
	run     manifest.Run     // describes its last run
	journal *journal.Journal // its stored results
	facts   decision.Store
}

// openSource opens an output folder that is to be merged into out. The path may also name a report file in that folder.
func openSource(path, out string) (*source, error) {
	if info, err := os.Stat(path); err == nil && !info.IsDir() {
		path = filepath.Dir(path)
	}
	if osfile.RealPath(path) == osfile.RealPath(out) {
		return nil, mergeError("name only the other folders, since the output folder keeps what it has", "%s is also the output folder", path)
	}
	f := folder.Folder(path)
	_, err := f.Manifest()
	if errors.Is(err, fs.ErrNotExist) {
		return nil, mergeError("give the folders that `isrgrade batch -o` wrote, one for each shard", "%s is not the output folder of a run", path)
	}
	if err != nil {
		return nil, err
	}
	s := &source{path: path}
	if s.journal, err = f.ReadJournal(); err != nil {
		return nil, err
	}
	if s.run, err = f.Manifest(); err == nil { // it may have changed before the lock was free
		s.facts, err = readFacts(f, s.run, s.journal)
	}
	if err != nil {
		return nil, errors.Join(err, s.journal.Close())
	}
	return s, nil
}

func (f *source) decisions() decision.Source {
	if f.run.Shard.IsWhole() {
		return decision.Source{Name: filepath.Base(osfile.AbsPath(f.path)), Store: f.facts}
	}
	return decision.Source{Name: "shard " + f.run.Shard.String(), IsShard: true, Store: f.facts}
}

// A sourceClass is all shards of a class, or one folder with the whole class.
type sourceClass []*source

// groupSources returns the sources as one class of shards, or as a class each if they are whole.
func groupSources(sources []*source) ([]sourceClass, error) {
	first := sources[0]
	if slices.ContainsFunc(sources, func(f *source) bool { return !f.run.Shard.IsWhole() }) {
		return []sourceClass{sources}, checkShards(sources)
	}
	var classes []sourceClass
	for _, f := range sources {
		ourTrack, ourErr := first.journal.Track()
		theirTrack, theirErr := f.journal.Track()
		if err := errors.Join(ourErr, theirErr, checkShards([]*source{f})); err != nil {
			return nil, err
		}
		if _, err := first.run.CheckClass(first.path, f.path, first.journal, f.run.Entries); err != nil || ourTrack != theirTrack {
			return nil, mergeError("give copies of one output folder", "%s and %s hold different classes or exercises", first.path, f.path)
		}
		classes = append(classes, sourceClass{f})
	}
	return classes, nil
}

func (c sourceClass) name() string {
	if len(c) > 1 {
		return "the shards"
	}
	return c[0].path
}

// holderOf returns the shard to which a student belongs.
func (c sourceClass) holderOf(id string) *source {
	return c[slices.IndexFunc(c, func(f *source) bool { return f.run.Shard.Has(id) })]
}

// run describes the whole class. The shards' descriptions differ only in when they ran, in the pages that have their own
// show setting, and in the submissions that have left the class's folder.
func (c sourceClass) run() manifest.Run {
	whole := c[0].run
	whole.Entries, whole.PageShow, whole.Gone = slices.Clone(whole.Entries), map[string]grader.Show{}, nil
	for _, shard := range c {
		if whole.Date = max(whole.Date, shard.run.Date); shard.run.Time.After(whole.Time) {
			whole.Time = shard.run.Time
		}
		maps.Copy(whole.PageShow, shard.run.PageShow)
		whole.Gone = append(whole.Gone, shard.run.Gone...)
	}
	return whole
}

// checkShards checks that all shards were graded with the same settings, that each shard of the class is
// present exactly once, and that each was graded to the end.
func checkShards(shards []*source) error {
	first := shards[0]
	seen := map[string]string{} // folders, by shard
	for _, shard := range shards {
		if err := checkSameClass(first, shard); err != nil {
			return err
		}
		name := shard.run.Shard.String()
		if before, found := seen[name]; found {
			return mergeError("give each shard once", "%s and %s both hold shard %s", before, shard.path, name)
		}
		seen[name] = shard.path
	}
	for i := range max(1, first.run.Shard.Count) {
		if name := (Shard{Index: i + 1, Count: first.run.Shard.Count}).String(); seen[name] == "" {
			return mergeError("grade it with --shard "+name+", or give its folder as well", "shard %s is missing", name)
		}
	}
	if err := checkComplete(shards); err != nil {
		return err
	}
	for _, shard := range shards {
		if folder.Folder(shard.path).Has(folder.Unfinished) {
			return mergeError("run the shard again: it continues where it stopped", "the last run in %s is unfinished", shard.path)
		}
	}
	return nil
}

func checkSameClass(first, shard *source) error {
	if changed := journal.PartNames(shard.run.Key.Diff(first.run.Key)); len(changed) > 0 {
		return mergeError("grade all shards with the same program, cases, options and tools",
			"%s and %s were graded differently: not the same %s", first.path, shard.path, strings.Join(changed, ", "))
	}
	if shard.run.Shard.Count != first.run.Shard.Count {
		return mergeError("give shards with the same N in --shard I/N", "%s holds shard %s and %s shard %s", first.path, first.run.Shard, shard.path, shard.run.Shard)
	}
	if !reflect.DeepEqual(shard.run.Overrides, first.run.Overrides) {
		return mergeError("run every shard again with the same --config; changed points grade nothing again", "%s and %s have different overrides", first.path, shard.path)
	}
	if !reflect.DeepEqual(shard.run.Entries, first.run.Entries) || !reflect.DeepEqual(shard.run.Roster, first.run.Roster) {
		return mergeError("grade all shards from the same folder, with the same roster", "%s and %s saw different submissions or rosters", first.path, shard.path)
	}
	return nil
}

// checkComplete checks that every submission has a current result in the shard to which it belongs.
func checkComplete(shards []*source) error {
	var missing []string
	for _, shard := range shards {
		for _, entry := range shard.run.Entries {
			if !shard.run.Shard.Has(entry.ID) {
				continue
			}
			at, found := shard.journal.ByID[entry.ID]
			if !found || slices.Contains(shard.run.Ungraded, entry.ID) {
				missing = append(missing, strings.TrimSuffix(fmt.Sprintf("%s (shard %s)", entry.ID, shard.run.Shard), " (shard 1/1)"))
			} else if !isCurrent(at.Key, shard.run.Key) {
				changed := journal.PartNames(at.Key.WithoutContent().Diff(shard.run.Key))
				return mergeError("run the shard again: it continues where it stopped", "%s in %s was graded with another %s", entry.ID, shard.path, strings.Join(changed, ", "))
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
	if len(shards) == 1 {
		return mergeError("run batch there without --only", "not graded yet in %s: %s%s", shards[0].path, strings.Join(missing, ", "), more)
	}
	return mergeError("run their shards again: each continues where it stopped", "not graded yet: %s%s", strings.Join(missing, ", "), more)
}
