package toolchain

import (
	"context"
	"errors"
	"path/filepath"

	"isrgrade/runner"
	"isrgrade/runner/toolchain/internal/fileinfo"
)

// This file implements the deprecated Options.Rate on top of [Programs] and [Compile]. isrgrade itself
// chooses the program to grade in package intake.

// Rating says how well a program solves the exercise. [Prepare] uses the program to which Options.Rate
// gives the highest rating.
//
// Deprecated: Choose among [Programs] and [Compiled.Products] instead.
type Rating int

// These are the ratings, from worst to best. Options.Rate may also return a value greater than [Passes],
// to rank one passing program above another.
//
// Deprecated: See [Rating].
const (
	// Unrelated is the rating of a program that prints no replies to the commands of a trace.
	Unrelated Rating = iota
	// Answers is the rating of a program that prints replies, but not the right ones.
	Answers
	// Passes is the rating of a program that prints the right replies.
	Passes
)

// maxRated is how many programs of a folder, or products (executables or main classes) of a build, are
// rated.
const maxRated = 9

// bestRated rates the candidates 0 to count-1, but at most maxRated of them, by calling rate with each index. It returns
// the first index with the highest rating, or -1 if all are rated [Unrelated]. A *CompileError or *UsageError from rate
// only rules out that candidate; any other error is returned at once.
func bestRated(count int, rate func(int) (Rating, error)) (int, error) {
	best, bestRating := -1, Unrelated
	for i := range min(count, maxRated) {
		rating, err := rate(i)
		if err != nil && !errors.As(err, new(*CompileError)) && !errors.As(err, new(*UsageError)) {
			return -1, err
		}
		if rating > bestRating {
			best, bestRating = i, rating
		}
	}
	return best, nil
}

// prepareBestProgram prepares the program of a folder to which Options.Rate gives the highest rating. It prepares the
// first program of the folder instead if all are rated [Unrelated], or if the default program (see [Program]) does not
// compile. In the latter case the student should see the compile error, rather than a grade for what may be an older
// version of the solution.
func prepareBestProgram(ctx context.Context, r runner.Runner, submission Submission, options Options) (Prepared, error) {
	var found []Program
	if folder, err := filepath.Abs(submission.Path); err == nil && submission.Program == nil && fileinfo.IsFolder(submission.Path) {
		found = Programs(folder)
	}
	if len(found) < 2 {
		return prepareBestProduct(ctx, r, submission, options)
	}
	defaultFails := false
	best, err := bestRated(len(found), func(i int) (Rating, error) {
		submission.Program = &found[i]
		prepared, err := prepareBestProduct(ctx, r, submission, options)
		if err != nil {
			defaultFails = defaultFails || found[i].Default && errors.As(err, new(*CompileError))
			return Unrelated, err
		}
		defer prepared.Close()
		return options.Rate(ctx, prepared.Spec)
	})
	if err != nil {
		return Prepared{}, err
	}
	if defaultFails || best < 0 {
		best = 0
	}
	submission.Program = &found[best]
	prepared, err := prepareBestProduct(ctx, r, submission, options)
	if prepared.Main != "" { // Main and Unused already say what was chosen and what was not
		return prepared, err
	}
	for i, other := range found {
		if i != best && !other.Minor { // a minor program is a test or a module
			prepared.Main, prepared.Unused = found[best].Name, append(prepared.Unused, other.Name)
		}
	}
	return prepared, err
}

// prepareBestProduct builds a program, and prepares the product with the highest rating.
func prepareBestProduct(ctx context.Context, r runner.Runner, submission Submission, options Options) (Prepared, error) {
	compiled := Compile(ctx, r, submission, options)
	products := compiled.Products()
	best, err := bestRated(len(products), func(i int) (Rating, error) {
		prepared, err := compiled.Prepare(ctx, products[i])
		if err != nil {
			return Unrelated, err
		}
		return options.Rate(ctx, prepared.Spec)
	})
	switch {
	case err != nil:
		compiled.err = err
	// Take the product with the highest rating. If all were rated Unrelated, take the first product, provided that it has
	// a usual name such as main.
	case len(products) > 0 && (best >= 0 || compiled.products.noDefault == nil):
		return compiled.prepareOrClose(ctx, products[max(best, 0)])
	}
	return compiled.prepareOrClose(ctx, "")
}
