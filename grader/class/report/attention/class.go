package attention

import (
	"sync"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/review/hold"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/class/store/manifest"
)

// Index is the input for the list, and for the page of a class.
type Index struct {
	hold.ClassFacts // its summaries are in the order of the table
	Title           string
	Date            string // date of the grading; "" for none
	Edition         int    // see [result.Identity.Edition]
	// Page returns the path of a student's page, relative to the page of the class, or "" if the student
	// has none. If Page is nil, there are no links.
	Page func(summary.Summary) string
	// Topic returns the topic of a mistake or rule, as "isrgrade mistakes" prints it, or else that of the stage, or "".
	// If Topic is nil, the page does not group the faults.
	Topic func(id, stage string) string
}

// IndexOf returns the data from which the list "Needs your attention" is computed for a run. The caller must
// add the summaries of the results.
func IndexOf(m manifest.Manifest, store decision.Store, otherCases []string) Index {
	index := Index{ClassFacts: hold.ClassOf(m, store), Title: m.Title, Date: m.Date, Edition: m.Edition}
	index.OtherCases = otherCases
	index.Notices.Settings = SettingsToCheck(m)
	index.Notices.UnusedDecisions = unusedDecisions(m, store)
	return index
}

// unusedDecisions returns the students whose decision changes a grade, but who have no result to apply it to.
func unusedDecisions(m manifest.Manifest, store decision.Store) []students.Person {
	var unused []students.Person
	submitted := students.NewDirectory(m.Submissions)
	known := sync.OnceValue(func() students.Directory { return m.Directory(store) })
	for _, id := range decision.IDs(store.State) {
		if set := store.Commands[id].Adjustment; set.ChangesGrade() && !submitted.Has(id) {
			unused = append(unused, known().Person(id, set.In(m.Total).Describe()+", but there is no submission"))
		}
	}
	return unused
}
