package pages

import (
	"encoding/csv"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// A CSVTable is a gradebook without its column "held", which is known only once all results are read.
type CSVTable struct {
	stages, ids []string
	rows        [][]string
}

// NewCSVTable makes a gradebook with one row per result and one column for each id in stages. It returns an error if a
// result has another stage. Times are sums over the cases in ms, and memory is the maximum in KiB.
func NewCSVTable(stages []string, results resultSeq) (CSVTable, error) {
	table := CSVTable{stages: stages}
	for a, err := range results {
		if err != nil {
			return CSVTable{}, fmt.Errorf("read the results: %w", err)
		}
		row, err := csvRow(stages, a)
		if err != nil {
			return CSVTable{}, err
		}
		table.ids = append(table.ids, a.ID)
		table.rows = append(table.rows, row)
	}
	return table, nil
}

// Write writes the table, with the reason of each student's hold in its column.
func (t CSVTable) Write(w io.Writer, holds map[string]attention.Hold) error {
	const columnsAfterHeld = 2
	rows := [][]string{csvHeader(t.stages)}
	for i, row := range t.rows {
		rows = append(rows, slices.Insert(row, len(row)-columnsAfterHeld, csvText(holds[t.ids[i]].Reason())))
	}
	if err := csv.NewWriter(w).WriteAll(rows); err != nil {
		return fmt.Errorf("write the results as CSV: %w", err)
	}
	return nil
}

func csvHeader(stages []string) []string {
	return slices.Concat(
		[]string{"id", "name", "program", "language", "verdict", "score", "max_score"},
		csvTexts(stages),
		[]string{"mistakes", "hidden_cases", "confinement", "cpu_ms", "wall_ms", "peak_rss_kb", "sha256", "note", "late", "members"},
		[]string{"behavior", "graded_file", "graded_score", "override", "score_if_fixed", "findings", "held"},
		[]string{"late_seconds", "late_deduction"},
	)
}

func csvRow(stages []string, a assessment.Assessment) ([]string, error) {
	result := a.Result
	points, err := stageColumns(stages, a)
	if err != nil {
		return nil, err
	}
	used := wording.UsageOf(result.Cases)
	final, measured, ifFixed := scoreColumns(a)
	var mistakes, behaviors []string
	for _, behavior := range result.Behavior {
		behaviors = append(behaviors, behavior.Rule)
	}
	shown := findings.Of(result, false /* detailed */).Findings
	for _, f := range findings.Named(shown) {
		mistakes = append(mistakes, wording.MistakeID(f.ID, !f.Likely))
	}
	return slices.Concat(
		csvTexts([]string{a.ID, a.Name, result.Program, result.Language, string(result.Verdict)}),
		[]string{final, result.MaxScore.String()},
		points,
		[]string{
			csvText(strings.Join(mistakes, ";")), strconv.Itoa(result.HiddenCases), csvText(result.Confinement),
			strconv.FormatInt(used.CPUMS, 10), strconv.FormatInt(used.WallMS, 10), strconv.FormatInt(used.PeakRSSKB, 10),
			csvText(result.SHA256), csvText(summary.Note(a)), csvText(a.Late.String()),
			csvText(strings.Join(a.Members, ";")),
			// The column "behavior" lists the rules that the program gets wrong in a way that has no name in the catalogue.
			csvText(strings.Join(behaviors, ";")),
			csvText(result.GradedFile), measured, csvText(a.DecisionNote), ifFixed,
			csvText(headings(result, shown)),
		},
		lateColumns(a),
	), nil
}

// lateColumns returns the columns "late_seconds" and "late_deduction".
func lateColumns(a assessment.Assessment) []string {
	seconds := ""
	if a.Lateness().IsExact() {
		seconds = strconv.FormatInt(int64(a.Lateness().Min), 10)
	}
	return []string{seconds, a.LateDeduction().String()}
}

// scoreColumns returns the columns "score", "graded_score" and "score_if_fixed". Nothing was measured if the grader has
// failed, and a 0 would count in a spreadsheet's mean.
func scoreColumns(a assessment.Assessment) (final, measured, ifFixed string) {
	if a.HasScore() {
		final = a.Score().String()
	}
	if a.Verdict == result.JudgeError {
		return final, "", ""
	}
	if a.ScoreIfFixed != nil {
		ifFixed = a.ScoreIfFixed.String()
	}
	return final, a.Result.Score.String(), ifFixed
}

// headings returns the text of the column "findings". A heading may contain a semicolon, so a bar separates them.
func headings(r result.Result, shown []findings.Finding) string {
	var all []string
	for _, f := range shown {
		all = append(all, f.Heading())
	}
	if all == nil && r.Verdict != result.Accepted {
		return findings.Summarize(r, nil, "" /* praise */).Next
	}
	return strings.Join(all, " | ")
}

// stageColumns returns the points of each stage, or "" for a stage that the result does not have. All are "" if the
// grader has failed.
func stageColumns(stages []string, a assessment.Assessment) ([]string, error) {
	columns := make([]string, len(stages))
	for _, stage := range a.Stages {
		column := slices.Index(stages, stage.ID)
		if column < 0 {
			return nil, fmt.Errorf("write the results as CSV: %s has the stage %q; the columns are %s",
				a.DisplayName(), stage.ID, strings.Join(stages, ", "))
		}
		if a.Verdict != result.JudgeError {
			columns[column] = stage.Score.String()
		}
	}
	return columns, nil
}

func csvText(text string) string { return textfmt.SpreadsheetCell(text) }

func csvTexts(texts []string) []string {
	out := make([]string, len(texts))
	for i, text := range texts {
		out[i] = csvText(text)
	}
	return out
}
