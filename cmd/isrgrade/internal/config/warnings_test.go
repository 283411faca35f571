package config

import (
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/grader"
)

func TestSimilarStage(t *testing.T) {
	for want, folders := range map[string][]string{
		"3-shrink":         {"3-shrnk", "3_shrink", "03-Shrink", "shrink", "4-shrink", "3-srhink", "3-shrinking", "3", "Stage 3"},
		"1-log":            {"1-logs", "1-lgo", "log"},
		"6-high-watermark": {"high_watermark", "6-high-water-mark"},
		"":                 {"long", "extra", "edge-cases", "week3", "10-replication", "99", "2026", "isr", "own", "random", "ä"},
	} {
		for _, folder := range folders {
			if got := similarStage(&defaultTrack().Track, folder); got != want {
				t.Errorf("%q resembles %q; want %q", folder, got, want)
			}
		}
	}
}

func TestBuiltInCasesGetNoWarning(t *testing.T) {
	for _, track := range tracks.All() {
		found, err := track.BuiltIn()
		if warnings := Warnings(&track, grader.StageParts(&track, found)); err != nil || warnings != nil {
			t.Errorf("%s: %q, %v", track.ID, warnings, err)
		}
	}
}

func TestWhichCasesGetAWarningAboutTheirFolderOrInput(t *testing.T) {
	track := &defaultTrack().Track
	builtIn, err := track.BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	named := func(names ...string) (all []cases.Case) {
		for _, name := range names {
			c := builtIn[len(builtIn)-1]
			c.Name, c.IsLoaded = name, !strings.HasPrefix(name, "random")
			c.Stage, _, _ = strings.Cut(name, "/")
			_, c.VariationOf, _ = strings.Cut(name, " of ")
			all = append(all, c)
		}
		return all
	}
	const misspelt, same, later = "misspelling", "same input", "later stage"
	for _, test := range []struct {
		situation, warning string
		part               grader.Part
		want               int
	}{
		{"a misspelt folder", misspelt, grader.Part{Cases: named("3-shrnk/a", "3-shrnk/b")}, 1},
		{"a file that is named like a stage", misspelt, grader.Part{Cases: named("shrink")}, 0},
		{"a variation in that folder", misspelt, grader.Part{Cases: named("3-shrnk/1 of a")}, 0},
		{"a copy", same, grader.Part{Cases: named("a", "b")}, 1},
		{"a random case agrees by chance", same, grader.Part{Cases: named("a", "random-1")}, 0},
		{"a variation is unchanged", same, grader.Part{Cases: named("a", "1 of a")}, 0},
		{"a hard case in the first stage", later, grader.Part{Cases: named("1-log/a")}, 1},
		{"a hidden one, whose stage has no weight", later, grader.Part{Cases: named("1-log/a"), Hidden: true}, 0},
		{"one of the course's tests", later, grader.Part{Cases: named("1-log/a"), Public: true}, 0},
	} {
		got := strings.Join(Warnings(track, []grader.Part{test.part}), "\n")
		if strings.Count(got, test.warning) != test.want {
			t.Errorf("%s: got %q", test.situation, got)
		}
	}
	revealed := Warnings(track, []grader.Part{{Cases: named("a")}, {Cases: named("hidden/b"), Hidden: true}})
	if got := strings.Join(revealed, "\n"); !strings.Contains(got, "also hidden") || strings.Contains(got, same) {
		t.Errorf("a visible copy of a hidden case: got %q", got)
	}
	if notes := PartlyVariedNotes(track, named("a"), named("a")); notes != nil {
		t.Errorf("a case that was not varied at all: got %q", notes)
	}
}
