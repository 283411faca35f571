package attention

import (
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/review/summary"
)

// Index is the input for the page of a class.
type Index struct {
	Title     string
	Date      string            // date of the grading; "" for none
	Edition   int               // see [result.Identity.Edition]
	Summaries []summary.Summary // in the order of the table
	// Page returns the path of a student's page, relative to the page of the class, or "" if the student
	// has none. If Page is nil, there are no links.
	Page func(summary.Summary) string
	// Topic returns the topic of a mistake or rule, as "isrgrade mistakes" prints it, or else that of the stage, or "".
	// If Topic is nil, the page does not group the faults.
	Topic func(id, stage string) string
	// Roster holds the mismatches between the list of enrolled students and the submissions. It may be
	// nil.
	Roster *students.RosterGaps
	// OtherCases are the ids of the submissions that were graded on a different set of cases than the rest
	// of the class.
	OtherCases []string
	Notices    Notices
}

// Notices holds what the instructor should know about a run, apart from its results.
type Notices struct {
	Warnings        []string          // problems with the cases
	Rescored        []students.Person // submissions whose score changed because the settings did
	UnusedDecisions []students.Person // students with a decision and no submission to apply it to
	Ungraded        []students.Person // submissions without a current result

	Settings          []string                     // warnings about settings that were dropped by accident or not read
	ConfigFile        string                       // the name of the configuration file that was last used; "" if unknown
	InSeveralSections []students.PersonSubmissions // students with different files in several sections of the course
	Decisions         map[string]decision.Decision // the decisions, by id
	Sheets            decision.Sheets              // what the grade sheets have shown
	Members           map[string][]students.Member // the members of each group, by the id of its submission
	Versions          map[string]students.Version  // by the id of a submission
	WithoutResult     []string                     // the ids of the submissions in Ungraded, and of those in other shards
	Entries           []decision.Entry             // entries without a result, such as a conflict of a merge

	AcceptedTrack string // the instructor knows that most programs are for this other exercise

	IsFromMoodle bool // whether the class comes from Moodle's web service, which needs no sheet or download

	Folder  string                    // the folder or archive of submissions
	Refused []decision.Work           // see [decision.Store]
	Shown   map[string]decision.Facts // see [decision.Store]
	Arrived decision.Arrivals
	Earlier map[string][]decision.Version // see [decision.Store.Versions]
	Terms   decision.Terms

	SupersededBy       map[string]string             // by id; see [students.Student]
	SecondRepositories map[string][]students.Student // see [students.SecondRepositories]
}
