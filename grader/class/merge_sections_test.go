package class

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"isrgrade/grader/class/merge"
	"isrgrade/grader/class/session"
	"isrgrade/grader/result"
)

// copyOutput returns a copy of the output folder.
func (s *classroom) copyOutput() string {
	s.t.Helper()
	copied := filepath.Join(s.t.TempDir(), "copy")
	if err := os.CopyFS(copied, os.DirFS(s.plan.Out)); err != nil {
		s.t.Fatal(err)
	}
	return copied
}

// runOn grades a new download with the given files.
func (s *classroom) runOn(files map[string]string) session.Report {
	s.t.Helper()
	s.dir = s.t.TempDir()
	for name, content := range files {
		s.write(name, content)
	}
	return s.run()
}

func TestCopiesThatGradedOneSectionEachMergeIntoTheWholeClass(t *testing.T) {
	t.Parallel()
	wrong, right := scriptWith("shrink-at-limit"), scriptWith()
	class := newClassroom(t, map[string]string{"ada.sh": wrong, "ben.sh": wrong, "cy.sh": wrong, "di.sh": wrong})
	class.plan.Grading.Options.ScoreOnly = true
	class.run()
	whole, first, second := class.plan.Out, class.copyOutput(), class.copyOutput()
	class.plan.Out = first
	class.runOn(map[string]string{"ada.sh": right, "ben.sh": wrong})
	class.plan.Out = second
	class.runOn(map[string]string{"cy.sh": right, "di.sh": wrong})
	for _, test := range []struct {
		name, into string
		from       []string
		accepted   []string
	}{
		{"both", whole, []string{first, second}, []string{"ada", "cy"}},
		{"one alone", whole, []string{second}, []string{"cy"}},
		{"the later into the earlier", first, []string{second}, []string{"ada", "cy"}},
		{"the earlier into the later", second, []string{first}, []string{"ada", "cy"}},
		{"into a new folder", t.TempDir(), []string{second, first}, []string{"ada", "cy"}},
	} {
		class.plan.Out = test.into
		class.plan.Out = class.copyOutput()
		if _, err := merge.Run(test.from, class.plan.Out, "", findTrack); err != nil {
			t.Fatalf("%s: %v", test.name, err)
		}
		results := class.results()
		all := slices.Sorted(maps.Keys(results))
		accepted := slices.DeleteFunc(slices.Clone(all), func(id string) bool { return results[id].Verdict != result.Accepted })
		if len(all) != 4 || !slices.Equal(accepted, test.accepted) {
			t.Errorf("%s: of %q, %q are accepted; want four students, and %q", test.name, all, accepted, test.accepted)
		}
	}
}

func TestAnotherClassIsNotMerged(t *testing.T) {
	t.Parallel()
	ours, theirs := newClassroom(t, map[string]string{"ada.sh": scriptWith()}), newClassroom(t, map[string]string{"ben.sh": scriptWith()})
	ours.run()
	theirs.run()
	_, err := merge.Run([]string{theirs.plan.Out}, ours.plan.Out, "", findTrack)
	if !isRefusal(err, "for another class") {
		t.Errorf("into the other's folder: %v", err)
	}
	_, err = merge.Run([]string{theirs.plan.Out, ours.plan.Out}, t.TempDir(), "", findTrack)
	if !isRefusal(err, "no submission in common") {
		t.Errorf("into a new folder: %v", err)
	}
}
