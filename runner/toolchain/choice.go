package toolchain

import (
	"context"
	"errors"

	"isrgrade/runner"
)

// Rating says how well a program solves the exercise. A submission may contain several programs, for
// example two versions of a solution. [Prepare] then rates each of them by calling Options.Rate, and
// uses the one with the highest rating.
type Rating int

// These are the ratings, from worst to best. Options.Rate may also return a value greater than [Passes],
// to rank one passing program above another.
const (
	// Unrelated is the rating of a program that prints no replies to the commands of a trace.
	Unrelated Rating = iota
	// Answers is the rating of a program that prints replies, but not the right ones.
	Answers
	// Passes is the rating of a program that prints the right replies.
	Passes
)

// maxRated is the maximum number of programs that are rated when choosing among the programs in a folder
// or among those that a build produced.
const maxRated = 9

// bestRated rates count programs, but at most maxRated, by calling the function rate with the index of
// each. It returns the index of the first program with the highest rating, or -1 if every program is
// rated [Unrelated]. A *CompileError or *UsageError means that only this one program is unusable, so the
// search continues. Any other error ends the search.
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

// bestProgram rates the given programs with Options.Rate, and prepares the one with the highest rating.
// In two cases it prepares the first program in the list instead, which is normally the default program,
// the one that file names and manifests suggest. The first case is that every program is rated
// [Unrelated]. The second is that the default program does not compile. The student should then see that
// compile error, rather than a grade for what may be an older version of the solution.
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
