package toolchain

import (
	"context"
	"errors"

	"isrgrade/runner"
)

// Rating says how well a program does the exercise. It is used to choose among several programs in one
// submission.
type Rating int

// These are the ratings, from worst to best. Options.Rate may also return values above Passes, which
// are better still.
const (
	Unrelated Rating = iota // the program prints no reply to a trace's commands
	Answers                 // the program prints replies
	Passes                  // the program prints the right replies
)

// maxRated is the maximum number of programs that are rated for one build or folder.
const maxRated = 9

// bestRated returns the index of the first program with the highest rating, or -1 if all are
// Unrelated. A program that cannot be prepared is Unrelated.
func bestRated(count int, rate func(int) (Rating, error)) (int, error) {
	best, rating := -1, Unrelated
	for i := range min(count, maxRated) {
		rated, err := rate(i)
		if err != nil && !errors.As(err, new(*CompileError)) && !errors.As(exported(err), new(*UsageError)) {
			return -1, err
		}
		if rated > rating {
			best, rating = i, rated
		}
	}
	return best, nil
}

func (p *preparer) bestProduct(ctx context.Context, products []string, launch func(string) (runner.Spec, error)) (int, error) {
	return bestRated(len(products), func(i int) (Rating, error) {
		spec, err := launch(products[i])
		if err != nil {
			return Unrelated, err
		}
		return p.options.Rate(ctx, spec)
	})
}

// bestProgram prepares the one of programs that Options.Rate rates highest. However, if the default
// program (see Program.Default) does not compile, bestProgram reports that error, because the others
// may be merely older versions of it.
func (p *preparer) bestProgram(ctx context.Context, submission Submission, programs []Program) (Prepared, error) {
	var unbuilt bool
	best, err := bestRated(len(programs), func(i int) (Rating, error) {
		submission.Program = &programs[i]
		prepared, err := p.path(ctx, submission)
		if err != nil {
			unbuilt = unbuilt || programs[i].Default && errors.As(err, new(*CompileError))
			return Unrelated, err
		}
		defer prepared.Close()
		return p.options.Rate(ctx, prepared.Spec)
	})
	if err != nil {
		return Prepared{}, err
	}
	if unbuilt || best < 0 {
		best = 0
	}
	submission.Program = &programs[best]
	prepared, err := p.path(ctx, submission)
	if prepared.Main != "" {
		return prepared, err
	}
	for i, other := range programs {
		if i != best && !other.Minor {
			prepared.Main, prepared.Unused = programs[best].Name, append(prepared.Unused, other.Name)
		}
	}
	return prepared, err
}
