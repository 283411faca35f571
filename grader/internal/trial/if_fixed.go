package trial

import (
	"maps"
	"slices"
	"strings"
	"unicode"

	"isrgrade/grader/result"
	"isrgrade/internal/tolerant"
	"isrgrade/runner"
)

// This file finds out which cases a program would pass without its faults of output: lines that are no replies, replies
// in a wrong format, and a wrong exit status. If one run leaves that in doubt, there is no answer.

// maxToleratedOutput is the size in bytes of the largest output that is read tolerantly.
const maxToleratedOutput = 2 << 20

// A toleratedOutput is the output of a run, read with package tolerant.
type toleratedOutput struct {
	Comparison
	isRepaired bool            // a reply had a wrong format
	skipped    map[string]bool // the [outline] of each line that is no reply
}

// ReadTolerantly prepares a judged run for [PassesIfFixed], which needs more of the output than a run keeps.
func (r *Run) ReadTolerantly(output []byte) {
	if len(output) == 0 && r.Outcome.StderrBytes == int64(len(r.Outcome.Stderr)) && !r.EndedBadly() {
		output = r.Outcome.Stderr
	}
	if len(output) > maxToleratedOutput {
		return
	}
	read := &toleratedOutput{Comparison: r.Comparison, skipped: map[string]bool{}}
	r.tolerated = read
	isWellFormed := len(r.Lines) > 0 && len(r.Replies) == len(r.Lines) && len(r.Leniencies) == 0
	if !r.Failed() || isWellFormed {
		return
	}
	var repaired []byte
	begun := "" // the skipped lines since the last one that began like a reply
	for line := range strings.Lines(string(output)) {
		if r.IsReply(line) {
			repaired = append(repaired, line...)
			begun = ""
			continue
		}
		var replies []string
		replies, begun = r.repliesEndingIn(line, begun)
		for _, reply := range replies {
			repaired = append(repaired, r.Trace.Model.InDialect(reply)+"\n"...)
			read.isRepaired = true
		}
		if replies == nil && len(read.skipped) <= maxOutlines {
			read.skipped[outline(line)] = true
		}
	}
	read.Comparison = Compare(r.Trace, r.Expected, repaired, false /* strict */)
}

// repliesEndingIn returns the replies in a line, or else the reply that it completes if that was begun in earlier
// lines. If there is none, it returns what is begun after this line.
func (r *Run) repliesEndingIn(line, begun string) (replies []string, stillBegun string) {
	const maxBegun = 200 // bytes
	model := r.Trace.Model
	if replies = tolerant.Replies(model, line); replies != nil {
		return replies, ""
	}
	if strings.HasPrefix(line, model.Word(tolerant.TimeLabel)+"=") {
		return nil, line
	}
	if begun == "" || len(begun) > maxBegun {
		return nil, ""
	}
	if reply := tolerant.Read(model, begun+line).Reply; reply != "" {
		return []string{reply}, ""
	}
	return nil, begun + line
}

// maxOutlines limits the memory for the skipped lines of one run.
const maxOutlines = 100

// outline returns the distinct words of a line. The lines that one statement prints mostly have the same outline.
func outline(line string) string {
	words := wordPattern.FindAllString(line[:min(len(line), maxQuotedBytes)], -1)
	slices.Sort(words)
	return strings.Join(slices.Compact(words), " ")
}

// PassesIfFixed reports for each run whether it would pass without the program's faults of output. It returns nil if
// that is not known, or if no failed run would.
func PassesIfFixed(runs []Run) []bool {
	passes := make([]bool, len(runs))
	harmless := map[string]bool{} // the outlines of lines without which a run is right, so that they are no replies
	gains := false
	for i, r := range runs {
		if r.tolerated == nil {
			return nil
		}
		passes[i] = r.tolerated.FirstDiff == nil
		gains = gains || passes[i] && r.Failed()
		if passes[i] {
			maps.Copy(harmless, r.tolerated.skipped)
		}
	}
	if !gains || !endAlike(runs) {
		return nil
	}
	for i := range runs {
		if !passes[i] && runs[i].mayFailByItsOutput(harmless) {
			return nil
		}
	}
	return passes
}

// endAlike reports whether every run got to its end. That holds if each exit with a status other than 0 is silent, or
// if all runs end with the same error, as after reading past the end of the input.
func endAlike(runs []Run) bool {
	messages := map[string]bool{}
	for _, r := range runs {
		if r.Outcome.Ending != runner.Exited || r.StartError != nil {
			return false
		}
		message := ""
		if r.Verdict == result.RunTimeError {
			message = outline(string(r.Outcome.Stderr))
		}
		messages[message] = true
	}
	return len(messages) == 1
}

// mayFailByItsOutput reports whether a run that is still wrong may be so because of a fault of output that the tolerant
// reading has not undone.
func (r *Run) mayFailByItsOutput(harmless map[string]bool) bool {
	read := r.tolerated
	for line := range read.skipped {
		// A skipped line may have been a reply. That does not matter if the run has a wrong one in its place.
		isSuspect := !harmless[line] || r.replyLikeness(line) > 0.5 || len(read.skipped) > maxOutlines
		if isSuspect && len(read.Lines) != len(r.Expected) {
			return true
		}
	}
	hasFixedCount := len(r.Trace.Model.Grammar.Replies) == 1
	switch {
	case len(read.Lines) > len(r.Expected): // these may be several candidates, or debug prints that look like replies
		return hasFixedCount || read.isRepaired
	case len(read.Lines) < len(r.Expected): // these may have been left in a buffer
		return hasFixedCount || r.EndedBadly()
	}
	// The fault may also have changed the order, the letter case or the separators within a well-formed value.
	return read.isRepaired && charactersOf(read.FirstDiff.Expected) == charactersOf(read.FirstDiff.Actual)
}

// charactersOf returns the letters and digits of a line, sorted and in lower case.
func charactersOf(line string) string {
	characters := slices.DeleteFunc([]rune(strings.ToLower(line)), func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r)
	})
	slices.Sort(characters)
	return string(characters)
}
