package class

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

// A Request holds the arguments of "isrgrade decide".
type Request struct {
	IDs []string // the students, named as in [Plan.Only]; they need not have a submission
	// Adjustment holds the parts to set: points or a deduction, a program, a note. A part that it leaves empty
	// keeps its earlier value, except that Points replaces a deduction. Without Undo, a deduction is refused if it
	// would replace points or another deduction.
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
	// KeptNote is the note of an earlier decision, which the student still sees. It is set only if the score has changed.
	KeptNote string
	Scaled   string // a text that converts After to the grade sheet's maximum; "" if that is the same
}

// RecordDecision stores a decision in the output folder out, and rewrites the reports. It runs no program. It returns
// the effect on each named student, and the state of the class. After a *refusal.Error, *UnknownIDError or *BusyError,
// nothing has changed. After a *ReportsError, the decision is stored.
func RecordDecision(out string, request Request, tracks report.Tracks) ([]Effect, Report, error) {
	var effects []Effect
	done, err := edit(out, tracks, func(s *session, m manifest.Manifest) (manifest.Manifest, error) {
		found, err := findStudents(request.IDs, m, s.store, s.plan)
		unknown, ok := errors.AsType[*students.UnknownIDError](err)
		if ok && unknown.Near == nil && s.plan.Students == nil && s.store.Rows == nil {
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
		u := unitOf(m, s.store, s.plan.Students.stored())
		err = cmp.Or(s.checkAmbiguity(request, found, u), request.checkMaximum(), s.checkDeduction(request, found, u))
		if err != nil {
			return m, err
		}
		effects, m, err = s.addCommands(request, found, m, u)
		return m, err
	})
	if unwritten, ok := errors.AsType[*ReportsError](err); ok {
		unwritten.stored = "the decision is"
	}
	return effects, done, err
}

// findStudents resolves names, such as ids or email addresses, to the students of a run, and omits duplicates. Both m and plan
// describe that run, and facts holds its stored decisions.
func findStudents(names []string, m manifest.Manifest, store decision.Store, plan Plan) ([]students.Student, error) {
	known := students.NewDirectory(m.Known(store, toStored(plan.Students.missingSubmissions(m.Roster))))
	present := students.NewDirectory(store.Rows.WithKeys(plan.currentStudents()))
	var found []students.Student
	isFound := map[string]bool{}
	for _, name := range names {
		student, err := known.Resolve(name)
		if err != nil {
			return nil, err
		}
		if !store.Commands[student.ID].Exists() {
			student, _ = known.Find(present.CurrentID(student))
		}
		if !isFound[student.ID] {
			found = append(found, student)
		}
		isFound[student.ID] = true
	}
	return found, nil
}

// hasResultOf reports whether a student's result comes from the given program.
func (s *session) hasResultOf(student students.Student, program string) bool {
	r, err := s.measuredResult(submissionOf(student))
	return err == nil && decision.NamesFile(program, r.GradedFile)
}

// addCommands adds a record of the request to the decision log for each student in found. It returns what changed, and m with
// a placeholder for each student who now has points but no submission. Each record includes the facts (files, score,
// warnings) that the reports show of the student once the decision applies.
func (s *session) addCommands(
	request Request, found []students.Student, m manifest.Manifest, u unit,
) ([]Effect, manifest.Manifest, error) {
	before := s.store.Clone()
	preview, err := s.preview(request, found, m)
	if err != nil {
		return nil, m, err
	}
	var effects []Effect
	sheetMaxima := otherMaxima(s.store.Sheets, s.plan.Students.stored(), m.Total)
	for _, student := range found {
		facts := before.CommandFacts(student.ID, preview.Shown[student.ID], request.Adjustment, request.Undo)
		s.record(request, student, m, facts)
		shown := before.Shown[student.ID]
		if slices.Contains(m.Ungraded, student.ID) {
			shown = decision.Facts{}
		}
		effect := effectOf(student, before.Commands[student.ID], s.store.Commands[student.ID], m, shown)
		if request.Adjustment.Note != "" {
			effect.KeptNote = ""
		}
		effect.Pending = effect.Pending && !s.hasResultOf(student, effect.Program)
		effect.KeepsOldFiles = request.Adjustment.Reviewed && !student.IsAbsent() && s.store.Rows.HasNewer(student.ID)
		if effect.After != nil && request.Adjustment.ChangesGrade() {
			effect.Scaled = describeScaled(*effect.After, m.Total, sheetMaxima)
		}
		lost := before.LostDeduction(student.ID, m.Total)
		if request.Undo && !request.Adjustment.SetsScore() && lost != nil && *lost > 0 {
			effect.LostDeduction = u.argument(*lost)
		}
		effects = append(effects, effect)
	}
	m, err = s.syncAbsent(m)
	return effects, m, err
}

// preview returns the facts that the reports would show of some students after a request. It works on a copy of the session.
func (s session) preview(request Request, found []students.Student, m manifest.Manifest) (decision.Store, error) {
	s.store = s.store.Clone()
	for _, student := range found {
		s.record(request, student, m, s.store.Commands[student.ID].Facts)
	}
	m, err := s.syncAbsent(m)
	if err != nil {
		return decision.Store{}, err
	}
	directory := students.NewDirectory(found)
	named := slices.DeleteFunc(s.submissions, func(e Submission) bool { return !directory.Has(e.ID) })
	return s.factsAfter(m, named)
}

// record adds a request to a student's log. An undo with a new decision is stored as if they were two commands.
func (s *session) record(request Request, student students.Student, m manifest.Manifest, facts decision.Facts) {
	// Changing only the note must not remove anything from the list "Needs your attention", so the new facts are not recorded.
	if request.onlyChangesNote() {
		s.store.Add(s.store.Commands[student.ID].WithNote(request.Adjustment.Note, s.stamp))
		return
	}
	record := decision.Record{Kind: decision.Undone, Student: student.Identity(), Facts: facts, Stamp: s.stamp}
	if request.Undo {
		s.store.Add(record)
	}
	if request.onlyUndoes() {
		return
	}
	program := cmp.Or(request.Adjustment.Program, s.store.Commands[student.ID].Adjustment.Program)
	record.Kind = decision.Commanded
	record.Adjustment = request.Adjustment
	record.ClearsNote = request.ClearNote || request.removesReason(s.store.Commands[student.ID].Adjustment)
	record.Pending = m.IsPending(student.ID, program)
	s.store.Add(record)
}

func effectOf(
	student students.Student, old, next decision.Record, m manifest.Manifest, shown decision.Facts,
) Effect {
	was, now := old.Adjustment, next.Adjustment
	effect := Effect{
		Student: student.Person(), Before: was.Score(shown, m.Total), After: now.Score(shown, m.Total), Total: m.Total,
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
