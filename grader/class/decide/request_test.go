package decide

import (
	"cmp"
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
)

// sessionWith returns a session whose journal has one result, which is Ada's.
func sessionWith(t *testing.T, r assessment.Assessment) *session.Session {
	results, err := journal.Open(filepath.Join(t.TempDir(), "journal"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { results.Close() })
	r.Schema = result.Schema
	if err := results.Add("ada", journal.Key{}, r); err != nil {
		t.Fatal(err)
	}
	s := &session.Session{
		Journal:     results,
		Submissions: collect.FromStored([]students.Student{{ID: "ada"}}),
		Keys:        map[string]journal.Key{"ada": {}},
	}
	s.Store.Shown = map[string]decision.Facts{"ada": {Score: "80"}}
	return s
}

// A requestForAda holds the inputs of one decide command. By default, Ada's file a.c has a score and no decision.
type requestForAda struct {
	// These fields are the flags.
	points, deduct                 *result.Points
	program, note                  string
	accept, undo, bonus, clearNote bool

	// These fields describe the output folder.
	absent, noScore, ungraded bool
	decided                   *decision.Adjustment // An earlier command has set this.
	shard                     manifest.Shard
	stored                    *assessment.Assessment
}

// advice returns the first words of the advice with which the request is refused, or "".
func (r requestForAda) advice(t *testing.T) string {
	t.Helper()
	s := sessionWith(t, *cmp.Or(r.stored, &assessment.Assessment{MaxScore: 100}))
	if r.noScore {
		s.Store.Shown = nil
	}
	if r.decided != nil {
		s.Store.Commands = map[string]decision.Record{"ada": {Adjustment: *r.decided}}
	}
	ada := students.Student{ID: "ada", Program: "ada_a.c", SingleFile: "a.c"}
	if r.absent {
		ada.Program = ""
	}
	run := manifest.Manifest{Submissions: []students.Student{ada}, Shard: r.shard}
	if r.ungraded {
		run.Ungraded = []string{"ada"}
	}
	set := decision.Adjustment{Points: r.points, Deduct: r.deduct, Program: r.program, Note: r.note, Reviewed: r.accept}
	request := Request{Adjustment: set, Undo: r.undo, Bonus: r.bonus, ClearNote: r.clearNote}
	err := cmp.Or(decider{s}.checkRequest(request, ada, run), request.checkMaximum())
	if err == nil {
		return ""
	}
	refused, ok := errors.AsType[*refusal.Error](err)
	if !ok {
		t.Fatal(err)
	}
	return strings.Join(strings.Fields(refused.Want)[:2], " ")
}

func TestWhichDecisionsAreRefused(t *testing.T) {
	points := func(p result.Points) *result.Points { return &p }
	notBuilt := func(language string) *assessment.Assessment {
		return &assessment.Assessment{
			Language: language,
			Verdict:  result.CompileFailed,
		}
	}
	herShard, otherShard := manifest.Shard{Index: 1, Count: 2}, manifest.Shard{Index: 2, Count: 2}
	if !herShard.Has("ada") {
		herShard, otherShard = otherShard, herShard
	}
	for _, test := range []struct {
		name    string
		request requestForAda
		want    string
	}{
		{"points with a note", requestForAda{points: points(85), note: "late"}, ""},
		{"points above the maximum", requestForAda{points: points(10500)}, "add --bonus"},
		{"points above the maximum as a bonus", requestForAda{points: points(10500), bonus: true}, ""},
		{"points above the maximum with a program", requestForAda{points: points(10500), program: "a.c"}, "add --bonus"},
		{
			"keeping a program through an undo, after the submission has left",
			requestForAda{undo: true, program: "a.c", absent: true, decided: &decision.Adjustment{Program: "a.c"}}, "",
		},
		{
			"another program with an undo",
			requestForAda{undo: true, program: "b.c", absent: true, decided: &decision.Adjustment{Program: "a.c"}},
			"give --points",
		},
		{"nothing to undo", requestForAda{undo: true}, "without an"},
		{"undoing a decision", requestForAda{undo: true, decided: &decision.Adjustment{}}, ""},
		{"a note without a decision", requestForAda{note: "late"}, "add --accept,"},
		{"no note to remove", requestForAda{clearNote: true}, "add --accept,"},
		{
			"removing a decision's note",
			requestForAda{clearNote: true, decided: &decision.Adjustment{Note: "late"}}, "",
		},
		{
			"a new note for a decision", requestForAda{note: "late", decided: &decision.Adjustment{}},
			"",
		},
		{"accepting in another shard", requestForAda{accept: true, shard: otherShard}, "decide there,"},
		{"accepting a student whom no shard has", requestForAda{accept: true, absent: true, shard: otherShard}, ""},
		{"points in the student's shard", requestForAda{points: points(85), shard: herShard}, ""},
		{
			"points without a submission in a shard",
			requestForAda{points: points(85), absent: true, shard: herShard}, "decide it",
		},
		{"choosing a program in a shard", requestForAda{program: "a.c", shard: herShard}, "decide it"},
		{"points without a result", requestForAda{points: points(85), ungraded: true}, "run batch"},
		{"accepting an ungraded submission", requestForAda{accept: true, ungraded: true, noScore: true}, ""},
		{"a deduction", requestForAda{deduct: points(5)}, ""},
		{"a deduction without a score", requestForAda{deduct: points(5), noScore: true}, "give --points"},
		{
			"a deduction from the score of a newly chosen program",
			requestForAda{deduct: points(5), program: "a.c", noScore: true}, "",
		},
		{"choosing a program without a submission", requestForAda{program: "a.c", absent: true}, "give --points"},
		{"choosing a file that is no program", requestForAda{program: "a.c", stored: notBuilt("")}, "if it"},
		{"choosing an upload that is no program", requestForAda{program: "ada_a.c", stored: notBuilt("")}, "if it"},
		{"choosing a file beside one that is no program", requestForAda{program: "b.c", stored: notBuilt("")}, ""},
		{"choosing a program that does not compile", requestForAda{program: "a.c", stored: notBuilt("c")}, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := test.request.advice(t); got != test.want {
				t.Errorf("start of the advice: got %q, want %q", got, test.want)
			}
		})
	}
}

func TestWhatADecisionSaysOfTheLastOne(t *testing.T) {
	points := decision.Adjustment{Points: new(result.Points(9000)), Note: "oral"}
	deduction := decision.Adjustment{Deduct: new(result.Points(1000)), Note: "oral"}
	for _, test := range []struct {
		name           string
		old, next      decision.Adjustment
		replaced, note string
	}{
		{"a deduction replaces points with the same score", points, deduction, "points", "oral"},
		{"points replace a deduction with the same score", deduction, points, "deduction", "oral"},
		{"other points", points, decision.Adjustment{Points: deduction.Deduct, Note: "oral"}, "", "oral"},
		{"the same deduction is repeated", deduction, deduction, "", ""},
		{"a first decision", decision.Adjustment{}, points, "", ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			old, next := decision.Record{Adjustment: test.old}, decision.Record{Adjustment: test.next}
			got := decider{new(session.Session)}.effectOf(students.Student{}, old, next, manifest.Manifest{})
			if got.Replaced != test.replaced || got.KeptNote != test.note {
				t.Errorf("got %+v, want Replaced %q and KeptNote %q", got, test.replaced, test.note)
			}
		})
	}
}
