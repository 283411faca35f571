package combine

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"time"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
	"isrgrade/internal/osfile"
	"isrgrade/internal/textfmt"
)

// This file opens the folders that are merged, and checks that they fit together.

// A Source is an opened output folder: a shard, or a whole class.
type Source struct {
	Path    string
	Run     manifest.Manifest // the manifest of the folder's last run
	Journal *journal.Journal  // the folder's stored results
	Store   decision.Store
}

// Open opens an output folder that is to be merged into out. The path may also name a report file in that folder.
// The caller closes the journal.
func Open(path, out string, upgrader folder.Upgrader) (*Source, error) {
	if info, err := os.Stat(path); err == nil && !info.IsDir() {
		path = filepath.Dir(path)
	}
	if osfile.RealPath(path) == osfile.RealPath(out) {
		return nil, refusal.New("name only the other folders, since the output folder keeps what it has",
			"%s is also the output folder", path)
	}
	f := folder.Folder(path)
	_, err := f.Manifest()
	if errors.Is(err, fs.ErrNotExist) {
		return nil, refusal.New("give the folders that `isrgrade batch -o` wrote, one for each shard",
			"%s is not the output folder of a run", path)
	}
	if err != nil {
		return nil, err
	}
	s := &Source{Path: path}
	if s.Journal, err = f.ReadJournal(); err != nil {
		return nil, err
	}
	// Read the manifest again, because another process may have changed it while ReadJournal waited for the lock.
	state, err := f.Load(s.Journal, upgrader)
	if err != nil {
		return nil, errors.Join(err, s.Journal.Close())
	}
	s.Run = state.Run
	s.Store = state.Store
	return s, nil
}

// Submissions returns the submissions of the folder's last run, and those that earlier runs graded and that are now gone.
// Including the latter lets a merge recognize the class even if the last run covered only one section of the course.
func (f *Source) Submissions() []students.Student {
	return slices.Concat(f.Run.Submissions, f.Run.Gone)
}

func (f *Source) decisions(total result.Total) decision.Source {
	if f.Run.Shard.IsWhole() {
		return decision.Source{Name: filepath.Base(osfile.AbsPath(f.Path)), Store: f.Store, Total: total}
	}
	return decision.Source{Name: "shard " + f.Run.Shard.String(), Store: f.Store, Total: total}
}

// A FolderSet is a set of output folders that together hold one whole class: either all of its shards, or a single
// folder.
type FolderSet []*Source

// Group sorts the folders to merge into classes, and checks that they fit together. If any folder is a shard, all folders must
// be the shards of one class, and Group returns one FolderSet. Otherwise each folder holds the whole class, and becomes
// its own FolderSet.
func Group(sources []*Source) ([]FolderSet, error) {
	first := sources[0]
	if slices.ContainsFunc(sources, func(f *Source) bool { return !f.Run.Shard.IsWhole() }) {
		return []FolderSet{sources}, checkShards(sources)
	}
	var classes []FolderSet
	for _, f := range sources {
		ourTrack, ourErr := first.Journal.Track()
		theirTrack, theirErr := f.Journal.Track()
		if err := errors.Join(ourErr, theirErr, checkShards([]*Source{f})); err != nil {
			return nil, err
		}
		if _, err := first.Run.CheckClass(first.Path, f.Path, first.Journal, f.Submissions()); err != nil || ourTrack != theirTrack {
			return nil, refusal.New(
				"give copies of one output folder; to add late work, put it with the other submissions, and run batch",
				"%s and %s have no submission in common, or hold different exercises", first.Path, f.Path)
		}
		classes = append(classes, FolderSet{f})
	}
	return classes, nil
}

func (c FolderSet) name() string {
	if len(c) > 1 {
		return "the shards"
	}
	return c[0].Path
}

// Time returns when the last of the folders' runs began.
func (c FolderSet) Time() time.Time { return c.run().Time }

// holderOf returns the shard to which a student belongs.
func (c FolderSet) holderOf(id string) *Source {
	return c[slices.IndexFunc(c, func(f *Source) bool { return f.Run.Shard.Has(id) })]
}

// run combines the manifests of the shards into one manifest for the whole class. It starts from the first shard's, because
// they differ only in their date and time, PageShow, Gone, Rollbacks and Newest.
func (c FolderSet) run() manifest.Manifest {
	whole := c[0].Run
	whole.Submissions = slices.Clone(whole.Submissions)
	whole.PageShow = map[string]result.Show{}
	whole.Gone = nil
	whole.Rollbacks, whole.Contents = map[string]manifest.Rollback{}, nil
	for _, shard := range c {
		whole.Date = max(whole.Date, shard.Run.Date)
		if shard.Run.Time.After(whole.Time) {
			whole.Time = shard.Run.Time
		}
		for i, student := range whole.Submissions { // Only a student's shard remembers the lateness of earlier runs.
			if at := students.Index(shard.Run.Submissions, student.ID); at >= 0 && shard.Run.Shard.Has(student.ID) {
				whole.Submissions[i].Late = shard.Run.Submissions[at].Late
			}
		}
		maps.Copy(whole.Rollbacks, shard.Run.Rollbacks)
		whole.Newest = manifest.JoinNewest(whole.Newest, shard.Run.Newest)
		maps.Copy(whole.PageShow, shard.Run.PageShow)
		whole.Gone = append(whole.Gone, shard.Run.Gone...)
	}
	return whole
}

// checkShards checks that all shards were graded with the same settings, that each shard of the class is
// present exactly once, and that each was graded to the end.
func checkShards(shards []*Source) error {
	first := shards[0]
	seen := map[string]string{} // the path of each folder, by the name of its shard
	for _, shard := range shards {
		if err := checkSameClass(first, shard); err != nil {
			return err
		}
		name := shard.Run.Shard.String()
		if before, found := seen[name]; found {
			return refusal.New("give each shard once", "%s and %s both hold shard %s", before, shard.Path, name)
		}
		seen[name] = shard.Path
	}
	for i := range max(1, first.Run.Shard.Count) {
		if name := (manifest.Shard{Index: i + 1, Count: first.Run.Shard.Count}).String(); seen[name] == "" {
			return refusal.New("grade it with --shard "+name+", or give its folder as well",
				"shard %s is missing", name)
		}
	}
	if err := cmp.Or(checkSameFiles(shards), checkComplete(shards)); err != nil {
		return err
	}
	for _, shard := range shards {
		if folder.Folder(shard.Path).Has(folder.Unfinished) {
			return refusal.New("run the shard again: it continues where it stopped",
				"the last run in %s is unfinished", shard.Path)
		}
	}
	return checkSameTools(shards)
}

func checkSameClass(first, shard *Source) error {
	if changed := journal.PartNames(shard.Run.Key.Diff(first.Run.Key)); len(changed) > 0 {
		return refusal.New("grade all shards with the same build of isrgrade, and the same cases and options",
			"%s and %s were graded differently: not the same %s", first.Path, shard.Path, strings.Join(changed, ", "))
	}
	if shard.Run.Shard.Count != first.Run.Shard.Count {
		return refusal.New("give shards with the same N in --shard I/N",
			"%s holds shard %s and %s shard %s", first.Path, first.Run.Shard, shard.Path, shard.Run.Shard)
	}
	if shard.Run.Total != first.Run.Total {
		return refusal.New("run every shard again with the same settings; changed points grade nothing again",
			"%s is of %s points, and %s of %s", first.Path, first.Run.Total, shard.Path, shard.Run.Total)
	}
	if !reflect.DeepEqual(shard.Run.Late, first.Run.Late) {
		return refusal.New("run every shard again with the same settings; a changed rule grades nothing again",
			"%s and %s have different late rules", first.Path, shard.Path)
	}
	return nil
}

// checkComplete checks that every submission has a current result in the shard to which it belongs.
func checkComplete(shards []*Source) error {
	var missing []string
	for _, shard := range shards {
		for _, student := range shard.Run.Submissions {
			if !shard.Run.Shard.Has(student.ID) {
				continue
			}
			at, found := shard.Journal.ByID[student.ID]
			if !found || slices.Contains(shard.Run.Ungraded, student.ID) {
				label := fmt.Sprintf("%s (shard %s)", student.ID, shard.Run.Shard)
				missing = append(missing, strings.TrimSuffix(label, " (shard 1/1)"))
			} else if !at.Key.CountsIn(shard.Run.Key) {
				changed := journal.PartNames(at.Key.WithoutContent().Diff(shard.Run.Key))
				return refusal.New("run the shard again: it continues where it stopped",
					"%s in %s was graded with another %s", student.ID, shard.Path, strings.Join(changed, ", "))
			}
		}
	}
	if len(missing) == 0 {
		return nil
	}
	const shown = 10
	list := textfmt.FirstFew(missing, shown)
	if len(shards) == 1 {
		return refusal.New("run batch there without --only", "not graded yet in %s: %s", shards[0].Path, list)
	}
	return refusal.New("run their shards again: each continues where it stopped", "not graded yet: %s", list)
}
