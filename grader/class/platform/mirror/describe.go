package mirror

import (
	"maps"
	"slices"
	"time"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/internal/intake/downloadname"
	"isrgrade/internal/lists"
	"isrgrade/internal/textfmt"
)

// This file turns Moodle's replies into an index. It does no I/O.

// A reading is a class as Moodle showed it at one time.
type reading struct {
	class     *moodle.ClassState
	dates     map[int64]moodle.Dates // each student's own; it lacks those that could not be read
	now       time.Time
	worksheet Worksheet
	// lastSaved is the [Index.WorksheetSaved] of the mirror that the reading replaces.
	lastSaved map[string]int64
}

// A description is an index with the rest of a mirror's content.
type description struct {
	Index
	roster []byte
	files  map[string][]moodle.File // by the name of a submission's folder
}

// describe returns what the mirror of a class must hold.
func (r reading) describe(earlier Earlier) *description {
	d := &description{Title: r.class.Name, Notes: r.class.Notes(), files: map[string][]moodle.File{}}
	d.WorksheetSaved = map[string]int64{}
	maps.Copy(d.WorksheetSaved, r.lastSaved)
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
		d.addStatus(submission, s, people[s.UserID], r, earlier)
	}
	if r.class.TimeLimit > 0 {
		d.Notes = append(d.Notes, "the assignment has a time limit, which isrgrade does not read; only due dates count")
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
		var own *moodle.Dates
		if dates, isKnown := r.dates[s.UserID]; isKnown {
			own = &dates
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

// addStatus notes whether the work is a draft, and how late it is for one of its authors.
func (d *description) addStatus(
	submission *students.Student, s moodle.Participant, person Identity, r reading, earlier Earlier,
) {
	if s.Work.IsDraft() {
		d.Gaps.Drafts = lists.AppendNew(d.Gaps.Drafts, students.Person{ID: submission.ID})
	}
	var last students.Student
	if at := students.Index(earlier.Submissions, submission.ID); at >= 0 {
		last = earlier.Submissions[at]
	}
	// An older worksheet would bring back a due date that has changed since.
	if saved := r.worksheet.Saved.Unix(); saved < r.lastSaved[person.User] {
		r.worksheet = Worksheet{}
	} else if r.worksheet.latenessOf(s, person).IsKnown {
		d.WorksheetSaved[person.User] = saved
	}
	submission.Late = submission.Late.With(r.lateness(s, person, last))
	submission.Late.PlatformDeducts = r.class.GradePenalty == moodle.Yes
}
