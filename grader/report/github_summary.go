package report

import (
	_ "embed"
	"fmt"
	"html/template"
	"io"
	"strings"
	"sync"

	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// maxSummaryFailures and maxSummaryLine keep the summary below GitHub's limit of 1 MiB per
// step.
const (
	maxSummaryFailures = 20
	maxSummaryLine     = 2000 // bytes
)

//go:embed summary.md
var summaryText string

var summaryTemplate = sync.OnceValue(func() *template.Template {
	return template.Must(template.New("summary").Parse(summaryText))
})

// WriteGitHubSummary writes the Markdown summary of a GitHub Actions step. To keep a submission from
// injecting markup, the summary is a single HTML block in which html/template escapes every value. The
// block has no blank lines, because GitHub would resume parsing Markdown after one.
func WriteGitHubSummary(w io.Writer, result result.Result, options Options) error {
	var text strings.Builder
	summary := newSummary(textfmt.MapStrings(result, summaryLine), textfmt.MapStrings(options, summaryLine))
	if err := summaryTemplate().Execute(&text, summary); err != nil {
		return fmt.Errorf("write the GitHub summary: %w", err)
	}
	return writeOutput(w, "the GitHub summary", withoutBlankLines(text.String()))
}

func summaryLine(text string) string { return wording.Clip(textfmt.VisibleLines(text), maxSummaryLine) }

// gitHubSummary is the data for summary.md.
type gitHubSummary struct {
	Name, Verdict string
	Exercise      string
	Result        result.Result
	Stages        []result.StageResult
	Notes         []string
	Claims        []gitHubClaim // the named mistakes
	Behavior      []string      // the faults that are described but have no name
	Build         string        // the output of a failed build
	Failures      []gitHubFailure
	MoreFailures  int
}

type gitHubClaim struct {
	findings.Finding
	Certainty, ExplainedCases, ExampleText string
}

type gitHubFailure struct{ Name, Title, Text string }

func newSummary(result result.Result, options Options) gitHubSummary {
	summary := gitHubSummary{Name: result.Program, Verdict: wording.VerdictText(result.Verdict), Exercise: wording.Exercise(result), Result: result}
	withoutBuild := result
	withoutBuild.Build = nil // a failed build has its own section in the summary, so keep it out of the notes
	stages, note := wording.ShownStages(result)
	summary.Stages = stages
	summary.Notes = append(wording.NonEmpty(note), runNotes(withoutBuild)...)
	for _, d := range diagnoses(result) {
		if d.Kind == findings.Mistake {
			claim := gitHubClaim{d.Finding, certaintyOf(d.Finding), explainedCases(result, d.Finding), d.example}
			summary.Claims = append(summary.Claims, claim)
		} else {
			summary.Behavior = append(summary.Behavior, joinLines(d.summary, d.details))
		}
	}
	if result.Build != nil {
		summary.Build = joinLines(result.Build.Reason, buildText(result.Build))
	}
	failed := wording.FailedCases(result)
	for _, c := range failed[:min(len(failed), maxSummaryFailures)] {
		text := strings.Join(failureLines(result, c, options), "\n")
		summary.Failures = append(summary.Failures, gitHubFailure{wording.CaseName(c), wording.FailureTitle(c), text})
	}
	summary.MoreFailures = len(failed) - len(summary.Failures)
	return summary
}

// withoutBlankLines removes blank lines, which compiler output can contain.
func withoutBlankLines(text string) string {
	var kept strings.Builder
	for line := range strings.Lines(text) {
		if strings.TrimSpace(line) != "" {
			kept.WriteString(line)
		}
	}
	return kept.String()
}
