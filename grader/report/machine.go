package report

import (
	"io"
	"iter"

	"isrgrade/cases/gen"
	"isrgrade/grader/report/internal/interchange"
	"isrgrade/grader/result"
)

// WriteJSON writes a result as indented JSON.
func WriteJSON(w io.Writer, r result.Result) error { return result.WriteJSON(w, r) }

// WriteCSV writes a gradebook with one row per result and one column for each id in stages. It returns
// an error if a result has a stage that is not in that list.
func WriteCSV(w io.Writer, stages []string, results iter.Seq2[result.Result, error]) error {
	return interchange.WriteCSV(w, stages, results)
}

// WriteJUnit writes a result as JUnit XML, with one test suite per stage.
func WriteJUnit(w io.Writer, result result.Result) error { return interchange.WriteJUnit(w, result) }

// WriteClassJUnit streams a class as JUnit XML, with one test suite per submission. If the iterator yields
// an error, WriteClassJUnit returns it and leaves the document unfinished.
func WriteClassJUnit(w io.Writer, results iter.Seq2[result.Result, error]) error {
	return interchange.WriteClassJUnit(w, results)
}

// WriteTAP writes a result in version 14 of the Test Anything Protocol.
func WriteTAP(w io.Writer, result result.Result) error { return interchange.WriteTAP(w, result, 14) }

// WriteTAP13 is like WriteTAP, but declares version 13, which Perl's test runner "prove" needs before
// its release 3.48.
func WriteTAP13(w io.Writer, result result.Result) error { return interchange.WriteTAP(w, result, 13) }

// WriteSARIF writes a result as SARIF 2.1.0, for code scanning and editors.
func WriteSARIF(w io.Writer, result result.Result) error { return interchange.WriteSARIF(w, result) }

// WriteLines writes each problem of the program as "file:line: message", as compilers do.
func WriteLines(w io.Writer, result result.Result) error { return interchange.WriteLines(w, result) }

// WriteGitHub writes a result as the log of a GitHub Actions step. Workflow commands are disabled in the
// part of the log that quotes the program's output, and printing the token enables them again. The token
// must be unguessable, or a program could print it and inject commands.
func WriteGitHub(w io.Writer, result result.Result, token string) error {
	return interchange.WriteGitHub(w, result, token)
}

// WriteGitHubSummary writes a result for the file named by GITHUB_STEP_SUMMARY.
func WriteGitHubSummary(w io.Writer, result result.Result) error {
	return interchange.WriteGitHubSummary(w, result)
}

// WriteGitHubOutputs writes the step outputs "points", "max-points" and "result", in the format of the
// file named by GITHUB_OUTPUT.
func WriteGitHubOutputs(w io.Writer, result result.Result) error {
	return interchange.WriteGitHubOutputs(w, result)
}

// GradescopeOptions control what students see of hidden cases, and when.
type GradescopeOptions = interchange.GradescopeOptions

// WriteGradescope writes Gradescope's results.json.
func WriteGradescope(w io.Writer, result result.Result, options GradescopeOptions) error {
	return interchange.WriteGradescope(w, result, options)
}

// InstructorNotes returns sentences about a result for the autograder's own output, which students do not see.
func InstructorNotes(r result.Result) []string { return interchange.InstructorNotes(r) }

// WriteGradescopeFault writes Gradescope's results.json after the grader itself has failed. The argument
// fault describes the failure, and only the instructor sees it.
func WriteGradescopeFault(w io.Writer, fault string) error {
	return interchange.WriteGradescopeFault(w, fault)
}

// Classroom50Submission identifies a submission to Classroom 50.
type Classroom50Submission = interchange.Classroom50Submission

// WriteClassroom50 writes Classroom 50's result.json, with scores in hundredths of a
// point.
func WriteClassroom50(w io.Writer, result result.Result, submission Classroom50Submission) error {
	return interchange.WriteClassroom50(w, result, submission)
}

// WriteMatrixCSV writes one row per mistake and one column per case, with 1 where the case
// exposes the mistake.
func WriteMatrixCSV(w io.Writer, table gen.Table) error { return interchange.WriteMatrixCSV(w, table) }

// WriteMatrixJSON writes the cases that expose each mistake, the mistakes that no case exposes, and the pairs of
// mistakes that no case tells apart.
func WriteMatrixJSON(w io.Writer, table gen.Table) error {
	return interchange.WriteMatrixJSON(w, table)
}
