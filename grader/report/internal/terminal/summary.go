package terminal

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/findings"
	"isrgrade/grader/report/internal/wording"
)

// summaryLines is the most lines of a summary below its heading. They must fit any terminal.
const summaryLines = 7

func (t *text) summary() {
	s := findings.Summarize(t.result, t.findings, t.options.Praise)
	head := slices.Concat(t.score(), wording.NonEmpty(s.Next, s.Place))
	items := t.fitted(slices.Concat(head, s.Risks))
	if !slices.EqualFunc(items[len(head):], s.Risks, func(lines []string, risk string) bool { return slices.Equal(lines, t.wrapped(risk)) }) {
		t.title("What the course may reject")
		for _, risk := range t.result.Risks {
			t.bullet(risk.Text)
		}
	}
	t.title("Summary")
	for i, lines := range items {
		for _, line := range lines {
			switch {
			case i >= len(head):
				line = bad.Sprint(line)
			case s.Done && i == len(head)-1:
				line = good.Sprint(line)
			}
			t.line("%s", line)
		}
	}
}

// score returns the score and its change, on one line if they fit.
func (t *text) score() []string {
	if t.result.Verdict == grader.JudgeError {
		return nil
	}
	parts := wording.NonEmpty(fmt.Sprintf("%s of %s points", t.result.Score, t.result.MaxScore), t.options.Since)
	if joined := wording.JoinNonEmpty(parts...); len(t.wrapped(joined)) == 1 {
		return []string{joined}
	}
	return parts
}

func (t *text) wrapped(item string) []string {
	return wording.Lines(wording.WrapTo(t.width, "  ", "    ", wording.Visible(item)))
}

// fitted wraps items into at most summaryLines lines. It shortens the longest ones first, and counts
// those that find no room.
func (t *text) fitted(items []string) [][]string {
	limit := summaryLines
	if t.options.SpareLine {
		limit--
	}
	if len(items) > limit {
		kept := limit - 1
		items = append(items[:kept:kept], fmt.Sprintf("and %d more risks, listed above", len(items)-kept))
	}
	var all [][]string
	for _, item := range items {
		all = append(all, t.wrapped(item))
	}
	for len(slices.Concat(all...)) > limit {
		longest := slices.MaxFunc(all, func(a, b []string) int { return len(a) - len(b) })
		at := slices.IndexFunc(all, func(lines []string) bool { return len(lines) == len(longest) })
		all[at] = longest[:len(longest)-1]
		last := []rune(strings.TrimSuffix(all[at][len(all[at])-1], "…"))
		all[at][len(all[at])-1] = string(last[:min(len(last), t.width-1)]) + "…"
	}
	return all
}
