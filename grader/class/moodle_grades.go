package class

import (
	"isrgrade/grader/class/mirror"
	"isrgrade/grader/class/moodle"
	"isrgrade/grader/class/refusal"
	"isrgrade/grader/class/students"
	"isrgrade/grader/class/uploaded"
	"isrgrade/internal/suggest"
)

// A MoodleStudent is a user of Moodle as an output folder knows them.
type MoodleStudent struct {
	// Student has the user's own name and keys, and the id under which the results and decisions are stored. The members
	// of a group share that id.
	students.Student
	Graded string // the [moodle.SubmissionRecord.Version] that was graded; "" if nothing was
}

// MoodleAddress returns the address of the assignment that the output folder belongs to, or "" if it never read one.
func (b Grades) MoodleAddress() string { return b.run.Moodle }

// IsFromMoodle reports whether the last run had its submissions from Moodle's web service.
func (b Grades) IsFromMoodle() bool { return b.run.IsFromMoodle }

// MoodleStudents returns who each student of a class is in the output folder, by user id. The error is a *refusal.Error
// if the folder belongs to another assignment, or if its last run graded files, whose versions are not known.
func (b Grades) MoodleStudents(live *moodle.ClassState) (map[int64]MoodleStudent, error) {
	if err := b.run.CheckMoodle(b.out, live.Address.String()); err != nil {
		return nil, err
	}
	if !b.run.IsFromMoodle {
		remedy := "this links them, and grades only what has changed: " + suggest.Command("batch -o %s", b.out)
		return nil, refusal.New(remedy, "the results in %s are of files, and not yet linked to the work in Moodle", b.out)
	}
	byKey := map[string]students.Student{}
	for _, submission := range b.run.Submissions {
		for _, key := range submission.Keys {
			if !submission.IsAbsent() {
				byKey[key] = submission
			}
		}
	}
	absentID := absentIDFunc(b.run.Submissions, LoadState(b.out).storedRoster().listed().Missing(b.run.Roster))
	all := map[int64]MoodleStudent{}
	for user, person := range (mirror.Earlier{Rows: b.store.Rows}).People(live) {
		student := MoodleStudent{Student: person.Student()}
		student.ID = absentID(student.Student)
		if person.Number != "" {
			student.Keys = append(student.Keys, uploaded.ParticipantKey(person.Number))
		}
		if submission, found := byKey[person.User]; found {
			student.ID, student.Graded = submission.ID, submission.Version.Moodle
		}
		all[user] = student
	}
	return all, nil
}
