// Package result defines the outcome of grading a submission and its JSON form. It also removes the details of hidden cases
// that the flag --show withholds. It runs no program.
package result

import "slices"

// Schema names the format of a Result.
const Schema = "isrgrade/1"

// Result is the outcome of grading one submission. It holds everything that a report prints; reports only format it. It is
// deterministic apart from the time and memory that its cases used.
type Result struct {
	Schema string `json:"schema"`
	Grader string `json:"grader,omitempty"` // version of isrgrade
	ID     string `json:"id,omitempty"`     // the submission's id; set only when grading a class
	Name   string `json:"name,omitempty"`   // the name of the student or of the group's members
	Track  string `json:"track"`            // id of the exercise
	// Edition is that of the built-in cases. It is 0 if other cases have replaced them, or if it is not known.
	Edition int `json:"edition,omitempty"`
	// Dialect names the format of the traces and replies: "handout", "course", or that of a dialect
	// file. DialectFile is the text of that file, and DialectFlag is how the user named it.
	Dialect     string `json:"dialect"`
	DialectFile string `json:"dialect_file,omitempty"`
	DialectFlag string `json:"-"`
	// OtherDialect names another dialect if the program seems to have been written for that one instead.
	OtherDialect string `json:"other_dialect,omitempty"`
	// OtherTrack names another track whose commands the program answers too. One of the Notes or Hints says so.
	OtherTrack string `json:"other_track,omitempty"`
	// Notes are shown before the rest of the report.
	Notes []string `json:"notes,omitempty"`
	// Compile and Run are the commands with which the user runs the program by hand, if known.
	Compile []string `json:"-"`
	Run     []string `json:"-"`
	// SaveInput, if not nil, stores the input of an example. It returns the file's path, or "" if it fails. Outside
	// Windows, the path may begin with ~/ for the home folder.
	SaveInput func(input string) (path string) `json:"-"`
	// Sources lists the source files of a program that is a folder, if known. The paths are relative
	// to the folder, and the main file is first.
	Sources []string `json:"-"`
	// Site is the URL of a web site that can play traces, or "". The caller sets it for reports.
	Site    string `json:"-"`
	Program string `json:"program"`
	// Members are the ids of a group's members. It is empty for a single student.
	Members []string `json:"members,omitempty"`
	// Email is the student's address on the learning platform. Keys lists the student's ids, logins and
	// addresses in the roster. Both are set only when grading a class.
	Email string   `json:"email,omitempty"`
	Keys  []string `json:"keys,omitempty"`
	// LeftOut lists older versions of a file that were not graded. It is set only when grading a class.
	LeftOut []string `json:"left_out,omitempty"`
	// Late is the learning platform's note on a late submission. It does not affect the points.
	Late string `json:"late,omitempty"`
	// Chosen explains which file was graded if there were several candidates. It is also the first hint.
	Chosen string `json:"chosen,omitempty"`
	// OtherPrograms names the candidates that were not graded.
	OtherPrograms []string `json:"other_programs,omitempty"`
	// GradedFile is the main file or project that was graded, by the student's name for it, as
	// in "code.zip/src/leader.c". Results of releases up to 1.1.0 do not have it.
	GradedFile string `json:"graded_file,omitempty"`
	// GradedUpload is the number of the student's upload that holds that file, counting from 1.
	GradedUpload int `json:"graded_upload,omitempty"`
	// FolderSettings is nil unless an isrgrade.yaml was handed in with the program.
	FolderSettings *FolderSettings `json:"folder_settings,omitempty"`
	// Commit is the commit that a cloned repository had checked out. It is set only when grading a class.
	Commit string `json:"commit,omitempty"`
	// Prebuilt reports that the graded program was handed in as an executable.
	Prebuilt bool `json:"prebuilt,omitempty"`
	// Starter reports that the graded program prints what the starter prints, and so shows no work.
	Starter bool `json:"starter,omitempty"`
	// Duplicates has a sentence for each doubt about whether the right files were built, for example because one file was used
	// in place of another that could do the same job. The same sentences appear in Notes.
	Duplicates []string `json:"-"`
	// Doubts lists open questions about which file should be graded, for the instructor to decide.
	Doubts []Doubt `json:"doubts,omitempty"`
	SHA256 string  `json:"sha256"`
	// SourceSHA256 is the hex SHA-256 of the sources without comments and white space. It is set only when
	// grading a class.
	SourceSHA256 string `json:"source_sha256,omitempty"`
	Language     string `json:"language,omitempty"`
	Seed         uint64 `json:"seed"` // the seed of the random cases; 0 if there are none

	Verdict  Verdict `json:"verdict"` // accepted, or the verdict of the first failed case
	Score    Points  `json:"score"`
	MaxScore Points  `json:"max_score"`
	// GradedScore is the score that the program earned before an instructor's override was applied. It is
	// nil without an override. Score is always the final score.
	GradedScore *Points `json:"graded_score,omitempty"`
	// ScoreIfFixed is the score that the program would get without its faults of output, such as a debug print. It is
	// a lower bound, because a case whose replies cannot be read still fails. It is nil if no further case would pass.
	// A report for a student shows it only if the score follows from it.
	ScoreIfFixed *Points `json:"score_if_fixed,omitempty"`
	// VisibleScoreIfFixed is the same for the visible cases alone. No hidden case affects it.
	VisibleScoreIfFixed *Points `json:"-"`
	// NoGainIfFixed reports that the program has faults of output, and is known to fail the same cases without them.
	NoGainIfFixed bool `json:"no_gain_if_fixed,omitempty"`
	// OutputPenalty is the most that faults of output cost, out of 100 points. It is nil if there is no limit.
	OutputPenalty *Points `json:"output_penalty,omitempty"`
	// SoleFault is set if one fault in the rules explains every failed visible case. It too is for the instructor.
	SoleFault *SoleFault `json:"sole_fault,omitempty"`
	// Override is the instructor's note on the override, or a short description if there is no note.
	Override string `json:"override,omitempty"`
	// PointsSet reports that the override sets the score directly, whatever was measured.
	PointsSet bool `json:"points_set,omitempty"`
	// Reviewed reports that the instructor has checked this submission and its measured score.
	Reviewed bool `json:"reviewed,omitempty"`

	Stages []StageResult `json:"stages"`
	// NextStage is the first stage with a failed case, or "".
	NextStage string `json:"next_stage,omitempty"`
	// Step is set if the program is unfinished. A report then describes only the stage to write next.
	Step *Step `json:"next_step,omitempty"`
	// Risks lists reasons for which the online course's own tests may reject the program. It is set only
	// for a program in a course folder.
	Risks    []Risk  `json:"risks,omitempty"`
	Mistakes []Claim `json:"mistakes"`
	// Rules says which rules of the exercise the program keeps and which it breaks. It is set only if the track can check its
	// rules one by one, and the mistakes that are named with certainty do not explain all of the output.
	Rules []Rule `json:"rules,omitempty"`
	// Behavior describes what the program does beyond the named mistakes, if that is known exactly.
	Behavior []Behavior `json:"behavior,omitempty"`
	// Findings are the faults that no other field describes.
	Findings []Finding `json:"findings,omitempty"`
	// TooLarge is set if the program fails once its input exceeds some size (the finding [FaultSize]). It names the failed
	// visible cases that exceed that size.
	TooLarge []string `json:"too_large,omitempty"`
	// LastFindingIsGone reports that the program no longer shows the fault that the previous check reported first, when it is
	// run on the trace of that [FirstFinding].
	LastFindingIsGone bool `json:"-"`
	// Locations are at most three source lines to look at, best first.
	Locations  []Location  `json:"locations,omitempty"`
	Divergence *Divergence `json:"divergence,omitempty"` // the program's first wrong variable
	// SearchNote explains why the search for the faulty source lines (Locations) was partly skipped or ended early.
	SearchNote string `json:"search_note,omitempty"`
	// SearchTimedOut is set if the reason is that its time was used up.
	SearchTimedOut bool `json:"search_timed_out,omitempty"`
	// NotBegun lists the stages that appear to be entirely unimplemented.
	NotBegun []string `json:"not_begun,omitempty"`
	// PrintsTheSame lists other sets of mistake ids with exactly the same output as the named ones.
	PrintsTheSame [][]string `json:"prints_the_same,omitempty"`
	// Likeness lists the ids of the mistakes whose output is closest to the program's without matching it
	// on every trace. The program may make these mistakes and have another fault as well.
	Likeness []string `json:"likeness,omitempty"`
	// Explained is set only if the named mistakes do not reproduce the output of every run.
	Explained *Explained `json:"explained,omitempty"`
	// Crash is set if further runs have examined a crash.
	Crash *Crash `json:"crash,omitempty"`
	// FailsWhen is a condition that holds for every trace on which the program was seen to fail. Failures
	// that the named mistakes explain do not count.
	FailsWhen *Condition `json:"fails_when,omitempty"`
	// Remaining is the residual: it describes the failures that no named mistake explains.
	Remaining *Residual    `json:"remaining,omitempty"`
	Cases     []CaseResult `json:"cases"`
	// OnlyCase is set if a single visible case was selected. It has its input and standard error, even if it passed.
	OnlyCase *Evidence `json:"-"`

	Confinement string `json:"confinement,omitempty"` // the sandbox level that was used
	// Command grades this program again. It is nil if that command is not known.
	Command *CheckCommand `json:"-"`
	// Build is set when the program does not compile.
	Build *Build `json:"build,omitempty"`
	// Leniencies lists, once each, the deviations from the exact format that were accepted.
	Leniencies []string `json:"leniencies,omitempty"`
	// RunRisks lists the reasons, seen in the program's runs, for which the online course's own tests may reject it. Package
	// submission adds them to Risks if the program is in a course folder.
	RunRisks []Risk `json:"-"`
	// PrintsCRLF is set when a visible case had \r\n line ends.
	PrintsCRLF bool `json:"-"`
	// Hints describes, once each, the common I/O errors that were detected.
	Hints HintList `json:"hint_details,omitempty"`
	// Counterexample is the smallest trace found on which the program fails. A program that passes every
	// case has one only if it failed one of the extra traces that are worth no points.
	Counterexample *Counterexample `json:"counterexample,omitempty"`
	// Flaky is set when the program printed different outputs for the same input.
	Flaky *Flaky `json:"flaky,omitempty"`
	// Exam is set when the exam was run.
	Exam *ExamResult `json:"exam,omitempty"`
	// Fingerprint is the hex SHA-256 of the program's normalized output on all cases, in order. It is
	// empty if the program printed nothing.
	Fingerprint string `json:"fingerprint,omitempty"`
	// HiddenCases counts the cases that are graded but not shown.
	HiddenCases int `json:"hidden_cases"`
	// Edited is the outcome of the edited cases, which detect a program that has memorized the answers. It is nil if none were
	// run. It is for the instructor, and no report for a student shows it.
	Edited *EditedCases `json:"edited_cases,omitempty"`
	// DiagnosedVisibleOnly reports that the hints and the diagnosis derive from the visible cases alone.
	DiagnosedVisibleOnly bool `json:"-"`
	// NotRun counts the skipped cases, NotRunBecause is the reason, and NotRunNames names the visible ones.
	NotRun        int      `json:"not_run,omitempty"`
	NotRunBecause string   `json:"not_run_because,omitempty"`
	NotRunNames   []string `json:"-"`
	// IsSelection is set if the user chose to run only some of the cases. NotRun does not count the cases that were not
	// chosen.
	IsSelection bool `json:"-"`
	// EndedByClock is set if the diagnosis reached its time limit before it had used up its budget of runs.
	// Grading the program again may then find more.
	EndedByClock bool `json:"ended_by_clock,omitempty"`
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

// ClassSchema names the format of a Class.
const ClassSchema = "isrgrade-class/1"

// Class is the results of many submissions, in the order of their ids.
type Class struct {
	Schema  string   `json:"schema"`
	Results []Result `json:"results"`
	// Roster lists the mismatches between roster and submissions. It is nil without a roster.
	Roster *RosterGaps `json:"roster,omitempty"`
}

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
