package attention

import (
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/review/hold"
	"isrgrade/internal/lists"
)

// A StudentRecord is the record of a student, with the methods that put it into words.
type StudentRecord struct{ hold.Record }

// isHandedIn reports whether the last worksheet shows a submission in the student's present attempt.
func (r StudentRecord) isHandedIn() bool {
	return len(r.Rows) == 1 && r.Rows[0].Snapshot.IsHandedIn && !r.Rows[0].Snapshot.IsReopened
}

// message returns a message about the student.
func (r StudentRecord) message(problem, advice string) decision.Message {
	return decision.About(students.Person{ID: r.ID, Name: r.Name, Note: problem}, advice)
}

// EntryKeys returns, by student id, the keys of the entries that a decision made now would settle. It omits late work
// and scores above the maximum, for which [decision.Decision.Evaluate] has separate rules.
func EntryKeys(class Index) map[string][]string {
	all := map[string][]string{}
	for _, r := range class.RecordsOfRun() {
		if keys := (StudentRecord{*r}).entryKeys(); keys != nil {
			all[r.ID] = keys
		}
	}
	return all
}

func (r StudentRecord) entryKeys() (keys []string) {
	for _, q := range ask(r, r.Doubts(), runTopics()) {
		if q.key != "" && q.key != decision.KeyLate {
			keys = lists.AppendNew(keys, q.key)
		}
	}
	return keys
}
