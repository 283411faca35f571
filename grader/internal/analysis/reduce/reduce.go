// Package reduce shrinks a failing trace by delta debugging. A [Reducer] repeats rounds of edits, such as
// dropping a range of commands or lowering a number, and keeps each edit after which the program still
// fails in the same way. It stops when a round makes no progress.
package reduce

import (
	"context"
	"crypto/sha256"
	"errors"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// Reducer shrinks the trace of a failed run by running the program on smaller traces. It drops
// commands and replicas and lowers numbers, as long as the program fails in the same way.
type Reducer struct {
	Exercise     *gen.Exercise
	Experimenter trial.Experimenter
	Allowed      func(*cases.Trace) bool // reports whether a smaller trace may be tried; may be nil
	Wanted       func(*trial.Run) bool   // reports whether a failed run may be kept; may be nil
	// Sizes is set to reduce a failure that may be due to the size of the input, such as an overflow. The reducer then also makes
	// ids and names smaller (see sizes.go). Such a fault can crash on one trace and give a wrong answer on the next, so the
	// reducer keeps any failure that Wanted accepts, and not only those of the original kind.
	Sizes bool

	best  trial.Run
	tried map[inputDigest]bool // for each input tried, whether the program failed in any way
}

// An inputDigest stands for an input, which may have megabytes.
type inputDigest = [sha256.Size]byte

// errSpent ends a reduction at once when the budget is used up, since even making the smaller traces takes long for a
// long trace.
var errSpent = errors.New("the budget is used up")

// Reduce returns the run on the smallest failing trace that it finds. The boolean result reports that the
// program was seen to pass whenever any one command of that trace is removed.
func (r Reducer) Reduce(ctx context.Context, failing trial.Run) (smallest trial.Run, minimal bool, err error) {
	r.best, r.tried = failing, map[inputDigest]bool{}
	err = r.shrink(ctx)
	if errors.Is(err, errSpent) {
		return r.best, false, nil
	}
	if err != nil || r.Experimenter.Spent() {
		return r.best, false, err
	}
	minimal, err = r.isMinimal(ctx)
	return r.best, minimal, err
}

// shrink repeats rounds of reductions until one makes no progress.
func (r *Reducer) shrink(ctx context.Context) error {
	if err := r.cutAfterDifference(ctx); err != nil {
		return err
	}
	if err := r.shortenPrefix(ctx); err != nil {
		return err
	}
	for {
		if progress, err := r.runRound(ctx); err != nil || !progress {
			return err
		}
	}
}

// IsMinimal reports whether the program passes whenever any one command of a failed run's trace is removed.
func IsMinimal(ctx context.Context, experimenter trial.Experimenter, failing trial.Run) (bool, error) {
	r := Reducer{Experimenter: experimenter, best: failing}
	return r.isMinimal(ctx)
}

// isMinimal checks minimality as a student would, by removing each command in turn and seeing whether the
// program passes. A round of reductions without progress does not prove minimality, because it skips traces
// that are not allowed and ignores failures of another kind.
func (r *Reducer) isMinimal(ctx context.Context) (bool, error) {
	for i := range r.best.Trace.Steps {
		smaller := WithoutCommands(r.best.Trace, i, i+1)
		if smaller == nil {
			continue
		}
		failed, known := r.tried[sha256.Sum256(smaller.Input())]
		if !known {
			runs, err := r.Experimenter.Try(ctx, r.best.Hidden, smaller)
			if err != nil {
				return false, err
			}
			failed = runs[0].Failed()
		}
		if failed {
			return false, nil
		}
	}
	return true, nil
}

// sameFailure reports whether a run on a smaller trace fails in the same way as best, the smallest failing run so far. The
// comparison is loose on purpose, because a strict one would keep commands that the fault does not need. If a line is missing,
// extra or out of order, it does not matter which line that is. If several fields are wrong in best, it is enough that the run
// is wrong in one of them.
func sameFailure(run, best *trial.Run) bool {
	x, y := run.Difference(), best.Difference()
	switch {
	case x == nil || y == nil:
		return run.FailureKind() == best.FailureKind()
	case x.Kind != y.Kind:
		return false
	case x.Kind != result.DifferenceValue:
		return run.HasNonRuleFault() == best.HasNonRuleFault()
	}
	wrongFields := trial.DifferingFields(y.Expected[0], y.Actual[0])
	return run.FailureKind() == best.FailureKind() || slices.Contains(wrongFields, run.Trace.Model.Word(run.FirstDiff.Field))
}

// try runs a smaller trace, and keeps it if the program fails in the wanted way. It does not run the
// program if the trace is unchanged, already tried, not allowed, or not fair, which means that it depends on
// something that the exercise leaves unspecified.
func (r *Reducer) try(ctx context.Context, smaller *cases.Trace) (bool, error) {
	if r.Experimenter.Spent() {
		return false, errSpent
	}
	if smaller == nil || r.cannotFail(smaller) {
		return false, nil
	}
	input := smaller.Input()
	digest := sha256.Sum256(input)
	if _, tried := r.tried[digest]; tried || slices.Equal(input, r.best.Input) {
		return false, nil
	}
	if r.Allowed != nil && !r.Allowed(smaller) || !r.Exercise.Open.Fair(smaller) {
		return false, nil
	}
	runs, err := r.Experimenter.Try(ctx, r.best.Hidden, smaller)
	if err != nil {
		return false, err
	}
	r.tried[digest] = runs[0].Failed()
	if !r.Sizes && !sameFailure(&runs[0], &r.best) || r.Wanted != nil && !r.Wanted(&runs[0]) {
		return false, nil
	}
	r.best = runs[0]
	return true, nil
}

// cannotFail reports whether the smaller trace is not worth running. That is so if the failure being
// reduced is a wrong output line and the trace does not end with a command that prints (Speaks).
func (r *Reducer) cannotFail(smaller *cases.Trace) bool {
	wrongLine := r.best.Verdict == result.WrongAnswer && r.best.FirstDiff != nil && r.best.FirstDiff.Expected != ""
	last := len(smaller.Steps) - 1
	return wrongLine && (last < 0 || !smaller.Model.Grammar.Verbs[smaller.Steps[last].Command.Verb].Speaks)
}

// cutAfterDifference drops what comes after the command whose reply differs.
func (r *Reducer) cutAfterDifference(ctx context.Context) error {
	if r.best.FirstDiff == nil {
		return nil
	}
	_, err := r.try(ctx, WithoutCommands(r.best.Trace, r.best.CommandOf(r.best.FirstDiff.Line)+1, len(r.best.Trace.Steps)))
	return err
}

// minPrefixCommands is the fewest commands that a trace must have for shortenPrefix to be tried. shortenPrefix
// explores all the states of a bounded model, which takes too long to be worthwhile for a shorter trace.
const minPrefixCommands = 40

// shortenPrefix replaces the beginning of a long trace from the exam with a short sequence of commands that
// reaches the same state. It first replaces all but the last command, then all but the last 2, 4 and so on,
// and keeps the first result on which the program still fails.
func (r *Reducer) shortenPrefix(ctx context.Context) error {
	long := r.best.Trace
	if len(long.Steps) < minPrefixCommands {
		return nil
	}
	for kept := 1; kept < len(long.Steps); kept *= 2 {
		taken, err := r.try(ctx, gen.ShortenPrefix(r.Exercise, long, len(long.Steps)-kept))
		if taken || err != nil {
			return err
		}
	}
	return nil
}

// runRound tries every kind of reduction, coarsest first, and reports whether any succeeded.
func (r *Reducer) runRound(ctx context.Context) (bool, error) {
	progress := false
	for _, pass := range []func(context.Context) (bool, error){
		r.lowerCounts, r.dropCommands, r.rename, r.dropRecords, r.dropReplicas, r.lowerGroups, r.scaleTimes, r.lowerNumbers, r.stretchTimes,
	} {
		reduced, err := pass(ctx)
		if err != nil {
			return false, err
		}
		progress = progress || reduced
	}
	return progress, nil
}

// dropCommands drops ranges of commands, from half the trace down to single commands.
func (r *Reducer) dropCommands(ctx context.Context) (bool, error) {
	progress := false
	for size := max(1, len(r.best.Trace.Steps)/2); size > 0; size /= 2 {
		for from := 0; from < len(r.best.Trace.Steps); {
			to := min(from+size, len(r.best.Trace.Steps))
			dropped, err := r.try(ctx, WithoutCommands(r.best.Trace, from, to))
			if err != nil {
				return false, err
			}
			if !dropped {
				from = to
			}
			progress = progress || dropped
		}
	}
	return progress, nil
}

// dropRecords drops each command that writes records, and lowers the later offsets by their number.
func (r *Reducer) dropRecords(ctx context.Context) (bool, error) {
	progress := false
	for i := range slices.Backward(r.best.Trace.Steps) {
		dropped, err := r.try(ctx, withoutRecords(r.best.Trace, i))
		if err != nil {
			return false, err
		}
		progress = progress || dropped
	}
	return progress, nil
}

// dropReplicas drops each broker in turn, except the first, which is the leader.
func (r *Reducer) dropReplicas(ctx context.Context) (bool, error) {
	progress := false
	for follower := 1; follower < len(r.best.Trace.Config.Brokers); {
		dropped, err := r.try(ctx, WithoutBroker(r.best.Trace, follower))
		if err != nil {
			return false, err
		}
		if !dropped {
			follower++
		}
		progress = progress || dropped
	}
	return progress, nil
}

// roundDurations lists the values that scaleTimes tries for the duration in the header.
var roundDurations = [...]int64{minDuration, 4, 10, 100}

func (r *Reducer) scaleTimes(ctx context.Context) (bool, error) {
	for _, duration := range roundDurations {
		scaled, err := r.try(ctx, WithTimesScaled(r.best.Trace, duration))
		if scaled || err != nil {
			return scaled, err
		}
	}
	return false, nil
}

// stretchTimes replaces a limit of 0, which is hard to read, with a small positive one.
func (r *Reducer) stretchTimes(ctx context.Context) (bool, error) {
	return r.try(ctx, withoutZeroLimit(r.best.Trace))
}

// lowerNumbers lowers each number of the trace as far as possible.
func (r *Reducer) lowerNumbers(ctx context.Context) (bool, error) {
	progress := false
	for i := 0; ; i++ {
		// Lowering a number can drop commands, and their numbers with them.
		numbers := Numbers(r.best.Trace)
		if i >= len(numbers) {
			return progress, nil
		}
		lowered, err := r.lower(ctx, numbers[i])
		if err != nil {
			return false, err
		}
		progress = progress || lowered
	}
}

// lower finds the smallest value of n at which the program still fails. It tries n.Min first, and then bisects. While the value
// is above maxBisected, it tries the values of [nextLandmark] instead of bisecting. Unless n counts commands, it stops early if
// commands were dropped, since n may then refer to another number.
func (r *Reducer) lower(ctx context.Context, n Number) (bool, error) {
	progress := false
	floor, commands := n.Min, len(r.best.Trace.Steps)
	for (n.isCount || len(r.best.Trace.Steps) == commands) && n.Get(r.best.Trace) > floor {
		value := n.Get(r.best.Trace)
		candidate := floor + (value-1-floor)/2
		if !progress && floor == n.Min {
			candidate = floor
		} else if value > maxBisected {
			if candidate = nextLandmark(floor, value); candidate == value {
				break
			}
		}
		lowered, err := r.try(ctx, n.With(r.best.Trace, candidate))
		if err != nil {
			return progress, err
		}
		if !lowered {
			floor = candidate + 1
		}
		progress = progress || lowered
	}
	return progress, nil
}
