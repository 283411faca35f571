package e2e

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/result"
	"isrgrade/internal/testing/gate"
	"isrgrade/internal/testing/tier"
)

// A form is flagged if it gets a true name, or an exact description of what it does.
func TestEvalOtherFormsOfTheLessonsMistakesAreFlagged(t *testing.T) {
	tier.Eval(t)
	needTools(t, "leader.c")
	list, err := os.ReadFile("testdata/forms/forms.txt")
	if err != nil {
		t.Fatal(err)
	}
	class, names := t.TempDir(), map[string][]string{}
	for line := range strings.Lines(string(list)) {
		if words := strings.Fields(line); words[0] != "#" {
			id := "form" + words[0]
			names[id] = strings.Split(words[1], ",")
			compileForm(t, words[0], filepath.Join(class, id))
		}
	}
	flagged := 0
	for _, r := range gradeFolder(t, class) {
		isTrue := func(claim result.Claim) bool { return claim.IsShown() && slices.Contains(names[r.ID], claim.ID) }
		if slices.ContainsFunc(r.Mistakes, isTrue) || len(r.Behavior) > 0 {
			flagged++
		}
		for _, claim := range r.Mistakes {
			if claim.IsShown() && !claim.IsLikely() && !isTrue(claim) {
				t.Errorf("%s is accused of %s", r.ID, claim.ID)
			}
		}
	}
	if err := (gate.Sample{Seed: 1}).Check("isr/forms/flagged", flagged, len(names)); err != nil {
		t.Fatal(err)
	}
}
