package reduce

import (
	"context"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/internal/trial"
)

// Reducer shrinks the trace of a failed run by running the program on smaller traces. It drops
// commands and replicas and lowers numbers, as long as the program fails in the same way.
type Reducer struct {
	Exercise     *gen.Exercise
	Experimenter trial.Experimenter
	Allowed      func(*cases.Trace) bool // limits the traces; may be nil
	Wanted       func(*trial.Run) bool   // limits the failures; may be nil

	best  trial.Run
	tried map[string]bool // by input: whether the program failed, in any way
}

// Reduce gives the run on the smallest trace found. minimal says that the program was seen to
// pass without any one of its commands.
func (r Reducer) Reduce(ctx context.Context, failing trial.Run) (smallest trial.Run, minimal bool, err error) {
	r.best, r.tried = failing, map[string]bool{}
	if err := r.cutAfterDifference(ctx); err != nil {
		return r.best, false, err
	}
	if err := r.takeShortcut(ctx); err != nil {
		return r.best, false, err
	}
	for {
		progress, err := r.round(ctx)
		if err != nil || r.Experimenter.Spent() {
			return r.best, false, err
		}
		if !progress {
			minimal, err = r.isMinimal(ctx)
			return r.best, minimal, err
		}
	}
}

// isMinimal checks the claim as a student would, by leaving out each command. The rounds skip
// traces that are not allowed, and failures of another kind.
func (r *Reducer) isMinimal(ctx context.Context) (bool, error) {
	for i := range r.best.Trace.Steps {
		smaller := WithoutCommands(r.best.Trace, i, i+1)
		if smaller == nil {
			continue
		}
		failed, known := r.tried[string(smaller.Input())]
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

// sameFailure says that two runs fail in the same way. A debug print is the same fault whether it
// stands in the place of a reply or after the last.
func sameFailure(a, b *trial.Run) bool {
	stray := func(r *trial.Run) bool {
		return r.First != nil && r.First.Actual != "" && len(r.Canonical) > len(r.Replies) && len(r.Replies) >= len(r.Expected)
	}
	return a.Kind() == b.Kind() || a.Verdict == b.Verdict && stray(a) && stray(b)
}

// accept runs a smaller trace and keeps it if it fails in the wanted way. A trace
// that is not smaller, or was tried, or is not allowed, counts as failing
// otherwise.
func (r *Reducer) accept(ctx context.Context, smaller *cases.Trace) (bool, error) {
	if smaller == nil || r.Experimenter.Spent() || r.cannotFail(smaller) {
		return false, nil
	}
	input := string(smaller.Input())
	if _, tried := r.tried[input]; tried || input == string(r.best.Input) || r.Allowed != nil && !r.Allowed(smaller) || !r.Exercise.Open.Fair(smaller) {
		return false, nil
	}
	runs, err := r.Experimenter.Try(ctx, r.best.Hidden, smaller)
	if err != nil {
		return false, err
	}
	r.tried[input] = runs[0].Failed()
	if !sameFailure(&runs[0], &r.best) || r.Wanted != nil && !r.Wanted(&runs[0]) {
		return false, nil
	}
	r.best = runs[0]
	return true, nil
}

// cannotFail says that a trace was cut too far to fail by a wrong line: behind its
// last command that speaks stand others, or nothing asks for the line that was wrong.
func (r *Reducer) cannotFail(smaller *cases.Trace) bool {
	wrongLine := r.best.Verdict == trial.WrongAnswer && r.best.First != nil && r.best.First.Expected != ""
	last := len(smaller.Steps) - 1
	return wrongLine && (last < 0 || !smaller.Model.Grammar.Verbs[smaller.Steps[last].Command.Verb].Speaks)
}

// cutAfterDifference drops what comes after the command whose reply differs.
func (r *Reducer) cutAfterDifference(ctx context.Context) error {
	if r.best.First == nil {
		return nil
	}
	_, err := r.accept(ctx, WithoutCommands(r.best.Trace, r.best.CommandOf(r.best.First.Line)+1, len(r.best.Trace.Steps)))
	return err
}

// minForShortcut is the shortest trace worth a shortcut, which explores a whole bounded model.
const minForShortcut = 40

// takeShortcut replaces the beginning of one of the exam's long traces by a short
// way into the same state, as late as the program still fails.
func (r *Reducer) takeShortcut(ctx context.Context) error {
	long := r.best.Trace
	if len(long.Steps) < minForShortcut {
		return nil
	}
	for behind := 1; behind < len(long.Steps); behind *= 2 {
		taken, err := r.accept(ctx, gen.Shortcut(r.Exercise, long, len(long.Steps)-behind))
		if taken || err != nil {
			return err
		}
	}
	return nil
}

// round tries every kind of step, the largest first, and says whether any
// helped.
func (r *Reducer) round(ctx context.Context) (bool, error) {
	progress := false
	for _, pass := range []func(context.Context) (bool, error){
		r.dropCommands, r.dropReplicas, r.scaleTimes, r.lowerNumbers,
	} {
		helped, err := pass(ctx)
		if err != nil {
			return false, err
		}
		progress = progress || helped
	}
	return progress, nil
}

// dropCommands drops runs of commands, of half the trace down to single ones.
func (r *Reducer) dropCommands(ctx context.Context) (bool, error) {
	progress := false
	for size := max(1, len(r.best.Trace.Steps)/2); size > 0; size /= 2 {
		for from := 0; from < len(r.best.Trace.Steps); {
			to := min(from+size, len(r.best.Trace.Steps))
			dropped, err := r.accept(ctx, WithoutCommands(r.best.Trace, from, to))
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

func (r *Reducer) dropReplicas(ctx context.Context) (bool, error) {
	progress := false
	for follower := 1; follower < len(r.best.Trace.Config.Brokers); {
		dropped, err := r.accept(ctx, WithoutBroker(r.best.Trace, follower))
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

// roundLimits are the limits that times are scaled down to.
var roundLimits = [...]int64{1, 2, 4, 10, 100}

func (r *Reducer) scaleTimes(ctx context.Context) (bool, error) {
	for _, lagMax := range roundLimits {
		scaled, err := r.accept(ctx, WithTimesScaled(r.best.Trace, lagMax))
		if scaled || err != nil {
			return scaled, err
		}
	}
	return false, nil
}

// lowerNumbers lowers each number of the trace as far as it goes: to its least
// value, or by halving the distance, or by one.
func (r *Reducer) lowerNumbers(ctx context.Context) (bool, error) {
	progress := false
	for i := 0; ; i++ {
		// A command that a lower number made invalid is gone, and its numbers with it.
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

// lower searches the least value of one number, as if all smaller ones failed
// once one does; the last step, by one, is always tried. It ends as well when that
// took commands out of the trace, so that n is no longer the number it was.
func (r *Reducer) lower(ctx context.Context, n Number) (bool, error) {
	progress := false
	least, commands := n.Min, len(r.best.Trace.Steps)
	for len(r.best.Trace.Steps) == commands && n.Get(r.best.Trace) > least {
		value := n.Get(r.best.Trace)
		candidate := least + (value-1-least)/2
		if !progress && least == n.Min {
			candidate = least
		}
		lowered, err := r.accept(ctx, n.With(r.best.Trace, candidate))
		if err != nil || r.Experimenter.Spent() {
			return progress, err
		}
		if !lowered {
			least = candidate + 1
		}
		progress = progress || lowered
	}
	return progress, nil
}
