package result

// Identity is the part of a [Result] that identifies the program and its build. None of it depends on a hidden case.
type Identity struct {
	Schema string `json:"schema"`
	Grader string `json:"grader,omitempty"` // version of isrgrade
	Track  string `json:"track"`            // id of the exercise
	// Edition is that of the built-in cases. It is 0 if other cases have replaced them, or if it is not known.
	Edition int `json:"edition,omitempty"`
	// Dialect names the format of the traces and replies: "handout", "course", or that of a dialect
	// file. DialectFile is the text of that file.
	Dialect     string `json:"dialect"`
	DialectFile string `json:"dialect_file,omitempty"`
	// Compile and Run are the commands with which the user runs the program by hand, if known.
	Compile []string `json:"-"`
	Run     []string `json:"-"`
	// ByHand is the same for a program that was handed in, or nil. Its commands are run in the program's folder.
	ByHand *ShellCommands `json:"by_hand,omitempty"`
	// Sources lists the source files of a program that is a folder, if known. The paths are relative
	// to the folder, and the main file is first.
	Sources []string `json:"-"`
	Program string   `json:"program"`
	// Chosen explains which file was graded if there were several candidates. It is also the first hint.
	Chosen string `json:"chosen,omitempty"`
	// OtherPrograms names the candidates that were not graded.
	OtherPrograms []string `json:"other_programs,omitempty"`
	// GradedFile is the main file or project that was graded, by the student's name for it, as
	// in "code.zip/src/leader.c". It may be "".
	GradedFile string `json:"graded_file,omitempty"`
	// GradedUpload is the number of the student's upload that holds that file, counting from 1.
	GradedUpload int `json:"graded_upload,omitempty"`
	// FolderSettings is nil unless an isrgrade.yaml was handed in with the program.
	FolderSettings *FolderSettings `json:"folder_settings,omitempty"`
	// Prebuilt reports that the graded program was handed in as an executable.
	Prebuilt bool `json:"prebuilt,omitempty"`
	// Duplicates has a sentence for each doubt about whether the right files were built, for example because one file
	// was used in place of another that could do the same job. The same sentences appear in Notes.
	Duplicates []string `json:"-"`
	SHA256     string   `json:"sha256"`
	// SourceSHA256 is the hex SHA-256 of the sources without comments and white space. It is set only when
	// grading a class.
	SourceSHA256 string `json:"source_sha256,omitempty"`
	Language     string `json:"language,omitempty"`
	Seed         uint64 `json:"seed"`                  // the seed of the random cases; 0 if there are none
	Confinement  string `json:"confinement,omitempty"` // the sandbox level that was used
	// Build is set when the program does not compile.
	Build *Build `json:"build,omitempty"`
}

// ShellCommands build and run a program without isrgrade. Their words are not quoted.
type ShellCommands struct {
	Build []string `json:"build,omitempty"`
	Run   []string `json:"run"`
}

// Grade is the part of a [Result] with the points, the counts and the notes for the instructor. Every level of [Show]
// has it.
type Grade struct {
	// ChoiceDoubts says why another program of the submission should perhaps have been graded.
	ChoiceDoubts []Doubt `json:"doubts,omitempty"`
	Verdict      Verdict `json:"verdict"` // accepted, or the verdict of the first failed case
	Score        Points  `json:"score"`
	MaxScore     Points  `json:"max_score"`
	// ScoreIfFixed is the score that the program would get without its faults of output, such as a debug print. It is
	// a lower bound, because a case whose replies cannot be read still fails. It is nil if no further case would pass.
	// A report for a student shows it only if the score follows from it.
	ScoreIfFixed *Points `json:"score_if_fixed,omitempty"`
	// VisibleScoreIfFixed is the same for the visible cases alone. No hidden case affects it.
	VisibleScoreIfFixed *Points `json:"-"`
	// ConvertedStagesIfFixed is set by [Result.In], and read by [Result.StagesIfFixed]. The converted cases would not
	// give these points, because each is rounded.
	ConvertedStagesIfFixed []StageResult `json:"-"`
	// NoGainIfFixed reports that the program has faults of output, and is known to fail the same cases without them.
	NoGainIfFixed bool `json:"no_gain_if_fixed,omitempty"`
	// OutputPenalty is the most that faults of output cost, as a percentage. It is nil if there is no limit.
	OutputPenalty *Points `json:"output_penalty,omitempty"`
	// SoleFault is set if one fault in the rules explains every failed visible case. It too is for the instructor.
	SoleFault *SoleFault    `json:"sole_fault,omitempty"`
	Stages    []StageResult `json:"stages"`
	// NextStage is the first stage with a failed case, or "".
	NextStage string `json:"next_stage,omitempty"`
	// Exam is set when the exam was run.
	Exam *ExamResult `json:"exam,omitempty"`
	// HiddenCases counts the cases that are graded but not shown.
	HiddenCases int `json:"hidden_cases"`
	// Edited is the outcome of the edited cases, which detect a program that has memorized the answers. It is nil if
	// none were run. It is for the instructor, and no report for a student shows it.
	Edited *EditedCases `json:"edited_cases,omitempty"`
	// NotRun counts the skipped cases, and NotRunBecause is the reason.
	NotRun        int    `json:"not_run,omitempty"`
	NotRunBecause string `json:"not_run_because,omitempty"`
	// IsSelection is set if the user chose to run only some of the cases. NotRun does not count the cases that were not
	// chosen.
	IsSelection bool `json:"-"`
}

// VisibleFindings is the part of a [Result] with the findings that quote no hidden case and name no mistake.
type VisibleFindings struct {
	// OtherDialect names another dialect if the program seems to have been written for that one instead.
	OtherDialect string `json:"other_dialect,omitempty"`
	// OtherTrack names another track whose commands the program answers too. One of the Notes or Hints says so.
	OtherTrack string `json:"other_track,omitempty"`
	// Notes are shown before the rest of the report.
	Notes []string `json:"notes,omitempty"`
	// OlderTool reports that the program does not build or start, with a tool that is older than the exercise is
	// written for. One of the Notes names the tool.
	OlderTool bool `json:"older_tool,omitempty"`
	// Starter reports that the graded program prints what the starter prints, and so shows no work.
	Starter bool `json:"starter,omitempty"`
	// Risks lists reasons for which the online course's own tests may reject the program. It is set only
	// for a program in a course folder.
	Risks []Risk `json:"risks,omitempty"`
	// LastFindingIsGone reports that the program no longer shows the fault that the previous check reported first, when
	// it is run on the trace of that [FirstFinding].
	LastFindingIsGone bool `json:"-"`
	// Locations are at most three source lines to look at, best first.
	Locations []Location `json:"locations,omitempty"`
	// SearchNote explains why the search for the faulty source lines (Locations) was partly skipped or ended early.
	SearchNote string `json:"search_note,omitempty"`
	// SearchTimedOut is set if the reason is that its time was used up.
	SearchTimedOut bool `json:"search_timed_out,omitempty"`
	// OnlyCase is set if a single visible case was selected. It has its input and standard error, even if it passed.
	OnlyCase *Evidence `json:"-"`
	// Leniencies lists, once each, the deviations from the exact format that were accepted.
	Leniencies []string `json:"leniencies,omitempty"`
	// RunRisks lists the reasons, seen in the program's runs, for which the online course's own tests may reject it.
	// Package submission adds them to Risks if the program is in a course folder.
	RunRisks []Risk `json:"-"`
	// DiagnosedVisibleOnly reports that the hints and the diagnosis derive from the visible cases alone.
	DiagnosedVisibleOnly bool `json:"-"`
}

// Diagnosis is the part of a [Result] with the findings that may derive from a hidden case.
type Diagnosis struct {
	// Step is set if the program is unfinished. A report then describes only the stage to write next.
	Step     *Step   `json:"next_step,omitempty"`
	Mistakes []Claim `json:"mistakes"`
	// Rules says which rules of the exercise the program keeps and which it breaks. It is set only if the track can
	// check its rules one by one, and the mistakes that are named with certainty do not explain all of the output.
	Rules []Rule `json:"rules,omitempty"`
	// Behavior describes what the program does beyond the named mistakes, if that is known exactly.
	Behavior []Behavior `json:"behavior,omitempty"`
	// Findings are the faults that no other field describes.
	Findings []Finding `json:"findings,omitempty"`
	// TooLarge is set if the program fails once its input exceeds some size (the finding [FaultSize]). It names the
	// failed visible cases that exceed that size.
	TooLarge []string `json:"too_large,omitempty"`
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
	// FailsWhen is set if the size of the input explains every failure.
	FailsWhen *Condition `json:"fails_when,omitempty"`
	// Remaining is the residual: it describes the failures that no named mistake explains.
	Remaining *Residual `json:"remaining,omitempty"`
	// Hints describes, once each, the common I/O errors that were detected.
	Hints HintList `json:"hint_details,omitempty"`
	// Counterexample is the smallest trace found on which the program fails. A program that passes every
	// case has one only if it failed one of the extra traces that are worth no points.
	Counterexample *Counterexample `json:"counterexample,omitempty"`
	// EndedByClock is set if the diagnosis reached its time limit before it had used up its budget of runs.
	// Grading the program again may then find more.
	EndedByClock bool `json:"ended_by_clock,omitempty"`
}
