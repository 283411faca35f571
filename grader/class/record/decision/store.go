package decision

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"

	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// A Store holds what an output folder remembers about decisions: the log, the facts that the reports last showed of each
// student, and what the grade sheets have shown. The maps are indexed by student id.
type Store struct {
	// Shown holds the facts in the last reports that were written. The instructor's next decision is taken to be based on them.
	// An interrupted run writes no reports, and therefore leaves Shown unchanged.
	Shown   map[string]Facts `json:"shown"`
	Arrived Arrivals         `json:"arrived,omitempty"`
	// Versions holds the work that each student has replaced, the earliest first.
	Versions map[string][]Version `json:"versions,omitempty"`
	// Standings holds each person's last score that was not held, by an element of [students.Student.People].
	Standings map[string]Standing `json:"standings"`
	// Cells holds the cells for lateness that the instructor's own rosters last had, by the id of their row.
	Cells map[string]Cell `json:"late_cells"`
	Log   []Record        `json:"log,omitempty"`
	// Refused holds the work that refused batches have seen, until it is graded or gone.
	Refused []Work `json:"refused,omitempty"`
	// Overrides holds those that the folder, or one that was merged into it, has converted to commands.
	Overrides map[string]Override `json:"overrides,omitempty"`
	// State is the result of replaying Log with [Fold]. It is not stored.
	State `json:"-"`

	Sheets
}

// Arrivals holds, by student id, the time at which the student's current files were downloaded, or at which a run found that
// the submission was gone. A merge uses these times to tell which of two folders has the newer submission.
type Arrivals map[string]time.Time

// Clone returns a store to which records can be added without a change to s.
func (s Store) Clone() Store {
	s.Log, s.State = slices.Clip(s.Log), Fold(s.Log)
	return s
}

// Add appends a record to the log.
func (s *Store) Add(r Record) {
	s.Log = append(s.Log, r)
	s.apply(r)
}

// Observe adds what a sheet has shown; see [Sheets.With].
func (s *Store) Observe(sheet Sheet, scores []uploaded.Score) { s.Sheets = s.With(sheet, scores) }

// Follow moves the commands and the rows of sheets from the students of the last run to those of the present one.
func (s *Store) Follow(last, present []students.Student, stamp Stamp) {
	present = s.Rows.WithKeys(present)
	s.UpdateIDs(present, stamp)
	before := s.Rows
	s.Rows = s.Rows.Follow(last, present)
	hasHandedIn := map[string]bool{} // by the id that the student had without a submission
	directory := students.NewDirectory(present)
	for i, row := range s.Rows {
		student, found := directory.Find(row.ID)
		hasHandedIn[before[i].ID] = row.ID != before[i].ID && found && !student.IsAbsent()
	}
	s.SheetEntries = slices.DeleteFunc(slices.Clone(s.SheetEntries), func(e Entry) bool {
		return e.Kind == KindNoSubmission && hasHandedIn[e.ID]
	})
}

// LostDeduction returns the deduction that a student's present points have replaced, or nil.
func (s Store) LostDeduction(id string, total result.Total) *result.Points {
	for _, r := range slices.Backward(s.History[id]) {
		replacesAll := r.Kind == Undone || r.Kind == Overridden && r.Adjustment.Deduct == nil
		if replacesAll || s.Commands[id].Adjustment.Points == nil {
			break
		}
		if r.Adjustment.Deduct != nil {
			return r.Adjustment.In(total).Deduct
		}
	}
	return nil
}

// Students returns the students who have a command, followed by those who have a row in a grade sheet.
func (s Store) Students() []students.Student {
	var all []students.Student
	for _, id := range slices.Sorted(maps.Keys(s.Commands)) {
		all = append(all, s.Commands[id].Student)
	}
	return append(all, s.Rows.Students()...)
}

// Describe describes a student's command in words, with its note. It returns "" if there is none.
func (s State) Describe(id string, total result.Total) string {
	c := s.Commands[id]
	return c.In(total).Describe() + c.Adjustment.quotedNote()
}

// CommandFacts returns the facts to store with a new "decide" command. Facts are a snapshot of a student's situation, which
// includes the student's entries under "Needs your attention". The command settles the entries in its snapshot, which removes
// them from that list. The snapshot combines the parameter shown, the facts in the current reports, with what the grade sheets
// have said. The parameter set is what the command sets, and undoes is set if it first removes the old one.
//
// Two entries warn that the platform may get a wrong grade or none, so only a command with --accept settles them: that the
// student has handed in again, and that the student is not in the last grade sheet. If several submissions are not in the sheet,
// that is settled only if it is the student's only open entry.
// Otherwise, accepting the late work of a student from another course section would also end the
// reminder to upload that student's grade.
func (s Store) CommandFacts(id string, shown Facts, set Adjustment, undoes bool) Facts {
	old, facts, accepts := s.Commands[id].Facts, s.WithSheet(id, shown), set.Reviewed
	// A deduction or a choice of program does not answer the question whether a score is fair.
	for _, key := range []string{KeyZero, KeyCostlyFault, KeyEditedCases, KeyHiddenCases} {
		wasSettled := old.Files == facts.Files && slices.Contains(old.Entries, key)
		if !accepts && set.Points == nil && !wasSettled {
			facts.Entries = withoutKey(facts.Entries, key)
		}
	}
	// Points have answered that question, so it is open again if they are undone.
	undoesPoints := !accepts && undoes && set.Points == nil && s.Commands[id].Adjustment.Points != nil
	if undoesPoints {
		for _, key := range []string{
			KeyZero, KeyZeroByDeduction, KeyCostlyFault, KeyCrashes, KeyHangs, KeyEditedCases, KeyHiddenCases,
		} {
			facts.Entries = withoutKey(facts.Entries, key)
		}
	}
	isOther := func(key string) bool {
		return !strings.HasPrefix(key, KeyNotInSheet) && !slices.Contains(old.Entries, key) && !slices.Contains(old.SheetEntries, key)
	}
	hasOther := lateChange(old.Late, facts.Late) != nil ||
		slices.ContainsFunc(slices.Concat(facts.Entries, facts.SheetEntries), isOther)
	mayBeInOtherSection := facts.Files != "" && s.countNotInSheet() > 1
	if !accepts || hasOther && mayBeInOtherSection {
		facts.SheetEntries = withoutKey(facts.SheetEntries, KeyNotInSheet)
	}
	if !accepts {
		old.SheetEntries = withoutKey(old.SheetEntries, KeyNotInSheet)
	}
	for _, row := range s.Rows {
		// Points in place of the late rule say what the same files are worth, whenever they were handed in.
		replacesRule := set.Points != nil && facts.Rule != nil && facts.Late.IsLate() && row.Submission.HadSameFiles
		if (accepts || replacesRule) && row.ID == id && row.Submission.IsNewer {
			facts.SheetEntries = lists.AppendNew(facts.SheetEntries, ResubmissionKey(row))
		}
	}
	// Keep the sheet entries that the student's previous command settled, because a later sheet may raise them again.
	// The instructor cannot answer one that is not listed now.
	unlisted := slices.DeleteFunc(slices.Clone(old.Unanswered), func(key string) bool {
		return slices.Contains(facts.keys(), key) || !slices.Contains(old.SheetEntries, key)
	})
	facts.SheetEntries = lists.AppendNew(facts.SheetEntries, old.SheetEntries...)
	facts.Unanswered = lists.AppendNew(s.unanswered(id, facts, set), unlisted...)
	if undoesPoints {
		return facts.withoutAnswers(set)
	}
	return facts
}

func (s Store) countNotInSheet() (count int) {
	for _, entry := range s.SheetEntries {
		if entry.Kind == KindNotInSheet {
			count++
		}
	}
	return count
}

func withoutKey(keys []string, key string) []string {
	return slices.DeleteFunc(slices.Clone(keys), func(other string) bool { return other == key })
}

// UpdateIDs moves each command to the id that its student has among present, the students of a new run. See
// [students.Directory.CurrentID] for why ids change. A command stays where it is if the new id already has a command.
func (s *Store) UpdateIDs(present []students.Student, stamp Stamp) {
	directory := students.NewDirectory(present)
	for _, id := range slices.Sorted(maps.Keys(s.Commands)) {
		if next := directory.CurrentID(s.Commands[id].Student); !s.Commands[next].Exists() {
			s.Add(Record{Kind: Moved, Student: students.Student{ID: next}, FormerID: id, Stamp: stamp})
		}
	}
}

// encoded returns the JSON encoding of a value. Comparing encodings finds only the differences that would be stored. For
// example, a field with a nil slice equals one with an empty slice.
func encoded(value any) string {
	text, _ := json.Marshal(value) // cannot fail for the types of this package
	return string(text)
}
