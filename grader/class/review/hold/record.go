package hold

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/internal/intake/downloadname"
	"isrgrade/internal/lists"
)

// A Record holds all that is known about one student or group.
type Record struct {
	ID, Name string
	Result   *summary.Summary   // of the present files, with the decision applied; nil if there is none
	Decision *decision.Decision // nil if there is none
	// Rows says what the platform last showed of each member, and which versions of the submission were graded.
	Rows   uploaded.Rows
	Status decision.Status
	// Version is what the download says about the graded files. Moodle's says nothing; its dates are in Rows.
	Version students.Version
	Entries []decision.Entry // what runs, merges and sheets have noticed, such as a return to replaced files

	// Each of these is nil, or names the student as the corresponding list of the roster or the run does.
	Missing, WithoutZero, NotInRoster, Ungraded, UnusedDecision *students.Person

	IsOnOtherCases     bool
	SupersededBy       string // see [students.Student]
	SecondRepositories []students.Student
	CopyOf             string   // the id of another submission, if this one is named like a second download of it
	Rollback           Rollback // the zero value unless Entries has one
	Notices            *Notices // what is known of the whole class

	Facts   decision.Facts     // what the last reports showed
	Earlier []decision.Version // the work that the student has replaced
	// Standings has the last score of each author that was not held, unless that was for a submission which the author
	// still has besides this one.
	Standings map[string]decision.Standing

	Displaces   []string // the ids of the student's submissions, if the instructor has chosen this one of them
	DisplacedBy string   // the id of another submission of the student, if that counts instead

	members int       // the number of a group's members, if known
	arrived time.Time // when the graded files were downloaded
}

// HasProgram reports whether the student has handed in something that has a result. A student who has not still has a
// Result if the instructor has set points.
func (r Record) HasProgram() bool {
	return r.Result != nil && (r.Result.Program != "" || !r.Result.PointsSet && r.Missing == nil)
}

// Program returns the result of the student's program, or the zero value.
func (r Record) Program() summary.Summary {
	if !r.HasProgram() {
		return summary.Summary{}
	}
	return *r.Result
}

// isGroup reports whether the submission is known to have several authors.
// A student whose second submission has left the folder has two rows too, until the next sheet is read.
func (r Record) isGroup() bool {
	isAnothers := func(row uploaded.Row) bool { return row.Keys == nil || !slices.Equal(row.Keys, r.Rows[0].Keys) }
	return r.members > 1 || len(r.Rows) > 1 && slices.ContainsFunc(r.Rows, isAnothers)
}

// A recordSet keeps records in the order in which they are first asked for.
type recordSet struct {
	all  []*Record
	byID map[string]*Record
}

func (s *recordSet) of(id, name string) *Record {
	if s.byID[id] == nil {
		s.byID[id] = &Record{ID: id}
		s.all = append(s.all, s.byID[id])
	}
	s.byID[id].Name = cmp.Or(s.byID[id].Name, name)
	return s.byID[id]
}

// recordsOfRun returns the records without decisions and sheets.
func recordsOfRun(class ClassFacts) *recordSet {
	set := &recordSet{byID: map[string]*Record{}}
	for _, s := range class.Summaries {
		r := &Record{ID: s.ID, Name: s.Name, Result: &s, Status: decision.Status{Late: s.Late}}
		r.Earlier = class.Notices.Earlier[s.ID]
		r.Version = class.Notices.Versions[s.ID]
		r.SupersededBy = class.Notices.SupersededBy[s.ID]
		r.SecondRepositories = class.Notices.SecondRepositories[s.ID]
		set.all, set.byID[s.ID] = append(set.all, r), r
	}
	roster := cmp.Or(class.Roster, new(students.RosterGaps))
	for _, p := range roster.Missing {
		set.of(p.ID, p.Name).Missing = &p
	}
	for _, p := range roster.WithoutZero {
		if r := cmp.Or(set.byID[students.OtherID(p.ID)], set.byID[p.ID]); r != nil {
			r.WithoutZero = cmp.Or(r.WithoutZero, &p)
		}
	}
	for _, p := range roster.Unknown {
		set.of(p.ID, "").NotInRoster = &p
	}
	if class.Roster == nil {
		set.findCopies()
	}
	for _, p := range roster.Drafts {
		set.of(p.ID, "").Status.Draft = true
	}
	for _, p := range class.Notices.Ungraded {
		set.of(p.ID, p.Name).Ungraded = &p
	}
	for _, p := range class.Notices.UnusedDecisions {
		set.of(p.ID, p.Name).UnusedDecision = &p
	}
	for _, id := range class.OtherCases {
		set.of(id, "").IsOnOtherCases = true
	}
	set.addOtherWork(class)
	set.addEntries(class.Notices.Entries)
	set.complete(&class.Notices)
	return set
}

// complete adds to each record what the notices have under its id.
func (s *recordSet) complete(notices *Notices) {
	for _, r := range s.all {
		r.Notices = notices
		r.Facts = notices.Shown[r.ID]
		r.Rollback = notices.Rollbacks[r.ID]
		r.Standings = notices.standingsOf(r.ID)
		r.arrived = notices.Arrived[r.ID]
		r.members = len(notices.Members[r.ID])
	}
}

// RecordsOfRun is like [ClassFacts.Records], but leaves out the decisions and what sheets have shown.
func (class ClassFacts) RecordsOfRun() []*Record { return recordsOfRun(class).all }

// findCopies marks each submission that is named like a second download of another, as "eve (1)" is beside "eve".
func (s *recordSet) findCopies() {
	for _, r := range s.all {
		if first := downloadname.WithoutCopyNumber(r.ID); first != r.ID && s.byID[first] != nil {
			r.CopyOf = first
			s.addEntries([]decision.Entry{decision.NamedBy(first, r.ID)})
		}
	}
}

func (s *recordSet) addEntries(entries []decision.Entry) {
	for _, e := range entries {
		r := s.of(e.ID, "")
		r.Entries = append(r.Entries, e)
	}
}

// Records returns a record for everyone whom a result, the roster, a sheet or a decision names.
func (class ClassFacts) Records() []*Record {
	set, sheets := recordsOfRun(class), class.Notices.Sheets
	for _, id := range slices.Sorted(maps.Keys(class.Notices.Decisions)) {
		decided := class.Notices.Decisions[id]
		set.of(id, decided.Name).Decision = &decided
	}
	set.addEntries(sheets.SheetEntries)
	for _, row := range sheets.Rows {
		r := set.of(row.ID, "")
		r.Rows = append(r.Rows, row)
	}
	set.complete(&class.Notices)
	// A sheet's status is at least as new as the run's. Its name is better, because Canvas's file names omit spaces.
	for _, r := range set.all {
		if len(r.Rows) == 1 && r.members == 0 {
			r.Name = cmp.Or(r.Rows[0].Name, r.Name)
		}
		if status, inSheet := sheets.Statuses[r.ID]; inSheet {
			r.see(status)
		}
	}
	set.resolveOtherWork(class.Notices.WithoutResult)
	return set.all
}

// see takes the status that a sheet shows.
func (r *Record) see(status decision.Status) {
	r.Status = status.Or(r.Status)
	// No later command remembers a copy of the instructor's roster, so no decision could be made for what that says.
	if r.Decision != nil && status.Late.Source != late.OwnRoster {
		r.Decision = new(r.Decision.InSheet(r.Status))
	}
}

// Decided returns the student's decision, or the zero value.
func (r Record) Decided() decision.Decision { return *cmp.Or(r.Decision, new(decision.Decision)) }

// Outcome returns the effect of the student's decision, if there is one.
func (r Record) Outcome() decision.Outcome {
	if r.Decision == nil {
		return decision.Outcome{}
	}
	return r.Decision.Evaluate()
}

// EntriesOf returns the student's entries of one kind.
func (r Record) EntriesOf(kind decision.EntryKind) []decision.Entry {
	return lists.Filter(r.Entries, func(e decision.Entry) bool { return e.Kind == kind })
}
