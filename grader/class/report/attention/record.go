package attention

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/internal/intake/downloadname"
	"isrgrade/internal/lists"
)

// A StudentRecord holds all that is known about one student or group. Only [Conclude] draws conclusions from it.
type StudentRecord struct {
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
	configFile, folder string    // see [Notices]
	isFromMoodle       bool      // see [Notices]
	members            int       // the number of a group's members, if known
	files              string    // the digest of the graded files
	arrived            time.Time // when those were downloaded

	terms         decision.Terms
	earlier       []decision.Version // the work that the student has replaced
	knowsLateness bool               // whether the platform tells the lateness of anybody

	displaces   []string // see [Conclusion]
	displacedBy string   // the id of another submission of the student, if that counts instead
}

// hasProgram reports whether the student has handed in something that has a result. A student who has not still has a
// Result if the instructor has set points.
func (r StudentRecord) hasProgram() bool {
	return r.Result != nil && (r.Result.Program != "" || !r.Result.PointsSet && r.Missing == nil)
}

// program returns the result of the student's program, or the zero value.
func (r StudentRecord) program() summary.Summary {
	if !r.hasProgram() {
		return summary.Summary{}
	}
	return *r.Result
}

// isHandedIn reports whether the last worksheet shows a submission in the student's present attempt.
func (r StudentRecord) isHandedIn() bool {
	return len(r.Rows) == 1 && r.Rows[0].Snapshot.IsHandedIn && !r.Rows[0].Snapshot.IsReopened
}

// isGroup reports whether the submission is known to have several authors.
// A student whose second submission has left the folder has two rows too, until the next sheet is read.
func (r StudentRecord) isGroup() bool {
	isAnothers := func(row uploaded.Row) bool { return row.Keys == nil || !slices.Equal(row.Keys, r.Rows[0].Keys) }
	return r.members > 1 || len(r.Rows) > 1 && slices.ContainsFunc(r.Rows, isAnothers)
}

// message returns a message about the student.
func (r StudentRecord) message(problem, advice string) decision.Message {
	return decision.About(students.Person{ID: r.ID, Name: r.Name, Note: problem}, advice)
}

// A recordSet keeps records in the order in which they are first asked for.
type recordSet struct {
	all  []*StudentRecord
	byID map[string]*StudentRecord
}

func (s *recordSet) of(id, name string) *StudentRecord {
	if s.byID[id] == nil {
		s.byID[id] = &StudentRecord{ID: id}
		s.all = append(s.all, s.byID[id])
	}
	s.byID[id].Name = cmp.Or(s.byID[id].Name, name)
	return s.byID[id]
}

// recordsOfRun returns the records without decisions and sheets.
func recordsOfRun(class Index) *recordSet {
	set := &recordSet{byID: map[string]*StudentRecord{}}
	knowsLateness := class.knowsLateness()
	for _, s := range class.Summaries {
		r := &StudentRecord{ID: s.ID, Name: s.Name, Result: &s, Status: decision.Status{Late: s.Late}}
		r.terms = class.Notices.Terms
		r.earlier = class.Notices.Earlier[s.ID]
		r.knowsLateness = knowsLateness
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
	return set
}

// findCopies marks each submission that is named like a second download of another, as "eve (1)" is beside "eve".
func (s *recordSet) findCopies() {
	for _, r := range s.all {
		if first := downloadname.WithoutCopyNumber(r.ID); first != r.ID && s.byID[first] != nil {
			const note = "it may be from %s; to make it count, save it in place of that submission, and run batch"
			r.NotInRoster = &students.Person{ID: r.ID, Note: fmt.Sprintf(note, first)}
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
func Records(class Index) []*StudentRecord {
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
	// A sheet's status is at least as new as the run's. Its name is better, because Canvas's file names omit spaces.
	for _, r := range set.all {
		r.configFile = class.Notices.ConfigFile
		r.isFromMoodle = class.Notices.IsFromMoodle
		r.folder = class.Notices.Folder
		r.files = class.Notices.Shown[r.ID].Files
		r.arrived = class.Notices.Arrived[r.ID]
		r.members = len(class.Notices.Members[r.ID])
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
func (r *StudentRecord) see(status decision.Status) {
	r.Status = status.Or(r.Status)
	if r.Decision != nil {
		r.Decision = new(r.Decision.InSheet(r.Status))
	}
}

// EntryKeys returns, by student id, the keys of the entries that a decision made now would settle. It omits late work
// and scores above the maximum, for which [decision.Decision.Evaluate] has separate rules.
func EntryKeys(class Index) map[string][]string {
	all := map[string][]string{}
	for _, r := range recordsOfRun(class).all {
		if keys := r.entryKeys(); keys != nil {
			all[r.ID] = keys
		}
	}
	return all
}

func (r StudentRecord) entryKeys() (keys []string) {
	for _, q := range ask(r, runTopics()) {
		if q.key != "" && q.key != decision.KeyLate {
			keys = lists.AppendNew(keys, q.key)
		}
	}
	return keys
}
