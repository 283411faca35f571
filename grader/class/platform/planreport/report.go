// Package planreport puts a [gradeplan.Plan] into words: the lists that the commands print, and the entries and rows
// that the output folder stores. It does no I/O.
package planreport

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// Terms are the words of the place that a plan's assignment was read from.
type Terms struct {
	Place    string // such as "the sheet"
	Cell     string // what holds one grade there, such as "cell"
	Platform string // the name of the platform, if it refuses some grades
	// Write says how to get a score onto the platform, and WriteZero how to get a zero there.
	Write, WriteZero string
	// Download says how to get the work that only the platform has.
	Download string
	// NoStudent says that a submission matches nobody.
	NoStudent string
	Number    func(result.Points) string
	// HasStatus is set if the statuses are to be stored, so that work without a mark is on time and submitted.
	HasStatus    bool
	IsWebService bool     // otherwise the place is a sheet
	Grades       []string // each grade as the platform shows it, or ""; in the order of the plan's items
}

// A Report describes a plan.
type Report struct {
	Count int // the number of students
	Same  int // the number of those who already had the right points
	// Differences lists every student whose grade is not the final score after the plan, and each submission without a
	// student. Accepted, Excused and Reopened list those with that [gradeplan.Outcome].
	Differences, Accepted, Excused, Reopened []Difference
	// UnknownZeros lists the students whose zero lacks only a fact, which is their Why.
	UnknownZeros []Difference
	// UsedAttempts lists the students whose score is written into a reopened attempt.
	UsedAttempts []Difference
	// LateDeductions lists the students with a [gradeplan.Item.PenaltyWarning], which is their LateDeduction here.
	LateDeductions []Difference
	// MayLoseTwice names the students for whom [gradeplan.Item.MayLoseTwice] is set.
	MayLoseTwice []string
	// Warnings are sentences that the instructor must see, although they change nothing.
	Warnings []string
	// Record is what the output folder is to store.
	Record decision.Sheet
	All    All
}

// A Difference is one line about a student.
type Difference struct {
	Student      string // the name and the id
	Grade, Score string // "" for none
	InPlace      string // what to say in place of an empty Grade, if "nothing" would be false
	Why          string
	Before       string // the grade before it was changed on the platform, or ""

	ID  string // names the student in "isrgrade decide"
	Key string // names the student in --accept and --replace
	// IsUnmatched is set for a submission that matches no student. Mismatch then says why a near match is none.
	IsUnmatched bool
	Mismatch    string

	Hold     attention.Hold
	IsLocked bool
	gradeplan.Remedies
}

// New describes a plan.
func New(plan gradeplan.Plan, terms Terms) Report {
	r := Report{Count: len(plan.Items), All: newAll(plan), Record: record(plan, terms)}
	for _, author := range plan.Doubtful {
		if len(author.Match.Students) == 0 && author.Result.HasScore() {
			r.Differences = append(r.Differences, terms.unmatched(author))
		}
	}
	for at, it := range plan.Items {
		if it.Outcome != gradeplan.LeftOut {
			r.add(it, terms.difference(it, terms.Grades[at]))
		}
	}
	var unmatched []string
	for _, work := range plan.Unmatched {
		unmatched = append(unmatched, work.Author.Program)
	}
	if unmatched != nil {
		const maxNamed = 5
		const text = "the last batch did not see %s, which %s. Run batch on the whole class"
		r.Warnings = []string{fmt.Sprintf(text, textfmt.QuoteFirstFew(unmatched, maxNamed), terms.NoStudent)}
	}
	return r
}

func (r *Report) add(it gradeplan.Item, d Difference) {
	switch it.Outcome {
	case gradeplan.Differs:
		r.Differences = append(r.Differences, d)
	case gradeplan.Accepted:
		r.Accepted = append(r.Accepted, d)
	case gradeplan.Excused:
		r.Excused = append(r.Excused, d)
	case gradeplan.Reopened:
		r.Reopened = append(r.Reopened, d)
	}
	if it.HasScore && it.Outcome != gradeplan.Differs {
		r.Same++
	}
	if it.Write != nil && it.Status.HidesEarlierAttempt {
		r.UsedAttempts = append(r.UsedAttempts, d)
	}
	if it.Missing != nil && it.Missing.NoZero.Kind.LacksFact() && !it.IsAccepted {
		unknown := Difference{Student: d.Student, Key: d.Key, Why: WhyNoZero(it.Status, it.Missing.NoZero.Kind)}
		r.UnknownZeros = append(r.UnknownZeros, unknown)
	}
	if it.MayLoseTwice {
		r.MayLoseTwice = append(r.MayLoseTwice, d.Student)
	}
	if it.PenaltyWarning > 0 {
		d.LateDeduction = it.PenaltyWarning
		r.LateDeductions = append(r.LateDeductions, d)
	}
}

func (t Terms) unmatched(author gradeplan.Author) Difference {
	return Difference{
		Student: students.Person{ID: author.Match.ID, Name: author.Result.Name}.Label(),
		Score:   author.Result.Score().String(), Why: t.NoStudent,
		ID: author.Result.ID, IsUnmatched: true, Mismatch: author.Match.Note,
	}
}

func (t Terms) difference(it gradeplan.Item, shown string) Difference {
	d := Difference{
		Student: Label(it), Grade: shown, Score: t.numbers(it.Scores()), Why: t.whyDifferent(it, shown),
		ID: it.ID(), Key: it.Key(), IsLocked: it.IsLocked, Remedies: it.Difference.Remedies, InPlace: EarlierGrade(it),
	}
	if d.InPlace == "" && it.Status.MayHideGrade {
		d.InPlace = "no visible grade"
	}
	if it.Write != nil {
		d.Grade = t.Number(*it.Write)
	}
	if it.Outcome == gradeplan.Differs {
		d.Hold = attention.Explain(it.Hold)
	}
	if before := it.Difference.Before; before != nil {
		d.Before = t.Number(*before.Points)
		if before.HasOtherMaximum(it.Grade) { // The platform may or may not have converted it.
			d.Before += " of " + t.Number(before.Max)
		}
	}
	return d
}

func (t Terms) numbers(all []result.Points) string {
	var texts []string
	for _, points := range all {
		texts = append(texts, t.Number(points))
	}
	return strings.Join(texts, " or ")
}

// EarlierGrade describes a student's [gradeplan.Status.EarlierGrade], or returns "".
func EarlierGrade(it gradeplan.Item) string {
	if it.Status.EarlierGrade == nil {
		return ""
	}
	return it.Status.EarlierGrade.String() + " (for an earlier attempt)"
}

// HasOpenEntry reports whether a student has a submission, and is on the list "Needs your attention".
func HasOpenEntry(it gradeplan.Item) bool {
	return it.HasFiles() && attention.Questions(it.Record) != nil
}

// Label returns a student's name and id, as the platform has them.
func Label(it gradeplan.Item) string { return person(it).Label() }

func person(it gradeplan.Item) students.Person {
	return students.Person{ID: it.ShownID, Name: it.Ref.Name}
}

// HoldsAnybody reports whether a student is held.
func (r Report) HoldsAnybody() bool {
	return r.HasDifference(func(d Difference) bool { return d.Hold != nil })
}

// HasDifference reports whether one of the Differences matches.
func (r Report) HasDifference(matches func(Difference) bool) bool {
	return slices.ContainsFunc(r.Differences, matches)
}
