package class

import (
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/grader/internal/admin/decision"
	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/internal/admin/manifest"
	"isrgrade/grader/internal/admin/students"
	"isrgrade/grader/result"
	"isrgrade/internal/tabletest"
)

// sessionWith returns a session whose journal has one result, which is Ada's.
func sessionWith(t *testing.T, r result.Result) *session {
	results, err := journal.Open(filepath.Join(t.TempDir(), "journal"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { results.Close() })
	r.Schema = result.Schema
	if err := results.Add("ada", journal.Key{}, r); err != nil {
		t.Fatal(err)
	}
	s := &session{journal: results, entries: []Entry{{ID: "ada"}}, keys: map[string]journal.Key{"ada": {}}}
	s.facts.Shown = map[string]decision.Facts{"ada": {Score: "80"}}
	return s
}

type requestForAda struct {
	Request
	t   *testing.T
	s   *session
	run manifest.Run
}

func (r *requestForAda) reset() {
	*r = requestForAda{t: r.t, s: sessionWith(r.t, result.Result{MaxScore: 100})}
	r.run.Entries = []students.Student{{ID: "ada", Program: "ada_a.c", SingleFile: "a.c"}}
}

// advice returns the first words of the advice with which the request is refused, or "".
func (r *requestForAda) advice() string {
	err := r.s.checkRequest(r.Request, r.run.Entries[0], r.run)
	if err == nil {
		return ""
	}
	refusal, ok := errors.AsType[*RequestError](err)
	if !ok {
		r.t.Fatal(err)
	}
	return strings.Join(strings.Fields(refusal.Want)[:2], " ")
}

func (r *requestForAda) undo()      { r.Undo = true }
func (r *requestForAda) accept()    { r.Override.Reviewed = true }
func (r *requestForAda) points()    { r.Override.Points = new(result.Points(85)) }
func (r *requestForAda) tooMany()   { r.Override.Points = new(result.Points(105)) }
func (r *requestForAda) deduct()    { r.Override.Deduct = new(result.Points(5)) }
func (r *requestForAda) program()   { r.Override.Program = "a.c" }
func (r *requestForAda) note()      { r.Override.Note = "late" }
func (r *requestForAda) clearNote() { r.ClearNote = true }
func (r *requestForAda) absent()    { r.run.Entries[0].Program = "" }
func (r *requestForAda) noScore()   { r.s.facts.Shown = nil }
func (r *requestForAda) ungraded()  { r.run.Ungraded = []string{"ada"} }
func (r *requestForAda) inFile() {
	r.run.Overrides = map[string]Override{"ada": {Points: new(result.Points(1)), Note: "oral"}}
}

func (r *requestForAda) decided(note string) func() {
	return func() { r.s.facts.Commands = map[string]decision.Command{"ada": {Override: Override{Note: note}}} }
}

func (r *requestForAda) shard(hasAda bool) func() {
	return func() {
		r.run.Shard = manifest.Shard{Index: 1, Count: 2}
		if r.run.Shard.Has("ada") != hasAda {
			r.run.Shard.Index = 2
		}
	}
}

func (r *requestForAda) notBuilt(language string) func() {
	return func() { r.s = sessionWith(r.t, result.Result{Verdict: result.CompileFailed, Language: language}) }
}

func TestWhichDecisionsAreRefused(t *testing.T) {
	r := &requestForAda{t: t}
	row := tabletest.New(t, r.reset, r.advice)
	row("points", "", r.points, r.note)
	row("too many", "add --bonus", r.tooMany)
	row("as a bonus", "", r.tooMany, func() { r.Bonus = true })
	row("nothing to undo", "without an", r.undo)
	row("only an override", "remove it", r.undo, r.inFile)
	row("and a decision", "", r.undo, r.inFile, r.decided(""))
	row("a note without a decision", "add --accept,", r.note)
	row("no note to remove", "add --accept,", r.clearNote)
	row("the override's note", "remove it", r.clearNote, r.inFile)
	row("the decision's note", "", r.clearNote, r.inFile, r.decided("late"))
	row("a new note", "", r.note, r.inFile, r.decided(""))
	row("an override is accepted", "", r.accept, r.clearNote, r.inFile)
	row("or contradicted", "change it", r.points, r.inFile)
	row("another shard", "decide there,", r.accept, r.shard(false))
	row("no shard has her", "", r.accept, r.absent, r.shard(false))
	row("points in her shard", "", r.points, r.shard(true))
	row("a new row in a shard", "decide it", r.points, r.absent, r.shard(true))
	row("a program in a shard", "decide it", r.program, r.shard(true))
	row("points without a result", "run batch", r.points, r.ungraded)
	row("accepting that", "", r.accept, r.ungraded, r.noScore)
	row("a deduction", "", r.deduct)
	row("from no score", "give --points", r.deduct, r.noScore)
	row("from that of another program", "", r.deduct, r.program, r.noScore)
	row("a program without a submission", "give --points", r.program, r.absent)
	row("a file that is no program", "if it", r.notBuilt(""), r.program)
	row("by the upload's name", "if it", r.notBuilt(""), func() { r.Override.Program = "ada_a.c" })
	row("another file", "", r.notBuilt(""), func() { r.Override.Program = "b.c" })
	row("one that does not compile", "", r.notBuilt("c"), r.program)
}

func TestWhatADecisionSaysOfTheLastOne(t *testing.T) {
	points := Override{Points: new(result.Points(9000)), Note: "oral"}
	deduction := Override{Deduct: new(result.Points(1000)), Note: "oral"}
	for _, test := range []struct {
		situation      string
		old, next      Override
		replaced, note string
	}{
		{"a deduction gives the same score", points, deduction, "points", "oral"},
		{"the other way round", deduction, points, "deduction", "oral"},
		{"other points", points, Override{Points: deduction.Deduct, Note: "oral"}, "", "oral"},
		{"the same again", deduction, deduction, "", ""},
		{"a first decision", Override{}, points, "", ""},
	} {
		old, next := decision.Command{Override: test.old}, decision.Command{Override: test.next}
		got := describeChange(students.Student{}, old, next, manifest.Run{}, decision.Facts{Score: "100"})
		if got.Replaced != test.replaced || got.KeptNote != test.note {
			t.Errorf("%s: got %+v", test.situation, got)
		}
	}
}
