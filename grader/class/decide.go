package class

import (
	"cmp"
	"fmt"
	"os"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/report"
)

// A Request is a decision about some students of an output folder.
type Request struct {
	IDs []string // anything that [Plan.Only] takes, or students without a submission
	// Override is the decision. If it is Reviewed, it keeps the effect and the note of the one before it.
	Override Override
	Undo     bool // remove the decision instead
	Bonus    bool // allow points above the maximum
}

// Decided describes what a request has done for one student.
type Decided struct {
	Student       grader.Person
	Before, After *grader.Points // the final scores; nil for none
	Was, Does     string         // the earlier and the new decision in words; "" for none
	IsGroup       bool
	Pending       bool // the next run grades another program
}

// RequestError reports why a decision is refused.
type RequestError struct{ What, Want string } // the problem and its remedy

func (e *RequestError) Error() string { return e.What + "; " + e.Want }

func requestError(remedy, format string, args ...any) error {
	return &RequestError{report.Visible(fmt.Sprintf(format, args...)), report.Visible(remedy)}
}

// Decide stores a decision in the output folder out, and rewrites the reports. It runs no program. After a
// *RequestError, *UnknownIDError or *BusyError, nothing has changed.
func Decide(out string, request Request, tracks report.Tracks) ([]Decided, error) {
	s, m, err := reopen(out, tracks)
	if err != nil {
		return nil, err
	}
	defer s.close()
	students, err := s.findStudents(request.IDs, m)
	if err != nil {
		return nil, err
	}
	var decided []Decided
	for _, student := range students {
		if err := s.checkRequest(request, student, m); err != nil {
			return nil, err
		}
		decided = append(decided, s.setCommand(request, student, m))
	}
	if m, err = s.withDecidedRows(m); err != nil {
		return nil, err
	}
	if err := s.setFacts(students, m); err != nil {
		return nil, err
	}
	// Writing the facts commits the decision. From the mark on, [Recover] can do the rest.
	if err := markDeciding(out); err != nil {
		return nil, err
	}
	if err := s.facts.write(out); err != nil {
		return nil, err
	}
	return decided, s.publish(m)
}

// findStudents returns the students that the names mean, each once.
func (s *session) findStudents(names []string, m manifest) ([]Entry, error) {
	present := s.plan.students()
	known := slices.Concat(present, s.facts.students(), fromStored(m.Gone))
	for _, id := range overriddenIDs(m.Overrides, s.facts.Removed) {
		known = append(known, Entry{ID: id})
	}
	submissions := slices.Clone(s.plan.Entries)
	for _, student := range s.facts.SheetStudents { // the sheet may know a submission's author by further names
		if at := indexOfID(submissions, student.ID); at >= 0 {
			submissions[at].Aliases = slices.Concat(submissions[at].Aliases, student.Keys, []string{student.Name})
		}
	}
	var students []Entry
	for _, name := range names {
		id, err := studentID(name, submissions, known)
		if err != nil {
			return nil, err
		}
		if !s.facts.has(id) {
			id = currentID(known[indexOfID(known, id)], present)
		}
		if indexOfID(students, id) < 0 {
			students = append(students, known[indexOfID(known, id)])
		}
	}
	return students, nil
}

// studentID returns the id that a name means among the submissions, or else among all known students.
func studentID(name string, submissions, known []Entry) (string, error) {
	if indexOfID(known, name) >= 0 {
		return name, nil
	}
	if at := slices.IndexFunc(known, func(e Entry) bool { return report.Visible(e.ID) == name }); at >= 0 { // as the list shows it
		return known[at].ID, nil
	}
	id, err := idOf(name, submissions)
	if err != nil {
		return absentID(name, known, submissions, err)
	}
	return id, nil
}

func (s *session) checkRequest(request Request, student Entry, m manifest) error {
	who, wanted, override := student.person().Label(), request.Override, m.Overrides[student.ID]
	_, hasCommand := s.facts.Commands[student.ID]
	isSubmission := m.entryIndex(student.ID) >= 0 && !student.isAbsent()
	switch {
	case request.Undo && !hasCommand && override != Override{}:
		return requestError("remove it there, and run batch with --config", "%s has only an override in %s", who, m.configName())
	case request.Undo && !hasCommand:
		return requestError("without an ID, isrgrade decide lists the decisions", "%s has no decision to undo", who)
	case request.Undo:
		return nil
	case isSubmission && !m.Shard.Has(student.ID):
		return requestError("decide there, or in the merged folder", "%s is in another shard", who)
	case m.Shard.Count > 1 && (wanted.Program != "" || wanted.Points != nil && !isSubmission):
		return requestError("decide it in the merged folder", "a shard cannot have other programs or rows than the other shards")
	case wanted.changesGrade() && override.changesGrade():
		return requestError("change it there, or remove it and run batch with --config first",
			"%s already has an override in %s (%s)", who, m.configName(), override.describe())
	case wanted.changesGrade() && slices.Contains(m.Ungraded, student.ID):
		return requestError("run batch first", "%s has no current result", who)
	case wanted.Program != "" && !isSubmission:
		return requestError("give --points instead", "%s has no submission", who)
	case wanted.Program != "":
		return checkProgram(m.Folder, student, wanted.Program)
	case wanted.Points == nil || request.Bonus:
		return nil
	}
	example, err := s.anyResult()
	if err == nil && *wanted.Points > example.MaxScore {
		return requestError("add --bonus if you mean that", "%s points are more than the maximum of %s", wanted.Points, example.MaxScore)
	}
	return err
}

// checkProgram checks that a submission has the program. If the submissions have moved, the next run checks it.
func checkProgram(folder string, student Entry, program string) error {
	var found Class
	if info, err := os.Stat(folder); err == nil && info.IsDir() {
		found, _ = Find(folder, nil)
	} else if err == nil {
		var remove func()
		found, remove, _ = FindInArchive(folder)
		defer remove()
	}
	defer found.Remove()
	at := indexOfID(found.Entries, student.ID)
	if at < 0 {
		return nil
	}
	found.Entries[at].Choice = program
	if err := found.Entries[at].CheckChoice(); err != nil {
		return requestError("nothing is decided", "%s: %v", student.person().Label(), err)
	}
	return nil
}

// setCommand carries out a request in s.facts, apart from the facts of the new command.
func (s *session) setCommand(request Request, student Entry, m manifest) Decided {
	id, override := student.ID, m.Overrides[student.ID]
	old, next := s.facts.Commands[id], command{}
	if request.Undo {
		delete(s.facts.Commands, id)
		if old.Removed != nil && !override.changesGrade() {
			s.facts.Removed[id] = *old.Removed
		}
	} else {
		next = command{decision: decision{Override: request.Override, Facts: old.Facts}, Student: student.identity(), Covers: override, Removed: old.Removed}
		if request.Override.Reviewed {
			next.Override = old.Override
			next.Override.Reviewed, next.Override.Note = true, cmp.Or(request.Override.Note, old.Override.Note)
		}
		if removed, found := s.facts.Removed[id]; found {
			next.Removed = &removed
		}
		next.Pending = next.Override.Program != m.Programs[id]
		s.facts.Commands[id] = next
		delete(s.facts.Removed, id)
	}
	shown := s.facts.Shown[id]
	if slices.Contains(m.Ungraded, id) {
		shown = report.Facts{}
	}
	return Decided{
		Student: student.person(), Before: old.over(override).score(shown), After: next.over(override).score(shown),
		IsGroup: len(student.Members) > 1, Was: old.describe(), Does: next.describe(), Pending: next.Override.Program != m.Programs[id],
	}
}

// setFacts gives the students' commands the facts that the reports show with them, and those of the last sheet.
func (s *session) setFacts(students []Entry, m manifest) error {
	next, err := s.nextFacts(m)
	if err != nil {
		return err
	}
	for _, student := range students {
		if c, found := s.facts.Commands[student.ID]; found {
			earlier := c.Facts.SheetEntries // they may be of another section's sheet
			c.Facts = s.facts.withSheet(student.ID, next.Shown[student.ID])
			c.Facts.SheetEntries = appendNew(c.Facts.SheetEntries, earlier...)
			s.facts.Commands[student.ID] = c
		}
	}
	return nil
}
