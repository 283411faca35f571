package class

import (
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/batch"
	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/decide"
	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/platform/sheetroute"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/result"
)

// heldSheet has an empty cell for each student. Ada and Cy have handed in, and Bo has not.
const heldSheet = "id,login,name,Grade\n1,ada,Ada Ash,\n2,bo,Bo Birch,\n3,cy,Cy Dale,\n"

// A heldClass is a graded class with that sheet, which may also be its roster.
type heldClass struct {
	*classroom
	hasRoster bool
	late      string // a further folder
}

func (c heldClass) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func (c heldClass) batch() {
	found, err := collect.Find(c.dir, nil)
	c.must(err)
	plan := c.plan
	plan.Submissions = found.Submissions
	plan.Folder = found.Folder
	if c.hasRoster {
		plan.Roster, err = collect.ParseRoster("roster.csv", []byte(heldSheet))
		c.must(err)
		plan.Gaps = plan.Roster.Join(found.Submissions)
	}
	_, err = batch.Run(c.t.Context(), plan)
	c.must(err)
}

// refuse lets a batch on a folder with the given file fail.
func (c heldClass) refuse(dir, name, text string, why error) {
	c.must(os.WriteFile(filepath.Join(dir, name), []byte(text), 0o755))
	refused := grades.Refusal{Folder: dir, IsOtherExercise: batch.IsOtherExercise(why)}
	_, err := grades.RememberRefusal(c.plan.Out, refused, findTrack)
	c.must(err)
}

// outcome returns what fill with --zero-missing does for each student. It checks that verify holds the same students,
// and that the reports then mark them.
func (c heldClass) outcome() string {
	sheet, sheetErr := sheetroute.Read("sheet.csv", []byte(heldSheet))
	book, err := grades.Read(c.plan.Out)
	c.must(errors.Join(sheetErr, err, book.FindUngraded(nil)))
	filled, fillErr := book.FillSheet(sheet, sheetroute.Options{ZeroMissing: true})
	verified, err := book.FillSheet(sheet, sheetroute.Options{Verify: true})
	c.must(errors.Join(fillErr, err, book.RememberPreview(filled, findTrack)))
	cells := map[string]string{"1": "-", "2": "-", "3": "-"}
	for _, change := range filled.Changes {
		cells[change.Student] = change.New
	}
	held := heldIn(filled)
	for _, id := range held {
		cells[id] = strings.TrimPrefix(cells[id], "-") + "held"
	}
	if !slices.Equal(held, heldIn(verified)) {
		c.t.Errorf("fill holds %q, and verify %q", held, heldIn(verified))
	}
	hasScore := slices.ContainsFunc(filled.Differences, func(d planreport.Difference) bool {
		return d.Hold != nil && d.Score != ""
	})
	if table := c.file(folder.CSVFile); hasScore != (strings.Count(table, ",,,0\n") < len(book.Results)) {
		c.t.Errorf("the held students are %q, and the table is:\n%s", held, table)
	}
	if hasScore != strings.Contains(c.file(folder.IndexFile), "<span>held") {
		c.t.Errorf("the held students are %q, and the class page says otherwise", held)
	}
	return cells["1"] + " " + cells["2"] + " " + cells["3"]
}

func heldIn(filling sheetroute.Result) (ids []string) {
	for _, d := range filling.Differences {
		if d.Hold != nil {
			ids = append(ids, d.Key)
		}
	}
	return ids
}

// A heldStep is something that happens in a term, and the outcome for Ada, Bo and Cy after it.
type heldStep struct {
	do   func(heldClass)
	want string
}

func heldStories() map[string][]heldStep {
	right, other, crashing := scriptWith(), scriptWith()+"# again\n", script(crashDirective)
	save := func(name, text string) func(heldClass) { return func(c heldClass) { c.write(name, text) } }
	grade := func(name, text string) func(heldClass) { return func(c heldClass) { c.write(name, text); c.batch() } }
	refuse := func(name, text string) func(heldClass) {
		return func(c heldClass) { c.refuse(c.late, name, text, errBroken) }
	}
	decide := func(id string, set decision.Adjustment) func(heldClass) {
		return func(c heldClass) { c.decide(decide.Request{IDs: []string{id}, Adjustment: set}) }
	}
	accept := func(id string) func(heldClass) { return decide(id, decision.Adjustment{Reviewed: true}) }
	deduct := decide("ada", decision.Adjustment{Deduct: new(result.Points(1000))})
	zero := decide("2", decision.Adjustment{Points: new(result.Points)})
	removeLate := func(c heldClass) { c.must(os.RemoveAll(c.late)) }
	remove := func(name string) func(heldClass) {
		return func(c heldClass) { c.must(os.Remove(filepath.Join(c.dir, name))); c.batch() }
	}
	const free, ada, bo = "100 0 100", "held 0 100", "100 held 100"
	chosen := []heldStep{{grade("1.sh", crashing), ada}, {accept("1"), "0 0 100"}, {remove("1.sh"), ada}}
	afterChosen := func(steps ...heldStep) []heldStep { return slices.Concat(chosen, steps) }
	otherExercise := func(c heldClass) { c.refuse(c.dir, "ada.sh", other, new(batch.OtherExerciseError)) }
	return map[string][]heldStep{
		"new files are graded": {{save("ada.sh", crashing), ada}, {heldClass.batch, "0 0 100"}},
		"new files are left ungraded": {
			{save("ada.sh", other), ada}, {deduct, ada}, {accept("ada"), "90 0 100"}, {save("ada.sh", crashing), ada},
		},
		"late work is graded": {
			{refuse("bo.sh", right), bo}, {heldClass.batch, bo}, {grade("bo.sh", right), "100 100 100"},
		},
		"late work is removed":       {{refuse("ada.sh", other), ada}, {removeLate, free}},
		"late work is accepted":      {{refuse("ada.sh", other), ada}, {accept("ada"), free}, {heldClass.batch, free}},
		"late work may be anybody's": {{refuse("homework.sh", right), "100 - 100"}, {heldClass.batch, free}},
		"an old download is refused": {{grade("ada.sh", other), free}, {refuse("ada.sh", right), free}},
		"another exercise":           {{otherExercise, free}, {save("ada.sh", crashing), ada}},
		"work arrives after a zero": {
			{func(heldClass) {}, free}, {zero, free}, {grade("bo.sh", right), bo}, {accept("bo"), ""},
		},
		"two submissions": {
			{grade("1.sh", crashing), ada}, {deduct, ada}, {accept("1"), "0 0 100"}, {accept("ada"), "90 0 100"},
			{grade("1.sh", other), ada},
		},
		"the chosen one leaves": afterChosen(
			heldStep{heldClass.batch, ada}, heldStep{deduct, ada}, heldStep{accept("ada"), "90 0 100"},
			heldStep{heldClass.batch, "90 0 100"},
		),
		"the chosen one returns": slices.Concat(
			[]heldStep{{accept("ada"), free}}, afterChosen(heldStep{grade("1.sh", crashing), "0 0 100"}),
		),
		"new work follows a lost choice": afterChosen(heldStep{grade("ada.sh", other), free}),
		"the chosen one leaves twice": {
			{accept("ada"), free}, {grade("1.sh", crashing), ada}, {accept("1"), "0 0 100"},
			{func(c heldClass) { remove("1.sh")(c); grade("1.sh", crashing)(c); remove("1.sh")(c) }, ada},
		},
		"the one that was not chosen leaves": {
			{grade("1.sh", crashing), ada}, {accept("ada"), free}, {remove("1.sh"), free},
		},
		"one of two is removed": {{grade("1.sh", crashing), ada}, {remove("1.sh"), free}},
		"the named student is accepted": {
			{grade("Ada Ash 2nd.sh", other), ada}, {deduct, ada}, {accept("ada"), "90 0 100"},
		},
		"the unmatched file is accepted":     {{grade("Ada Ash 2nd.sh", other), ada}, {accept("Ada Ash 2nd"), free}},
		"an unmatched file may be anybody's": {{grade("homework.sh", other), "100 - 100"}},
	}
}

func TestAHoldLastsUntilItIsAnswered(t *testing.T) {
	t.Parallel()
	stories := heldStories()
	maps.Copy(stories, storiesOfRemarks())
	for name, steps := range stories {
		for suffix, hasRoster := range map[string]bool{"": false, ", with a roster": true} {
			t.Run(name+suffix, func(t *testing.T) {
				t.Parallel()
				files := map[string]string{"ada.sh": scriptWith(), "cy.sh": scriptWith()}
				c := heldClass{newClassroom(t, files), hasRoster, t.TempDir()}
				c.plan.Grading.Options.ScoreOnly = true
				c.batch()
				for i, step := range steps {
					step.do(c)
					// Without a roster, the points and the work have two ids, of which the accepted one counts.
					if got := c.outcome(); got != step.want && (step.want != "" || strings.Contains(got, "held")) {
						t.Fatalf("after step %d, the cells are %q; want %q", i+1, got, step.want)
					}
				}
			})
		}
	}
}
