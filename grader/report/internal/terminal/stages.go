package terminal

import (
	"fmt"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/wording"
)

// A narrow terminal gets a shorter bar, or none if less than minBarWidth is left.
const (
	maxBarWidth = 20
	minBarWidth = 4
)

// bar draws the fraction part/whole as a progress bar in ASCII, which every terminal can show. The bar
// is full only if the fraction is 1, and empty only if it is 0.
func bar(part, whole grader.Points, width int) string {
	filled := 0
	if whole > 0 {
		filled = int(part * grader.Points(width) / whole)
	}
	if filled == 0 && part > 0 {
		filled = 1
	}
	return "[" + strings.Repeat("#", filled) + strings.Repeat(".", width-filled) + "]"
}

// columnWidths returns the widths of the id column and of the bar, which is 0 if no bar
// fits.
func (t *text) columnWidths(rows []grader.StageResult) (ids, bars int) {
	longest := 0
	ids = minIDWidth
	for _, stage := range rows {
		ids = max(ids, len(stage.ID))
		longest = max(longest, len(passedText(stage)))
	}
	left := t.width - len(fmt.Sprintf(stageRow, ids, "", "[] ", "", "", "")) - longest
	if left < minBarWidth {
		return ids, 0
	}
	return ids, min(maxBarWidth, left)
}

// stageRow is the format of one row in the table of stages. Its arguments are the width of the id
// column, the stage's id, the bar, the score, the maximum score and the count of passed cases.
const stageRow = "  %-*s %s%6s of %-6s %s"

const minIDWidth = 17

// tableRows returns the rows of the table of stages. It merges consecutive stages into one row if they
// all passed or were all skipped.
func (t *text) tableRows(result grader.Result) []grader.StageResult {
	if t.options.Verbose || result.Verdict == grader.Accepted {
		return result.Stages
	}
	var rows []grader.StageResult
	first := ""
	for i, stage := range result.Stages {
		if i == 0 || !alike(result.Stages[i-1], stage) {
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

// alike reports whether two stages can share a row because both passed or both were skipped.
func alike(a, b grader.StageResult) bool {
	complete := a.Passed == a.Cases && b.Passed == b.Cases
	notRun := a.NotRun == a.Cases && b.NotRun == b.Cases
	return (complete || notRun) && (a.MaxScore == 0) == (b.MaxScore == 0)
}

func (t *text) stages(result grader.Result) {
	t.line("")
	rows := t.tableRows(result)
	ids, width := t.columnWidths(rows)
	for _, stage := range rows {
		paint := good
		if stage.Passed < stage.Cases {
			paint = bad
		}
		if stage.NotRun == stage.Cases {
			paint = quiet
		}
		part, whole := wording.StageProgress(stage)
		drawnBar := ""
		if width > 0 {
			drawnBar = paint.Sprint(bar(part, whole, width)) + " "
		}
		if stage.MaxScore == 0 {
			t.line("  %-*s %s%-16s %s", ids, stage.ID, drawnBar, "  no points", passedText(stage))
			continue
		}
		t.line(stageRow, ids, stage.ID, drawnBar, stage.Score, stage.MaxScore, passedText(stage))
	}
	none := ""
	if width > 0 {
		none = strings.Repeat(" ", width+len("[] "))
	}
	t.line("  %s %s", bold.Sprintf("%-*s", ids, "total"), strings.TrimRight(fmt.Sprintf("%s%6s of %-6s", none, result.Score, result.MaxScore), " "))
	if result.HiddenCases > 0 {
		t.indented(hiddenNote(result))
	}
	if text := wording.NotRunText(result); text != "" {
		t.indented(text)
	}
}

func passedText(stage grader.StageResult) string {
	if stage.NotRun == stage.Cases {
		return "not run"
	}
	return wording.WithNotRun(fmt.Sprintf("%d of %s", stage.Passed, wording.Plural(stage.Cases, "case", "cases")), stage)
}

func hiddenNote(result grader.Result) string {
	return wording.Plural(result.HiddenCases, "hidden case", "hidden cases") + " among them"
}
