package combine

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
)

// This file finds shards that were graded from other files, or with other tools, than the rest.

// checkSameFiles checks that every shard saw the submissions that the last one to run saw.
func checkSameFiles(shards []*Source) error {
	latest := slices.MaxFunc(shards, func(a, b *Source) int { return a.Run.Time.Compare(b.Run.Time) })
	var stale []string
	var what string
	for _, shard := range shards {
		if difference := differenceInFiles(shard.Run, latest.Run); difference != "" {
			stale, what = append(stale, shard.Path), cmp.Or(what, difference)
		}
	}
	if stale == nil {
		return nil
	}
	advice := "grade all shards from the same folder, with the same roster. " +
		"If the later run had the right files, run again: " + strings.Join(stale, ", ")
	return refusal.New(advice, "%s and %s, which ran later, saw different %s", stale[0], latest.Path, what)
}

func differenceInFiles(a, b manifest.Manifest) string {
	if !reflect.DeepEqual(a.Submissions, b.Submissions) || !reflect.DeepEqual(a.Roster, b.Roster) {
		return "submissions or rosters"
	}
	for _, student := range a.Submissions {
		if x, y := a.Contents[student.ID], b.Contents[student.ID]; x != "" && y != "" && x != y {
			return fmt.Sprintf("contents of the submission %q", student.ID)
		}
	}
	return ""
}

// checkSameTools checks that the shards graded each language with the same tools. It ignores results that were kept
// from another build of isrgrade, since running their shard again would not change them.
func checkSameTools(shards []*Source) error {
	type use struct{ tools, shard string }
	first := map[string]use{}
	for _, shard := range shards {
		for _, student := range shard.Run.Submissions {
			at := shard.Journal.ByID[student.ID]
			if shard.Run.Shard.IsWhole() || at.Key.Grader != shard.Run.Key.Grader {
				continue
			}
			for language, tools := range at.Key.Versions.All {
				if !journal.IsVersion(tools) {
					continue
				}
				first[language] = cmp.Or(first[language], use{tools, shard.Path})
				if other := first[language]; other.tools != tools {
					return refusal.New("run the shards again with one version, and without --only",
						"not the same tools: %s graded %s with %s, and %s with %s",
						other.shard, language, other.tools, shard.Path, tools)
				}
			}
		}
	}
	return nil
}
