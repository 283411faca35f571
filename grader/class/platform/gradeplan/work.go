package gradeplan

import (
	"cmp"
	"slices"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
)

// This file gives each piece of work to its students, and notes who may have handed in something that has no result.

func (p *planner) assignWork() {
	for _, graded := range p.class.Results {
		p.assignResult(graded)
	}
	for _, student := range p.class.Ungraded {
		for _, match := range p.Directory.Match(AuthorshipOf(student)) {
			p.exemptFromZero(student.Person(), match, UngradedWork)
			for _, at := range match.Students {
				p.plan.Items[at].IsWaiting = true
				p.plan.Items[at].waitingID = student.ID
			}
		}
	}
	for _, work := range p.class.NewWork {
		p.assignNewWork(work)
	}
	for _, person := range p.class.NoProgram {
		for _, at := range p.exemptPerson(person) {
			p.plan.Items[at].hasNoProgram = true
		}
	}
	for _, person := range p.class.Gone {
		for _, at := range p.exemptPerson(person) {
			p.plan.Items[at].isGone = true
		}
	}
}

func (p *planner) assignResult(graded assessment.Assessment) {
	for _, match := range p.Directory.Match(AuthorshipOfResult(graded)) {
		if len(match.Students) == 0 || match.Note != "" {
			p.plan.Doubtful = append(p.plan.Doubtful, Author{graded, match})
		}
		for _, at := range match.Students {
			p.plan.Items[at].Matched = append(p.plan.Items[at].Matched, graded)
		}
		if hasFiles(graded) {
			p.addOtherWork(match.Likely, decision.NamedBy("", graded.ID))
		}
		p.exemptFromZero(graded.Person(), match, UnmatchedWork)
	}
}

func (p *planner) assignNewWork(work decision.Work) {
	var authors []int
	for _, match := range p.Directory.Match(AuthorshipOf(work.Author)) {
		found := slices.Concat(match.Students, match.Likely)
		authors = append(authors, found...)
		if len(found) > 0 || !work.IsPassedOver {
			p.exemptFromZero(work.Author.Person(), match, UngradedWork)
		}
	}
	p.addOtherWork(authors, work.Entry(""))
	if authors == nil && !work.IsPassedOver {
		p.plan.Unmatched = append(p.plan.Unmatched, work)
	}
}

func (p *planner) addOtherWork(authors []int, entry decision.Entry) {
	for _, at := range authors {
		p.plan.Items[at].OtherWork = append(p.plan.Items[at].OtherWork, entry)
	}
}

// exemptFromZero marks every student whose work the submission of owner may be.
func (p *planner) exemptFromZero(owner students.Person, match Match, kind NoZeroKind) {
	if !p.choices.ZeroMissing && !p.choices.Verify && !p.Features.IsOwnList {
		return
	}
	reason := NoZero{Kind: kind, Submission: owner.ID, Author: students.Person{ID: match.ID, Name: owner.Name}}
	for _, at := range match.Possible {
		p.plan.Items[at].noZero = reason
	}
	if match.MayBeOfGroup {
		reason.Kind = GroupWork
	}
	if match.MayBeOfGroup || match.MayBeAnybodys {
		reason.IsForAll = true
		p.noZeroForAll = reason
	}
}

// exemptPerson marks and returns the students who may be a person who has handed in something other than a program.
func (p *planner) exemptPerson(person students.Person) []int {
	found, isExact := p.Directory.Find(person)
	for _, at := range found {
		it := &p.plan.Items[at]
		it.noZero = cmp.Or(it.noZero, NoZero{Kind: MayBePerson, Submission: person.ID, Author: person})
		if isExact && person.Note != "" {
			it.noZero = NoZero{Kind: IsPerson, Submission: person.ID, Author: person}
		}
	}
	return found
}

// HasFiles reports whether anything of the student was graded. The instructor may have set points even if not.
func (w Work) HasFiles() bool { return slices.ContainsFunc(w.Matched, hasFiles) }

func hasFiles(graded assessment.Assessment) bool { return graded.Program != "" || !graded.PointsSet }
