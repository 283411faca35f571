package submission

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/internal/intake"
	"isrgrade/grader/result"
	"isrgrade/runner/toolchain"
)

// withAlternativeDoubts adds doubts, which ask the instructor whether another program should have been graded. It runs
// those programs, on hidden cases too, so it comes last: nothing that the student sees can then depend on these
// runs.
func (p *pipeline) withAlternativeDoubts(ctx context.Context, r result.Result, choice intake.Choice) result.Result {
	if p.Local || r.Verdict == result.JudgeError || ctx.Err() != nil {
		return r
	}
	score := r.ScoreOfCases() // the doubts are stored, and must hold for any output penalty
	if r.HiddenCases == 0 || score == r.MaxScore {
		choice.Alternatives = nil
	}
	if score == 0 || r.Starter { // the student may have gone on working in the folder of the last exercise
		const maxTried = 4
		choice.Alternatives = slices.Concat(choice.Alternatives, p.passedOver[:min(len(p.passedOver), maxTried)])
	}
	for _, alternative := range choice.Alternatives {
		measured, err := p.measure(ctx, alternative)
		switch {
		case err != nil:
			text := alternative.Name + " could not be scored on the hidden cases, because the grader failed"
			doubt := result.Doubt{Kind: result.DoubtUnused, Program: alternative.Name, Text: text}
			r.ChoiceDoubts = append(r.ChoiceDoubts, doubt)
		case !measured.Starter && measured.Score > score:
			compared := result.Comparison{Graded: choice.Name, Score: score, Other: measured.Score, AllCases: true}
			r.ChoiceDoubts = append(r.ChoiceDoubts, compared.Doubt(alternative.Name))
		}
	}
	if score > 0 && !r.Starter {
		return r
	}
	earlier, err := p.staged.EarlierAttempts(ctx, &p.builder)
	if err != nil {
		earlier = []result.Doubt{{Kind: result.DoubtUnused, Text: "an earlier attempt could not be tried, because the grader failed"}}
	}
	r.ChoiceDoubts = append(r.ChoiceDoubts, earlier...)
	return r
}

// measure scores a candidate other than the graded one on all cases, including the hidden ones, until its first timeout. A
// candidate that does not build gets no points.
func (p *pipeline) measure(ctx context.Context, c intake.Candidate) (result.Result, error) {
	// If the candidate's build makes several executables or main classes, choose the best of them.
	best, err := intake.Staged{Candidates: []intake.Candidate{c}}.Choose(ctx, &p.builder)
	built := p.build(ctx, best.Candidate)
	if err != nil || built.err != nil {
		return result.Result{}, err
	}
	options := p.Options
	options.UntilTimeout = true
	return p.Suite.WithOutputPenalty(nil).Measure(ctx, p.runners, built.program, options)
}

// errorLine matches the line in which a compiler or an interpreter states an error.
var errorLine = regexp.MustCompile(`(?m)^.*(?:\berror\b.*:|Error:|undefined reference|multiple definition|\.go:\d+:\d+:).*`)

// buildProblem returns a one-line explanation of why a program could not be built, or "" if err is neither a compile error nor
// a usage error.
func buildProblem(err error) string {
	if compile, ok := errors.AsType[*toolchain.CompileError](err); ok {
		output := strings.TrimSpace(string(compile.Output))
		lastLine := output[strings.LastIndexByte(output, '\n')+1:]
		return fmt.Sprintf("it does not build: %.300s", strings.TrimSpace(cmp.Or(errorLine.FindString(output), lastLine, compile.Reason())))
	}
	if usage, ok := errors.AsType[*toolchain.UsageError](err); ok {
		return "it does not build: " + usage.What
	}
	return ""
}

// runProblem returns one line on how a program that prints no reply ended, or "" if it ended normally.
func runProblem(measured result.Result, folder string) string {
	if hint, found := withoutFolder(measured, folder).Hints.Quoting(); found {
		return fmt.Sprintf("it crashes: %.300s", hint.Quote)
	}
	for _, c := range measured.Cases {
		switch c.Verdict {
		case result.Accepted, result.WrongAnswer:
		case result.RunTimeError:
			return "it " + c.Reason
		default: // use the verdict, because c.Reason has times and sizes that differ from run to run
			return strings.ReplaceAll(string(c.Verdict), "_", " ")
		}
	}
	return ""
}
