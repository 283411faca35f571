package grader

import "slices"

// Schema names the format of a Result.
const Schema = "isrgrade/1"

// Result is all that grading one submission gave. It holds no decision that is
// left to a report, and nothing that differs from run to run but the times and
// the memory of its cases.
type Result struct {
	Schema string `json:"schema"`
	Grader string `json:"grader,omitempty"` // version of isrgrade
	ID     string `json:"id,omitempty"`     // the submission's, in a class
	Name   string `json:"name,omitempty"`   // the student's or the group's members', in a class
	Track  string `json:"track"`            // id of the exercise
	// Dialect names the format of the traces and Replies: "handout", "course", or a file's.
	// DialectFile is then the text of that file, and DialectFlag how the user named it.
	Dialect     string `json:"dialect"`
	DialectFile string `json:"dialect_file,omitempty"`
	DialectFlag string `json:"-"`
	// OtherDialect is set when the program seems to be written in that dialect instead.
	OtherDialect string `json:"other_dialect,omitempty"`
	// Notes are what to know before reading the rest.
	Notes []string `json:"notes,omitempty"`
	// Compile and Run are the commands with which the user runs the program by hand, if known.
	Compile []string `json:"-"`
	Run     []string `json:"-"`
	// Sources are the source files of a program that is a folder, relative to it, the main
	// file first, if known.
	Sources []string `json:"-"`
	// Site is the address of a web site in which traces can be played, set by who writes
	// reports; "" for none.
	Site    string `json:"-"`
	Program string `json:"program"`
	// Members are the ids of a group's members, in a class; none for a single student.
	Members []string `json:"members,omitempty"`
	// Email is the address that the platform tells, and Keys the ids, logins and
	// addresses by which the roster knows the student, in a class.
	Email string   `json:"email,omitempty"`
	Keys  []string `json:"keys,omitempty"`
	// LeftOut are older versions of a file, in a class, which were not graded.
	LeftOut []string `json:"left_out,omitempty"`
	// Late is what the platform says of a submission that came late, in a class; it
	// changes no points.
	Late string `json:"late,omitempty"`
	// Chosen says which file was taken where others could be meant as well; it is the
	// first of the hints, too.
	Chosen string `json:"chosen,omitempty"`
	// GradedFile is the main file or project that was graded, by the student's name for it, as
	// in "code.zip/src/leader.c". Results of releases up to 1.1.0 do not have it.
	GradedFile string `json:"graded_file,omitempty"`
	// GradedUpload says which of the student's uploads holds that file, counting from 1.
	GradedUpload int `json:"graded_upload,omitempty"`
	// Doubts are for the instructor's attention.
	Doubts []Doubt `json:"doubts,omitempty"`
	SHA256 string  `json:"sha256"`
	// SourceSHA256 is the hex SHA-256 of the sources without comments and blanks, in
	// a class: programs that differ in those alone have the same.
	SourceSHA256 string `json:"source_sha256,omitempty"`
	Language     string `json:"language,omitempty"`
	Seed         uint64 `json:"seed"` // of the random cases; 0 when there are none

	Verdict  Verdict `json:"verdict"` // accepted, or that of the first case that is not
	Score    Points  `json:"score"`
	MaxScore Points  `json:"max_score"`
	// GradedScore is the measured score. It is set when the instructor's override applies, and
	// Score is then the final score.
	GradedScore *Points `json:"graded_score,omitempty"`
	// Override is the note of that override, or a short description of it if it has none.
	Override string `json:"override,omitempty"`
	// PointsSet reports that the override gives the score itself, whatever was measured.
	PointsSet bool `json:"points_set,omitempty"`

	Stages []StageResult `json:"stages"`
	// NextStage is the first stage that is not complete yet; "" when all are.
	NextStage string  `json:"next_stage,omitempty"`
	Mistakes  []Claim `json:"mistakes"`
	// Behavior says what the program does beyond the named mistakes, if that is known exactly.
	Behavior []Behavior `json:"behavior,omitempty"`
	// Locations are at most three source lines to look at, best first.
	Locations  []Location  `json:"locations,omitempty"`
	Divergence *Divergence `json:"divergence,omitempty"`
	// SearchNote says why the search for these was skipped in part, or ended early.
	SearchNote string `json:"search_note,omitempty"`
	// NotBegun are the stages of which nothing is written yet, as far as can be seen.
	NotBegun []string `json:"not_begun,omitempty"`
	// PrintsTheSame are other sets of mistakes, by their ids, that print exactly what
	// the certain ones print.
	PrintsTheSame [][]string `json:"prints_the_same,omitempty"`
	// Likeness are ids of mistakes that the program behaves most like, though not on
	// every trace that it was asked on: it may make them beside something else.
	Likeness []string `json:"likeness,omitempty"`
	// Explained is set when the named mistakes do not explain everything.
	Explained *Explained `json:"explained,omitempty"`
	// Remaining is what is known of what no named mistake explains.
	Remaining *Remaining   `json:"remaining,omitempty"`
	Cases     []CaseResult `json:"cases"`

	Confinement string `json:"confinement,omitempty"` // level in force
	Command     string `json:"command,omitempty"`     // how `check` is called again for this program
	// Build is set when the program does not compile.
	Build *Build `json:"build,omitempty"`
	// Leniencies lists what was accepted although it is not exact, once each.
	Leniencies []string `json:"leniencies,omitempty"`
	// PrintsCRLF is set when a visible case had \r\n line ends.
	PrintsCRLF bool `json:"-"`
	// Hints name usual accidents that were seen, once each.
	Hints []string `json:"hints,omitempty"`
	// QuotedError is set if one of the hints quotes the error with which a visible case ended.
	QuotedError *QuotedError `json:"quoted_error,omitempty"`
	// Counterexample is the smallest trace found that shows the fault. An accepted program has
	// one if it failed an unscored trace.
	Counterexample *Counterexample `json:"counterexample,omitempty"`
	// Flaky is set when the program did not answer the same input the same way.
	Flaky *Flaky `json:"flaky,omitempty"`
	// Exam is set when the exam was taken.
	Exam *ExamResult `json:"exam,omitempty"`
	// Fingerprint is the hex SHA-256 over the program's normalised output of all
	// cases, in their order: two programs that print the same have the same one.
	// It is empty when the program did not run.
	Fingerprint string `json:"fingerprint,omitempty"`
	// HiddenCases counts the cases that are graded and not shown.
	HiddenCases int `json:"hidden_cases"`
	// NotRun counts the cases that were left out, and NotRunBecause says why.
	NotRun        int      `json:"not_run,omitempty"`
	NotRunBecause string   `json:"not_run_because,omitempty"`
	NotRunNames   []string `json:"-"`
	// EndedByClock is set when the clock, and not the number of runs, ended the further
	// runs that look for what is wrong: another time more may be found.
	EndedByClock bool `json:"ended_by_clock,omitempty"`
	// Error is our own fault, when the verdict is judge_error.
	Error string `json:"error,omitempty"`
}

// QuotedError is a program's own error message, and the hint that quotes it. A report that shows
// the program's standard error leaves that hint out.
type QuotedError struct {
	Message string `json:"message"`
	Hint    string `json:"hint"`
}

// StageResult sums up a stage.
type StageResult struct {
	ID       string `json:"id"`
	Title    string `json:"title,omitempty"`
	Score    Points `json:"score"`
	MaxScore Points `json:"max_score"`
	Passed   int    `json:"passed"`
	Cases    int    `json:"cases"`
	// NotRun counts those of Cases that were left out: they count as failed.
	NotRun int `json:"not_run,omitempty"`
}

// Claim says that a mistake of the catalogue is behind the wrong answers, and on
// what grounds.
type Claim struct {
	ID    string `json:"id"`
	Title string `json:"title"`
	// Certain: the program prints exactly what a program with the named mistakes
	// prints, in all cases and in all further traces that it was asked, and the claim is not
	// Rivalled. A claim that is neither is likely: the program was asked on traces made for this
	// mistake, and all came out as it prints, but something else goes wrong too.
	Certain bool `json:"certain"`
	// Rivalled: the program prints exactly that, but so does one of Result.PrintsTheSame, which has
	// no more mistakes and lacks this one. Only the source can tell which was written.
	Rivalled bool `json:"rivalled,omitempty"`
	// Explains counts the failed cases in which the mistake shows first, Of all
	// failed cases.
	Explains int `json:"explains"`
	Of       int `json:"of"`
	// Costs are the points of the failed cases in which it shows.
	Costs Points `json:"costs"`
	// Way tells the known ways of writing the mistake apart, from 0.
	Way int `json:"way,omitempty"`
	// NotBegun is the stage that is not written where the rule is missing that this
	// mistake leaves out.
	NotBegun string `json:"not_begun,omitempty"`

	Does       string `json:"does,omitempty"`
	LessonSays string `json:"lesson_says,omitempty"`
	Hint       string `json:"hint,omitempty"`
}

// Exact says that the program prints exactly what one with all named mistakes prints.
func (c Claim) Exact() bool { return c.Certain || c.Rivalled }

// StandsFor says that the claim tells only that one of these stages is not begun. A single
// one is told as a mistake like any other.
func (c *Claim) StandsFor(notBegun []string) bool {
	return len(notBegun) > 1 && slices.Contains(notBegun, c.NotBegun)
}

// Explained counts the cases in which every line is what a program with the named
// mistakes prints.
type Explained struct {
	Cases int `json:"cases"`
	Of    int `json:"of"`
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

	WallMS    int64 `json:"wall_ms"`
	CPUMS     int64 `json:"cpu_ms"`
	PeakRSSKB int64 `json:"peak_rss_kb"`

	Line     int    `json:"line"` // of the output, from 1; 0 when no line differs
	Command  string `json:"command"`
	Expected string `json:"expected"` // "" when the line is one too many
	Actual   string `json:"actual"`   // "" when the line is missing
	Field    string `json:"field,omitempty"`
	// Reason says how the run ended when it did not end well, with the figure
	// and the limit.
	Reason string `json:"reason,omitempty"`
	// Evidence is kept for the first failure of each kind.
	Evidence *Evidence `json:"evidence,omitempty"`
}

// Evidence is what a person needs to understand one failed run.
type Evidence struct {
	Trace     []string `json:"trace"`              // input lines up to the command that differs
	Expected  []string `json:"expected"`           // output lines up to the one that differs
	Actual    []string `json:"actual"`             // as printed, cut only where absurdly long
	Reasoning []string `json:"reasoning"`          // the reference's, for the command that differs
	Stderr    []string `json:"stderr,omitempty"`   // the last lines
	Diff      []string `json:"diff,omitempty"`     // whole output against the Expected: " ", "-", "+" lines
	Replayed  string   `json:"replayed,omitempty"` // arguments of check that run just this case
}

// Counterexample is a small trace on which the program was seen to fail.
type Counterexample struct {
	Trace     string   `json:"trace"` // the whole trace file, with right replies
	Commands  int      `json:"commands"`
	Minimal   string   `json:"minimal"`           // one of the Minimal constants
	Mistake   string   `json:"mistake,omitempty"` // the id of the one of which it is the shortest; "" for none
	Line      int      `json:"line"`              // of the output, from 1
	Command   string   `json:"command"`
	Expected  []string `json:"expected"`
	Actual    []string `json:"actual"`
	Field     string   `json:"field,omitempty"`
	Verdict   Verdict  `json:"verdict"`
	Reasoning []string `json:"reasoning"` // the reference's, a block a command
}

// How small a counterexample is known to be.
const (
	Shortest   = "shortest"    // no shorter trace shows this mistake
	OneMinimal = "one-minimal" // the program passes it without any one of its commands
	Reduced    = "reduced"     // smaller than the failing case, but a still smaller one may fail
)

// Flaky holds two answers of a program to one input.
type Flaky struct {
	Case   string   `json:"case"`
	First  []string `json:"first"`
	Second []string `json:"second"`
}

// ExamResult says what the exam compared.
type ExamResult struct {
	States      int  `json:"states"`
	Transitions int  `json:"transitions"`
	Traces      int  `json:"traces"`
	Passed      bool `json:"passed"`
}

// Build is a failed build, as the compiler told it.
type Build struct {
	Command string `json:"command"`
	Reason  string `json:"reason"`
	Output  string `json:"output"`
	Note    string `json:"note,omitempty"`
}

// ClassSchema names the format of a Class.
const ClassSchema = "isrgrade-class/1"

// Class is the results of many submissions, in the order of their ids.
type Class struct {
	Schema  string   `json:"schema"`
	Results []Result `json:"results"`
	// Roster is what the roster and the submissions do not have in common; nil
	// without a roster.
	Roster *RosterGaps `json:"roster,omitempty"`
}
