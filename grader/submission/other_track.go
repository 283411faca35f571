package submission

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/result"
	"isrgrade/reference"
	"isrgrade/runner"
)

// This file finds out whether a program was written for another track than the one on which it is graded. The words in
// its source only select the tracks to try, because they may be in a comment or a name. What it prints decides.

// OtherTrack is a track that a program may have been written for.
type OtherTrack struct {
	ID    string
	Suite *grader.Suite
	Hint  string // the hint to show if the program passes Suite
}

func (t *OtherTrack) mismatch(hint string, notes []string) mismatch {
	found := otherExerciseMismatch("other-track", "the program is for the track "+t.ID, hint, notes...)
	found.alsoTrack = t.ID
	return found
}

func (t *OtherTrack) note(gradedID string) string {
	return fmt.Sprintf("The program seems to be for the track %[1]s, but was graded on the track %[2]s. To check it there, add --track %[1]s.", t.ID, gradedID)
}

// otherTracks returns the other tracks, those with the most commands first, because a program for a track that extends
// another one passes the cases of both. If source is not nil, it returns none unless the source mentions a command
// that this track lacks, which saves loading their cases.
func (g Grader) otherTracks(source *sourceFile) ([]OtherTrack, error) {
	if g.Elsewhere == nil || source != nil && (g.OtherCommands == nil || !slices.ContainsFunc(g.OtherCommands(), source.mentions)) {
		return nil, nil
	}
	others, err := g.Elsewhere()
	return slices.SortedStableFunc(slices.Values(others), func(a, b OtherTrack) int {
		return len(b.Suite.Model().Grammar.Verbs) - len(a.Suite.Model().Grammar.Verbs)
	}), err
}

// otherTrackOf returns the track that a failing program was written for, or nil. It runs the program on two cases of each
// other track, and picks a track if the program passes them, or prints what that track's starter prints.
//
// Pass a source for a program that passes some cases of the graded track, and so may be for a track that extends it. Only
// those tracks are then tried that have additional commands, and all of whose commands the source mentions.
func (g Grader) otherTrackOf(ctx context.Context, runners []runner.Runner, program grader.Program, source *sourceFile) (*OtherTrack, error) {
	others, err := g.otherTracks(source)
	if err != nil {
		return nil, err
	}
	for _, other := range others {
		if source != nil && !source.hasCommandsOf(other.Suite.Model(), g.Suite.Model()) {
			continue
		}
		screened, err := other.Suite.Screening(ctx, runners, program, g.Options)
		if err != nil {
			return nil, fmt.Errorf("try %s on another track: %w", program.Name, err)
		}
		if screened.Answers && (screened.Result.Verdict == result.Accepted || screened.Result.Starter) {
			return &other, nil
		}
	}
	return nil, nil
}

// extendingTrack finds out whether a program that passes every case was written for a track that adds commands to the graded
// one. The program may be unfinished or wrong on that other track, so it need not pass any case there. It is enough that it
// prints one reply of a kind that only the other track has.
func (g Grader) extendingTrack(ctx context.Context, r runner.Runner, program grader.Program) (mismatch, error) {
	source, model := allSourcesOf(program), g.Suite.Model()
	others, err := g.otherTracks(&source)
	if err != nil {
		return mismatch{}, err
	}
	for _, other := range others {
		extends := len(extraCommands(model, other.Suite.Model())) == 0
		if extends && slices.ContainsFunc(extraCommands(other.Suite.Model(), model), source.mentions) && g.printsReplyOf(ctx, r, program, other) {
			return mismatch{notes: []string{other.note(g.Suite.Track().ID)}, alsoTrack: other.ID}, nil
		}
	}
	return mismatch{}, ctx.Err()
}

// printsReplyOf reports whether a program, on the first case of another track, prints a line that has the form of
// one of that track's replies and of none of this track's.
func (g Grader) printsReplyOf(ctx context.Context, r runner.Runner, program grader.Program, other OtherTrack) bool {
	first, err := other.Suite.VisibleCases()
	if err != nil || len(first) == 0 {
		return false
	}
	// Even a correct program may hang on another track's input, so use the limits for a program that has already timed out.
	outcome, err := r.Run(ctx, program.Spec, first[0].Input, g.retryOptions(true /* timedOut */).Limits)
	if err != nil {
		return false
	}
	for line := range strings.Lines(string(outcome.Stdout)) {
		line = strings.Join(strings.Fields(line), " ")
		_, fitsOther := other.Suite.Model().Grammar.Fit(line)
		_, fitsThis := g.Suite.Model().Grammar.Fit(line)
		if fitsOther && !fitsThis {
			return true
		}
	}
	return false
}

// extraCommands returns the commands that the first track has and the second lacks.
func extraCommands(model, other *reference.Model) (names []string) {
	for _, verb := range model.Grammar.Verbs {
		if !slices.ContainsFunc(other.Grammar.Verbs, func(v reference.Verb) bool { return v.Name == verb.Name }) {
			names = append(names, verb.Name)
		}
	}
	return names
}
