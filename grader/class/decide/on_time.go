package decide

import (
	"fmt"
	"slices"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/review/hold"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/report"
	"isrgrade/internal/suggest"
)

// "isrgrade decide --late 0" without an id takes the place of a source of lateness, for the work that has none. It is
// no decision about a student: it settles no entry, and says nothing about a later upload.

// OnTime says what [RecordOnTime] has done.
type OnTime struct {
	Count   int               // the number of submissions that now count as on time
	Skipped []students.Person // those whose lateness is still not known
}

// RecordOnTime notes in the output folder out that all present work of which no source speaks is on time.
func RecordOnTime(out string, tracks report.Tracks) (effect OnTime, done session.Report, err error) {
	done, err = session.Edit(out, tracks, func(s *session.Session, m manifest.Manifest) (manifest.Manifest, error) {
		if unread := m.UnreadLateColumns; unread != nil {
			return m, &refusal.Error{
				What: fmt.Sprintf("the roster's column %q may say that some work is late, and is not read", unread[0]),
				Want: "to see what you can do, run: " + suggest.Command("decide %s", out),
			}
		}
		class, err := s.Observed(m)
		if err != nil {
			return m, err
		}
		punctual := map[string]late.Lateness{}
		isUnclear := func(reason hold.Reason) bool {
			return reason.Kind == hold.LateUnclear || reason.Kind == hold.LateInSheet
		}
		for _, r := range class.Records() {
			if r.IsUnmentioned() {
				punctual[r.ID] = late.Lateness{IsKnown: true, Source: late.WholeClass}
			} else if slices.ContainsFunc(r.Hold(), isUnclear) {
				effect.Skipped = append(effect.Skipped, students.Person{ID: r.ID, Name: r.Name})
			}
		}
		effect.Count = len(punctual)
		s.SetLateness(punctual)
		return s.SyncAbsent(m)
	})
	return effect, done, err
}

// undoOnTime takes that back for those of the students whom it covers, and who have no decision to undo first.
func (s decider) undoOnTime(found []students.Student) {
	unknown := map[string]late.Lateness{}
	for _, student := range found {
		if student.Late.Source == late.WholeClass && !s.Store.Commands[student.ID].Exists() {
			unknown[student.ID] = late.Lateness{}
		}
	}
	s.SetLateness(unknown)
}
