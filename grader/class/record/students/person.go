package students

// TextAlone is the note for students who only typed text on the platform's page.
const TextAlone = "handed in text, no file"

// RosterGaps lists the mismatches between a class's submissions and its roster.
type RosterGaps struct {
	Unknown []Person            `json:"unknown"` // submissions that match no student in the roster
	Missing []Person            `json:"missing"` // students of the roster without a submission
	Several []PersonSubmissions `json:"several"` // students of the roster with several submissions
	// Drafts lists the submissions that are marked as not submitted in the roster. This happens only if the
	// roster is a Moodle grading worksheet.
	Drafts []Person `json:"drafts,omitempty"`
	// WithoutZero lists those of Missing to whom "grades fill" would give no zero, as because of an extension.
	WithoutZero []Person `json:"without_zero,omitempty"`
	// Named lists the submissions of Unknown that name students of the roster.
	Named []Naming `json:"named,omitempty"`
}

// A Naming says whose an unmatched submission may be.
type Naming struct {
	Submission string `json:"submission"`
	// IDs has the ids of those students' submissions, or the roster's id of a student without one.
	IDs []string `json:"ids"`
}

// Person identifies a student or a submission. For a submission, Name is the name of the submitter or, for
// a group's submission, the names of the members who are not in the roster.
type Person struct {
	ID   string `json:"id"`
	Name string `json:"name,omitempty"` // "" if unknown
	Note string `json:"note,omitempty"` // what else is known, such as why nothing is graded
}

// PersonSubmissions is a student and the ids of that student's submissions.
type PersonSubmissions struct {
	Person
	Submissions []string `json:"submissions"`
}

// Label returns the person's name, id and note for display in a list.
func (p Person) Label() string {
	label := p.ID
	if p.Name != "" {
		label = p.Name + " (" + p.ID + ")"
	}
	if p.Note != "" {
		label += ": " + p.Note
	}
	return label
}

// IsMostOfClass reports whether so many students lack a submission that only a part of the class may have been graded.
// One or two are no evidence of that.
func IsMostOfClass(missing, all int) bool { return missing > 2 && 2*missing > all }
