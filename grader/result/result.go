// Package result defines the outcome of grading one program and its JSON form. It also removes the details of hidden
// cases that the flag --show withholds. It runs no program, and knows no student.
package result

import "slices"

// Schema names the format of a Result.
const Schema = "isrgrade/1"

// Result is the outcome of grading one program; reports only format it. It is deterministic apart from the time and
// memory that its cases used.
//
// A field's group says what a student may see of it. [Conceal] always shows the first three groups, and may withhold
// the [Diagnosis]. It has a rule for each field outside the groups, and drops one that has none.
type Result struct {
	Identity
	Grade
	VisibleFindings
	Diagnosis

	Cases []CaseResult `json:"cases"`
	// Flaky is set when the program printed different outputs for the same input.
	Flaky *Flaky `json:"flaky,omitempty"`
	// Fingerprint is the hex SHA-256 of the program's normalized output on all cases, in order. It is
	// empty if the program printed nothing.
	Fingerprint string `json:"fingerprint,omitempty"`
	// Error describes a failure of the grader itself, usually with the verdict judge_error.
	Error string `json:"error,omitempty"`
}

// StageResult is the outcome of one stage.
type StageResult struct {
	ID       string `json:"id"`
	Title    string `json:"title,omitempty"`
	Score    Points `json:"score"`
	MaxScore Points `json:"max_score"`
	Passed   int    `json:"passed"`
	Cases    int    `json:"cases"`
	// NotRun is how many of Cases were skipped. They count as failed.
	NotRun int `json:"not_run,omitempty"`
	// Hidden reports that the stage consists of hidden cases.
	Hidden bool `json:"-"`
}

// CaseResult is one case's outcome. Line, Command, Expected and Actual describe
// the first line of output that differs.
type CaseResult struct {
	Name     string  `json:"name"`
	Stage    string  `json:"stage"`
	Hidden   bool    `json:"hidden,omitempty"`
	Verdict  Verdict `json:"verdict"`
	Score    Points  `json:"score"`
	MaxScore Points  `json:"max_score"`
	// Percent is MaxScore as it was of 100 points. It is set only by [Result.In], for another total.
	Percent Points `json:"max_percent,omitzero"`
	// PassesIfFixed marks a failed case whose points are part of Result.ScoreIfFixed.
	PassesIfFixed bool `json:"passes_if_fixed,omitempty"`
	// Unreadable says why faults of output leave the replies of a failed case in doubt, such as [TooMuchOutput], or is "".
	// It is set only where Result.ScoreIfFixed is computed.
	Unreadable string `json:"unreadable,omitempty"`
	// VariationOf is the name of the visible case that a hidden one repeats with other numbers, or "".
	VariationOf string `json:"variation_of,omitempty"`

	WallMS    int64 `json:"wall_ms"`
	CPUMS     int64 `json:"cpu_ms"`
	PeakRSSKB int64 `json:"peak_rss_kb"`

	Line     int    `json:"line"` // the output line, from 1; 0 if no line differs
	Command  string `json:"command"`
	Expected string `json:"expected"` // "" when the line is extra
	Actual   string `json:"actual"`   // "" when the line is missing
	Field    string `json:"field,omitempty"`
	// Difference describes the first difference in words. It is nil unless the verdict is WrongAnswer. Results of releases up
	// to 1.7.0 do not have it.
	Difference *Difference `json:"difference,omitempty"`
	// Reason describes an abnormal end of the run, with the measured value and the limit.
	Reason string `json:"reason,omitempty"`
	// Evidence holds the details of a failed run. Of the cases that fail with the same verdict and the same wrong output
	// field, normally only the first has it. One hidden case has it too.
	Evidence *Evidence `json:"evidence,omitempty"`
}

// ExamResult is the size and outcome of the exam.
type ExamResult struct {
	States      int  `json:"states"`
	Transitions int  `json:"transitions"`
	Traces      int  `json:"traces"`
	Passed      bool `json:"passed"`
}

// Build describes a failed build.
type Build struct {
	Command string `json:"command"`
	Reason  string `json:"reason"`
	Output  string `json:"output"`
	Note    string `json:"note,omitempty"`
}

// The values of Build.Command for a submission of which nothing could be built.
const (
	FindingProgram = "find the program"
	OpeningUpload  = "open what was handed in"
)

// FailedHiddenCase reports whether the program failed a hidden case.
func (r Result) FailedHiddenCase() bool {
	return slices.ContainsFunc(r.Cases, func(c CaseResult) bool { return c.Hidden && c.Verdict != Accepted })
}

// PassedNothing reports whether the program ran but passed no case and matched no known mistake. Such
// a program may have been written for another track.
func (r *Result) PassedNothing() bool {
	ran := r.Verdict == WrongAnswer || r.Verdict == RunTimeError
	return ran && len(r.Mistakes)+len(r.Behavior) == 0 &&
		!slices.ContainsFunc(r.Cases, func(c CaseResult) bool { return c.Verdict == Accepted })
}

// SearchOutOfTime is how Result.SearchNote begins if the search for the faulty line used up its time.
const SearchOutOfTime = "The search for the line ran out of time"
