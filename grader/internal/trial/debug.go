package trial

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/result"
	"isrgrade/internal/tolerant"
)

// A debug print is a line on standard output that is not meant as a reply. It fails the case, but hints and the
// diagnosis look at the output without it. This file tells debug prints from malformed replies, by the share of
// a reply's field labels that a line contains.

// maxDebugOutput is the size in bytes of the largest output from which debug prints are removed.
const maxDebugOutput = 4 << 20

// Debug describes the debug prints that were removed from a run.
type Debug struct {
	Lines     int    // how many lines were removed
	FirstLine string // the first of them that is not blank, if any
	// Proven is set if at least as many replies remain as were expected. The removed lines then cannot be
	// replies in a wrong format.
	Proven bool
}

// Judge compares the program's output with the expected output, and sets r.Comparison and r.Verdict. The caller must have set
// r.Outcome. If the output has lines that may be debug prints, Judge also judges the output without them, and keeps that
// second result for [WithoutDebugPrints].
func (r *Run) Judge(output []byte, strict bool) {
	r.judge(output, strict)
	if len(r.Replies) == len(r.Lines) {
		return
	}
	if rest, debug := r.SplitDebugPrints(output); debug.Lines > 0 {
		clean := *r
		clean.judge(rest, strict)
		clean.Debug, r.clean = debug, &clean
	}
}

func (r *Run) judge(output []byte, strict bool) {
	r.Comparison, r.Verdict = Compare(r.Trace, r.Expected, output, strict), VerdictOf(r.Outcome)
	if r.Verdict == result.Accepted && r.FirstDiff != nil {
		r.Verdict = result.WrongAnswer
	}
	if r.WasKilled() && r.isOnlyCutShort() {
		r.FirstDiff = nil
	}
}

// isOnlyCutShort reports whether the output is right as far as it goes, but ends too early, perhaps inside a line.
func (r *Run) isOnlyCutShort() bool {
	d := r.FirstDiff
	if d == nil {
		return false
	}
	isUnfinishedLine := d.Line == len(r.Lines)-1 && slices.Contains(r.Leniencies, NoLastNewline)
	return d.Field == FieldMissing || isUnfinishedLine && strings.HasPrefix(d.Expected, d.Actual)
}

// WithoutDebugPrints returns the runs as they would be if the program had no debug prints, and true. If no run proves that the
// program has debug prints (see Debug.Proven), it returns the runs unchanged, and false. The cleaned runs serve only to
// explain failures; points are never computed from them.
func WithoutDebugPrints(runs []Run) ([]Run, bool) {
	cleaned := make([]Run, len(runs))
	for i := range runs {
		cleaned[i] = runs[i].WithoutDebugPrints()
	}
	if slices.ContainsFunc(cleaned, func(r Run) bool { return r.Debug.Proven }) {
		return cleaned, true
	}
	return runs, false
}

// WithoutDebugPrints returns the run as it would be without the lines that may be debug prints.
func (r *Run) WithoutDebugPrints() Run {
	if r.clean == nil {
		return *r
	}
	return *r.clean
}

// SplitDebugPrints returns the output without the lines that may be debug prints. Malformed replies stay.
// If there are too few replies, the lines that have most of a reply's labels stay too.
func (c *Case) SplitDebugPrints(output []byte) (rest []byte, debug Debug) {
	// Do not search a flood of output for debug prints.
	if len(output) > maxDebugOutput || bytes.Count(output, []byte("\n")) > 10*maxLines(len(c.Expected)) {
		return output, debug
	}
	lines := slices.Collect(strings.Lines(string(output)))
	isReply, replies := make([]bool, len(lines)), 0
	for i, line := range lines {
		if isReply[i] = c.IsReply(line) || c.MeantAsReply(line); isReply[i] {
			replies++
		}
	}
	tooFew := replies < len(c.Expected)
	for i, line := range lines {
		if isReply[i] || tooFew && c.replyLikeness(line) > 0.5 {
			rest = append(rest, line...)
			continue
		}
		if debug.Lines++; debug.FirstLine == "" {
			debug.FirstLine = Shortened(strings.TrimSpace(line))
		}
	}
	debug.Proven = !tooFew && replies > 0
	return rest, debug
}

// IsReply reports whether a line of output is a well-formed reply, right or wrong.
func (c *Case) IsReply(line string) bool {
	_, _, isReply := replyFormat{model: c.Trace.Model}.parse(strings.TrimRight(line, " \t\r\n"))
	return isReply
}

// wordPattern matches the words of a line, without its numbers and punctuation.
var wordPattern = regexp.MustCompile(`[A-Za-z_]+`)

// MeantAsReply reports whether a line of output looks like an attempt at a reply, even a malformed one. Its first word must be
// that of the case's first expected line, and it must contain all the field labels of some kind of reply.
func (c *Case) MeantAsReply(line string) bool {
	begins := len(c.Expected) == 0 || wordPattern.FindString(line) == wordPattern.FindString(c.Expected[0])
	return begins && c.replyLikeness(line) == 1
}

// replyLikeness returns how much a line resembles a reply; see [tolerant.Likeness].
func (c *Case) replyLikeness(line string) float64 {
	return tolerant.Likeness(c.Trace.Model, line[:min(len(line), maxQuotedBytes)])
}
