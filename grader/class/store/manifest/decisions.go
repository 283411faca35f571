package manifest

import (
	"slices"
	"sync"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
)

// Decisions returns each student's command as a [decision.Decision] for the reports, by student id.
func (m Manifest) Decisions(store decision.Store) map[string]decision.Decision {
	all := map[string]decision.Decision{}
	submitted := students.NewDirectory(m.Submissions)
	known := sync.OnceValue(func() students.Directory { return m.Directory(store) })
	for id, c := range store.Commands {
		set := c.Adjustment.In(m.Total)
		d := decision.Decision{
			Seen: c.Facts, ScoreSeen: c.ScoreSeen, LateSeen: c.LateSeen, Now: store.Shown[id], Does: set.Describe(),
			Points: set.Points, Deduct: set.Deduct, Late: set.Late, Total: m.Total,
			ChosenAt:       store.ChosenAt(id),
			CanUndo:        set.ChangesGrade(),
			ChoosesProgram: set.Program != "",
			Pending:        m.IsPending(id, set.Program),
		}
		if !set.ChangesGrade() {
			d.Does = c.Describe()
		}
		if student, found := submitted.Find(id); !found {
			d.Name = known().Person(id, "").Name
		} else if set.Program != "" && student.Choice == "" {
			d.Does = set.DescribeWithoutProgram()
		}
		all[id] = d
	}
	return all
}

// Terms returns the run's settings on which a final score depends.
func (m Manifest) Terms() decision.Terms { return decision.Terms{Total: m.Total, Rule: m.Late} }

// IsPending reports whether the program that is chosen for a student differs from the choice that this run graded, so
// that another run is needed. An empty program means that isrgrade chooses. IsPending returns false for a student
// without a submission.
func (m Manifest) IsPending(id, program string) bool {
	return program != m.Programs[id] &&
		slices.ContainsFunc(m.Submissions, func(s students.Student) bool { return s.ID == id && !s.IsAbsent() })
}
