package decision

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"isrgrade/grader/internal/admin/students"
	"isrgrade/grader/internal/admin/uploaded"
	"isrgrade/internal/tabletest"
)

// An adaTest follows the decisions about one student through several runs.
type adaTest struct {
	Store
	run Run
	now Facts
}

func (s *adaTest) reset() {
	s.Store = Store{}.Clone()
	s.run = Run{Overrides: Overrides{}, FormerID: func(string) string { return "ada" }}
	s.now = Facts{Files: "1", Score: "0", Entries: []string{KeyZero}}
}

func (s *adaTest) batch() {
	s.run.Facts = map[string]Facts{"ada": s.now}
	s.Store = s.After(s.run)
}

func (s *adaTest) resubmit() { s.now.Files = "2" }
func (s *adaTest) rescore()  { s.now.Score = "50" }
func (s *adaTest) remove()   { delete(s.run.Overrides, "ada"); s.batch() }

// write puts an override into grading.yaml, and runs batch.
func (s *adaTest) write(o Override) func() {
	return func() { s.run.Overrides["ada"] = o; s.batch() }
}

func (s *adaTest) add(r Record) func() {
	r.Student.ID = cmp.Or(r.Student.ID, "ada")
	return func() { s.Add(r) }
}

func (s *adaTest) decide(o Override) func() {
	return func() {
		s.add(Record{Kind: Commanded, Set: o, Facts: s.CommandFacts("ada", s.now, o), Pending: o.Program != ""})()
	}
}

var (
	accept   = Override{Reviewed: true}
	deduct10 = Override{Deduct: points("10")}
	give85   = Override{Points: points("85")}
	choose   = Override{Program: "b.c"}
	note     = Override{Note: "a"}
)

func TestWhichFilesAnOverrideIsFor(t *testing.T) {
	s := new(adaTest)
	row := tabletest.New(t, s.reset, func() string {
		facts := s.Overrides["ada"].Facts
		return fmt.Sprint(facts.Files, facts.Entries)
	})
	row("points in the first run", "1[zero]", s.write(give85))
	row("a review in the first run", "1[zero]", s.write(accept))
	row("a deduction in the first run", "1[]", s.write(deduct10))
	row("a later deduction", "1[zero]", s.batch, s.write(deduct10))
	row("it comes with new files", "2[]", s.batch, s.resubmit, s.write(deduct10))
	row("and with a choice", "2[]", s.batch, s.resubmit, s.write(choose.With(deduct10)))
	row("it is added to an old choice", "1[zero]", s.write(choose), s.resubmit, s.write(choose.With(deduct10)))
	row("it comes as the files go", "1[zero]", s.batch, func() { s.now = Facts{} }, s.write(deduct10))
	row("only its note is new", "1[zero]", s.write(deduct10), s.resubmit, s.write(deduct10.With(note)))
	row("points replace it", "1[zero]", s.write(deduct10), s.resubmit, s.write(give85))
	row("points stay for two runs", "1[zero]", s.write(give85), s.resubmit, s.batch, s.batch)
	inShard := func() { s.run.InShards = map[string]OverrideWithFacts{"ada": {give85, Facts{Files: "0"}, false}} }
	row("it comes from a shard", "0[]", inShard, s.write(give85))
	row("the shard had another", "1[zero]", inShard, s.write(accept))

	inherited := tabletest.New(t, s.reset, func() bool { return s.Overrides["ada"].FromFirstRun })
	inherited("old points get a note", true, s.write(give85), s.write(give85.With(note)))
	inherited("new points get a note", false, s.batch, s.write(give85), s.write(give85.With(note)))
	inherited("old points are changed", false, s.write(give85), s.write(deduct10))
	inherited("an old note is changed", false, s.write(note), s.write(Override{Note: "b"}))
}

func TestARemovedOverrideIsListedIfItHadChangedTheScore(t *testing.T) {
	s := new(adaTest)
	row := tabletest.New(t, s.reset, func() bool { return len(s.Removed) > 0 })
	row("points", true, s.write(give85), s.remove)
	row("a deduction replaces them", false, s.write(give85), s.write(deduct10))
	row("a note", false, s.write(note), s.rescore, s.remove)
	row("a program with another score", true, s.write(choose), s.rescore, s.remove)
	row("a program with the same score", false, s.write(choose), s.remove)
	accepted := func() { s.write(give85)(); s.remove(); s.decide(accept)() }
	row("the removal is accepted", false, accepted)
	row("that is undone", true, accepted, s.add(Record{Kind: Undone}))
	row("after the override has returned", false, accepted, s.add(Record{Kind: Undone, AcceptedOverride: give85}))

	has := tabletest.New(t, s.reset, func() bool { return s.Has("ada") })
	has("no decision", false)
	has("a command", true, s.decide(accept))
	has("an override", true, s.write(note))
	has("a removed override", true, s.write(give85), s.remove)
}

func TestARunUpdatesACommand(t *testing.T) {
	s := new(adaTest)
	superseded := tabletest.New(t, s.reset, func() bool { return s.Commands["ada"].OverrideChanged })
	superseded("no override", false, s.decide(accept), s.batch)
	superseded("one comes and goes", true, s.decide(accept), s.write(note), s.remove)

	score := tabletest.New(t, s.reset, func() string { s.rescore(); s.batch(); return s.Commands["ada"].Facts.Score })
	score("the chosen program is graded", "50", s.decide(choose), func() { s.run.Programs = s.Programs() })
	score("it is not graded yet", "0", s.decide(choose))
	score("none was chosen", "0", s.decide(accept))

	digests := tabletest.New(t, s.reset, func() string {
		s.UpdateDigest("ada", "new", Stamp{})
		return s.Overrides["ada"].Facts.Files + " " + s.Commands["ada"].Facts.Files
	})
	digests("an upgrade changes the digest", "new new", s.write(note), s.decide(accept))
	digests("of later files", "1 1", s.write(note), s.decide(accept), s.resubmit, s.batch)

	moved := tabletest.New(t, s.reset, func() string {
		s.add(Record{Kind: Moved, FormerID: "501"})()
		return s.Commands["ada"].Describe()
	})
	underOldID := s.add(Record{Kind: Commanded, Student: students.Student{ID: "501"}, Set: give85})
	moved("Ada gets another id", "score set to 85", underOldID)
	moved("which has a decision of its own", "accepted", underOldID, s.decide(accept))
	moved("she has no decision", "")
}

func TestWhatACommandSettles(t *testing.T) {
	s := new(adaTest)
	row := tabletest.New(t, s.reset, func() string {
		facts := s.Commands["ada"].Facts
		return strings.Join(slices.Concat(facts.Entries, facts.SheetEntries), "+")
	})
	row("points settle a zero", "zero", s.decide(give85))
	row("deductions do not", "", s.decide(deduct10), s.decide(deduct10))
	row("unless it was accepted", "zero", s.decide(accept), s.decide(deduct10))
	row("for the same files", "", s.decide(accept), s.resubmit, s.decide(deduct10))

	inMoodle := func(id string, isNewer bool) func() {
		return func() {
			s.Rows = uploaded.Rows{{Student: students.Student{ID: id}, Submission: uploaded.Submission{IsNewer: isNewer}}}
		}
	}
	row("accepting settles newer work", "zero+"+ResubmissionKey(uploaded.Row{}), inMoodle("ada", true), s.decide(accept))
	row("points do not", "zero", inMoodle("ada", true), s.decide(give85))
	row("the newer work is Ben's", "zero", inMoodle("ben", true), s.decide(accept))
	row("there is none", "zero", inMoodle("ada", false), s.decide(accept))

	otherSection := func() {
		s.SheetEntries = []Entry{
			{Kind: KindNotInSheet, ID: "ada"}, {Kind: KindMatch, ID: "ada"}, {Kind: KindUnfilled, ID: "ada", Stays: true},
			{Kind: KindNotInSheet, ID: "ben"}, {Kind: KindUnfilled, ID: "ben"},
		}
	}
	row("Ada is in another section", "zero+"+string(KindMatch), otherSection, s.decide(accept))
	row("that is her last entry", "zero+"+KeyNotInSheet+"+"+string(KindMatch),
		otherSection, s.decide(accept), s.decide(accept))

	lost := tabletest.New(t, s.reset, func() bool { return s.LostDeduction("ada") != nil })
	lost("points replace a deduction", true, s.decide(deduct10), s.decide(give85))
	lost("it was undone before", false, s.decide(deduct10), s.add(Record{Kind: Undone}), s.decide(give85))
	lost("it still applies", false, s.decide(deduct10))
}

func TestWhatTheHistorySays(t *testing.T) {
	for _, row := range []struct {
		record Record
		want   string
	}{
		{Record{Kind: Commanded, Set: give85}, "score set to 85"},
		{Record{Kind: Commanded, Set: give85, From: "copy"}, "score set to 85"},
		{Record{Kind: Commanded, Set: give85, ClearsNote: true}, "score set to 85, note removed"},
		{Record{Kind: Commanded, ClearsNote: true}, "note removed"},
		{Record{Kind: Commanded, Set: note}, `note changed ("a")`},
		{Record{Kind: Overridden, Set: note}, `a note ("a")`},
		{Record{Kind: Overridden, Set: note, From: "copy"}, ""},
		{Record{Kind: Overridden}, "removed"},
		{Record{Kind: Undone, Stamp: Stamp{Time: time.Unix(1, 0)}}, "undone"},
		{Record{Kind: Undone}, ""},
	} {
		row.record.Student.ID = "ada"
		_, got, _ := strings.Cut(cmp.Or(Fold([]Record{row.record}).DescribeHistory("ada")...), ": ")
		if got != row.want {
			t.Errorf("%+v: got %q, want %q", row.record, got, row.want)
		}
	}
}
