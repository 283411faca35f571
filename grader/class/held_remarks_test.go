package class

import (
	"os"
	"path/filepath"
	"testing"

	"isrgrade/grader/class/decide"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/result"
)

// storiesOfRemarks adds to [heldStories] those in which a note or a deduction must decide nothing.
func storiesOfRemarks() map[string][]heldStep {
	right, other, crashing := scriptWith(), scriptWith()+"# again\n", script(crashDirective)
	grade := func(name, text string) func(heldClass) { return func(c heldClass) { c.write(name, text); c.batch() } }
	decide := func(id string, set decision.Adjustment) func(heldClass) {
		return func(c heldClass) { c.decide(decide.Request{IDs: []string{id}, Adjustment: set}) }
	}
	accept := func(id string) func(heldClass) { return decide(id, decision.Adjustment{Reviewed: true}) }
	deduct := func(id string) func(heldClass) {
		return decide(id, decision.Adjustment{Deduct: new(result.Points(1000))})
	}
	note := func(id string) func(heldClass) { return decide(id, decision.Adjustment{Note: "seen"}) }
	const free, ada = "100 0 100", "held 0 100"
	return map[string][]heldStep{
		"remarks on the submission that does not count": {
			{grade("1.sh", crashing), ada}, {accept("1"), "0 0 100"}, {accept("ada"), free},
			{note("1"), free}, {deduct("1"), free},
		},
		"remarks on the chosen one, after the other has changed": {
			{grade("1.sh", crashing), ada}, {accept("ada"), free}, {grade("1.sh", other), ada},
			{note("ada"), ada}, {deduct("ada"), ada}, {accept("ada"), "90 0 100"},
		},
		"a deduction from older files": {
			{grade("ada.sh", other), free}, {grade("ada.sh", right), ada}, {deduct("ada"), ada},
			{heldClass.batch, ada}, {grade("ada.sh", other), ada}, {accept("ada"), "90 0 100"},
		},
		"a deduction from an unmatched file": {{grade("Ada Ash 2nd.sh", other), ada}, {deduct("Ada Ash 2nd"), ada}},
	}
}

func TestRefusedWorkFollowsTheFolderOfItsAssignment(t *testing.T) {
	t.Parallel()
	root := t.TempDir()
	c := heldClass{classroom: newClassroom(t, map[string]string{"ada.sh": scriptWith(), "cy.sh": scriptWith()})}
	c.plan.Grading.Options.ScoreOnly = true
	c.plan.Out, c.late = filepath.Join(root, "first", "graded"), filepath.Join(root, "first", "late")
	c.must(os.MkdirAll(c.late, 0o755))
	c.batch()
	c.refuse(c.late, "bo.sh", scriptWith(), errBroken)
	for _, name := range []string{"second", "third", "fourth"} {
		c.must(os.Rename(filepath.Dir(c.plan.Out), filepath.Join(root, name)))
		c.plan.Out = filepath.Join(root, name, "graded")
		if name == "fourth" {
			c.batch()
		}
		if got := c.outcome(); got != "100 held 100" {
			t.Fatalf("in the %s folder, the cells are %q", name, got)
		}
	}
}
