package submission

import (
	"context"
	"errors"

	"isrgrade/grader"
	"isrgrade/grader/result"
	"isrgrade/runner"
)

// An attempt is one pass through [pipeline.steps].
type attempt struct {
	fresh       bool // there are no warm runs
	unconfirmed bool // the score stands without being confirmed
	newRunner   bool // a judge error leads to the next attempt, since the runner may be broken
}

// attempts lists the attempts in order. Warm runs can spoil the first, and one temporary fault of the machine two in a
// row. Only a program that behaves randomly spoils more.
var attempts = [...]attempt{{newRunner: true}, {fresh: true}, {fresh: true}, {fresh: true, unconfirmed: true}}

// outcome is what an attempt has achieved.
type outcome struct {
	result result.Result
	scored bool // the cases were run to their end
	warm   bool // the score is not confirmed, and warm runs may be the reason
}

func unscored(r result.Result, err error) (outcome, error) { return outcome{result: r}, err }

const regradedNote = "The program was graded again, because a first result could not be repeated. Either the machine had a fault, or the program behaves randomly."

// grade goes through the attempts until a score stands. This is the only place in which a program is graded again.
func (p *pipeline) grade(ctx context.Context) (result.Result, error) {
	var latest, lastScored outcome
	var notes []string
	var err error
	for _, try := range attempts {
		if try.fresh {
			p.Options, p.progress = p.Options.WithoutWarmRuns(), nil
		}
		latest, err = p.steps(ctx, try)
		p.close()
		if ctx.Err() != nil && !latest.scored && lastScored.scored {
			return lastScored.result, ctx.Err()
		}
		if errors.Is(err, grader.ErrUnconfirmed) && ctx.Err() == nil {
			if latest.scored {
				lastScored = latest
			}
			if !latest.warm {
				notes = []string{regradedNote}
			}
			continue
		}
		if err != nil || latest.result.Verdict != result.JudgeError || !try.newRunner || !p.replaceRunners(ctx) {
			break
		}
	}
	latest.result.Notes = append(latest.result.Notes, notes...)
	return latest.result, err
}

// replaceRunners reports whether it could open a new runner.
func (p *pipeline) replaceRunners(ctx context.Context) bool {
	if p.NewRunner == nil {
		return false
	}
	fresh, err := p.NewRunner(ctx)
	p.runners = []runner.Runner{fresh}
	return err == nil
}
