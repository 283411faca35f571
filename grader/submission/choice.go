package submission

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/internal/intake"
	"isrgrade/runner/toolchain"
)

// withReview adds doubts, which ask the instructor whether another program should have been graded. It runs
// those programs, on hidden cases too, so it comes last: nothing that the student sees can then depend on these
// runs.
func (p *pipeline) withReview(ctx context.Context, result grader.Result, choice intake.Choice) (grader.Result, error) {
	if p.Local || result.Verdict == grader.JudgeError {
		return result, nil
	}
	if result.Score < result.MaxScore {
		for _, other := range p.silentPrograms { // a fault of the machine may have silenced a better program
			if fault := other.CheckMachine(ctx, p.runners[0], p.Toolchain, p.Options.Limits); fault != nil {
				return p.machineFaultResult(grader.Program{Name: p.name}, fault)
			}
		}
	}
	if result.HiddenCases == 0 || result.Score == result.MaxScore {
		choice.Rivals = nil
	}
	for _, alternative := range choice.Rivals {
		best, err := intake.Staged{Candidates: []intake.Candidate{alternative}}.Choose(ctx, &p.builder) // picks its best product
		built := p.build(ctx, best.Candidate)
		if err != nil || built.err != nil {
			continue
		}
		measured, err := p.Suite.Measure(ctx, p.runners, built.program, p.Options)
		if err != nil {
			return result, fmt.Errorf("score %s: %w", alternative.Name, err)
		}
		if !measured.Starter && measured.Score > result.Score {
			text := fmt.Sprintf("graded %s, with %s points on all cases; %s has %s", choice.Name, result.Score, alternative.Name, measured.Score)
			result.Doubts = append(result.Doubts, grader.Doubt{Kind: grader.DoubtChoice, Program: alternative.Name, Text: text})
		}
	}
	if result.Score > 0 && !result.Starter {
		return result, nil
	}
	earlier, err := p.staged.EarlierAttempts(ctx, &p.builder)
	result.Doubts = append(result.Doubts, earlier...)
	return result, err
}

// errorLine matches the line in which a compiler or an interpreter states an error.
var errorLine = regexp.MustCompile(`(?m)^.*(?:\berror\b.*:|Error:|undefined reference|multiple definition|\.go:\d+:\d+:).*`)

// buildProblem returns one line on why a program could not be built.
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
func runProblem(measured grader.Result, folder string) string {
	if measured = withoutFolder(measured, folder); measured.QuotedError != nil {
		return fmt.Sprintf("it crashes: %.300s", measured.QuotedError.Message)
	}
	for _, c := range measured.Cases {
		switch c.Verdict {
		case grader.Accepted, grader.WrongAnswer:
		case grader.RunTimeError:
			return "it " + c.Reason
		default: // the reason has measurements, which differ from run to run
			return strings.ReplaceAll(string(c.Verdict), "_", " ")
		}
	}
	return ""
}
