package report

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"path"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// WriteGradescope writes Gradescope's results.json, with one test per case and a total score, which
// overrides the sum of the tests. All output has the format "text", which Gradescope escapes.
//
// Hidden cases get the visibility options.Hidden. Gradescope hides the total from students while any
// test is hidden. Students see the text above the tests immediately, so unless hidden cases are
// visible too, that text is about the visible cases alone; see [resultAboveTests]. Students never see what
// Gradescope's script run_autograder prints.
func WriteGradescope(w io.Writer, r result.Result, options GradescopeOptions) error {
	withoutFolder := withoutFolderOf(r)
	shown := func(text string) string { return textfmt.VisibleLines(withoutFolder(text)) }
	top := textfmt.MapStrings(resultAboveTests(r, options), shown)
	r, options = textfmt.MapStrings(result.Conceal(r, options.Show), shown), textfmt.MapStrings(options, shown)
	used := wording.UsageOf(top.Cases)
	return writeGradescope(w, gradescope{
		Score:         cmp.Or(options.FinalScore, &r.Score),
		Output:        wording.JoinWith("\n\n", options.ScoreNote, gradescopeOutput(top, r.MaxScore)),
		ExecutionTime: json.Number(seconds(used.WallMS)),
		Tests:         slices.Concat(gradescopeTests(r, options), penaltyTest(r, options.Hidden)),
	})
}

// resultAboveTests returns the result from which the text above Gradescope's list of tests is written. Students see that text
// immediately. Unless options.Hidden makes the hidden cases visible, they are therefore left out of the verdict, the points
// and the counts. If the diagnosis also drew on hidden cases, the result is concealed at least as strictly as by
// [result.ShowHint], and no longer says how many failed cases each mistake explains.
func resultAboveTests(r result.Result, options GradescopeOptions) result.Result {
	if options.Hidden == gradescopeVisible {
		return result.Conceal(r, options.Show)
	}
	if r.DiagnosedVisibleOnly || r.HiddenCases == 0 {
		return result.WithoutHiddenCases(r)
	}
	show := result.ShowHint
	if options.Show == result.ShowNone {
		show = result.ShowNone
	}
	r = result.WithoutHiddenCases(result.Conceal(r, show))
	r.Mistakes = slices.Clone(r.Mistakes)
	for i := range r.Mistakes {
		r.Mistakes[i].Explains, r.Mistakes[i].Of = 0, 0
	}
	return r
}

// WriteGradescopeFault writes results.json after the grader itself has failed. The file has a message
// for the student, and the cause of the failure, which only the instructor sees. Gradescope requires a
// score, so the score is 0 and the message explains that it is a placeholder.
func WriteGradescopeFault(w io.Writer, fault string) error {
	test := textTest("the grader failed", "1", "grader")
	test.Status, test.Visibility, test.Output = "failed", "hidden", textfmt.VisibleLines(fault)
	return writeGradescope(w, gradescope{
		Score:         new(result.Points),
		Output:        "The grader failed, not your program. The score of 0 is a placeholder. Tell your instructor, who can see the cause and run it again.\n",
		ExecutionTime: "0", Tests: []gradescopeTest{test},
	})
}

// GradescopeOptions control what students see of hidden cases, and when.
type GradescopeOptions struct {
	Options
	Show result.Show // how much of a hidden case is revealed; see [result.Conceal]
	// Hidden is Gradescope's visibility setting for hidden cases: hidden,
	// after_due_date, after_published or visible.
	Hidden string
	// FinalScore, if set, takes the place of the measured score. ScoreNote says why, and comes first.
	FinalScore *result.Points
	ScoreNote  string
}

const gradescopeVisible = "visible"

func writeGradescope(w io.Writer, document gradescope) error {
	document.OutputFormat, document.TestOutputFormat, document.TestNameFormat = "text", "text", "text"
	document.Visibility, document.StdoutVisibility = gradescopeVisible, "hidden"
	return writeDocument(w, "results for Gradescope", document)
}

// gradescope is the schema of results.json.
type gradescope struct {
	Score            *result.Points   `json:"score,omitempty"`
	ExecutionTime    json.Number      `json:"execution_time"` // seconds
	Output           string           `json:"output"`
	OutputFormat     string           `json:"output_format"`
	TestOutputFormat string           `json:"test_output_format"`
	TestNameFormat   string           `json:"test_name_format"`
	Visibility       string           `json:"visibility"`
	StdoutVisibility string           `json:"stdout_visibility"`
	Tests            []gradescopeTest `json:"tests"`
}

type gradescopeTest struct {
	Score        *result.Points `json:"score,omitempty"`
	MaxScore     *result.Points `json:"max_score,omitempty"`
	Status       string         `json:"status"` // passed or failed
	Name         string         `json:"name"`
	NameFormat   string         `json:"name_format"`
	Number       string         `json:"number"`
	Output       string         `json:"output"`
	OutputFormat string         `json:"output_format"`
	Tags         []string       `json:"tags"`
	Visibility   string         `json:"visibility"`
}

// gradescopeTests returns one test per case, numbered "2.3" for the third case of the second stage. A
// stage in which no case was run becomes a single test, and so do the hidden cases that were not run.
func gradescopeTests(result result.Result, options GradescopeOptions) []gradescopeTest {
	tests := []gradescopeTest{}
	for i, stage := range result.Stages {
		number := 0
		for _, c := range result.Cases {
			if c.Stage == stage.ID {
				number++
				test := gradescopeCase(result, c, strconv.Itoa(i+1)+"."+strconv.Itoa(number), options.Options)
				if c.Hidden {
					test.Visibility = options.Hidden
				}
				tests = append(tests, test)
			}
		}
		// Add one test for the stage if none of its cases was run. Do the same for a hidden stage in which some cases were
		// not run, because the text above the tests mentions only the visible cases that were not run.
		if number == 0 || stage.Hidden && stage.NotRun > 0 {
			test := gradescopeNotRun(result, stage, strconv.Itoa(i+1))
			if stage.Hidden {
				test.Visibility = options.Hidden
			}
			tests = append(tests, test)
		}
	}
	return tests
}

func gradescopeCase(r result.Result, c result.CaseResult, number string, options Options) gradescopeTest {
	test := textTest(textfmt.Visible(wording.CaseName(c)), number, c.Stage)
	test.Score, test.MaxScore = &c.Score, &c.MaxScore
	if c.Verdict == result.Accepted {
		return test
	}
	test.Status = "failed"
	lines := slices.Concat(failureLines(r, c, options), hiddenCaseLines(c))
	test.Output = wording.FailureTitle(c) + "\n" + strings.Join(lines, "\n")
	return test
}

// hiddenCaseLines returns the input of a failed hidden case and the reference's explanation of the right answer, unless they
// have been concealed. They are printed for hidden cases only, because a student can run a visible case with check to see
// them.
func hiddenCaseLines(c result.CaseResult) []string {
	if !c.Hidden || c.Evidence == nil {
		return nil
	}
	return slices.Concat(section("trace:", slices.Concat(c.Evidence.Trace, c.Evidence.Rest)), section("explanation:", c.Evidence.Reasoning))
}

// section returns a heading and its indented lines, or nothing if there are no lines.
func section(heading string, lines []string) []string {
	if len(lines) == 0 {
		return nil
	}
	return []string{"", heading, "    " + strings.Join(lines, "\n    ")}
}

// gradescopeNotRun returns the test that stands for the cases of a stage that were not run.
func gradescopeNotRun(r result.Result, stage result.StageResult, number string) gradescopeTest {
	score, maxScore := stage.Score, stage.MaxScore
	for _, c := range r.Cases {
		if c.Stage == stage.ID {
			score, maxScore = score-c.Score, maxScore-c.MaxScore
		}
	}
	test := textTest(wording.StageName(stage), number, stage.ID)
	test.Score, test.MaxScore = &score, &maxScore
	if score < maxScore {
		test.Status, test.Output = "failed", "No case of this stage was run."
	}
	if stage.Hidden && stage.NotRun > 0 {
		r.NotRun = stage.NotRun
		test.Status, test.Output = "failed", wording.NotRunText(r)
	}
	return test
}

func textTest(name, number, stage string) gradescopeTest {
	return gradescopeTest{
		Name: name, Number: number, Status: "passed", Tags: []string{stage},
		NameFormat: "text", OutputFormat: "text", Visibility: gradescopeVisible,
	}
}

// gradescopeOutput returns the text above the tests: score, diagnosis and counterexample. The argument
// total is the maximum score of all cases, including the hidden ones.
func gradescopeOutput(result result.Result, total result.Points) string {
	unit := " points"
	if result.MaxScore < total {
		unit = " points without the hidden cases"
	}
	parts := []string{fmt.Sprintf("%s: %s of %s", wording.VerdictText(result.Verdict), result.Score, result.MaxScore) + unit}
	parts = append(parts, nextStageText(result))
	if result.Build != nil {
		problem := wording.BuildProblem(result.Build) + ": " + result.Build.Reason
		parts = append(parts, problem+"\n"+strings.TrimRight(buildText(result.Build), "\n"))
	}
	for _, d := range diagnoses(result) {
		parts = append(parts, joinLines(d.summary, d.details, d.example))
	}
	result.Build = nil // the failed build is already in parts, so keep findings.Note from repeating it
	parts = append(parts, smallestTraceText(result), findings.Note(result), wording.HiddenText(result),
		editionText(result), wording.ConfinementText(result))
	return strings.Join(wording.NonEmpty(parts...), "\n\n") + "\n"
}

// nextStageText names the stage to work on, or returns "". That is unknown for a fault without a name: a value that one
// rule stores wrongly may affect the output only through a rule of a later stage.
func nextStageText(r result.Result) string {
	all := findings.List(r)
	isUnnamed := func(f findings.Finding) bool { return f.Is(findings.Behavior, findings.Rule, findings.Unexplained) }
	if len(all) > 0 && isUnnamed(all[0]) && !r.IsUnfinished() {
		return ""
	}
	for _, stage := range r.Stages {
		if stage.ID == r.NextStage && stage.Cases > 0 {
			return fmt.Sprintf("next stage: %s (%d of %s passed)", wording.StageName(stage), stage.Passed, textfmt.Plural(stage.Cases, "case", "cases"))
		}
	}
	return ""
}

// smallestTraceText formats the first small trace that belongs to no diagnosis, or returns "".
func smallestTraceText(r result.Result) (text string) {
	for _, f := range findings.OfKind(findings.List(r), findings.NextStage, findings.Crash, findings.Unexplained) {
		text = cmp.Or(text, exampleText(f.Example, "goes wrong"))
	}
	return text
}

// InstructorNotes returns sentences about a result that its student should not see. They are no tests, because Gradescope
// shows no total to a student who has a hidden test.
func InstructorNotes(r result.Result) (notes []string) {
	if text := wording.EditedCasesText(r); text != "" {
		notes = append(notes, "edited cases: the program "+text+". This costs no points, so read the program.")
	}
	if text := r.ForOtherTrack(); text != "" {
		notes = append(notes, "another exercise: the submission's "+text+".")
	}
	if text := cmp.Or(findings.IfFixedText(r), findings.CostlyFaultOf(r).Evidence); text != "" {
		notes = append(notes, "the cost of one fault: the program gets "+text+".")
	}
	if r.ScoreIfFixed != nil {
		notes = append(notes, "score_if_fixed: "+r.ScoreIfFixed.String())
	}
	return textfmt.MapStrings(notes, textfmt.Visible)
}

// penaltyTest returns a test with the points that the output penalty restores, so that the tests add up to the total.
// Students see it when they see the hidden cases.
func penaltyTest(r result.Result, hidden string) []gradescopeTest {
	restored := r.RestoredPoints()
	if restored == 0 {
		return nil
	}
	test := textTest("faults of output", strconv.Itoa(len(r.Stages)+4), result.OutputPenaltyKey)
	test.Score, test.MaxScore = &restored, new(result.Points)
	test.Output = wording.PenaltyText(r)
	if r.HiddenCases > 0 {
		test.Visibility = hidden
	}
	return []gradescopeTest{test}
}

// withoutFolderOf returns a function that removes the program's folder from a text. A path on the platform's machine
// means nothing to a student.
func withoutFolderOf(r result.Result) func(string) string {
	folder := path.Dir(r.Program)
	if len(folder) <= 1 { // such as "." or "/"
		return func(text string) string { return text }
	}
	return strings.NewReplacer(folder+"/", "").Replace
}
