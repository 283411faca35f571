package class

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"isrgrade/grader/class/attention"
	"isrgrade/grader/class/decision"
	"isrgrade/grader/class/manifest"
	"isrgrade/grader/class/refusal"
	"isrgrade/grader/class/students"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// A Request is a decision about some students of an output folder.
type Request struct {
	IDs []string // the students, named as in [Plan.Only]; they need not have a submission
	// Override holds the parts of the decision to set: points or a deduction, a program, a note. A part that it leaves empty
	// keeps its earlier value, except that Points replaces a deduction. Without Undo, a deduction is refused if it
	// would replace points or another deduction.
	Adjustment decision.Adjustment
	Undo       bool // remove the students' decisions before setting Override, which may then be empty
	ClearNote  bool // remove the note of each student's decision
	Bonus      bool // allow points above the maximum
}

func (r Request) onlyChangesNote() bool {
	return !r.Undo && r.Adjustment == decision.Adjustment{Note: r.Adjustment.Note} &&
		(r.ClearNote || r.Adjustment.Note != "")
}

func (r Request) onlyUndoes() bool { return r.Undo && r.Adjustment == decision.Adjustment{} }

// Decided describes what a request has done for one student.
type Decided struct {
	Student       students.Person
	Before, After *result.Points // the final score before and after the request; nil for no score
	Was, Does     string         // the earlier and the new decision in words; "" for none
	// Replaced is "points" if the request has replaced earlier points with a deduction, and "deduction" in the opposite
	// case.
	Replaced string
	// LostDeduction is set if the request has undone points that had replaced a deduction.
	LostDeduction *result.Points
	IsGroup       bool
	Program       string // the program that the decision chooses; "" if isrgrade chooses
	Pending       bool   // the decision chooses a program that only the next run will grade
	KeepsOldFiles bool   // the student has handed in again, and the request has accepted the score of the old files
	// KeptNote is the note of an earlier decision, which the student still sees. It is set only if the score has changed.
	KeptNote string
	Scaled   string // a text that converts After to the grade sheet's maximum; "" if that is the same
}

// requestError is like [refusal.New], but escapes the control characters that a student's names may have.
func requestError(remedy, format string, args ...any) error {
	return &refusal.Error{What: textfmt.Visible(fmt.Sprintf(format, args...)), Want: textfmt.Visible(remedy)}
}

// RecordDecision stores a decision in the output folder out, and rewrites the reports. It runs no program. It returns
// the effect on each named student, and the state of the class. After a *refusal.Error, *UnknownIDError or *BusyError,
// nothing has changed. After a *ReportsError, the decision is stored.
func RecordDecision(out string, request Request, tracks report.Tracks) ([]Decided, Report, error) {
	var decided []Decided
	done, err := edit(out, tracks, func(s *session, m manifest.Run) (manifest.Run, error) {
		found, err := findStudents(request.IDs, m, s.store, s.plan)
		unknown, ok := errors.AsType[*students.UnknownIDError](err)
		if ok && unknown.Near == nil && s.plan.Students == nil && s.store.Rows == nil {
			return m, fmt.Errorf("%w; a student without a submission is known after grades fill, or batch with --roster", err)
		}
		if err != nil {
			return m, err
		}
		for _, student := range found {
			if err := s.checkRequest(request, student, m); err != nil {
				return m, err
			}
		}
		if err := s.checkDeduction(request, found); err != nil {
			return m, err
		}
		decided, m, err = s.addCommands(request, found, m)
		return m, err
	})
	if unwritten, ok := errors.AsType[*ReportsError](err); ok {
		unwritten.stored = "the decision is"
	}
	return decided, done, err
}

// findStudents resolves names, such as ids or email addresses, to the students of a run, and omits duplicates. Both m and plan
// describe that run, and facts holds its stored decisions.
func findStudents(names []string, m manifest.Run, store decision.Store, plan Plan) ([]students.Student, error) {
	known := m.Known(store, toStored(plan.Students.missingSubmissions(m.Roster)))
	var found []students.Student
	for _, name := range names {
		student, err := students.Resolve(name, known)
		if err != nil {
			return nil, err
		}
		if !store.Has(student.ID) {
			present := store.Rows.WithKeys(plan.currentStudents())
			student = known[students.Index(known, students.CurrentID(student, present))]
		}
		if students.Index(found, student.ID) < 0 {
			found = append(found, student)
		}
	}
	return found, nil
}

func (s *session) checkRequest(request Request, student students.Student, m manifest.Run) error {
	who, wanted, override := student.Person().Label(), request.Adjustment, m.Overrides[student.ID]
	old, hasCommand := s.store.Commands[student.ID]
	// A program that is named again only to keep it through --undo may have left the submission since.
	choosesProgram := wanted.Program != "" && !(request.Undo && wanted.Program == old.Adjustment.Program)
	isSubmission := students.Index(m.Submissions, student.ID) >= 0 && !student.IsAbsent()
	switch {
	case request.Undo && !hasCommand && override != decision.Adjustment{}:
		return requestError("remove it there, and "+attention.BatchAdvice(m.Config),
			"%s has only an override in %s", who, configName(m))
	case request.Undo && !hasCommand:
		return requestError("without an ID, isrgrade decide lists the decisions", "%s has no decision to undo", who)
	case request.onlyUndoes():
		return nil
	case request.onlyChangesNote() && request.ClearNote && override.Note != "" && old.Adjustment.Note == "":
		return requestError("remove it there, and "+attention.BatchAdvice(m.Config),
			"the note of %s is in %s", who, configName(m))
	case request.onlyChangesNote() && !hasCommand:
		return requestError("add --accept, --points, --deduct or --program", "%s has no decision whose note could change", who)
	case isSubmission && !m.Shard.Has(student.ID):
		return requestError("decide there, or in the merged folder", "%s is in another shard", who)
	case m.Shard.Count > 1 && (wanted.Program != "" || wanted.Points != nil && !isSubmission):
		return requestError("decide it in the merged folder", "a shard cannot have other programs or rows than the other shards")
	case wanted.ChangesGrade() && override.ChangesGrade():
		return requestError("change it there, or first remove it and "+attention.BatchAdvice(m.Config),
			"%s already has an override in %s (%s)", who, configName(m), override.Describe())
	case wanted.ChangesGrade() && slices.Contains(m.Ungraded, student.ID):
		return requestError("run batch first", "%s has no current result", who)
	case wanted.Deduct != nil && wanted.Program == "" &&
		(decision.Adjustment{}).Score(s.store.Shown[student.ID]) == nil:
		return requestError("give --points instead", "%s has no score to deduct from", who)
	case choosesProgram && !isSubmission:
		return requestError("give --points instead", "%s has no submission", who)
	case choosesProgram && s.isOnlyFileAndNoProgram(student, wanted.Program):
		return requestError("if it is source code, give it its language's extension and run batch; otherwise give --points or --accept",
			"%s: %s is the only file, and is not a program that isrgrade can run", who, wanted.Program)
	case choosesProgram:
		return cmp.Or(checkProgram(m.Folder, student, wanted.Program), s.checkMaximum(request))
	}
	return s.checkMaximum(request)
}

func (s *session) checkMaximum(request Request) error {
	wanted := request.Adjustment
	if wanted.Points == nil || request.Bonus {
		return nil
	}
	example, err := s.anyResult()
	if err == nil && *wanted.Points > example.MaxScore {
		return requestError("add --bonus if you mean that", "%s points are more than the maximum of %s", wanted.Points, example.MaxScore)
	}
	return err
}

// isOnlyFileAndNoProgram reports whether a name is that of a student's only upload, in which the last run found no program.
func (s *session) isOnlyFileAndNoProgram(student students.Student, name string) bool {
	isOnlyFile := student.SingleFile != "" && (name == student.SingleFile || name == student.Program)
	r, err := s.measuredResult(submissionOf(student))
	return err == nil && isOnlyFile && r.Verdict == result.CompileFailed && r.Language == ""
}

// hasResultOf reports whether a student's result comes from the given program.
func (s *session) hasResultOf(student students.Student, program string) bool {
	r, err := s.measuredResult(submissionOf(student))
	return err == nil && decision.NamesFile(program, r.GradedFile)
}

// checkProgram checks that the student's submission contains the program that the instructor has chosen. The argument in is
// the folder or archive with the class's submissions. If the submission is no longer there, the choice is accepted, and the
// next run checks it.
func checkProgram(in string, student students.Student, program string) error {
	found, remove, _ := findIn(in, nil)
	defer remove()
	err := submissionOf(student).checkNotReplaced(program)
	if at := indexOfID(found.Submissions, student.ID); at >= 0 {
		submission := found.Submissions[at]
		submission.Choice = program
		err = cmp.Or(submission.checkNotReplaced(program), submission.CheckChoice())
	}
	if err != nil {
		return requestError("nothing is decided", "%s: %v", student.Person().Label(), err)
	}
	return nil
}

// addCommands adds a record of the request to the decision log for each student in found. It returns what changed, and m with
// a placeholder for each student who now has points but no submission. Each record includes the facts (files, score,
// warnings) that the reports show of the student once the decision applies.
func (s *session) addCommands(request Request, found []students.Student, m manifest.Run) ([]Decided, manifest.Run, error) {
	before := s.store.Clone()
	preview, err := s.preview(request, found, m)
	if err != nil {
		return nil, m, err
	}
	var decided []Decided
	for _, student := range found {
		facts := before.CommandFacts(student.ID, preview.Shown[student.ID], request.Adjustment, request.Undo)
		s.record(request, student, m, facts)
		shown := before.Shown[student.ID]
		if slices.Contains(m.Ungraded, student.ID) {
			shown = decision.Facts{}
		}
		change := describeChange(student, before.Commands[student.ID], s.store.Commands[student.ID], m, shown)
		if request.Adjustment.Note != "" {
			change.KeptNote = ""
		}
		change.Pending = change.Pending && !s.hasResultOf(student, change.Program)
		change.KeepsOldFiles = request.Adjustment.Reviewed && s.store.Rows.HasNewer(student.ID)
		if example, err := s.anyResult(); err == nil && change.After != nil && request.Adjustment.ChangesGrade() {
			change.Scaled = s.store.Rows.DescribeScaled(*change.After, example.MaxScore)
		}
		if request.Undo && !request.Adjustment.SetsScore() {
			change.LostDeduction = before.LostDeduction(student.ID)
		}
		decided = append(decided, change)
	}
	m, err = s.syncAbsent(m)
	return decided, m, err
}

// preview returns the facts that the reports would show of some students after a request. It works on a copy of the session.
func (s session) preview(request Request, found []students.Student, m manifest.Run) (decision.Store, error) {
	s.store = s.store.Clone()
	for _, student := range found {
		s.record(request, student, m, s.store.Commands[student.ID].Facts)
	}
	m, err := s.syncAbsent(m)
	if err != nil {
		return decision.Store{}, err
	}
	named := slices.DeleteFunc(s.submissions, func(e Submission) bool { return students.Index(found, e.ID) < 0 })
	return s.factsAfter(m, named)
}

// record adds a request to a student's log. An undo with a new decision is stored as if they were two commands.
func (s *session) record(request Request, student students.Student, m manifest.Run, facts decision.Facts) {
	// Changing only the note must not remove anything from the list "Needs your attention", so the new facts are not recorded.
	if request.onlyChangesNote() {
		s.store.Add(s.store.Commands[student.ID].WithNote(request.Adjustment.Note, s.stamp))
		return
	}
	record := decision.Record{
		Kind: decision.Undone, Student: student.Identity(), Facts: facts, Stamp: s.stamp,
		AcceptedOverride: m.Overrides[student.ID],
	}
	if request.Undo {
		s.store.Add(record)
	}
	if request.onlyUndoes() {
		return
	}
	program := cmp.Or(request.Adjustment.Program, s.store.Commands[student.ID].Adjustment.Program)
	record.Kind = decision.Commanded
	record.Set = request.Adjustment
	record.ClearsNote = request.ClearNote
	record.Pending = m.IsPending(student.ID, program)
	s.store.Add(record)
}

func describeChange(
	student students.Student, old, next decision.Command, m manifest.Run, shown decision.Facts,
) Decided {
	override := m.Overrides[student.ID]
	decided := Decided{
		Student: student.Person(), Before: old.CombinedWith(override).Score(shown), After: next.CombinedWith(override).Score(shown),
		IsGroup: len(student.Members) > 1, Was: old.Describe(), Does: next.Describe(),
		Pending: m.IsPending(student.ID, next.Adjustment.Program),
	}
	decided.Program = next.Adjustment.Program
	was, now := old.CombinedWith(override), next.CombinedWith(override)
	hasOtherEffect := !reflect.DeepEqual(decided.Before, decided.After) || !reflect.DeepEqual(was.Deduct, now.Deduct)
	if now.Note == was.Note && hasOtherEffect {
		decided.KeptNote = now.Note
	}
	switch {
	case old.Adjustment.Points != nil && next.Adjustment.Deduct != nil:
		decided.Replaced = "points"
	case old.Adjustment.Deduct != nil && next.Adjustment.Points != nil:
		decided.Replaced = "deduction"
	}
	return decided
}

// configName returns the path of the configuration file for use in a message, or a general phrase if the path is
// unknown.
func configName(m manifest.Run) string { return cmp.Or(m.Config.Path, "your configuration file") }
