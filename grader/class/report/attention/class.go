package attention

import (
	"cmp"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// Summary is the part of a result that the page of a class needs. It is small, so that a
// class of many thousands fits in memory.
type Summary struct {
	Track                       string // id of the exercise
	ID, Name, Program, Language string
	Verdict                     result.Verdict
	Score, MaxScore             result.Points
	Stages                      []StageScore
	Mistakes                    []ClaimedMistake
	Behavior                    []result.Behavior // faults that are described but have no name
	Faults                      []ClaimedMistake  // the faults that the student's page shows
	Fingerprint                 string            // hash of the program's output
	SHA256, SourceSHA256        string            // hashes of the submission, and of its code without comments and whitespace
	// Unfinished is the first stage that the student's page calls missing or not working, or the zero value. Its ID is
	// that of the mistake that gives the same output, if there is one.
	Unfinished ClaimedMistake
	// FailsUnscored reports whether the program passes every case, but fails on a further trace that the
	// grader tried and that does not count toward the score.
	FailsUnscored         bool
	Flaky                 bool   // two runs on the same input differed
	OtherTrack            string // why the submission seems to be for another exercise, or ""
	HasOtherSettings      bool   // its isrgrade.yaml differs from the assignment's
	Dialect, OtherDialect string // the input and output format that was graded, and another that the program seems to use
	CPUMS                 int64  // total CPU time of the cases, in milliseconds
	PeakRSSKB             int64  // highest peak memory of any case, in KiB
	HiddenCases           int
	UnscoredHidden        int    // the hidden cases that were run and are worth no points
	HiddenGap             string // a warning that the hidden cases score unlike the visible ones; see [HiddenGap]
	EditedCases           string // a warning that the program fails slightly edited cases; see [wording.EditedCasesText]
	FailedVariations      string // see [FailedVariations]
	Confinement           string // the sandbox level
	Note                  string // remarks for the column "note" of the results
	Cause                 string // why the program scored zero; "" if it did not
	Crashes               string // a warning that a program with some points crashes in most cases
	Hangs                 string // the same for a program that reaches the time limit
	GradedFile            string
	IsUnopened            bool           // what was handed in could not be opened, so no program was seen
	HasOlderTool          bool           // see [result.VisibleFindings.OlderTool]
	Prebuilt              bool           // the program was handed in as an executable
	AlsoTrack             string         // another track whose commands the program answers, or ""
	FirstFinding          string         // the first finding on the student's page, in a few words
	LostToOutput          result.Points  // what faults of output cost: the points of Stages less the measured score
	IfFixed               string         // see [findings.IfFixedText]
	ScoreIfFixed          *result.Points // see [result.Grade.ScoreIfFixed]
	UnreadablePoints      result.Points  // see [result.Result.UnreadablePoints]
	PenaltyShare          result.Points  // see [result.Result.PenaltyShare]
	HasOutputPenalty      bool           // whether it was scored with that setting
	PredatesIfFixed       bool           // see [result.Result.PredatesScoreIfFixed]
	CostlyFault           wording.CostlyFault
	Doubts                []result.Doubt // questions for the instructor, such as which file counts
	GradedScore           *result.Points // the measured score; nil if there is neither a step nor a decision
	Override              string         // the instructor's note on the decision
	PointsSet             bool           // whether the decision sets the score directly
	IsDecided             bool           // whether the instructor has accepted this result, or set points for it
	Starter               bool           // whether the program prints the same output as the starter code

	Late          late.Lateness // as the platform tells it
	IsLateDecided bool          // whether the instructor has set the lateness in place of that
	Steps         assessment.Steps
	ScoreIfLatest *result.Points // see [assessment.Assessment]
}

// ClaimedMistake is a mistake that the diagnosis found in a submission: a [result.Claim] without its
// explanations.
type ClaimedMistake struct {
	ID, Title string // ID is "" for a fault without a name
	Certain   bool   // the report does not call it likely
	// Rule and Stage are the ids of the rule and the stage that the fault belongs to, as far as they are known.
	Rule, Stage string
}

// Index is the input for the page of a class.
type Index struct {
	Title     string
	Date      string    // date of the grading; "" for none
	Edition   int       // see [result.Identity.Edition]
	Summaries []Summary // in the order of the table
	// Page returns the path of a student's page, relative to the page of the class, or "" if the student
	// has none. If Page is nil, there are no links.
	Page func(Summary) string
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

// IsAbsent reports whether the student has no submission, and is in the results only because the instructor set points.
func (s Summary) IsAbsent() bool { return s.Program == "" && s.PointsSet }

// measured returns the score before the instructor's decision.
func (s Summary) measured() result.Points { return *cmp.Or(s.GradedScore, &s.Score) }

// HasScore reports false if the grader has failed, and the instructor has set no points.
func (s Summary) HasScore() bool { return s.Verdict != result.JudgeError || s.PointsSet }
