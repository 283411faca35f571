package grader

// RosterGaps is what a class and its roster do not have in common.
type RosterGaps struct {
	Unknown []Person            `json:"unknown"` // submissions that the roster does not know
	Missing []Person            `json:"missing"` // students of the roster without a submission
	Several []PersonSubmissions `json:"several"` // students of the roster with several submissions
	// Drafts are the submissions that Moodle's worksheet, as the roster, lists as not submitted.
	Drafts []Person `json:"drafts,omitempty"`
}

// Person is a submission or a student. Of a submission, Name says who handed it in;
// of a group, who of them is unknown.
type Person struct {
	ID   string `json:"id"`
	Name string `json:"name,omitempty"` // "" where nothing tells it
	Note string `json:"note,omitempty"` // what else is known, such as why nothing is graded
}

// PersonSubmissions is a student with the ids of the submissions.
type PersonSubmissions struct {
	Person
	Submissions []string `json:"submissions"`
}

// Label is how a list calls the person.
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
