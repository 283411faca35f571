package gradeplan_test

import (
	"cmp"
	"strconv"
	"strings"
	"testing"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/class/review/hold"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/result"
)

const monday, friday = "2 March 2026, 21:00", "6 March 2026, 21:07"

// A situation holds the inputs of one plan. The zero value is the first one for Ann, who has no grade yet. Her only
// submission has 80 of 100 points.
type situation struct {
	// These fields are the user's choices. Those that accept and replace name Ann.
	verify, accept, replace, keep, zeroMissing bool
	replaceAll, scale                          bool

	// These fields are the platform, and what it says about Ann.
	showsLocked, roster, noMax, ownDueDate        bool
	bo                                            *gradeplan.Status   // If set, Bo is in Ann's group.
	directory                                     gradeplan.Directory // By default, all work is Ann's.
	showsWork, ownList                            bool
	step                                          result.Points
	cell, modified, extension                     string
	handedIn, locked, lateOnPlatform, testStudent bool
	reopened                                      bool // A new attempt was opened on Friday.
	earlierGrade                                  bool // The gradebook has the grade of an earlier attempt.
	outdated, changedWork                         bool
	attempts                                      *gradeplan.AttemptRules
	showsEnrollment                               bool
	status                                        func(*gradeplan.Status) // If set, it changes what the other fields give.
	mayHandIn, enforcesMax                        bool
	max                                           result.Points // If set, it replaces the maximum of 100.

	// These fields are what batch has found out about Ann.
	score                                          result.Points           // If set, it replaces her 80 points.
	others, ungradedOthers                         []assessment.Assessment // These are her further submissions.
	newWork                                        []decision.Work
	textNote                                       string // This is the note on her typed text.
	inOtherShard, withoutPoints                    bool
	members                                        []string
	absent, gone, typedText, ungraded, graderFails bool
	pointsSet, noPath, late, held                  bool
	deducted                                       bool // Her program had earned 90 points.

	// These fields are the history.
	base        []string // The grade that was last written comes first, and then the one that it replaced.
	writtenInto string   // This is the version of the attempt into which base[0] was written.

	accepted, lastAccepted                                  *uploaded.Acceptance
	rosterZero                                              bool
	wasFilled, wasReopened, repeated, newerFiles, hadPoints bool
}

// onlyAnn is the directory of a class in which all work is Ann's.
type onlyAnn struct{}

func (onlyAnn) Match(work gradeplan.Authorship) []gradeplan.Match {
	return []gradeplan.Match{{ID: work.ID, Students: []int{0}, Possible: []int{0}}}
}

func (onlyAnn) Find(students.Person) ([]int, bool) { return []int{0}, true }

// answers is a directory that says the same about all work. It knows a person only by a similar name.
type answers struct{ match gradeplan.Match }

func (a answers) Match(gradeplan.Authorship) []gradeplan.Match { return []gradeplan.Match{a.match} }

func (answers) Find(students.Person) ([]int, bool) { return []int{0}, false }

func (s situation) plan(t *testing.T) gradeplan.Plan {
	t.Helper()
	plan, err := s.tryPlan()
	if err != nil {
		t.Fatal(err)
	}
	return plan
}

func (s situation) tryPlan() (gradeplan.Plan, error) {
	a := gradeplan.Assignment{Students: []gradeplan.Recipient{s.ann()}, Directory: onlyAnn{}}
	a.Max = cmp.Or(s.max, result.Hundred)
	if s.noMax {
		a.Max = 0
	}
	if s.bo != nil {
		a.Students = append(a.Students, gradeplan.Recipient{Ref: uploaded.Row{Keys: []string{"6"}}, Status: *s.bo})
		a.Directory = answers{match: gradeplan.Match{Students: []int{0, 1}}}
	}
	if s.directory != nil {
		a.Directory = s.directory
	}
	a.Features = gradeplan.Features{
		ShowsWork: s.showsWork, HidesPenalty: s.showsWork, IsOwnList: s.ownList, EnforcesMax: s.enforcesMax,
		Attempts: s.attempts, ShowsEnrollment: s.showsEnrollment,
		ShowsLockedGrades: s.showsLocked, IsRoster: s.roster,
	}
	history := gradeplan.History{Rows: uploaded.Rows{s.knownRow()}, WasWritten: s.wasFilled}
	history.HadPoints = map[string]bool{"5": s.hadPoints}
	choices := gradeplan.Choices{Verify: s.verify, Keep: s.keep, ZeroMissing: s.zeroMissing, Scale: s.scale}
	if s.accept {
		choices.Accept = []string{"Ann Ash"}
	}
	if s.replace {
		choices.Replace = []string{"Ann Ash"}
	}
	if s.replaceAll {
		choices.Replace = append(choices.Replace, gradeplan.WholeClass)
	}
	return gradeplan.Make(a, s.class(history.Rows), history, choices)
}

// run returns the plan in words.
func (s situation) run(t *testing.T) planreport.Report {
	t.Helper()
	terms := planreport.Terms{Number: result.Points.String, Grades: []string{s.cell, ""}}
	return planreport.New(s.plan(t), terms)
}

// written returns the grade that is written, or "".
func (s situation) written(t *testing.T) string {
	t.Helper()
	if points := s.plan(t).Items[0].Write; points != nil {
		return points.String()
	}
	return ""
}

func (s situation) ann() gradeplan.Recipient {
	ann := gradeplan.Recipient{
		Ref: uploaded.Row{Name: "Ann Ash", Keys: []string{"5"}}, ShownID: "5", Version: s.modified,
		IsLocked: s.locked, IsStaff: s.testStudent, IsOutdated: s.outdated,
	}
	ann.Status = gradeplan.Status{
		IsReopened: s.reopened, HidesEarlierAttempt: s.reopened,
		NeedsGrade: s.cell == "Needs Grading", HasChangedWork: s.changedWork,
	}
	if s.earlierGrade {
		ann.Status.EarlierGrade = new(result.Hundred)
	}
	if s.showsWork {
		ann.Status.Work = gradeplan.NoWork
		ann.Status.Due.State = gradeplan.DuePassed
	}
	if s.handedIn {
		ann.Status.Work = gradeplan.Submitted
	}
	if s.mayHandIn || s.extension != "" {
		isOwn := s.ownDueDate || s.extension != ""
		ann.Status.Due = gradeplan.Due{State: gradeplan.DueAhead, IsOwn: isOwn, HasExtension: s.extension != ""}
	}
	if s.status != nil {
		s.status(&ann.Status)
	}
	if s.lateOnPlatform {
		ann.Status.Late = late.Marked()
	}
	ann.Grade = gradeOf(strings.TrimPrefix(s.cell, "Needs Grading"))
	ann.Grade.Step = s.step
	ann.Grade.Max = cmp.Or(s.max, result.Hundred)
	if s.reopened {
		ann.Version = friday
		ann.Ref.Submission.IsReopened = true
	}
	return ann
}

func (s situation) class(known uploaded.Rows) gradeplan.ClassWork {
	class := gradeplan.ClassWork{Results: s.results(), Ungraded: studentsOf(s.ungradedOthers)}
	class.NewWork = s.newWork
	class.InOtherShards = map[string]bool{"5": s.inOtherShard}
	if s.ungraded {
		class.Ungraded, class.Results = studentsOf(class.Results), nil
	}
	if s.typedText {
		class.NoProgram = []students.Person{{ID: "5", Name: "Ann Ash", Note: s.textNote}}
	}
	if s.gone {
		class.Gone = []students.Person{{ID: "5", Name: "Ann Ash"}}
	}
	index := hold.ClassFacts{Summaries: summary.OfAll(class.Results)}
	index.Notices.Sheets.Rows = known
	for _, student := range class.Ungraded {
		index.Notices.WithoutResult = append(index.Notices.WithoutResult, student.ID)
	}
	if s.held {
		index.Notices.Entries = []decision.Entry{{Kind: decision.KindLostChoice, ID: "5"}}
	}
	class.Observed = index
	return class
}

func (s situation) results() []assessment.Assessment {
	if s.absent {
		return nil
	}
	r := resultOf("5", cmp.Or(s.score, 8000))
	r.PointsSet, r.Members = s.pointsSet, s.members
	if s.withoutPoints {
		r.MaxScore = 0
	}
	if s.graderFails {
		r.Verdict = result.JudgeError
	}
	if !s.noPath {
		r.Program = "ann.c"
	}
	if s.deducted {
		r.Result.Score, r.FinalScore = 9000, new(r.Score())
	}
	if s.late {
		r.Late = late.FromCell("late")
	}
	return append([]assessment.Assessment{r}, s.others...)
}

func (s situation) knownRow() uploaded.Row {
	known := uploaded.Row{Keys: []string{"5"}, IsRepeated: s.repeated, Accepted: s.accepted,
		LastAccepted: s.lastAccepted, HasRosterZero: s.rosterZero}
	known.Submission = uploaded.SubmissionState{IsReopened: s.wasReopened, IsNewer: s.newerFiles}
	for _, cell := range s.base {
		points, isExternal := strings.CutPrefix(cell, "external ")
		points, isOfDraft := strings.CutPrefix(points, "draft ")
		grade := gradeOf(points)
		grade.IsOfDraft = isOfDraft
		grade.IsExternal = isExternal
		known.Base = append(known.Base, grade)
	}
	if s.writtenInto != "" {
		known.Base[0].Attempt = s.writtenInto
	}
	return known
}

func gradeOf(text string) uploaded.Grade {
	if whole, err := strconv.ParseUint(text, 10, 16); err == nil {
		return uploaded.Grade{Points: new(result.Points(100 * whole)), Max: result.Hundred}
	}
	return uploaded.Grade{Text: text, Max: result.Hundred}
}

// acceptance returns the record that a grade was accepted while Ann had the given scores.
func acceptance(cell string, scores ...result.Points) *uploaded.Acceptance {
	return &uploaded.Acceptance{Cell: gradeOf(cell), Scores: scores}
}

func resultOf(id string, score result.Points) assessment.Assessment {
	return assessment.Assessment{ID: id, Grade: result.Grade{Score: score, MaxScore: result.Hundred}}
}

// byEmail returns a further submission of Ann's, which is filed under her address.
func byEmail(score result.Points) []assessment.Assessment {
	return []assessment.Assessment{resultOf("ann@x.org", score)}
}

func studentsOf(results []assessment.Assessment) (all []students.Student) {
	for _, r := range results {
		all = append(all, students.Student{ID: r.ID, Program: r.Program})
	}
	return all
}
