package submission

import (
	"context"
	"errors"

	"isrgrade/grader"
	"isrgrade/grader/result"
	"isrgrade/runner"
)

// An attempt holds the settings for one try at grading a submission, which is one call of [pipeline.steps].
type attempt struct {
	fresh       bool // start a fresh process for each run, instead of reusing an interpreter or JVM
	unconfirmed bool // accept the score without repeating any run or build
	newRunner   bool // after a judge error, try again with a new runner, since the old one may be broken
}

// attempts lists the attempts to grade a submission, in order. The next one is made if a result could not be confirmed. The
// first attempt may fail because of warm runs, which reuse an interpreter or JVM, and one temporary fault of the machine can
// make two attempts in a row fail. Only a program that behaves randomly fails more, so the fourth attempt accepts whatever
// score it measures.
var attempts = [...]attempt{{newRunner: true}, {fresh: true}, {fresh: true}, {fresh: true, unconfirmed: true}}

// An outcome is the result of one attempt, and how far that attempt got.
type outcome struct {
	result result.Result
	scored bool // the cases were run to their end
	warm   bool // the score is not confirmed, and warm runs may be the reason
}

func unscored(r result.Result, err error) (outcome, error) { return outcome{result: r}, err }

const regradedNote = "The program was graded again, because a first result could not be repeated. Either the machine had a fault, or the program behaves randomly."

// grade makes one attempt after another until it has a confirmed score, or has made the last attempt.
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
		clear(p.compared) // A fault of the machine may have decided a comparison.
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

// replaceRunners replaces the pipeline's runners with a single new one, and reports whether that succeeded.
func (p *pipeline) replaceRunners(ctx context.Context) bool {
	if p.NewRunner == nil {
		return false
	}
	fresh, err := p.NewRunner(ctx)
	p.runners = []runner.Runner{fresh}
	return err == nil
}
