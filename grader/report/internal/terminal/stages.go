package terminal

import (
	"fmt"
	"strings"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// The limits on the width of a stage's progress bar. A narrow terminal gets a bar shorter than maxBarWidth, or none if fewer
// than minBarWidth columns are left for it.
const (
	maxBarWidth = 20
	minBarWidth = 4
)

// bar draws the fraction part/whole as a progress bar in ASCII, which every terminal can show. The bar
// is full only if the fraction is 1, and empty only if it is 0.
func bar(part, whole result.Points, width int) string {
	filled := 0
	if whole > 0 {
		filled = int(part * result.Points(width) / whole)
	}
	if filled == 0 && part > 0 {
		filled = 1
	}
	return "[" + strings.Repeat("#", filled) + strings.Repeat(".", width-filled) + "]"
}

// columnWidths returns two widths for the table of stages: that of the column of stage ids, and that of the progress bars.
// The latter is 0 if there is no room for bars.
func (p *printer) columnWidths(rows []result.StageResult) (idWidth, barWidth int) {
	longest := 0
	idWidth = minIDWidth
	for _, stage := range rows {
		idWidth = max(idWidth, len(stage.ID))
		longest = max(longest, len(passedText(stage)))
	}
	left := p.width - len(fmt.Sprintf(stageRow, idWidth, "", "[] ", "", "", "")) - longest // the space that remains for the bar
	if left < minBarWidth {
		return idWidth, 0
	}
	return idWidth, min(maxBarWidth, left)
}

// stageRow is the format of one row in the table of stages. Its arguments are the width of the id
// column, the stage's id, the bar, the score, the maximum score and the count of passed cases.
const stageRow = "  %-*s %s%6s of %-6s %s"

const minIDWidth = 17

// tableRows returns the rows of the table of stages. It merges consecutive stages into one row if they
// all passed or were all skipped.
func (p *printer) tableRows(stages []result.StageResult, verdict result.Verdict) []result.StageResult {
	if p.options.Verbose || verdict == result.Accepted {
		return stages
	}
	var rows []result.StageResult
	first := ""
	for i, stage := range stages {
		if i == 0 || !canShareRow(stages[i-1], stage) {
			rows, first = append(rows, stage), stage.ID
			continue
		}
		row := &rows[len(rows)-1]
		row.ID = first + " to " + stage.ID
		row.Score, row.MaxScore = row.Score+stage.Score, row.MaxScore+stage.MaxScore
		row.Passed, row.Cases, row.NotRun = row.Passed+stage.Passed, row.Cases+stage.Cases, row.NotRun+stage.NotRun
	}
	return rows
}

// canShareRow reports whether two stages can share a row because both passed or both were skipped.
func canShareRow(a, b result.StageResult) bool {
	complete := a.Passed == a.Cases && b.Passed == b.Cases
	notRun := a.NotRun == a.Cases && b.NotRun == b.Cases
	return (complete || notRun) && (a.MaxScore == 0) == (b.MaxScore == 0)
}

func (p *printer) stages(result result.Result) {
	p.line("")
	stages, note := wording.ShownStages(result)
	rows := p.tableRows(stages, result.Verdict)
	idWidth, barWidth := p.columnWidths(rows)
	for _, stage := range rows {
		paint := green
		if stage.Passed < stage.Cases {
			paint = red
		}
		if stage.NotRun == stage.Cases {
			paint = faint
		}
		part, whole := wording.StageProgress(stage)
		drawnBar := ""
		if barWidth > 0 {
			drawnBar = paint.Sprint(bar(part, whole, barWidth)) + " "
		}
		if stage.MaxScore == 0 {
			p.line("  %-*s %s%-16s %s", idWidth, stage.ID, drawnBar, "  no points", passedText(stage))
			continue
		}
		p.line(stageRow, idWidth, stage.ID, drawnBar, stage.Score, stage.MaxScore, passedText(stage))
	}
	noBar := ""
	if barWidth > 0 {
		noBar = strings.Repeat(" ", barWidth+len("[] "))
	}
	p.line("  %s %s", bold.Sprintf("%-*s", idWidth, "total"), strings.TrimRight(fmt.Sprintf("%s%6s of %-6s", noBar, result.Score, result.MaxScore), " "))
	if result.HiddenCases > 0 {
		p.indented(textfmt.Plural(result.HiddenCases, "hidden case", "hidden cases") + " among them")
	}
	for _, text := range wording.NonEmpty(note, wording.PenaltyText(result), wording.UnreadableText(result),
		wording.NotRunText(result)) {
		p.indented(text)
	}
}

func passedText(stage result.StageResult) string {
	if stage.NotRun == stage.Cases {
		return "not run"
	}
	return wording.WithNotRun(fmt.Sprintf("%d of %s", stage.Passed, textfmt.Plural(stage.Cases, "case", "cases")), stage)
}
