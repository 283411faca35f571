package machine

import (
	_ "embed"
	"fmt"
	"html/template"
	"io"
	"strings"
	"sync"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/wording"
)

// maxSummaryFailures and maxSummaryLine keep the summary below the 1 MiB that
// GitHub takes of a step.
const (
	maxSummaryFailures = 20
	maxSummaryLine     = 2000 // bytes
)

//go:embed summary.md
var summaryText string

var summaryTemplate = sync.OnceValues(func() (*template.Template, error) {
	return template.New("summary").Parse(summaryText)
})

// WriteGitHubSummary writes one result for the file that GITHUB_STEP_SUMMARY
// names: Markdown that is HTML throughout. html/template escapes every value, and
// since no line of it is blank, GitHub never looks for Markdown inside.
func WriteGitHubSummary(w io.Writer, result grader.Result) error {
	parsed, err := summaryTemplate()
	if err != nil {
		return fmt.Errorf("read the summary's template: %w", err)
	}
	var text strings.Builder
	if err := parsed.Execute(&text, newSummary(wording.MapStrings(result, summaryLine))); err != nil {
		return fmt.Errorf("write the GitHub summary: %w", err)
	}
	if _, err := io.WriteString(w, withoutBlankLines(text.String())); err != nil {
		return fmt.Errorf("write the GitHub summary: %w", err)
	}
	return nil
}

func summaryLine(text string) string { return wording.Clip(wording.VisibleLines(text), maxSummaryLine) }

// gitHubSummary is what the summary shows.
type gitHubSummary struct {
	Name, Verdict string
	Result        grader.Result
	Notes         []string
	Claims        []gitHubClaim
	Behavior      []string
	Build         string
	Failures      []gitHubFailure
	MoreFailures  int
}

type gitHubClaim struct {
	grader.Claim
	Certainty string
}

type gitHubFailure struct{ Name, Title, Text string }

func newSummary(result grader.Result) gitHubSummary {
	summary := gitHubSummary{Name: wording.DisplayName(result), Verdict: wording.VerdictText(result.Verdict), Result: result}
	told := result
	told.Build = nil // in a section of its own
	for _, line := range []string{wording.ConfinementText(result), wording.HiddenText(result), wording.Note(told)} {
		if line != "" {
			summary.Notes = append(summary.Notes, line)
		}
	}
	for _, claim := range result.Mistakes {
		summary.Claims = append(summary.Claims, gitHubClaim{claim, wording.Certainty(claim)})
	}
	for _, b := range result.Behavior {
		summary.Behavior = append(summary.Behavior, wording.BehaviorText(b)+"\n"+behaviorLines(b))
	}
	if result.Build != nil {
		summary.Build = wording.JoinLines(result.Build.Reason, buildText(result.Build))
	}
	failed := wording.FailedCases(result)
	for _, one := range failed[:min(len(failed), maxSummaryFailures)] {
		text := strings.Join(failureLines(result, one), "\n")
		summary.Failures = append(summary.Failures, gitHubFailure{wording.CaseName(one), wording.FailureTitle(one), text})
	}
	summary.MoreFailures = len(failed) - len(summary.Failures)
	return summary
}

// withoutBlankLines takes out the blank lines, of which compilers print some.
func withoutBlankLines(text string) string {
	var kept strings.Builder
	for line := range strings.Lines(text) {
		if strings.TrimSpace(line) != "" {
			kept.WriteString(line)
		}
	}
	return kept.String()
}
