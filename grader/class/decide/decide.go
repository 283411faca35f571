package decide

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

// A Request holds the arguments of "isrgrade decide".
type Request struct {
	IDs []string // the students, named as in [Scope.Only]; they need not have a submission
	// Adjustment holds the parts to set: points or a deduction, the lateness, a program, a note. A part that it leaves
	// empty keeps its earlier value, except that Points replaces a deduction. Without Undo, a deduction is refused if
	// it would replace points or another deduction.
	Adjustment decision.Adjustment
	IsPercent  bool // the number in Adjustment is a percentage, and not points of the assignment
	Undo       bool // remove the students' decisions before setting Adjustment, which may then be empty
	ClearNote  bool // remove the note of each student's decision
	Bonus      bool // allow points above the maximum
}

func (r Request) onlyChangesNote() bool {
	return !r.Undo && r.Adjustment == decision.Adjustment{Note: r.Adjustment.Note} &&
		(r.ClearNote || r.Adjustment.Note != "")
}

// removesReason reports whether the request removes a deduction, and gives no other note in place of its reason.
func (r Request) removesReason(old decision.Adjustment) bool {
	return r.Adjustment.RemovesDeduction() && r.Adjustment.Note == "" && old.Deduct != nil && old.Note != ""
}

func (r Request) onlyUndoes() bool { return r.Undo && r.Adjustment == decision.Adjustment{} }

// An Effect describes what a request has done for one student.
type Effect struct {
	Student       students.Person
	Before, After *result.Points // the final score before and after the request; nil for no score
	Total         result.Total   // the assignment's points, which all numbers are of
	Was, Does     string         // the earlier and the new decision in words; "" for none
	// Replaced is "points" if the request has replaced earlier points with a deduction, and "deduction" in the opposite
	// case.
	Replaced string
	// LostDeduction is set if the request has undone points that had replaced a deduction. It is a value for --deduct.
	LostDeduction string
	IsGroup       bool
	Program       string // the program that the decision chooses; "" if isrgrade chooses
	Pending       bool   // the decision chooses a program that only the next run will grade
	KeepsOldFiles bool   // the student has handed in again, and the request has accepted the score of the old files
	LacksLateRule bool   // the request has made the work late, and no rule deducts points for that
	// KeptNote is the note of an earlier decision, which the student still sees. It is set only if the score has changed.
	KeptNote string
	Scaled   string // a text that converts After to the grade sheet's maximum; "" if that is the same
}

// A decider checks and records a request in an opened output folder.
type decider struct{ *session.Session }

// Record stores a decision in the output folder out, and rewrites the reports. It runs no program. It returns
// the effect on each named student, and the state of the class. After a *refusal.Error, *UnknownIDError or *BusyError,
// nothing has changed. After a *ReportsError, the decision is stored.
func Record(out string, request Request, tracks report.Tracks) ([]Effect, session.Report, error) {
	var effects []Effect
	done, err := session.Edit(out, tracks, func(
		opened *session.Session, m manifest.Manifest,
	) (manifest.Manifest, error) {
		s := decider{opened}
		found, err := session.FindStudents(request.IDs, m, s.Store, s.Scope)
		unknown, ok := errors.AsType[*students.UnknownIDError](err)
		if ok && unknown.Near == nil && s.Scope.Roster == nil && s.Store.Rows == nil {
			return m, fmt.Errorf("%w; a student without a submission is known after grades fill, or batch with --roster", err)
		}
		if err != nil {
			return m, err
		}
		if !request.IsPercent {
			request.Adjustment = request.Adjustment.Of(m.Total)
		}
		for _, student := range found {
			if err := s.checkRequest(request, student, m); err != nil {
				return m, err
			}
		}
		u := session.UnitOf(m, s.Store, s.Scope.Roster.Stored())
		err = cmp.Or(s.checkAmbiguity(request, found, u), request.checkMaximum(), s.checkDeduction(request, found, u))
		if err != nil {
			return m, err
		}
		if request.onlyUndoes() {
			s.undoOnTime(found)
		}
		effects, m, err = s.addCommands(request, found, m, u)
		return m, err
	})
	if unwritten, ok := errors.AsType[*session.ReportsError](err); ok {
		unwritten.Stored = "the decision is"
	}
	return effects, done, err
}

// hasResultOf reports whether a student's result comes from the given program.
func (s decider) hasResultOf(student students.Student, program string) bool {
	r, err := s.MeasuredResult(collect.SubmissionOf(student))
	return err == nil && decision.NamesFile(program, r.GradedFile)
}

// addCommands adds a record of the request to the decision log for each student in found. It returns what changed, and m with
// a placeholder for each student who now has points but no submission. Each record includes the facts (files, score,
// warnings) that the reports show of the student once the decision applies.
func (s decider) addCommands(
	request Request, found []students.Student, m manifest.Manifest, u session.Unit,
) ([]Effect, manifest.Manifest, error) {
	before := s.Store.Clone()
	preview, err := s.preview(request, found, m)
	if err != nil {
		return nil, m, err
	}
	var effects []Effect
	sheetMaxima := session.OtherMaxima(s.Store.Sheets, s.Scope.Roster.Stored(), m.Total)
	for _, student := range found {
		facts := before.CommandFacts(student.ID, preview.Shown[student.ID], request.Adjustment, request.Undo)
		s.record(request, student, m, facts)
		effect := s.effectOf(student, before.Commands[student.ID], s.Store.Commands[student.ID], m)
		if request.Adjustment.Note != "" {
			effect.KeptNote = ""
		}
		effect.Pending = effect.Pending && !s.hasResultOf(student, effect.Program)
		effect.KeepsOldFiles = request.Adjustment.Reviewed && !student.IsAbsent() && s.Store.Rows.HasNewer(student.ID)
		if delay := request.Adjustment.Late; delay != nil {
			effect.LacksLateRule = *delay > 0 && m.Late == nil
		}
		if effect.After != nil && request.Adjustment.ChangesGrade() {
			effect.Scaled = describeScaled(*effect.After, m.Total, sheetMaxima)
		}
		lost := before.LostDeduction(student.ID, m.Total)
		if request.Undo && !request.Adjustment.SetsScore() && lost != nil && *lost > 0 {
			effect.LostDeduction = u.Argument(*lost)
		}
		effects = append(effects, effect)
	}
	m, err = s.SyncAbsent(m)
	return effects, m, err
}

// preview returns the facts that the reports would show of some students after a request. It works on a copy of the session.
func (s decider) preview(request Request, found []students.Student, m manifest.Manifest) (decision.Store, error) {
	s.Session = new(*s.Session)
	s.Store = s.Store.Clone()
	for _, student := range found {
		s.record(request, student, m, s.Store.Commands[student.ID].Facts)
	}
	m, err := s.SyncAbsent(m)
	if err != nil {
		return decision.Store{}, err
	}
	directory := students.NewDirectory(found)
	named := slices.DeleteFunc(s.Submissions, func(e collect.Submission) bool { return !directory.Has(e.ID) })
	return s.FactsAfter(m, named)
}

// record adds a request to a student's log. An undo with a new decision is stored as if they were two commands.
func (s decider) record(request Request, student students.Student, m manifest.Manifest, facts decision.Facts) {
	// Changing only the note must not remove anything from the list "Needs your attention", so the new facts are not recorded.
	if request.onlyChangesNote() {
		s.Store.Add(s.Store.Commands[student.ID].WithNote(request.Adjustment.Note, s.Stamp))
		return
	}
	record := decision.Record{Kind: decision.Undone, Student: student.Identity(), Facts: facts, Stamp: s.Stamp}
	if request.Undo && s.Store.Commands[student.ID].Exists() {
		s.Store.Add(record)
	}
	if request.onlyUndoes() {
		return
	}
	program := cmp.Or(request.Adjustment.Program, s.Store.Commands[student.ID].Adjustment.Program)
	record.Kind = decision.Commanded
	record.Adjustment = request.Adjustment
	record.ClearsNote = request.ClearNote || request.removesReason(s.Store.Commands[student.ID].Adjustment)
	record.Pending = m.IsPending(student.ID, program)
	s.Store.Add(record)
}

func (s decider) effectOf(student students.Student, old, next decision.Record, m manifest.Manifest) Effect {
	was, now := old.Adjustment, next.Adjustment
	effect := Effect{
		Student: student.Person(), Before: s.FinalScore(student, was, m), After: s.FinalScore(student, now, m),
		Total:   m.Total,
		IsGroup: len(student.Members) > 1, Was: old.In(m.Total).Describe(), Does: next.In(m.Total).Describe(),
		Pending: m.IsPending(student.ID, next.Adjustment.Program),
	}
	effect.Program = next.Adjustment.Program
	hasOtherEffect := !reflect.DeepEqual(effect.Before, effect.After) || !reflect.DeepEqual(was.Deduct, now.Deduct)
	if now.Note == was.Note && hasOtherEffect {
		effect.KeptNote = now.Note
	}
	switch {
	case old.Adjustment.Points != nil && next.Adjustment.Deduct != nil:
		effect.Replaced = "points"
	case old.Adjustment.Deduct != nil && next.Adjustment.Points != nil:
		effect.Replaced = "deduction"
	case old.Adjustment.Deduct != nil && next.Exists() && !next.Adjustment.ChangesGrade() && !next.Adjustment.Reviewed:
		effect.Does = "no deduction"
	}
	return effect
}
