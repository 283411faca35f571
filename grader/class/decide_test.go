package class

import (
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"isrgrade/grader/class/batch"
	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/decide"
	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/result"
)

func setPoints(id string, points result.Points) decide.Request {
	return decide.Request{IDs: []string{id}, Adjustment: decision.Adjustment{Points: &points}}
}

func (s *classroom) decide(request decide.Request) {
	s.t.Helper()
	if _, _, err := decide.Record(s.plan.Out, request, findTrack); err != nil {
		s.t.Fatal(err)
	}
}

// runWithRoster grades a class whose roster has other ids than its files.
func (s *classroom) runWithRoster() session.Report {
	s.t.Helper()
	roster, err := collect.ParseRoster("class.csv", []byte("id,login,name\n1001,ada,Ada Ash\n1002,ben,Ben Birch\n"))
	found, findErr := collect.Find(s.dir, nil)
	if err := errors.Join(err, findErr); err != nil {
		s.t.Fatal(err)
	}
	session.LoadState(s.plan.Out).AssignIDs(found.Submissions)
	s.plan.Submissions = found.Submissions
	s.plan.Folder = found.Folder
	s.plan.Roster = roster
	s.plan.Gaps = roster.Join(found.Submissions)
	done, err := batch.Run(s.t.Context(), s.plan)
	if err != nil {
		s.t.Fatal(err)
	}
	return done
}

func TestDecideIsRefusedDuringARun(t *testing.T) {
	t.Parallel()
	class := newClassroom(t, map[string]string{"ada.sh": scriptWith()})
	class.run()
	var err error
	class.plan.Regrade = true
	class.plan.Watch.Graded = func(assessment.Assessment) {
		_, _, err = decide.Record(class.plan.Out, setPoints("ada", 0), findTrack)
	}
	if class.run(); !errors.As(err, new(*folder.BusyError)) || class.results()["ada"].Score() != 10000 {
		t.Errorf("the error is %v, and the score %s", err, class.results()["ada"].Score())
	}
}

func TestAnInterruptedDecisionIsCompleted(t *testing.T) {
	t.Parallel()
	class := newClassroom(t, map[string]string{"ada.sh": scriptWith()})
	class.runWithRoster()
	old := filepath.Join(t.TempDir(), "old")
	if err := os.CopyFS(old, os.DirFS(class.plan.Out)); err != nil {
		t.Fatal(err)
	}
	class.decide(setPoints("ben", 5000))
	want := class.file(folder.CSVFile)
	// This is the folder just after the decision was committed.
	if err := errors.Join(folder.Folder(old).Change(func(w *folder.Writer) error { return w.Set(folder.Deciding) }), os.Rename(filepath.Join(class.plan.Out, "state/facts.json"), filepath.Join(old, "state/facts.json"))); err != nil {
		t.Fatal(err)
	}
	if _, err := grades.Read(old); err == nil {
		t.Error("reports without the decision are read")
	}
	class.plan.Out = old
	if err := session.Recover(old, findTrack); err != nil || class.file(folder.CSVFile) != want ||
		folder.Folder(old).Has(folder.Deciding) {
		t.Errorf("after Recover (%v) the gradebook is\n%s\nwant\n%s", err, class.file(folder.CSVFile), want)
	}
}

func TestADecidedRowIsThatOfARunAndFollowsItsStudent(t *testing.T) {
	t.Parallel()
	class := newClassroom(t, map[string]string{"ada.sh": scriptWith("shrink-at-limit")})
	class.runWithRoster()
	class.decide(setPoints("Ben Birch", 5000))
	decided := class.results()["1002"]
	class.plan.Regrade = true
	if class.runWithRoster(); !reflect.DeepEqual(class.results()["1002"], decided) || decided.Score() != 5000 {
		t.Errorf("decide wrote %+v, and a run %+v", decided, class.results()["1002"])
	}
	class.write("ben.sh", scriptWith())
	list := class.runWithRoster().Summary.Attention
	if results := class.results(); len(results) != 2 || results["ben"].Score() != 5000 || !isListed(list, "older than the submission", "ben") {
		t.Errorf("after the student handed in, the list is %v and the gradebook\n%s", list, class.file(folder.CSVFile))
	}
}

func TestAnIDIsDecidedAsTheListShowsIt(t *testing.T) {
	t.Parallel()
	class := newClassroom(t, map[string]string{"a\u202eb.sh": script(crashDirective), "a b.sh": scriptWith()})
	entry := class.run().Summary.Attention[0].Entries[0]
	class.decide(decide.Request{IDs: []string{entry.ID}, Adjustment: decision.Adjustment{Reviewed: true}})
	command := attention.DecideCommand("out", "--accept", entry.ID)
	if list := class.run().Summary.Attention; len(list) > 0 || strings.Contains(command, "\u202e") {
		t.Errorf("after %s the list is %v", command, list)
	}
}

func TestADecisionRendersOnlyItsOwnPage(t *testing.T) {
	t.Parallel()
	class := newClassroom(t, map[string]string{"ada.sh": scriptWith(), "ben.sh": scriptWith()})
	class.run()
	mark := strings.Repeat("x", len(class.file("students/ben.html")))
	writeFile(t, filepath.Join(class.plan.Out, "students/ben.html"), mark)
	deduction := decision.Adjustment{Deduct: new(result.Points(100)), Note: "a day late"}
	class.decide(decide.Request{IDs: []string{"ada"}, Adjustment: deduction})
	if !strings.Contains(class.file("students/ada.html"), "a day late") || class.file("students/ben.html") != mark {
		t.Error("want a new page for ada, and none for ben")
	}
}

func TestAReplacedUploadCannotBeChosen(t *testing.T) {
	t.Parallel()
	const later = "colecy_103_9004_leader-1.sh"
	class := newClassroom(t, map[string]string{"colecy_103_9003_leader.sh": scriptWith(), later: scriptWith("shrink-at-limit")})
	class.plan.Grading.Options.ScoreOnly = true
	class.run()
	choose := func(program string) error {
		request := decide.Request{IDs: []string{"103"}, Adjustment: decision.Adjustment{Program: program}}
		_, _, err := decide.Record(class.plan.Out, request, findTrack)
		return err
	}
	if err := choose("leader.sh"); !errors.As(err, new(*refusal.Error)) || !strings.Contains(err.Error(), later) {
		t.Errorf("the earlier upload: got %v; want a refusal that names the later one", err)
	}
	if err := choose(later); err != nil {
		t.Errorf("the later upload: %v", err)
	}
	if err := os.Remove(filepath.Join(class.dir, later)); err != nil {
		t.Fatal(err)
	}
	err := choose("leader.sh")
	if class.run(); err != nil || class.results()["103"].Score() != 10000 {
		t.Errorf("without the later upload: got %v and %s points; want 100", err, class.results()["103"].Score())
	}
}
