package gradeplan

import (
	"maps"
	"slices"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/students"
	"isrgrade/internal/lists"
)

// A ZeroDoubt is a sign that some zeros for missing work may be wrong. Nothing is to be written while there is one. The
// user overrules it by naming the students in [Choices.Replace].
type ZeroDoubt struct {
	Kind    ZeroDoubtKind
	Section string   // for EmptySection
	Count   int      // the number of students who would get a zero
	Keys    []string // of those whom the user has not named
}

// A ZeroDoubtKind is the kind of a [ZeroDoubt].
type ZeroDoubtKind int

// The kinds of [ZeroDoubt].
const (
	// EmptySection means that nobody in a section has a submission. A download may follow the section that is selected.
	EmptySection ZeroDoubtKind = iota
	// MostOfClass means that most students would get a zero that no status confirms, as they do if late work is graded
	// into an output folder of its own.
	MostOfClass
	// UnknownClassDate means that the zeros are withheld, since the due date of the class may not have passed.
	UnknownClassDate
)

func (p *planner) doubtZeros() []ZeroDoubt {
	all := p.doubtEmptySections()
	isUnconfirmed := func(it Item) bool { return p.getsNewZero(it) && it.Status.Work != NoWork }
	unconfirmed := lists.Filter(p.plan.Items, isUnconfirmed)
	if students.IsMostOfClass(len(unconfirmed), len(p.plan.Items)) {
		all = append(all, newZeroDoubt(MostOfClass, "", unconfirmed))
	}
	withheld := lists.Filter(p.plan.Items, func(it Item) bool {
		return it.Missing != nil && it.Missing.NoZero.Kind == UnknownDue && !it.Status.Due.IsOwn && !it.IsAccepted
	})
	all = append(all, newZeroDoubt(UnknownClassDate, "", withheld))
	return lists.Filter(all, func(doubt ZeroDoubt) bool { return doubt.Keys != nil })
}

func newZeroDoubt(kind ZeroDoubtKind, section string, items []Item) ZeroDoubt {
	doubt := ZeroDoubt{Kind: kind, Section: section, Count: len(items)}
	for _, it := range items {
		if !it.IsReplaced {
			doubt.Keys = append(doubt.Keys, it.Key())
		}
	}
	return doubt
}

// getsNewZero reports whether a student gets a zero for no submission, other than one that a list has had before.
func (p *planner) getsNewZero(it Item) bool {
	return len(it.Results) == 0 && it.Write != nil && (!p.Features.IsOwnList || !it.HadZero())
}

func (p *planner) doubtEmptySections() (all []ZeroDoubt) {
	zeros, hasSubmission := map[string][]Item{}, map[string]bool{}
	hasProgram := func(graded assessment.Assessment) bool { return graded.Program != "" }
	for _, it := range p.plan.Items {
		switch {
		case it.IsWaiting || slices.ContainsFunc(it.Results, hasProgram):
			for _, name := range it.Sections {
				hasSubmission[name] = true
			}
		case p.getsNewZero(it) && it.Section != "":
			zeros[it.Section] = append(zeros[it.Section], it)
		}
	}
	// The download of any one of a student's sections would have the submission.
	isDownloaded := func(name string) bool { return hasSubmission[name] }
	for _, section := range slices.Sorted(maps.Keys(zeros)) {
		if !slices.ContainsFunc(zeros[section][0].Sections, isDownloaded) {
			all = append(all, newZeroDoubt(EmptySection, section, zeros[section]))
		}
	}
	return all
}
