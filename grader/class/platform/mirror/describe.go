package mirror

import (
	"fmt"
	"slices"
	"time"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/internal/intake/downloadname"
	"isrgrade/internal/lists"
	"isrgrade/internal/textfmt"
)

// This file turns Moodle's replies into an index. It does no I/O.

// A reading is a class as Moodle showed it at one time.
type reading struct {
	class *moodle.ClassState
	due   map[int64]time.Time // each student's own date; it lacks those that could not be read
	now   time.Time
}

// A description is an index with the rest of a mirror's content.
type description struct {
	Index
	roster []byte
	files  map[string][]moodle.File // by the name of a submission's folder
}

// describe returns what the mirror of a class must hold.
func (r reading) describe(earlier Earlier) *description {
	d := &description{Title: r.class.Name, files: map[string][]moodle.File{}}
	people := earlier.People(r.class)
	section := new(Section)
	statuses := r.statuses()
	for at, s := range r.class.Students {
		id, folder := earlier.place(r.class, s)
		person := people[s.UserID].Student()
		section.IDs = append(section.IDs, id)
		section.Keys = append(section.Keys, person.Keys...)
		section.Keys = append(section.Keys, students.OtherID(person.ID))
		if note := whyNoProgram(s); note != "" || !s.Work.HasWork() {
			whyNoZero := ""
			if !s.Work.HasWork() { // Otherwise the note gives the reason.
				whyNoZero = planreport.WhyNoZeroAmong(statuses[at], statuses, Features())
			}
			d.addMissing(person, note, whyNoZero)
			continue
		}
		if students.Index(d.Submissions, id) < 0 {
			version := students.Version{Moodle: s.Work.Version(), Changed: s.Newest.TimeModified.Unix()}
			version.Attempt = s.Work.Attempt
			d.Submissions = append(d.Submissions, students.Student{ID: id, Program: folder, Version: version})
			d.files[folder] = s.Work.Files()
		}
		submission := &d.Submissions[students.Index(d.Submissions, id)]
		addAuthor(submission, person, s, r.class.TeamSubmission)
		d.addStatus(submission, s, r, earlier)
	}
	if r.class.IsPartial {
		d.Section = section
	}
	order := downloadname.IDOrder()
	slices.SortFunc(d.Submissions, func(a, b students.Student) int { return order(a.ID, b.ID) })
	d.roster = rosterOf(r.class, people)
	return d
}

// whyNoProgram returns why a student's work cannot be graded, or "".
func whyNoProgram(s moodle.Participant) string {
	switch files := s.Work.Files(); {
	case s.Refusal != nil:
		return "the work cannot be read: " + s.Refusal.Error()
	case !s.Work.HasWork() && s.HasSubmitted() == moodle.Yes:
		return "has submitted, but neither files nor text"
	case s.Work.HasWork() && len(files) == 0:
		return students.TextAlone
	case sizeOf(files) > moodle.MaxFileSize:
		return "handed in more than " + textfmt.Size(moodle.MaxFileSize, " ") + ", which is not downloaded"
	}
	return ""
}

func sizeOf(files []moodle.File) (size int64) {
	for _, file := range files {
		size += file.Size
	}
	return size
}

// statuses returns the status of each student of the class.
func (r reading) statuses() (all []gradeplan.Status) {
	for _, s := range r.class.Students {
		var own *time.Time
		if due, isKnown := r.due[s.UserID]; isKnown {
			own = &due
		}
		all = append(all, StatusOf(r.class.Assignment, s, own, r.now))
	}
	return all
}

func (d *description) addMissing(person students.Student, note, whyNoZero string) {
	d.Gaps.Missing = append(d.Gaps.Missing, students.Person{ID: person.ID, Name: person.Name, Note: note})
	if whyNoZero != "" {
		d.Gaps.WithoutZero = append(d.Gaps.WithoutZero, students.Person{ID: person.ID, Note: whyNoZero})
	}
}

func addAuthor(submission *students.Student, person students.Student, s moodle.Participant, isGroup bool) {
	submission.Keys = lists.AppendNew(submission.Keys, person.Keys...)
	if !isGroup {
		submission.Name, submission.Email = person.Name, person.Email
		return
	}
	member := students.Member{ID: person.ID, Name: person.Name, Email: person.Email}
	submission.Members = append(submission.Members, member)
	submission.Name = students.JoinNames(submission.Members)
	submission.Aliases = []string{groupName(s)}
}

// addStatus notes whether the work is a draft, and how late it is for one of its authors. If that student's date
// cannot be read, unchanged work stays as late as it was.
func (d *description) addStatus(submission *students.Student, s moodle.Participant, r reading, earlier Earlier) {
	if s.Work.IsDraft() {
		d.Gaps.Drafts = lists.AppendNew(d.Gaps.Drafts, students.Person{ID: submission.ID})
	}
	due, isKnown := r.due[s.UserID]
	own := late.Between(due, s.Work.TimeModified)
	last := students.Index(earlier.Submissions, submission.ID)
	switch {
	case isKnown:
	case last >= 0 && earlier.Submissions[last].Version.Moodle == submission.Version.Moodle:
		own = earlier.Submissions[last].Late
	default:
		own = late.Between(r.class.DueDate, s.Work.TimeModified).AtMost()
	}
	submission.Late = submission.Late.With(own)
	submission.Late.HasPenalty = r.class.GradePenalty == moodle.Yes
}

// dueNote says why some due dates are unknown, and what follows from that.
func dueNote(unknown int, err error) string {
	const text = "the due date of %s cannot be read, so isrgrade calls no new work of theirs late, " +
		"and gives no zero: %v"
	return fmt.Sprintf(text, textfmt.Plural(unknown, "student", "students"), err)
}
