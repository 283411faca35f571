package terminal

import (
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/findings"
	"isrgrade/grader/report/internal/wording"
)

// body writes the notes and the findings, and the failed cases that the options ask for.
func (t *text) body() {
	for _, note := range t.result.Notes {
		t.paragraph(wording.Visible(note))
	}
	for _, one := range t.findings {
		t.finding(one)
	}
	shown, wantHidden := 0, t.options.FirstHidden
	for _, one := range t.result.Cases {
		written := slices.ContainsFunc(t.findings, func(f findings.Finding) bool {
			return f.Case != nil && f.Case.Name == one.Name && f.Case.Stage == one.Stage
		})
		wanted := one.Evidence != nil && one.Verdict != grader.Accepted && !isLongTrace(t.result, one) && (t.options.Verbose || wantHidden && one.Hidden)
		if wanted && !written {
			t.title("%s: %s", wording.CaseName(one), bad.Sprint(wording.VerdictText(one.Verdict)))
			t.failure(one)
		}
		if wanted || written {
			shown, wantHidden = shown+1, wantHidden && !one.Hidden
		}
	}
	failed := len(wording.FailedCases(t.result))
	if shown < failed && !t.options.Verbose && t.result.Build == nil && t.result.Verdict != grader.JudgeError {
		t.line("\n%s", quiet.Sprintf("%s in all; --verbose shows each.", wording.Plural(failed, "case failed", "cases failed")))
	}
}

func (t *text) finding(one findings.Finding) {
	if one.Title == "" {
		t.lines(one)
		for _, text := range one.Text {
			t.paragraph(text)
		}
		return
	}
	t.title("%s", wording.JoinWith(": ", one.Name, one.Title))
	if len(one.Confirmed) > 0 {
		t.indented(wording.ConfirmedTitle)
		t.notes(one.Confirmed, "  ")
	}
	for _, text := range one.Text {
		t.indented(wording.Visible(text))
	}
	for _, item := range one.Items {
		t.bullet(wording.Visible(item))
	}
	for _, output := range one.Outputs {
		t.line("  %s", wording.Visible(output.Title))
		for _, line := range output.Lines {
			t.line("    %s", withSpaces(line))
		}
	}
	if one.Trace != nil {
		t.subtitle(one.Trace.Title)
		t.smallest(one.Trace.Counterexample)
	} else if one.Case != nil {
		t.subtitle(wording.CaseName(*one.Case) + ": " + wording.VerdictText(one.Case.Verdict))
		t.failure(*one.Case)
	}
	if len(one.Suspected) > 0 {
		t.subtitle(wording.SuspectedTitle)
		t.notes(one.Suspected, "  ")
	}
}

// lines writes the source lines of a finding under headings of their own.
func (t *text) lines(one findings.Finding) {
	if len(one.Confirmed) > 0 {
		t.title(wording.ConfirmedTitle)
		t.notes(one.Confirmed, "")
	}
	if len(one.Suspected) > 0 {
		t.title(wording.SuspectedTitle)
		t.notes(one.Suspected, "")
	}
}

func (t *text) allLines() {
	var all findings.Finding
	for _, one := range t.findings {
		all.Confirmed, all.Suspected = append(all.Confirmed, one.Confirmed...), append(all.Suspected, one.Suspected...)
	}
	if t.lines(all); t.result.SearchNote != "" {
		t.paragraph(t.result.SearchNote)
	}
}

func (t *text) notes(notes []wording.LocationNote, indent string) {
	for _, note := range notes {
		_, _ = t.WriteString(wording.WrapTo(t.width, indent+"  ", indent+"  ", note.Text))
		for _, line := range note.Excerpt {
			t.line("%s    %s", indent, line)
		}
	}
}
