package manifest

import (
	"fmt"
	"slices"

	"isrgrade/grader/class/decision"
	"isrgrade/grader/class/students"
)

// Decisions combines each student's command and override into one [decision.Decision] for the reports, by student id.
func (m Manifest) Decisions(store decision.Store) map[string]decision.Decision {
	all, inSheets := map[string]decision.Decision{}, store.Rows.StudentsByID()
	submitted, known := students.NewDirectory(m.Submissions), m.Directory(store)
	for id, joint := range store.Combined(m.Overrides) {
		override, c := m.Overrides[id], store.Commands[id]
		inForce := store.Overrides[id]
		if c.Accepts(override) {
			inForce = c
		} else if !inForce.Adjustment.Equal(override) {
			continue // the log gets an override only once its student has a result
		}
		joint = joint.In(m.Total)
		d := decision.Decision{
			Seen: inForce.Facts, Now: store.Shown[id], Does: joint.Describe(),
			Points: joint.Points, Deduct: joint.Deduct, Total: m.Total,
			Reviewed:       override.Reviewed || c.Accepts(override) || c.Adjustment.ChangesGrade(),
			ChosenAt:       store.ChosenAt(id),
			FromFirstRun:   inForce.FromFirstRun,
			CanUndo:        c.Adjustment.ChangesGrade(),
			ChoosesProgram: joint.Program != "",
		}
		if override == (decision.Adjustment{}) && !joint.ChangesGrade() {
			d.Does = c.Describe()
		}
		if student, found := submitted.Find(id); !found {
			d.Name = known.Person(id, "").Name
		} else {
			student = student.WithSheet(inSheets[id])
			d.Pending = m.IsPending(id, c.Adjustment.Program)
			if joint.Program != "" && student.Choice == "" {
				d.Does = joint.DescribeWithoutProgram()
			}
			if student.IsMemberName(override.Key) && !c.Accepts(override) {
				d.OneMember = fmt.Sprintf("the override of %q applies to all of %s",
					override.Key, students.JoinNames(student.Members))
			}
		}
		all[id] = d
	}
	return all
}

// IsPending reports whether the program that is chosen for a student differs from the choice that this run graded, so
// that another run is needed. An empty program means that isrgrade chooses. IsPending returns false for a student
// without a submission.
func (m Manifest) IsPending(id, program string) bool {
	return program != m.Programs[id] &&
		slices.ContainsFunc(m.Submissions, func(s students.Student) bool { return s.ID == id && !s.IsAbsent() })
}
