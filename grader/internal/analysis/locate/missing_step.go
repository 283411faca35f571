package locate

import (
	"context"
	"iter"
	"slices"
	"strings"

	"isrgrade/grader/result"
)

// A program that omits a step at one command can make up for it at the next, if two right statements there change places.
// Every case then passes, but the line is not where the program is wrong.

// fixingEdits is [editSource.fixingEdits] without such moves.
func (s *search) fixingEdits(ctx context.Context, round int, base []edit, targets []int, accept func(run) bool) iter.Seq2[edit, error] {
	return func(yield func(edit, error) bool) {
		for e, err := range s.source.fixingEdits(ctx, round, base, targets, accept) {
			hides := false
			if err == nil && e.Change == result.ChangeMove {
				hides, err = s.hidesMissingStep(ctx, e)
			}
			if !hides && !yield(e, err) {
				return
			}
		}
	}
}

// hidesMissingStep reports whether an edit removes the finding of a missing step from outside the code of that command.
func (s *search) hidesMissingStep(ctx context.Context, e edit) (bool, error) {
	for _, target := range s.Targets {
		for _, command := range []string{"append", "fetch"} { // no later command can make up for one that replies
			if !target.FaultIDs.matches("-not-on-"+command+"$") || s.files.isInBlock(e, command) {
				continue
			}
			rejected, err := s.source.firstRejected(ctx, []edit{e}, quickRun, []int{target.Case}, s.removesFinding)
			if err != nil || rejected == noTrace {
				return err == nil, err
			}
		}
	}
	return false, nil
}

// isInBlock reports whether the head of a function or branch around an edit contains a word, in any case. It goes by the
// indentation, which works in every language.
func (s sources) isInBlock(e edit, word string) bool {
	lines := strings.Split(s[e.File], "\n")[:e.Line]
	indentOf := func(line string) int { return len(line) - len(strings.TrimLeft(line, " \t")) }
	indent := indentOf(lines[e.Line-1])
	for _, line := range slices.Backward(lines) {
		if indentOf(line) >= indent || strings.Trim(line, "{ \t\r") == "" {
			continue
		}
		if indent = indentOf(line); strings.Contains(strings.ToLower(line), word) {
			return true
		}
	}
	return false
}
