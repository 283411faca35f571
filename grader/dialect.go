package grader

import (
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/reference"
)

// Model returns the rules that the suite grades by, together with its dialect (the format of the input and
// output lines).
func (s *Suite) Model() *reference.Model { return s.exercise.Model }

// Track returns the track that the suite's cases belong to.
func (s *Suite) Track() *cases.Track { return &s.exercise.Track }

// printsReply reports whether a run printed a reply, even a malformed one.
func (s *Suite) printsReply(r trial.Run) bool {
	return len(r.Replies) > 0 || slices.ContainsFunc(r.Lines, s.hasAllFields)
}

// hasAllFields reports whether a line names every field of some reply, whatever the values.
func (s *Suite) hasAllFields(line string) bool {
	return slices.ContainsFunc(s.exercise.Grammar.Replies, func(shape reference.Shape) bool {
		return !slices.ContainsFunc(shape.Fields, func(field reference.Arg) bool {
			return !strings.Contains(line, s.exercise.Word(field.Label)+"=")
		})
	})
}
